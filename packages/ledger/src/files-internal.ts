/** Entry point `@sealane/ledger/files/internal`, for sibling packages. It is not promised. */
export { syncNewName } from "./files/node-disk.js";
export { accessProblem, emptyFolderProblem, handOver, ownerProblem } from "./files/owner.js";
