/**
 * Copies a ledger out of a backup, up to a chosen transaction, so that a node can recover the
 * service from it (docs/spec/ledger.md §11.3).
 */
import type { CryptoSuite } from "@sealane/crypto";
import { formatTxId, type TxId } from "@sealane/wire";
import { openChunkName, parseChunkName } from "../chunks/chunk-name.js";
import { type ChunkFile, entriesFrom, orderChunks } from "../chunks/chunk-walk.js";
import type { LedgerFile } from "../chunks/ledger-source.js";
import { readFrame } from "../entry/entry-frame.js";
import { isSignatureEntry } from "../entry/is-signature-entry.js";
import type { LedgerSecrets } from "../entry/ledger-secrets.js";
import { LedgerError } from "../errors.js";
import { CHUNK_HEADER_BYTES } from "../limits.js";
import { parseSnapshotName, type SnapshotName } from "../snapshot/snapshot-name.js";
import { verifyLedger } from "../verify/verify-ledger.js";
import { firstEntries } from "./committed-part.js";
import {
  type BackupContents,
  type BackupPlace,
  filesIn,
  LEDGER_FOLDER,
  readNames,
  renamed,
  SNAPSHOTS_FOLDER,
} from "./place.js";
import { restoreSource } from "./restore-source.js";
import { hasEntriesOf, isCopy, sharedFile } from "./same-entries.js";

export interface RestorePlan {
  /** The last entry to restore. A ledger can only end with a signature. */
  readonly last: TxId;
  /** The last entry in the backup. What comes after `last` is lost. */
  readonly backedUp: TxId;
  /** If the chosen transaction is lost too: the first signature that keeps it. */
  readonly keeps?: TxId;
  /** Set if the backup lacks the entries before this one. A snapshot has their result. */
  readonly startsAt?: number;
}

/**
 * Finds where a restored ledger will end. Nothing after `to` is kept, except for a signature that
 * follows directly.
 * @param to - Default: the end of the backup.
 * @throws {LedgerError} `not-found` if the backup is empty, or if `to` is not in it; `no-snapshot`
 * if the backup does not start with entry 1, and has no state from before `to`; `gap`.
 * @example
 * const { last, backedUp } = await planRestore(place, parseTxId("2.57"));
 */
export async function planRestore(place: Pick<BackupPlace, "files">, to?: TxId): Promise<RestorePlan> {
  const names = readNames((await place.files()).map(({ name }) => name));
  const chunks = orderChunks(await (await restoreSource(place)).ledger.files());
  const plan = await endOf(chunks, to);
  const start = chunks[0]?.first ?? 1;
  const isBase = ({ seqno, evidenceSeqno }: SnapshotName): boolean =>
    seqno >= start - 1 && evidenceSeqno <= plan.last.seqno;
  for (const [index, { name, first }] of chunks.entries()) {
    const before = chunks[index - 1]?.last ?? first - 1;
    if (before < first - 1 && first <= plan.last.seqno)
      throw new LedgerError("gap", `the backup lacks the entries ${before + 1} to ${first - 1}, before ${name}`);
  }
  if (start === 1) return plan;
  if (names.snapshots.some(isBase)) return { ...plan, startsAt: start };
  throw new LedgerError(
    "no-snapshot",
    `the backup starts with entry ${start}, and no snapshot has the state up to ${formatTxId(plan.last)}. Choose a later transaction`,
  );
}

async function endOf(chunks: readonly ChunkFile[], to: TxId | undefined): Promise<RestorePlan> {
  const final = chunks.at(-1);
  if (final === undefined) throw new LedgerError("not-found", "there is no backup in this place");
  const end = await signaturesAround(final, Number.MAX_SAFE_INTEGER);
  const backedUp = end.before;
  if (backedUp === undefined) throw new LedgerError("bad-chunk-end", `${final.name} has no signature`);
  if (to === undefined) return { last: backedUp, backedUp };

  const older = chunks.filter(({ first }) => first <= to.seqno);
  let keeps: TxId | undefined;
  for (const chunk of older.reverse()) {
    const { at, before, after } = await signaturesAround(chunk, to.seqno);
    if (chunk === older[0] && at?.view !== to.view)
      throw new LedgerError(
        "not-found",
        `transaction ${formatTxId(to)} is not in the backup, which ends with ${formatTxId(backedUp)}`,
      );
    keeps ??= after;
    if (after?.seqno === to.seqno + 1) return { last: after, backedUp };
    if (before === undefined) continue;
    return { last: before, backedUp, ...(before.seqno < to.seqno && keeps !== undefined && { keeps }) };
  }
  throw new LedgerError(
    "not-found",
    `the backup has no signature before ${formatTxId(to)}. Choose a later transaction`,
  );
}

/** Finds the entry at a seqno, the last signature up to there, and the first one after it. */
async function signaturesAround(
  chunk: ChunkFile,
  seqno: number,
): Promise<{ readonly at?: TxId; readonly before?: TxId; readonly after?: TxId }> {
  let at: TxId | undefined;
  let before: TxId | undefined;
  for await (const { bytes } of entriesFrom({ files: async () => [chunk.file] }, chunk.first)) {
    const { view, seqno: found } = readFrame(bytes);
    const txId = { view, seqno: found };
    if (found === seqno) at = txId;
    if (!isSignatureEntry(bytes)) continue;
    if (found > seqno) return { ...(at && { at }), ...(before && { before }), after: txId };
    before = txId;
  }
  return { ...(at && { at }), ...(before && { before }) };
}

