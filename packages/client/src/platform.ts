/**
 * Entry point `@sealane/client/platform`: the client without its connections. An embedded ledger
 * brings its own.
 */
export type { Platform, Socket, SocketHandlers } from "./carriers/platform.js";
export { ServiceClient, TIMEOUT_MS_DEFAULT } from "./client.js";
export { ClientError } from "./errors.js";
