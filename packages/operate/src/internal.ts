/** Entry point `@sealane/operate/internal`: what only sibling packages need. It may change. */

export { backUpNodeIn } from "./backup/back-up-node.js";
export { knownCommit } from "./backup/known-commit.js";
export { lossIn } from "./backup/node-loss.js";
export { prepareRestoreIn } from "./backup/prepare-restore.js";
export { notedByNode } from "./ledger/committed-ledger.js";
export { changedSignature } from "./ledger/last-signature.js";
export { nodeFiles } from "./store/node-files.js";
