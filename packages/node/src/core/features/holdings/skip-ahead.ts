/**
 * Decides that a backup is so far behind that a snapshot is the faster way (docs/spec/node.md §9).
 * It judges by the pace at which the node gains, so it needs to know neither the line nor the disk.
 * The host carries the bytes, and the primary keeps sending entries meanwhile.
 */
import { type Seqno, seqno } from "@sealane/wire";
import type { Holdings } from "../../log/holdings.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { patienceOf } from "../../state/config.js";

/** The pace is measured for this many heartbeats. */
const PACE_HEARTBEATS = 10;
/** A node that would be level within this many `patienceMs` needs no snapshot. */
const LEVEL_PATIENCES = 2;
/** Applying this many entries takes longer than a restart, so such a node measures nothing. */
const FAR_ENTRIES = 50_000;
/** Such a node asks for no entries for this many `patienceMs`. A primary waits for one. */
const QUIET_PATIENCES = 1 / 2;
/** Hardly any entry is smaller. */
const ENTRY_BYTES_MIN = 300;
/** A node that gets no entry for this many `patienceMs` takes a snapshot of any size. */
const STALLED_PATIENCES = 3;
/** The skipped entries are fetched later, so a snapshot adds its size to what the node receives. */
const SNAPSHOT_FRACTION_MAX = 1 / 8;
/** The pause after an attempt doubles from one measurement to this many. */
const PAUSE_PACES_MAX = 64;

/**
 * Fetch a snapshot from one of these nodes. If there is one, stop this core, set the ledger aside,
 * and resume from the snapshot with the same hard state. Otherwise hand in `snapshot-missed`.
 */
export interface SkipAheadOutput {
  readonly type: "skip-ahead";
  readonly apiAddresses: readonly string[];
  /** The oldest snapshot that helps. */
  readonly since: Seqno;
  /** The largest one that helps. It may be `Infinity`. */
  readonly bytesMax: number;
}

/** Where the node stood at one time. */
interface Mark {
  readonly atMs: number;
  readonly lastSeqno: Seqno;
  readonly bytes: number;
  /** How many committed entries it lacked. */
  readonly behind: number;
}

type Wanted = Pick<SkipAheadOutput, "since" | "bytesMax">;
type Parts = Pick<NodeParts<SkipAheadOutput>, "config" | "log" | "machine" | "outputs">;

export class SkipAhead {
  readonly #parts: Parts;
  readonly #holdings: Holdings;
  /** The beginning of the current measurement. */
  #mark: Mark | undefined;
  #isFetching = false;
  /** Since the node was last level. */
  #attempts = 0;
  #restsUntilMs = 0;

  constructor(parts: Parts, holdings: Holdings) {
    this.#parts = parts;
    this.#holdings = holdings;
  }

  /** Heartbeats cause turns, so this needs no tick of its own. */
  handleTurn(nowMs: number): void {
    const { config, log, machine } = this.#parts;
    const { lastSeqno } = log.replica;
    const behind = log.primaryCommit(nowMs) - lastSeqno;
    if (behind <= 0) this.#attempts = 0;
    const mayBegin = this.#holdings.own?.skipsAhead === true && !this.#isFetching && nowMs >= this.#restsUntilMs;
    if (behind <= 0 || !mayBegin || machine.disk !== "ok" || log.standing.isRetired) {
      this.#mark = undefined;
      return;
    }
    const now = { atMs: nowMs, lastSeqno, bytes: log.state.ledger.totalBytes, behind };
    if (behind >= FAR_ENTRIES && this.#attempts === 0) {
      this.#begin(this.#helpful(now, ENTRY_BYTES_MIN));
      if (this.#isFetching) {
        // The entries would compete with the snapshot, and then be set aside.
        log.acknowledgesFromMs = nowMs + QUIET_PATIENCES * patienceOf(config.timing);
        return;
      }
    }
    const before = this.#mark ?? now;
    const isStalled = lastSeqno <= before.lastSeqno;
    const measuredMs = isStalled ? STALLED_PATIENCES * patienceOf(config.timing) : this.#paceMs;
    const isOver = nowMs - before.atMs >= measuredMs;
    this.#mark = isOver ? now : before;
    if (!isOver) return;
    if (isStalled) this.#begin({ since: seqno(lastSeqno + 1), bytesMax: Infinity });
    else if (!this.#isSoonLevel(before, now))
      this.#begin(this.#helpful(now, (now.bytes - before.bytes) / (lastSeqno - before.lastSeqno)));
  }

  handleMissed(nowMs: number): void {
    this.#parts.log.acknowledgesFromMs = 0;
    this.#isFetching = false;
    this.#restsUntilMs = nowMs + Math.min(PAUSE_PACES_MAX, 2 ** this.#attempts) * this.#paceMs;
    this.#attempts += 1;
  }

  #begin(wanted: Wanted | undefined): void {
    const apiAddresses = this.#sources;
    if (wanted === undefined || apiAddresses.length === 0) return;
    this.#isFetching = true;
    this.#parts.outputs.push({ type: "skip-ahead", apiAddresses, ...wanted });
  }

  get #paceMs(): number {
    return PACE_HEARTBEATS * this.#parts.config.timing.heartbeatMs;
  }

  /** The primary has the most to do, so it comes last. */
  get #sources(): readonly string[] {
    const isPrimary = (id: string): number => Number(id === this.#parts.log.replica.primary);
    return [...this.#holdings.others].sort((a, b) => isPrimary(a.id) - isPrimary(b.id)).map((node) => node.apiAddress);
  }

  #isSoonLevel(before: Mark, now: Mark): boolean {
    const gainedPerMs = (before.behind - now.behind) / (now.atMs - before.atMs);
    return now.behind <= gainedPerMs * LEVEL_PATIENCES * patienceOf(this.#parts.config.timing);
  }

  /** @returns what a snapshot must be like to help a node that lacks entries of this size. */
  #helpful(now: Mark, entryBytes: number): Wanted | undefined {
    const { snapshotEvery = Infinity } = this.#parts.config;
    if (now.behind < snapshotEvery || this.#isOnlyHolder(now.atMs)) return undefined;
    return {
      since: seqno(now.lastSeqno + Math.ceil(now.behind / 2)),
      bytesMax: Math.floor(SNAPSHOT_FRACTION_MAX * now.behind * entryBytes),
    };
  }

  /** While its ledger is aside, a node reports less than it has. Members could then remove it. */
  #isOnlyHolder(nowMs: number): boolean {
    const { own, others } = this.#holdings;
    const { nodes } = this.#holdings.state(nowMs);
    return others.every(({ id }) => (nodes.find((node) => node.id === id)?.holds?.first ?? 0) > (own?.first ?? 0));
  }
}
