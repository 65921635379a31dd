/** Entry point `@sealane/node/embedded/internal`, for sibling packages. It is not promised. */
export { NODE_FILES } from "@sealane/ledger/names/internal";
export { naming } from "./app/naming.js";
export { requireAccess } from "./host/directory/small-files.js";
export { type DryRun, requireOwnLedger, wasClosedLater } from "./host/dry-run.js";
