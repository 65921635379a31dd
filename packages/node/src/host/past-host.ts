/** Carries out the core's outputs `read` and `fetch-past`, and tells it what the node holds. */

import { LostPageError } from "@sealane/kv/internal";
import type { FileLedger } from "@sealane/ledger/files";
import { errorMessage } from "@sealane/wire";
import { unlessThrown } from "../base/errors.js";
import type { FetchPastOutput } from "../core/features/holdings/backfill.js";
import type { ReadOutput } from "../core/log/entry-reads.js";
import { markOf } from "./directory/own-files.js";
import { unlessLostPage } from "./directory/page-storage.js";
import { BehindNote } from "./past/behind-note.js";
import { HeldFiles } from "./past/held-files.js";
import type { AccessHost, NodeAccess } from "./repair/node-access.js";
import type { RepairedHost } from "./repair/parts.js";
import type { Repairer } from "./repair/repairer.js";
import { every } from "./shared/clock.js";
import type { Beginning } from "./start/beginning.js";
import type { SiteWithPeers } from "./with-peers.js";

/** How often the node looks whether files have come or gone, in ms. */
const LOOK_MS = 1_000;
/** The times of a directory can hide a change, so every this many looks do not rely on them. */
const QUIET_LOOKS_MAX = 60;

type Host = RepairedHost & AccessHost & { noteNodes(): void };

export class PastHost {
  readonly files: HeldFiles;
  /** An embedded ledger has no other nodes. */
  readonly nodes: NodeAccess | undefined;
  readonly #site: SiteWithPeers;
  readonly #ledger: FileLedger;
  readonly #host: Host;
  readonly #isRestart: boolean;
  readonly #stopLooking: () => void;
  readonly #behind: BehindNote;
  #repairer: Repairer | undefined;
  #told = "";
  #looking: Promise<void> | undefined;
  #marks = "";
  #quietLooks = 0;

  constructor(site: SiteWithPeers, { ledger, start }: Beginning, host: Host) {
    this.#site = site;
    this.#ledger = ledger;
    this.#host = host;
    this.#isRestart = start.type === "resume";
    this.files = new HeldFiles(ledger, site, (bytes, at) => host.core.isCommittedEntry(bytes, at));
    this.nodes = site.peers?.nodeAccess(site, host, this.files);
    this.#behind = new BehindNote(site);
    site.dataDir.damage.onWork = () => void this.look(true);
    this.#stopLooking = every(site.dataDir.environment.clock, LOOK_MS, () => {
      // After a lost page, the next core makes the note.
      unlessThrown(LostPageError, () => this.#behind.look(host.core));
      unlessThrown(LostPageError, () => host.noteNodes());
      if (this.#mayHaveChanged()) void this.look(true);
    });
    this.#tell();
    // A short program would spend longer on loading the repairer than on its own work.
    void this.look(site.peers !== undefined || site.dataDir.damage.hasWork);
  }

  /** The host must have aborted `stopping`. */
  async stop(): Promise<void> {
    this.#stopLooking();
    this.nodes?.client.close();
    await this.#repairer?.stop();
    await this.#behind.stop(this.#host.core).catch(unlessLostPage);
  }

  /** @param repairs - Also starts the repairer, if it does not run yet. */
  look(repairs: boolean): Promise<void> {
    this.#looking ??= (async () => {
      await this.#site.dataDir.damage.sync();
      await this.files.follow();
      await this.files.look();
      if (repairs) await this.#site.problems.watch("look for damage", this.#lookForDamage());
      this.#looking = undefined;
      this.#tell();
    })();
    return this.#looking;
  }

  async read(output: ReadOutput): Promise<void> {
    const { id, from, through, bytesMax, source } = output;
    if (source === undefined) {
      // If reading fails, the core gets no entries, as if they were lost.
      let entries = await this.#site.problems.watch("read its ledger", this.files.readOwn(from, through, bytesMax));
      if (!entries?.[0] && this.#repairer?.older.hasAside)
        entries = await this.nodes?.salvaged(from, through, bytesMax).catch(() => undefined);
      // The core must know the archive before it chooses the next source.
      if (entries?.length === 0) await this.files.follow().then(() => this.#tellArchives());
      this.#host.handle({
        type: "entries",
        id,
        entries: entries ?? [],
        firstHeld: this.#ledger.firstSeqno,
        file: this.#ledger.chunkName(from),
      });
      return;
    }
    const reading =
      "archive" in source
        ? this.files.readArchive(source.archive, from, through, bytesMax)
        : (this.nodes?.client.entries(source.apiAddress, output) ?? Promise.resolve([]));
    const result = await reading.then(
      (entries) => ({ entries }),
      (cause: unknown) => ({ entries: [], problem: errorMessage(cause) }),
    );
    this.#host.handle({ type: "entries", id, ...result });
  }

  async fetch({ last, apiAddress }: FetchPastOutput): Promise<void> {
    const hasWorked = (await this.#repairer?.older.fetch(last, apiAddress)) === true;
    await this.#looking;
    if (!this.#host.stopping.aborted) await this.look(true);
    this.#host.handle({ type: "past-fetched", hasWorked });
  }

  async #lookForDamage(): Promise<void> {
    const { Repairer } = this.#site.peers ?? (await import("./repair/repairer.js"));
    if (this.#host.stopping.aborted) return;
    const parts = { ledger: this.#ledger, files: this.files, nodesAt: this.nodes?.nodesAt, isRestart: this.#isRestart };
    this.#repairer ??= new Repairer(this.#site, this.#host, { ...parts, onChange: () => this.#tell() });
    await this.#repairer.look();
  }

  /** A call through the thread pool wakes several threads, so an idle node makes none. */
  #mayHaveChanged(): boolean {
    const { dataDir, peers } = this.#site;
    const { path, ledgerPath, snapshotsPath, attestation, environment } = dataDir;
    const hasArchives = peers !== undefined && this.files.held.archives.length > 0;
    if (attestation !== undefined || hasArchives || this.#repairer?.isWaiting !== false) return true;
    const before = this.#marks;
    try {
      const statusOf = (each: string) => environment.blockingDisk.statSync(each, { throwIfNoEntry: false });
      this.#marks = [path, ledgerPath, snapshotsPath].map((each) => markOf(statusOf(each))).join();
    } catch {
      return true; // The look says what is wrong.
    }
    return this.#marks !== before || ++this.#quietLooks % QUIET_LOOKS_MAX === 0;
  }

  /** How far the archives reach is known only after the next look. */
  #tellArchives(): void {
    if (this.files.held.archives.some((name) => !this.#told.includes(JSON.stringify(name)))) this.#tell();
  }

  #tell(): void {
    const held = { ...this.files.held, ...this.#site.dataDir.damage.report };
    const text = JSON.stringify(held);
    if (text === this.#told) return;
    this.#told = text;
    this.#host.handle({ type: "held", ...held });
  }
}
