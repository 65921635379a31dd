/** Finds where a restored ledger will end (docs/spec/ledger.md §11.3). It verifies nothing. */
import { formatTxId, type TxId, WireError } from "@sealane/wire";
import { type ChunkFile, entriesFrom, orderChunks } from "../chunks/chunk-walk.js";
import type { LedgerSource } from "../chunks/ledger-source.js";
import { readFrame } from "../entry/entry-frame.js";
import { isSignatureEntry } from "../entry/is-signature-entry.js";
import { LedgerError } from "../errors.js";
import type { SnapshotName } from "../names.js";
import { type BackupPlace, readNames } from "./place.js";
import { readablePart } from "./restore-source.js";

export interface RestorePlan {
  /** The last entry to restore. A ledger can only end with a signature. */
  readonly last: TxId;
  /** The last entry in the backup. What comes after `last` is lost. */
  readonly backedUp: TxId;
  /** If the chosen transaction is lost too: the first signature that keeps it. */
  readonly keeps?: TxId;
  /** Set if the backup lacks the entries before this one. A snapshot has their result. */
  readonly startsAt?: number;
  /** Set if the end cannot be read, and says why. More than `backedUp` may be lost then. */
  readonly damage?: string;
}

/**
 * Finds where a restored ledger will end. Nothing after `to` is kept, except for a signature that
 * directly follows a transaction.
 * @param to - Default: the end of the backup. Damage after this transaction does no harm.
 * @throws {LedgerError} `not-found` if the backup is empty, or if `to` is not in it; `no-snapshot`
 * if the backup does not start with entry 1, and has no state from before `to`; `gap`.
 * @example
 * const { last, backedUp } = await planRestore(place, parseTxId("2.57"));
 */
export async function planRestore(place: Pick<BackupPlace, "files">, to?: TxId): Promise<RestorePlan> {
  const names = readNames((await place.files()).map(({ name }) => name));
  const { contents, torn, refusal } = await readablePart(place);
  if (to === undefined && refusal !== undefined) throw refusal;
  const chunks = orderChunks(await contents.ledger.files());
  const damage =
    torn === undefined
      ? refusal?.message
      : `${torn} has an unreadable part, as after a power failure or with a bad sector`;
  const plan = { ...(damage !== undefined && { damage }), ...(await endOf(chunks, to)) };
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
  const what = `the backup starts with entry ${start}, and no snapshot has the state up to ${formatTxId(plan.last)}`;
  const advice = to === undefined ? "Put its first files back, or use another backup" : "Choose a later transaction";
  throw new LedgerError("no-snapshot", `${what}. ${advice}`);
}

/** The last signature before an entry. A restore can end there if that entry is damaged. */
export async function signatureBefore(ledger: LedgerSource, seqno: number): Promise<TxId | undefined> {
  for (const chunk of orderChunks(await ledger.files()).toReversed()) {
    const { before } = chunk.first < seqno ? await signaturesAround(chunk, seqno - 1) : {};
    if (before !== undefined) return before;
  }
  return undefined;
}

async function endOf(chunks: readonly ChunkFile[], to: TxId | undefined): Promise<RestorePlan> {
  const final = chunks.at(-1);
  if (final === undefined) throw new LedgerError("not-found", "there is no backup in this place");
  const end = await signaturesAround(final, Number.MAX_SAFE_INTEGER);
  const unsigned =
    end.before === undefined ? new LedgerError("bad-chunk-end", `${final.name} has no signature`) : undefined;
  const damage = end.damage ?? unsigned;
  if (to === undefined && damage !== undefined) throw damage;
  let backedUp = end.before;
  for (const chunk of chunks.toReversed().slice(1))
    backedUp ??= (await signaturesAround(chunk, Number.MAX_SAFE_INTEGER)).before;
  if (backedUp === undefined) throw damage;
  if (to === undefined) return { last: backedUp, backedUp };

  const found = { backedUp, ...(damage && { damage: damage.message }) };
  const older = chunks.filter(({ first }) => first <= to.seqno);
  let keeps: TxId | undefined;
  for (const chunk of older.reverse()) {
    const { at, before, after, damage: met } = await signaturesAround(chunk, to.seqno);
    if (at === undefined && met !== undefined) throw met;
    if (chunk === older[0] && at?.view !== to.view)
      throw new LedgerError(
        "not-found",
        `transaction ${formatTxId(to)} is not in the backup, which ends with ${formatTxId(backedUp)}`,
      );
    keeps ??= after;
    if (after?.seqno === to.seqno + 1 && before?.seqno !== to.seqno) return { ...found, last: after };
    if (before === undefined) continue;
    return { ...found, last: before, ...(before.seqno < to.seqno && keeps !== undefined && { keeps }) };
  }
  throw new LedgerError(
    "not-found",
    `the backup has no signature before ${formatTxId(to)}. Choose a later transaction`,
  );
}

interface Around {
  at?: TxId;
  before?: TxId;
  after?: TxId;
  /** The search has ended early, at bytes that are no entry. */
  damage?: LedgerError;
}

/** Finds the entry at a seqno, the last signature up to there, and the first one after it. */
async function signaturesAround(chunk: ChunkFile, seqno: number): Promise<Around> {
  const around: Around = {};
  try {
    for await (const { bytes } of entriesFrom({ files: async () => [chunk.file] }, chunk.first)) {
      const { view, seqno: found } = readFrame(bytes);
      const txId = { view, seqno: found };
      if (found === seqno) around.at = txId;
      if (!isSignatureEntry(bytes)) continue;
      if (found > seqno) return { ...around, after: txId };
      around.before = txId;
    }
    return around;
  } catch (cause) {
    if (!(cause instanceof LedgerError || cause instanceof WireError)) throw cause;
    const code = cause instanceof LedgerError ? cause.code : "truncated";
    return { ...around, damage: new LedgerError(code, `${chunk.name} is damaged: ${cause.message}`, { cause }) };
  }
}
