/**
 * A node in this process, from the opening of its ports until it stops. While the node takes part
 * in its service, `NodeHost` runs its core.
 */

import { warningsOf } from "@sealane/attestation/policy";
import { LostPageError } from "@sealane/kv/internal";
import { type NodeId, seqno, view } from "@sealane/wire";
import { countsForMajorities, type NodeState, standingOf, type UpgradeState } from "@sealane/wire/api";
import { FaultError, unlessThrown } from "../base/errors.js";
import type { Vitals } from "../base/vitals.js";
import type { SkipAheadOutput } from "../core/features/holdings/skip-ahead.js";
import type { NodeCore } from "../core/node-core.js";
import { patienceOf } from "../core/state/config.js";
import { isEndorsedFor } from "../core/state/identity.js";
import type { FileEndpoint } from "./api/api-server.js";
import { apiHandlers } from "./api/host-routes.js";
import { NodeRecord } from "./directory/node-record.js";
import type { LostChunkError } from "./directory/own-files.js";
import { NodePages, PAGES_FILE, unlessLostPage } from "./directory/page-storage.js";
import { KeeperLine } from "./keeper-line.js";
import { NodeHost } from "./node-host.js";
import type { NodePorts, PortHandlers } from "./ports.js";
import { quietError } from "./protected/outline.js";
import type { CertificateName, RunningNode } from "./running-node.js";
import type { Clock } from "./shared/clock.js";
import { deadline } from "./shared/deadline.js";
import { Deferred } from "./shared/deferred.js";
import { asNodeError, NodeError, retiredError } from "./shared/errors.js";
import type { NodeKeys } from "./shared/keyring.js";
import type { Beginning, Site, Starter } from "./start/beginning.js";
import { isRepairable, resume } from "./start/resume.js";
import type { SiteWithPeers, WithPeers } from "./with-peers.js";

/**
 * A trusted node that does not take part after this many `patienceMs` asks whether the service
 * still knows it.
 */
const JOINING_PATIENCES = 3;

/** A disk that loses pages or its last chunk more often than this within an hour stops the node. */
const REBUILDS_MAX = 3;
const HOUR_MS = 3_600_000;

type Setup = Omit<SiteWithPeers, "record" | "signal" | "pages" | "readRepaired">;

