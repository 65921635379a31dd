/** Entry point `@sealane/node/embedded/internal`, for sibling packages. It is not promised. */
export { requireAccess } from "./host/directory/small-files.js";
export { type DryRun, requireOwnLedger } from "./host/dry-run.js";
