/**
 * Sees every byte between the nodes, as anybody on the network could. It keeps the newest messages,
 * and can flip a bit on the way.
 */
import { type NodeId, WireError } from "@sealane/wire";
import { FRAME_CHANNEL, type FrameHead, type FrameType, parseFrameHead } from "@sealane/wire/messages";
import { FrameSplitter } from "./frame-splitter.js";
import type { ProxiedStream, Tap } from "./link-proxy.js";

const FRAME_BYTES_MAX = 64 * 1024 * 1024;
/** How much the wiretap remembers. */
const KEPT_BYTES_MAX = 4 * 1024 * 1024;
/** Messages of key exchanges. They are few, and data would soon replace them. */
const HANDSHAKES_MAX = 64;
/** Transports keep idle connections alive with such short frames. They belong to no channel. */
const LINK_PAYLOAD_BYTES = 9;

/** One frame on its way from one node to another. */
export interface SeenFrame {
  readonly atMs: number;
  readonly type: FrameType;
  /** The sender that the frame names. Nothing proves it here. */
  readonly from: NodeId;
  readonly stream: ProxiedStream;
  /** With its header. Do not write into it. */
  readonly bytes: Uint8Array;
  readonly payload: Uint8Array;
}

/** The number of the node that gets a frame, if `indexOf` knows it. */
export function receiverOf({ stream }: SeenFrame, indexOf: (id: string) => number | undefined): number | undefined {
  return stream.direction === "to-listener" ? stream.listener : indexOf(stream.dialler);
}

/** Says whether to flip a bit of this frame. */
export type Choice = (frame: SeenFrame) => boolean;

export class Wiretap {
  readonly #handshakes: SeenFrame[] = [];
  readonly #kept: SeenFrame[] = [];
  #keptBytes = 0;
  #totalBytes = 0;
  #victim: Choice | undefined;
  #watcher: ((frame: SeenFrame) => void) | undefined;

  /** All bytes since the start. */
  get totalBytes(): number {
    return this.#totalBytes;
  }

  /** The newest messages of key exchanges, the oldest first. */
  get handshakes(): readonly SeenFrame[] {
    return this.#handshakes;
  }

  /** The newest messages under keys, the oldest first. */
  get records(): readonly SeenFrame[] {
    return this.#kept;
  }

  /** Calls this function for each frame. */
  watch(watcher: (frame: SeenFrame) => void): void {
    this.#watcher = watcher;
  }

  /** Flips one bit in the tag or the data of the next frame that fits. */
  flipNext(victim: Choice | undefined): void {
    this.#victim = victim;
  }

  readonly tap = (stream: ProxiedStream): Tap => {
    const splitter = new FrameSplitter(FRAME_BYTES_MAX);
    return (chunk) => splitter.push(chunk).map((bytes) => this.#see(stream, bytes));
  };

  #see(stream: ProxiedStream, bytes: Uint8Array): Uint8Array {
    this.#totalBytes += bytes.length;
    const head = headOf(bytes);
    if (head === undefined) return bytes;
    const payload = bytes.subarray(head.payloadOffset);
    const frame: SeenFrame = { atMs: Date.now(), type: head.type, from: head.sender, stream, bytes, payload };
    this.#keep(frame);
    this.#watcher?.(frame);
    if (this.#victim?.(frame) !== true) return bytes;
    this.#victim = undefined;
    const changed = Uint8Array.from(bytes);
    changed[changed.length - 1] = (changed.at(-1) ?? 0) ^ 1;
    return changed;
  }

  #keep(frame: SeenFrame): void {
    if (frame.type === FRAME_CHANNEL) {
      if (frame.payload.length === LINK_PAYLOAD_BYTES) return;
      this.#handshakes.push(frame);
      if (this.#handshakes.length > HANDSHAKES_MAX) this.#handshakes.shift();
      return;
    }
    this.#kept.push(frame);
    this.#keptBytes += frame.bytes.length;
    let gone = 0;
    while (this.#keptBytes > KEPT_BYTES_MAX) this.#keptBytes -= this.#kept[gone++]?.bytes.length ?? 0;
    this.#kept.splice(0, gone);
  }
}

/** Anybody may connect to a proxy and send something else than frames. The node refuses that. */
function headOf(bytes: Uint8Array): FrameHead | undefined {
  try {
    return parseFrameHead(bytes, 0, bytes.length, FRAME_BYTES_MAX);
  } catch (error) {
    if (error instanceof WireError) return undefined;
    throw error;
  }
}
