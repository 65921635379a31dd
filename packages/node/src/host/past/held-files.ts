/**
 * All entries that a node can read by itself: its ledger, and before that its archives. It follows
 * what `sealane ledger archive` moves while the node runs.
 */
import type { FinishedChunk } from "@sealane/ledger/backup";
import { type ArchiveNote, type FileLedger, readArchiveNote } from "@sealane/ledger/files";
import { errorCode, seqno } from "@sealane/wire";
import type { Held } from "../../core/log/holdings.js";
import type { DataDir } from "../directory/data-dir.js";
import type { Problems } from "../shared/problems.js";
import { Archive, type ArchiveStore, type EntryCheck, storeOf } from "./archive.js";

/** No entry is smaller. */
const ENTRY_BYTES_MIN = 60;

/** What the past needs of a node's site. */
export interface PastSite {
  readonly dataDir: DataDir;
  readonly problems: Problems;
  readonly keys: { readonly id: string };
  readonly settings: { readonly archives?: readonly (string | ArchiveStore)[] };
}

export class HeldFiles {
  readonly #ledger: FileLedger;
  readonly #dataDir: DataDir;
  readonly #problems: Problems;
  readonly #open: (store: string | ArchiveStore) => Archive;
  readonly #given: readonly Archive[];
  #noted: readonly Archive[] = [];
  /** Undefined while it cannot be read. The node then fetches nothing. */
  #note: ArchiveNote | undefined;
  /** When this last noticed that chunks were moved into an archive. */
  #movedMs = Number.NEGATIVE_INFINITY;
  #firstOnDisk: number;
  /** What `look` has found, and from what. */
  #reach: { readonly first: number; readonly basis: readonly unknown[] } | undefined;

