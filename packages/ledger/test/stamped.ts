/** A ledger with stamps, and a plain list of its changes to compare proofs with. */

import type { Claim, Moment, ProofOptions, ProvenChange } from "@sealane/verify/parts";
import {
  canonicalJson,
  compareBytes,
  ExportCheck,
  statementOf,
  statementText,
  suiteCrypto,
} from "@sealane/verify/parts";
import { base64, fromBase64, fromUtf8, seqno, type TxId, utf8, view, type WriteSet } from "@sealane/wire";
import { decodeConsistency } from "../../verify/src/cose/cose-sign1.js";
import { encodeConsistencyReceipt } from "../src/cose/encode-cose.js";
import { signCose } from "../src/cose/sign-cose.js";
import { addStamp, firstStamp, lastChangeOf, lastTime, type StampedState } from "../src/entry/add-stamp.js";
import type { DecodedEntry } from "../src/entry/decode-entry.js";
import { CALLER_TABLE } from "../src/entry/stamp.js";
import { statementWrites } from "../src/entry/statement-entry.js";
import { eventsIn } from "../src/prove/event-marks.js";
import { LaterLinks } from "../src/prove/later-links.js";
import { type ExportQuestion, makeExportPage, makeRecordedExportPage } from "../src/prove/make-export.js";
import { draftKeyProof, makeKeyProof } from "../src/prove/make-proof.js";
import { makeStatePage, type StateQuestion } from "../src/prove/make-state.js";
import type { Making, Prover } from "../src/prove/page-maker.js";
import { hasPrefix } from "../src/prove/page-room.js";
import type { Draft } from "../src/prove/recoveries.js";
import {
  createLedger,
  createService,
  decode,
  genesis,
  secrets,
  service,
  servicePem,
  serviceSigner,
  sign,
  suite,
} from "./fixture.js";

export const trust = { crypto: suiteCrypto(suite), serviceCertificate: servicePem };
/** By map and key. Null removes a key. */
export type Changes = Record<string, Record<string, string | null>>;

interface Stored {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  readonly seqno: number;
}

export class MapsState implements StampedState {
  readonly #maps = new Map<string, { changedAt: number; keys: Map<string, Stored> }>();

