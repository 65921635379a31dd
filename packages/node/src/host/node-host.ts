/**
 * Connects the core of a node with the network, the disk and the clock. It decides nothing itself.
 * Inputs go to the core as they arrive, so heartbeats and acknowledgements never wait behind calls.
 * At the end of each turn the core runs calls for a few ms and gets a `flush`. Then this class
 * carries out all outputs in their order.
 */

import { pemEncode } from "@sealane/crypto";
import type { Frame, FrameVerdict } from "@sealane/transport";
import type { NodeState } from "@sealane/wire/api";
import { RequestError, stopping } from "../base/errors.js";
import { type Answer, type ClientConnection, type ClientRequest, refusal } from "../base/request.js";
import type { SkipAheadOutput } from "../core/features/holdings/skip-ahead.js";
import type { AskKeeperOutput } from "../core/features/keeper/keeper.js";
import type { Input } from "../core/input.js";
import type { NodeCore } from "../core/node-core.js";
import type { Output } from "../core/output.js";
import type { ApiRequest, FileAnswer, FileEndpoint } from "./api/api-server.js";
import type { OpenSession, SessionLink } from "./api/session-server.js";
import { CheckpointKeeper } from "./directory/checkpoint-keeper.js";
import { unlessLostPage } from "./directory/page-storage.js";
import type { SnapshotFileOutput } from "./directory/snapshot-store.js";
import { type Storage, storageOf } from "./directory/storage.js";
import { askNetwork, otherUrls } from "./joining/ask-network.js";
import type { Asker } from "./joining/node-client.js";
import { OpenCalls } from "./open-calls.js";
import { PastHost } from "./past-host.js";
import type { NodePorts } from "./ports.js";
import type { Clock } from "./shared/clock.js";
import { Deferred } from "./shared/deferred.js";
import { type Keyring, renewedKeyring } from "./shared/keyring.js";
import { askerFor, type Beginning } from "./start/beginning.js";
import { ticker } from "./ticker.js";
import { timeKeeper } from "./time-keeper.js";
import type { SiteWithPeers } from "./with-peers.js";

const WORK: Input = { type: "work" };

export class NodeHost {
  readonly core: NodeCore;
  /** Resolves when the node takes part in its service. */
  readonly ready = new Deferred<void>();
  /** Resolves when the service has removed the node and no longer needs it. */
  readonly retired = new Deferred<void>();
  /** Called when the node is so far behind that it wants a snapshot. */
  onFarBehind: (wanted: SkipAheadOutput) => void = () => {};
  /** Called when a client has a question for the keeper. */
  onQuestion: (asked: AskKeeperOutput) => void = () => {};
  readonly #site: SiteWithPeers;
  readonly #clock: Clock;
  readonly #ports: NodePorts;
  readonly #snapshotFiles: Beginning["snapshots"];
  readonly #onFailed: (error: unknown) => void;
  readonly #stopping = new AbortController();
  readonly #issuers = new Map<string, { fetchNow(): void }>();
  #keyring: Keyring;
  readonly #storage: Storage;
  readonly #checkpoints: CheckpointKeeper | undefined;
  #lastState: NodeState;
  readonly #snapshots: FileEndpoint | undefined;
  readonly #past: PastHost;
  #repairing: Promise<void> | undefined;
  readonly #calls = new OpenCalls(this);
  #turnIsDue = false;
  readonly #ticker: ReturnType<typeof ticker>;
  readonly #time: ReturnType<typeof timeKeeper>;
  /** A joiner compares clocks from then on, because it learns from its log which nodes exist. */
  #isReady = false;
  #stopped = false;
  #left: Deferred<void> | undefined;

