/**
 * Keeps the backup of a folder current while a handle is open. It reads the folder's files, so it
 * copies the writes of every process, and no write waits for it.
 */
import { stat } from "node:fs/promises";
import { join, resolve, sep } from "node:path";
import { performance } from "node:perf_hooks";
import { clearInterval, setInterval } from "node:timers";
import { NODE_FILES } from "@sealane/node/embedded/internal";
import { ensureRecoveryFile, FolderBackup, noteSettings } from "@sealane/operate/folder-backup/internal";
import type { FileStore } from "@sealane/operate/store";
import { errorMessage, formatTxId, safeText } from "@sealane/wire";
import { pause } from "./clocks.js";
import { FolderError } from "./errors.js";
import type { Home } from "./home.js";
import { atIdleEnd } from "./idle-end.js";
import { inTime } from "./in-time.js";

/** Each step costs requests, and a write should be in the backup within ten seconds. */
const EVERY_MS = 5_000;
/** A handle leaves its turn out if another process has begun a step this recently. */
const SHARED_MS = 4_000;
/** After each failure the pause doubles, up to this. */
const PAUSE_MS_MAX = 60_000;
const BEHIND_MS_MAX = 60_000;
/** A problem that lasts is reported again after this time. */
const REPEAT_MS = 3_600_000;
/** An existing folder opens without its backup after this time. */
const LOOK_MS_MAX = 5_000;
/** `status` asks the store whether the backup is still there, but no more often than this. */
const LOOK_EVERY_MS = 60_000;
const IN_USE_PAUSE_MS = 50;

/** `backupStatus` in open.ts describes the members. */
export interface BackupStatus {
  readonly txId: string | undefined;
  readonly isCurrent: boolean;
  readonly error: string | undefined;
}

export class Backups {
  readonly #home: Home;
  readonly #folder: string;
  readonly #backup: FolderBackup;
  readonly #timeoutMs: number;
  readonly #ending = new AbortController();
  /** When each warning was last given. */
  readonly #warned = new Map<string, number>();
  #timer: NodeJS.Timeout | undefined;
  #cancelLast: (() => void) | undefined;
  #keeping: Promise<void> | undefined;
  #logError: FolderError | undefined;
  #running: Promise<void> | undefined;
  #error: FolderError | undefined;
  #failures = 0;
  #notBeforeMs = 0;
  /** When this handle last began a run. */
  #lookedMs = Number.NEGATIVE_INFINITY;
  /** Since when the backup has not moved, although it lacks something. */
  #stuck: { readonly seqno: number; readonly sinceMs: number } | undefined;
  /** Undefined if `Checkpoints` keeps the log. Otherwise, what the log looked like last. */
  #logLook: string | undefined;
  #isNewLedger = false;

