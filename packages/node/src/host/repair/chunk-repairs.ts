/** Repairs ranges of a ledger chunk by chunk, and keeps the list of damage up to date. */
import type { EntrySource, RebuildParts, SeqnoRange } from "@sealane/ledger/internal";
import { chunkNamed, fetchedName } from "@sealane/ledger/names/internal";
import { errorCode } from "@sealane/wire";
import type { DataDir } from "../directory/data-dir.js";
import type { ArchiveStore } from "../past/archive.js";
import { nextTurn } from "../shared/clock.js";
import type { Problems } from "../shared/problems.js";
import { type CheckedChunk, ChunkCheck, type ChunkPlace, type Top } from "./chunk-check.js";

export interface RepairParts {
  readonly dataDir: DataDir;
  readonly problems: Problems;
  readonly signal: AbortSignal;
  /** Tells this process's drafts from those of others that share a folder. */
  readonly owner: string;
  readonly archives: readonly (string | ArchiveStore)[];
  readonly isOwn: RebuildParts["isOwn"];
  /** The other nodes, in the order in which to ask them. */
  nodes(): readonly EntrySource[];
  /** Hears of each finished chunk that is right now. Another process may have written it. */
  onWhole?(chunk: CheckedChunk, folder: string): void;
}

export class ChunkRepairs {
  readonly chunks: ChunkCheck;
  /** The sources that have failed since `begin`, by their names, and why. */
  readonly silent = new Map<string, unknown>();
  /** How many files this has repaired. */
  count = 0;
  readonly #parts: RepairParts;
  /** The nodes that have sent wrong bytes since `begin`. */
  readonly #wrong = new Set<string>();
  #others: readonly EntrySource[] = [];

  constructor(parts: RepairParts) {
    this.#parts = parts;
    this.chunks = new ChunkCheck(parts.dataDir, parts.isOwn);
  }

  /** Every source but the node's own chunks. One that fails is not asked again before `begin`. */
  begin(): readonly EntrySource[] {
    const { archives, nodes, signal } = this.#parts;
    const { own } = this.chunks;
    const aside = own.inLedger("a copy that was set aside", (name) => chunkNamed(name) === undefined);
    const failed = (name: string, error: unknown): readonly Uint8Array[] => {
      signal.throwIfAborted();
      this.silent.set(name, error);
      return [];
    };
    this.silent.clear();
    this.#wrong.clear();
    this.#others = [aside, ...archives.map((each) => own.inArchive(each)), ...nodes()].map((source) => ({
      ...source,
      copiesOf: async (at, floor) =>
        this.silent.has(source.name) ? [] : source.copiesOf(at, floor).catch((error) => failed(source.name, error)),
    }));
    return this.#others;
  }

  /**
   * Checks every chunk with one of these entries, the newest first, and repairs it. Entries before
   * the first chunk, or in a hole of an archive, are not damaged. The node only does not hold them.
   * @param front - With it, the entries from this one on belong into the ledger.
   * @param archive - With it, they belong into this folder instead.
   */
  async repair(ranges: readonly SeqnoRange[], top: Top, front?: number, archive?: string): Promise<void> {
    const { damage, ledgerPath } = this.#parts.dataDir;
    let at = top.seqno;
    // A chunk that could not be written is still a part of its hole, and must not come again.
    let unchecked = top.seqno;
    for (const { first, last } of ranges.toReversed()) {
      for (at = Math.min(at, last); at >= first;) {
        const found = await this.chunks.locate(at, top, front, archive);
        if (found === undefined) return damage.handleChecked({ first: 1, last: at });
        const place = found.file === undefined ? { ...found, last: Math.min(found.last, unchecked) } : found;
        const isHeld = place.file !== undefined || place.folder === (archive ?? ledgerPath);
        const checked = isHeld ? await this.#repair(place, top) : { ...place, missing: [] };
        damage.handleChecked(checked, checked.missing);
        unchecked = checked.first - 1;
        at = unchecked;
      }
    }
  }

  /** Finds the right entries of a chunk, and writes nothing. */
  check(place: ChunkPlace, top: Top): Promise<CheckedChunk> {
    const { dataDir, problems, signal } = this.#parts;
    const pause = (): Promise<void> => nextTurn(dataDir.environment.clock).then(() => signal.throwIfAborted());
    const onWrong = ({ name }: EntrySource, at: number): void => {
      const what = `it has sent other bytes for entry ${at} than the service has signed, and this node has not taken them`;
      this.#wrong.add(name);
      problems.failed(`trust ${name}`, new Error(`${what}. Check the disk of that node, and who has access to it`));
    };
    return this.chunks.check(place, top, { others: this.#others, pause, onWrong });
  }

  /** Writes the chunk if its file is wrong. @param isRepair - The node should have had it. */
  async write({ write, name, from, foreign }: CheckedChunk, isRepair = true): Promise<void> {
    const { dataDir, problems, signal, owner } = this.#parts;
    signal.throwIfAborted();
    if (write === undefined) return;
    await write(fetchedName(owner));
    const sources = [...from].map((source) => source.name);
    for (const source of sources) if (!this.#wrong.has(source)) problems.worked(`trust ${source}`);
    if (!isRepair) return;
    this.count += 1;
    const kept = foreign === undefined ? "" : ` (the file had other entries, which are now in ${foreign})`;
    dataDir.damage.noteRepair(name, (sources.join(" and ") || "its own entries") + kept);
  }

  async #repair(place: ChunkPlace, top: Top): Promise<CheckedChunk> {
    const { dataDir, onWhole } = this.#parts;
    const checked = await this.check(place, top);
    await this.write(checked).catch((error: unknown) => {
      // A file that has gone meanwhile was renamed or archived, and the next attempt finds it.
      if (errorCode(error) !== "ENOENT") dataDir.damage.handleChecked(checked, [checked]);
      throw error;
    });
    if (!checked.isPart && checked.missing.length === 0) onWhole?.(checked, place.folder);
    return checked;
  }
}
