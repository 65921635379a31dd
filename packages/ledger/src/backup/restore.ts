/**
 * Copies a ledger out of a backup, up to a chosen transaction, so that a node can recover the
 * service from it (docs/spec/ledger.md §11.3).
 */
import type { CryptoSuite } from "@sealane/crypto";
import { errorCode, formatTxId } from "@sealane/wire";
import { asOpenChunk, orderChunks } from "../chunks/chunk-walk.js";
import type { LedgerFile, LedgerSource } from "../chunks/ledger-source.js";
import { SignatureChecker } from "../entry/check-signature.js";
import type { LedgerSecrets } from "../entry/ledger-secrets.js";
import { LedgerError } from "../errors.js";
import { CHUNK_HEADER_BYTES } from "../limits.js";
import { chunkNamed, LEDGER_FOLDER, openChunkName, parseSnapshotName, SNAPSHOTS_FOLDER } from "../names.js";
import { verifyLedger } from "../verify/verify-ledger.js";
import { firstEntries } from "./committed-part.js";
import { type BackupContents, type BackupPlace, filesIn, renamed } from "./place.js";
import { type RestorePlan, signatureBefore } from "./restore-plan.js";
import { readablePart } from "./restore-source.js";
import { hasEntriesOf, isCopy, sharedFile } from "./same-entries.js";

/** A service has far fewer elections in its life. A larger step comes from a damaged entry. */
const VIEWS_AHEAD_MAX = 1_000_000;
/** These codes often mean that the backup is good, and that the user has given an old file. */
const ADVICE: Readonly<Record<string, string>> = {
  "other-service": "Check that the service certificate is the newest one",
  "bad-tag": "That entry is damaged, unless you have given secrets that are older than this backup, or from another",
};
const BAD_SNAPSHOT = "If that snapshot is damaged, move it away, and try again";

export interface RestoreOptions {
  readonly suite: CryptoSuite;
  /** The certificate (PEM) that the service had when it was backed up last. */
  readonly serviceCertificate: string;
  /**
   * A certificate (PEM) that the service must have had at some time. With the secrets, that shows
   * whose ledger it is: nobody else can add a recovery whose secret opens the earlier entries.
   */
  readonly earlierCertificate?: string | undefined;
  /** Checks the encryption of every entry. */
  readonly secrets: LedgerSecrets;
  /** Ends the copying between two files. */
  readonly signal?: AbortSignal;
  /**
   * Accepts a target with files, if the backup has all that is in them. A restore that was killed
   * leaves such files. Default false.
   */
  readonly replacesCopies?: boolean;
  /** Only verifies what it would copy. Without any secret, it checks all but the encryption. */
  readonly dryRun?: boolean;
}

/**
 * Copies a ledger and its snapshots, verifies all of it, and then cuts it at `plan.last`. If only
 * the part that the plan gives up is damaged, it copies and verifies the rest.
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
  // A node that runs may remove the snapshot on which its ledger rests.
  const live: LedgerSource = place;
  if (live.hold) return live.hold((files) => restoreLedger({ files: async () => files }, target, plan, options));
  const { contents, refusal } = await readablePart(place);
  const { last, backedUp, damage } = plan;
  const copy = (source: BackupContents) => copyVerified({ place, contents, source }, target, last.seqno, options);
  try {
    if (refusal !== undefined) throw refusal;
    return await copy(contents);
  } catch (error) {
    // The whole backup is tried first, because only its end knows the newest service certificate.
    const isDamage = error instanceof LedgerError && error.code !== "committed" && error.code !== "other-service";
    const givesUp = last.seqno < backedUp.seqno || damage !== undefined;
    const viewsAhead = backedUp.view - last.view;
    if (!isDamage || !givesUp || viewsAhead < 0 || viewsAhead > VIEWS_AHEAD_MAX) throw error;
    return copy(await upTo(contents, last.seqno)).catch((cause: unknown) => {
      if (!(cause instanceof LedgerError) || cause.code !== "other-service") throw cause;
      const advice = `Give the certificate that the service had at entry ${last.seqno}`;
      throw new LedgerError(cause.code, `${error.message}. ${advice}`, { cause });
    });
  }
}

/** The entries up to `last`, and the snapshots that they prove. It reads no later entry. */
async function upTo({ ledger, snapshots }: BackupContents, last: number): Promise<BackupContents> {
  const chunks = orderChunks(await ledger.files()).filter(({ first }) => first <= last);
  const files = chunks.map(({ file }) => file);
  const final = chunks.at(-1);
  if (final !== undefined) {
    const { file } = await firstEntries({ ...final, last: undefined, file: asOpenChunk(final.file) }, last);
    files[files.length - 1] = renamed(file, openChunkName(final.first));
  }
  const proven = (await snapshots.files()).filter(({ name }) => (parseSnapshotName(name)?.evidenceSeqno ?? 0) <= last);
  return { ledger: { files: async () => files }, snapshots: { files: async () => proven } };
}

