/**
 * Copies what is new in a node's ledger to a backup, and verifies what it wrote. The node may run
 * meanwhile, and so may other backups to the same place.
 */

import type { CryptoSuite } from "@sealane/crypto";
import { errorCode, errorMessage, formatTxId, type Seqno, type TxId } from "@sealane/wire";
import { ANY, checkOptions, FLAG, type Known } from "@sealane/wire/internal";
import { orderChunks } from "../chunks/chunk-walk.js";
import { holding, type LedgerFile, type LedgerSource } from "../chunks/ledger-source.js";
import { LedgerError } from "../errors.js";
import { endName, LEDGER_FOLDER, openChunkName, PREFIX, SNAPSHOTS_FOLDER, tailName } from "../names.js";
import { committedSnapshots } from "../snapshot/snapshot-file.js";
import type { Checkpoint, VerifyResult } from "../verify/verification.js";
import { verifyLedger } from "../verify/verify-ledger.js";
import { checkOwner, checkpointFile, damagedCheckpoint, firstCheckpoint, newestCheckpoint } from "./checkpoint-file.js";
import { accepted, committedPart } from "./committed-part.js";
import { copyEarlierChunks } from "./earlier-chunks.js";
import { type BackupPlace, backupContents, currentTail, type PlaceNames, readNames, renamed } from "./place.js";
import { holesIn, planBackup, planEarlier, planRemoval } from "./plan.js";
import { checkIsBackup, checkReaches, checkSameHistory, checkSharesNothing, differingChunks } from "./refusals.js";
import { isCopy } from "./same-entries.js";

/** A run begins again if another run to the same place has removed a file that it was using. */
const ATTEMPTS = 5;
const NODE_IS_BAD = "the ledger of this node is not valid";
const OTHER_CERTIFICATE = "this node does not fit the service certificate, which may be an old one";
const TAKEN =
  "a ledger with another service key has continued this backup, such as a restored copy of this one. Keep that backup. " +
  "Stop one of the two ledgers, and choose a new place if this one is to continue";

/** The files of a node that a backup reads. It needs none of the node's keys. */
export interface BackupSource {
  readonly ledger: LedgerSource;
  readonly snapshots: LedgerSource;
  /** The newest signature that is known to be committed, or 0. Later entries are not copied. */
  readonly committedSeqno: () => Promise<Seqno>;
  /** Set if that signature was on the disk. A ledger that ends before it has then lost entries. */
  readonly isCommitStored?: boolean;
}

export interface BackupOptions {
  readonly suite: CryptoSuite;
  /** The certificate (PEM) of the service that must have signed the ledger. */
  readonly serviceCertificate: string;
  /** How many snapshots to keep, at least 1. Default: all. */
  readonly snapshotsKept?: number;
  /** Checks the node and the place, and changes nothing. The result says what a run would do. */
  readonly dryRun?: boolean;
}

export interface BackedUp {
  /** The names of the files that were written, without checkpoints. */
  readonly written: readonly string[];
  readonly writtenBytes: number;
  /** The backup has everything up to this transaction. `undefined` while nothing is committed. */
  readonly last: TxId | undefined;
  /** Set if the backup lacks the entries before this one, because the node lacks them too. */
  readonly startsAt?: number;
  /** The first entries that the node has lost, if the backup has them. The node is damaged. */
  readonly lostByNode?: { readonly first: number; readonly last: number };
  /** The snapshots that `snapshotsKept` has removed. */
  readonly removed?: readonly string[];
  /** The snapshot that stays in spite of `snapshotsKept`, because it replaces the first entries. */
  readonly spared?: string;
  /** Sentences about the steps that failed, and that the backup does not need. */
  readonly warnings?: readonly string[];
}

const KNOWN: Known<BackupOptions> = { suite: ANY, serviceCertificate: ANY, snapshotsKept: ANY, dryRun: FLAG };

/**
 * Brings a backup up to date. The first run copies everything, and later ones what is new.
 * @throws {LedgerError} `other-service` if the place belongs to another service, `gap` if the node
 * does not have all entries that the place lacks, and the errors of `verifyLedger`, with a message
 * that names the bad file. What was in the place before stays usable. If only a snapshot or an
 * earlier chunk is bad, the run first copies all the rest.
 * @example
 * const { last } = await backUp(source, backupDirectory("/mnt/backup"), { suite, serviceCertificate });
 */
