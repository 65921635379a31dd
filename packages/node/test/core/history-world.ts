/** A log of 200 committed entries, questions about it, and a host that reads entries from files. */

import { nativeSuite as suite } from "@sealane/crypto/native";
import { json, map, Store, utf8Text } from "@sealane/kv";
import { decodeEntry, LedgerSecrets } from "@sealane/ledger";
import { Ledger, type StampedState } from "@sealane/ledger/append";
import { fieldsOf, type Seqno, seqno, type TxId, utf8, view } from "@sealane/wire";
import { parseJson, parseKeyHistoryPage } from "@sealane/wire/api";
import type { KeyHistory } from "../../src/app/endpoint.js";
import { OutputQueue } from "../../src/base/outputs.js";
import type { Answer } from "../../src/base/request.js";
import { changesQuery } from "../../src/core/features/history/history-query.js";
import { EntryReads, type ReadOutput } from "../../src/core/log/entry-reads.js";
import { KnownTrails } from "../../src/core/past/landmarks.js";
import type { Past } from "../../src/core/past/past.js";
import { Positions } from "../../src/core/past/positions.js";
import { type Question, Searches } from "../../src/core/past/searches.js";
import { outputsOf } from "../outputs-of.js";

export const V2 = view(2);
export const LAST = 200;
/** The ledger secret changes after this entry. */
const ROTATED = 90;

const records = map("records", { key: utf8Text, value: json((value) => value) });
/** The private maps that every client may read. */
export const SHOWN = new Set(["records"]);
export const SECRETS = new LedgerSecrets([
  { from: seqno(1), key: suite.randomBytes(32) },
  { from: seqno(ROTATED + 1), key: suite.randomBytes(32) },
]);

/**
 * Entry n writes the value n to the key `k<n mod 3>`. Every 20th entry removes its key instead.
 * Each does so in three maps: a public one, a private one that clients may read, and a secret one.
 */
export function entriesOf(viewOfAll = V2): Uint8Array[] {
  const ledger = new Ledger({ suite, secrets: SECRETS });
  return Array.from({ length: LAST }, (_, index) => {
    const at = index + 1;
    const key = utf8(`k${at % 3}`);
    const isRemoval = at % 20 === 0;
    const change = isRemoval
      ? { writes: [], removes: [key] }
      : { writes: [[key, utf8(`${at}`)] as const], removes: [] };
    const writeSet = ["public:notes", "records", "secrets"].map((name) => ({ name, ...change }));
    return ledger.append({ view: viewOfAll, writeSet }).bytes;
  });
}

export const ENTRIES = entriesOf();

/** A change of a key: its seqno, and the value; null when the key was removed. */
export type Change = [seqno: number, value: unknown];

/** The real changes of `k<key>`, by the rule of `entriesOf`. */
export function changesOf(key: number, from: number, to: number): Change[] {
  const all: Change[] = [];
  for (let at = from; at <= to; at++) if (at % 3 === key) all.push([at, at % 20 === 0 ? null : at]);
  return all;
}

/** The changes in an answer. */
export function changesIn(page: unknown): Change[] {
  return parseKeyHistoryPage(page).changes.map((change) => [
    Number(change.txId.split(".")[1]),
    "removed" in change ? null : change.value,
  ]);
}

export type Asked = (past: Past) => Question;

export function keyOf(key: string, map = records.name): KeyHistory {
  return { map, key: utf8(key), show: (bytes) => records.value.decode(bytes) };
}

/** Asks for the history of `k<key>`. */
export function historyOf(key: number, query: Record<string, string> = {}): Asked {
  return (past) => changesQuery(past, keyOf(`k${key}`), query);
}

interface Setting {
  readonly commitSeqno: number;
  /** The first entry in memory. Default: all entries are in memory. */
  readonly memoryFrom: number;
  /** The first entry in the files. */
  readonly filesFrom: number;
  /** What the files hold, from entry 1 on. */
  readonly files: readonly Uint8Array[];
  /** The committed maps. Default: empty ones, which stand for a ledger without stamps. */
  readonly state: StampedState;
}

export class HistoryWorld {
  readonly reads = new OutputQueue<ReadOutput>();
  readonly entryReads = new EntryReads(this.reads);
  readonly histories: Searches;
  /** Replace it to make the node forget its landmarks. */
  past: Past;
  /** How many entries the node has decrypted, and how often it has read from files. */
  readonly counts = { opened: 0, reads: 0 };
  readonly answers = new Map<number, Answer>();
  readonly #setting: Setting;
  #commitSeqno: Seqno;
  #nextId = 0;

  constructor(setting: Partial<Setting> = {}) {
    const state = new Store().read("committed");
    this.#setting = { commitSeqno: LAST, memoryFrom: 1, filesFrom: 1, files: ENTRIES, state, ...setting };
    this.#commitSeqno = seqno(this.#setting.commitSeqno);
    const commitSeqno = () => this.#commitSeqno;
    const replica = {
      get commitSeqno() {
        return commitSeqno();
      },
      status({ view: asked, seqno: at }: TxId) {
        if (at <= commitSeqno()) return asked === V2 ? "committed" : "invalid";
        return at <= LAST ? "pending" : "unknown";
      },
    };
    const entryAt = (at: Seqno) => (at >= this.#setting.memoryFrom ? this.#setting.files[at - 1] : undefined);
    const decode = (bytes: Uint8Array) => {
      this.counts.opened += 1;
      return decodeEntry(suite, SECRETS, bytes);
    };
    const positions = new Positions({ state, viewAt: () => V2, serviceId: () => "5e".repeat(32) });
    this.past = { replica, state: this.#setting.state, trails: new KnownTrails(), positions };
    this.histories = new Searches("histories", { replica, state: { entryAt, secrets: { decode } } }, this.entryReads);
  }

  /** @returns the id of the request. */
  ask(query: Asked, deadlineMs = 1_000, remoteAddress = "192.0.2.1"): number {
    const id = this.#nextId++;
    const answer = (given: Answer) => this.answers.set(id, given);
    this.histories.handleRequest(query(this.past), { id, remoteAddress, answer }, deadlineMs);
    return id;
  }

  commit(to: number): void {
    this.#commitSeqno = seqno(to);
    this.histories.handleCommit();
  }

  /**
   * Runs turns until nothing is left to do.
   * @param readMax - The most entries that the host returns for one read.
   * @returns the number of turns.
   */
  run(readMax = 1_000): number {
    for (let turns = 1; ; turns++) {
      this.histories.handleFlush(0);
      this.#readFiles(readMax);
      if (this.histories.waitUntilMs > 0) return turns;
      if (turns > 10_000) throw new Error("it never ends");
    }
  }

  #readFiles(readMax: number): void {
    const { filesFrom, files } = this.#setting;
    for (const { id, from, through } of outputsOf(this.reads)) {
      const read = from < filesFrom ? [] : files.slice(from - 1, Math.min(through, from - 1 + readMax));
      this.counts.reads += 1;
      this.entryReads.handleEntries(id, read, 0, seqno(filesFrom));
    }
  }

  /** @returns the body of an answer, or its error code; undefined while there is none. */
  answerOf(id: number): unknown {
    const answer = this.answers.get(id);
    if (answer === undefined) return undefined;
    const body = parseJson(answer.body);
    return answer.status === 200 ? body : fieldsOf(fieldsOf(body).error).code;
  }

  /** Asks, and runs until the answer is there. */
  page(query: Asked, readMax?: number): unknown {
    const id = this.ask(query);
    this.run(readMax);
    return this.answerOf(id);
  }
}
