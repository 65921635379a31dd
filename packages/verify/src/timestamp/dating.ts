/**
 * Finds out how long after each change of a file an authority has stamped it. Any history can get a
 * fresh time stamp, so only that delay says what one is worth.
 */
import { utf8 } from "@sealane/wire";
import type { ProvenChange } from "../proof/facts.js";
import { ReceiptError } from "../receipt/errors.js";
import { parseCheckpoint } from "../witness/checkpoint.js";
import { WitnessError } from "../witness/errors.js";
import { isConsistent } from "../witness/log-proofs.js";
import { type FileTimestamp, treeIn } from "./stamps.js";

/** A publisher that stamps once a day passes, even if it misses some hours. */
const DELAY_MS_MAX_DEFAULT = 2 * 86_400_000;

/** Checks an answer of an authority for a text. @throws {WitnessError} `bad-timestamp`. */
export type TimestampCheck = (answer: Uint8Array, text: Uint8Array) => Stamp;

export interface Stamp {
  /** The text existed by then. */
  readonly timeMs: number;
  /** The subject of the signer's certificate. */
  readonly authority: string;
}

export interface TimestampOptions {
  /** From `timestampAuthority` of `@sealane/verify/timestamps`. */
  readonly authority: TimestampCheck;
  /**
   * A file is `limited` if a change was stamped later than this after its time. Default: 2 days.
   */
  readonly delayMsMax?: number | undefined;
}

/** What the time stamps of a file show. */
export interface Dated {
  /** The time stamp that came longest after its change. Undefined if no change has one. */
  readonly slowest: (Stamp & { readonly delayMs: number }) | undefined;
  readonly delayMsMax: number;
  /** The longest time by which a change claims to be younger than its time stamp. */
  readonly aheadMs: number;
  /** How many changes have a time stamp, and how many have none. */
  readonly stamped: number;
  readonly unstamped: number;
  /** Why each of the other time stamps in the file does not count. */
  readonly skipped: readonly string[];
}

export class Dating {
  /** The earliest comes first. */
  readonly #stamps: (Stamp & { readonly size: number })[] = [];
  readonly #dated: { -readonly [Name in keyof Dated]: Dated[Name] };

  /**
   * @param note - The checkpoint in which the caller looks for the leaves of the changes.
   * @throws {ReceiptError} `cannot-check`, {WitnessError} `bad-timestamp` if none counts.
   */
  constructor(
    {
      checkpoint: note,
      timestamps = [],
    }: { checkpoint?: string | undefined; timestamps?: readonly FileTimestamp[] | undefined },
    { authority, delayMsMax = DELAY_MS_MAX_DEFAULT }: TimestampOptions,
  ) {
    if (note === undefined || timestamps.length === 0)
      throw new ReceiptError("cannot-check", "this file has no time stamp. Ask the operators for one that has");
    const skipped: string[] = [];
    for (const { checkpoint, token, path } of timestamps) {
      const tree = treeIn(checkpoint);
      if (!isConsistent(tree, parseCheckpoint(note), path))
        throw new WitnessError("bad-timestamp", "a time stamp in it belongs to another history");
      try {
        this.#stamps.push({ ...authority(token, utf8(checkpoint)), size: tree.size });
      } catch (error) {
        if (!(error instanceof WitnessError)) throw error;
        skipped.push(error.message);
      }
    }
    if (this.#stamps.length === 0)
      throw new WitnessError("bad-timestamp", `its time stamp does not count: ${skipped[0]}`);
    this.#stamps.sort((a, b) => a.timeMs - b.timeMs);
    this.#dated = { slowest: undefined, delayMsMax, aheadMs: 0, stamped: 0, unstamped: 0, skipped };
  }

  get dated(): Dated {
    return this.#dated;
  }

  add({ txId, time }: ProvenChange): void {
    const dated = this.#dated;
    const stamp = this.#stamps.find(({ size }) => size > txId.seqno);
    dated[stamp === undefined ? "unstamped" : "stamped"]++;
    if (stamp === undefined) return;
    const { timeMs, authority } = stamp;
    dated.aheadMs = Math.max(dated.aheadMs, time - timeMs);
    const delayMs = Math.max(0, timeMs - time);
    if (delayMs > (dated.slowest?.delayMs ?? -1)) dated.slowest = { timeMs, authority, delayMs };
  }
}
