/**
 * Writes the tiles for what a ledger has committed since the last time (docs/spec/witnesses.md §5).
 *
 * A log always ends with a signature entry, and such an entry holds the root over all leaves before
 * it. So a valid ledger that has the log's last leaf has all of the log. Comparing that one leaf
 * finds every fork, however old.
 */
import type { CryptoSuite } from "@sealane/crypto";
import type { LogCheckpoint } from "@sealane/verify/parts";
import { DIGEST_BYTES, type LogPlace, TileReader, WitnessError } from "@sealane/verify/parts";
import { base64, equalBytes, fromBase64 } from "@sealane/wire";
import type { BackupSource } from "../backup/back-up.js";
import { accepted, committedPart } from "../backup/committed-part.js";
import { entriesFrom } from "../chunks/chunk-walk.js";
import type { LedgerSource } from "../chunks/ledger-source.js";
import { checkEntry, decodeEntry } from "../entry/decode-entry.js";
import { assert, LedgerError } from "../errors.js";
import type { Checkpoint, VerifyOptions } from "../verify/verification.js";
import { verifiedEntries, verifyLedger } from "../verify/verify-ledger.js";
import { outgrownFolders, TileWriter } from "./tile-writer.js";

/** What a publisher must remember. It can be stored as JSON. */
export interface LogProgress {
  readonly size: number;
  /** In base64. */
  readonly root: string;
  /** The last entry of the log, in base64. */
  readonly leaf: string;
  /** The ledger's verifier continues here. */
  readonly verified?: Checkpoint;
}

export interface ExtendOptions {
  readonly suite: CryptoSuite;
  /** The certificate (PEM) of the service that must have signed the ledger. */
  readonly serviceCertificate: string;
  /** The checkpoint in the place, whose signature the caller has verified. */
  readonly published?: LogCheckpoint | undefined;
  /** The result of the last call. */
  readonly progress?: LogProgress | undefined;
}

export interface ExtendedLog {
  readonly size: number;
  readonly root: Uint8Array;
  /** Store it durably before you sign a checkpoint. */
  readonly progress: LogProgress;
  /** Folders in the place that no reader needs any more. */
  readonly outgrown: readonly string[];
}

/** The committed entries `first` to `last`. */
interface Committed extends LedgerSource {
  readonly first: number;
  readonly last: number;
}

/**
 * Writes tiles, but no checkpoint. It may be interrupted at any moment. The node may run meanwhile.
 * @returns undefined while nothing is committed.
 * @throws {WitnessError} `fork` or `cut-off` if the ledger contradicts the log, and `bad-tile`.
 * @throws {LedgerError} `gap` if the ledger begins too late, and the errors of `verifyLedger`.
 */
export async function extendLog(
  source: Omit<BackupSource, "snapshots">,
  place: LogPlace,
  options: ExtendOptions,
): Promise<ExtendedLog | undefined> {
  return extend(await committedEntries(source), place, options);
}

async function extend(ledger: Committed, place: LogPlace, options: ExtendOptions): Promise<ExtendedLog | undefined> {
  const { suite, serviceCertificate, published, progress } = options;
  if (progress !== undefined) await checkHas(ledger, progress.size - 1, fromBase64(progress.leaf), suite);
  if (published !== undefined && published.size > 0) {
    const last = published.size - 1;
    await checkHas(ledger, last, await new TileReader(place, published).entry(last), suite);
    if (published.size === progress?.size && base64(published.root) !== progress.root) throw fork(last);
  }
  if (ledger.last === 0) return undefined;

  const writer = await resume(place, options);
  const oldSize = writer.size;
  const after = progress?.verified !== undefined && progress.verified.seqno < oldSize ? progress.verified : undefined;
  const needed = (after?.seqno ?? 0) + 1;
  if (ledger.first > needed) {
    const what = `the log needs the entries from ${needed} on, but this ledger begins with ${ledger.first}`;
    throw new LedgerError("gap", `${what}. Publish once from a backup that has them`);
  }
  // A tile must never change, so none is written before the whole ledger has proven good.
  const verifying = { suite, serviceCertificate, ...(after && { after }) };
  const { lastSigned, checkpoint: verified = after } = accepted(await verifyLedger(ledger, verifying));
  assert(lastSigned !== undefined, "the service has signed the ledger");
  const size = lastSigned.seqno + 1;
  if (size < oldSize) throw cutOff(lastSigned.seqno, oldSize - 1);
  if (size === oldSize && size === progress?.size)
    return {
      size,
      root: fromBase64(progress.root),
      progress: { ...progress, ...(verified && { verified }) },
      outgrown: [],
    };

  await appendLeaves(writer, ledger, size, verifying);
  const tree = await writer.finish();
  assert(tree.size === size, "committed entries do not change");
  const leaf = base64(await new TileReader(place, tree).entry(size - 1));
  return {
    ...tree,
    progress: { size, root: base64(tree.root), leaf, ...(verified && { verified }) },
    outgrown: outgrownFolders(oldSize, size),
  };
}