  get(map: string, key: Uint8Array) {
    return this.versionOf(map, key)?.value;
  }
  versionOf(map: string, key: Uint8Array) {
    return this.#maps.get(map)?.keys.get(key.join());
  }
  size(map: string) {
    return this.#maps.get(map)?.keys.size ?? 0;
  }
  changedAt(map: string) {
    return this.#maps.get(map)?.changedAt ?? 0;
  }
  entries(map: string, { prefix, gt }: { prefix: Uint8Array; gt?: Uint8Array }) {
    return [...(this.#maps.get(map)?.keys.values() ?? [])]
      .filter(({ key }) => hasPrefix(key, prefix) && (gt === undefined || compareBytes(key, gt) > 0))
      .sort((a, b) => compareBytes(a.key, b.key))
      .map(({ key, value }) => [key, value] as const);
  }
  apply(writeSet: WriteSet, at: number) {
    for (const { name, writes, removes } of writeSet) {
      const keys = this.#maps.get(name)?.keys ?? new Map();
      for (const [key, value] of writes) keys.set(key.join(), { key, value, seqno: at });
      for (const key of removes) keys.delete(key.join());
      if (keys.size === 0) this.#maps.delete(name);
      else this.#maps.set(name, { changedAt: at, keys });
    }
  }
}

export class StampedLedger {
  readonly ledger = createLedger();
  readonly state = new MapsState();
  readonly entries: DecodedEntry[] = [];
  readonly changes: ProvenChange[] = [];
  signer = service;
  hasStamps: boolean;
  now = 1_000;
  /** How many entries the provers have asked for. */
  reads = 0;
  /** With a list, pages have version 2. */
  recoveries: TxId[] | undefined;
  view = 2;
  /** Entries before this one are archived. */
  firstHeld = 1;
  /** Without it, a state reads every entry. */
  listMap: StateQuestion["listMap"] = (map, range) => this.state.entries(map, range);
  /** Without it, an export reads every entry. */
  skip: ExportQuestion["skip"];
  /** With them, last pages have the version that names them. */
  keyCodecs: StateQuestion["keyCodecs"];
  /** With it, exports and states have the version that marks events. */
  marksEvents = false;
  /** Changes what the primary records, as a dishonest one can. */
  lie: (claim: Claim) => Claim = (claim) => claim;

  constructor(hasStamps = true) {
    this.hasStamps = hasStamps;
    this.append(genesis());
  }

  /** Leaves out the removal of a key that does not exist, as a transaction does. */
  write(changes: Changes, caller?: string): this {
    const maps = Object.entries(changes).flatMap(([name, keys]) => {
      const sorted = Object.entries(keys).map(([key, value]) => [utf8(key), value] as const);
      sorted.sort(([a], [b]) => compareBytes(a, b));
      const real = sorted.filter(([key, value]) => value !== null || this.state.get(name, key) !== undefined);
      const txId = { view: view(this.view), seqno: seqno(this.entries.length + 1) };
      for (const [key, value] of real)
        this.changes.push({
          txId,
          time: this.now,
          caller,
          map: name,
          key,
          value: value === null ? undefined : utf8(value),
        });
      const writes = real.flatMap(([key, value]) => (value === null ? [] : [[key, utf8(value)] as const]));
      const removes = real.flatMap(([key, value]) => (value === null ? [key] : []));
      return real.length === 0 ? [] : [{ name, writes, removes }];
    });
    if (maps.length === 0) return this;
    if (caller !== undefined)
      maps.push({ name: CALLER_TABLE, writes: [[new Uint8Array(8), utf8(caller)]], removes: [] });
    return this.append(maps.sort((a, b) => (a.name < b.name ? -1 : 1)));
  }

  append(given: WriteSet, state: StampedState = this.state): this {
    const txId = { view: view(this.view), seqno: seqno(this.entries.length + 1) };
    const writeSet = this.hasStamps
      ? addStamp(suite, secrets, state, { ...txId, writeSet: given }, this.now).writeSet
      : given;
    this.entries.push(decode(this.ledger.append({ view: txId.view, writeSet })));
    this.state.apply(writeSet, txId.seqno);
    return this;
  }

  sign(): this {
    if (this.entries.at(-1)?.isSignature === true) return this;
    this.entries.push(decode(sign(this.ledger, undefined, view(this.view))));
    this.ledger.compact(this.ledger.lastSeqno);
    return this;
  }

  /** Writes the first entry of a recovered service, or with `false` that of a new key. */
  recover(isRecovery = true): this {
    this.sign();
    this.view += 1;
    const until = this.entries.length;
    if (isRecovery) this.recoveries = [...(this.recoveries ?? []), { view: view(this.view), seqno: seqno(until + 1) }];
    const record = JSON.stringify({ until, cert: isRecovery ? "PEM" : undefined });
    return this.write({ "public:sealane.service.former": { [until]: record } });
  }

  tick(ms = 1_000): this {
    this.now += ms;
    return this;
  }

  get prover(): Prover {
    this.sign();
    const committed = { view: view(this.view), seqno: this.ledger.lastSeqno };
    const service = { ...serviceSigner(this.signer), issuedAt: Math.floor(this.now / 1_000) };
    return { suite, secrets, service, committed, now: this.now };
  }

  run<T>(making: Making<T>): T {
    let step = making.next();
    for (; step.done !== true; this.reads++) {
      const { type, at } = step.value;
      let index = at - 1;
      while (type === "signature" && this.entries[index]?.isSignature === false) index++;
      step = making.next(at < this.firstHeld ? undefined : this.entries[index]);
    }
    return step.value;
  }

  around(map: string, key: string, at?: Moment) {
    const own = this.changes.filter((change) => change.map === map && fromUtf8(change.key) === key);
    const isLater = ({ txId, time }: ProvenChange) =>
      at !== undefined && ("time" in at ? time > at.time : txId.seqno > at.txId.seqno);
    return { change: own.findLast((change) => !isLater(change)), next: own.find(isLater) };
  }

  proof(map: string, key: string, at?: Moment, around = this.around(map, key, at)): string {
    const [change, next] = [around.change, around.next].map((each) => each && this.entries[each.txId.seqno - 1]);
    return this.run(
      makeKeyProof(this.prover, {
        map,
        key: utf8(key),
        at,
        change,
        next,
        keyCodecs: this.keyCodecs,
        recoveries: this.recoveries,
      }),
    );
  }

  pages(map: string, since: number, until: number, prefix = ""): string[] {
    const { prover } = this;
    const question = {
      map,
      prefix: utf8(prefix),
      since,
      until,
      keyCodecs: this.keyCodecs,
      recoveries: this.recoveries,
    };
    const known = this.#known(map, prefix);
    const pages: string[] = [];
    let cursor: string | undefined;
    do {
      const page = this.run(makeExportPage(prover, { ...question, ...known, cursor }));
      pages.push(page);
      cursor = JSON.parse(page).next;
    } while (cursor !== undefined);
    return pages;
  }

  /** Appends the entry of a statement, whether it is true or not. */
  record(claim: Claim): DecodedEntry {
    const text = statementText({ ...claim, salt: suite.randomBytes(16) });
    return this.append(statementWrites(text)).entries.at(-1);
  }

  /** This and the next two move the clock to the end of the time that they ask about. */
  recordedProof(map: string, key: string, at?: Moment, around = this.around(map, key, at)): string {
    if (at !== undefined && "time" in at) this.now = Math.max(this.now, at.time + 1);
    const [change, next] = [around.change, around.next].map((each) => each && this.entries[each.txId.seqno - 1]);
    const question = {
      map,
      key: utf8(key),
      at,
      change,
      next,
      keyCodecs: this.keyCodecs,
      recoveries: this.recoveries ?? [],
    };
    return this.finish(this.run(draftKeyProof(this.prover, question)));
  }

  recordedPages(map: string, since: number, until: number, prefix = "", from?: string): string[] {
    this.now = Math.max(this.now, until);
    const question = {
      map,
      prefix: utf8(prefix),
      since,
      until,
      keyCodecs: this.keyCodecs,
      recoveries: this.recoveries ?? [],
    };
    const known = this.#known(map, prefix);
    return [...this.#follow((cursor = from) => makeRecordedExportPage(this.prover, { ...question, ...known, cursor }))];
  }

  statePages(map: string, at: number, prefix = ""): string[] {
    return [...this.eachStatePage(map, at, prefix)];
  }

  /** The ledger may grow between two pages. */
  eachStatePage(map: string, at: number, prefix = "", links = new LaterLinks()): Generator<string> {
    this.now = Math.max(this.now, at + 1);
    if ((lastTime(this.state) ?? 0) <= at) this.append([]);
    const { state, listMap } = this;
    const question = {
      map,
      prefix: utf8(prefix),
      at,
      state,
      listMap,
      knowledge: this.#known(map, prefix).knowledge,
      keyCodecs: this.keyCodecs,
      recoveries: this.recoveries ?? [],
    };
    return this.#follow((cursor) => makeStatePage(this.prover, { ...question, cursor, linksFor: () => links }));
  }

  finish(draft: Draft): string {
    const entry = this.record(this.lie(draft.claim));
    return this.sign().run(draft.finish(entry));
  }

  #known(map: string, prefix: string) {
    const { state } = this;
    const hasNoKeys = prefix !== "" && state.entries(map, { prefix: utf8(prefix) }).length === 0;
    const knowledge = this.marksEvents ? { wasEvent: eventsIn(state), hasNoKeys } : undefined;
    return { lastChange: lastChangeOf(state, map), firstStamp: firstStamp(state), knowledge, skip: this.skip };
  }

  *#follow(make: (cursor: string | undefined) => Making<string | Draft>): Generator<string> {
    let page = this.run(make(undefined));
    for (; typeof page === "string"; page = this.run(make(JSON.parse(page).next))) yield page;
    yield this.finish(page);
  }
}

export async function checkExport(pages: readonly string[], options: ProofOptions = trust) {
  const check = new ExportCheck(options);
  const rows: ProvenChange[] = [];
  for (const page of pages) rows.push(...(await check.add(page)));
  return { rows, facts: await check.end() };
}

/** Signs a changed page again, as an operator with the service's key can. */
// biome-ignore lint/suspicious/noExplicitAny: the tests change JSON freely
export function resigned(text: string, change: (page: any) => unknown, { keyPair } = service): string {
  const { signature: _, ...page } = JSON.parse(text);
  change(page);
  const isVersion1 = ["sealane/proof/1", "sealane/export/1"].includes(page.format);
  const signed = isVersion1 ? JSON.stringify(page) : canonicalJson(page);
  const signature = Buffer.from(suite.sign(keyPair.privateKey, utf8(signed))).toString("base64");
  return JSON.stringify({ ...page, signature });
}

/** Keeps the true root of a proof, and signs everything with a key that the service never had. */
export async function signedByStranger(text: string): Promise<string> {
  const stranger = createService();
  const { receipt } = JSON.parse(text).root;
  const { header, proofs } = decodeConsistency(fromBase64(receipt));
  const cose = signCose(
    suite,
    { ...serviceSigner(stranger), issuedAt: header.issuedAt },
    header.txId,
    (await statementOf(receipt, trust)).root,
  );
  const change = (page) => {
    page.root.receipt = base64(encodeConsistencyReceipt(cose, proofs[0]));
    page.service = base64(stranger.keyPair.publicKey.spki);
  };
  return resigned(text, change, stranger);
}
