/**
 * Finds out what the ledger of a node that restarts has lost (docs/spec/node.md §4.1). A node with
 * peers notes that as a gap and follows, and docs/spec/consensus.md §9.11 limits its votes.
 */
import type { Gap } from "@sealane/consensus";
import { describeHole, type LedgerEnd } from "@sealane/ledger/internal";
import { formatTxId, seqno, type TxId, view } from "@sealane/wire";
import { FaultError } from "../../base/errors.js";
import { FORMATS_WITH_GAPS, FORMATS_WITH_RECORD } from "./formats.js";
import { type HardState, REPAIR_ADVICE, type Replay } from "./replay.js";

/** Something that was durable or committed is missing. */
export interface Loss {
  /** The last entry that is known to have been there. Its view may be too low. */
  readonly through: TxId;
  /** How the node knows. */
  readonly why: string;
}

type Purpose = "resume" | "recover";

const NO_ENTRY: TxId = { view: view(0), seqno: seqno(0) };

/**
 * @param end - What the scan has said.
 * @param snapshot - A snapshot after the ledger, if no crash can have left it there.
 * @param countsGap - Whether an earlier loss counts too, as far as it is not filled yet.
 */
export function lossIn(
  { hardState: { commitSeqno, durable = NO_ENTRY, gap }, state: { ledger } }: Replay,
  end: LedgerEnd | undefined,
  snapshot: { readonly name: string; readonly seqno: number } | undefined,
  countsGap: boolean,
): Loss | undefined {
  // A damaged header or table has cost no entry that the node knows of. The repair writes it again.
  const hole = end?.type === "hole" && end.through.seqno > end.after ? end : undefined;
  const noted = Math.max(commitSeqno, durable.seqno, (countsGap && gap?.had.seqno) || 0);
  const last = Math.max(noted, hole?.through.seqno ?? 0, snapshot?.seqno ?? 0);
  if (hole === undefined && last <= ledger.lastSeqno) return undefined;
  // All these entries were in one log, in which views never decrease.
  const through = { view: view(Math.max(ledger.lastView, durable.view, hole?.through.view ?? 0)), seqno: seqno(last) };
  if (hole !== undefined) return { through, why: describeHole(hole) };
  const sign = last === snapshot?.seqno ? `${snapshot.name} is newer` : `entry ${last} was durable`;
  return { through, why: `its files end with entry ${ledger.lastSeqno}, but ${sign}` };
}

/**
 * The state of a node that continues without what it has lost. An earlier release would vote, so
 * the state also locks that out.
 * @param loss - Undefined if the end may only be torn.
 */
export function withGap(replay: Replay, loss: Loss | undefined, release: string): HardState {
  const { hardState: before, lastSignatures, restoredState } = replay;
  const durable = lastSignatures.at(-1);
  // A signature that is still here does not count. It may be rolled back, and then be awaited.
  const found = loss !== undefined && loss.through.seqno > restoredState.lastSeqno ? loss.through : NO_ENTRY;
  const had = later(found, before.gap?.had ?? NO_ENTRY);
  const gap: Gap = { view: view(Math.max(restoredState.hardState.view, had.view)), had };
  const isBound = (before.needs?.formats ?? 0) >= FORMATS_WITH_GAPS;
  return {
    ...before,
    // An entry may have become durable before its view did. Nobody has a vote of that view then.
    ...(gap.view > before.view && { view: gap.view, votedFor: undefined }),
    ...(!isBound && { needs: { formats: FORMATS_WITH_GAPS, release } }),
    commitSeqno: restoredState.commitSeqno,
    durable,
    hasPeers: true,
    gap,
  };
}

/**
 * The error of a node that has nobody to ask for what it has lost.
 * @param hasEntries - A snapshot alone cannot be restored.
 */
export function lossError(replay: Replay, { through, why }: Loss, purpose: Purpose, hasEntries: boolean): FaultError {
  const first = replay.state.ledger.lastSeqno + 1;
  const entries = through.seqno > first ? `the entries ${first} to ${through.seqno}` : `entry ${first}`;
  // The record of an earlier release has no checksum.
  const isChecked = (replay.hardState.needs?.formats ?? 0) >= FORMATS_WITH_RECORD;
  const doubt = isChecked
    ? ""
    : ' If "sealane ledger verify" finds the files intact, state.json may be the damaged one.';
  return damagedError(replay, `has lost ${entries}: ${why}${doubt}`, purpose, hasEntries);
}

/** A recovery would drop those entries for good. */
export function doubtError(replay: Replay): FaultError {
  const what = `may have lost confirmed writes after entry ${signedSeqno(replay)}`;
  return damagedError(replay, `${what}, because its end was torn by a power cut, or damaged.`, "recover");
}

function damagedError(replay: Replay, what: string, purpose: Purpose, hasEntries = true): FaultError {
  const other = purpose === "recover" && replay.hardState.hasPeers !== false ? "Recover from another node. " : "";
  const signed = hasEntries ? replay.lastSignatures.at(-1) : undefined;
  const restore = "`sealane ledger recover-secrets`, and then to `sealane restore` with a new --data-dir and --to";
  const accept = signed ? ` To accept the loss, give this directory to ${restore} ${formatTxId(signed)}.` : "";
  const ways = `${other}${REPAIR_ADVICE} If that finds no copy, restore the backup.${accept}`;
  return new FaultError("ledger-damaged", `The ledger of this node ${what} Nothing was changed. ${ways}`);
}

/**
 * What a node says when it continues without the end of its ledger. A bad sector looks like a torn
 * write, so it also speaks of an end that may have lost nothing.
 * @param keptPaths - The files that keep what it has cut.
 */
export function lossText(replay: Replay, end: LedgerEnd, keptPaths: readonly string[]): string {
  const { lastSeqno } = replay.state.ledger;
  const { gap } = replay.hardState;
  const kept = keptPaths.length === 0 ? "" : `, and keeps the rest in ${keptPaths.join(" and ")}`;
  const had = gap !== undefined && gap.had.seqno > lastSeqno ? `It had entry ${gap.had.seqno}` : undefined;
  const known = end.type === "hole" ? describeHole(end) : had;
  const advice = known ? `${known}. Check the disk` : "After a power failure that is normal. Otherwise check the disk";
  const next =
    gap !== undefined
      ? ". The other nodes send it the entries again, and until then its vote counts for less"
      : ", because it may have lost confirmed writes";
  return `it continues after entry ${signedSeqno(replay)}${kept}. ${advice}${next}`;
}

/** A start keeps the entries after the last signature only until the next election. */
function signedSeqno({ lastSignatures }: Replay): number {
  return lastSignatures.at(-1)?.seqno ?? 0;
}

function later(a: TxId, b: TxId): TxId {
  return (a.view - b.view || a.seqno - b.seqno) >= 0 ? a : b;
}
