/**
 * Makes the decisions of the core durable, in their order. Decisions that arrive during an
 * fdatasync wait for the next one and share it.
 */
import { LedgerError } from "@sealane/ledger";
import type { FileLedger } from "@sealane/ledger/files";
import { seqno as asSeqno, errorMessage, hex, type TxId } from "@sealane/wire";
import type { BindOutput, StorageOutput as LogStorageOutput } from "../../core/log/log-output.js";
import type { Replay } from "../../core/state/replay.js";
import { NOTHING_YET } from "../../core/state/restart.js";
import { every } from "../shared/clock.js";
import { NodeError } from "../shared/errors.js";
import type { DataDir } from "./data-dir.js";
import { OwnFiles } from "./own-files.js";

export type StorageOutput = LogStorageOutput | BindOutput;

export interface StorageHandlers {
  /** Everything up to the `persist` output with this token is durable. */
  onPersisted(token: number): void;
  /** The directory refuses releases that do not know these formats. */
  onBound(formats: number): void;
  /** Making entries or a vote durable took this long. A commit alone needs no sync. */
  onSynced(durationMs: number): void;
  onFailed(error: NodeError): void;
  /** Whether the service has another voter than this node. */
  hasPeers(): boolean;
}

/**
 * A node writes a new commit seqno to `state.json` after this time at the latest, in ms. It also
 * does so whenever the set of nodes changes. A recent commit seqno saves a restarted node some
 * waiting, and tells a backup up to where to copy.
 */
export const COMMIT_HINT_MS = 1_000;

/** An idle node looks at its files this often, in ms. Its reads need none of them. */
const LOOK_MS = 1_000;

export type Storage = ReturnType<typeof storageOf>;

