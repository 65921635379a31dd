/**
 * Entry point `@sealane/transport/sockets`: the parts of the TCP transport that handle single
 * sockets. `@sealane/channel/tcp` is built on them, and most programs want that instead.
 */
export { Connection, type ConnectionOwner } from "./tcp/connection.js";
export { listen } from "./tcp/listen.js";
export { Lobby } from "./tcp/lobby.js";