  constructor(ledger: FileLedger, { dataDir, problems, settings }: PastSite, isCommitted: EntryCheck) {
    this.#ledger = ledger;
    this.#dataDir = dataDir;
    this.#problems = problems;
    const { clock } = dataDir.environment;
    this.#open = (given) => {
      const store = storeOf(dataDir, given);
      return new Archive(store, { disk: dataDir.diskFor(store.location), clock }, problems, isCommitted);
    };
    this.#given = (settings.archives ?? []).map(this.#open);
    this.#firstOnDisk = ledger.firstSeqno;
  }

  get held(): Held {
    const firstOnDisk = this.#ledger.firstSeqno;
    const first = Math.min(firstOnDisk, this.#reach?.first ?? firstOnDisk);
    const archives = this.#archives.map(({ name }) => name);
    return { first, firstOnDisk, archives, wants: this.#reach && this.#wanted(first)?.last, skipsAhead: true };
  }

  /** The chunk that the node would take next, and the folder for it. */
  get wanted(): { readonly last: number; readonly folder: string } | undefined {
    return this.#wanted(this.held.first);
  }

  /** The last entry that was moved into an archive. Undefined while that cannot be read. */
  get lastArchived(): number | undefined {
    return this.#note?.last;
  }

  /** Notices chunks that were moved. This touches only the node's own directory. */
  async follow(): Promise<void> {
    const { ledgerPath, disk } = this.#dataDir;
    const note = await this.#problems.watch("find its archives", readArchiveNote(ledgerPath, disk));
    this.#note = note;
    // The host of an attested node must not choose which folders of the machine it uses.
    const folders = this.#dataDir.attestation === undefined ? (note?.folders ?? []) : [];
    const known = [...this.#given, ...this.#noted];
    this.#noted = folders.map((folder) => known.find(({ name }) => name === folder) ?? this.#open(folder));
    await this.#problems.watch("read its ledger", this.#ledger.forgetArchived());
    if (this.#ledger.firstSeqno > this.#firstOnDisk) this.handleMoved();
    this.#firstOnDisk = this.#ledger.firstSeqno;
  }

  handleMoved(): void {
    this.#movedMs = this.#dataDir.environment.clock.nowMs();
  }

  /** Finds out how far back the archives reach. */
  async look(): Promise<void> {
    const firstOnDisk = this.#ledger.firstSeqno;
    const archives = firstOnDisk === 1 ? [] : this.#archives;
    await Promise.all(archives.map((archive) => archive.look(this.#movedMs)));
    const basis = [firstOnDisk, ...archives.map(({ sound }) => sound)];
    const before = this.#reach?.basis;
    if (before?.length === basis.length && basis.every((part, index) => part === before[index])) return;
    this.#reach = { first: await this.#firstIn(archives, firstOnDisk), basis };
  }

  /** @returns no entries if the ledger lacks the first one. @throws the error of the disk. */
  readOwn(from: number, through: number, bytesMax: number): Promise<Uint8Array[]> {
    // Other nodes can commit what this one has not stored yet.
    const last = seqno(Math.min(through, this.#ledger.lastSeqno));
    return this.#ledger.probe(seqno(from), last, bytesMax).catch((cause: unknown) => {
      if (errorCode(cause) === "not-found") return []; // They were rolled back or archived.
      // The read may have failed in the next chunk.
      this.#dataDir.damage.suspect(from, Math.min(last, from + Math.ceil(bytesMax / ENTRY_BYTES_MIN)));
      throw cause;
    });
  }

  /** @returns no entries if the archive lacks the first one. @throws why it cannot be read. */
  async readArchive(name: string, from: number, through: number, bytesMax: number): Promise<Uint8Array[]> {
    const archive = this.#archives.find((each) => each.name === name);
    return archive?.read(from, through, bytesMax, this.#movedMs) ?? [];
  }

  /** Reads from the first place that has the entry. */
  async read(from: number, through: number, bytesMax: number): Promise<Uint8Array[]> {
    const own = await this.readOwn(from, through, bytesMax);
    if (own.length > 0 || from >= this.#ledger.firstSeqno) return own;
    await this.follow();
    return (await this.#firstGood(from, through, bytesMax))?.entries ?? [];
  }

  /** @returns the name of the committed chunk with this entry, or that chunk in an archive. */
  async chunkWith(at: number): Promise<string | FinishedChunk | undefined> {
    await this.follow();
    return (
      this.#ledger.committedChunkName(at) ?? (await this.#firstGood(at, at, 1))?.archive.chunkWith(at, this.#movedMs)
    );
  }

  get #archives(): readonly Archive[] {
    return [...new Set([...this.#given, ...this.#noted])];
  }

  /** What was archived from the disk never returns to it. A gap there is filled in the archive. */
  #wanted(first: number): HeldFiles["wanted"] {
    const firstOnDisk = this.#ledger.firstSeqno;
    if (first === 1 || this.#note === undefined) return undefined;
    if (firstOnDisk - 1 > this.#note.last) return { last: firstOnDisk - 1, folder: this.#dataDir.ledgerPath };
    // A folder without any chunk may be a mount point whose disk is missing.
    const archive = this.#noted.every(({ isEmpty }) => !isEmpty) ? this.#noted.at(-1) : undefined;
    return archive && { last: first - 1, folder: archive.name };
  }

  /** @throws why an archive could not be read, if no other has the entry. */
  async #firstGood(from: number, through: number, bytesMax: number) {
    const failures: unknown[] = [];
    for (const archive of this.#archives) {
      const entries = await archive
        .read(from, through, bytesMax, this.#movedMs)
        .catch((cause: unknown) => void failures.push(cause));
      if (entries?.[0] !== undefined) return { archive, entries };
    }
    if (failures.length > 0) throw failures[0];
    return undefined;
  }

  /**
   * Follows the names of the chunks backwards. Where an archive takes over, its last entry must be
   * the one of this ledger. Other entries are checked when they are read, and then a damaged chunk
   * no longer counts.
   */
  async #firstIn(archives: readonly Archive[], firstOnDisk: number): Promise<number> {
    const shelves = archives.map((archive) => ({ archive, byLast: new Map(archive.sound.map((c) => [c.last, c])) }));
    let first = firstOnDisk;
    for (let isLonger = true; isLonger;) {
      isLonger = false;
      for (const { archive, byLast } of shelves) {
        if (!byLast.has(first - 1)) continue;
        const reading = archive.read(first - 1, first - 1, 1, this.#movedMs);
        const [entry] = (await this.#problems.watch(`rely on the archive ${archive.name}`, reading)) ?? [];
        if (entry === undefined) continue;
        for (let chunk = byLast.get(first - 1); chunk !== undefined; chunk = byLast.get(first - 1)) first = chunk.first;
        isLonger = true;
      }
    }
    return first;
  }
}
