/** Entry point `@sealane/client/report/internal`, for sibling packages. It is not promised. */
export { type Anchoring, type Anchors, isStamped } from "./report/anchors.js";
export { coveringNote } from "./report/covering-note.js";
export { makeReport } from "./report/report.js";