/**
 * Writes the tiles of an earlier checkpoint into a place that has lost them.
 * @throws {WitnessError} `fork` if the ledger does not begin with the entries of that checkpoint.
 */
export async function rebuildTiles(
  ledger: LedgerSource,
  place: LogPlace,
  { size, root }: LogCheckpoint,
  suite: CryptoSuite,
): Promise<void> {
  const writer = new TileWriter(place);
  await writer.append(new Uint8Array(DIGEST_BYTES));
  for await (const { seqno, bytes } of entriesFrom(ledger, 1)) {
    if (seqno !== writer.size || seqno >= size) break;
    await writer.append(checkEntry(suite, bytes).leaf);
  }
  if (!equalBytes((await writer.finish()).root, root)) throw fork(size - 1);
}

/** Continues the largest tree that the place has. */
async function resume(place: LogPlace, { published, progress }: ExtendOptions): Promise<TileWriter> {
  if (progress !== undefined && progress.size > (published?.size ?? 0)) {
    try {
      return await TileWriter.resume(place, { size: progress.size, root: fromBase64(progress.root) });
    } catch (error) {
      // The place is new, or an older copy. Its tiles are written again.
      if (!(error instanceof WitnessError)) throw error;
    }
  }
  return published === undefined ? new TileWriter(place) : TileWriter.resume(place, published);
}

async function appendLeaves(
  writer: TileWriter,
  ledger: Committed,
  size: number,
  options: VerifyOptions,
): Promise<void> {
  if (writer.size === 0) await writer.append(new Uint8Array(DIGEST_BYTES)); // docs/spec/ledger.md §6.1
  const walk = verifiedEntries(ledger, options);
  for (;;) {
    const step = await walk.next();
    if (step.done === true) return void accepted(step.value);
    const { seqno, leaf } = step.value.entry;
    if (seqno === writer.size && seqno < size) await writer.append(leaf);
  }
}

/** An entry before the ledger's first needs no check: the verifier continues the tree behind it. */
async function checkHas(ledger: Committed, seqno: number, leaf: Uint8Array, suite: CryptoSuite): Promise<void> {
  if (seqno > ledger.last) throw cutOff(ledger.last, seqno);
  if (seqno < ledger.first) return;
  const { value } = await entriesFrom(ledger, seqno).next();
  if (value === undefined || !equalBytes(decodeEntry(suite, undefined, value.bytes).leaf, leaf)) throw fork(seqno);
}

async function committedEntries({ ledger, committedSeqno }: Omit<BackupSource, "snapshots">): Promise<Committed> {
  const { chunks, tail } = await committedPart(ledger, await committedSeqno());
  const files = [...chunks.map(({ file }) => file), ...(tail === undefined ? [] : [tail.file])];
  return { files: async () => files, first: (chunks[0] ?? tail)?.first ?? 1, last: (tail ?? chunks.at(-1))?.last ?? 0 };
}

function fork(seqno: number): WitnessError {
  return new WitnessError("fork", `the ledger has another history than the log: its entry ${seqno} differs`);
}

function cutOff(last: number, published: number): WitnessError {
  return new WitnessError(
    "cut-off",
    `the committed ledger ends with entry ${last}, but the log with entry ${published}`,
  );
}
