/**
 * Entry point `@sealane/node/files/internal`, for sibling packages. It is not promised. It loads no
 * node, so that a command that only reads files starts soon.
 */
export { storedNode, storedState } from "./host/directory/stored.js";
