/**
 * Which node holds which part of the ledger (docs/spec/node.md §8). Nodes of different releases
 * read these documents, so they may have fields that this release does not know.
 */
import { documentParser, NodeIdText, type Parser } from "./document.js";
import { NODES_MAX } from "./join.js";
import { boolean, integer, list, nullable, openObject, optional, type TypeOf, text } from "./shape.js";

/** A node reports at most this many missing ranges, and as many repairs. */
export const REPORTED_MAX = 8;
/** The most characters that say what a node has repaired. */
export const REPAIR_CHARS_MAX = 200;
/** A repair counts as recent for this many days. */
export const RECENT_DAYS = 7;
/** A disk with this many recent repairs keeps failing. The alert `SealaneDiskFailing` agrees. */
const FAILING_REPAIRS_MIN = 3;

const Holding = openObject({
  /** The node has every entry from this one on, on its disk or in its archives. */
  first: integer(1),
  /** The first entry on its own disk. */
  firstOnDisk: integer(1),
  /** True while one of its files is damaged, unreadable or missing. */
  damaged: optional(boolean),
  /**
   * The entries that it lacks because of that, oldest first. The list is empty if only a snapshot
   * is damaged. Releases before 0.6.0 repair nothing, and leave it out.
   */
  missing: optional(list(openObject({ first: integer(1), last: integer(1) }), REPORTED_MAX)),
  /** Its latest repairs, oldest first. `what` names a file, and `atMs` counts from 1970. */
  repairs: optional(list(openObject({ what: text(REPAIR_CHARS_MAX), atMs: integer(0) }), REPORTED_MAX)),
  /** When its scrub last finished a pass over all files, in ms since 1970. */
  scrubbedMs: optional(integer(0)),
  /** In a report to the primary: the node asks for a new snapshot, to replace a damaged one. */
  wantsSnapshot: optional(boolean),
  /** True while it may lack entries that it had confirmed, so that its votes count for less. */
  gap: optional(boolean),
});
export type Holding = TypeOf<typeof Holding>;

const PastState = openObject({
  /** The trusted nodes, spares included. */
  nodes: list(
    openObject({
      id: NodeIdText,
      /** What the node said last. Null if it has said nothing, as with releases before 0.4.0. */
      holds: nullable(Holding),
      /** Whether it has said so lately. */
      answers: boolean,
    }),
    NODES_MAX,
  ),
  /**
   * The nodes that lack entries which were committed two seconds ago. It is absent if the primary
   * does not say it, as with releases before 0.5.0 and just after an election.
   */
  late: optional(
    list(
      openObject({
        id: NodeIdText,
        /** How many committed entries it lacks. */
        entries: integer(1),
        /** How much that number has lately shrunk in a second. It is negative if it has grown. */
        gainPerSecond: integer(Number.MIN_SAFE_INTEGER),
      }),
      NODES_MAX,
    ),
  ),
  /** The nodes that writes wait for, as in the state of the primary. */
  waitsFor: optional(list(NodeIdText, NODES_MAX)),
});
export type PastState = TypeOf<typeof PastState>;

export const parseHolding: Parser<Holding> = documentParser("holding of a node", Holding);
export const parsePastState: Parser<PastState> = documentParser("state of the history", PastState);

/**
 * @param without - A node that does not count, because it will leave. Then lagging nodes do not
 * count either, because their ledgers may end before those of the others begin. Nor do damaged
 * nodes.
 * @returns the first entry that a node which answers has. 1 means that the history is complete.
 * Undefined if no such node has said what it holds.
 */
export function firstHeld({ nodes, late = [] }: PastState, without?: string): number | undefined {
  const doubtful = [...late, ...nodes.filter(({ holds }) => holds?.damaged)];
  const absent = without === undefined ? [] : [without, ...doubtful.map(({ id }) => id)];
  const firsts = nodes.flatMap(({ id, holds, answers }) =>
    answers && !absent.includes(id) ? (holds?.first ?? []) : [],
  );
  return firsts.length === 0 ? undefined : Math.min(...firsts);
}

/**
 * Finds the entries that the service would lack without a node. If nobody knows what that node has,
 * it may have all of them.
 * @param committed - The last committed entry. With it, a node is the only holder of all its
 * entries if another node is damaged and none can take its place.
 * @returns undefined if another node that answers has all that this one has.
 */
export function heldOnlyBy(
  past: PastState,
  id: string,
  committed?: number,
): { readonly first: number; readonly last: number } | undefined {
  const node = past.nodes.find((each) => each.id === id);
  const first = node?.holds?.first ?? 1;
  const isOtherDamaged = past.nodes.some((other) => other !== node && other.holds?.damaged);
  const others = firstHeld(past, id) ?? (isOtherDamaged && committed !== undefined ? committed + 1 : undefined);
  return node === undefined || others === undefined || others <= first ? undefined : { first, last: others - 1 };
}

/** Counts the repairs of the last `RECENT_DAYS` days, up to `REPORTED_MAX`. */
export function recentRepairs({ repairs = [] }: Holding, nowMs: number): number {
  return repairs.filter(({ atMs }) => nowMs - atMs < RECENT_DAYS * 86_400_000).length;
}

export function hasFailingDisk(holding: Holding, nowMs: number): boolean {
  return recentRepairs(holding, nowMs) >= FAILING_REPAIRS_MIN;
}
