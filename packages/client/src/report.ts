/** Entry point `@sealane/client/report/internal`, for sibling packages. It is not promised. */
export { coveringNote, untilStamped } from "./report/covering-note.js";
export { type FileSource, fileParts } from "./report/file-parts.js";
export { anchoredProof, anchoringIn, earlierStamps, type OwnLog } from "./report/own-log.js";
export { makeReport } from "./report/report.js";
export { servedLog } from "./report/served-log.js";
