/**
 * Entry point `@sealane/operate/folder-backup/internal`: the backup that the programs of a folder
 * keep current. It runs what `sealane backup` runs once a day, and after any surprise. Between
 * those runs it only adds the new entries. A note in the folder says how far it is.
 */
import { createHash } from "node:crypto";
import { stat } from "node:fs/promises";
import { join } from "node:path";
import { setImmediate, setTimeout } from "node:timers/promises";
import { decodeEntry, entriesFrom, type LedgerSource, verifyLedger } from "@sealane/ledger";
import { backupContents, backupPlace, type FileStore, lastWritten } from "@sealane/ledger/backup";
import { directoryStore } from "@sealane/ledger/files";
import { liveChunks } from "@sealane/ledger/files/internal";
import {
  accepted,
  type BackupEnd,
  endAfterRun,
  extendBackup,
  lastCheckpoint,
  refreshBackup,
} from "@sealane/ledger/internal";
import { openChunkName, PREFIX } from "@sealane/ledger/names/internal";
import { backupSourceIn, DataDir, noteBackupIn, systemEnvironment } from "@sealane/node/internal";
import { holdDirectory } from "@sealane/node/lock";
import { equalBytes, errorCode, errorMessage, type TxId } from "@sealane/wire";
import { backUpTo } from "../backup/back-up-to.js";
import { certificateOfNode, withCertificate } from "../certificate.js";
import { OperateError } from "../errors.js";
import { stoppable } from "../stoppable.js";
import { makeNoteFolder, notePath, readNote, writeNote } from "./notes.js";

export {
  ensureRecoveryFile,
  folderKeyProblem,
  makeRecoveryFile,
  putKeysBack,
  type RecoveryParts,
} from "./recovery-file.js";
export { noteSettings } from "./settings-notes.js";

/** A whole run notices files that the backup has lost, and copies the newest snapshot. */
const WHOLE_RUN_EVERY_MS = 24 * 3_600_000;
/** Before a whole run, so much of the backup is compared with the folder. */
const COMPARED_BYTES = 64 * 1024 * 1024;
/** The older one is there in case the newer one is damaged. */
const SNAPSHOTS_KEPT = 2;
/** A node notes a commit within a second. If it has not after so many looks, it may be dead. */
const LOOKS_MAX = 60;
const LOOK_EVERY_MS = 50;

interface Progress {
  readonly end: BackupEnd;
  /** When the last whole run and the last step began, in ms since 1970. */
  readonly wholeMs: number;
  readonly stepMs: number;
  /** Where `refreshBackup` continues. */
  readonly cursor?: number | undefined;
}

export interface Standing {
  /** The backup has everything up to this transaction. */
  readonly last: TxId | undefined;
  /** The last entry of the folder's ledger. */
  readonly written: number;
  readonly stepMs: number;
}

export class FolderBackup {
  readonly store: FileStore;
  readonly #dataDir: DataDir;
  /** Each place has its own note and lock. */
  readonly #notes: string;
  readonly #onWarning: (text: string) => void;
  /** The last result of `lastWritten`, and what the files looked like before it. */
  #seen: { readonly look: string; written: number } | undefined;

  constructor(folder: string, place: string | FileStore, onWarning: (text: string) => void) {
    this.store = typeof place === "string" ? directoryStore(place) : place;
    this.#dataDir = new DataDir(folder);
    this.#notes = notePath(folder, createHash("sha256").update(this.store.location).digest("hex").slice(0, 16));
    this.#onWarning = onWarning;
  }