export interface RestoreOptions {
  readonly suite: CryptoSuite;
  /** The certificate (PEM) that the service had when it was backed up last. */
  readonly serviceCertificate: string;
  /** Checks the encryption of every entry. */
  readonly secrets: LedgerSecrets;
  /** Ends the copying between two files. */
  readonly signal?: AbortSignal;
  /**
   * Accepts a target with files, if the backup has all that is in them. A restore that was killed
   * leaves such files. Default false.
   */
  readonly replacesCopies?: boolean;
}

/**
 * Copies a ledger and its snapshots, verifies all of it, and then cuts it at `plan.last`.
 * @param place - A backup, or the directory of a node.
 * @param target - The directory of a node, without a ledger. If something fails, it is empty again.
 * @returns the certificates (PEM) of all service identities in the backup, oldest first.
 * @throws {LedgerError} `committed` if the target has a ledger, or the errors of `verifyLedger`.
 */
export async function restoreLedger(
  place: Pick<BackupPlace, "files">,
  target: BackupPlace,
  plan: RestorePlan,
  options: RestoreOptions,
): Promise<readonly string[]> {
  const source = await restoreSource(place);
  const found = await target.files();
  if (found.length > 0) {
    if (options.replacesCopies !== true) throw occupied("the directory already has a ledger");
    if ((await sharedFile(found, await place.files())) !== undefined)
      throw occupied("the directory is the backup itself, or shares files with it");
    await checkCopies(found, source);
    await verifyAll(source, options); // The copies stay unless the backup is good.
    for (const { name } of found) await target.remove(name);
  }
  try {
    await copyAll(source, target, options.signal);
    const copied = { ledger: filesIn(target, LEDGER_FOLDER), snapshots: filesIn(target, SNAPSHOTS_FOLDER) };
    const services = await verifyAll(copied, options);
    await cut(target, plan.last.seqno);
    return services;
  } catch (error) {
    for (const { name } of await target.files()) await target.remove(name);
    throw error;
  }
}

/** @throws {LedgerError} `committed` unless the source has all that is in these files. */
async function checkCopies(found: readonly LedgerFile[], source: BackupContents): Promise<void> {
  const chunks = orderChunks(await source.ledger.files());
  const snapshots = await source.snapshots.files();
  for (const file of found) {
    const name = file.name.startsWith(LEDGER_FOLDER)
      ? parseChunkName(file.name.slice(LEDGER_FOLDER.length))
      : undefined;
    if (typeof name === "object" && file.size <= CHUNK_HEADER_BYTES) continue; // It has no entry.
    const chunk = chunks.find(({ first }) => typeof name === "object" && first === name.first);
    if (chunk !== undefined && (await hasEntriesOf(chunk.file, file))) continue;
    const snapshot = snapshots.find((each) => `${SNAPSHOTS_FOLDER}${each.name}` === file.name);
    if (snapshot !== undefined && (await isCopy(snapshot, file))) continue;
    throw occupied(`the directory already has a ledger, and the backup lacks what is in ${file.name}`);
  }
}

function occupied(what: string): LedgerError {
  return new LedgerError("committed", `${what}. Choose an empty directory`);
}

async function copyAll(
  { ledger, snapshots }: BackupContents,
  target: BackupPlace,
  signal: AbortSignal | undefined,
): Promise<void> {
  for (const [folder, source] of [[SNAPSHOTS_FOLDER, snapshots] as const, [LEDGER_FOLDER, ledger] as const]) {
    for (const file of await source.files()) {
      signal?.throwIfAborted();
      await target.write(renamed(file, `${folder}${file.name}`));
    }
  }
}

async function verifyAll(
  { ledger, snapshots }: BackupContents,
  { suite, secrets, serviceCertificate }: RestoreOptions,
): Promise<readonly string[]> {
  const result = await verifyLedger(ledger, { suite, secrets, serviceCertificate, snapshots });
  if (result.ok) return result.serviceCertificates;
  const { at, code, message } = result;
  throw new LedgerError(code, `the backup cannot be used: ${at.file}, entry ${at.seqno}: ${message}`);
}

/** Removes everything after the entry `last`. */
async function cut(target: BackupPlace, last: number): Promise<void> {
  const chunks = orderChunks(await filesIn(target, LEDGER_FOLDER).files());
  for (const [index, chunk] of chunks.entries()) {
    // The name of a chunk has its last entry only if the chunk is committed.
    const isFollowed = (chunks[index + 1]?.first ?? Number.POSITIVE_INFINITY) <= last;
    if (isFollowed || (chunk.last !== undefined && chunk.last <= last)) continue;
    if (chunk.first <= last) {
      const { file } = await firstEntries(chunk, last);
      await target.write(renamed(file, `${LEDGER_FOLDER}${openChunkName(chunk.first)}`));
      if (chunk.last === undefined) continue;
    }
    await target.remove(`${LEDGER_FOLDER}${chunk.name}`);
  }
  for (const { name } of await filesIn(target, SNAPSHOTS_FOLDER).files()) {
    // The entry that proves a snapshot must be in the ledger.
    if ((parseSnapshotName(name)?.evidenceSeqno ?? 0) > last) await target.remove(`${SNAPSHOTS_FOLDER}${name}`);
  }
}
