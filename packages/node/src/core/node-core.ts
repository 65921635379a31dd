/**
 * One node without its sockets, files and clock. It holds all keys, and connects the log, the
 * channels to other nodes, the clients' requests and the features. Inputs and outputs are data.
 *
 * At the end of each turn of its loop the host hands in `work` while there is some, and then
 * `flush`. Then it carries out all outputs in order.
 */

import type { FrameVerdict } from "@sealane/channel";
import type { Replica } from "@sealane/consensus";
import type { StateReader } from "@sealane/kv";
import type { LedgerEntry } from "@sealane/ledger/append";
import { lastTime } from "@sealane/ledger/append";
import { type NodeId, type Seqno, seqno } from "@sealane/wire";
import type { NodeState, UpgradeState } from "@sealane/wire/api";
import type { FrameType } from "@sealane/wire/messages";
import type { Role } from "../base/events.js";
import { OutputQueue } from "../base/outputs.js";
import { SINGLE } from "../base/tables.js";
import type { Vitals } from "../base/vitals.js";
import type { CoreConfig } from "./config.js";
import type { Feature } from "./feature.js";
import { FeatureList } from "./feature-list.js";
import { application } from "./features/application/application.js";
import { Issuers } from "./features/application/issuer-keys.js";
import { attestation } from "./features/attestation/attestation.js";
import { governance } from "./features/governance/governance.js";
import { history } from "./features/history/history.js";
import { holdings } from "./features/holdings/holdings.js";
import { keeper } from "./features/keeper/keeper.js";
import { type KeptHead, keptHead } from "./features/keeper/kept-log.js";
import { maps } from "./features/maps/maps.js";
import { type Membership, membership } from "./features/membership/membership.js";
import { proofs } from "./features/proofs/proofs.js";
import { upgrades } from "./features/upgrades/upgrades.js";
import type { Input } from "./input.js";
import { EntryReads } from "./log/entry-reads.js";
import { Holdings } from "./log/holdings.js";
import type { LogEvent } from "./log/log-output.js";
import { ReplicatedLog } from "./log/replicated-log.js";
import { milestones } from "./milestones.js";
import type { Output } from "./output.js";
import { openCommitted } from "./past/entry-finder.js";
import { Questions } from "./past/questions.js";
import { frameHandler } from "./peers/frames.js";
import { type MessageSender, messageSender } from "./peers/message-sender.js";
import { payloadsOf } from "./peers/payloads.js";
import { Peers } from "./peers/peers.js";
import { CallerKeys } from "./requests/caller-keys.js";
import { Dispatch } from "./requests/dispatch.js";
import { Execution } from "./requests/execution.js";
import { Forwarder } from "./requests/forwarder.js";
import type { NodeParts } from "./requests/node-parts.js";
import { OWNER_PROOF, ownerProof } from "./requests/owners.js";
import { reads } from "./requests/reads.js";
import type { Checkpoints } from "./state/checkpoints.js";
import type { Housekeeping } from "./state/housekeeping.js";
import { Machine } from "./state/machine.js";
import { nodeInfos, serviceInfo } from "./state/tables.js";

/** The read-only part of a replica (docs/spec/consensus.md §3). */
export type Replication = Omit<Replica, "handle" | "pollOutput" | "hardState" | "wonInDoubt">;

export class NodeCore {
  readonly #outputs: OutputQueue<Output>;
  readonly #parts: NodeParts<Output>;
  readonly #log: ReplicatedLog;
  readonly #issuers: Issuers;
  readonly #holdings: Holdings;
  readonly #membership: Membership;
  readonly #upgrades: ReturnType<typeof upgrades>;
  readonly #dispatch: Dispatch;
  readonly #features: FeatureList;
  readonly #handleFrame: NodeCore["handleFrame"];
  readonly #milestones: ReturnType<typeof milestones>;
  /** The time of the last input. */
  #nowMs = 0;

