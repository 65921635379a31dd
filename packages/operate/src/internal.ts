/** Entry point `@sealane/operate/internal`: what only sibling packages need. It may change. */
export { notedByNode } from "./ledger/committed-ledger.js";
export { nodeFiles } from "./store/node-files.js";