  /**
   * @param onFailed - Must stop this host at once, because the core must get no more input. It also
   * hears when a page is lost.
   */
  constructor(site: SiteWithPeers, ports: NodePorts, beginning: Beginning, onFailed: (error: unknown) => void) {
    const { core, keyring, start, ledger, snapshots, state } = beginning;
    const { app, observer } = site.settings;
    this.core = core;
    this.#lastState = state;
    this.#site = site;
    const { clock } = site.dataDir.environment;
    this.#clock = clock;
    this.#ports = ports;
    this.#snapshotFiles = snapshots;
    this.#onFailed = onFailed;
    this.#keyring = keyring;
    const { pages } = site;
    const tick = (): void => this.handle({ type: "tick" });
    this.#checkpoints = core.checkpoints && pages && new CheckpointKeeper(core.checkpoints, pages, tick);
    // The core may be in the middle of a call.
    if (pages !== undefined) pages.onLoss = () => queueMicrotask(() => this.#fail(pages.lost));
    this.#ticker = ticker(clock, tick, site.settings.isEmbedded === true);
    this.#time = timeKeeper(clock, {
      given: site.settings.clock,
      give: (input) => this.#give(input),
      // A node that resumes knows the others at once, and should hear them before it can lead.
      mayCompare: () => !this.#stopped && (this.#isReady || core.replication.activeNodes.includes(this.state.nodeId)),
      others: () => otherUrls(this.state),
      knowsPrimary: () => core.replication.primary !== undefined,
      ask: async (url) => (await askNetwork(url, this.asker))?.aheadMs,
    });
    ports.setCertificate(keyring);
    this.#snapshots = site.peers?.snapshotEndpoint(snapshots, core, clock);
    this.#storage = storageOf(ledger, site.dataDir, "replay" in start ? start.replay : undefined, {
      onPersisted: (token) => this.handle({ type: "persisted", token }),
      onBound: (formats) => this.handle({ type: "bound", formats }),
      onSynced: (durationMs) => observer?.({ type: "synced", durationMs, atMs: this.#clock.nowMs() }),
      onFailed: this.#fail,
      // The ledger of a restore still names its earlier node.
      hasPeers: () => site.settings.isEmbedded !== true && core.replication.activeNodes.join() !== site.keys.id,
    });
    site.dataDir.room.watch((state, freeBytes, lacksDescriptors) => {
      observer?.({
        type: "disk",
        state,
        freeBytes,
        ...(lacksDescriptors && { lacksDescriptors }),
        atMs: this.#clock.nowMs(),
      });
      this.handle({ type: "disk", state });
    });
    this.#time.start();
    clock.soon(this.#time.compare);
    this.#past = new PastHost(site, beginning, this);
    for (const issuer of app.issuers) this.#followIssuer(issuer).catch(this.#fail);
  }

