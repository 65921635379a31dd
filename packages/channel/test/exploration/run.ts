/**
 * Two ends, a network that keeps every frame until it is told what to do with it, and a clock that
 * moves only to the next timer. Immutable.
 */
import { FRAME_CHANNEL } from "@sealane/wire/messages";
import { other, type Side } from "../harness.js";
import { End, type Frame, type Input, makeFrame, REKEY_AT_AGE_MS } from "./end.js";
import { type Flaw, forgeriesOf } from "./forgeries.js";

export const SIDES = ["low", "high"] as const;

/** How often each kind of event may still happen. */
export interface Budget {
  /** Calls of `initiate`, at most one for each side. */
  readonly initiates: number;
  readonly losses: number;
  readonly duplicates: number;
  /** How often the keys become too old. */
  readonly rekeys: number;
  /**
   * How often a timer runs out too early: while frames are still under way, or before an earlier
   * one of the peer.
   */
  readonly delays: number;
  /** How many records the two sides seal. */
  readonly records: number;
  /** How often a changed copy of a message arrives. */
  readonly forgeries: number;
  /** How often the old end restarts with version 3. Its earlier frames stay under way. */
  readonly upgrades: number;
}

/** The programs at the start. By default both know version 3, and have no flaw. */
export interface Setup {
  /** This end knows only version 2. */
  readonly old?: Side;
  readonly flaw?: Flaw;
}

export type Action =
  | { readonly type: "initiate" | "tick" | "seal" | "upgrade"; readonly side: Side }
  /** A changed copy arrives, and the frame itself stays under way. */
  | { readonly type: "forge"; readonly frame: string; readonly change: string }
  /** `frame` names a frame under way. A duplicated one arrives and stays under way. */
  | { readonly type: "deliver" | "lose" | "duplicate"; readonly frame: string };

interface Snapshot {
  readonly nowMs: number;
  readonly ends: Readonly<Record<Side, End>>;
  /** What the old end is after its upgrade. */
  readonly upgraded: End | undefined;
  /** The frames under way, in the order in which they were sent. */
  readonly inFlight: readonly Frame[];
  readonly left: Budget;
  readonly initiated: readonly Side[];
}

const REKEY_TELL_MS = REKEY_AT_AGE_MS / 2;

export class Run {
  readonly #at: Snapshot;

  private constructor(at: Snapshot) {
    this.#at = at;
  }

  /** @param left - What may still happen. */
  static start(left: Budget, { old, flaw }: Setup): Run {
    const fresh = (side: Side, version: 2 | 3 = side === old ? 2 : 3): End => End.fresh({ side, version, flaw });
    const ends = { low: fresh("low"), high: fresh("high") };
    return new Run({ nowMs: 0, ends, upgraded: old && fresh(old, 3), inFlight: [], left, initiated: [] });
  }

  /**
   * Whether an application has wanted the channel. From then on the ends must manage by themselves.
   */
  get isWanted(): boolean {
    return SIDES.some((side) => this.ends[side].isWanted);
  }

  get nowMs(): number {
    return this.#at.nowMs;
  }

  get inFlight(): readonly Frame[] {
    return this.#at.inFlight;
  }

  get ends(): Readonly<Record<Side, End>> {
    return this.#at.ends;
  }

  /**
   * Names the state. Two runs with one name have the same future, except for the values of keys,
   * nonces and times.
   */
  get key(): string {
    const { nowMs, ends, inFlight, left, initiated } = this.#at;
    const budget = [...Object.values(left), initiated.toSorted()];
    if (this.isClean) {
      const shown = ({ seen }: End): string =>
        `${seen.isOpen} ${seen.version} ${seen.hadVersion2} ${seen.fallsWith} ${seen.untilMs - nowMs}`;
      return [...budget, shown(ends.low), shown(ends.high)].join();
    }
    return [...budget, nowMs, ends.low.id, ends.high.id, ...inFlight.map(({ name }) => name).toSorted()].join();
  }

  /**
   * Whether nothing is left of any exchange: no frame and no timer except the age of keys, and each
   * end has one key for each direction or none. Then the past does not matter, because no later
   * message can meet an old secret.
   */
  get isClean(): boolean {
    return (
      this.inFlight.length === 0 &&
      SIDES.every((side) => {
        const { isOpen, isInExchange, liveShares, liveKeys } = this.ends[side].seen;
        return (
          !isInExchange && liveShares === 0 && liveKeys.size === (isOpen ? 2 : 0) && !Number.isFinite(this.timer(side))
        );
      })
    );
  }

