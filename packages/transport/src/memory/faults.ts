/** The faults of the in-memory network, and how often each has happened. */
import type { NodeId } from "@sealane/wire";
import type { FrameType } from "@sealane/wire/messages";

/**
 * Probabilities are from 0 to 1, and apply to each frame. By default there are no faults, and a
 * frame arrives 1 ms after it was sent.
 */
export interface NetworkFaults {
  /** A frame is lost. */
  readonly loss: number;
  /** A frame arrives twice, after two different delays. */
  readonly duplicate: number;
  /** The delay is uniformly random between these two. */
  readonly delayMs: readonly [min: number, max: number];
  /** A frame is delayed by up to `reorderMs` more, so later ones can overtake it. */
  readonly reorder: number;
  readonly reorderMs: number;
  /**
   * The connection breaks during a frame. That frame and all later ones are lost, and both ends
   * notice.
   */
  readonly reset: number;
  /** The bandwidth of one direction between two nodes. `Infinity` is no limit. */
  readonly bytesPerMs: number;
}

export const NO_FAULTS: NetworkFaults = {
  loss: 0,
  duplicate: 0,
  delayMs: [1, 1],
  reorder: 0,
  reorderMs: 10,
  reset: 0,
  bytesPerMs: Number.POSITIVE_INFINITY,
};

/** How many frames each fault has affected. */
export interface FaultCounts {
  /** Frames that were sent on, including duplicates and forged ones. */
  carried: number;
  lost: number;
  duplicated: number;
  reordered: number;
  /** Connections that broke during a frame. */
  reset: number;
  /** Frames that a cut or a partition stopped. */
  cut: number;
  /** Frames that were slowed down by the bandwidth. */
  throttled: number;
}

/** A frame as an attacker in the network sees it. */
export interface WireFrame {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly type: FrameType;
  /** Do not write into it. */
  readonly payload: Uint8Array;
}

/** A frame that an attacker sends on. It arrives `delayMs` later than usual. */
export interface ForgedFrame extends WireFrame {
  readonly delayMs: number;
  /** Set if it arrives on a new connection from this address. */
  readonly stranger?: string;
}

/**
 * An attacker who sees every frame that is sent and not lost. It returns the frames to send
 * instead, or undefined to let the frame pass. It can change, delay, repeat or invent frames
 * between any two nodes, but cannot cross a cut.
 */
export type Adversary = (frame: WireFrame) => readonly ForgedFrame[] | undefined;

/** @throws {RangeError} when a fault has an impossible value. */
export function checkFaults(faults: NetworkFaults): void {
  for (const name of ["loss", "duplicate", "reorder", "reset"] as const) {
    const value = faults[name];
    if (!(value >= 0 && value <= 1)) throw new RangeError(`${name} is a probability from 0 to 1, not ${value}`);
  }
  const [minMs, maxMs] = faults.delayMs;
  if (!(minMs >= 0 && maxMs >= minMs && Number.isFinite(maxMs)) || !(faults.reorderMs >= 0)) {
    throw new RangeError(`a delay is [least, most] in milliseconds, not [${minMs}, ${maxMs}]`);
  }
  if (!(faults.bytesPerMs > 0)) throw new RangeError(`bytesPerMs must be greater than 0, not ${faults.bytesPerMs}`);
}
