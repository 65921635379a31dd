/**
 * The one list of what a node lacks, and of what it has repaired (docs/spec/node.md §4.5). The file
 * `scrub.json` keeps it across restarts, with the place of the scrub. No decision rests on that
 * file, so a node that cannot read it only begins its scrub anew.
 */
import { join } from "node:path";
import { type Disk, writeAtomically } from "@sealane/ledger/files";
import type { SeqnoRange } from "@sealane/ledger/internal";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import type { Holding } from "@sealane/wire/api";
import { REPAIR_CHARS_MAX, REPORTED_MAX, shape } from "@sealane/wire/internal";
import type { NodeEvent } from "../../base/events.js";
import type { Environment } from "../shared/environment.js";
import type { Problems } from "../shared/problems.js";
import { jsonText, readSmallFile } from "./small-files.js";

/** Each of these completes the sentence "This node cannot …". */
export const REPAIR = "repair its files";
export const REPLACE_SNAPSHOT = "repair its snapshot";
/** Beyond this many ranges, the oldest ones are joined. A repair then finds them again. */
const RANGES_MAX = 1_024;

const Whole = shape.integer(0);
const Stored = shape.knownFields({
  version: shape.oneOf(1),
  missing: shape.anyList(shape.knownFields({ first: shape.integer(1), last: shape.integer(1) })),
  /** The seqno of a snapshot that is damaged or missing, or 0. */
  lostSnapshot: Whole,
  /** The seqno of the newest snapshot that the node has had. */
  snapshot: Whole,
  repairs: shape.anyList(shape.knownFields({ what: shape.anyText, atMs: Whole })),
  /** The scrub checks the chunk with this entry next. With 0, it begins a new pass. */
  next: Whole,
  /** When its next step is due, and when its last complete pass ended, in ms since 1970. */
  dueMs: Whole,
  scrubbedMs: Whole,
  /** Whether the current pass has left something out. */
  isPartial: shape.boolean,
});
type Stored = { -readonly [Name in keyof shape.TypeOf<typeof Stored>]: shape.TypeOf<typeof Stored>[Name] };

interface Place {
  readonly disk: Disk;
  readonly path: string;
  readonly environment: Environment;
  readonly observer: ((event: NodeEvent) => void) | undefined;
  checkLately(): Promise<void>;
}

export class DamageList {
  /** Call `save` after a change. */
  state: Stored;
  /**
   * Release 0.5.0 has found damage here, and has not said where. One pass of the scrub ends that.
   */
  isUnchecked = false;
  /** The chunk in which a start has cut off durable entries, until the primary has sent them. */
  cutChunk: string | undefined;
  /** Hears that there is something new to repair. */
  onWork: () => void = () => {};
  readonly #place: Place;
  readonly #problems: Problems;
  #suspects: readonly SeqnoRange[] = [];
  /** What the file had when this process last read or wrote it. Null before that. */
  #text: string | undefined | null = null;
  #last: Promise<unknown> = Promise.resolve();

