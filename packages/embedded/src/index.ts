/** Entry point `sealane`: a signed ledger in a folder or in a service (docs/embedded.md). */
export { connect } from "@sealane/client/internal";
export type { CheckpointOptions } from "./checkpoints.js";
export { conceal } from "./conceal.js";
export { FolderError, type FolderErrorCode } from "./errors.js";
export { type Embedded, type OpenOptions, open, openTemporary, type TemporaryOptions } from "./open.js";