  /** It reads only the folder, and little of it while nothing is written. */
  async standing(): Promise<Standing> {
    const { end, stepMs = 0 } = (await this.#progress()) ?? {};
    const first = end?.first ?? 1;
    const paths = [this.#dataDir.ledgerPath, join(this.#dataDir.ledgerPath, openChunkName(first))];
    const found = await Promise.all(paths.map((path) => stat(path).catch(() => undefined)));
    const look = found.map((each) => `${each?.mtimeMs} ${each?.size}`).join();
    const seen = this.#seen;
    // A write changes the chunk in which the backup ends, unless the ledger is beyond that.
    const isSame = seen?.look === look && found[1] !== undefined && seen.written <= (end?.last.seqno ?? 0);
    const now = isSame ? seen : { look, written: await lastWritten(this.#ledgerFrom(first - 1)) };
    this.#seen = now;
    return { last: end?.last, written: now.written, stepMs };
  }

  /**
   * Says whether the folder may continue the history in the place. Call it before a node starts,
   * because each start writes.
   * @throws the errors of the store.
   */
  async compare(): Promise<"fits" | "missing" | "older" | "other"> {
    // In this order, a process that founds the ledger right now cannot make its folder look lost.
    const marks = await this.store.list([PREFIX.checkpoint]);
    if (marks.length === 0) return "fits";
    if (!(await this.#dataDir.holdsNode())) return "missing";
    const reached = lastCheckpoint(marks);
    const { last, written } = await this.standing();
    // A node repairs the entries that it knows to have lost.
    const record = await this.#dataDir.findHardState();
    if (reached > Math.max(written, record?.commitSeqno ?? 0, record?.durable?.seqno ?? 0)) return "older";
    if (reached === last?.seqno || reached === 0) return "fits";
    const sources = [backupContents(backupPlace(this.store)).ledger, this.#ledgerFrom(reached)];
    const [theirs, own] = await Promise.all(sources.map((each) => signatureIn(each, reached)));
    if (theirs === undefined || own === undefined) return "fits";
    // A flipped bit changes only one of the two, and must not keep the folder closed.
    return theirs.some((part, index) => equalBytes(part, own[index] ?? new Uint8Array())) ? "fits" : "other";
  }

  /** Whether the place has no backup at all. @throws the errors of the store. */
  async isEmpty(): Promise<boolean> {
    return (await this.store.list([PREFIX.checkpoint])).length === 0;
  }

  /** Whether a restore would bring back the last entry of the folder, and so all before it. */
  async hasAllOfFolder(): Promise<boolean> {
    const { written } = await this.standing();
    const sources = [backupContents(backupPlace(this.store)).ledger, this.#ledgerFrom(written)];
    const [theirs, own] = await Promise.all(sources.map((each) => entryIn(each, written)));
    return theirs !== undefined && own !== undefined && equalBytes(theirs, own);
  }

  /**
   * Makes the backup reach this entry. It looks at the place even if the notes say that it does.
   * @returns false if another process is at work.
   * @throws why the backup may lack something.
   */
  async run(wanted: number, signal: AbortSignal): Promise<boolean> {
    await makeNoteFolder(this.#notes);
    const held = await holdDirectory(this.#notes).catch((error: unknown) => {
      if (errorCode(error) !== "data-dir-in-use") throw error;
    });
    if (held === undefined) return false;
    // A store that hangs must not keep the lock. Runs that overlap do no harm.
    let giveUp = (): void => {};
    const aborted = new Promise<never>((_, reject) => {
      giveUp = () => reject(signal.reason);
    });
    signal.addEventListener("abort", giveUp);
    try {
      signal.throwIfAborted();
      await Promise.race([this.#reach(wanted, signal), aborted]);
      return true;
    } finally {
      signal.removeEventListener("abort", giveUp);
      await held.release();
    }
  }

  async #reach(wanted: number, signal: AbortSignal): Promise<void> {
    const before = await this.#progress();
    const ageMs = Date.now() - (before?.wholeMs ?? 0);
    const isDone = before !== undefined && (await this.#extend(before, wanted, signal));
    if (isDone && ageMs <= WHOLE_RUN_EVERY_MS && ageMs >= 0) return;
    // Only after a step is it certain that no other ledger has written the files there.
    await this.#runWhole(before, isDone ? await this.#refresh(signal) : before?.cursor, signal);
  }

  async #refresh(signal: AbortSignal): Promise<number> {
    const { end, cursor = 0 } = (await this.#progress()) ?? {};
    const { ledger, snapshots } = backupSourceIn(this.#dataDir);
    const verifyOwn = () =>
      withCertificate(certificateOfNode(this.#dataDir.path), async (serviceCertificate) => {
        const options = { suite: systemEnvironment.suite, serviceCertificate, snapshots };
        accepted(await verifyLedger(stoppable(ledger, signal), options));
      });
    return refreshBackup(stoppable(ledger, signal), this.store, {
      last: end?.last.seqno ?? 0,
      cursor,
      bytesMax: COMPARED_BYTES,
      verifyOwn,
      onRepaired: (name) => this.#onWarning(`had a damaged ${name}, and has a good one again. Check its disk`),
    });
  }

  async #extend({ end, wholeMs, cursor }: Progress, wanted: number, signal: AbortSignal): Promise<boolean> {
    const stepMs = Date.now();
    const committed = await this.#notedCommit(wanted);
    if (committed < wanted) return false;
    const options = {
      suite: systemEnvironment.suite,
      pause: () => setImmediate().then(() => signal.throwIfAborted()),
      onReached: async (reached: BackupEnd) => {
        await this.#save({ end: reached, wholeMs, stepMs, cursor });
        await noteBackupIn(this.#dataDir, reached.last.seqno);
      },
      onLeftOver: (error: unknown) => this.#onWarning(`keeps files that it no longer needs: ${errorMessage(error)}`),
    };
    const source = { ledger: this.#ledgerFrom(end.first), committed };
    return withCertificate(certificateOfNode(this.#dataDir.path), (serviceCertificate) =>
      extendBackup(source, this.store, end, { ...options, serviceCertificate }),
    );
  }

  async #runWhole(before: Progress | undefined, cursor: number | undefined, signal: AbortSignal): Promise<void> {
    const [dataDir, beganMs] = [this.#dataDir.path, Date.now()];
    const seen = this.#seen;
    const wasLost = before !== undefined && (await this.isEmpty());
    if (wasLost) this.#onWarning("was gone, and begins again. Check that its disk is mounted");
    const done = await backUpTo(systemEnvironment, this.store, { dataDir, snapshotsKept: SNAPSHOTS_KEPT, signal });
    for (const warning of done.warnings ?? []) this.#onWarning(`has a small fault: ${warning}`);
    const [problem] = done.problems;
    if (problem !== undefined) throw new OperateError("bad-state", problem);
    if (done.last === undefined) return;
    // A killed process may have left entries without a signature. Nobody has confirmed those.
    if (seen !== undefined && seen.written > done.last.seqno) seen.written = done.last.seqno;
    const end = await endAfterRun(this.store, done.last, systemEnvironment.suite);
    await this.#save({ end, wholeMs: beganMs, stepMs: beganMs, cursor });
  }

  async #notedCommit(wanted: number): Promise<number> {
    for (let looks = 1; ; looks++) {
      const { commitSeqno } = await this.#dataDir.readHardState();
      if (commitSeqno >= wanted || looks === LOOKS_MAX) return commitSeqno;
      await setTimeout(LOOK_EVERY_MS);
    }
  }

  #ledgerFrom(first: number): LedgerSource {
    const { disk, ledgerPath } = this.#dataDir;
    return { files: () => liveChunks(disk, ledgerPath, undefined, first) };
  }

  #progress(): Promise<Progress | undefined> {
    return readNote(join(this.#notes, "progress.note"));
  }

  #save(progress: Progress): Promise<void> {
    return writeNote(join(this.#notes, "progress.note"), progress);
  }
}

/**
 * @returns the root and the signature in an entry. They are empty in any other kind of entry.
 * @throws {LedgerError} if it cannot be read.
 */
async function signatureIn(ledger: LedgerSource, seqno: number): Promise<Uint8Array[] | undefined> {
  const bytes = await entryIn(ledger, seqno);
  if (bytes === undefined) return undefined;
  const { signature } = decodeEntry(systemEnvironment.suite, undefined, bytes);
  return [signature?.root ?? new Uint8Array(), signature?.sig ?? new Uint8Array()];
}

async function entryIn(ledger: LedgerSource, seqno: number): Promise<Uint8Array | undefined> {
  const { value } = await entriesFrom(ledger, seqno).next();
  return value?.seqno === seqno ? value.bytes : undefined;
}
