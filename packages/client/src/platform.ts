/**
 * Entry point `@sealane/client/platform`: the client without its connections. An embedded ledger
 * brings its own.
 */

export { TIMEOUT_MS_DEFAULT } from "./calls.js";
export type { Platform, Socket, SocketHandlers } from "./carriers/platform.js";
export { ServiceClient } from "./client.js";
export { ClientError } from "./errors.js";
