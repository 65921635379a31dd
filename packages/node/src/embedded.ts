/** Entry point `@sealane/node/embedded`: a node without ports. Programs use `open` of `sealane`. */
export type { OpenSession, SessionLink } from "./host/api/session-server.js";
export { type EmbeddedNode, type EmbeddedOptions, readFolder, startEmbeddedNode } from "./host/start-embedded.js";
