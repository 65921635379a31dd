/** A hash of everything that happens in a run. Two runs with the same hash did the same. */
import type { NodeEvent } from "@sealane/node/core";
import type { FrameVerdict } from "@sealane/transport";
import type { NodeId } from "@sealane/wire";
import type { FrameType } from "@sealane/wire/messages";
import { Hash } from "../hash.js";

export class RunTrace {
  readonly #hash = new Hash();
  /** Each node's id as a 32-bit number, computed once for speed. */
  readonly #words = new Map<NodeId, number>();
  /** @deprecated Count the frames in an observer of your own. */
  frames = 0;

  get hash(): string {
    return this.#hash.hex;
  }

  /** A node sends a frame. */
  handleFrame(atMs: number, from: NodeId, to: NodeId, type: FrameType, parts: readonly Uint8Array[]): void {
    this.frames += 1;
    this.#hash.add(atMs).add(this.#wordOf(from)).add(this.#wordOf(to)).add(type);
    for (const part of parts) this.#hash.addBytes(part);
  }

  /** A node receives a frame. */
  handleArrival(atMs: number, from: NodeId, to: NodeId, verdict: FrameVerdict): void {
    this.#hash.add(atMs).add(this.#wordOf(from)).add(this.#wordOf(to)).add(verdict.length);
  }

  /** A node reports an event. The hash leaves out events about frames, which it already covers. */
  handleEvent(node: NodeId, event: NodeEvent): void {
    if (event.type === "header" || event.type === "forwarded") return;
    this.#hash.add(this.#wordOf(node)).addText(JSON.stringify(event));
  }

  #wordOf(id: NodeId): number {
    const known = this.#words.get(id);
    if (known !== undefined) return known;
    const word = Number.parseInt(id.slice(0, 8), 16) | 0; // ids are hex digests
    this.#words.set(id, word);
    return word;
  }
}
