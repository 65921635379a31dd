/** Writes a ledger with stamps, and keeps the true changes of each key beside it. */
import { nativeSuite as suite } from "@sealane/crypto/native";
import { Store } from "@sealane/kv";
import { addStamp, Ledger } from "@sealane/ledger/append";
import { fieldsOf, seqno, utf8, type WriteSet } from "@sealane/wire";
import { parseKeyHistoryPage } from "@sealane/wire/api";
import { changesQuery, momentQuery } from "../../src/core/features/history/history-query.js";
import type { Moment } from "../../src/core/past/key-history.js";
import { KnownTrails } from "../../src/core/past/landmarks.js";
import { type Change, changesIn, HistoryWorld, keyOf, SECRETS, V2 } from "./history-world.js";

/** Three entries in a row have the same time. */
export function timeAt(at: number): number {
  return 1_000_000 + 10 * Math.floor(at / 3);
}

export class StampedLedger {
  readonly files: Uint8Array[] = [];
  readonly #store = new Store();
  readonly #ledger = new Ledger({ suite, secrets: SECRETS });
  readonly #changes = new Map<string, Change[]>();
  readonly #firstStamp: number;
  readonly #map: string;

  constructor(firstStamp = 1, map = "records") {
    this.#firstStamp = firstStamp;
    this.#map = map;
  }

  /** Appends an entry that writes its seqno to some keys, and removes others if they exist. */
  append(written: readonly string[], removed: readonly string[] = []): void {
    const txId = { view: V2, seqno: seqno(this.files.length + 1) };
    const state = this.#store.read("latest");
    const gone = removed.filter((key) => !written.includes(key) && state.get(this.#map, utf8(key)) !== undefined);
    const writes = written.toSorted().map((key) => [utf8(key), utf8(`${txId.seqno}`)] as const);
    const own: WriteSet =
      writes.length + gone.length === 0
        ? [{ name: "other", writes: [[utf8("a"), utf8("1")]], removes: [] }]
        : [{ name: this.#map, writes, removes: gone.toSorted().map(utf8) }];
    const hasStamp = txId.seqno >= this.#firstStamp;
    const writeSet = hasStamp
      ? addStamp(suite, SECRETS, state, { ...txId, writeSet: own }, timeAt(txId.seqno)).writeSet
      : own;
    this.files.push(this.#ledger.append({ view: V2, writeSet }).bytes);
    this.#store.apply(writeSet, txId, true);
    this.#store.compact(txId.seqno);
    for (const key of written) this.changesOf(key).push([txId.seqno, txId.seqno]);
    for (const key of gone) this.changesOf(key).push([txId.seqno, null]);
  }

  changesOf(key: string): Change[] {
    const changes = this.#changes.get(key) ?? [];
    this.#changes.set(key, changes);
    return changes;
  }

  /** A node that has committed all entries. By default it has none of them in memory. */
  node(memoryFrom = Number.POSITIVE_INFINITY, filesFrom = 1): HistoryWorld {
    const { files } = this;
    return new HistoryWorld({
      files,
      commitSeqno: files.length,
      memoryFrom,
      filesFrom,
      state: this.#store.read("committed"),
    });
  }
}

/**
 * Follows `next` to the last page.
 * @param forgets - Each page comes from a node that has no landmarks.
 */
export function pagesOf(node: HistoryWorld, key: string, query: Record<string, string> = {}, forgets = false) {
  const pages: Change[][] = [];
  const asked = { ...query };
  for (;;) {
    if (forgets) node.past = { ...node.past, trails: new KnownTrails() };
    const page = parseKeyHistoryPage(node.page((past) => changesQuery(past, keyOf(key), asked)));
    pages.push(changesIn(page));
    if (page.next === null) return pages;
    asked[query.order === "descending" ? "to" : "from"] = `${page.next}`;
  }
}

/** @returns the seqno of the change, null without a change, or the code of an error. */
export function seqnoAt(node: HistoryWorld, key: string, moment: Moment): unknown {
  const answer = node.page((past) => momentQuery(past, keyOf(key), moment));
  if (typeof answer === "string") return answer;
  const { change } = fieldsOf(answer);
  return change && Number(String(fieldsOf(change).txId).split(".")[1]);
}

/** Two keys of the map `records` whose removals write the same bucket. */
export const BUCKET_MATES = ["k285", "k595"] as const;