export async function backUp(source: BackupSource, place: BackupPlace, options: BackupOptions): Promise<BackedUp> {
  checkOptions("backUp", options, KNOWN);
  // A busy node removes its snapshots sooner than a long run reaches them.
  return holding(source.snapshots, async (snapshots) => {
    for (let attempt = 1; ; attempt++) {
      try {
        return await runOnce(source, snapshots, place, options);
      } catch (error) {
        if (errorCode(error) !== "ENOENT" || attempt === ATTEMPTS) throw error;
      }
    }
  });
}

async function runOnce(
  source: BackupSource,
  held: LedgerSource,
  place: BackupPlace,
  options: BackupOptions,
): Promise<BackedUp> {
  const run = await prepare(source, held, place, options);
  if (run === undefined) return { written: [], writtenBytes: 0, last: undefined };
  const { failures, lostByNode } = run;
  const warnings: string[] = [];
  const { written, last, now } = await (options.dryRun === true ? predict(run) : copy(run, place, options, warnings));
  for (const { first, last: end } of holesIn(now.chunks)) {
    const what = `it lacks the entries ${first} to ${end}`;
    failures.push(new LedgerError("gap", `${what}. Back up a node that has them, to the same place`));
  }

  // The last good snapshot must not give way to one that has been damaged since it was copied.
  const doomed = new Set(planRemoval(now, options.snapshotsKept).filter((name) => name.startsWith(SNAPSHOTS_FOLDER)));
  if (doomed.size > 0 && failures.length === 0) failures.push(...(await checkStaying(place, doomed, run, options)));

  // While entries are missing, an old snapshot may be the only way to a restore.
  const snapshotsKept = failures.length === 0 ? options.snapshotsKept : undefined;
  const removed: string[] = [];
  for (const name of planRemoval(now, snapshotsKept)) {
    const isAsked = name.startsWith(SNAPSHOTS_FOLDER);
    try {
      if (options.dryRun !== true) await place.remove(name);
      if (isAsked) removed.push(name);
    } catch (cause) {
      const message = `${name} is no longer needed, but cannot be removed: ${errorMessage(cause)}`;
      if (isAsked) failures.push(new LedgerError("storage-failed", message));
      else warnings.push(message);
    }
  }
  const [failure] = failures;
  if (failure !== undefined) {
    const reach = `${options.dryRun === true ? "would reach" : "reaches"} ${last ? formatTxId(last) : "no entry"}`;
    const all = failures.map(({ message }) => message).join(". Also, ");
    throw new LedgerError(failure.code, `the backup ${reach}, but ${all}`);
  }

  const startsAt = (now.chunks[0] ?? currentTail(now))?.first ?? 1;
  const spared = startsAt > 1 && now.snapshots.length > (snapshotsKept ?? Number.POSITIVE_INFINITY) && now.snapshots[0];
  return {
    written: written.map(({ name }) => name),
    writtenBytes: written.reduce((bytes, { size }) => bytes + size, 0),
    last,
    ...(startsAt > 1 && { startsAt }),
    ...(lostByNode && { lostByNode }),
    ...(removed.length > 0 && { removed }),
    ...(spared && { spared: `${SNAPSHOTS_FOLDER}${spared.name}` }),
    ...(warnings.length > 0 && { warnings }),
  };
}

async function checkStaying(
  place: BackupPlace,
  doomed: ReadonlySet<string>,
  { after, newFiles }: Run,
  options: BackupOptions,
): Promise<LedgerError[]> {
  const { ledger, snapshots } = backupContents(place);
  const others = new Set([...doomed, ...newFiles.map(({ name }) => name)]);
  const files = (await snapshots.files()).filter(({ name }) => !others.has(`${SNAPSHOTS_FOLDER}${name}`));
  if (files.length === 0) return [];
  const result = await verify(ledger, { files: async () => files }, after, options);
  if (result.ok) return [];
  return [
    new LedgerError(
      result.code,
      `no snapshot was removed, because ${result.at.file} there is damaged. Remove it, and run the backup again`,
    ),
  ];
}

type Run = NonNullable<Awaited<ReturnType<typeof prepare>>>;

interface Copied {
  readonly written: readonly LedgerFile[];
  readonly last: TxId | undefined;
  /** What the place has afterwards. */
  readonly now: PlaceNames;
}

/**
 * Makes certain that the node continues this very ledger. It writes nothing.
 * @returns undefined if the node has no committed entries.
 */
