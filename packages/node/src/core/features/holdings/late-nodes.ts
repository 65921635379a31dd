/** Keeps the list of late nodes (docs/spec/node.md §8). The backups get it from the primary. */
import type { NodeId } from "@sealane/wire";
import type { PastState } from "@sealane/wire/api";
import { LagWatch } from "@sealane/wire/internal";
import type { Holdings } from "../../log/holdings.js";
import type { ReplicatedLog } from "../../log/replicated-log.js";

/** This needs no timer, because each heartbeat gives the primary a turn. */
const LOOK_MS = 250;

export class LateNodes {
  readonly #id: NodeId;
  readonly #log: ReplicatedLog;
  readonly #known: Holdings;
  #watch = new LagWatch();
  /** The list counts only in this view. */
  #view: number | undefined;
  #lookedMs = Number.NEGATIVE_INFINITY;

  constructor(id: NodeId, log: ReplicatedLog, known: Holdings) {
    this.#id = id;
    this.#log = log;
    this.#known = known;
  }

  /** On a backup: the primary's list. */
  handleList({ late }: PastState): void {
    this.#known.late = late;
  }

  handleTurn(nowMs: number): void {
    const { view, primary, lastSeqno, commitSeqno } = this.#log.replica;
    const current = primary === undefined ? undefined : view;
    if (current !== this.#view) {
      this.#view = current;
      this.#watch = new LagWatch();
      this.#known.late = undefined;
      this.#lookedMs = Number.NEGATIVE_INFINITY;
    }
    if (primary !== this.#id || nowMs < this.#lookedMs + LOOK_MS) return;
    this.#lookedMs = nowMs;
    // The replica also sends to nodes that are retiring.
    const trusted = new Set<string>(this.#known.others.map(({ id }) => id));
    const peers = [...this.#log.behind].filter(([id]) => trusted.has(id));
    const held = new Map(peers.map(([id, entries]) => [id, lastSeqno - entries]));
    this.#known.late = this.#watch.look(nowMs, commitSeqno, held);
  }
}
