/** Carries out the core's outputs `read` and `fetch-past`, and tells it what the node holds. */

import { join } from "node:path";
import { LostPageError } from "@sealane/kv/internal";
import { readChunk } from "@sealane/ledger/backup";
import { type FileLedger, unlessMissing } from "@sealane/ledger/files";
import { errorMessage } from "@sealane/wire";
import { unlessThrown } from "../../base/errors.js";
import type { FetchPastOutput } from "../../core/features/holdings/backfill.js";
import type { Input } from "../../core/input.js";
import type { ReadOutput } from "../../core/log/entry-reads.js";
import type { NodeCore } from "../../core/node-core.js";
import { unlessLostPage } from "../directory/page-storage.js";
import type { Asker } from "../joining/node-client.js";
import { every } from "../shared/clock.js";
import { BehindNote } from "./behind-note.js";
import { HeldFiles, type PastSite } from "./held-files.js";
import { draftChunk } from "./keep-chunk.js";
import { PastClient } from "./past-client.js";

/** How often the node looks whether chunks were archived, in ms. */
const LOOK_MS = 1_000;
const FETCH = "fetch the entries before its first one";
const RESTORE = "take back the chunks that it has set aside";

interface Host {
  readonly asker: Asker;
  readonly core: Pick<NodeCore, "isCommittedEntry" | "replication" | "vitals">;
  handle(input: Input): void;
}

export class PastHost {
  readonly files: HeldFiles;
  readonly client: PastClient;
  readonly #site: PastSite;
  readonly #ledger: FileLedger;
  readonly #host: Host;
  readonly #stopLooking: () => void;
  readonly #behind: BehindNote;
  #told = "";
  /** Only this input makes a primary hand over, also if its core has found the damage itself. */
  #hasToldDamage = false;
  #looking: Promise<void> | undefined;
  /** Ends when no fetch writes to the directory. */
  #fetching: Promise<unknown> = Promise.resolve();
  /** Ends when no chunk that was aside is being renamed. */
  #restoring: Promise<unknown> = Promise.resolve();
  /** A fetch and a chunk that comes back must not want the same name. */
  #isFetching = false;
  #isStopped = false;

