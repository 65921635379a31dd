/**
 * Adds new entries to a backup that `backUp` has made and verified. It looks only at the end of the
 * ledger and of the backup, so its work does not grow with them. If anything is not as the last
 * step has left it, the step gives up. `backUp` then finds out why.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { concatBytes, equalBytes, formatTxId, hex, type TxId } from "@sealane/wire";
import type { ChunkFile } from "../chunks/chunk-walk.js";
import type { LedgerFile, LedgerSource } from "../chunks/ledger-source.js";
import { SignatureChecker } from "../entry/check-signature.js";
import { LedgerError } from "../errors.js";
import { CHUNK_HEADER_BYTES } from "../limits.js";
import { checkpointName, endName, LEDGER_FOLDER, openChunkName, PREFIX, pieceName } from "../names.js";
import { SnapshotAudit } from "../verify/snapshot-audit.js";
import type { Checkpoint } from "../verify/verification.js";
import { VerifierWalk } from "../verify/verifier-walk.js";
import { checkpointFile, newestCheckpoint } from "./checkpoint-file.js";
import { committedPart, type FixedPart, firstEntries } from "./committed-part.js";
import type { FileStore } from "./file-store.js";
import { chainOf, endOf, isContained, type Piece, piecesIn } from "./pieces.js";

/** Each piece is this much larger than the next, so a tail has about a dozen at most. */
const PIECE_RATIO = 1.5;

/** What one step tells the next one. It can be stored as JSON. */
export interface BackupEnd {
  /** The backup has everything up to this transaction. */
  readonly last: TxId;
  /** The first entry of the chunk that the backup does not have whole yet. */
  readonly first: number;
  /** What the verifier knows after the entries that it has seen. Undefined before entry 1. */
  readonly verified?: Checkpoint | undefined;
  /** The size and the SHA-256 of these entries in that chunk. */
  readonly bytes: number;
  readonly sha256: string;
}

export interface ExtendOptions {
  readonly suite: CryptoSuite;
  /** The certificate (PEM) of the service that must have signed the ledger. */
  readonly serviceCertificate: string;
  /** Lets the process do other work between two parts of a verification. */
  pause(): Promise<void>;
  /** Hears of each step forward, once the backup has it. */
  onReached(end: BackupEnd): Promise<void>;
  /** Hears why a file that the backup no longer needs is still there. */
  onLeftOver(error: unknown): void;
}

export type Store = Pick<FileStore, "list" | "read" | "write" | "remove">;

/** Where the first step continues after a run of `backUp` that has reached `last`. */
export async function endAfterRun(store: Store, last: TxId, suite: CryptoSuite): Promise<BackupEnd> {
  const checkpoint = await newestCheckpoint(await store.list([PREFIX.checkpoint]));
  return chunkStart(suite, last, checkpoint?.seqno === 0 ? undefined : checkpoint);
}

/**
 * @param ledger - It need not have the chunks before `before.first`.
 * @returns false if the ledger or the backup does not continue as `before` says.
 * @throws the errors of the disk and of the store.
 */
export async function extendBackup(
  { ledger, committed }: { readonly ledger: LedgerSource; readonly committed: number },
  store: Store,
  before: BackupEnd,
  options: ExtendOptions,
): Promise<boolean> {
  let pieces: readonly Piece[] = piecesIn(await store.list([LEDGER_FOLDER + PREFIX.tail]));
  if (!(await isAsLeft(store, pieces, before))) return false;
  let end = before;
  try {
    const { chunks, tail } = await committedPart(ledger, committed);
    for (const part of [...chunks, ...(tail === undefined ? [] : [tail])]) {
      if (part.first < end.first || (part === tail && part.last <= end.last.seqno)) continue;
      const bytes = await part.file.read(0, part.file.size);
      const checked = await verifyNew(part, bytes, end, options);
      const { last, verified } = checked;
      let outdated: readonly string[];
      if (part === tail) {
        outdated = await writePiece(store, part, bytes, pieces);
        await store.write(endName(last.seqno), new Uint8Array());
        end = checked;
      } else {
        await writeChecked(store, LEDGER_FOLDER + part.name, bytes);
        await store.write(checkpointName(last.seqno), checkpointFile(verified));
        outdated = [...pieces.map(({ file }) => file.name), ...(end.first > 1 ? [checkpointName(end.first - 1)] : [])];
        [end, pieces] = [chunkStart(options.suite, last, verified), []];
      }
      await options.onReached(end);
      await removeAll(store, outdated).catch(options.onLeftOver);
    }
  } catch (error) {
    if (error instanceof LedgerError) return false;
    throw error;
  }
  if (end.last.seqno > before.last.seqno) await store.remove(endName(before.last.seqno)).catch(options.onLeftOver);
  return end.last.seqno >= committed;
}

function chunkStart(suite: CryptoSuite, last: TxId, verified: Checkpoint | undefined): BackupEnd {
  return { last, first: (verified?.seqno ?? 0) + 1, verified, bytes: 0, sha256: hex(suite.sha256(new Uint8Array())) };
}

