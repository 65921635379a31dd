/** The part of a keeper that continues the backup of a service. */
import { performance } from "node:perf_hooks";
import { noteBackup } from "@sealane/node";
import { FolderBackup } from "@sealane/operate/folder-backup/internal";
import type { AskNode } from "@sealane/operate/in-folder/internal";
import type { FileStore } from "@sealane/operate/store";
import { errorMessage, parseTxId, safeText } from "@sealane/wire";
import { type BackupStatus, Backups } from "../backups.js";
import { FolderError } from "../errors.js";
import type { Home } from "../home.js";
import { inTime } from "../in-time.js";
import { type Head, settingsIn } from "./settings.js";

/** This row has the place in which a primary has made a backup. */
const BEGUN = "backup";
/** No other node can finish the backup of the only one, so its last copy may take this long. */
const STORE_MS_MAX = 25_000;
/** How often a node checks a backup to which it copies nothing. */
const CHECK_EVERY_MS = 600_000;

export class ServedBackup {
  readonly #home: Home;
  readonly #openStore: (place: string) => Promise<FileStore>;
  readonly #ask: AskNode;
  /** Set while this node leads. Without a place, it has no work. */
  #lead: { readonly place: string | undefined; readonly work: Backups | undefined } | undefined;
  /** Why this node leads, but makes no backup. */
  #problem: string | undefined;
  #checked: { readonly place: string; readonly atMs: number } | undefined;

  constructor(home: Home, openStore: (place: string) => Promise<FileStore>, ask: AskNode) {
    [this.#home, this.#openStore, this.#ask] = [home, openStore, ask];
  }

  /** Whether `status` has an answer. */
  get hasTakenOver(): boolean {
    return this.#lead !== undefined || this.#problem !== undefined;
  }

  /** @returns undefined if the service keeps no backup. */
  async status(): Promise<BackupStatus | undefined> {
    if (this.#problem === undefined) return this.#lead?.work?.status();
    return { txId: undefined, isCurrent: false, error: `the primary makes no backup: ${this.#problem}` };
  }

  /** Call this again and again on the primary. @param mayLead - Whether it still is the primary. */
  async lead(head: Head, mayLead: () => boolean): Promise<void> {
    const place = settingsIn(head).backup?.place;
    if (this.#lead !== undefined && this.#lead.place === place) return this.#confirm(head);
    this.#lead?.work?.stop();
    this.#lead = undefined;
    try {
      const store = place === undefined ? undefined : await this.#storeOf(place, head);
      if (!mayLead()) return;
      const work = store && new Backups(this.#home, store, STORE_MS_MAX, false);
      [this.#lead, this.#problem] = [{ place, work }, undefined];
      work?.start();
    } catch (error) {
      if (mayLead()) this.#problem = safeText(errorMessage(error));
      throw error;
    }
  }

  /** Call this again and again on the other nodes. @throws why this one could not take over. */
  async standBy(head: Head): Promise<void> {
    const place = settingsIn(head).backup?.place;
    if (place === undefined || head[BEGUN] !== place || !this.#isDue(place)) return;
    await this.#storeOf(place, head, true);
    this.#checked = { place, atMs: performance.now() };
  }

  stop(): void {
    this.#lead?.work?.stop();
    [this.#lead, this.#problem] = [undefined, undefined];
  }

  /** Copies the last writes. @throws {FolderError} `backup-failed`. */
  async close(): Promise<void> {
    if (this.#problem !== undefined)
      throw new FolderError("backup-failed", `the backup lacks the last writes: ${this.#problem}`);
    await this.#lead?.work?.close();
  }

  /**
   * The same path may be another disk on each machine. A second backup there would look current,
   * while the one that the owner knows gets no more writes.
   */
  async #storeOf(place: string, head: Head, mustExist = false): Promise<FileStore> {
    const store = await this.#openStore(place);
    if (head[BEGUN] !== place) return store;
    const backup = new FolderBackup(this.#home.folder, store, () => {});
    // Like a folder, a node that has made the backup warns of its loss, and begins again.
    if (!mustExist && (await backup.standing()).last !== undefined) return store;
    if (!(await inTime(backup.isEmpty(), STORE_MS_MAX, () => new Error(`${place} has not answered`)))) return store;
    throw new Error(
      `it does not find the service's backup in ${place}. Give it access to that. If the backup is lost, choose a new place with --backup-to`,
    );
  }

  /** Tells the other nodes of a new backup, and the metrics that an idle one is still current. */
  async #confirm(head: Head): Promise<void> {
    const { place, work } = this.#lead ?? {};
    if (place === undefined || work === undefined || (head[BEGUN] === place && !this.#isDue(place))) return;
    const { txId, isCurrent } = await work.status();
    if (txId === undefined) return;
    if (head[BEGUN] !== place) await this.#ask("POST /node/log", { body: [{ name: BEGUN, text: place }] });
    if (isCurrent) await noteBackup(this.#home.folder, parseTxId(txId).seqno);
    this.#checked = { place, atMs: performance.now() };
  }

  #isDue(place: string): boolean {
    return this.#checked?.place !== place || performance.now() - this.#checked.atMs >= CHECK_EVERY_MS;
  }
}