  constructor(site: PastSite, ledger: FileLedger, host: Host) {
    this.#site = site;
    this.#ledger = ledger;
    this.#host = host;
    this.files = new HeldFiles(ledger, site, (bytes, at) => host.core.isCommittedEntry(bytes, at));
    this.client = new PastClient(() => host.asker);
    this.#behind = new BehindNote(site);
    this.#stopLooking = every(site.dataDir.environment.clock, LOOK_MS, () => {
      // After a lost page, the next core makes the note.
      unlessThrown(LostPageError, () => this.#behind.look(host.core));
      void this.look();
    });
    this.#tell();
    void this.look();
  }

  async stop(): Promise<void> {
    this.#isStopped = true;
    this.#stopLooking();
    this.client.close();
    await this.#fetching;
    await this.#restoring;
    await this.#behind.stop(this.#host.core).catch(unlessLostPage);
    await this.#syncDamage();
  }

  look(): Promise<void> {
    this.#looking ??= (async () => {
      await this.#syncDamage();
      await this.files.follow();
      if (!this.#isFetching) this.#restoring = this.#site.problems.watch(RESTORE, this.#restoreAside());
      await this.#restoring;
      await this.files.look();
      this.#looking = undefined;
      this.#tell();
    })();
    return this.#looking;
  }

  async read(output: ReadOutput): Promise<void> {
    const { id, from, through, bytesMax, source } = output;
    if (source === undefined) {
      // If reading fails, the core gets no entries, as if they were lost.
      const entries = await this.#site.problems.watch("read its ledger", this.files.readOwn(from, through, bytesMax));
      if (entries === undefined) await this.#syncDamage();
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
        : this.client.entries(source.apiAddress, output);
    const result = await reading.then(
      (entries) => ({ entries }),
      (cause: unknown) => ({ entries: [], problem: errorMessage(cause) }),
    );
    this.#host.handle({ type: "entries", id, ...result });
  }

  fetch(output: FetchPastOutput): void {
    const { problems } = this.#site;
    this.#isFetching = true;
    this.#fetching = this.#restoring
      .then(() => this.#fetch(output))
      .then(
        () => {
          problems.worked(FETCH);
          return true;
        },
        (cause: unknown) => {
          if (!this.#isStopped) problems.missed(FETCH, cause);
          return false;
        },
      );
    void this.#fetching.then(async (hasWorked) => {
      this.#isFetching = false;
      await this.#looking;
      if (!this.#isStopped) await this.look();
      this.#host.handle({ type: "past-fetched", hasWorked: hasWorked === true });
    });
  }

  async #fetch({ apiAddress, last }: FetchPastOutput): Promise<void> {
    const { dataDir, keys } = this.#site;
    const { files } = this;
    const folder = files.wanted?.last === last ? files.wanted.folder : undefined;
    if (folder === undefined) return;
    const isStillWanted = (): Promise<boolean> => this.#isWanted(last, folder);
    const leaf = await files.leafBefore(last + 1);
    const draft = await this.client.chunk(apiAddress, last, (download) =>
      draftChunk(dataDir, folder, keys.id, download, leaf),
    );
    if (!(await isStillWanted())) return draft.discard();
    await dataDir.checkLately();
    await draft.keep();
    if (folder !== dataDir.ledgerPath) return files.handleMoved();
    // `ledger archive` writes its note and then lists the chunks. So either it moves this one too,
    // or its note is here by now. Otherwise the chunk could stay behind, and leave a gap.
    if (await isStillWanted()) this.#ledger.prepend(draft.chunk);
    else await dataDir.disk.remove(join(folder, draft.chunk.name)).catch(unlessMissing);
  }

  /** The node's chunks from before a snapshot come back once the entries after them are here. */
  async #restoreAside(): Promise<void> {
    const { aside } = this.files;
    const { dataDir } = this.#site;
    while (!this.#isStopped) {
      await aside.removeFrom(this.#ledger.firstSeqno);
      const chunk = aside.endingWith(this.#ledger.firstSeqno - 1);
      if (chunk === undefined || !(await this.#isWanted(chunk.last, dataDir.ledgerPath))) return;
      const [last] = await readChunk(chunk, chunk.last, chunk.last, 1).catch(() => []);
      if (last === undefined || !this.#host.core.isCommittedEntry(last, chunk.last)) {
        aside.forget(chunk);
        throw new Error(`its copy of ${chunk.name} is damaged or gone, so it fetches that from another node`);
      }
      await dataDir.checkLately();
      await aside.restore(chunk);
      // As in `#fetch`, `ledger archive` may have begun meanwhile.
      if (await this.#isWanted(chunk.last, dataDir.ledgerPath)) this.#ledger.prepend(chunk);
      else await aside.setAside(chunk);
    }
  }

  /** The core and the ledger find damage in a read, and `ledger archive` when it moves a chunk. */
  async #syncDamage(): Promise<void> {
    const { dataDir } = this.#site;
    dataDir.damage.isKnown ||= unlessThrown(LostPageError, () => this.#host.core.vitals.hasScrubFailed) === true;
    await dataDir.damage.sync();
    if (!dataDir.damage.isKnown || this.#hasToldDamage || this.#isStopped) return;
    this.#hasToldDamage = true;
    this.#host.handle({ type: "files-damaged", isOfState: false });
  }

  async #isWanted(last: number, folder: string): Promise<boolean> {
    await this.files.follow();
    const { wanted } = this.files;
    return wanted?.last === last && wanted.folder === folder;
  }

  /** How far the archives reach is known only after the next look. */
  #tellArchives(): void {
    if (this.files.held.archives.some((name) => !this.#told.includes(JSON.stringify(name)))) this.#tell();
  }

  #tell(): void {
    const { held } = this.files;
    const text = JSON.stringify(held);
    if (text === this.#told) return;
    this.#told = text;
    this.#host.handle({ type: "held", ...held });
  }
}
