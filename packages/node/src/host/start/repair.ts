/**
 * Repairs what a start needs, before the node has a core (docs/spec/node.md §4.5). Meanwhile the
 * node sends the others what it has, so nodes that are all damaged can repair each other.
 */
import { readArchiveNote } from "@sealane/ledger/files";
import { errorMessage, seqno } from "@sealane/wire";
import { NOTHING_YET } from "../../core/state/restart.js";
import { setChunksAside } from "../directory/aside-chunks.js";
import { entriesText } from "../directory/damage-list.js";
import { type Lack, LackError } from "../directory/lack.js";
import type { Top } from "../repair/chunk-check.js";
import { ChunkRepairs } from "../repair/chunk-repairs.js";
import { lastSignature, lostEndText } from "../repair/last-signature.js";
import { copySnapshot, snapshotsUpTo } from "../repair/snapshot-check.js";
import { pause } from "../shared/clock.js";
import { NodeError } from "../shared/errors.js";
import { type Keyring, opensWith } from "../shared/keyring.js";
import type { Site } from "../start/beginning.js";
import type { OtherNodes } from "./other-nodes.js";

/** A disk that needs more repairs than this for one start does not keep what it is given. */
const ATTEMPTS_MAX = 32;
/** The pause between two rounds of questions doubles from the first value to the second, in ms. */
const PAUSE_MS_MIN = 125;
const PAUSE_MS_MAX = 2_000;
const START = "take part in its service yet";

export interface StartingNode {
  readonly site: Site;
  readonly keyring: Keyring;
  /** Undefined if it is alone. */
  readonly nodes: OtherNodes | undefined;
  /** Hears that the start has to wait for them. */
  onWait(): void;
}

/**
 * @param read - Reads the files of the node. With `continues`, it throws a `LackError` only if it
 * cannot do otherwise.
 * @throws what `read` throws, and the refusal of a lack that nobody can repair.
 */
