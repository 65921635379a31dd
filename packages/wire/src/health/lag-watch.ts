/**
 * Finds the nodes that are late, and whether they gain (docs/spec/node.md §8). The backups of a
 * busy service always lack the newest entries, so the age of an entry decides, and not a number.
 */
import type { NodeId } from "../base/id-schemas.js";
import type { PastState } from "../api/past.js";

export type LateNode = NonNullable<PastState["late"]>[number];

/** A node is late if it lacks an entry that was committed so long ago. */
export const LATE_MS = 2_000;
/** The gain is the mean of about this time. */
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
   * Call this a few times a second at most, because it keeps the looks of `GAIN_MS`.
   * @param committed - The last seqno that the service has committed.
   * @param held - The last seqno that each node has, by its id.
   * @returns undefined if a node lacks entries, and no look is old enough to say since when.
   */
  look(nowMs: number, committed: number, held: ReadonlyMap<NodeId, number>): LateNode[] | undefined {
    const lastOlderThan = (ms: number): number => this.#looks.filter(({ atMs }) => nowMs - atMs >= ms).length - 1;
    const due = this.#looks[lastOlderThan(LATE_MS)]?.committed;
    this.#looks = [...this.#looks.slice(Math.max(0, lastOlderThan(GAIN_MS))), { atMs: nowMs, committed, held }];
    const lacking = [...held].filter(([, seqno]) => seqno < Math.min(committed, due ?? committed));
    if (due === undefined && lacking.length > 0) return undefined;
    return lacking.map(([id, seqno]) => {
      const entries = committed - seqno;
      // A higher number was the guess of a new primary, which had not heard from the node yet.
      const first = this.#looks.find((look) => (look.held.get(id) ?? Infinity) <= seqno && look.atMs < nowMs);
      if (first === undefined) return { id, entries, gainPerSecond: 0 };
      const gained = Math.max(0, first.committed - (first.held.get(id) ?? 0)) - entries;
      // A slow gain or loss is rounded away from 0, which means that nothing changes.
      const perSecond = Math.ceil((1000 * Math.abs(gained)) / (nowMs - first.atMs));
      return { id, entries, gainPerSecond: gained < 0 ? -perSecond : perSecond };
    });
  }
}

/**
 * Says how far a node is, and whether it gains. The text follows the name of the node.
 * @param isSilent - A primary that has never heard from a node counts only its own entries.
 */
export function lagText({ entries, gainPerSecond }: LateNode, isSilent = false): string {
  const lacks = `lacks ${isSilent ? "at least " : ""}${entries} ${entries === 1 ? "entry" : "entries"}`;
  if (isSilent) return lacks;
  if (gainPerSecond === 0) return `${lacks}, and does not gain`;
  return `${lacks}, and ${gainPerSecond > 0 ? "gains" : "loses"} ${Math.abs(gainPerSecond)} a second`;
}
