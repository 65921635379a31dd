/** Entry point `@sealane/ledger/files/internal`, for sibling packages. It is not promised. */

export { liveWithArchives } from "./files/ledger-directory.js";
export { liveChunks } from "./files/live-chunks.js";
export { syncNewName } from "./files/node-disk.js";
export { scanLedger } from "./files/open-ledger.js";
export { accessProblem, emptyFolderProblem, handOver, ownerProblem } from "./files/owner.js";
