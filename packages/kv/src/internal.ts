/** Entry point `@sealane/kv/internal`: what only sibling packages need. It may change. */
export { type Checkpoint, readCheckpoint } from "./paged/checkpoint.js";
export type { CacheState, CheckpointSteps } from "./paged/paged-state.js";
export { NoRoomError } from "./paged/ranked-copy.js";
export type { IndexWork } from "./paged/stored-indexes.js";
export { LostPageError, PageFile, type PageStorage } from "./pages/page-file.js";
export { PageKeys } from "./pages/page-keys.js";
