/**
 * Finds out how long after each change of a file, and after its end, an authority has stamped it.
 * Any history can get a fresh time stamp, so only that delay says what one is worth.
 */
import { utf8 } from "@sealane/wire";
import { membersIn } from "../proof/document.js";
import type { ExportFacts, ProvenChange } from "../proof/facts.js";
import { ReceiptError } from "../receipt/errors.js";
import { parseCheckpoint } from "../witness/checkpoint.js";
import { WitnessError } from "../witness/errors.js";
import { isConsistent } from "../witness/log-proofs.js";
import { spanOf } from "./span.js";
import { type FileTimestamp, treeIn } from "./stamps.js";
import { type DatedEnd, type Point, Timeline } from "./timeline.js";

/** A publisher that stamps once a day passes, even if it misses some hours. */
export const DELAY_MS_MAX_DEFAULT = 2 * 86_400_000;

/** Checks an answer of an authority for a text. @throws {WitnessError} `bad-timestamp`. */
export type TimestampCheck = (answer: Uint8Array, text: Uint8Array) => Stamp;

export interface Stamp {
  /** The text existed by then. */
  readonly timeMs: number;
  /** How far the authority's clock may be off, either way. `timeMs` includes it. */
  readonly accuracyMs?: number | undefined;
  /** The subject of the signer's certificate. */
  readonly authority: string;
}

export interface TimestampOptions {
  /** From `timestampAuthority` of `@sealane/verify/timestamps`. */
  readonly authority: TimestampCheck;
  /** A file is `limited` if a change or its end was stamped later than this. Default: 2 days. */
  readonly delayMsMax?: number | undefined;
  /** A file is `limited` if its time stamps have a longer pause. Default: any pause passes. */
  readonly pauseMsMax?: number | undefined;
}

/** What the time stamps of a file show. */
export interface Dated {
  /** The time stamp that came longest after its change. Undefined if no change has one. */
  readonly slowest: (Stamp & { readonly delayMs: number }) | undefined;
  readonly delayMsMax: number;
  /** The longest time by which an entry claims to be younger than its time stamp. */
  readonly aheadMs: number;
  /** How many changes have a time stamp, and how many have none. */
  readonly stamped: number;
  readonly unstamped: number;
  /** Why each of the other time stamps in the file does not count. */
  readonly skipped: readonly string[];
  readonly pauseMsMax?: number | undefined;
  /** Every verdict has it. */
  readonly end?: DatedEnd;
  /** Who has stamped the end. */
  readonly authority?: string;
  /** The file has a format that does not date the first entry after its end. */
  readonly mayEndEarly?: true;
}

/** These facts say whether links between entries show that no change is missing. */
export type Links = Pick<ExportFacts, "basis" | "isLinkedFromZero">;

export class Dating {
  readonly #timeline: Timeline<Stamp & Point>;
  readonly #dated: { -readonly [Name in keyof Dated]: Dated[Name] };
  /** The seqno of the last change. */
  #last = 0;

  /**
   * @param note - The checkpoint in which the caller looks for the leaves of the changes.
   * @throws {ReceiptError} `cannot-check`, {WitnessError} `bad-timestamp` if none counts.
   */
  constructor(
    {
      checkpoint: note,
      timestamps = [],
    }: { checkpoint?: string | undefined; timestamps?: readonly FileTimestamp[] | undefined },
    { authority, delayMsMax = DELAY_MS_MAX_DEFAULT, pauseMsMax }: TimestampOptions,
  ) {
    if (note === undefined || timestamps.length === 0)
      throw new ReceiptError("cannot-check", "this file has no time stamp. Ask the operators for one that has");
    const skipped: string[] = [];
    const stamps: (Stamp & Point)[] = [];
    const own = parseCheckpoint(note);
    for (const { checkpoint, token, path, shared } of timestamps) {
      const stamped = treeIn(checkpoint);
      const tree = shared ?? stamped;
      if (!isConsistent(tree, own, path) || !isConsistent(tree, stamped, shared?.path ?? []))
        throw new WitnessError("bad-timestamp", "a time stamp in it belongs to another history");
      try {
        stamps.push({ ...authority(token, utf8(checkpoint)), size: tree.size, isFork: shared !== undefined });
      } catch (error) {
        if (!(error instanceof WitnessError)) throw error;
        skipped.push(error.message);
      }
    }
    if (stamps.length === 0) throw new WitnessError("bad-timestamp", `its time stamp does not count: ${skipped[0]}`);
    this.#timeline = new Timeline(stamps);
    this.#dated = { slowest: undefined, delayMsMax, pauseMsMax, aheadMs: 0, stamped: 0, unstamped: 0, skipped };
  }

  get dated(): Dated {
    return this.#dated;
  }

  add({ txId, time }: ProvenChange): void {
    const dated = this.#dated;
    const stamp = this.#timeline.firstOver(txId.seqno);
    this.#last = Math.max(this.#last, txId.seqno);
    dated[stamp === undefined ? "unstamped" : "stamped"]++;
    if (stamp === undefined) return;
    const { timeMs, authority } = stamp;
    dated.aheadMs = Math.max(dated.aheadMs, time - timeMs);
    const delayMs = Math.max(0, timeMs - time);
    if (delayMs > (dated.slowest?.delayMs ?? -1)) dated.slowest = { timeMs, authority, delayMs };
  }

  /** @param lastPage - The caller has verified it, and has added all changes. */
  end(lastPage: Uint8Array | string, { basis, isLinkedFromZero }: Links): void {
    const dated = this.#dated;
    const span = spanOf(membersIn(lastPage));
    const backing = span.statement ?? (basis === "ledger" || isLinkedFromZero ? span.next : undefined);
    dated.end = this.#timeline.endOf(span, backing, this.#last);
    if (span.lacksAfter) dated.mayEndEarly = true;
    for (const entry of [span.next, span.after, span.statement]) {
      const stamp = entry && this.#timeline.firstOver(entry.seqno);
      if (entry === undefined || stamp === undefined) continue;
      // A copy whose clock is ahead could close a period before it has ended.
      dated.aheadMs = Math.max(dated.aheadMs, entry.time - stamp.timeMs);
      dated.authority ??= stamp.authority;
    }
  }
}
