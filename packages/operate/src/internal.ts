/** Entry point `@sealane/operate/internal`: what only sibling packages need. It may change. */
export { knownCommit } from "./backup/known-commit.js";
export { notedByNode } from "./ledger/committed-ledger.js";
export { nodeFiles } from "./store/node-files.js";
