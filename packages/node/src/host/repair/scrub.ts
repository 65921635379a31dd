/**
 * Reads all files of a node again and again, so that damage is found while good copies exist
 * (docs/spec/node.md §4.5). It only adds to the list of damage. The repairer does the rest.
 *
 * A pass checks the small files and the snapshots, and then the chunks from the newest to the
 * oldest. Its steps are spread over `scrubEveryMs`.
 */
import { join } from "node:path";
import { unlessMissing } from "@sealane/ledger/files";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import { pacer } from "../directory/pace.js";
import { pause } from "../shared/clock.js";
import { ChunkCheck, type Top } from "./chunk-check.js";
import type { RepairedHost, RepairSite } from "./parts.js";
import { checkSnapshots } from "./snapshot-check.js";

/** A pass plans for this part of its time, because the ledger grows meanwhile. */
const PLANNED = 6 / 7;
/** Damage is most likely while a node is down. So a start checks this much without waiting. */
const START_BYTES = 64 * 1024 * 1024;
/** The place goes to the disk at most this often, and when the node stops. */
const SAVE_MS = 60_000;
/** Timers stand still while a machine sleeps. */
const PAUSE_MS_MAX = 3_600_000;
const RETRY_MS = 10_000;
const SCRUB = "check its files for damage";

/**
 * Runs until the host stops, and never fails.
 * @param isRestart - The files are from an earlier process.
 */
export async function scrub(site: RepairSite, host: RepairedHost, top: () => Promise<Top>, isRestart: boolean) {
  const { dataDir, problems, settings } = site;
  const { damage, disk, environment } = dataDir;
  const { state } = damage;
  const { clock } = environment;
  const { stopping: signal } = host;
  const chunks = new ChunkCheck(dataDir, (bytes, at) => host.core.isCommittedEntry(bytes, at));
  const paced = pacer(host.core.housekeeping, signal, clock);
  const parts = { others: [], pause: () => paced(async () => {}), onWrong() {} };
  const nowMs = (): number => Math.max(0, Math.floor(clock.timeOfDayMs()));
  /** A pass has one step for each chunk, and one more. */
  let steps = 1;
  let savedMs = Number.NEGATIVE_INFINITY;
  let early = { bytes: damage.isUnchecked ? Number.POSITIVE_INFINITY : START_BYTES, steps: 0 };
  if (damage.isUnchecked) state.next = 0;

  async function beginPass(last: Top): Promise<number> {
    // A program may always end before a large snapshot is read. It must still reach the chunks.
    Object.assign(state, { next: last.seqno, isPartial: true });
    await host.repairSmallFiles();
    const { bad } = await checkSnapshots(dataDir, host.keyring, last.seqno, paced);
    for (const { seqno } of bad) damage.loseSnapshot(seqno);
    state.isPartial = false;
    return 0;
  }

  /** @returns how many bytes it has read. */
  async function checkChunk(last: Top): Promise<number> {
    const place = await chunks.locate(Math.min(state.next, last.seqno), last);
    if (place === undefined) return endPass();
    const isHeld = place.file !== undefined || place.folder === dataDir.ledgerPath;
    // The repairer tries again, and tells a lasting failure from one that passes.
    const checked = isHeld ? await chunks.check(place, last, parts).catch(() => undefined) : undefined;
    signal.throwIfAborted();
    const isSuspect = checked === undefined ? isHeld : checked.write !== undefined || checked.missing.length > 0;
    if (isSuspect) damage.suspect(place.first, place.last);
    state.next = place.first - 1;
    if (state.next === 0) await endPass();
    return checked?.size ?? 0;
  }

  async function endPass(): Promise<number> {
    state.next = 0;
    if (state.isPartial) return 0;
    state.scrubbedMs = nowMs();
    if (damage.isUnchecked && (await damage.save()))
      await disk.remove(join(dataDir.path, NODE_FILES.damaged)).catch(unlessMissing);
    damage.isUnchecked = false;
    damage.onWork();
    return 0;
  }

  async function step(): Promise<void> {
    await parts.pause();
    const isFirst = state.next === 0 || early.steps === 0;
    if (isFirst) steps = 2 + (await chunks.own.list(1).catch(() => chunks.own.list(Number.POSITIVE_INFINITY))).length;
    const stepMs = Math.ceil((PLANNED * settings.scrubEveryMs) / steps);
    const isEarly = damage.isUnchecked || (isRestart && early.bytes > 0 && early.steps < steps);
    // Somebody may have set the clock back.
    state.dueMs = Math.min(state.dueMs, nowMs() + stepMs);
    if (!isEarly && state.dueMs > nowMs())
      return pause(clock, Math.min(state.dueMs - nowMs(), PAUSE_MS_MAX), signal, false);
    const last = await top();
    const bytes = state.next === 0 ? await beginPass(last) : await checkChunk(last);
    early = { bytes: isEarly ? early.bytes - bytes : 0, steps: early.steps + 1 };
    // A node that was down catches up, but with one pass at most.
    state.dueMs = Math.floor(
      Math.max(Math.min(state.dueMs, nowMs()), nowMs() - PLANNED * settings.scrubEveryMs) + stepMs,
    );
    if (clock.nowMs() - savedMs < SAVE_MS || signal.aborted) return;
    savedMs = clock.nowMs();
    await damage.save();
  }

  while (!signal.aborted) {
    try {
      await step();
      problems.worked(SCRUB);
    } catch (error) {
      if (!signal.aborted) problems.missed(SCRUB, error);
      await pause(clock, RETRY_MS, signal, false).catch(() => {});
    }
  }
}