async function prepare(source: BackupSource, held: LedgerSource, place: BackupPlace, options: BackupOptions) {
  const committed = await source.committedSeqno();
  const due = source.isCommitStored === true ? committed : 0;
  const listed = await source.ledger.files();
  const lastFile = orderChunks(listed).at(-1)?.name;
  const { chunks, tail } = await committedPart({ files: async () => listed }, committed);
  const parts = [...chunks, ...(tail === undefined ? [] : [tail])];
  const ownLast = parts.at(-1)?.last;
  let snapshots = await committedSnapshots(held);
  if (ownLast === undefined) {
    // A node that began with a snapshot may have no entries yet.
    const base = snapshots.at(-1)?.seqno;
    checkReaches(base ?? 0, due, lastFile);
    if (base === undefined) return undefined;
    throw tooEarly(base);
  }
  const files = await place.files();
  const before = await newestCheckpoint(files);
  checkIsBackup(files, before !== undefined);
  await checkSharesNothing(files, await filesOf(snapshots).files());
  const names = readNames(files.map(({ name }) => name));
  const after = before === undefined || before.seqno === 0 ? undefined : before;

  const failures = differingChunks(files, chunks);
  let result: VerifyResult;
  for (;;) {
    const fresh = planBackup({ chunks, tail, snapshots }, names).snapshots;
    result = await verify(filesOf(parts), filesOf(after === undefined ? snapshots : fresh), after, options);
    if (result.ok) break;
    const { at, code, message } = result;
    // A bad snapshot must not keep the entries from being copied, if they can do without it.
    const others = snapshots.filter(({ name }) => name !== at.file);
    const hasBase = after !== undefined || parts[0]?.first === 1 || others.length > 0;
    if (others.length === snapshots.length || code === "other-service" || !hasBase) break;
    failures.push(new LedgerError(code, `the node's ${at.file} is bad, and was not copied: ${message}`));
    snapshots = others;
  }
  if (!result.ok && after !== undefined) {
    // Without the backup's checkpoint, only damage can fail the check.
    acceptedOfNode(await verify(filesOf(parts), filesOf(snapshots), undefined, options));
    await checkCheckpoint(place, after, options);
    accepted(result, "this place has the backup of another ledger, or of another history. Choose a new place");
  }
  const found = acceptedOfNode(result);
  if (before !== undefined) checkOwner(before, found.serviceCertificates, options.suite);
  for (const there of names.tails)
    await checkSameHistory(there, files, parts).catch(async (error: unknown) => {
      await checkPlace(place, backupContents(place).snapshots, after, options); // Damage looks the same.
      throw error;
    });
  // A run on another node may have copied what this node has lost.
  const placeLast = (currentTail(names) ?? names.chunks.at(-1))?.last ?? 0;
  if (placeLast < due) checkReaches(found.lastSigned?.seqno ?? 0, due, lastFile);
  const lostByNode = holesIn(parts)[0] ?? (ownLast < due ? { first: ownLast + 1, last: due } : undefined);

  const plan = planBackup({ chunks, tail, snapshots }, names);
  const ownFirst = parts[0]?.first ?? 1;
  if (ownFirst > 1 && placeLast === 0 && plan.snapshots.length + names.snapshots.length === 0)
    throw tooEarly(ownFirst - 1);
  const newFiles = [
    ...plan.chunks.map((chunk) => renamed(chunk.file, `${LEDGER_FOLDER}${chunk.name}`)),
    ...(plan.tail === undefined ? [] : [renamed(plan.tail.file, tailName(plan.tail))]),
    ...plan.snapshots.map((snapshot) => renamed(snapshot.file, `${SNAPSHOTS_FOLDER}${snapshot.name}`)),
  ];
  const earlier = planEarlier(chunks, names);
  return { files, names, before, after, newFiles, earlier, failures, lostByNode, last: found.lastSigned };
}

/** A snapshot can be restored only with the later entry that records it. */
function tooEarly(snapshot: number): LedgerError {
  const what = `the node begins with a snapshot of entry ${snapshot}, and has too few committed entries after it`;
  const advice = "Back up again when the node has caught up, or back up another node";
  return new LedgerError("gap", `nothing was backed up: ${what}. ${advice}`);
}

