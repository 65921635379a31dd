/**
 * Asks the host for entries that are no longer in memory. It reads them from its own files, then
 * from its archives, then from other nodes, until one of them has the first entry.
 *
 * The host is not trusted, so each caller checks the entries that it uses. The checks here only
 * decide whether to try the next source. Each caller also limits how many reads it has open,
 * because each read can return up to `bytesMax` bytes.
 */
import type { Seqno } from "@sealane/wire";
import { BoundedMap } from "../../base/bounded-map.js";
import type { Outputs } from "../../base/outputs.js";
import type { Holdings } from "./holdings.js";

/** A source that has failed is tried last for this long, in ms. It may hang. */
const AVOIDED_MS = 10_000;
/** The log hears of a source that fails and works in turn at most once in this time, in ms. */
const TOLD_EVERY_MS = 60_000;
/** More than the nodes and archives of any service. */
const SOURCES_MAX = 256;

/** An archive by its name in the input `held`, or another node by its address for clients. */
export type ReadSource = { readonly archive: string } | { readonly apiAddress: string };

/**
 * Asks the host to read the entries from `from` to `through`, both included. The host returns as
 * many as fit into `bytesMax`, but at least one, however large. It must always answer, with the
 * input `entries`.
 */
export interface ReadOutput {
  readonly type: "read";
  readonly id: number;
  readonly from: Seqno;
  readonly through: Seqno;
  readonly bytesMax: number;
  /** Default: the host's own files. Only a host that hands in `held` is asked for another one. */
  readonly source?: ReadSource;
}

/** These entries may be damaged on the node's disk. The host checks them, and repairs them. */
export interface CheckOutput {
  readonly type: "check-entries";
  readonly first: number;
  readonly last: number;
}

export type EntryRange = Pick<ReadOutput, "from" | "through" | "bytesMax">;

/**
 * Which entries of a read must open as the committed ones: `all`, or only the `first` one that
 * another source than the node's own files gives.
 */
export type Checked = "first" | "all";

/**
 * @param entries - Consecutive entries from `from` on. There are fewer than requested, or none, if
 * they exceed `bytesMax` or the host cannot read them.
 * @param why - If there are none: sentences for a client, each after a space.
 */
type Done = (entries: readonly Uint8Array[], nowMs: number, why: string) => void;

export interface OtherSources {
  readonly holdings: Holdings;
  /** Whether these bytes are the entry that was committed at this seqno. */
  isCommitted(bytes: Uint8Array, seqno: number): boolean;
}

interface Reading {
  readonly range: EntryRange;
  readonly checked: Checked;
  readonly done: Done;
  readonly source: ReadSource | undefined;
  /** The sources that come after this one. Undefined until the node's own files have failed. */
  readonly left?: readonly ReadSource[];
  /** What was wrong with the first copy that was there. */
  readonly damage?: string | undefined;
}

interface Trouble {
  readonly failedMs: number;
  readonly toldMs: number;
  readonly isOpen: boolean;
}

export class EntryReads {
  readonly #open = new Map<number, Reading>();
  readonly #outputs: Outputs<ReadOutput | CheckOutput>;
  readonly #others: OtherSources | undefined;
  readonly #troubles = new BoundedMap<string, Trouble>(SOURCES_MAX);
  #nextId = 0;

  constructor(outputs: Outputs<ReadOutput | CheckOutput>, others?: OtherSources) {
    this.#outputs = outputs;
    this.#others = others;
  }

  /** Whether a read with stricter checks can find a good copy of an entry that was damaged. */
  get hasOtherSources(): boolean {
    return this.#others?.holdings.own !== undefined;
  }

  read(range: EntryRange, done: Done, checked: Checked = "first"): void {
    this.#ask({ range, checked, done, source: undefined });
  }

