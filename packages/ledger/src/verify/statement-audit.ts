/**
 * Compares statements with the entries that they are about (docs/spec/proofs.md §6). It gets all
 * statements first. Then it follows the entries, and judges each statement where its time ends.
 * A state with too many keys stays unfinished, and a further audit continues it.
 */

import type { CryptoSuite } from "@sealane/crypto";
import { codecsText, hasCodec } from "@sealane/verify/internal";
import { type Claim, membersIn, stateDigestBytes } from "@sealane/verify/parts";
import { equalBytes } from "@sealane/wire";
import type { DecodedEntry } from "../entry/decode-entry.js";
import { CodecTrail } from "../entry/key-codecs.js";
import { keyBytes, keyText } from "../entry/key-text.js";
import { writesOf } from "../entry/order.js";
import { FORMER_SERVICES_TABLE } from "../entry/service-tables.js";
import type { Stamped } from "../entry/stamp.js";
import { DIGEST_BYTES } from "../limits.js";
import { LiveKeys } from "./live-keys.js";

export interface Recorded {
  readonly seqno: number;
  readonly claim: Claim;
  /** What earlier audits have found for a state. */
  readonly tally?: Tally;
}

/** The values of a state that are from the entries before `end`. */
interface Tally {
  readonly end: number;
  readonly keys: number;
  readonly older: number;
  readonly digest: Uint8Array;
}

const NO_VALUES: Tally = { end: 1, keys: 0, older: 0, digest: new Uint8Array(DIGEST_BYTES) };

/** What the statements ask about one map. The keys are as `keyText` has them. */
interface Watch {
  /** The seqno of the last change of each key. */
  readonly changedAt: Map<string, number>;
  /** The number of changes with each prefix. */
  readonly counts: Map<string, number>;
  readonly prefixLengths: Set<number>;
}

/** It runs before the first entry with this time or seqno, or a later one. */
interface Step {
  readonly at: number;
  run(): void;
}

/** The ends of a recovery's lost time are undefined where an entry has no stamp. */
interface Recovery {
  readonly seqno: number;
  readonly from: number | undefined;
  readonly to: number | undefined;
}

export class StatementAudit {
  readonly #suite: CryptoSuite;
  readonly #live: LiveKeys;
  readonly #first: number;
  readonly #watches = new Map<string, Watch>();
  /** The maps whose codecs a statement names. */
  readonly #trails = new Map<string, CodecTrail>();
  /** The next step is the last. */
  readonly #byTime: Step[] = [];
  readonly #bySeqno: Step[] = [];
  readonly #recoveries: Recovery[] = [];
  #firstStamp: { readonly seqno: number; readonly time: number } | undefined;
  #time: number | undefined;
  /** How many statements are about entries before the first one too. */
  unchecked = 0;
  /** The first statement that has turned out false, and why. */
  failure: { readonly seqno: number; readonly message: string } | undefined;
  readonly unfinished: Recorded[] = [];

