/**
 * Which nodes take part: new configurations, records of peers, and the removal of nodes
 * (docs/spec/consensus.md §10 and §11).
 */
import { type NodeId, type Seqno, seqno, type View } from "@sealane/wire";
import type { Entry } from "./interface.js";
import { ascending } from "./log/configurations.js";
import type { ReplicaState } from "./replica-state.js";

export class Membership<E extends Entry> {
  readonly #state: ReplicaState<E>;
  /** Nodes that get entries although no configuration has them yet. */
  #learners: readonly NodeId[] = [];

  constructor(state: ReplicaState<E>) {
    this.#state = state;
  }

  /** Whether `entry` can follow the log as an entry of this view. */
  isNext(entry: E, view: View): boolean {
    return entry.seqno === this.#state.log.lastSeqno + 1 && entry.view === view && entry.configuration?.length !== 0;
  }

  /**
   * Appends an entry. Its configuration counts at once. The primary contacts a new node before the
   * entry is in the log, so the first message to that node ends just before the entry.
   */
  append(entry: E): void {
    const { log, gate } = this.#state;
    if (entry.configuration !== undefined && log.configurations.add(entry.seqno, entry.configuration))
      this.refreshPeers();
    log.append(entry);
    gate.appended();
    if (log.lastCommittableSeqno === entry.seqno && log.configurations.next !== undefined)
      this.#state.noteSignature(log.lastCommittable);
  }

  /** Commits all entries up to `to` (docs/spec/consensus.md §8.10). */
  commit(to: Seqno): void {
    const { log, outputs } = this.#state;
    const { configurationDropped, retired, spares } = log.commit(to);
    outputs.push({ type: "commit", seqno: to });
    if (configurationDropped) {
      this.#state.noteCommit();
      this.refreshPeers();
      this.askForCleanup();
    }
    if (retired.length > 0) this.#retire(retired);
    if (spares.includes(log.id) && !log.configurations.includes(log.id)) this.#standAside();
  }

  /** Learners that left the list keep their record only if they are voters now. */
  setLearners(nodes: readonly NodeId[]): void {
    const { log, peers } = this.#state;
    const needed = new Set([...nodes, ...log.configurations.nodes, ...log.removedNodes.removed]);
    const gone = this.#learners.filter((node) => !needed.has(node) && peers.delete(node));
    this.#learners = nodes;
    if (gone.length > 0) this.#reportPeers();
    this.refreshPeers();
  }

  /** Makes a record for each new node. Removed nodes keep theirs (docs/spec/consensus.md §10.3). */
  refreshPeers(): void {
    const { id, log, peers, role, nowMs } = this.#state;
    const wanted = ascending([...log.configurations.nodes, ...this.#learners]);
    const added = wanted.filter((node) => node !== id && peers.get(node) === undefined);
    if (added.length === 0) return;
    const { lastSeqno } = log;
    const records = added.map((node) => [node, peers.add(node, lastSeqno, nowMs)] as const);
    this.#reportPeers();
    if (role !== "primary") return;
    // The new node refuses this heartbeat and says where its log ends. Then it gets what it lacks.
    for (const [node, peer] of records) {
      this.#state.sender.windowOf(peer)?.probe(lastSeqno, lastSeqno);
      this.#state.sendAppendEntries(node, peer, seqno(lastSeqno + 1));
    }
  }

  /** Asks the owner for the second entry of each removal (docs/spec/consensus.md §11.3). */
  askForCleanup(): void {
    const { log, outputs, role } = this.#state;
    const nodes = log.removedNodes.unmarked.filter((node) => !log.configurations.includes(node));
    if (role === "primary" && nodes.length > 0) outputs.push({ type: "cleanup-retired", nodes });
  }

  /**
   * Forgets nodes whose second entry is committed (docs/spec/consensus.md §11.4). A node in an
   * active configuration keeps its record. Without one, it would count in quorums but get no
   * messages. A correct log never retires such a node.
   */
  #retire(nodes: readonly NodeId[]): void {
    const { id, log, peers } = this.#state;
    if (this.#state.options.tellRetired) this.#tellRetired(nodes);
    const gone = nodes.filter((node) => !log.configurations.includes(node) && peers.delete(node));
    if (gone.length > 0) this.#reportPeers();
    // This node comes last, so that it cannot choose one of the others as its successor.
    if (nodes.includes(id) && this.#state.isRetiredCommitted) this.#leave();
  }

  /** Sends the nodes one more message, with the commit that retires them. */
  #tellRetired(nodes: readonly NodeId[]): void {
    if (this.#state.role !== "primary") return;
    for (const node of nodes) {
      const peer = this.#state.peers.get(node);
      if (peer !== undefined) this.#state.sendAppendEntries(node, peer);
    }
  }

  /**
   * Ends this node's part. It still answers messages, but never campaigns again
   * (docs/spec/consensus.md §11.5).
   */
  #leave(): void {
    const state = this.#state;
    this.#proposeSuccessor();
    state.becomeRetired();
  }

  /** This node is a learner from now on. So it no longer leads, and never campaigns. */
  #standAside(): void {
    if (this.#state.role !== "primary") return;
    this.#proposeSuccessor();
    this.#state.becomeBackup();
  }

  /** Names a successor, and leads until that node is elected (docs/spec/consensus.md §9.9). */
  nominate(): void {
    // A lease lets this primary answer reads because its peers have promised not to elect another.
    if (this.#state.lease === undefined) this.#proposeSuccessor();
  }

  #proposeSuccessor(): void {
    const state = this.#state;
    const successor = state.role === "primary" ? this.#successor() : undefined;
    if (successor !== undefined) state.send(successor, { type: "propose-request-vote", view: state.view });
  }

  /**
   * Chooses the peer that holds the most entries. Among equals it prefers the newest configuration,
   * then the lowest id.
   */
  #successor(): NodeId | undefined {
    let best: { readonly node: NodeId; readonly matchSeqno: Seqno; readonly configuration: Seqno } | undefined;
    for (const [node, { matchSeqno }] of this.#state.peers) {
      if (this.#learners.includes(node)) continue; // it could not campaign
      const configuration = this.#state.log.configurations.newestSeqnoOf(node);
      const better =
        best === undefined ||
        matchSeqno > best.matchSeqno ||
        (matchSeqno === best.matchSeqno && configuration > best.configuration);
      if (better) best = { node, matchSeqno, configuration };
    }
    return best?.node;
  }

  #reportPeers(): void {
    this.#state.outputs.push({ type: "peers", nodes: this.#state.peers.ids });
  }
}
