/**
 * Gets the entries before a node's first one, after a join or a skip, or because its first chunks
 * were deleted (docs/spec/node.md §8). It also removes the files that are aside, once they are of
 * no use.
 */
import { join } from "node:path";
import { unlessMissing } from "@sealane/ledger/files";
import { ASIDE_SUFFIX, copyNamed } from "@sealane/ledger/names/internal";
import { firstHeld } from "@sealane/wire/api";
import { hasRoomToSpare } from "../directory/room.js";
import { pause } from "../shared/clock.js";
import type { CheckedChunk, Top } from "./chunk-check.js";
import type { ChunkRepairs } from "./chunk-repairs.js";
import type { RepairedHost, RepairerParts, RepairSite } from "./parts.js";

const FETCH = "fetch the entries before its first one";
const RETRY_MS = 30_000;
/** Release 0.5.0 had such a file while it set chunks aside. */
const ASIDE_MARK = /^aside_[0-9]+\.ignored$/;

interface Parts extends RepairerParts {
  readonly repairs: ChunkRepairs;
  /** Runs the work while no other repair does. @param preferred - This node is asked first. */
  inTurn(work: (top: Top) => Promise<void>, preferred?: string): Promise<void>;
  adopt(chunk: CheckedChunk, folder: string): void;
}

export class OlderEntries {
  readonly #site: RepairSite;
  readonly #host: RepairedHost;
  readonly #parts: Parts;
  /** The files that are aside. No further ones come while a core runs. */
  #aside: readonly string[] | undefined;
  /** The node does not take chunks from its own files or its archives before this time. */
  #restoresAtMs = 0;

  constructor(site: RepairSite, host: RepairedHost, parts: Parts) {
    this.#site = site;
    this.#host = host;
    this.#parts = parts;
  }

  get hasAside(): boolean {
    return this.#aside?.length !== 0;
  }

  /** Whether `look` has work that no change of a file announces. */
  get isWaiting(): boolean {
    return this.hasAside || this.#localFloor !== undefined;
  }

  async look(): Promise<void> {
    const { dataDir } = this.#site;
    const isAside = (name: string): boolean => name.endsWith(ASIDE_SUFFIX) || ASIDE_MARK.test(name);
    this.#aside ??= (await dataDir.names("ledger")).filter(isAside);
    await this.#removeAside();
    if (this.#localFloor === undefined || dataDir.environment.clock.nowMs() < this.#restoresAtMs) return;
    this.#restoresAtMs = Number.POSITIVE_INFINITY;
    void this.#restore();
  }

  /**
   * Gets the chunk that ends with this entry. It never fails.
   * @param apiAddress - The node that the core has chosen. Without it, a file has the chunk.
   * @returns whether it has worked.
   */
  async fetch(last: number, apiAddress?: string): Promise<boolean> {
    const { problems } = this.#site;
    try {
      await this.#parts.inTurn((top) => this.#fetch(last, top, apiAddress === undefined), apiAddress);
      problems.worked(FETCH);
      return true;
    } catch (cause) {
      if (!this.#host.stopping.aborted) problems.missed(FETCH, cause);
      return false;
    }
  }

  async #fetch(last: number, top: Top, isLocal: boolean): Promise<void> {
    const { dataDir } = this.#site;
    const { ledgerPath } = dataDir;
    const { files, ledger, repairs, adopt } = this.#parts;
    const wantedFolder = async (): Promise<string | undefined> => {
      await files.follow();
      if (isLocal) return this.#localFloor !== undefined && ledger.firstSeqno - 1 === last ? ledgerPath : undefined;
      return files.wanted?.last === last ? files.wanted.folder : undefined;
    };
    const folder = await wantedFolder();
    if (folder === undefined) return;
    const chunks = await repairs.chunks.own.list(folder === ledgerPath ? Number.POSITIVE_INFINITY : last);
    const file = chunks.find((chunk) => chunk.last === last);
    // Each node begins with a whole chunk.
    const floor = (isLocal ? this.#localFloor : firstHeld(this.#host.core.vitals.past ?? { nodes: [] })) ?? 1;
    const place = { first: file?.first ?? Math.min(floor, last), last, folder: file?.folder ?? folder, file, chunks };
    const checked = await repairs.check(place, top);
    const [cause] = repairs.silent.values();
    if (checked.missing.length > 0)
      throw new Error(`nobody has sent the chunk that ends with entry ${last}`, { cause });
    if (!(await hasRoomToSpare(dataDir.environment, folder, checked.size)))
      throw new Error(`the disk of ${folder} has too little room. Make room, or start the node with --archive`);
    if ((await wantedFolder()) !== folder) return;
    await repairs.write(checked, file !== undefined);
    // `ledger archive` writes its note and then lists the chunks. So either it moves this one too,
    // or its note is here by now. Otherwise the chunk could stay behind, and leave a gap.
    if (folder !== ledgerPath || (await wantedFolder()) === folder) adopt(checked, folder);
    else await dataDir.disk.remove(join(folder, checked.name)).catch(unlessMissing);
  }

  /** Takes back the chunks that the node has had before, and rests as long as each has taken. */
  async #restore(): Promise<void> {
    const { clock } = this.#site.dataDir.environment;
    let hasWorked = true;
    while (hasWorked && this.#localFloor !== undefined) {
      const beganMs = clock.nowMs();
      hasWorked = await this.fetch(this.#parts.ledger.firstSeqno - 1);
      this.#parts.onChange();
      await pause(clock, clock.nowMs() - beganMs, this.#host.stopping, false).catch(() => {});
    }
    this.#restoresAtMs = hasWorked ? 0 : clock.nowMs() + RETRY_MS;
  }

  /**
   * The first entry that a file which is aside can give back, or else an archive. That is only for
   * entries which the node has had, and which `ledger archive` has not moved.
   */
  get #localFloor(): number | undefined {
    const { files, ledger } = this.#parts;
    const last = ledger.firstSeqno - 1;
    const archived = files.lastArchived ?? last;
    const aside = this.#aside?.map(copyNamed).find((copy) => copy?.last === last);
    const first = aside?.first ?? Math.max(files.held.first, archived + 1, this.#site.dataDir.firstEver ?? last + 1);
    return first <= last && archived < last ? first : undefined;
  }

  /** A copy may be the last good one until the ledger has all its entries, and no damage. */
  async #removeAside(): Promise<void> {
    const { damage, disk, ledgerPath } = this.#site.dataDir;
    const { held, lastArchived = 0 } = this.#parts.files;
    if (!this.hasAside || damage.hasWork || this.#host.state.gap !== undefined) return;
    for (const name of this.#aside ?? []) {
      const { first } = copyNamed(name) ?? { first: held.firstOnDisk };
      if (first < held.firstOnDisk && (first < held.first || first > lastArchived)) continue;
      await disk.remove(join(ledgerPath, name)).catch(unlessMissing);
      this.#aside = this.#aside?.filter((other) => other !== name);
    }
  }
}
