/**
 * One node without its sockets, files and clock. It holds all keys, and connects the log, the
 * channels to other nodes, and the clients' requests. Inputs and outputs are data.
 *
 * After each turn of its loop the host hands in `flush`. Then it carries out all outputs in order.
 */

import type { FrameVerdict } from "@sealane/channel";
import type { LedgerEntry } from "@sealane/ledger/append";
import { type NodeId, type Seqno, seqno, type TxId, utf8 } from "@sealane/wire";
import type { NodeState, UpgradeState } from "@sealane/wire/api";
import { FRAME_CHANNEL, type FrameType } from "@sealane/wire/messages";
import { issuerKeysChange } from "../app/jwt.js";
import type { NodeEvent } from "../base/events.js";
import { type Answering, NO_CLIENT } from "../base/request.js";
import type { Vitals } from "../base/vitals.js";
import { genesisOf } from "./features/governance/genesis.js";
import { Inquiry, peersOf } from "./features/membership/inquiry.js";
import { JoinedNodes } from "./features/membership/joined-nodes.js";
import { nodeState, type Replication } from "./features/membership/node-state.js";
import { Replacements } from "./features/membership/replacements.js";
import { Releases } from "./features/upgrades/releases.js";
import type { Input } from "./input.js";
import { EntryReads } from "./log/entry-reads.js";
import type { LogOutput } from "./log/log-output.js";
import { ReplicatedLog } from "./log/replicated-log.js";
import type { Role } from "./log/standing.js";
import type { Output } from "./output.js";
import { Frames } from "./peers/frames.js";
import { MessageSender } from "./peers/message-sender.js";
import { Payloads } from "./peers/payloads.js";
import { Peers } from "./peers/peers.js";
import { ClientRequests } from "./requests/dispatch.js";
import { Promises } from "./requests/promises.js";
import { Sessions } from "./requests/sessions.js";
import type { CoreConfig } from "./state/config.js";
import { isTakingPart, nodeInfos, SINGLE, serviceInfo } from "./state/tables.js";

export class NodeCore {
  readonly #config: CoreConfig;
  readonly #log: ReplicatedLog;
  readonly #peers: Peers;
  readonly #joined: JoinedNodes;
  readonly #replacements: Replacements;
  readonly #releases: Releases;
  readonly #promises: Promises;
  readonly #requests: ClientRequests;
  readonly #sessions: Sessions;
  readonly #inquiry: Inquiry;
  readonly #startedMs: number;
  /** The node is ready once this entry is committed. */
  readonly #readyFrom: Seqno;
  readonly #outputs: Output[] = [];
  readonly #entryReads = new EntryReads();
  readonly #sender: MessageSender;
  readonly #frames: Frames;
  /** Whether the last event about the clock said that it is wrong. */
  #saidWrongClock = false;
  /** Undefined when nobody observes the node. */
  readonly #observe: ((event: NodeEvent) => void) | undefined;

