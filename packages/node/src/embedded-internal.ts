/** Entry point `@sealane/node/embedded/internal`, for sibling packages. It is not promised. */
export { NODE_FILES } from "@sealane/ledger/names/internal";
export { requireAccess } from "./host/directory/small-files.js";
export { type DryRun, requireOwnLedger } from "./host/dry-run.js";
