/** Empties the list of damage while a node runs (docs/spec/node.md §4.5). */
import { join } from "node:path";
import { unlessMissing } from "@sealane/ledger/files";
import { errorMessage } from "@sealane/wire";
import { entriesText, REPAIR, REPLACE_SNAPSHOT } from "../directory/damage-list.js";
import { nextTurn, pause } from "../shared/clock.js";
import type { CheckedChunk, Top } from "./chunk-check.js";
import { ChunkRepairs } from "./chunk-repairs.js";
import { OlderEntries } from "./older-entries.js";
import type { RepairedHost, RepairerParts, RepairSite } from "./parts.js";
import { scrub } from "./scrub.js";
import { checkSnapshots, snapshotsUpTo } from "./snapshot-check.js";

/** The pause after a repair that has failed doubles from the first value, in ms. */
const RETRY_MS_MIN = 500;
/** Another node may come back at any time. A backup hardly changes, and reading it costs money. */
const RETRY_MS_MAX = { withNodes: 30_000, alone: 600_000 };
const DURABLE_LOOK_MS = 20;

export class Repairer {
  readonly older: OlderEntries;
  readonly #site: RepairSite;
  readonly #host: RepairedHost;
  readonly #parts: RepairerParts;
  readonly #repairs: ChunkRepairs;
  #work: Promise<unknown> = Promise.resolve();
  #isDue = false;
  #retryMs = RETRY_MS_MIN;
  #cancelRetry = (): void => {};
  /** The node that the core has chosen for older entries. */
  #preferred: string | undefined;

