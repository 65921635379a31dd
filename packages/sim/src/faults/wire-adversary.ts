/** An attacker on every link, who remembers recent frames and has no keys. */
import type { Adversary, ForgedFrame, WireFrame } from "@sealane/transport";
import { FRAME_CHANNEL, FRAME_CONSENSUS, FRAME_FORWARDED } from "@sealane/wire/messages";
import type { WireFault } from "./fault.js";
import type { FaultCounter } from "./fault-counter.js";
import type { FaultTimers, FaultyWorld } from "./faulty-world.js";

/** The attacker remembers this many frames, and this many key exchanges. */
const REMEMBERED_MAX = 64;
const EXCHANGES_MAX = 16;
/** In a flood, the attacker adds this many frames to each real one. */
const FLOOD_FRAMES = 20;
const REORDER_MS = 100;
const DELAY_MS = 2_000;
const INJECTED_BYTES_MAX = 400;
const FRAME_TYPES = [FRAME_CHANNEL, FRAME_CONSENSUS, FRAME_FORWARDED] as const;

export class WireAdversary {
  readonly #network: FaultyWorld["network"];
  readonly #random: FaultyWorld["random"];
  readonly #timers: FaultTimers;
  readonly #counter: FaultCounter;
  readonly #active = new Set<WireFault>();
  readonly #remembered: WireFrame[] = [];
  #nextSlot = 0;
  /** The newest is last. */
  readonly #exchanges: WireFrame[] = [];

  constructor({ network, random }: FaultyWorld, timers: FaultTimers, counter: FaultCounter) {
    this.#network = network;
    this.#random = random;
    this.#timers = timers;
    this.#counter = counter;
  }

  attack(fault: WireFault): void {
    this.#active.add(fault);
    this.#network.setAdversary(this.#handleFrame);
    this.#timers.after(fault.forMs, () => {
      this.#active.delete(fault);
      if (this.#active.size === 0) this.#network.setAdversary(undefined);
    });
  }

  healAll(): void {
    this.#active.clear();
    this.#network.setAdversary(undefined);
  }

  readonly #handleFrame: Adversary = (frame) => {
    for (const fault of this.#active) {
      if (!this.#random.chance(fault.probability)) continue;
      const forged = this.#forge(fault, frame);
      if (forged === undefined) continue;
      this.#counter.countOnce(fault);
      this.#remember(frame);
      return forged;
    }
    this.#remember(frame);
    return undefined;
  };

  #remember(frame: WireFrame): void {
    const kept = { ...frame, payload: frame.payload.slice() };
    this.#remembered[this.#nextSlot] = kept;
    this.#nextSlot = (this.#nextSlot + 1) % REMEMBERED_MAX;
    if (frame.type === FRAME_CHANNEL && this.#exchanges.push(kept) > EXCHANGES_MAX) this.#exchanges.shift();
  }

  /** @returns undefined when the fault cannot change this frame. */
  #forge({ kind }: WireFault, frame: WireFrame): ForgedFrame[] | undefined {
    const { from, to, payload } = frame;
    const passed: ForgedFrame = { ...frame, delayMs: 0 };
    switch (kind) {
      case "wire-flip":
        return payload.length === 0 ? undefined : [{ ...passed, payload: this.#flipped(payload) }];
      case "wire-truncate":
        return payload.length === 0
          ? undefined
          : [{ ...passed, payload: payload.slice(0, this.#random.below(payload.length)) }];
      case "wire-replay": {
        const old = this.#pickRemembered();
        return old === undefined ? undefined : [passed, { ...old, delayMs: 0 }];
      }
      case "wire-reorder":
        return [{ ...passed, delayMs: this.#random.below(REORDER_MS) }];
      case "wire-inject": {
        const made = this.#random.bytes(this.#random.below(INJECTED_BYTES_MAX));
        return [passed, { from, to, type: this.#random.pick(FRAME_TYPES), payload: made, delayMs: 0 }];
      }
      case "wire-reflect":
        return [passed, { ...passed, from: to, to: from }];
      case "wire-splice": {
        const old = this.#pickRemembered();
        if (old === undefined || payload.length === 0) return undefined;
        const spliced = payload.slice();
        const at = this.#random.below(spliced.length);
        spliced.set(old.payload.subarray(at, spliced.length), at);
        return [{ ...passed, payload: spliced }];
      }
      case "wire-delay":
        return [{ ...passed, delayMs: this.#random.below(DELAY_MS) }];
      case "wire-flood":
        return [passed, ...Array.from({ length: FLOOD_FRAMES }, () => this.#invent(frame))];
      default:
        return kind satisfies never;
    }
  }

  /**
   * Invents a frame for a flood. Most are key exchanges with one changed bit, which can cost the
   * receiver a signature check. The others are random bytes in the name of another node.
   */
  #invent({ from: sender, to }: WireFrame): ForgedFrame {
    const random = this.#random;
    const delayMs = random.below(REORDER_MS);
    const exchange = this.#exchanges.length === 0 ? undefined : random.pick(this.#exchanges);
    if (exchange !== undefined && random.chance(0.8)) {
      return { ...exchange, payload: this.#flipped(exchange.payload), delayMs };
    }
    const others = this.#remembered.filter(({ from }) => from !== to);
    const from = others.length === 0 ? sender : random.pick(others).from;
    const payload = random.bytes(random.below(INJECTED_BYTES_MAX));
    return { from, to, type: random.pick(FRAME_TYPES), payload, delayMs };
  }

  #flipped(payload: Uint8Array): Uint8Array {
    const flipped = payload.slice();
    const at = this.#random.below(flipped.length);
    flipped[at] = (flipped[at] ?? 0) ^ (1 << this.#random.below(8));
    return flipped;
  }

  #pickRemembered(): WireFrame | undefined {
    return this.#remembered.length === 0 ? undefined : this.#random.pick(this.#remembered);
  }
}