export class LocalNode implements RunningNode {
  readonly #ready = new Deferred<void>();
  readonly #retired = new Deferred<void>();
  readonly #closed = new Deferred<void>();
  /** Resolves when a start waits for other nodes to repair its files. */
  readonly #waiting = new Deferred<void>();
  readonly #stopping = new AbortController();
  readonly #clock: Clock;
  readonly #startedMs: number;
  readonly #site: SiteWithPeers;
  readonly #ports: NodePorts;
  readonly nodeId: NodeId;
  readonly nodeAddress: string;
  readonly apiAddress: string;
  readonly apiUrl: string;
  readonly webAddress: string | undefined;
  readonly ready = this.#ready.promise;
  readonly retired = this.#retired.promise;
  readonly closed = this.#closed.promise;
  readonly keeperLine = new KeeperLine(() => this.#host);
  /** Ends when no start uses the directory. A node that stops keeps the directory until then. */
  #starting: Promise<unknown> = Promise.resolve();
  #host: NodeHost | undefined;
  /** Sends entries to other nodes while a start repairs the files. */
  #entries: FileEndpoint | undefined;
  /** The certificate of the service that the node asks to join, PEM. */
  #asked: string | undefined;
  /** Set when the node writes to its directory that it was removed. */
  #notingRetired: Promise<void> | undefined;
  #stop: Promise<void> | undefined;
  /** The times at which a page or the last chunk was lost, within the last hour. */
  #lossesMs: number[] = [];
  #isRebuilding = false;
  #hasScrubFailed = false;
  /** The maps whose indexes this node has derived again, because a scrub found them wrong. */
  readonly #staleMaps = new Set<string>();

  private constructor(setup: Setup, ports: NodePorts) {
    const { signal } = this.#stopping;
    const { dataDir, settings, keys, problems } = setup;
    this.#clock = dataDir.environment.clock;
    this.#startedMs = this.#clock.nowMs();
    const pages =
      dataDir.attestation === undefined
        ? new NodePages(dataDir, settings.suite, keys.keyPair.privateKey, settings.cacheBytes, problems)
        : undefined;
    const readRepaired: Site["readRepaired"] = async (keyring, lack, read) => {
      const repairs = setup.peers ?? (await import("./start/repair.js"));
      const nodes = setup.peers?.otherNodes(this.#site, keyring);
      this.#entries = nodes?.endpoint;
      try {
        return await repairs.readRepaired(
          { site: this.#site, keyring, nodes, onWait: this.#waiting.resolve },
          lack,
          read,
        );
      } finally {
        this.#entries = undefined;
        nodes?.close();
      }
    };
    this.#site = { ...setup, record: new NodeRecord(dataDir, ports.whereabouts), pages, signal, readRepaired };
    this.#ports = ports;
    ({ nodeId: this.nodeId, nodeAddress: this.nodeAddress, apiAddress: this.apiAddress } = ports.whereabouts);
    this.apiUrl = `https://${this.apiAddress}`;
    this.webAddress = ports.webAddress;
    void setup.dataDir.lost.then(this.#fail);
    const stop = (): void => void this.stop();
    setup.settings.signal?.addEventListener("abort", stop, { once: true });
    signal.addEventListener("abort", () => setup.settings.signal?.removeEventListener("abort", stop));
  }

  /**
   * Opens the ports, and starts in the given way.
   * @throws NodeError `aborted`, and those of the ports and of the way. Nothing runs then.
   */
  static async start(
    setup: Setup,
    openPorts: (handlers: PortHandlers) => Promise<NodePorts>,
    way: Starter,
  ): Promise<LocalNode> {
    const { settings } = setup;
    if (settings.signal?.aborted) throw new NodeError("aborted", "The node was stopped before it listened.");
    let node: LocalNode | undefined;
    const host = (): NodeHost | undefined => (node === undefined ? undefined : node.#host);
    const entries = (): FileEndpoint | undefined => (node === undefined ? undefined : node.#entries);
    const ports = await openPorts({
      ...apiHandlers(settings, host, () => node?.state(), setup.desk, entries),
      handleFrame: (frame) => host()?.handleFrame(frame) ?? "unproven",
      handlePeerDown: (peer) => host()?.handle({ type: "peer-down", node: peer }),
    });
    node = new LocalNode(setup, ports);
    try {
      settings.signal?.throwIfAborted(); // Nobody listened while the ports were opened.
      const entering = node.#keepDirectory(node.#enter(way));
      await Promise.race([entering, node.#waiting.promise]);
      entering.catch(node.#fail);
      return node;
    } catch (cause) {
      const wasStopped = node.#site.signal.aborted;
      await node.stop();
      if (settings.signal?.aborted || (wasStopped && !(cause instanceof NodeError)))
        throw new NodeError("aborted", "The node was stopped while it started.", { cause });
      throw cause instanceof FaultError ? asNodeError(cause) : cause;
    }
  }

  get keys(): NodeKeys {
    return this.#site.keys;
  }

  get serviceCertificate(): string | undefined {
    return this.#host?.serviceCertificate ?? this.#asked;
  }

  get quoteWarnings(): readonly string[] {
    return warningsOf(this.#site.keys.attested?.claims ?? {});
  }

  get unendorsedHost(): string | undefined {
    const { settings, record } = this.#site;
    const certificate = this.#host?.keyring.certificate;
    return certificate && !isEndorsedFor(settings.suite, certificate, record.apiHost) ? record.apiHost : undefined;
  }

  state(): NodeState {
    if (this.#host === undefined)
      return {
        ...pendingState(this.nodeId, this.#clock.nowMs() - this.#startedMs),
        ...(this.#entries && { gap: true }),
      };
    return this.#stop === undefined ? this.#host.state : { ...this.#host.state, phase: "stopping" };
  }

  get upgrade(): UpgradeState | undefined {
    return unlessThrown(LostPageError, () => this.#host?.core.upgrade);
  }

  get access(): NodeCore["access"] {
    return unlessThrown(LostPageError, () => this.#host?.core.access);
  }

  get logState(): NodeCore["logState"] {
    return unlessThrown(LostPageError, () => this.#host?.core.logState);
  }

  get vitals(): Vitals | undefined {
    const vitals = unlessThrown(LostPageError, () => this.#host?.core.vitals);
    if (vitals === undefined) return undefined;
    const hasScrubFailed = this.#hasScrubFailed || this.#site.dataDir.damage.isKnown;
    return { ...vitals, queues: [...vitals.queues, ...this.#ports.queues], hasScrubFailed };
  }

  get certificateEnds(): ReadonlyMap<CertificateName, number> {
    return this.#ports.certificateEnds;
  }

  async handOver(): Promise<void> {
    if (this.#site.settings.readLease !== undefined) return; // the other nodes would refuse to vote
    const state = this.state();
    const others = state.nodes.filter((node) => countsForMajorities(node) && node.id !== this.nodeId);
    if (others.length === 0 || !standingOf(state).canCommit) return; // nobody could take over
    const enough = deadline(this.#site.signal, patienceOf(this.#site.settings.timing), this.#clock);
    await Promise.race([
      this.#host?.leave(),
      new Promise((resolve) => enough.addEventListener("abort", resolve, { once: true })),
    ]);
  }

  stop(): Promise<void> {
    this.#stop ??= this.#end(undefined);
    return this.#stop;
  }

  async #enter(way: Starter): Promise<void> {
    const begun = await this.#untilNoLoss(way);
    if ("core" in begun) return this.#takePart(begun);
    this.#asked = begun.serviceCertificate;
    this.#keepDirectory(begun.trusted.then((beginning) => this.#takePart(beginning))).catch(this.#fail);
  }

  /** A start that has found a page missing builds the file again at its next attempt. */
  async #untilNoLoss(way: Starter): ReturnType<Starter> {
    for (;;) {
      try {
        return await way(this.#site);
      } catch (error) {
        if (this.#site.pages?.lost === undefined || this.#site.signal.aborted) throw error;
        this.#countLoss();
      }
    }
  }

  /** Counts a loss. */
  #isRareLoss(): boolean {
    this.#lossesMs = [...this.#lossesMs.filter((atMs) => this.#clock.nowMs() - atMs < HOUR_MS), this.#clock.nowMs()];
    return this.#lossesMs.length <= REBUILDS_MAX;
  }

  /** @throws NodeError `storage-failed` if the disk keeps losing pages. */
  #countLoss(): void {
    if (this.#isRareLoss()) {
      this.#isRebuilding = true;
      return;
    }
    const what = `${PAGES_FILE} in ${this.#site.dataDir.path} is damaged again and again: ${this.#site.pages?.lost}`;
    throw new NodeError(
      "storage-failed",
      `${what}. The ledger does not depend on it. Check the disk, then start again.`,
    );
  }

  /**
   * Starts again after the loss of a page or of a chunk. To its clients and to the other nodes,
   * this looks like a crash and a restart.
   * @param staleMap - Nothing is lost, and only the indexes of this map are built again.
   */
  async #restart(host: NodeHost, { lost, staleMap }: { lost?: LostChunkError; staleMap?: string }): Promise<void> {
    const { keyring } = host;
    this.#host = undefined;
    this.#asked = host.serviceCertificate;
    // A node that stops for a lost page may find that a chunk is gone too.
    const error = await host.stop(lost !== undefined).then(
      () => lost,
      (cause: unknown) => lost ?? (isRepairable(this.#site, keyring, cause) ? cause : Promise.reject(cause)),
    );
    if (lost === undefined && staleMap === undefined) this.#countLoss();
    if (error === undefined) return this.#enter((site) => resume(site, keyring, staleMap));
    await this.#enter(async (site) => (await import("./start/after-loss.js")).resumeAfterLoss(site, host, error));
  }

  async #takePart(beginning: Beginning): Promise<void> {
    const { settings, dataDir, record, signal } = this.#site;
    if (this.#isRebuilding) dataDir.damage.noteRepair(PAGES_FILE, "its ledger");
    this.#isRebuilding = false;
    try {
      if (!settings.isEmbedded && !signal.aborted) await dataDir.behind.open();
      await dataDir.damage.sync();
      if (signal.aborted) throw new NodeError("aborted", "The node was stopped while it started.");
    } catch (cause) {
      await beginning.ledger.close();
      throw cause;
    }
    const restart = (why: { lost?: LostChunkError }): void =>
      void this.#keepDirectory(this.#restart(host, why)).catch(this.#fail);
    const host: NodeHost = new NodeHost(this.#site, this.#ports, beginning, (error) => {
      if (this.#stop !== undefined) this.#fail(error);
      else if (this.#site.pages?.lost !== undefined) restart({});
      else if (isRepairable(this.#site, host.keyring, error) && this.#isRareLoss()) restart({ lost: error });
      else this.#fail(error);
    });
    this.#host = host;
    host.onQuestion = (asked) => void this.keeperLine.carryOut(asked, host);
    void host.ready.promise.then(this.#ready.resolve);
    void host.retired.promise.then(() => this.#noteRetired(host));
    this.#scrubIndexes(beginning, host).catch(this.#fail);
    const { peers } = this.#site;
    if (peers !== undefined) {
      host.onFarBehind = (wanted) =>
        void this.#keepDirectory(this.#skipAhead(peers, host, beginning, wanted)).catch(this.#fail);
      peers.watchForFirstRelease(host, settings.observer).catch(unlessLostPage).catch(this.#fail);
      this.#catchUp(peers, host).catch(this.#fail);
    }
    const { type } = beginning.start;
    if (type === "new" || type === "recover") await this.ready;
    if (type === "resume" && host.state.phase === "retired") throw retiredError(this.nodeId);
    // This ends a recovery, or records where a node that comes back listens.
    if (type === "recover" || type === "resume") await host.noteKeyring();
    if (type === "resume") peers?.announceAddresses(host, record.whereabouts, settings.otherUrl).catch(this.#fail);
  }

  async #scrubIndexes({ isAtCheckpoint, start }: Beginning, host: NodeHost): Promise<void> {
    if (isAtCheckpoint !== true || start.type !== "resume") return;
    const { scrubIndexes } = await import("./directory/scrub-indexes.js");
    const map = await scrubIndexes(start.replay.state, host.stopping, this.#clock).catch((error: unknown) =>
      host.stopping.aborted ? undefined : unlessLostPage(error),
    );
    if (map === undefined || host.stopping.aborted || this.#site.signal.aborted) return;
    if (this.#staleMaps.has(map)) {
      this.#hasScrubFailed = true;
      const why = "they give one entry different places at different times. Let them depend on the entry alone";
      this.#site.problems.failed(`keep the indexes of "${map}" in ${PAGES_FILE}`, new Error(why));
      return;
    }
    this.#staleMaps.add(map);
    await this.#keepDirectory(this.#restart(host, { staleMap: map }));
  }

  /**
   * Asks the service again to trust this node, until it takes part. If no node has the entries
   * after this node's last one, it starts over from a newer snapshot. It has never taken part then,
   * so nobody relies on its ledger (docs/spec/consensus.md §12).
   */
  async #catchUp({ askAgain, becomeTrusted }: WithPeers, host: NodeHost): Promise<void> {
    const { serviceCertificate, keyring } = host;
    const settled = new AbortController();
    const end = (): void => settled.abort();
    this.ready.then(end, end);
    host.asker.signal.addEventListener("abort", end);
    const url = await askAgain(this.#site, {
      serviceCertificate,
      nodes: keyring.nodes,
      lastSeqno: () => host.state.lastSeqno,
      patienceMs: JOINING_PATIENCES * patienceOf(this.#site.settings.timing),
      signal: settled.signal,
    });
    if (url === undefined || this.#site.signal.aborted || this.#host !== host) return;
    const target = { url, serviceCertificate, since: seqno(host.state.lastSeqno + 1) };
    this.#host = undefined;
    this.#asked = host.serviceCertificate;
    await this.#keepDirectory(this.#enter((site) => host.stop().then(() => becomeTrusted(site, target))));
  }

  /** Continues from a snapshot of another node, if there is one that helps. */
  async #skipAhead(
    { fetchAhead, resumeAhead }: WithPeers,
    host: NodeHost,
    { snapshots }: Beginning,
    wanted: SkipAheadOutput,
  ): Promise<void> {
    const lastSeqno = (): number => host.core.replication.lastSeqno;
    const fetched = await fetchAhead(
      this.#site,
      { asker: host.asker, keyring: host.keyring, lastSeqno },
      snapshots,
      wanted,
    );
    const isRunning = this.#host === host && !this.#site.signal.aborted;
    if (fetched === undefined || !isRunning || fetched.name.seqno <= lastSeqno()) {
      await this.#site.problems.watch("remove a snapshot", Promise.resolve(fetched?.file.discard()));
      host.handle({ type: "snapshot-missed" });
      return;
    }
    this.#host = undefined;
    this.#asked = host.serviceCertificate;
    // On a slow line, a new key exchange would wait behind the entries that are on their way.
    for (const { peer } of host.state.channels) this.#ports.setPeer(peer, undefined);
    await this.#enter((site) => resumeAhead(site, host, snapshots, fetched));
  }

  #keepDirectory(start: Promise<void>): Promise<void> {
    this.#starting = Promise.allSettled([this.#starting, start]);
    return start;
  }

  /**
   * Writes to the directory that the service has removed this node. After a crash the ledger alone
   * may not show that the removal was committed.
   */
  #noteRetired(host: NodeHost): Promise<void> {
    this.#notingRetired ??= host.noteKeyring().then(this.#retired.resolve, this.#fail);
    return this.#notingRetired;
  }

  /** Stops the node because of an error, which `closed` reports. */
  readonly #fail = (error: unknown): void => {
    this.#stop ??= this.#end(this.#shown(error));
  };

  #shown(error: unknown): NodeError {
    return this.#site.settings.isProtected ? quietError(asNodeError(error)) : asNodeError(error);
  }

  async #end(error: NodeError | undefined): Promise<void> {
    this.#stopping.abort();
    if (this.#host?.state.phase === "retired") await this.#noteRetired(this.#host);
    for (const awaited of [this.#ready, this.#retired]) {
      awaited.reject(error ?? new NodeError("aborted", "The node was stopped."));
    }
    const results = await Promise.allSettled([this.#host?.stop(error !== undefined), this.#ports.close()]);
    // A start that has just ended may have left a joiner that waits.
    for (let seen: unknown; seen !== this.#starting; await seen) seen = this.#starting;
    await this.#site.record.settled;
    this.#site.pages?.close();
    // The disk may be the very thing that has failed.
    results.push(...(await Promise.allSettled([this.#site.dataDir.release()])));
    const failed = results.find((result) => result.status === "rejected");
    const why = error ?? (failed && this.#shown(failed.reason));
    if (why === undefined) this.#closed.resolve();
    else this.#closed.reject(why);
  }
}

/** The state of a node that does not take part in a service yet. */
function pendingState(nodeId: NodeId, uptimeMs: number): NodeState {
  return {
    nodeId,
    phase: "pending",
    role: "none",
    view: view(0),
    lastSeqno: seqno(0),
    committed: "0.0",
    primary: null,
    channels: [],
    nodes: [],
    snapshots: { last: seqno(0), problem: null },
    uptimeMs,
  };
}

/** @returns undefined for the node of another copy of this package. */
export function keeperLineOf(node: RunningNode): KeeperLine | undefined {
  return node instanceof LocalNode ? node.keeperLine : undefined;
}