  /** Returns what may happen next, within the budget. */
  get actions(): readonly Action[] {
    const { inFlight, left, initiated } = this.#at;
    const frames = [...new Set(inFlight.map(({ name }) => name))].flatMap((frame): readonly Action[] => [
      { type: "deliver", frame },
      ...(left.losses > 0 ? [{ type: "lose", frame } as const] : []),
      ...(left.duplicates > 0 ? [{ type: "duplicate", frame } as const] : []),
      ...(left.forgeries > 0 ? Object.keys(this.#forgeriesOf(frame)) : []).map(
        (change) => ({ type: "forge", frame, change }) as const,
      ),
    ]);
    const sides = SIDES.flatMap((side): readonly Action[] => [
      ...(left.initiates > 0 && !initiated.includes(side) ? [{ type: "initiate", side } as const] : []),
      ...(left.upgrades > 0 && this.ends[side].program.version === 2 ? [{ type: "upgrade", side } as const] : []),
      ...(left.records > 0 ? [{ type: "seal", side } as const] : []),
      ...(this.#costOfTick(side) === undefined || this.#isAffordable(side) ? [{ type: "tick", side } as const] : []),
    ]);
    return [...frames, ...sides].filter(
      (action) => action.type !== "tick" || Number.isFinite(this.ends[action.side].seen.untilMs),
    );
  }

  /** Carries out one action. Good behaviour is free, so this does not check the budget. */
  take(action: Action): Run {
    const { left, initiated, nowMs, inFlight } = this.#at;
    switch (action.type) {
      case "initiate":
        return this.#with({
          initiated: [...initiated, action.side],
          left: { ...left, initiates: left.initiates - 1 },
        }).#input(action.side, { type: action.type });
      case "seal":
        return this.#with({ left: { ...left, records: left.records - 1 } }).#input(action.side, { type: action.type });
      case "upgrade":
        // A node begins an exchange when it starts.
        return this.#with({
          ends: { ...this.ends, [action.side]: this.#at.upgraded },
          left: { ...left, upgrades: left.upgrades - 1 },
        }).#input(action.side, { type: "initiate" });
      case "forge": {
        const frame = this.#forgeriesOf(action.frame)[action.change];
        if (frame === undefined) throw new RangeError(`${action.frame} is not in flight`);
        return this.#with({ left: { ...left, forgeries: left.forgeries - 1 } }).#input(frame.to, {
          type: "frame",
          frame,
        });
      }
      case "tick": {
        const cost = this.#costOfTick(action.side);
        const paid = cost === undefined ? left : { ...left, [cost]: left[cost] - 1 };
        const atMs = Math.max(nowMs, this.ends[action.side].seen.untilMs);
        return this.#with({ nowMs: atMs, left: paid }).#input(action.side, { type: action.type });
      }
      default: {
        const index = inFlight.findIndex(({ name }) => name === action.frame);
        const frame = inFlight[index];
        if (frame === undefined) throw new RangeError(`${action.frame} is not in flight`);
        const others = inFlight.toSpliced(index, 1);
        if (action.type === "lose") return this.#with({ inFlight: others, left: { ...left, losses: left.losses - 1 } });
        const isKept = action.type === "duplicate";
        const after = isKept ? { left: { ...left, duplicates: left.duplicates - 1 } } : { inFlight: others };
        return this.#with(after).#input(frame.to, { type: "frame", frame });
      }
    }
  }

  /** Returns the side's next timer, unless it is the one for old keys. */
  timer(side: Side): number {
    const { untilMs } = this.ends[side].seen;
    return untilMs - this.nowMs > REKEY_TELL_MS ? Number.POSITIVE_INFINITY : untilMs;
  }

  /** Both ends show ESTABLISHED. */
  get isEstablished(): boolean {
    return SIDES.every((side) => this.ends[side].seen.state === "ESTABLISHED");
  }

  /** Whether each end can open what the other one seals now, if both are ESTABLISHED. */
  get hasMatchingKeys(): boolean {
    return SIDES.every((side) => {
      const { sendKeys } = this.ends[side].seen;
      if (sendKeys.length !== 1) throw new Error(`${side} is ESTABLISHED with ${sendKeys.length} send keys`);
      return sendKeys.every((key) => this.ends[other(side)].seen.liveKeys.has(key));
    });
  }

  /**
   * Returns what a timer costs: nothing if it is due, or if it is the next one and no frame is
   * under way.
   */
  #costOfTick(side: Side): "rekeys" | "delays" | undefined {
    const { untilMs } = this.ends[side].seen;
    if (untilMs <= this.nowMs) return undefined;
    const isInTurn = this.inFlight.length === 0 && untilMs <= this.ends[other(side)].seen.untilMs;
    if (!isInTurn) return "delays";
    return Number.isFinite(this.timer(side)) ? undefined : "rekeys";
  }

  /** Old keys never come too early, because that would be two events in one. */
  #isAffordable(side: Side): boolean {
    const cost = this.#costOfTick(side);
    if (cost === "delays" && !Number.isFinite(this.timer(side))) return false;
    return cost === undefined || this.#at.left[cost] > 0;
  }

  #forgeriesOf(name: string): Readonly<Record<string, Frame>> {
    const frame = this.inFlight.find((each) => each.name === name);
    if (frame?.frameType !== FRAME_CHANNEL) return {};
    const changed = Object.entries(forgeriesOf(frame.payload));
    return Object.fromEntries(
      changed.map(([change, bytes]) => [change, makeFrame(other(frame.to), FRAME_CHANNEL, bytes)]),
    );
  }

  #input(side: Side, input: Input): Run {
    const { end, sent } = this.ends[side].take(input, this.nowMs);
    return this.#with({ ends: { ...this.ends, [side]: end }, inFlight: [...this.inFlight, ...sent] });
  }

  #with(changes: Partial<Snapshot>): Run {
    return new Run({ ...this.#at, ...changes });
  }
}
