/** Makes the proof of what a key held at some moment (docs/spec/proofs.md §5.1). */

import type { KeyCodec } from "@sealane/verify";
import { type Moment, PROOF_FORMAT, PROOF_FORMAT_2 } from "@sealane/verify/parts";
import { equalBytes, type TxId } from "@sealane/wire";
import type { DecodedEntry } from "../entry/decode-entry.js";
import { readStamp } from "../entry/stamp.js";
import { LedgerError } from "../errors.js";
import { type KeylessProver, type Making, PageMaker, type Prover } from "./page-maker.js";
import { type Draft, endOf, type FoundRecovery, readRecovery, seqnosOf } from "./recoveries.js";

export interface KeyQuestion {
  readonly map: string;
  readonly key: Uint8Array;
  /** Undefined means now. */
  readonly at: Moment | undefined;
  /** The last entry until then that changes the key. */
  readonly change: DecodedEntry | undefined;
  /** The first one after it. */
  readonly next: DecodedEntry | undefined;
  /** The codecs of the map's keys at that time. With them, the last page has the next version. */
  readonly keyCodecs?: readonly KeyCodec[] | undefined;
  /** The first transaction of each recovery, ascending. Without them, the proof has version 1. */
  readonly recoveries?: readonly TxId[] | undefined;
}

/**
 * @returns JSON for `verifyProof`.
 * @throws {LedgerError} `not-found` if an entry cannot be read, `too-large`.
 */
export function* makeKeyProof(prover: Prover | KeylessProver, question: KeyQuestion): Making<string> {
  const { map, key, at, recoveries, keyCodecs } = question;
  const page = yield* filled(prover, question);
  const end = yield* endOf(prover, page, recoveries && (yield* spanned(recoveries, question)));
  return page.write({
    format: recoveries === undefined ? PROOF_FORMAT : PROOF_FORMAT_2,
    map,
    key,
    at,
    keyCodecs,
    ...end,
  });
}

/** Like `makeKeyProof`, but the proof will have a statement. */
export function* draftKeyProof(
  prover: Prover,
  question: KeyQuestion & { readonly recoveries: readonly TxId[] },
): Making<Draft> {
  const { map, key, at, change, recoveries, keyCodecs } = question;
  const page = yield* filled(prover, question);
  const found = yield* spanned(recoveries, question);
  const end =
    at === undefined ? { until: Math.floor(prover.now) } : "time" in at ? { until: at.time + 1 } : { at: at.txId };
  return {
    claim: { type: "key", map, key, keyCodecs, change: change?.seqno ?? 0, ...end, recoveries: seqnosOf(found) },
    *finish(statement) {
      const last = yield* endOf(prover, page, found, statement);
      return page.write({ format: PROOF_FORMAT_2, map, key, at, keyCodecs, ...last });
    },
  };
}

function* filled(prover: Prover | KeylessProver, { map, key, change, next }: KeyQuestion): Making<PageMaker> {
  const page = new PageMaker(prover, 0);
  for (const entry of [change, next]) {
    if (entry === undefined) continue;
    const stamped = readStamp(entry);
    if (stamped === undefined && entry === next) continue; // it has no link to show
    const changes = stamped?.maps.find(({ name }) => name === map)?.changes ?? [];
    const first = changes.findIndex((each) => equalBytes(each.key, key));
    if (stamped !== undefined && first < 0)
      throw new LedgerError("not-found", `entry ${entry.seqno} does not commit to a change of this key`);
    yield* page.add(entry, stamped, { map, shown: [first], content: entry === change });
  }
  return page;
}

/** The recoveries after the change whose lost time begins at or before the moment. */
function* spanned(recoveries: readonly TxId[], { at, change, next }: KeyQuestion): Making<FoundRecovery[]> {
  const last = (at !== undefined && "txId" in at ? at.txId : next)?.seqno ?? Number.POSITIVE_INFINITY;
  const found: FoundRecovery[] = [];
  for (const txId of recoveries) {
    if (txId.seqno <= (change?.seqno ?? 0) || txId.seqno > last) continue;
    const recovery = yield* readRecovery(txId);
    if (at !== undefined && "time" in at && (recovery.from ?? 0) > at.time) break;
    found.push(recovery);
  }
  return found;
}
