/** Decides what a backup still needs from a node, by the names of files alone. */
import { LedgerError } from "../errors.js";
import { checkpointName, endName, SNAPSHOTS_FOLDER, type SnapshotName } from "../names.js";
import { currentTail, type PlaceNames, type Stretch } from "./place.js";

/** What a node has. */
export interface NodeNames<Chunk extends Stretch, Snapshot extends SnapshotName> {
  /** Its committed chunks, oldest first. */
  readonly chunks: readonly Chunk[];
  /** The committed entries of the next chunk. */
  readonly tail: Chunk | undefined;
  /** Its committed snapshots, oldest first. */
  readonly snapshots: readonly Snapshot[];
}

/**
 * @returns What to copy, in this order. After each file, the place holds a whole ledger up to
 * there.
 * @throws {LedgerError} `gap` if the node no longer has the entries that the place needs next;
 * `other-service` if the place has entries that the node's service lost.
 */
export function planBackup<Chunk extends Stretch, Snapshot extends SnapshotName>(
  node: NodeNames<Chunk, Snapshot>,
  place: PlaceNames,
): NodeNames<Chunk, Snapshot> {
  const there = currentTail(place);
  const start = place.chunks[0]?.first ?? there?.first ?? 0;
  const known = new Set(place.chunks.map(({ first, last }) => `${first}-${last}`));
  const chunks: Chunk[] = [];
  /** Where the place continues. `undefined` while it is empty. */
  let next = place.chunks.length > 0 ? (place.chunks.at(-1)?.last ?? 0) + 1 : there?.first;
  const holes = holesIn(place.chunks);
  const ownStart = (node.chunks[0] ?? node.tail)?.first;
  for (const chunk of node.chunks) {
    if (chunk.last < start || known.has(`${chunk.first}-${chunk.last}`)) continue;
    if (holes.some(({ first, last }) => first <= chunk.first && chunk.last <= last)) continue;
    checkFollows(chunk, next, ownStart);
    if (chunk.first <= (chunks.at(-1)?.last ?? 0)) {
      const what = `the ledger of this node has entry ${chunk.first} twice, as if an older copy was put over it`;
      throw new LedgerError("corrupt", `${what}. Back up another node`);
    }
    if (chunk.first < (next ?? 0) || (there?.first === chunk.first && there.last > chunk.last)) throw lost(chunk);
    chunks.push(chunk);
    next = chunk.last + 1;
  }
  let tail = node.tail;
  if (tail !== undefined) {
    checkFollows(tail, next, ownStart);
    const isBehind = tail.first < (next ?? 0) || (there?.first === tail.first && there.last >= tail.last);
    if (isBehind) tail = undefined;
  }
  const last = Math.max(tail?.last ?? 0, (next ?? 1) - 1, there?.last ?? 0);
  const newest = place.snapshots.at(-1)?.seqno ?? 0;
  const ownLast = (node.tail ?? node.chunks.at(-1))?.last ?? 0;
  // If the node ends before the place begins, no entries connect its snapshots with the place.
  if (ownLast + 1 < start) return { chunks, tail, snapshots: [] };
  return {
    chunks,
    tail,
    // Without the entry that proves it, a snapshot would not fit the ledger in the place.
    snapshots: node.snapshots.filter(({ seqno, evidenceSeqno }) => seqno > newest && evidenceSeqno <= last),
  };
}

/** The entries that are missing between stretches. @param stretches - Oldest first. */
export function holesIn(stretches: readonly Stretch[]): Omit<Stretch, "name">[] {
  return stretches.flatMap(({ first }, index) => {
    const next = (stretches[index - 1]?.last ?? first) + 1;
    return next < first ? [{ first: next, last: first - 1 }] : [];
  });
}

/**
 * @param chunks - The node's, oldest first.
 * @returns For each hole of the place, and then for its beginning, the chunks that go there. They
 * are in the order of copying, the newest first.
 */
export function planEarlier<Chunk extends Stretch>(chunks: readonly Chunk[], place: PlaceNames): Chunk[][] {
  const start = (place.chunks[0] ?? currentTail(place))?.first ?? 1;
  return [...holesIn(place.chunks), { first: 1, last: start - 1 }].map((hole) => {
    const earlier: Chunk[] = [];
    for (const chunk of chunks.toReversed())
      if (chunk.first >= hole.first && chunk.last === (earlier.at(-1)?.first ?? hole.last + 1) - 1) earlier.push(chunk);
    return earlier;
  });
}

/**
 * What the place no longer needs after a run.
 * @param snapshotsKept - How many snapshots to keep. If entry 1 is not in the place, the oldest one
 * stays too, because the ledger depends on it.
 */
export function planRemoval(place: PlaceNames, snapshotsKept = Number.POSITIVE_INFINITY): readonly string[] {
  const tail = currentTail(place);
  const isWhole = (place.chunks[0]?.first ?? tail?.first) === 1;
  const old = place.snapshots.slice(isWhole ? 0 : 1, -snapshotsKept || undefined);
  return [
    ...place.tails.filter(({ name }) => name !== tail?.name).map(({ name }) => name),
    ...place.pieces.filter(({ last }) => last <= (place.chunks.at(-1)?.last ?? 0)).map(({ name }) => name),
    ...place.checkpoints.slice(1, -1).map(checkpointName), // the first one says whose backup it is
    ...place.ends.slice(0, -1).map(endName),
    ...(Number.isFinite(snapshotsKept) ? old.map(({ name }) => `${SNAPSHOTS_FOLDER}${name}`) : []),
  ];
}

/** @param ownStart - The first entry of the node. */
function checkFollows({ name, first }: Stretch, next: number | undefined, ownStart: number | undefined): void {
  if (next === undefined || first <= next) return;
  if (first !== ownStart) {
    const what = `the ledger of this node lacks the entries ${next} to ${first - 1}, before ${name}`;
    throw new LedgerError("gap", `${what}. Put their files back, or back up another node`);
  }
  throw new LedgerError(
    "gap",
    `the backup needs entry ${next} next, but the ledger of this node starts with entry ${first}. Back up a node that has all entries since then, or choose a new place`,
  );
}

function lost({ last }: Stretch): LedgerError {
  return new LedgerError(
    "other-service",
    `the backup has entries after ${last} that this service never had, or lost when it was recovered. Keep that backup, and choose a new place`,
  );
}