  /** Says that the node's own copy of these entries may be damaged. */
  suspect(first: number, last: number): void {
    if (this.#others?.holdings.own?.missing !== undefined) this.#outputs.push({ type: "check-entries", first, last });
  }

  /** Like `read` with `all`, but it leaves out the node's own files. */
  readElsewhere(range: EntryRange, done: Done, nowMs: number): void {
    const holdings = this.hasOtherSources ? this.#others?.holdings : undefined;
    const [source, ...left] = holdings === undefined ? [] : this.#sourcesOf(range.from, holdings, nowMs);
    if (source === undefined) done([], nowMs, "");
    else this.#ask({ range, checked: "all", done, source, left });
  }

  /** The input `entries` explains the arguments. */
  handleEntries(
    id: number,
    entries: readonly Uint8Array[],
    nowMs: number,
    firstHeld?: Seqno,
    problem?: string,
    file?: string,
  ): void {
    const reading = this.#open.get(id);
    this.#open.delete(id);
    if (reading === undefined) return;
    const { range, source, done } = reading;
    const good = this.#others === undefined ? entries : entries.slice(0, goodOf(entries, reading, this.#others));
    const others = this.hasOtherSources ? this.#others : undefined;
    if (others === undefined) {
      done(
        good,
        nowMs,
        `${firstHeld === undefined ? "" : ` It holds entries from ${firstHeld} on.`} Ask another node.`,
      );
      return;
    }
    if (source === undefined && good.length < entries.length)
      this.suspect(range.from + good.length, range.from + good.length);
    if (good.length > 0) {
      if (source !== undefined) this.#handleSuccess(source);
      done(good, nowMs, "");
      return;
    }
    if (source === undefined && entries.length > 0) others.holdings.isDamaged = true;
    const entry = `entry ${range.from}${file === undefined ? "" : ` in ${file}`}`;
    const failure = entries.length > 0 ? `${entry} is damaged, or belongs to another ledger` : problem;
    if (failure !== undefined) this.#handleFailure(source, failure, nowMs);
    const damage = reading.damage ?? (failure === undefined ? undefined : damageOf(source, range.from));
    const [next, ...left] = reading.left ?? this.#sourcesOf(range.from, others.holdings, nowMs);
    if (next !== undefined) this.#ask({ ...reading, source: next, left, damage });
    else done([], nowMs, whyNot(range.from, damage, others.holdings));
  }

  #ask(reading: Reading): void {
    const id = this.#nextId++;
    const { range, source } = reading;
    this.#open.set(id, reading);
    this.#outputs.push({ type: "read", id, ...range, ...(source && { source }) });
  }

  /** The known holders come first. Another node may have the entry all the same. */
  #sourcesOf(seqno: number, holdings: Holdings, nowMs: number): ReadSource[] {
    const nodes = new Set([...holdings.holdersOf(seqno, nowMs), ...holdings.others].map((node) => node.apiAddress));
    const sources = [
      ...(holdings.own?.archives ?? []).map((archive) => ({ archive })),
      ...[...nodes].map((apiAddress) => ({ apiAddress })),
    ];
    const isAvoided = (source: ReadSource): number =>
      Number(nowMs - (this.#troubles.get(nameOf(source))?.failedMs ?? Number.NEGATIVE_INFINITY) < AVOIDED_MS);
    return sources.sort((a, b) => isAvoided(a) - isAvoided(b));
  }

  #handleFailure(source: ReadSource | undefined, why: string, nowMs: number): void {
    const name = nameOf(source);
    const { toldMs = Number.NEGATIVE_INFINITY, isOpen = false } = this.#troubles.get(name) ?? {};
    // A node that does not answer is in the log already.
    const isTold = nowMs - toldMs >= TOLD_EVERY_MS && !(source !== undefined && "apiAddress" in source);
    this.#troubles.set(name, { failedMs: nowMs, toldMs: isTold ? nowMs : toldMs, isOpen: isOpen || isTold });
    if (isTold) this.#outputs.observe?.({ type: "problem", what: `read an entry of ${name}`, why });
  }

  #handleSuccess(source: ReadSource): void {
    const name = nameOf(source);
    const trouble = this.#troubles.get(name);
    if (trouble?.isOpen !== true) return;
    this.#troubles.set(name, { ...trouble, isOpen: false });
    this.#outputs.observe?.({ type: "problem", what: `read an entry of ${name}`, why: undefined });
  }
}

/** @returns how many of the entries may be handed on. */
function goodOf(entries: readonly Uint8Array[], { range, checked, source }: Reading, others: OtherSources): number {
  if (source === undefined && checked !== "all") return entries.length;
  const doubted = checked === "first" ? entries.slice(0, 1) : entries;
  const bad = doubted.findIndex((bytes, index) => !others.isCommitted(bytes, range.from + index));
  return bad < 0 ? entries.length : bad;
}

function nameOf(source: ReadSource | undefined): string {
  if (source === undefined) return "its ledger";
  return "archive" in source ? `the archive ${source.archive}` : `the node at ${source.apiAddress}`;
}

/** A client does not learn where the node keeps its files. */
function damageOf(source: ReadSource | undefined, seqno: number): string | undefined {
  if (source !== undefined && "apiAddress" in source) return undefined;
  const place = source === undefined ? "on its disk" : "in its archive";
  return ` The file with entry ${seqno} ${place} is damaged, belongs to another ledger, or cannot be read. Its log says more.`;
}

function whyNot(seqno: number, damage: string | undefined, { own }: Holdings): string {
  const place = own !== undefined && own.archives.length > 0 ? "its disk and its archives" : "its disk";
  const from = own !== undefined && own.first > seqno ? ` It holds entries from ${own.first} on.` : "";
  const what = damage ?? `${from} Entry ${seqno} is missing from ${place}.`;
  return `${what} No other node that answers has it. An operator can start a node with --archive and a backup that has it.`;
}
