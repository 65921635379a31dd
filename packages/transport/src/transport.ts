/**
 * The interface of every transport. A transport sends frames to a peer by its id, and delivers
 * frames with the id that their sender claims. It may lose frames, and it proves nothing. The frame
 * handler passes each frame to the channel, and returns what the channel says about it.
 */
import type { NodeId } from "@sealane/wire";
import type { FrameType } from "@sealane/wire/messages";

export interface Transport {
  /**
   * Queues a frame. It never blocks.
   * @param parts - The payload, in order. Do not change parts of 8 KiB or more afterwards, because
   * they are not copied.
   * @returns false if the frame was dropped: there is no connection, too much is waiting, the frame
   * is too large for the peer at this moment, or the transport is closed. Even after true, a frame
   * can be lost with its connection.
   */
  send(to: NodeId, type: FrameType, parts: readonly Uint8Array[]): boolean;
  /**
   * Sets the address of a peer and keeps a connection to it. `undefined` removes the peer: its
   * connections send their queued frames and close. The peer can still connect from its side.
   * @param address - `host:port`, with brackets around an IPv6 address.
   * @throws {TransportError} `bad-address`.
   */
  setPeer(peer: NodeId, address: string | undefined): void;
  /** Every peer with an address or a connection. */
  peers(): readonly LinkState[];
  /**
   * Sends what is queued, for a short time, and closes everything. Nothing is delivered from now
   * on. It may be called again.
   */
  close(): Promise<void>;
}

export interface Frame {
  /** Claimed by the sender. It never changes on one connection. */
  readonly from: NodeId;
  readonly type: FrameType;
  /** Borrowed: its memory is used again when the handler returns. Copy what you keep. */
  readonly payload: Uint8Array;
  /**
   * Set if a stranger may have sent this frame: the connection came from another address than the
   * peer's, and has proven nothing. The value is that address, or its /64 for IPv6. Use it to limit
   * what strangers can cost.
   */
  readonly stranger?: string | undefined;
}

/** What the frame handler says about the sender of a frame. */
export type FrameVerdict = "authentic" | "unproven" | "forged";

/**
 * Called for every frame that arrives.
 *
 * Return `"authentic"` only if the frame was just proven to come from `from`, and nobody could have
 * recorded and repeated it. Then the connection may carry frames up to `frameBytesMax`, and
 * replaces an older one of the same peer.
 *
 * Return `"forged"` if only an attacker sends such a frame. Then the connection is closed, unless
 * it is already authentic.
 *
 * If the handler throws, the TCP connection is closed with `handler-failed`, and the error goes to
 * the option `onError`. On the in-memory network, `advance` throws the error.
 */
export type FrameHandler = (frame: Frame) => FrameVerdict;

/**
 * Called when the process of a peer seems to have ended: its connections have closed, and the
 * address that accepted one of them refuses a new one. Nothing proves this. A firewall can look the
 * same. A peer that only goes silent is not reported, and neither is one behind a proxy that still
 * accepts connections.
 */
export type PeerDownHandler = (peer: NodeId) => void;

export type DialState = "none" | "waiting" | "dialling" | "connected" | "authentic";
export type AcceptState = "none" | "claimed" | "authentic";

export interface LinkState {
  readonly peer: NodeId;
  readonly address: string | undefined;
  /** The connection that this side makes. "waiting" is the pause between two attempts. */
  readonly dialled: DialState;
  /** The connections that the peer has made. "claimed" ones have proven nothing. */
  readonly accepted: AcceptState;
  /** Which connection the next small frame takes. */
  readonly sendsOn: "dialled" | "accepted" | "none";
  /** Whether the peer has confirmed that it accepts frames over `unprovenFrameBytesMax`. */
  readonly carriesLarge: boolean;
  /** Outgoing bytes that the operating system has not taken yet. */
  readonly bufferedBytes: number;
  readonly framesSent: number;
  readonly framesReceived: number;
  readonly dropped: DropCounts;
}

/** How many frames were dropped, by cause. */
export interface DropCounts {
  /** Too much was waiting. */
  readonly bufferFull: number;
  /** There was no address and no connection, or the attempt to connect failed. */
  readonly noPath: number;
  /** The frame was too large, or too large for a peer that had not confirmed the connection. */
  readonly tooLarge: number;
}

export type CloseReason =
  | "ended" // the peer closed it
  | "failed" // the operating system reported an error; see `cause`
  | "dial-failed" // the connection could not be made; see `cause`
  | "dial-timeout"
  | "frame-refused" // the `frame-refused` event before this one says why
  | "sender-mismatch" // a frame claimed another id than earlier frames, or the receiver's own id
  | "replaced" // the peer has a newer authentic connection
  | "forged" // the frame handler said so
  | "flooding" // too many key-exchange messages without proof
  | "silent" // nothing has arrived for too long
  | "crowded-out" // there were too many connections without proof
  | "handler-failed" // the frame handler threw; see `cause`
  | "removed" // setPeer removed or changed the address
  | "cut" // the in-memory network was told to cut it
  | "closing"; // the transport was closed

/** Why a frame was refused. The connection is closed then. */
export type FrameRefusal = "too-large" | "truncated" | "unknown-kind" | "malformed";

/**
 * What happens to connections, for operators, metrics and tests. `connection` is a number that each
 * transport counts up from 1.
 */
export type LinkEvent =
  | { readonly type: "dialling"; readonly peer: NodeId; readonly connection: number; readonly address: string }
  | { readonly type: "connected"; readonly peer: NodeId; readonly connection: number }
  | { readonly type: "accepted"; readonly connection: number; readonly remote: string }
  | { readonly type: "claimed"; readonly peer: NodeId; readonly connection: number }
  | { readonly type: "authenticated"; readonly peer: NodeId; readonly connection: number; readonly dialled: boolean }
  /** The peer accepts large frames on this connection from now on. */
  | { readonly type: "confirmed"; readonly peer: NodeId; readonly connection: number; readonly dialled: boolean }
  | {
      readonly type: "frame-refused";
      readonly peer: NodeId | undefined;
      readonly connection: number;
      readonly code: FrameRefusal;
      readonly message: string;
    }
  | {
      readonly type: "closed";
      readonly peer: NodeId | undefined;
      readonly connection: number;
      readonly dialled: boolean;
      readonly reason: CloseReason;
      readonly cause?: unknown;
    }
  /**
   * A connection could not be accepted, for example because there are too many open files. The
   * transport keeps listening.
   */
  | { readonly type: "accept-failed"; readonly cause: unknown };

export type LinkObserver = (event: LinkEvent) => void;
