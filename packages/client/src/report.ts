/** Entry point `@sealane/client/report/internal`, for sibling packages. It is not promised. */
export { type Anchoring, type Anchors, warnOfLacks } from "./report/anchors.js";
export { coveringNote, untilStamped } from "./report/covering-note.js";
export { type FileSource, fileParts } from "./report/file-parts.js";
export { makeReport } from "./report/report.js";
