/**
 * Entry point `@sealane/channel/tcp`: a mutually authenticated connection between two programs. It
 * needs Node.js, and the package `@sealane/transport`.
 */
export { type ConnectOptions, connect } from "./tcp/connect.js";
export type { Connection, ConnectionEvent } from "./tcp/connection.js";
export { type CredentialParts, type Credentials, createCredentials, type Pem } from "./tcp/credentials.js";
export { ConnectionError, type ConnectionErrorCode } from "./tcp/errors.js";
export { MESSAGE_BYTES_MAX } from "./tcp/frames.js";
export type { Message } from "./tcp/inbox.js";
export { type Listener, type ListenOptions, listen } from "./tcp/listen.js";
export type { Peer } from "./tcp/peer.js";
export type { ConnectionOptions } from "./tcp/settings.js";