  constructor(place: Place, problems: Problems) {
    this.#place = place;
    this.#problems = problems;
    const lists = { missing: [], repairs: [], isPartial: false };
    this.state = { version: 1, ...lists, lostSnapshot: 0, snapshot: 0, next: 0, dueMs: this.#nowMs, scrubbedMs: 0 };
  }

  get isKnown(): boolean {
    return this.state.missing.length > 0 || this.state.lostSnapshot > 0 || this.isUnchecked;
  }

  get hasWork(): boolean {
    return this.isKnown || this.#suspects.length > 0;
  }

  /** What the node tells the others. */
  get report(): Pick<Holding, "damaged" | "missing" | "repairs" | "scrubbedMs"> {
    const { missing, repairs, scrubbedMs } = this.state;
    return {
      damaged: this.isKnown,
      missing: joined(missing, REPORTED_MAX).map((range) => ({ ...range })),
      repairs: repairs.slice(-REPORTED_MAX).map(({ what, atMs }) => ({ what: what.slice(0, REPAIR_CHARS_MAX), atMs })),
      ...(scrubbedMs > 0 && { scrubbedMs }),
    };
  }

  /** These entries count as missing only when the repairer has found that they are. */
  suspect(first: number, last = first): void {
    if (this.state.missing.some((range) => range.first <= first && last <= range.last)) return;
    this.#suspects = joined([...this.#suspects, { first, last }], RANGES_MAX);
    this.onWork();
  }

  loseSnapshot(seqno: number): void {
    if (seqno <= this.state.lostSnapshot) return;
    this.state.lostSnapshot = seqno;
    this.onWork();
  }

  /** The node sets its newest snapshot aside on purpose. */
  async forgetSnapshot(): Promise<void> {
    if (this.state.snapshot === 0) return;
    this.state.snapshot = 0;
    await this.save();
  }

  /** All that the repairer should look at, oldest first. */
  get ranges(): readonly SeqnoRange[] {
    return joined([...this.state.missing, ...this.#suspects], RANGES_MAX);
  }

  /** Replaces all that the list says about a range with the result of its check. */
  handleChecked(checked: SeqnoRange, missing: readonly SeqnoRange[] = []): void {
    const outside = (ranges: readonly SeqnoRange[]): SeqnoRange[] =>
      ranges
        .flatMap(({ first, last }) => [
          { first, last: Math.min(last, checked.first - 1) },
          { first: Math.max(first, checked.last + 1), last },
        ])
        .filter(({ first, last }) => first <= last);
    this.#suspects = outside(this.#suspects);
    this.state.missing = joined([...outside(this.state.missing), ...missing], RANGES_MAX);
  }

  /** @param what - The name of a file. @param from - Where the good bytes came from. */
  noteRepair(what: string, from: string): void {
    const { observer, environment } = this.#place;
    this.state.repairs = [...this.state.repairs, { what, atMs: this.#nowMs }].slice(-REPORTED_MAX);
    observer?.({ type: "repaired", what, from, atMs: environment.clock.nowMs() });
  }

  /** Reads the file, also if `sealane ledger repair` has replaced it since. It never fails. */
  sync(): Promise<void> {
    return this.#inTurn(async () => {
      const { disk, path } = this.#place;
      const isFirst = this.#text === null;
      if (isFirst) this.isUnchecked = (await disk.list(path)).includes(NODE_FILES.damaged);
      const text = await readSmallFile(disk, join(path, NODE_FILES.scrub));
      if (text === this.#text) return;
      this.#text = text;
      const stored = Stored(JSON.parse(text ?? ""));
      // A start may have found or repaired something before it came here.
      const { repairs, lostSnapshot } = isFirst ? this.state : { repairs: [], lostSnapshot: 0 };
      const more = { repairs: [...stored.repairs, ...repairs], lostSnapshot: lostSnapshot || stored.lostSnapshot };
      const missing = stored.missing.filter(({ first, last }) => first <= last);
      // A command may have read the file before this node found further damage.
      if (!isFirst) this.#suspects = this.ranges;
      Object.assign(this.state, stored, more, { missing: joined(missing, RANGES_MAX) });
      this.onWork();
    }).catch(() => {});
  }

  /** It never fails, and does not wait for room. @returns whether the file has the list now. */
  async save(): Promise<boolean> {
    const write = async (): Promise<boolean> => {
      const { disk, path } = this.#place;
      const text = jsonText(this.state);
      if (text === this.#text) return true;
      await this.#place.checkLately();
      await writeAtomically(join(path, NODE_FILES.scrub), text, { disk, mode: 0o644 });
      this.#text = text;
      return true;
    };
    return (await this.#problems.watch(`write ${NODE_FILES.scrub}`, this.#inTurn(write))) === true;
  }

  get #nowMs(): number {
    return Math.max(0, Math.floor(this.#place.environment.clock.timeOfDayMs()));
  }

  #inTurn<R>(work: () => Promise<R>): Promise<R> {
    const done = this.#last.then(work);
    this.#last = done.catch(() => {}); // The caller gets the error.
    return done;
  }
}

/** Says "entry 7" or "the entries 7 to 9 and 20". */
export function entriesText(ranges: readonly SeqnoRange[]): string {
  const texts = joined(ranges, REPORTED_MAX).map(({ first, last }) => (first < last ? `${first} to ${last}` : first));
  return `${texts.length === 1 && typeof texts[0] === "number" ? "entry" : "the entries"} ${texts.join(" and ")}`;
}

/**
 * Sorts the ranges, and joins those that touch. Beyond `countMax`, it joins the oldest ones too.
 */
function joined(ranges: readonly SeqnoRange[], countMax: number): SeqnoRange[] {
  const all: SeqnoRange[] = [];
  for (const { first, last } of ranges.toSorted((a, b) => a.first - b.first)) {
    const before = first <= (all.at(-1)?.last ?? -1) + 1 ? all.pop() : undefined;
    all.push({ first: before?.first ?? first, last: Math.max(last, before?.last ?? 0) });
  }
  const oldest = all.splice(0, Math.max(0, all.length - countMax + 1));
  const [start, end] = [oldest[0], oldest.at(-1)];
  return start && end ? [{ first: start.first, last: end.last }, ...all] : all;
}