  constructor(config: CoreConfig, nowMs: number) {
    const outputs = new OutputQueue<Output>(config.observe, config.observeTraffic);
    outputs.beginInput(nowMs);
    const machine: Machine = new Machine(outputs, {
      lastTime: () => lastTime(log.store.read("latest")),
      isAlone: () => log.replica.activeNodes.length === 1 && log.replica.activeNodes[0] === config.id,
    });
    if (config.timeOfDayMs !== undefined) machine.handleClock(config.timeOfDayMs, nowMs);
    const tell = (event: LogEvent): void => outputs.later((atMs) => this.#features.tell(event, atMs));
    const log = new ReplicatedLog(config, { machine, outputs, tell }, nowMs);
    const held = new Holdings(config.id, config.timing.heartbeatMs, () => log.state.nodes);
    const isCommitted = (bytes: Uint8Array, at: number): boolean => this.isCommittedEntry(bytes, at);
    const entryReads = new EntryReads(outputs, { holdings: held, isCommitted });
    const peers = new Peers(config, log, outputs, (...sealed) => sender.sendSealed(...sealed));
    const payloads = payloadsOf(config.suite, log.state.ledger);
    const sender: MessageSender = messageSender({ log, payloads, peers, entryReads, outputs });
    const forwarder = new Forwarder(config, { log, peers }, outputs.observeTraffic);
    const issuers = new Issuers({ config, outputs, log, forwarder });
    const execution = new Execution({ config, outputs, machine, log, forwarder, issuers });
    const callers = new CallerKeys(config.suite);
    const features = () => this.#features;
    const router = () => this.#dispatch.router;
    const parts = { config, outputs, machine, log, entryReads, peers, forwarder, execution, callers, features, router };
    this.#outputs = outputs;
    this.#parts = parts;
    this.#log = log;
    this.#issuers = issuers;
    this.#holdings = held;
    this.#membership = membership(parts, held, nowMs);
    this.#upgrades = upgrades(parts);
    const questions = new Questions(parts);
    // They hear events and write in this order. The log ticks first, the service is founded before
    // channels open, and the schedule is planned after every other duty has written.
    const list = [
      groundwork(parts, sender),
      reads(parts),
      governance(parts),
      this.#membership,
      attestation(parts, this.#membership, () => this.#upgrades.state()),
      this.#upgrades,
      holdings(parts, held),
      proofs(parts, questions),
      keeper(parts),
      questions,
      history(parts, questions),
      maps(parts, questions),
      application(parts, issuers),
    ];
    // It comes last, because its end of a turn sends what the features have asked of the primary.
    this.#dispatch = new Dispatch(parts, list);
    this.#milestones = milestones(parts);
    this.#features = new FeatureList(log, machine, [...list, this.#milestones, this.#dispatch]);
    this.#handleFrame = frameHandler({ ...parts, requests: this.#dispatch });
    this.#features.tell({ type: "start" }, nowMs);
    outputs.endInput();
  }

  handle(input: Input, nowMs: number): void {
    this.#nowMs = nowMs;
    this.#outputs.beginInput(nowMs);
    this.#features.tell(input, nowMs);
    if (input.type === "flush") {
      this.#features.write(nowMs);
      this.#log.handleFlush(nowMs);
    }
    this.#outputs.endInput();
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
    this.#outputs.beginInput(nowMs);
    const verdict = this.#handleFrame(from, frameType, payload, nowMs, stranger);
    this.#outputs.endInput();
    return verdict;
  }

  /** @returns the next output. The last one of a turn is `wait`. */
  pollOutput(): Output {
    return this.#outputs.pollOutput() ?? { type: "wait", untilMs: this.#features.waitUntilMs };
  }

  /**
   * @deprecated Set `tellsHost`, and carry out the output `fetch-keys`.
   * @returns an issuer whose keys the host must fetch now. It then hands in `issuer-fetched`.
   */
  pollWantedIssuer(): string | undefined {
    return this.#issuers.wanted.shift();
  }

  /** Whether a call waits, and this turn has time for it. Then hand in `work`. */
  hasWork(nowMs: number): boolean {
    return this.#dispatch.hasWork(nowMs);
  }

  /** Whether this node works on a call of the session with this number. */
  isBusy(session: number): boolean {
    return this.#dispatch.sessions.isBusy(session);
  }

  get role(): Role {
    return this.#log.standing.role;
  }

  /** The live state of the replica, for tests and measurements. */
  get replication(): Replication {
    return this.#log.replica;
  }

  /** @internal The host lets it work after each turn. Undefined without a page file. */
  get checkpoints(): Checkpoints | undefined {
    return this.#log.state.checkpoints;
  }

  /** @internal It paces the host's work in the background too. */
  get housekeeping(): Housekeeping {
    return this.#log.state.housekeeping;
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
    return this.#milestones.isReady();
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
    const id = this.#parts.callers.idOf(certificate);
    if (id !== undefined && this.isOnRecord(id)) return "node";
    const [{ fitness }, latest] = [this.#parts.execution, this.#log.store.read("latest")];
    return typeof fitness.inspectRule(latest) === "function" || !fitness.hasCaughtUp(latest) ? undefined : "anybody";
  }

  /** @internal See `RunningNode`. */
  get access(): "public" | "closing" | undefined {
    return this.#parts.execution.fitness.accessIn(this.#log.store.read("latest"));
  }

  /** @internal The state of a node that serves a log, and otherwise undefined. */
  get logState(): Readonly<Record<"latest" | "committed", StateReader>> | undefined {
    const { store } = this.#log;
    return this.#parts.execution.isLog
      ? { latest: store.read("latest"), committed: store.read("committed") }
      : undefined;
  }

  /**
   * Whether a client is a trusted node, which may read this node's chunks.
   * @param certificate - DER. TLS has proven its key.
   */
  isTrustedNode(certificate: Uint8Array | undefined): boolean {
    const id = this.#parts.callers.idOf(certificate);
    return id !== undefined && this.#log.store.read("latest").map(nodeInfos).get(id)?.status === "Trusted";
  }

  /** Whether these bytes open with the ledger secret, and are the entry committed at this seqno. */
  isCommittedEntry(bytes: Uint8Array, at: number): boolean {
    return openCommitted(this.#log, bytes, at) !== undefined;
  }

  /** @internal The last committed entry. Its hash vouches for all entries before it. */
  get committedLeaf(): { readonly seqno: number; readonly hash: Uint8Array } {
    const { replica, state } = this.#log;
    return { seqno: replica.commitSeqno, hash: state.ledger.leaf(replica.commitSeqno).slice() };
  }

  /** Whether this node was removed from its service. It can never take part again. */
  get isRetired(): boolean {
    return this.#log.standing.isRetired;
  }

  /** Which releases the nodes run. Only the primary knows those of others. */
  get upgrade(): UpgradeState {
    return this.#upgrades.state();
  }

  /** @internal What is committed of the log and of its settings, for the keeper of this node. */
  get keptHead(): KeptHead {
    return keptHead(this.#log.store.read("committed"));
  }

  /** @internal The headers with which this node's keeper may use the table of the log. */
  get ownerHeaders(): Readonly<Record<string, string>> {
    return { [OWNER_PROOF]: ownerProof(this.#parts, this.#parts.config.id) };
  }

  get vitals(): Vitals {
    const { clockAheadMs } = this.#parts.machine;
    const past = this.#holdings.state(this.#nowMs);
    const ledgerAheadMs = this.#parts.machine.ledgerAheadMs(this.#nowMs);
    const [behind, primaryCommit] = [this.#log.behind, this.#log.primaryCommit(this.#nowMs)];
    const cache = this.checkpoints?.cache;
    const vitals = { queues: this.#features.queues, behind, primaryCommit, clockAheadMs, ledgerAheadMs, past };
    return {
      ...vitals,
      ...(cache && { cache }),
      ...((this.#holdings.report?.damaged ?? this.#holdings.isDamaged) && { hasScrubFailed: true }),
    };
  }

  state(nowMs: number): NodeState {
    return this.#membership.state(nowMs);
  }
}

/** Connects the parts on which all features stand: the machine, the log and the channels. */
function groundwork({ machine, log, entryReads, peers, forwarder }: NodeParts, sender: MessageSender): Feature {
  return {
    waiting: [log, peers, machine],
    routes: { "GET /node/time": { type: "local", run: (_, nowMs) => ({ aheadMs: machine.ledgerAheadMs(nowMs) }) } },
    on: {
      clock: ({ wallMs, sleptMs }, nowMs) => machine.handleClock(wallMs, nowMs, sleptMs),
      "clock-compared": ({ aheadMs, majority }, nowMs) => machine.handleComparison(aheadMs, nowMs, majority),
      flush: (_, nowMs) => machine.handleTurn(nowMs, log.standing.role === "primary"),
      disk: ({ state }) => machine.handleDisk(state),
      leave: () => machine.handleLeave(),
      "peer-down": ({ node }, nowMs) => log.handlePeerDown(node, nowMs),
      persisted: ({ token }, nowMs) => log.handlePersisted(token, nowMs),
      "snapshot-stored": ({ seqno: at, failure }) => log.snapshots.handleStored(at, failure),
      entries: ({ id, entries, firstHeld, problem, file }, nowMs) =>
        entryReads.handleEntries(id, entries, nowMs, firstHeld, problem, file),
      load: (wanted, nowMs) => sender.load(wanted, nowMs),
      send({ to, message }, nowMs) {
        // This message begins a new view, so the answers of this view go first.
        if (message.type === "propose-request-vote") forwarder.sendReplies(nowMs);
        sender.send(to, message, nowMs);
      },
    },
  };
}
