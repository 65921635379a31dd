/** The options of a TCP transport, with their defaults. */
import type { BackoffRange, NodeId } from "@sealane/wire";
import { ANY, checkOptions, type Known } from "@sealane/wire/internal";
import { BUFFER_BYTES_MAX, FRAME_BYTES_MAX, UNPROVEN_FRAME_BYTES_MAX } from "../limits.js";
import type { FrameHandler, LinkObserver, PeerDownHandler } from "../transport.js";
import { LOBBY_LIMITS, type LobbyLimits } from "./lobby.js";

export interface TcpOptions {
  /** The id of this node. */
  readonly self: NodeId;
  /** Port 0 takes a free port. `TcpTransport.address` tells which. */
  readonly listen: { readonly host: string; readonly port: number };
  readonly onFrame: FrameHandler;
  /** Gets what `onFrame` throws. By default that becomes an uncaught exception. */
  readonly onError?: (error: unknown) => void;
  readonly onLink?: LinkObserver;
  readonly onPeerDown?: PeerDownHandler;
  /** The largest frame on an authentic connection, in both directions. Default 64 MiB. */
  readonly frameBytesMax?: number;
  /**
   * The largest frame on any other connection. Default 64 KiB. Peers that do not know link frames
   * never confirm a connection. To send them larger frames, set this to `frameBytesMax`, and
   * `keepaliveMs` to 0.
   */
  readonly unprovenFrameBytesMax?: number;
  /**
   * The most outgoing bytes that wait for one peer. Default 16 MiB. A frame is always accepted when
   * nothing waits.
   */
  readonly bufferBytesMax?: number;
  /** Returns a random number in [0, 1) for the pauses between attempts. Default `Math.random`. */
  readonly random?: () => number;
  /**
   * The pauses between attempts to connect. Default 100 ms to 5 s. When a connection ends, up to
   * three attempts come sooner.
   */
  readonly dialBackoff?: BackoffRange;
  /** How long an attempt to connect may take. Default 5 s. */
  readonly dialTimeoutMs?: number;
  /**
   * An idle connection carries a link frame after this time. A peer that sends link frames counts
   * as gone after five such periods of silence. Use the same value on all nodes. Default 1 s. 0
   * turns link frames off.
   */
  readonly keepaliveMs?: number;
  /** How long a closing connection may take to send its queued frames. Default 1 s. */
  readonly closeTimeoutMs?: number;
  /**
   * Limits the accepted connections that have proven nothing. Default: 64 in total, 16 from one
   * remote address, and 4 for one claimed id. Without `perNetwork`, one address may use all.
   */
  readonly unprovenConnections?: LobbyLimits | Omit<LobbyLimits, "perNetwork">;
}

/**
 * Pauses between attempts to connect. A restarted peer is found soon, and a dead one costs little.
 */
export const DIAL_BACKOFF: BackoffRange = { minMs: 100, maxMs: 5000 };

const DIAL_TIMEOUT_MS = 5000;
const CLOSE_TIMEOUT_MS = 1000;

const KNOWN: Known<TcpOptions> = {
  ...{ self: ANY, listen: ANY, onFrame: ANY, onError: ANY, onLink: ANY, onPeerDown: ANY, random: ANY },
  ...{ frameBytesMax: ANY, unprovenFrameBytesMax: ANY, bufferBytesMax: ANY, unprovenConnections: ANY },
  ...{ dialBackoff: ANY, dialTimeoutMs: ANY, keepaliveMs: ANY, closeTimeoutMs: ANY },
};

const DEFAULTS = {
  onError: (error: unknown) => {
    throw error;
  },
  onLink: () => undefined,
  frameBytesMax: FRAME_BYTES_MAX,
  bufferBytesMax: BUFFER_BYTES_MAX,
  random: Math.random,
  dialBackoff: DIAL_BACKOFF,
  dialTimeoutMs: DIAL_TIMEOUT_MS,
  keepaliveMs: 1000,
  closeTimeoutMs: CLOSE_TIMEOUT_MS,
  unprovenConnections: LOBBY_LIMITS,
} satisfies Partial<TcpOptions>;

export interface TcpSettings
  extends Required<Omit<TcpOptions, "listen" | "keepaliveMs" | "onPeerDown">>,
    Pick<TcpOptions, "onPeerDown"> {
  readonly unprovenConnections: LobbyLimits;
  readonly linkFrames: boolean;
  readonly tickMs: number;
}

/**
 * @throws {TypeError} for an unknown option. `RangeError` when a limit or a time is not positive.
 */
export function tcpSettings(options: TcpOptions): TcpSettings {
  checkOptions("tcp", options, KNOWN);
  checkOptions('"listen"', options.listen, { host: ANY, port: ANY });
  checkOptions('"dialBackoff"', options.dialBackoff, { minMs: ANY, maxMs: ANY });
  checkOptions('"unprovenConnections"', options.unprovenConnections, { total: ANY, perNetwork: ANY, perPeer: ANY });
  const { self, onFrame } = options;
  if (typeof onFrame !== "function") throw new TypeError('the option "onFrame" of tcp must be a function');
  const defined: Partial<TcpOptions> = Object.fromEntries(
    Object.entries(options).filter(([, each]) => each !== undefined),
  );
  const { listen: _, keepaliveMs, ...given } = { ...DEFAULTS, ...defined, self, onFrame };
  const { frameBytesMax, bufferBytesMax, dialTimeoutMs, closeTimeoutMs, unprovenConnections, dialBackoff } = given;
  const unprovenFrameBytesMax = given.unprovenFrameBytesMax ?? UNPROVEN_FRAME_BYTES_MAX;
  const positive = [
    frameBytesMax,
    unprovenFrameBytesMax,
    bufferBytesMax,
    dialTimeoutMs,
    closeTimeoutMs,
    ...Object.values(unprovenConnections),
  ];
  if (positive.some((value) => !(value > 0)) || !(keepaliveMs >= 0)) {
    throw new RangeError("every limit and every time of a transport must be greater than 0");
  }
  if (!(dialBackoff.minMs > 0 && dialBackoff.maxMs >= dialBackoff.minMs && Number.isFinite(dialBackoff.maxMs))) {
    throw new RangeError("dialBackoff.minMs must be above 0, and maxMs must be finite and at least minMs");
  }
  return {
    ...given,
    unprovenConnections: { perNetwork: unprovenConnections.total, ...unprovenConnections },
    unprovenFrameBytesMax: Math.min(unprovenFrameBytesMax, frameBytesMax),
    linkFrames: keepaliveMs > 0,
    tickMs: keepaliveMs > 0 ? keepaliveMs : DEFAULTS.keepaliveMs,
  };
}
