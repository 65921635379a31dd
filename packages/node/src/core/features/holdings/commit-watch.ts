/**
 * Finds out on the primary whether a write could commit now (docs/spec/node.md §8). A channel that
 * carries messages does not show that. The node at its end may refuse entries, or not store them.
 */
import type { Replica } from "@sealane/consensus";
import type { NodeId } from "@sealane/wire";
import { SILENT_MS_MAX } from "@sealane/wire/api";

/** The watch remembers at most one signature for each such time. */
const MARK_MS = 250;

type Primary = Pick<Replica, "id" | "peers" | "configurations" | "lastCommittableSeqno" | "durableSeqno">;

/** One watch serves one view. */
export class CommitWatch {
  /** The last signature at some times, oldest first. None is as old as `SILENT_MS_MAX`. */
  #marks: readonly { readonly atMs: number; readonly seqno: number }[] = [];
  /** A node keeps up if it has this signature. */
  #due = 0;

  /**
   * @returns the nodes that do not keep up, of each configuration in which no majority does.
   * Undefined if a write could commit.
   */
  look(replica: Primary, nowMs: number): readonly NodeId[] | undefined {
    const old = this.#marks.filter(({ atMs }) => nowMs - atMs >= SILENT_MS_MAX);
    this.#due = old.at(-1)?.seqno ?? this.#due;
    this.#marks = this.#marks.slice(old.length);
    if (nowMs - (this.#marks.at(-1)?.atMs ?? Number.NEGATIVE_INFINITY) >= MARK_MS)
      this.#marks = [...this.#marks, { atMs: nowMs, seqno: replica.lastCommittableSeqno }];

    const level = replica.peers
      .filter(({ matchSeqno, lastAckMs }) => matchSeqno >= this.#due && nowMs - lastAckMs <= SILENT_MS_MAX)
      .map(({ node }) => node);
    if (replica.durableSeqno >= this.#due) level.push(replica.id);
    const awaited = replica.configurations.flatMap(({ nodes }) => {
      const weak = nodes.filter((node) => !level.includes(node));
      return 2 * weak.length >= nodes.length ? weak : [];
    });
    return awaited.length === 0 ? undefined : [...new Set(awaited)];
  }
}