/** Another run may have changed the place, or its disk may be gone. */
async function isAsLeft(store: Store, pieces: readonly Piece[], { first, last, bytes }: BackupEnd): Promise<boolean> {
  if (pieces.some((piece) => piece.last > last.seqno)) return false;
  if (last.seqno < first) return (await store.list([checkpointName(last.seqno)])).length > 0;
  const final = chainOf(pieces, first).at(-1);
  return final?.last === last.seqno && (bytes === 0 || endOf(final) === CHUNK_HEADER_BYTES + bytes);
}

/**
 * Verifies the entries of a chunk that no step has seen. A hash shows that the others are still the
 * same, because the step may send them again.
 * @throws {LedgerError}
 */
async function verifyNew(
  part: FixedPart,
  bytes: Uint8Array,
  { first, verified: after, bytes: seenBytes, sha256 }: BackupEnd,
  { suite, serviceCertificate, pause }: ExtendOptions,
): Promise<BackupEnd & { readonly verified: Checkpoint }> {
  const tableOffset = Number(new DataView(bytes.buffer, bytes.byteOffset).getBigUint64(0, true));
  const entries = bytes.subarray(CHUNK_HEADER_BYTES, tableOffset || undefined);
  if (part.first !== first || hex(suite.sha256(entries.subarray(0, seenBytes))) !== sha256)
    throw new LedgerError("corrupt", `${part.name} has changed`);
  // This checks the table of a finished chunk.
  if (tableOffset !== 0) await firstEntries(chunkIn(first, bytes, pause), Number.POSITIVE_INFINITY);

  const options = { suite, serviceCertificate };
  const walk = new VerifierWalk(options, new SnapshotAudit(options), new LastSignatureChecker(suite, part.last));
  if (after !== undefined) walk.resume(after);
  if (entries.length > seenBytes) {
    // The new entries get the form of a chunk of their own.
    const fresh = concatBytes(new Uint8Array(CHUNK_HEADER_BYTES), entries.subarray(seenBytes));
    const chunk = chunkIn((after?.seqno ?? 0) + 1, fresh, pause);
    const { file } = await firstEntries(chunk, part.last);
    await walk.checkChunk({ ...chunk, file }, undefined, false).next();
  }
  walk.handleCommittedEnd();
  const { lastSigned: last, checkpoint: verified } = walk.finish();
  if (last?.seqno !== part.last || verified === undefined)
    throw new LedgerError("bad-chunk-end", `${part.name} does not end with the signature ${last && formatTxId(last)}`);
  return { last, first, verified, bytes: entries.length, sha256: hex(suite.sha256(entries)) };
}

function chunkIn(first: number, bytes: Uint8Array, pause: ExtendOptions["pause"]): ChunkFile {
  const name = openChunkName(first);
  const read: LedgerFile["read"] = (offset, length) => pause().then(() => bytes.subarray(offset, offset + length));
  return { name, first, last: undefined, committed: false, file: { name, size: bytes.length, read } };
}

/**
 * The last signature covers every byte before it, the earlier signatures too. Each lone write has
 * one, and verifying them all would take a fifth as long as the writes did.
 */
class LastSignatureChecker extends SignatureChecker {
  readonly #last: number;

  constructor(suite: CryptoSuite, last: number) {
    super(suite);
    this.#last = last;
  }

  override check(...given: Parameters<SignatureChecker["check"]>): void {
    if (given[1].seqno === this.#last) super.check(...given);
  }
}

/**
 * The new piece takes in those before it that are not much larger.
 * @returns the names of the pieces that are no longer needed.
 */
async function writePiece(
  store: Store,
  { first, last }: FixedPart,
  bytes: Uint8Array,
  pieces: readonly Piece[],
): Promise<string[]> {
  const chain = chainOf(pieces, first);
  let offset = endOf(chain.at(-1));
  for (const earlier of chain.toReversed()) {
    if (earlier.file.size > PIECE_RATIO * (bytes.length - offset)) break;
    offset = earlier.offset;
  }
  const piece = { first, last, offset };
  await writeChecked(store, pieceName(piece), bytes.subarray(offset));
  return pieces
    .filter((each) => each.first < first || isContained(each, [piece, ...pieces]))
    .map(({ file }) => file.name);
}

/** @throws {LedgerError} unless the store gives the same bytes back. */
export async function writeChecked(store: Store, name: string, bytes: Uint8Array): Promise<void> {
  // Unlike bare bytes, a file may be written by several runs at once.
  await store.write(name, chunkIn(1, bytes, async () => {}).file);
  const stored = await store.read(name, bytes.length + 1);
  if (stored === undefined || !equalBytes(stored, bytes))
    throw new LedgerError("corrupt", `the backup has other bytes in ${name} than were sent`);
}

async function removeAll(store: Store, names: readonly string[]): Promise<void> {
  for (const name of names) await store.remove(name);
}