  constructor(site: RepairSite, host: RepairedHost, parts: RepairerParts) {
    const { dataDir, problems, keys, settings } = site;
    this.#site = site;
    this.#host = host;
    this.#parts = parts;
    this.#repairs = new ChunkRepairs({
      dataDir,
      problems,
      signal: host.stopping,
      owner: keys.id,
      archives: settings.archives ?? [],
      isOwn: (bytes, at) => host.core.isCommittedEntry(bytes, at),
      nodes: () => parts.nodesAt?.(this.#addresses) ?? [],
      onWhole: (chunk, folder) => this.#adopt(chunk, folder),
    });
    this.older = new OlderEntries(site, host, {
      ...parts,
      repairs: this.#repairs,
      inTurn: (work, preferred) =>
        this.#inTurn(async () => {
          this.#preferred = preferred;
          this.#repairs.begin();
          await work(await this.#top());
        }),
      adopt: (chunk, folder) => this.#adopt(chunk, folder),
    });
    const { damage } = dataDir;
    // What a start has cut off comes from the primary, or was never committed.
    damage.handleChecked({ first: parts.ledger.lastSeqno + 1, last: Number.MAX_SAFE_INTEGER });
    if (damage.state.snapshot > parts.ledger.lastSeqno) damage.state.snapshot = 0;
    damage.onWork = () => this.#wake();
    this.#wake();
    if (!dataDir.isTemporary) void scrub(site, host, () => this.#top(), parts.isRestart);
  }

  /** The host must have aborted `stopping`. */
  async stop(): Promise<void> {
    this.#cancelRetry();
    await this.#work;
    // The scrub keeps its place.
    if (!this.#site.dataDir.isTemporary) await this.#site.dataDir.damage.save();
  }

  /** Notices a snapshot that has come or gone, and the end of a gap. */
  async look(): Promise<void> {
    const { dataDir } = this.#site;
    const { damage, disk, snapshotsPath } = dataDir;
    const known = damage.state.snapshot;
    const [{ seqno } = { seqno: 0 }] = await snapshotsUpTo(dataDir, Math.max(this.#parts.ledger.lastSeqno, known));
    if (seqno < known) damage.loseSnapshot(known);
    if (seqno > known) {
      await disk.syncDirectory(snapshotsPath); // Otherwise a power cut would look like a loss.
      damage.state.snapshot = seqno;
    }
    if (seqno > known || (damage.cutChunk !== undefined && this.#host.state.gap === undefined)) this.#wake();
    await this.older.look();
  }

  /** Whether `look` has work that no change of a file announces. */
  get isWaiting(): boolean {
    return this.older.isWaiting || this.#site.dataDir.damage.cutChunk !== undefined;
  }

  #wake(): void {
    if (this.#isDue || this.#host.stopping.aborted) return;
    this.#isDue = true;
    this.#cancelRetry();
    void this.#inTurn(() => this.#round()).catch(() => {}); // It fails only when the host stops.
  }

  #inTurn<R>(work: () => Promise<R>): Promise<R> {
    const done = this.#work.then(() => this.#host.stopping.throwIfAborted()).then(work);
    this.#work = done.catch(() => {}); // The caller gets the error.
    return done;
  }

  async #round(): Promise<void> {
    const { dataDir, problems } = this.#site;
    const { damage, environment } = dataDir;
    this.#isDue = false;
    const failure = await this.#repairAll().then(() => undefined, errorMessage);
    this.#host.stopping.throwIfAborted();
    const { missing } = damage.state;
    if (missing.length > 0) problems.failed(REPAIR, new Error(failure ?? this.#lackText));
    else if (failure === undefined) problems.worked(REPAIR);
    else problems.missed(REPAIR, new Error(failure));
    if (damage.cutChunk !== undefined && this.#host.state.gap === undefined) {
      damage.noteRepair(damage.cutChunk, "the primary");
      damage.cutChunk = undefined;
    }
    this.#parts.onChange();
    if (damage.isKnown || damage.state.snapshot > 0 || damage.state.repairs.length > 0) await damage.save();
    const isDone = failure === undefined && !damage.hasWork && !(await this.#needsSnapshot().catch(() => true));
    const isAlone = this.#addresses.length === 0 && damage.state.lostSnapshot === 0;
    const retryMs = this.#retryMs;
    this.#retryMs = isDone ? RETRY_MS_MIN : Math.min(2 * retryMs, RETRY_MS_MAX[isAlone ? "alone" : "withNodes"]);
    if (!isDone && !this.#isDue) this.#cancelRetry = environment.clock.after(retryMs, () => this.#wake());
  }

  async #repairAll(): Promise<void> {
    const { damage } = this.#site.dataDir;
    if (damage.ranges.length > 0) {
      this.#repairs.begin();
      await this.#repairs.repair(damage.ranges, await this.#top());
    }
    if (damage.state.lostSnapshot > 0) await this.#replaceSnapshot();
    if (damage.state.lostSnapshot > 0 || (await this.#needsSnapshot()))
      this.#host.handle({ type: "files-damaged", isOfState: true });
  }

  /** A snapshot is made again and not fetched, because it may be far larger than its damage. */
  async #replaceSnapshot(): Promise<void> {
    const { dataDir, problems } = this.#site;
    const { damage, disk, snapshotsPath, environment } = dataDir;
    const lost = damage.state.lostSnapshot;
    const paced = async <T>(read: () => Promise<T>): Promise<T> => {
      await nextTurn(environment.clock);
      this.#host.stopping.throwIfAborted();
      return read();
    };
    const last = Math.max(lost, this.#parts.ledger.lastSeqno);
    const { good, bad } = await checkSnapshots(dataDir, this.#host.keyring, last, paced);
    const [newest] = good;
    if (newest === undefined || newest.seqno < lost) {
      const what = `${bad[0]?.name ?? `its snapshot at entry ${lost}`} is ${bad[0] ? "damaged" : "missing"}`;
      return problems.missed(REPLACE_SNAPSHOT, new Error(`${what}. It takes a new one when the service can commit`));
    }
    await dataDir.checkLately();
    for (const { name } of bad) await disk.remove(join(snapshotsPath, name)).catch(unlessMissing);
    if (bad.length > 0 || good.every(({ seqno }) => seqno !== lost))
      damage.noteRepair(bad[0]?.name ?? `the snapshot at entry ${lost}`, `its state, as ${newest.name}`);
    damage.state.snapshot = newest.seqno;
    if (damage.state.lostSnapshot === lost) damage.state.lostSnapshot = 0;
    problems.worked(REPLACE_SNAPSHOT);
  }

  /** Whether the page file has the only copy of the state, because the ledger has a hole. */
  async #needsSnapshot(): Promise<boolean> {
    const { dataDir } = this.#site;
    const lacked = Math.max(this.#parts.ledger.firstSeqno - 1, dataDir.damage.state.missing.at(-1)?.last ?? 0);
    const names = lacked === 0 ? [] : await snapshotsUpTo(dataDir, Number.POSITIVE_INFINITY);
    return (names[0]?.seqno ?? 0) < lacked;
  }

  #adopt({ name, first, last, size }: CheckedChunk, folder: string): void {
    if (folder !== this.#site.dataDir.ledgerPath) this.#parts.files.handleMoved();
    else this.#parts.ledger.adopt({ name, first, last, size });
  }

  /** Other nodes can commit what this one has not stored yet. */
  async #top(): Promise<Top> {
    const { core, stopping } = this.#host;
    stopping.throwIfAborted();
    const top = core.committedLeaf;
    while (core.replication.durableSeqno < top.seqno)
      await pause(this.#site.dataDir.environment.clock, DURABLE_LOOK_MS, stopping, false);
    return top;
  }

  /**
   * A node with a gap may not know the current nodes from its log. The primary has the most to do.
   */
  get #addresses(): readonly string[] {
    const { nodeId, primary, nodes, gap } = this.#host.state;
    const rank = ({ id, apiAddress }: (typeof nodes)[number]): number =>
      apiAddress === this.#preferred ? -1 : Number(id === primary);
    const known = [...nodes, ...(gap === undefined ? [] : this.#host.keyring.nodes)];
    const others = known.filter(({ id, status }) => id !== nodeId && status === "trusted");
    return [...new Set(others.sort((a, b) => rank(a) - rank(b)).map(({ apiAddress }) => apiAddress))];
  }

  get #lackText(): string {
    const { damage, path } = this.#site.dataDir;
    const { missing } = damage.state;
    const file = this.#parts.ledger.chunkName(missing.at(-1)?.last ?? 0) ?? "an archive";
    const silent = [...this.#repairs.silent].map(([name, error]) => ` It cannot ask ${name}: ${errorMessage(error)}.`);
    const what = `${file} is damaged or missing, and no good copy of ${entriesText(missing)} was found so far.`;
    return `${what} If you have a backup, run \`sealane ledger repair ${path} --from BACKUP\`.${silent.join("")}`;
  }
}