  /** @throws {TypeError} */
  constructor(home: Home, place: string | FileStore, timeoutMs: number, keepsLog: boolean) {
    this.#home = home;
    this.#folder = home.folder;
    this.#backup = new FolderBackup(this.#folder, place, (text) => this.#warn(`the backup in ${this.#where} ${text}`));
    this.#timeoutMs = timeoutMs;
    this.#logLook = keepsLog ? "" : undefined;
    const [inner, outer] = [this.#folder, this.#where].sort((a, b) => b.length - a.length);
    if (`${inner}${sep}`.startsWith(`${outer}${sep}`))
      throw new TypeError('"backup" must lie apart from the folder. Choose a place on another disk');
  }

  /**
   * Call this before a node starts.
   * @throws {FolderError} `backup-ahead`. Also `backup-failed` if the folder has no ledger.
   */
  async requireSameHistory(hasLedger: boolean): Promise<void> {
    const limitMs = hasLedger ? Math.min(LOOK_MS_MAX, this.#timeoutMs) : this.#timeoutMs;
    const late = () => this.#giveUp(`it has not answered in ${limitMs} ms`);
    const found = await inTime(this.#backup.compare(), limitMs, late).catch((cause: unknown) => {
      const what = `the backup in ${this.#where} cannot be read: ${errorMessage(cause)}`;
      if (hasLedger) return this.#fail(new FolderError("backup-failed", what, { cause }));
      const why = `${this.#folder} has no ledger, and only the backup can show that it never had one`;
      throw new FolderError("backup-failed", `${what}. ${why}`, { cause });
    });
    this.#isNewLedger = !hasLedger;
    if (found === undefined || found === "fits") return;
    const command = `sealane restore ${quoted(this.#where)} --key ${NODE_FILES.recoveryKey} --data-dir ${quoted(this.#folder)}`;
    const [folder, backup] = [this.#folder, `the backup in ${this.#where}`];
    const option = this.#home.isNode ? "--backup-to" : '"backup"';
    const refuse = (text: string) => new FolderError("backup-ahead", `${text} run: ${command}`);
    if (found === "missing")
      throw refuse(
        `${folder} has no ledger, but ${this.#where} has its backup. To begin a new ledger, give ${option} a new place. To continue from the backup,`,
      );
    if (found === "older" && (await inTime(this.#backup.hasAllOfFolder(), limitMs, late).catch(() => false)))
      throw refuse(
        `${backup} has all that ${folder} has, and more. That folder is an older copy, or a restored copy has used the place since. ` +
          `To keep the folder, give ${option} a new place. To continue from the backup, move the folder away and`,
      );
    throw refuse(
      `${backup} has another history than ${folder}, and each has entries that the other lacks. Either that folder was made while ` +
        "the backup's disk was not mounted, or another ledger has used the place, such as a restored copy of this one. " +
        `To keep the writes of this folder, give ${option} a new place. To lose them, move the folder away and`,
    );
  }

  /** Leaves in the folder what a restore and a service will need. */
  async prepareFolder(): Promise<void> {
    const advice = await ensureRecoveryFile(this.#folder).catch(
      (cause: unknown) => `the recovery file of ${this.#folder} cannot be made: ${errorMessage(cause)}`,
    );
    // A disk that is not mounted looks like an empty backup, and only the owner can tell.
    const isNew = `${this.#folder} is a new ledger, because ${this.#where} has no backup. If you have expected an earlier ledger, end the program and mount that disk. If not, remember that `;
    if (advice !== undefined) this.#home.warn((this.#isNewLedger ? isNew : "") + advice);
    const place = this.#where.includes("://") ? this.#where : resolve(this.#where);
    // Without the note, the command that serves the folder asks for the place.
    await noteSettings(this.#folder, "backup", { place }).catch(() => {});
  }

  start(): void {
    this.#timer = setInterval(() => void this.#tick(), EVERY_MS).unref();
    this.#awaitIdleEnd();
    void this.keepLog();
  }

  async status(): Promise<BackupStatus> {
    await this.#home.requireFiles();
    await this.#keeping;
    await this.#lookAgain();
    const { last, written } = await this.#backup.standing();
    const error = (this.#error ?? this.#logError)?.message;
    return { txId: last && formatTxId(last), isCurrent: error === undefined && (last?.seqno ?? 0) >= written, error };
  }

  /** A command or an earlier release may have published into the log. It never rejects. */
  keepLog(): Promise<void> {
    this.#keeping ??= this.#keepLog().finally(() => {
      this.#keeping = undefined;
    });
    return this.#keeping;
  }

  /** @throws {FolderError} `backup-failed` unless the backup has all that was written until now. */
  async close(): Promise<void> {
    this.#stopTimers();
    await this.#finishInTime().finally(() => this.#ending.abort());
  }

  /** Ends at once, because another node continues the backup. */
  stop(): void {
    this.#stopTimers();
    this.#ending.abort();
  }

  #stopTimers(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#cancelLast?.();
  }

  get #where(): string {
    return this.#backup.store.location;
  }

  /** The notes of an idle folder would otherwise vouch for a backup that is long gone. */
  async #lookAgain(): Promise<void> {
    if (performance.now() - this.#lookedMs < LOOK_EVERY_MS || this.#error !== undefined) return;
    const { last, written } = await this.#backup.standing();
    // Otherwise the answer is "not current" anyway, and the next tick looks.
    if ((last?.seqno ?? 0) < written || this.#timer === undefined) return;
    // The daily run may take longer. Its failure then shows in a later answer.
    await inTime(this.#begin(written), Math.min(LOOK_MS_MAX, this.#timeoutMs / 2), () => new Error()).catch(() => {});
  }

  /** A request that hangs would keep the process alive. */
  #giveUp(why: string): Error {
    this.#backup.store.abort?.();
    return new Error(why);
  }

  /** A program may continue after that, so the next tick calls this again. */
  #awaitIdleEnd(): void {
    this.#cancelLast ??= atIdleEnd("backup", async () => {
      await this.#finishInTime().catch((error: unknown) => this.#warn(errorMessage(error)));
      this.#cancelLast = undefined;
    });
  }

  async #keepLog(): Promise<void> {
    if (this.#logLook === undefined) return;
    const paths = [join("log", "checkpoint"), join("log", "timestamps", "v2", "index")];
    const found = await Promise.all(paths.map((path) => stat(join(this.#folder, path)).catch(() => undefined)));
    const look = found.map((each) => each?.mtimeMs ?? "").join("");
    if (look === this.#logLook) return;
    try {
      await this.#home.withLog((log) => log.keep());
      [this.#logLook, this.#logError] = [look, undefined];
    } catch (cause) {
      const what = `the backup in ${this.#where} lacks time stamps of ${this.#folder}: ${errorMessage(cause)}`;
      this.#logError = new FolderError("backup-failed", what, { cause });
      this.#warn(what);
    }
  }

  async #finishInTime(): Promise<void> {
    const ending = new AbortController();
    const late = () => this.#giveUp(`it was not finished in ${this.#timeoutMs} ms`);
    await inTime(this.#finish(ending.signal), this.#timeoutMs, late).catch((cause: unknown) => {
      ending.abort();
      const what = `${this.#folder} has its last writes, but the backup in ${this.#where} may lack them`;
      throw new FolderError("backup-failed", safeText(`${what}: ${errorMessage(cause)}`), { cause });
    });
    if (this.#logError !== undefined) throw this.#logError;
  }

  async #finish(signal: AbortSignal): Promise<void> {
    await this.#running;
    for (let wanted = Number.POSITIVE_INFINITY; !signal.aborted;) {
      await this.#home.requireFiles();
      const { written } = await this.#backup.standing();
      // Other processes may continue to write.
      wanted = Math.min(wanted, written);
      if (await this.#backup.run(wanted, signal)) {
        this.#error = undefined;
        return;
      }
      await pause(IN_USE_PAUSE_MS);
    }
  }

  async #tick(): Promise<void> {
    this.#awaitIdleEnd();
    try {
      await this.keepLog();
      const { last, written, stepMs } = await this.#backup.standing();
      const seqno = last?.seqno ?? 0;
      this.#watch(seqno, seqno < written);
      const isShared = Math.abs(Date.now() - stepMs) < SHARED_MS;
      if (isShared) this.#handleWorked();
      const isDue = (seqno < written || this.#error !== undefined) && performance.now() >= this.#notBeforeMs;
      if (isDue && !isShared && this.#timer !== undefined) void this.#begin(written);
    } catch (cause) {
      this.#handleFailed(cause);
    }
  }

  /** @returns the run that is under way. It never rejects. */
  #begin(wanted: number): Promise<void> {
    this.#running ??= this.#run(wanted).finally(() => {
      this.#running = undefined;
    });
    return this.#running;
  }

  async #run(wanted: number): Promise<void> {
    this.#lookedMs = performance.now();
    try {
      await this.#home.requireFiles();
      if (await this.#backup.run(wanted, this.#ending.signal)) this.#handleWorked();
    } catch (cause) {
      this.#handleFailed(cause);
    }
  }

  /** A store that hangs, or a suspended process with the lock, causes no error. */
  #watch(seqno: number, lacks: boolean): void {
    if (!lacks || seqno !== this.#stuck?.seqno) this.#stuck = lacks ? { seqno, sinceMs: performance.now() } : undefined;
    else if (this.#error === undefined && performance.now() - this.#stuck.sinceMs > BEHIND_MS_MAX)
      this.#warn(`the backup in ${this.#where} is more than a minute behind`);
  }

  #handleWorked(): void {
    [this.#error, this.#failures, this.#notBeforeMs] = [undefined, 0, 0];
  }

  #handleFailed(cause: unknown): void {
    if (this.#ending.signal.aborted) return;
    this.#notBeforeMs = performance.now() + Math.min(EVERY_MS * (2 ** this.#failures++ - 1), PAUSE_MS_MAX);
    this.#fail(
      new FolderError("backup-failed", `the backup in ${this.#where} has failed: ${errorMessage(cause)}`, { cause }),
    );
  }

  #fail(error: FolderError): undefined {
    this.#error = error;
    this.#warn(error.message);
  }

  #warn(text: string): void {
    const nowMs = performance.now();
    // The same problem may name other entries and files each time.
    const kind = text.replace(/\d+/g, "");
    for (const [each, atMs] of this.#warned) if (nowMs - atMs > REPEAT_MS) this.#warned.delete(each);
    if (this.#warned.has(kind)) return;
    this.#warned.set(kind, nowMs);
    this.#home.warn(safeText(text));
  }
}

/** People copy the command into a shell. */
function quoted(word: string): string {
  if (/^[\w@%+=:,./-]+$/.test(word)) return word;
  return process.platform === "win32" ? `"${word}"` : `'${word.replaceAll("'", "'\\''")}'`;
}