export function storageOf(
  ledger: FileLedger,
  dataDir: DataDir,
  replay: Pick<Replay, "hardState" | "lastSignatures"> | undefined,
  handlers: StorageHandlers,
) {
  const { clock } = dataDir.environment;
  const own = new OwnFiles(dataDir, ledger, () => handlers.hasPeers());
  const stored = replay?.hardState ?? NOTHING_YET;
  let queue: StorageOutput[] = [];
  let hardState = stored;
  /** The last commit whose entries are on the disk. A restart trusts all entries up to there. */
  let { commitSeqno } = stored;
  /** The last signature at or before that commit, and all later ones. */
  let signatures: (TxId & { readonly digest?: Uint8Array })[] = replay?.lastSignatures ?? [];
  /** The last signature on the disk. `hardState.durable` is the one in the record. */
  let durable = signatures.at(-1);
  /** After a failure the disk may lack any earlier decision, so no later one is carried out. */
  let hasFailed = false;
  let hintWrittenMs = 0;
  let hintedSeqno = stored.commitSeqno;
  let cancelHint: (() => void) | undefined;
  let working: Promise<void> | undefined;
  let isLookDue = false;
  const stopLooking = every(clock, LOOK_MS, () => {
    isLookDue = true;
    begin();
  });

  function handle(output: StorageOutput): void {
    queue.push(output);
    begin();
  }

  /**
   * An answer that wrote nothing still says that a value is stored. While the queue is at work, it
   * has checked the files itself.
   * @throws NodeError `data-dir-damaged`. Then answer nothing.
   */
  function requireFiles(): void {
    try {
      if (working === undefined && !hasFailed) own.glance();
    } catch (error) {
      if (own.areLost) throw error;
    }
  }

  /** Finishes the queue, writes the commit seqno, and closes the files. */
  async function close(): Promise<void> {
    stopLooking();
    await working;
    cancelHint?.();
    try {
      await writeState(!hasFailed && !own.areLost);
      await ledger.close();
    } catch (cause) {
      await ledger.close().catch(() => {}); // The first error says why.
      throw asStorageError(cause);
    }
  }

  /**
   * Begins after the current turn, so that all its decisions share one fdatasync. `work` must not
   * end before `working` is set, or nothing would ever begin again.
   */
  function begin(): void {
    if (!hasFailed) working ??= Promise.resolve().then(work);
  }

  async function work(): Promise<void> {
    try {
      if (isLookDue) await look();
      while (queue.length > 0 || hintIsDue()) {
        const group = queue;
        queue = [];
        if (group.length > 0) await carryOut(group);
        else await writeState();
      }
      // A node that becomes idle has nothing else to write.
      if (hintIsOld()) cancelHint ??= clock.after(COMMIT_HINT_MS, handleHintTimer);
    } catch (cause) {
      hasFailed = true;
      handlers.onFailed(own.handleFailure(cause) ?? asStorageError(cause));
    } finally {
      working = undefined;
    }
  }

  /** A file that cannot be looked at just now stops only a node that has to write. */
  async function look(): Promise<void> {
    isLookDue = false;
    await own.check().catch((error: unknown) => {
      if (own.areLost) throw error;
    });
  }

  function handleHintTimer(): void {
    cancelHint = undefined;
    begin();
  }

  function hintIsOld(): boolean {
    return commitSeqno > hintedSeqno;
  }

  function hintIsDue(): boolean {
    return hintIsOld() && clock.nowMs() - hintWrittenMs >= COMMIT_HINT_MS;
  }

  async function carryOut(group: readonly StorageOutput[]): Promise<void> {
    if (changesLedger(group)) {
      await dataDir.room.use(async () => {
        await dataDir.checkLately();
        await own.check();
      });
    }
    let token: number | undefined;
    let isUrgent = false;
    let boundTo: number | undefined;
    let committed = commitSeqno;
    let unchanged: number | undefined;
    for (const output of group) {
      switch (output.type) {
        case "append":
          unchanged = Math.min(unchanged ?? ledger.lastSeqno, ledger.lastSeqno);
          for (const { view, seqno, isSignature, digest } of output.entries)
            if (isSignature) signatures.push({ view, seqno, digest });
          // There is no `await` here if there is room, so the files get entries and `flush`
          // together.
          if (append(output.entries)) break;
          // An empty queue accepts a group of any size. The core limits how much is uncommitted.
          await ledger.flush();
          ledger.append(output.entries);
          break;
        case "truncate":
          signatures = signatures.filter(({ seqno }) => seqno <= output.to);
          if (isAfter(durable, output.to)) durable = signatures.at(-1);
          // A crash must not leave a record that takes these entries for lost.
          if (isAfter(hardState.durable, output.to)) {
            await ledger.flush();
            await own.checkWritten(unchanged ?? ledger.lastSeqno);
            await writeState();
          }
          ledger.truncate(output.to);
          unchanged = Math.min(unchanged ?? ledger.lastSeqno, ledger.lastSeqno);
          break;
        case "secrets":
          // Entries that were rolled back must leave the disk before their secret does.
          await ledger.flush();
          await dataDir.keyFiles?.writeLedgerSecrets(output.secrets);
          own.handleNewKeys();
          await own.checkWritten(ledger.lastSeqno);
          await dataDir.room.use(() => own.check());
          break;
        case "commit":
          ledger.commit(output.seqno);
          if (output.seqno > committed) committed = output.seqno;
          isUrgent ||= output.reconfigures;
          break;
        case "persist":
          token = output.token;
          if (output.hardState === undefined) break;
          isUrgent = true;
          hardState = { ...hardState, ...output.hardState };
          break;
        case "bind":
          isUrgent = true;
          hardState = { ...hardState, needs: output.needs };
          boundTo = output.needs.formats;
          break;
        default:
          output satisfies never;
      }
    }
    const startMs = clock.fineMs();
    await ledger.flush();
    if (unchanged !== undefined) await own.checkWritten(unchanged);
    commitSeqno = committed;
    durable = signatures.at(-1);
    signatures.splice(
      0,
      signatures.findLastIndex(({ seqno }) => seqno <= committed),
    );
    isUrgent ||= isInNewChunk();
    if (isUrgent) await writeState();
    if (isUrgent || group.some(({ type }) => type === "append")) handlers.onSynced(clock.fineMs() - startMs);
    if (token !== undefined) handlers.onPersisted(token);
    if (boundTo !== undefined) handlers.onBound(boundTo);
    // No acknowledgement depends on the hint, so it comes last.
    if (hintIsDue()) await writeState();
  }

  /** If the record names a signature in the last chunk, a start notices its deletion. */
  function isInNewChunk(): boolean {
    const noted = hardState.durable?.seqno ?? 0;
    if (durable === undefined || durable.seqno === noted || !dataDir.hasCopies) return false;
    const filesFrom = (seqno: number): number => ledger.filesAfter(seqno - 1).length;
    return noted < ledger.firstSeqno || filesFrom(noted) > filesFrom(durable.seqno);
  }

  /** A commit alone only renames finished chunks. Each lone write ends with such a group. */
  function changesLedger(group: readonly StorageOutput[]): boolean {
    if (group.some((output) => output.type !== "commit" || output.reconfigures)) return true;
    return ledger.filesAfter(ledger.committedSeqno).some(({ finished }) => finished);
  }

  /** @returns false if too much already waits to be written. */
  function append(entries: Extract<StorageOutput, { type: "append" }>["entries"]): boolean {
    try {
      ledger.append(entries);
      return true;
    } catch (error) {
      if (error instanceof LedgerError && error.code === "queue-full") return false;
      throw error;
    }
  }

  async function writeState(isClosed = false): Promise<void> {
    // An older copy must not get a commit that it lacks, unless other nodes can send it again.
    // After a failed write, sizes prove nothing.
    if (own.areLost ? !(own.hasLostChunk && handlers.hasPeers()) : !hasFailed)
      await dataDir.room.use(() => own.check());
    hintWrittenMs = clock.nowMs();
    const first = asSeqno(Math.min(hardState.first ?? ledger.firstSeqno, ledger.firstSeqno));
    const { digest } = signatures.find(({ seqno }) => seqno === commitSeqno) ?? {};
    const signed = digest === undefined ? hardState.signed : { seqno: commitSeqno, digest: hex(digest) };
    const noted = durable && { view: durable.view, seqno: durable.seqno };
    hardState = { ...hardState, commitSeqno, durable: noted, first, signed, hasPeers: handlers.hasPeers() };
    hardState = { ...hardState, isClosed: isClosed || undefined };
    await dataDir.writeHardState(hardState);
    hintedSeqno = hardState.commitSeqno;
  }

  return {
    handle,
    requireFiles,
    close,
    /** The last committed entry that the disk is known to have. */
    get durableSeqno(): number {
      return commitSeqno;
    },
    get hasFailed(): boolean {
      return hasFailed;
    },
  };
}

function isAfter(id: TxId | undefined, seqno: number): boolean {
  return id !== undefined && id.seqno > seqno;
}

function asStorageError(cause: unknown): NodeError {
  if (cause instanceof NodeError) return cause;
  const message = `The ledger cannot be written: ${errorMessage(cause)}. Check the disk, then start again.`;
  return new NodeError("storage-failed", message, { cause });
}
