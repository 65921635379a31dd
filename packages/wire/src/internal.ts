/** What only sibling packages need. It is promised to nobody. */
export { LATE_MS, LagWatch, type LateNode, lagText } from "./api/lag-watch.js";
export { type Soundness, soundnessOf } from "./api/soundness.js";
export * as shape from "./api/stored-shapes.js";
export { isStrayFile } from "./stray-files.js";
export { isDate } from "./unknown.js";
export { type UserShell, userShell } from "./user-shell.js";