  /** A core that has stopped reads no more pages, because another one may have the file. */
  get state(): NodeState {
    if (this.#stopped) return this.#lastState;
    try {
      this.#lastState = this.core.state(this.#clock.nowMs());
    } catch (error) {
      if (!this.#hasLostPage) throw error;
    }
    return this.#lastState;
  }

  /** Aborted when this host begins to stop. */
  get stopping(): AbortSignal {
    return this.#stopping.signal;
  }

  get keyring(): Keyring {
    return this.#keyring;
  }

  /** PEM. */
  get serviceCertificate(): string {
    return pemEncode("CERTIFICATE", this.#keyring.service.certificate);
  }

  /** This node, as it asks other nodes. */
  get asker(): Asker {
    return askerFor(this.#site, this.#keyring, this.#stopping.signal);
  }

  /** Writes the certificates to `node.json`, and whether the service has removed this node. */
  noteKeyring(): Promise<void> {
    const standing = () => (this.state.phase === "retired" ? "retired" : "trusted");
    return this.#site.record.noteTrusted(this.#keyring, standing);
  }

  /**
   * The directory must say whom to ask, if the node cannot read its ledger at its next start or
   * comes back without keys. Until it has caught up, its own records may be older than that list.
   */
  noteNodes(): void {
    const { keys, peers } = this.#site;
    if (peers === undefined || !this.#isReady || this.#stopped || !this.core.isReady) return;
    const { nodes: all, gap } = this.state;
    const nodes = all
      .filter(({ id, status }) => (keys.attested ? this.core.isOnRecord(id) : status === "trusted"))
      .map(({ id, status, spare, nodeAddress, apiAddress }) => ({
        id,
        status,
        ...(spare && { spare }),
        nodeAddress,
        apiAddress,
      }));
    const isFounder = !keys.attested && this.#keyring.nodes.length === 0 && nodes.length === 1;
    if (gap || isFounder || JSON.stringify(nodes) === JSON.stringify(this.#keyring.nodes)) return;
    this.#keyring = { ...this.#keyring, nodes };
    this.noteKeyring().catch(this.#fail);
  }

  /** Writes each small file again that is damaged or missing. */
  async repairSmallFiles(): Promise<void> {
    const repair = async (): Promise<void> => {
      await this.#site.dataDir.repair();
      await this.noteKeyring();
      const { behind } = this.#site.dataDir;
      if (behind.state === "written") behind.state = "lost"; // Then the next look writes it again.
    };
    if (this.#stopped || !this.#isReady || this.#site.dataDir.room.state === "full") return;
    this.#repairing = repair();
    await this.#repairing;
  }

  handle(input: Input): void {
    this.#give((core, timerMs) => core.handle(input, timerMs));
  }

  handleFrame({ from, type, payload, stranger }: Frame): FrameVerdict {
    return this.#give((core, timerMs) => core.handleFrame(from, type, payload, timerMs, stranger)) ?? "unproven";
  }

  /** @throws RequestError if the snapshot does not exist, or cannot be sent now. */
  handleSnapshotRequest(request: ApiRequest): Promise<Answer | FileAnswer> {
    return this.#sendFile(this.#snapshots, request);
  }

  /** @throws RequestError unless a trusted node asks for entries that this one has. */
  handlePastRequest(request: ApiRequest): Promise<Answer | FileAnswer> {
    return this.#sendFile(this.#past.nodes?.endpoint, request);
  }

  async #sendFile(endpoint: FileEndpoint | undefined, request: ApiRequest): Promise<Answer | FileAnswer> {
    if (endpoint === undefined)
      throw new RequestError("not-found", "An embedded ledger has no other nodes to send files to.");
    return (this.#stopped ? undefined : await endpoint.handle(request).catch(unlessLostPage)) ?? refusal(stopping());
  }

  /**
   * Answers a client. The core limits how long that takes.
   * @param gone - Aborted when the client disconnects. Then the promise never settles.
   */
  handleRequest(request: Omit<ClientRequest, "id">, gone?: AbortSignal): Promise<Answer> {
    return this.#stopped ? Promise.resolve(refusal(stopping())) : this.#calls.request(request, gone);
  }

  /** @returns undefined if this node is stopping. */
  openSession(caller: ClientConnection, link: SessionLink): OpenSession | undefined {
    return this.#stopped ? undefined : this.#calls.openSession(caller, link);
  }

  /**
   * Resolves when this node is not the primary. It hands its role over if another node takes it.
   */
  leave(): Promise<void> {
    const left = new Deferred<void>();
    this.#left = left;
    this.handle({ type: "leave" });
    return left.promise;
  }

  /**
   * Refuses new input, answers all waiting clients, and makes the decisions of the core durable.
   * @param hasFailed - The state may be in the middle of a change, so it gets no checkpoint.
   */
  async stop(hasFailed = false): Promise<void> {
    let isSound = false;
    if (!this.#stopped) {
      this.#stopping.abort();
      isSound = !this.#hasLostPage && this.#endCore();
      this.#stopped = true;
      this.#ticker.stop();
      this.#time.stop();
      this.#calls.end({ isSound, hasLostPage: this.#hasLostPage });
    }
    this.#site.dataDir.room.end();
    await this.#past.stop();
    await this.#repairing?.catch(() => {}); // The scrub has reported it.
    await this.#snapshotFiles.close();
    await this.#checkpoints?.settled();
    await this.#storage.close();
    if (isSound && !hasFailed && !this.#storage.hasFailed) await this.#checkpoints?.finish();
  }

  /** From then on, nothing that the core says can be trusted. */
  get #hasLostPage(): boolean {
    return this.#site.pages?.lost !== undefined;
  }

  /**
   * Runs the last turn of the core, which answers the unfinished writes.
   * @returns false if the core failed.
   */
  #endCore(): boolean {
    try {
      this.core.handle({ type: "stop" }, this.#clock.nowMs());
      this.core.handle({ type: "flush" }, this.#clock.nowMs());
      this.#carryOutAll();
      this.#lastState = this.core.state(this.#clock.nowMs());
      return true;
    } catch (cause) {
      this.#site.problems.failed("answer its open requests while it stops", cause);
      return false;
    }
  }

  /** Gives an input to the core, and makes sure that a turn follows. */
  #give<T>(input: (core: NodeCore, timerMs: number) => T): T | undefined {
    if (this.#stopped) return undefined;
    this.#scheduleTurn();
    try {
      return input(this.core, this.#time.now(this.core));
    } catch (error) {
      this.#fail(error);
      return undefined;
    }
  }

  #scheduleTurn(): void {
    if (this.#turnIsDue || this.#stopped) return;
    this.#turnIsDue = true;
    this.#clock.soon(() => this.#turn());
  }

  #turn(): void {
    this.#turnIsDue = false;
    if (this.#stopped) return;
    try {
      let timerMs = this.#time.now(this.core);
      for (; this.core.hasWork(timerMs); timerMs = this.#time.now(this.core)) this.core.handle(WORK, timerMs);
      this.core.handle({ type: "flush" }, timerMs);
      const untilMs = this.#carryOutAll();
      const checkpointMs = this.#checkpoints?.handleTurn(this.#storage.durableSeqno, timerMs) ?? untilMs;
      this.#ticker.waitUntil(Math.min(untilMs, checkpointMs));
    } catch (error) {
      this.#fail(error);
    }
  }

  /** @returns the time at which the core wants the next input, if nothing happens before. */
  #carryOutAll(): number {
    for (let hasAnswered = false; ;) {
      if (this.#hasLostPage) throw new Error("the page file has lost a page");
      const output = this.core.pollOutput();
      if (output.type === "wait") return output.untilMs;
      if (!hasAnswered && (output.type === "respond" || output.type === "session-message")) {
        hasAnswered = true;
        this.#storage.requireFiles();
      }
      this.#carryOut(output);
    }
  }

  #carryOut(output: Exclude<Output, { type: "wait" }>): void {
    switch (output.type) {
      case "append": {
        const seqno = output.entries.at(-1)?.seqno;
        if (seqno !== undefined) this.#site.settings.observer?.({ type: "appended", seqno, atMs: this.#clock.nowMs() });
        this.#storage.handle(output);
        break;
      }
      case "secrets":
        this.#keyring = { ...this.#keyring, ledgerSecrets: output.secrets };
        this.#storage.handle(output);
        break;
      case "truncate":
      case "persist":
      case "bind":
        this.#storage.handle(output);
        break;
      case "commit":
        this.#storage.handle(output);
        if (output.reconfigures) this.noteNodes();
        break;
      case "snapshot-piece":
      case "snapshot-dropped":
      case "snapshot-committed":
        void this.#keepSnapshot(output);
        break;
      case "certificate":
        this.#keyring = renewedKeyring(this.#site.settings.suite, this.#keyring, output);
        this.#ports.setCertificate(this.#keyring);
        this.#past.nodes?.client.renew();
        this.noteKeyring().catch(this.#fail);
        break;
      case "transmit":
        this.#ports.transport.send(output.to, output.frameType, output.parts);
        break;
      case "peer":
        this.#ports.setPeer(output.id, output.address);
        this.noteNodes();
        break;
      case "read":
        void this.#past.read(output);
        break;
      case "check-entries":
        this.#site.dataDir.damage.suspect(output.first, output.last);
        break;
      case "fetch-past":
        void this.#past.fetch(output);
        break;
      case "skip-ahead":
        this.onFarBehind(output);
        break;
      case "inquire":
        for (const address of output.addresses) void this.#inquire(address);
        break;
      case "respond":
      case "session-message":
      case "session-end":
        this.#calls.carryOut(output);
        break;
      case "fetch-keys":
        this.#issuers.get(output.issuer)?.fetchNow();
        break;
      case "ask-keeper":
        this.onQuestion(output);
        break;
      case "ready":
        this.#isReady = true;
        this.#time.compare();
        this.noteNodes();
        this.ready.resolve();
        break;
      case "left":
        this.#left?.resolve();
        break;
      case "retired":
        this.retired.resolve();
        break;
      case "event":
        this.#site.settings.observer?.(output.event);
        break;
      default:
        output satisfies never;
    }
  }

  async #keepSnapshot(output: SnapshotFileOutput): Promise<void> {
    const { seqno } = output;
    // What is left belongs to the ledger.
    const isRefused = output.type === "snapshot-piece" && this.#site.dataDir.room.state !== "ok";
    const problem = await this.#snapshotFiles.handle(isRefused ? { type: "snapshot-dropped", seqno } : output);
    if (output.type === "snapshot-dropped") return;
    const failure = isRefused ? "the disk is nearly full, or a write has to wait" : problem;
    this.handle({ type: "snapshot-stored", seqno, ...(failure === undefined ? {} : { failure }) });
  }

  /** Few applications have an issuer, so only they load this code. */
  async #followIssuer(issuer: string): Promise<void> {
    const { issuerFollower } = await import("./issuer-keys.js");
    const follower = issuerFollower(issuer, this, this.#site.settings.observer);
    this.#issuers.set(issuer, follower);
    await follower.follow(this.#stopping.signal);
  }

  async #inquire(address: string): Promise<void> {
    const asked = await askNetwork(`https://${address}`, this.asker);
    if (asked !== undefined) this.handle({ type: "network", from: asked.from, nodes: asked.nodes });
  }

  readonly #fail = (error: unknown): void => {
    if (!this.#stopped) this.#onFailed(error);
  };
}