  /** @param first - The first entry. @param bytesMax - The memory for the keys of states. */
  constructor(suite: CryptoSuite, statements: readonly Recorded[], first: number, bytesMax: number) {
    this.#suite = suite;
    this.#live = new LiveKeys(bytesMax);
    this.#first = first;
    for (const statement of statements) this.#plan(statement);
    for (const steps of [this.#byTime, this.#bySeqno]) steps.reverse().sort((a, b) => b.at - a.at);
  }

  /** Whether it needs no further entry. */
  get isOver(): boolean {
    return this.#byTime.length + this.#bySeqno.length === 0;
  }

  add(entry: DecodedEntry, stamped: Stamped | undefined): void {
    const { seqno, writeSet } = entry;
    const time = stamped?.time;
    if (time !== undefined) this.#firstStamp ??= { seqno, time };
    while ((this.#bySeqno.at(-1)?.at ?? Number.POSITIVE_INFINITY) <= seqno) this.#bySeqno.pop()?.run();
    // The lost time of this recovery may reach back into the time of the statements that end now.
    if (writesOf(writeSet, FORMER_SERVICES_TABLE)?.some(([, record]) => membersIn(record).cert !== undefined))
      this.#recoveries.push({ seqno, from: this.#time ?? (this.#first > 1 ? time : undefined), to: time });
    while ((this.#byTime.at(-1)?.at ?? Number.POSITIVE_INFINITY) <= (time ?? -1)) this.#byTime.pop()?.run();
    this.#time = time;

    this.#live.add(entry);
    if (stamped !== undefined) for (const trail of this.#trails.values()) trail.add(writeSet);
    for (const { name, writes, removes } of writeSet) {
      const watch = this.#watches.get(name);
      if (watch === undefined) continue;
      for (const key of [...writes.map(([written]) => written), ...removes]) {
        const text = keyText(key);
        if (watch.changedAt.has(text)) watch.changedAt.set(text, seqno);
        for (const length of watch.prefixLengths) {
          const count = length > text.length ? undefined : watch.counts.get(text.slice(0, length));
          if (count !== undefined) watch.counts.set(text.slice(0, length), count + 1);
        }
      }
    }
  }

  #plan({ seqno, claim, tally = NO_VALUES }: Recorded): void {
    const watch = this.#watches.get(claim.map) ?? { changedAt: new Map(), counts: new Map(), prefixLengths: new Set() };
    this.#watches.set(claim.map, watch);
    if (claim.keyCodecs?.includes(null) === false)
      this.#trails.set(claim.map, new CodecTrail(claim.map, this.#first === 1));
    const judging = (untruth: () => string | undefined) => (): void => {
      const why = untruth() ?? this.#missingRecovery(claim) ?? this.#missingCodec(claim);
      if (why !== undefined)
        this.failure ??= { seqno, message: `its statement about map ${claim.map} is false: ${why}` };
    };
    if (claim.type === "key") {
      watch.changedAt.set(keyText(claim.key), 0);
      const run = judging(() => this.#judgeKey(claim, watch));
      if (claim.at !== undefined) this.#bySeqno.push({ at: claim.at.seqno + 1, run });
      else this.#byTime.push({ at: claim.until ?? 0, run });
    } else if (claim.type === "state") {
      if (this.#first === 1) this.#live.watch(claim.map, claim.prefix, tally.end);
      this.#byTime.push({ at: claim.until, run: judging(() => this.#judgeState(seqno, claim, tally)) });
    } else {
      const prefix = keyText(claim.prefix);
      watch.counts.set(prefix, 0);
      watch.prefixLengths.add(prefix.length);
      let before = 0;
      let atStart: string | undefined;
      const begin = (): void => {
        before = watch.counts.get(prefix) ?? 0;
        atStart = this.#missingCodec(claim);
      };
      const run = judging(() => this.#judgePeriod(claim, (watch.counts.get(prefix) ?? 0) - before) ?? atStart);
      this.#byTime.push({ at: Math.min(claim.since, claim.until), run: begin }, { at: claim.until, run });
    }
  }

  #judgeKey({ key, change }: Extract<Claim, { type: "key" }>, { changedAt }: Watch): string | undefined {
    const last = changedAt.get(keyText(key)) ?? 0;
    if (change < this.#first - 1) this.unchecked += 1;
    return last > change ? `it leaves out the change of its key in entry ${last}` : undefined;
  }

  #judgePeriod(claim: Extract<Claim, { type: "period" }>, changes: number): string | undefined {
    const isBeforeStamps = this.#mayPrecedeStamps(claim.since);
    const isPartial = isBeforeStamps && this.#first > 1;
    if (isPartial) this.unchecked += 1;
    if (isPartial ? claim.changes < changes : claim.changes !== changes)
      return `it counts ${claim.changes} changes, and the ledger has ${changes}`;
    return isBeforeStamps && !isPartial && !claim.hasOlder ? "it leaves out entries that have no time" : undefined;
  }

  #judgeState(at: number, claim: Extract<Claim, { type: "state" }>, tally: Tally): string | undefined {
    if (this.#first > 1) {
      this.unchecked += 1;
      return undefined;
    }
    const prefix = keyText(claim.prefix);
    let { keys, older, digest } = tally;
    for (const [text, seqno] of this.#live.keysOf(claim.map)) {
      if (seqno < tally.end || !text.startsWith(prefix)) continue;
      if (seqno < (this.#firstStamp?.seqno ?? 0)) older += 1;
      else {
        keys += 1;
        digest = this.#suite.sha256(stateDigestBytes(digest, seqno, keyBytes(text)));
      }
    }
    if (Number.isFinite(this.#live.end)) {
      const end = Math.max(tally.end, this.#live.end);
      this.unfinished.push({ seqno: at, claim, tally: { end, keys, older, digest } });
      return undefined;
    }
    if (keys !== claim.keys) return `it counts ${claim.keys} keys, and the ledger has ${keys}`;
    if (older !== claim.older) return `it counts ${claim.older} keys without a stamp, and the ledger has ${older}`;
    return equalBytes(digest, claim.digest) ? undefined : "it names other values than the ledger has";
  }

  #missingCodec({ map, keyCodecs: named }: Claim): string | undefined {
    if (named === undefined || named.includes(null)) return undefined;
    const found = this.#trails.get(map)?.codecs ?? [];
    if (named.length === 0) return found.length > 0 ? "it says that the map never had an entry" : undefined;
    const missing = found.find((either) => !either.some((codec) => codec === null || hasCodec(named, codec)));
    return missing && `it leaves out that the keys had the codec ${codecsText([missing[0]])}`;
  }

  /** All recoveries so far began before the end of the claim's time. */
  #missingRecovery(claim: Claim): string | undefined {
    // A state of version 1 has to name only the recoveries whose lost time includes its moment.
    const ofState = claim.keyCodecs === undefined ? (claim.until ?? 0) - 1 : 0;
    const since = claim.type === "period" ? claim.since : ofState;
    const isSpanned = ({ seqno, from = 0, to }: Recovery): boolean =>
      from < (claim.until ?? Number.POSITIVE_INFINITY) &&
      (claim.type === "key" ? seqno > claim.change : to === undefined ? this.#mayPrecedeStamps(since) : to >= since);
    const missing = this.#recoveries.find((each) => isSpanned(each) && !claim.recoveries.includes(each.seqno));
    return missing && `it leaves out the recovery in entry ${missing.seqno}`;
  }

  /** Whether entries before the first stamp that was read may be from this time or a later one. */
  #mayPrecedeStamps(time: number): boolean {
    return this.#firstStamp === undefined || (this.#firstStamp.seqno > 1 && time <= this.#firstStamp.time);
  }
}
