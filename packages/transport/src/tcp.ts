/** The TCP transport. It needs `node:net`, so it has its own entry point. */
export type {
  /** @deprecated Use `BackoffRange` from `@sealane/wire`. */
  BackoffRange as BackoffOptions,
} from "@sealane/wire";
export { BUFFER_BYTES_MAX } from "./limits.js";
export { LOBBY_LIMITS, type LobbyLimits } from "./tcp/lobby.js";
export { DIAL_BACKOFF, type TcpOptions } from "./tcp/settings.js";
export { TcpTransport, tcp } from "./tcp/tcp-transport.js";