interface Origin {
  readonly place: Pick<BackupPlace, "files">;
  /** All that the place has. */
  readonly contents: BackupContents;
  /** The part of it to copy. */
  readonly source: BackupContents;
}

async function copyVerified(
  { place, contents, source }: Origin,
  target: BackupPlace,
  last: number,
  options: RestoreOptions,
): Promise<readonly string[]> {
  if (options.dryRun === true) return verifyAll(source, options);
  const found = await target.files();
  if (found.length > 0) {
    if (options.replacesCopies !== true) throw occupied("the directory already has a ledger");
    if ((await sharedFile(found, await place.files())) !== undefined)
      throw occupied("the directory is the backup itself, or shares files with it");
    await checkCopies(found, contents);
    await verifyAll(source, options); // The copies stay unless the backup is good.
    for (const { name } of found) await target.remove(name);
  }
  try {
    await copyAll(source, target, options.signal);
    const copied = { ledger: filesIn(target, LEDGER_FOLDER), snapshots: filesIn(target, SNAPSHOTS_FOLDER) };
    const services = await verifyAll(copied, options);
    await cut(target, last);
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
    const name = file.name.startsWith(LEDGER_FOLDER) ? chunkNamed(file.name.slice(LEDGER_FOLDER.length)) : undefined;
    if (name !== undefined && file.size <= CHUNK_HEADER_BYTES) continue; // It has no entry.
    const chunk = chunks.find(({ first }) => first === name?.first);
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
      await target.write(renamed(file, `${folder}${file.name}`)).catch((error: unknown) => {
        // A backup has removed an old snapshot. The verifier says if it was needed.
        if (source !== snapshots || errorCode(error) !== "ENOENT") throw error;
      });
    }
  }
}

async function verifyAll(
  { ledger, snapshots }: BackupContents,
  { suite, secrets, serviceCertificate, earlierCertificate, dryRun }: RestoreOptions,
): Promise<readonly string[]> {
  const hasSecrets = dryRun !== true || secrets.list().length > 0;
  const result = await verifyLedger(ledger, { suite, serviceCertificate, snapshots, ...(hasSecrets && { secrets }) });
  if (result.ok) {
    const checker = new SignatureChecker(suite);
    const ids = result.serviceCertificates.map((pem) => checker.keyOf(pem).id);
    if (earlierCertificate === undefined || ids.includes(checker.keyOf(earlierCertificate).id))
      return result.serviceCertificates;
    const what = "the backup cannot be used: its service never had the certificate in the recovery file";
    throw new LedgerError(
      "other-service",
      `${what}. Use the file of this ledger, or give its last service certificate`,
    );
  }
  const { at, code, message } = result;
  const advice = [ADVICE[code] ?? []].flat();
  if (code !== "other-service") {
    const isSnapshot = parseSnapshotName(at.file) !== undefined;
    const good = isSnapshot ? undefined : await signatureBefore(ledger, at.seqno);
    if (isSnapshot) advice.push(BAD_SNAPSHOT);
    if (good !== undefined) advice.push(`To accept the loss of all later entries, restore up to ${formatTxId(good)}`);
  }
  const what = `the backup cannot be used: ${at.file}, entry ${at.seqno}: ${message}`;
  throw new LedgerError(code, [what, ...advice].join(". "));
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
