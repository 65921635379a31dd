/**
 * Finds the lagging nodes, and whether they are catching up (docs/spec/node.md §8). The backups of
 * a busy service always lack the newest entries, so what counts is the age of the missing entries,
 * and not their number.
 */

import type { PastState } from "../api/past.js";
import type { NodeId } from "../base/id-schemas.js";

export type LateNode = NonNullable<PastState["late"]>[number];

/** A node is lagging if it lacks an entry that was committed this long ago. */
export const LATE_MS = 2_000;
/** The speed at which a node catches up is averaged over about this time. */
const GAIN_MS = 5_000;

interface Look {
  readonly atMs: number;
  readonly committed: number;
  readonly held: ReadonlyMap<NodeId, number>;
}

export class LagWatch {
  /** The oldest comes first. Invariant: at most one is older than `GAIN_MS`. */
  #looks: readonly Look[] = [];

  /**
   * Call this a few times a second at most, because it keeps every sample for `GAIN_MS`.
   * @param committed - The last seqno that the service has committed.
   * @param held - The last seqno that each node has, by its id.
   * @returns undefined if a node lacks entries, and no sample is old enough to say since when.
   */
  look(nowMs: number, committed: number, held: ReadonlyMap<NodeId, number>): LateNode[] | undefined {
    const lastOlderThan = (ms: number): number => this.#looks.filter(({ atMs }) => nowMs - atMs >= ms).length - 1;
    const due = this.#looks[lastOlderThan(LATE_MS)]?.committed;
    this.#looks = [...this.#looks.slice(Math.max(0, lastOlderThan(GAIN_MS))), { atMs: nowMs, committed, held }];
    const lacking = [...held].filter(([, seqno]) => seqno < Math.min(committed, due ?? committed));
    if (due === undefined && lacking.length > 0) return undefined;
    return lacking.map(([id, seqno]) => {
      const entries = committed - seqno;
      // Skip samples in which the node held more than now. They were the guess of a new primary
      // that had not heard from the node yet.
      const first = this.#looks.find((look) => (look.held.get(id) ?? Infinity) <= seqno && look.atMs < nowMs);
      if (first === undefined) return { id, entries, gainPerSecond: 0 };
      const gained = Math.max(0, first.committed - (first.held.get(id) ?? 0)) - entries;
      // Round away from 0, because 0 is reserved for a lag that does not change.
      const perSecond = Math.ceil((1000 * Math.abs(gained)) / (nowMs - first.atMs));
      return { id, entries, gainPerSecond: gained < 0 ? -perSecond : perSecond };
    });
  }
}

/**
 * Says how far a node lags, and whether it is catching up. The text follows the name of the node.
 * @param isSilent - The primary has never heard from the node, so the count is only a lower bound.
 */
export function lagText({ entries, gainPerSecond }: LateNode, isSilent = false): string {
  const lacks = `lacks ${isSilent ? "at least " : ""}${entries} ${entries === 1 ? "entry" : "entries"}`;
  if (isSilent) return lacks;
  if (gainPerSecond === 0) return `${lacks}, and does not catch up`;
  return `${lacks}, and ${gainPerSecond > 0 ? "catches up" : "falls behind"} by ${Math.abs(gainPerSecond)} a second`;
}
