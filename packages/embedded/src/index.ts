/** Entry point `sealane`: a signed ledger in a folder (docs/embedded.md). */
export type { CheckpointOptions } from "./checkpoints.js";
export { FolderError, type FolderErrorCode } from "./errors.js";
export { type Embedded, type OpenOptions, open } from "./open.js";
