/**
 * Keeps the lists of the nodes that are late, and of those for which writes wait (docs/spec/node.md
 * §8). The backups get them from the primary.
 */
import type { NodeId } from "@sealane/wire";
import type { PastState } from "@sealane/wire/api";
import { LagWatch } from "@sealane/wire/internal";
import type { Holdings } from "../../log/holdings.js";
import type { ReplicatedLog } from "../../log/replicated-log.js";
import { CommitWatch } from "./commit-watch.js";
import type { LogTroubles } from "./log-troubles.js";

/** This needs no timer, because each heartbeat gives the primary a turn. */
const LOOK_MS = 250;

export class LateNodes {
  readonly #id: NodeId;
  readonly #log: ReplicatedLog;
  readonly #known: Holdings;
  readonly #troubles: LogTroubles;
  #watch = new LagWatch();
  #commits = new CommitWatch();
  /** The list counts only in this view. */
  #view: number | undefined;
  #lookedMs = Number.NEGATIVE_INFINITY;

  constructor(id: NodeId, log: ReplicatedLog, known: Holdings, troubles: LogTroubles) {
    this.#id = id;
    this.#log = log;
    this.#known = known;
    this.#troubles = troubles;
  }

  /** On a backup: the primary's list. */
  handleList({ late, waitsFor }: PastState): void {
    this.#known.late = late;
    this.#known.waitsFor = waitsFor;
  }

  handleTurn(nowMs: number): void {
    const { view, primary, lastSeqno, commitSeqno } = this.#log.replica;
    const current = primary === undefined ? undefined : view;
    if (current !== this.#view) {
      this.#view = current;
      this.#watch = new LagWatch();
      this.#commits = new CommitWatch();
      this.#known.late = undefined;
      this.#known.waitsFor = undefined;
      this.#lookedMs = Number.NEGATIVE_INFINITY;
    }
    if (primary !== this.#id) return;
    const isDue = nowMs >= this.#lookedMs + LOOK_MS;
    // Once a write has committed, the state must no longer say that none can.
    if (isDue || this.#known.waitsFor) this.#known.waitsFor = this.#commits.look(this.#log.replica, nowMs);
    if (!isDue) return;
    this.#lookedMs = nowMs;
    this.#troubles.handlePeers(this.#log.replica.peers);
    // The replica also sends to nodes that are retiring.
    const trusted = new Set<string>(this.#known.others.map(({ id }) => id));
    const peers = [...this.#log.behind].filter(([id]) => trusted.has(id));
    const held = new Map(peers.map(([id, entries]) => [id, lastSeqno - entries]));
    this.#known.late = this.#watch.look(nowMs, commitSeqno, held);
  }
}