  constructor(config: CoreConfig, nowMs: number) {
    const { start, suite } = config;
    this.#config = config;
    this.#startedMs = nowMs;
    this.#log = new ReplicatedLog(config, nowMs);
    this.#peers = new Peers(config, this.#log);
    this.#joined = new JoinedNodes(this.#log);
    this.#replacements = new Replacements(config, this.#log);
    this.#releases = new Releases(config, this.#log);
    this.#inquiry = new Inquiry(config.id, config.timing.electionTimeoutMs, "nodes" in start ? start.nodes : []);
    this.#requests = new ClientRequests(
      config,
      { log: this.#log, peers: this.#peers, entryReads: this.#entryReads, releases: this.#releases },
      (at) => this.state(at),
    );
    this.#promises = new Promises(this.#log.replica, (body, answer, atMs) =>
      this.#requests.askPrimary("PUT", "/node/promise", body, answer, atMs),
    );
    this.#sessions = new Sessions(this.#requests);
    this.#observe = config.observe ? (event) => this.#outputs.push({ type: "event", event }) : undefined;
    this.#sender = new MessageSender({
      replica: this.#log.replica,
      payloads: new Payloads(suite, this.#log.state.ledger),
      peers: this.#peers,
      entryReads: this.#entryReads,
      transmit: (output) => this.#outputs.push(output),
      observe: this.#observe,
    });
    this.#frames = new Frames(suite, {
      peers: this.#peers,
      log: this.#log,
      joined: this.#joined,
      requests: this.#requests,
      observe: this.#observe,
    });
    if (start.type === "new") this.#log.append(genesisOf(config, start, this.#log.store), nowMs);
    this.#readyFrom = start.type === "recover" ? this.#log.lastTxId.seqno : seqno(1);
    this.#updatePeers(nowMs);
    this.#inquiry.handlePrimary(this.#log.replica.primary !== undefined, nowMs);
    if (start.type !== "new") this.#peers.initiateAll(nowMs);
    this.#settle(nowMs);
  }

  handle(input: Input, nowMs: number): void {
    switch (input.type) {
      case "tick":
        this.#log.handleTick(nowMs);
        this.#peers.handleTick(nowMs);
        this.#requests.handleTick(nowMs);
        if (!this.isRetired && this.#inquiry.takeDue(nowMs)) this.#inquire(nowMs);
        this.#replaceSilent(nowMs);
        this.#followReleases(nowMs);
        break;
      case "flush":
        this.#followReleases(nowMs);
        this.#promises.handleFlush(nowMs);
        this.#sessions.handleFlush(nowMs);
        this.#requests.handleFlush(nowMs);
        this.#log.handleFlush(nowMs);
        break;
      case "leave":
        this.#log.isLeaving = true;
        break;
      case "stop":
        this.#requests.handleEnd();
        this.#settle(nowMs);
        this.#sessions.handleEnd();
        break;
      case "clock":
        this.#log.timeOfDay.set(input.wallMs, nowMs);
        break;
      case "clock-compared":
        this.#compareClock(input.aheadMs, nowMs);
        break;
      case "disk":
        this.#log.disk = input.state;
        break;
      case "request":
        this.#requests.handleRequest(input.request, nowMs);
        break;
      case "gone":
        this.#requests.handleGone(input.id);
        break;
      case "session-opened":
      case "session-message":
      case "session-blocked":
      case "session-closed":
        this.#sessions.handle(input, nowMs);
        break;
      case "persisted":
        this.#log.handlePersisted(input.token, nowMs);
        break;
      case "bound":
        this.#releases.handleBound(input.formats);
        break;
      case "issuer-keys":
        this.#recordKeys(input, nowMs);
        break;
      case "issuer-fetched":
        this.#requests.issuers.handleFetched(input.issuer, input.problem);
        break;
      case "moved":
        for (const { id, nodeAddress } of input.nodes) this.#peers.handleMoved(id, nodeAddress, false);
        break;
      case "network":
        this.#handleNetwork(input, nowMs);
        break;
      case "snapshot-stored":
        this.#log.snapshots.handleStored(input.seqno, input.failure);
        break;
      case "entries":
        this.#entryReads.handleEntries(input.id, input.entries, nowMs, input.firstHeld);
        break;
      default:
        input satisfies never;
    }
    this.#settle(nowMs);
  }

  /**
   * Takes a frame from the network. An invalid frame has no effect. Only events and counters show
   * it.
   * @param from - The node that the frame claims to come from. Only a tag or a signature proves it.
   * @param payload - Borrowed for the call.
   * @param stranger - The remote address, if nothing shows yet that the connection belongs to
   * `from` (`Frame.stranger` of the transport).
   * @returns what the frame proves about the connection on which it came.
   * @throws FaultError `primary-fault`. The host must stop this node.
   */
  handleFrame(from: NodeId, frameType: FrameType, payload: Uint8Array, nowMs: number, stranger?: string): FrameVerdict {
    if (!this.#peers.has(from) && !this.#admits(from, frameType, nowMs)) return "unproven";
    const verdict = this.#frames.handleFrame(from, frameType, payload, nowMs, stranger);
    this.#settle(nowMs);
    return verdict;
  }

  /** @returns the next output. The last one of a turn is `wait`. */
  pollOutput(): Output {
    return this.#outputs.shift() ?? this.#sessions.pollOutput() ?? { type: "wait", untilMs: this.#waitUntilMs };
  }

  /**
   * With `fetchesKeys`, the host calls this after each turn.
   * @returns an issuer whose keys the host must fetch now. It then hands in `issuer-fetched`.
   */
  pollWantedIssuer(): string | undefined {
    return this.#requests.issuers.pollWanted();
  }

  /** Whether this node works on a call of the session with this number. */
  isBusy(session: number): boolean {
    return this.#sessions.isBusy(session);
  }

  get role(): Role {
    return this.#log.standing.role;
  }

  /** The live state of the replica, for tests and measurements. */
  get replication(): Replication {
    return this.#log.replica;
  }

  /** Entries of the log that no `append` output has named yet, for tests. */
  get pendingAppends(): readonly LedgerEntry[] {
    return this.#log.pendingAppends;
  }

  /** @deprecated Use `pendingAppends`. */
  get unstored(): readonly LedgerEntry[] {
    return this.pendingAppends;
  }

  /**
   * Whether this node counts for majorities, or is ready to do so as a spare. Its configuration
   * must be committed: until then the service still needs a majority of the nodes before it. When
   * this node recovers a service, the first transaction of the recovery must be committed.
   */
  get isReady(): boolean {
    const { replica, standing } = this.#log;
    const hasPlace = replica.configurations[0]?.nodes.includes(this.#config.id) === true || standing.isSpare;
    return hasPlace && replica.commitSeqno >= this.#readyFrom;
  }

  /** The first entry under the service's current identity: 1, or that of the last recovery. */
  get serviceSince(): Seqno {
    return this.#log.store.read("committed").map(serviceInfo).versionOf(SINGLE)?.seqno ?? seqno(0);
  }

  /** Whether members have signed for the node with this id, and have not removed it. */
  isOnRecord(id: string): boolean {
    const status = this.#log.store.read("latest").map(nodeInfos).get(id)?.status;
    return status === "Trusted" || status === "Pending";
  }

  /**
   * Decides who may fetch a snapshot.
   * @param certificate - DER. TLS has proven its key.
   * @returns undefined if this client may not.
   */
  snapshotSender(certificate: Uint8Array | undefined): "node" | "anybody" | undefined {
    const id = this.#requests.idOf(certificate);
    if (id !== undefined && this.isOnRecord(id)) return "node";
    return typeof this.#config.app.inspect === "function" ? undefined : "anybody";
  }

  /** Whether this node was removed from its service. It can never take part again. */
  get isRetired(): boolean {
    return this.#log.standing.isRetired;
  }

  /** Which releases the nodes run. Only the primary knows those of others. */
  get upgrade(): UpgradeState {
    return this.#releases.state();
  }

  get vitals(): Vitals {
    const { behind, queue, timeOfDay } = this.#log;
    const queues = [queue, this.#sessions.queue, ...this.#requests.queues];
    return { queues, behind, clockAheadMs: timeOfDay.aheadOfOthersMs };
  }

  state(nowMs: number): NodeState {
    const state = nodeState(this.#config.id, this.#log, this.#peers.states(nowMs), nowMs - this.#startedMs);
    return { ...state, nodes: this.#requests.withJoiners(state.nodes) };
  }

  get #waitUntilMs(): number {
    const membershipMs = Math.min(this.#inquiry.dueMs, this.#releases.waitUntilMs);
    return Math.min(
      this.#log.waitUntilMs,
      this.#peers.waitUntilMs,
      this.#requests.waitUntilMs,
      this.#sessions.waitUntilMs,
      this.isRetired ? Number.POSITIVE_INFINITY : membershipMs,
    );
  }

  /**
   * Whether to open a channel to a node that has no record here. While this node knows no primary,
   * that node may be the primary (decision 0016).
   */
  #admits(from: NodeId, frameType: FrameType, nowMs: number): boolean {
    const { replica, store } = this.#log;
    if (frameType !== FRAME_CHANNEL || from === this.#config.id) return false;
    if (this.isRetired || replica.primary !== undefined) return false;
    return store.read("latest").map(nodeInfos).get(from) === undefined && this.#peers.admit(from, nowMs);
  }

  /**
   * Carries out the outputs of all parts until none is left. Each part may cause outputs of others.
   */
  #settle(nowMs: number): void {
    this.#takePeerOutputs();
    for (let moved = true; moved; ) {
      moved = false;
      for (let output = this.#log.pollOutput(); output; output = this.#log.pollOutput()) {
        moved = true;
        this.#handleLogOutput(output, nowMs);
        this.#takePeerOutputs();
      }
      for (let output = this.#requests.pollOutput(); output; output = this.#requests.pollOutput()) {
        moved = true;
        if (output.type === "respond") {
          this.#observe?.({ type: "answered", id: output.id, status: output.status, atMs: nowMs });
        }
        if (output.type === "respond" && output.id < NO_CLIENT) this.#sessions.handleAnswer(output, nowMs);
        else this.#outputs.push(output);
      }
      for (let output = this.#entryReads.pollOutput(); output; output = this.#entryReads.pollOutput())
        this.#outputs.push(output);
      for (let output = this.#releases.pollOutput(); output; output = this.#releases.pollOutput()) {
        if (output.type === "bind") this.#outputs.push(output);
        else this.#observe?.({ ...output, atMs: nowMs });
      }
    }
  }

  /**
   * Call this right after anything that may have sealed a record. The last message of a key
   * exchange must leave before any record that is sealed with the new keys.
   */
  #takePeerOutputs(): void {
    for (let output = this.#peers.pollOutput(); output; output = this.#peers.pollOutput()) {
      if (output.type === "sealed-header") this.#sender.sendSealed(output.to, output.header, output.trailer);
      else this.#outputs.push(output);
    }
  }

  #handleLogOutput(output: LogOutput, nowMs: number): void {
    const { replica } = this.#log;
    this.#requests.handleLogOutput(output);
    switch (output.type) {
      case "append":
      case "truncate":
      case "secrets":
      case "persist":
      case "certificate":
      case "snapshot-piece":
      case "snapshot-dropped":
        this.#outputs.push(output);
        break;
      case "commit":
        this.#outputs.push(output);
        this.#observe?.({
          type: "commit",
          txId: { view: replica.viewAt(output.seqno), seqno: output.seqno },
          atMs: nowMs,
        });
        break;
      case "snapshot-proven":
        this.#proveSnapshot(output.seqno, output.evidence, nowMs);
        break;
      case "send":
        // This message begins a new view, so the answers of this view go first.
        if (output.message.type === "propose-request-vote") {
          this.#requests.sendReplies(nowMs);
          this.#takePeerOutputs();
        }
        this.#sender.send(output.to, output.message, nowMs);
        break;
      case "role":
        this.#inquiry.handlePrimary(replica.primary !== undefined, nowMs);
        if (this.isRetired) this.#retire(nowMs);
        this.#observe?.({ type: "role", role: this.role, view: replica.view, atMs: nowMs });
        break;
      case "membership":
        this.#updatePeers(nowMs);
        break;
      case "transfer":
      case "migration":
      case "application-failed":
      case "snapshot-failed":
        this.#observe?.({ ...output, atMs: nowMs });
        break;
      case "view-refused":
        this.#observe?.({ type: "rejected", peer: output.from, code: "view-too-far", atMs: nowMs });
        break;
      case "misfit":
        this.#observe?.({ type: "rejected", peer: output.from, code: output.code, atMs: nowMs });
        break;
      case "rolled-back":
      case "read-ready":
      case "read-refused":
        break; // only the requests need them
      default:
        output satisfies never;
    }
  }

  /** The host keeps a snapshot only with a receipt for the snapshot's evidence. */
  #proveSnapshot(at: Seqno, evidence: TxId, nowMs: number): void {
    this.#requests.askReceipt(evidence, nowMs, (receipt) => {
      if (receipt === undefined) this.#log.snapshots.handleNoReceipt(at);
      else this.#outputs.push({ type: "snapshot-committed", seqno: at, evidence: evidence.seqno, receipt });
    });
  }

  #compareClock(aheadMs: number | undefined, nowMs: number): void {
    const { timeOfDay } = this.#log;
    timeOfDay.aheadOfOthersMs = aheadMs;
    if (aheadMs === undefined || timeOfDay.isWrong === this.#saidWrongClock) return;
    this.#saidWrongClock = timeOfDay.isWrong;
    this.#observe?.({ type: "clock", aheadMs, atMs: nowMs });
  }

  /** Only the primary writes. Its host brings the keys again and again. */
  #recordKeys({ issuer, keys }: Extract<Input, { type: "issuer-keys" }>, nowMs: number): void {
    if (this.role !== "primary" || this.#log.refusesWrites) return;
    const writeSet = issuerKeysChange(this.#log.store, issuer, keys);
    if (writeSet.length > 0) this.#log.append(writeSet, nowMs);
  }

  /** Tells the primary which release this node runs. As primary, upgrades the service. */
  #followReleases(nowMs: number): void {
    if (this.isRetired) return;
    this.#releases.handleTurn(nowMs);
    const report = this.#releases.takeReport(nowMs);
    if (report === undefined) return;
    const handleAnswer: Answering = (answer) => this.#releases.handleAnswer(answer);
    this.#requests.askPrimary("PUT", "/node/release", utf8(JSON.stringify(report)), handleAnswer, nowMs);
  }

  #replaceSilent(nowMs: number): void {
    const replaced = this.#replacements.handleTick(nowMs);
    if (replaced !== undefined) this.#observe?.({ ...replaced, atMs: nowMs });
  }

  #inquire(nowMs: number): void {
    const by = this.#inquiry.takeDoubt();
    if (by.length > 0) this.#observe?.({ type: "removal-unconfirmed", by, atMs: nowMs });
    const { nodes } = this.#log.state;
    const own = this.#config.id;
    // Somebody else may have the key of a node that was removed.
    const ignored = new Set([own, ...nodes.flatMap(({ id, retiredCommitted }) => (retiredCommitted ? [id] : []))]);
    const others = [...nodes, ...this.#inquiry.told].filter((node) => !ignored.has(node.id) && isTakingPart(node));
    const addresses = [...new Set(others.map(({ apiAddress }) => apiAddress))];
    if (addresses.length > 0) this.#outputs.push({ type: "inquire", addresses });
  }

  #handleNetwork({ from, nodes }: Extract<Input, { type: "network" }>, nowMs: number): void {
    const { replica, state } = this.#log;
    // Once there is a primary, this node's own log is newer than the answer.
    if (this.isRetired || replica.primary !== undefined) return;
    this.#inquiry.handleNetwork(from, nodes);
    const recorded = state.nodes.find(({ id }) => id === this.#config.id)?.status;
    if (this.#inquiry.wasRemoved(replica.activeNodes, recorded)) {
      this.#log.handleRemoved();
      this.#observe?.({ type: "role", role: "none", view: replica.view, atMs: nowMs });
      this.#retire(nowMs);
    } else this.#updatePeers(nowMs);
  }

  /** This node was removed from its service. Its clients get an answer, and its channels close. */
  #retire(nowMs: number): void {
    this.#requests.handleEnd();
    this.#updatePeers(nowMs);
  }

  #updatePeers(nowMs: number): void {
    this.#log.followLearners(nowMs);
    const peers = this.isRetired ? [] : peersOf(this.#log.state.nodes, this.#inquiry.told);
    this.#peers.update(peers, nowMs);
  }
}