async function copy(run: Run, place: BackupPlace, options: BackupOptions, warnings: string[]): Promise<Copied> {
  const { names, before, newFiles, earlier, failures } = run;
  const written = [...newFiles];
  const copyEarlier = (chunks: Run["earlier"][number] = []): Promise<void> =>
    copyEarlierChunks(options.suite, chunks, place, (file) => written.push(file)).catch((error: unknown) => {
      if (!(error instanceof LedgerError)) throw error;
      failures.push(error);
    });
  if (before === undefined) await place.write(checkpointFile(firstCheckpoint(options.serviceCertificate)));
  for (const file of newFiles) await place.write(file);
  // The checkpoint says nothing about a file that the place had lost, and has now got again.
  const after = (run.after?.seqno ?? 0) <= (names.chunks.at(-1)?.last ?? 0) ? run.after : undefined;
  // The beginning may be long, so it comes last, unless the check needs it.
  const needed = after === undefined ? earlier.length : earlier.length - 1;
  for (const chunks of earlier.slice(0, needed)) await copyEarlier(chunks);

  const contents = backupContents(place);
  const isNew = new Set(newFiles.map(({ name }) => name));
  const isChecked = ({ name }: LedgerFile): boolean => after === undefined || isNew.has(`${SNAPSHOTS_FOLDER}${name}`);
  const snapshots = { files: async () => (await contents.snapshots.files()).filter(isChecked) };
  const { lastSigned, checkpoint } = await checkPlace(place, snapshots, after, options);
  if (checkpoint !== undefined)
    await place.write(checkpointFile(checkpoint)).catch((error: unknown) => {
      // Another run has written the same file.
      if (errorCode(error) === "ENOENT") return;
      warnings.push(
        `the next run verifies these entries again, because its progress file was not written: ${errorMessage(error)}`,
      );
    });
  if (lastSigned !== undefined && lastSigned.seqno > Math.max(checkpoint?.seqno ?? 0, ...names.ends)) {
    const end = { name: endName(lastSigned.seqno), size: 0, read: async () => new Uint8Array() };
    await place.write(end).catch((error: unknown) => {
      if (errorCode(error) !== "ENOENT") warnings.push(`the backup has no note of its end: ${errorMessage(error)}`);
    });
  }
  await copyEarlier(earlier[needed]);
  return { written, last: lastSigned, now: readNames((await place.files()).map(({ name }) => name)) };
}

/** @throws {LedgerError} `corrupt` if the entries of the place give another checkpoint. */
async function checkCheckpoint(place: BackupPlace, stored: Checkpoint, options: BackupOptions): Promise<void> {
  const { ledger, snapshots } = backupContents(place);
  const result = await verify(ledger, snapshots, undefined, options);
  const found = result.ok ? result.checkpoint : undefined;
  if (found?.seqno === stored.seqno && !(await isCopy(checkpointFile(found), checkpointFile(stored))))
    throw damagedCheckpoint(stored.seqno);
}

/** @throws {LedgerError} that names the damaged file of the place. */
async function checkPlace(
  place: BackupPlace,
  snapshots: LedgerSource,
  after: Checkpoint | undefined,
  options: BackupOptions,
): Promise<ReturnType<typeof accepted>> {
  const result = await verify(backupContents(place).ledger, snapshots, after, options);
  // Advice to remove files would destroy the only backup of the other ledger.
  if (!result.ok && result.code === "other-service") throw new LedgerError(result.code, TAKEN);
  if (!result.ok && result.code === "gap" && !result.at.file)
    return accepted(result, "the backup lacks entries. Back up a node that has them, or choose a new place");
  // The verifier knows a tail by the name of an open chunk.
  const tail = result.ok ? undefined : currentTail(readNames((await place.files()).map(({ name }) => name)));
  if (result.ok || tail === undefined || result.at.file !== openChunkName(tail.first))
    return accepted(result, "the backup is damaged. Remove the file that this names, and run the backup again");
  const advice = `Remove the files that begin with ${LEDGER_FOLDER}${PREFIX.tail}, and run the backup again`;
  return accepted({ ...result, at: { ...result.at, file: tail.name } }, `the backup is damaged. ${advice}`);
}

function predict({ files, newFiles, earlier, last }: Run): Copied {
  const written = [...newFiles, ...earlier.flat().map(({ file, name }) => renamed(file, `${LEDGER_FOLDER}${name}`))];
  return { written, last, now: readNames([...files, ...written].map(({ name }) => name)) };
}

function verify(
  ledger: LedgerSource,
  snapshots: LedgerSource,
  after: Checkpoint | undefined,
  { suite, serviceCertificate }: BackupOptions,
): Promise<VerifyResult> {
  return verifyLedger(ledger, { suite, serviceCertificate, snapshots, ...(after && { after }) });
}

function filesOf(parts: readonly { readonly file: LedgerFile }[]): LedgerSource {
  return { files: async () => parts.map(({ file }) => file) };
}

function acceptedOfNode(result: VerifyResult): ReturnType<typeof accepted> {
  return accepted(result, !result.ok && result.code === "other-service" ? OTHER_CERTIFICATE : NODE_IS_BAD);
}