export async function readRepaired<T>(
  { site, keyring, nodes, onWait }: StartingNode,
  first: Lack,
  read: (continues: boolean) => Promise<T>,
): Promise<T> {
  const { dataDir, settings, problems, signal, keys } = site;
  // The repair of a start must not fail for this note. The node reports it when it runs.
  const { folders = [] } = (await readArchiveNote(dataDir.ledgerPath, dataDir.disk).catch(() => undefined)) ?? {};
  const archives = [...(settings.archives ?? []), ...folders];
  const opens = opensWith(settings.suite, keyring);
  const sources = () => nodes?.sources ?? [];
  const repairs = new ChunkRepairs({
    dataDir,
    problems,
    signal,
    owner: keys.id,
    archives,
    isOwn: opens,
    nodes: sources,
  });
  let hasLeftCheckpoint = false;
  let hasReadAgain = false;

  /** @returns false if nothing has changed, and the start should continue all the same. */
  async function overcome(lack: Lack): Promise<boolean> {
    const { from, through, snapshotSince, refusal } = lack;
    const top = await lastSignature(
      { dataDir, own: repairs.chunks.own, others: repairs.begin(), opens },
      await dataDir.findHardState(),
    );
    const { ownSeqno = top.seqno } = top;
    if (lack.isDoubt && ownSeqno === top.seqno) return true;
    const first = Math.max(1, Math.min(from, ownSeqno));
    const front = snapshotSince === undefined ? undefined : from;
    for (let ranges = [{ first, last: top.seqno }], pauseMs = PAUSE_MS_MIN; ; pauseMs *= 2) {
      // A snapshot is less than the whole history.
      if (front === 1 && (await takeSnapshot(snapshotSince ?? 1, through))) return true;
      const { count } = repairs;
      repairs.begin();
      await repairs.repair(ranges, top, front);
      const lostEnd = lostEndText(top, dataDir.damage.state.missing);
      if (lostEnd !== undefined) throw new NodeError("fault", `The ledger of this node has lost entries: ${lostEnd}.`);
      if (repairs.count > count || lack.isDoubt) return true;
      ranges = dataDir.damage.state.missing
        .filter((range) => range.last >= first && range.first <= top.seqno)
        .map((range) => ({ first: range.first, last: Math.min(range.last, top.seqno) }));
      const needed = ranges.filter((range) => range.first <= through).at(-1)?.last;
      if (refusal === undefined) {
        // A vote with a gap would not help before all voters are there, so waiting costs nothing.
        const mayHeal = lack.cuts === true && top.hash !== undefined && ranges.length > 0;
        if (!mayHeal || nodes === undefined || (await nodes.areOfNoHelp(repairs.silent))) return false;
      } else {
        if (needed !== undefined && (await takeSnapshot(needed, through))) return true;
        if (nodes !== undefined && (await dropUnsigned(top, needed))) return true;
        // Damage may have come after the scan of the ledger's end. Then the next scan finds it.
        if (nodes !== undefined && needed === undefined && !hasReadAgain) {
          hasReadAgain = true;
          return true;
        }
        if (nodes === undefined || needed === undefined) throw refusalFor(refusal, ranges);
      }
      const what = `it needs ${entriesText(ranges)}, which its disk has lost, and no node that answers has a good copy`;
      await wait(`${what}. Start the other nodes, or start this one with --archive and a backup`, pauseMs);
    }
  }

  /** Makes the start begin with a snapshot at `since` or later. */
  async function takeSnapshot(since: number, through: number): Promise<boolean> {
    const [own] = hasLeftCheckpoint ? [] : await snapshotsUpTo(dataDir, through);
    const found =
      (own !== undefined && own.seqno >= since && own.seqno > dataDir.damage.state.lostSnapshot ? own : undefined) ??
      (await copySnapshot(dataDir, keyring, archives, { first: since, last: through })) ??
      (await nodes?.fetchSnapshot(since));
    if (found === undefined) return false;
    if (found.seqno > through) await setChunksAside(dataDir, (chunk) => chunk.first <= found.seqno);
    hasLeftCheckpoint = true;
    site.pages?.discardFrom(0);
    return true;
  }

  /**
   * No signature of this node vouches for the chunks at its end, so nothing can be checked there.
   * It continues before them with a gap, and the primary sends them again.
   */
  async function dropUnsigned(top: Top, needed: number | undefined): Promise<boolean> {
    const chunks = await repairs.chunks.own.list(Number.POSITIVE_INFINITY);
    const isLost = top.hash === undefined && needed === top.seqno;
    const leaving = chunks.find(({ first, last }) => (isLost ? last === top.seqno : first > top.seqno + 1));
    if (leaving === undefined || top.hash !== undefined) return false;
    // From this, the next start learns what is gone.
    const record = (await dataDir.findHardState()) ?? NOTHING_YET;
    const had = Math.max(record.commitSeqno, top.seqno, (chunks.at(-1)?.first ?? 1) - 1);
    await dataDir.writeHardState({ ...record, commitSeqno: seqno(had) });
    for (const { first } of chunks.filter((chunk) => chunk.first >= leaving.first).toReversed())
      await setChunksAside(dataDir, (chunk) => chunk.first === first);
    return true;
  }

  async function replaceRecord({ refusal }: Lack): Promise<boolean> {
    for (let pauseMs = PAUSE_MS_MIN; ; pauseMs *= 2) {
      const awaited = await nodes?.replaceRecord();
      if (awaited === undefined) throw refusal;
      if (awaited.length === 0) return true;
      const what =
        "it has lost both copies of state.json, and must hear from every other voter for whom it may have voted";
      await wait(`${what}. Start or remove the node at ${awaited.join(" and ")}`, pauseMs);
    }
  }

  function refusalFor(refusal: NodeError, ranges: Parameters<typeof entriesText>[0]): NodeError {
    const silent = [...repairs.silent].map(([name, error]) => ` ${name} cannot be used: ${errorMessage(error)}.`);
    const lost = ranges.length > 0 ? ` No good copy of ${entriesText(ranges)} was found.` : "";
    return new NodeError(refusal.code, `${refusal.message}${lost}${silent.join("")}`, { cause: refusal.cause });
  }

  async function wait(why: string, pauseMs: number): Promise<void> {
    problems.failed(START, new Error(why));
    onWait();
    await pause(dataDir.environment.clock, Math.min(pauseMs, PAUSE_MS_MAX), signal);
  }

  for (let lack = first, attempts = 1; ; attempts++) {
    const hasChanged = attempts < ATTEMPTS_MAX && (await (lack.isOfRecord ? replaceRecord(lack) : overcome(lack)));
    if (!hasChanged && lack.refusal !== undefined) throw lack.refusal;
    if (hasChanged && (!lack.isDoubt || repairs.count > 0)) await dataDir.damage.save();
    try {
      const files = await read(!hasChanged);
      problems.worked(START);
      return files;
    } catch (error) {
      if (!(error instanceof LackError)) throw error;
      ({ lack } = error);
    }
  }
}
