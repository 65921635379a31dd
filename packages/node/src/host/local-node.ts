/**
 * A node in this process, from the opening of its ports until it stops. `ServiceEntry` gives it its
 * `Membership`. While the node takes part in its service, `NodeHost` runs its core.
 */

import { setTimeout as delay } from "node:timers/promises";
import { pemEncode } from "@sealane/crypto";
import { nativeTokenSignatures as tokens } from "@sealane/crypto/native";
import type { FileLedger } from "@sealane/ledger/files";
import type { Frame, FrameVerdict } from "@sealane/transport";
import { type NodeId, parseAddress, seqno, utf8, view } from "@sealane/wire";
import {
  countsForMajorities,
  type NetworkNode,
  type NodeState,
  standingOf,
  type UpgradeState,
} from "@sealane/wire/api";
import { RequestError } from "../base/errors.js";
import { methodNotAllowed, refuseConditions } from "../base/http.js";
import { type Answer, refusal } from "../base/request.js";
import type { Vitals } from "../base/vitals.js";
import type { CertificateOutput } from "../core/log/log-output.js";
import { NodeCore } from "../core/node-core.js";
import type { Start } from "../core/state/config.js";
import { isEndorsedFor } from "../core/state/identity.js";
import { NOTHING_YET } from "../core/state/restart.js";
import type { ApiRequest, FileAnswer } from "./api/api-server.js";
import { forOldClient } from "./api/deprecated.js";
import { hostRouteOf } from "./api/host-routes.js";
import { headersNamed } from "./api/http-forms.js";
import type { SessionOpener } from "./api/session-server.js";
import { NodeRecord } from "./directory/node-record.js";
import type { SnapshotStore } from "./directory/snapshot-store.js";
import { Storage } from "./directory/storage.js";
import { IssuerFollower } from "./issuer-keys.js";
import { askNetwork } from "./joining/ask-network.js";
import { runsFirstRelease } from "./joining/first-release.js";
import { NodeHost } from "./node-host.js";
import type { NodeSetup, WebOptions } from "./node-setup.js";
import { Ports } from "./ports.js";
import type { CertificateName, RunningNode } from "./running-node.js";
import { nowMs } from "./shared/clock.js";
import { deadline } from "./shared/deadline.js";
import { Deferred } from "./shared/deferred.js";
import { asNodeError, messageOf, NodeError } from "./shared/errors.js";
import {
  type Membership,
  type NodeKeys,
  renewedMembership,
  type TlsIdentity,
  tlsIdentity,
} from "./shared/membership.js";
import { Problems } from "./shared/problems.js";
import { RELEASE } from "./shared/release.js";
import { readWebCertificate, watchWebCertificate } from "./web-certificate.js";

/** A service that is upgraded from 0.1.0 uses its formats for about an hour. */
const FIRST_RELEASE_EVERY_MS = 10_000;
const HEALTHY = utf8('{"status":"ok"}');
const NO_SESSION = refusal(
  new RequestError("malformed", "This path only opens sessions. Use a WebSocket, or @sealane/client."),
);

const NOT_FOR_PAGES = refusal(
  new RequestError("forbidden", "The port for web pages has no snapshots. Ask the port for clients."),
);

/** The open files of a node that takes part. */
export interface NodeFiles {
  readonly ledger: FileLedger;
  readonly snapshots: SnapshotStore;
}

export class LocalNode implements RunningNode {
  readonly #ready = new Deferred<void>();
  readonly #retired = new Deferred<void>();
  readonly #closed = new Deferred<void>();
  readonly #stopping = new AbortController();
  readonly #startedMs = nowMs();
  readonly #ports: Ports;
  readonly #issuers: ReadonlyMap<string, IssuerFollower>;
  readonly setup: NodeSetup;
  readonly record: NodeRecord;
  readonly nodeId: NodeId;
  readonly nodeAddress: string;
  readonly apiAddress: string;
  readonly apiUrl: string;
  readonly webAddress: string | undefined;
  readonly ready = this.#ready.promise;
  readonly retired = this.#retired.promise;
  readonly closed = this.#closed.promise;
  /** Aborted when the node begins to stop. */
  readonly stopping: AbortSignal = this.#stopping.signal;
  #usingDirectory: Promise<unknown> = Promise.resolve();
  #host: NodeHost | undefined;
  #membership: Membership | undefined;
  /** Set when the node writes to its directory that it was removed. */
  #notingRetired: Promise<void> | undefined;
  #stop: Promise<void> | undefined;
  serviceCertificate: string | undefined;

  private constructor(setup: NodeSetup, ports: Ports) {
    this.setup = setup;
    this.#ports = ports;
    this.record = new NodeRecord(setup.dataDir, ports.whereabouts);
    ({ nodeId: this.nodeId, nodeAddress: this.nodeAddress, apiAddress: this.apiAddress } = ports.whereabouts);
    this.apiUrl = `https://${this.apiAddress}`;
    this.webAddress = ports.webAddress;
    const { web } = setup;
    if (web !== undefined) watchWebCertificate(web, () => void this.#renewWeb(web), this.stopping);
    void setup.dataDir.lost.then((error) => this.fail(error));
    this.#issuers = new Map(setup.app.issuers.map((issuer) => [issuer, this.#follow(issuer)]));
    const stop = (): void => void this.stop();
    setup.signal?.addEventListener("abort", stop, { once: true });
    this.stopping.addEventListener("abort", () => setup.signal?.removeEventListener("abort", stop));
  }

  /** Opens the ports. @throws NodeError `address-in-use`, `bad-address`, `aborted`. */
  static async listen(setup: NodeSetup): Promise<LocalNode> {
    if (setup.signal?.aborted) throw new NodeError("aborted", "The node was stopped before it listened.");
    let node: LocalNode | undefined;
    const ports = await Ports.open(setup, {
      handleFrame: (frame) => node?.handleFrame(frame) ?? "unproven",
      handleRequest: async (request, gone) => {
        const answer = (await node?.handleRequest(request, gone)) ?? notTrusted();
        return "pieces" in answer ? answer : forOldClient(request, answer, setup.oldClients);
      },
      openSession: (caller, link) => node?.openSession(caller, link),
    });
    node = new LocalNode(setup, ports);
    return node;
  }

  get keys(): NodeKeys {
    return this.setup.keys;
  }

  get unendorsedHost(): string | undefined {
    const { host } = parseAddress(this.apiAddress);
    const certificate = this.#membership?.certificate;
    return certificate === undefined || isEndorsedFor(this.setup.suite, certificate, host) ? undefined : host;
  }

  state(): NodeState {
    if (this.#host === undefined) return pendingState(this.nodeId, nowMs() - this.#startedMs);
    return this.#stop === undefined ? this.#host.state : { ...this.#host.state, phase: "stopping" };
  }

  get upgrade(): UpgradeState | undefined {
    return this.#host?.upgrade;
  }

  get vitals(): Vitals | undefined {
    const vitals = this.#host?.vitals;
    return vitals && { ...vitals, queues: [...vitals.queues, ...this.#ports.queues] };
  }

  get certificateEnds(): ReadonlyMap<CertificateName, number> {
    return this.#ports.certificateEnds;
  }

  /**
   * Takes part in the service from now on.
   * @param beforeStart - Called when the core has accepted `start`, and before the core does
   *   anything.
   */
  async takePart(
    membership: Membership,
    start: Start,
    { ledger, snapshots }: NodeFiles,
    beforeStart?: () => Promise<void>,
  ): Promise<void> {
    const { dataDir, observer } = this.setup;
    let core: NodeCore;
    try {
      core = this.#makeCore(membership, start);
      await beforeStart?.();
      if (this.stopping.aborted) throw new NodeError("aborted", "The node was stopped while it started.");
    } catch (cause) {
      await ledger.close();
      throw cause;
    }
    this.#membership = membership;
    this.#ports.setCertificate(membership);
    this.serviceCertificate = pemEncode("CERTIFICATE", membership.service.certificate);
    const hardState = "replay" in start ? start.replay.hardState : NOTHING_YET;
    const problems = new Problems(observer);
    this.#host = new NodeHost(
      {
        core,
        transport: this.#ports.transport,
        ledger,
        snapshots,
        room: dataDir.room,
        observer,
        problems,
        askNetwork: (address) =>
          askNetwork(address, this.serviceCertificate ?? "", this.#identity, this.stopping, problems),
        showsSnapshots: typeof this.setup.app.inspect !== "function",
        onReady: () => this.#ready.resolve(),
        onRetired: () => void this.#noteRetired(),
        onFailed: (error) => this.fail(error),
        onCertificate: (issued) => this.#renew(issued),
        fetchKeys: (issuer) => this.#issuers.get(issuer)?.fetchNow(),
      },
      (handlers) => new Storage(ledger, dataDir, hardState, nowMs, handlers),
    );
    this.#watchForFirstRelease().catch((cause: unknown) => this.fail(cause));
  }

  #follow(issuer: string): IssuerFollower {
    const { observer } = this.setup;
    const follower = new IssuerFollower(issuer, {
      leads: () => this.#host?.leads === true,
      take: (keys) => this.#host?.handleIssuerKeys(issuer, keys),
      onFetched: (problem) => {
        this.#host?.handleIssuerFetched(issuer, problem);
        const outcome =
          problem === undefined ? ({ state: "fetched" } as const) : ({ state: "failed", problem } as const);
        observer?.({ type: "issuer", issuer, ...outcome, atMs: nowMs() });
      },
      onIdle: () => observer?.({ type: "issuer", issuer, state: "idle", atMs: nowMs() }),
    });
    follower.follow(this.stopping).catch((cause: unknown) => this.fail(cause));
    return follower;
  }

  /** Tells the observer about each peer that runs release 0.1.0, while there can be one. */
  async #watchForFirstRelease(): Promise<void> {
    const { stopping, setup } = this;
    const reported = new Set<NodeId>();
    const look = async ({ id, status, apiAddress }: NetworkNode): Promise<void> => {
      if (id === this.nodeId || status !== "trusted" || reported.has(id)) return;
      const { serviceCertificate = "" } = this;
      if (!(await runsFirstRelease(`https://${apiAddress}`, serviceCertificate, this.#identity, stopping))) return;
      reported.add(id);
      setup.observer?.({ type: "rejected", peer: id, code: "release-0.1.0", atMs: nowMs() });
    };
    while (!stopping.aborted && this.upgrade?.formats === 1) {
      await Promise.all(this.state().nodes.map(look));
      await delay(FIRST_RELEASE_EVERY_MS, undefined, { signal: stopping, ref: false }).catch(() => {});
    }
  }

  /** Proves in TLS that this node asks. */
  get #identity(): TlsIdentity | undefined {
    const { suite, keys } = this.setup;
    return this.#membership && tlsIdentity(suite, keys, this.#membership.certificate);
  }

  /** Stops the core and closes its files, but keeps the ports. `takePart` can follow. */
  async pause(): Promise<void> {
    const host = this.#host;
    this.#host = undefined;
    await host?.stop();
  }

  #makeCore(membership: Membership, start: Start): NodeCore {
    const { suite, keys, app, timing, signing, voting, snapshotEvery, observer, development } = this.setup;
    const { upgradeAfterMs, replaceAfterMs } = this.setup;
    const { nodeAddress, apiAddress } = this;
    const settings = {
      suite,
      app,
      timing,
      signing,
      snapshotEvery,
      release: RELEASE,
      ...(upgradeAfterMs !== undefined && { upgradeAfterMs }),
      ...(replaceAfterMs !== undefined && { replaceAfterMs }),
      development,
      tokens,
      fetchesKeys: true,
      observe: observer !== undefined,
    };
    return new NodeCore({ ...membership, ...voting, ...settings, ...keys, nodeAddress, apiAddress, start }, nowMs());
  }

  /** Makes a request as a client of this node. */
  request: NodeHost["handleRequest"] = async (request) => this.#host?.handleRequest(request) ?? notTrusted();

  handleMoved: NodeHost["handleMoved"] = (nodes) => this.#host?.handleMoved(nodes);

  /** Keeps the directory for this node until `work` has ended, even if the node stops before. */
  useDirectory<T>(work: Promise<T>): Promise<T> {
    this.#usingDirectory = Promise.allSettled([this.#usingDirectory, work]);
    return work;
  }

  /** Writes the membership to `node.json`. */
  note(membership: Membership): Promise<void> {
    return this.record.noteMember(membership, () => (this.#host?.state.phase === "retired" ? "retired" : "member"));
  }

  /** Uses new certificates of the service. */
  #renew(issued: CertificateOutput): void {
    if (this.#membership === undefined) return;
    this.#membership = renewedMembership(this.setup.suite, this.#membership, issued);
    this.#ports.setCertificate(this.#membership);
    this.serviceCertificate = pemEncode("CERTIFICATE", issued.serviceCertificate);
    this.note(this.#membership).catch((cause: unknown) => this.fail(cause));
  }

  /** Uses the new certificate for web pages, or keeps the one before. */
  async #renewWeb(web: WebOptions): Promise<void> {
    let problem: string | undefined;
    try {
      this.#ports.setWebCertificate(await readWebCertificate(web));
    } catch (error) {
      problem = messageOf(error);
    }
    this.setup.observer?.({ type: "web-certificate", problem, atMs: nowMs() });
  }

  /**
   * Writes to the directory that the service has removed this node. After a crash the ledger alone
   * may not show that the removal was committed.
   */
  #noteRetired(): Promise<void> {
    if (this.#membership === undefined) return Promise.resolve();
    this.#notingRetired ??= this.note(this.#membership).then(
      () => this.#retired.resolve(),
      (cause: unknown) => this.fail(cause),
    );
    return this.#notingRetired;
  }

  async handOver(): Promise<void> {
    if (this.setup.voting.readLease !== undefined) return; // the other nodes would refuse to vote
    const state = this.state();
    const others = state.nodes.filter((node) => countsForMajorities(node) && node.id !== this.nodeId);
    if (others.length === 0 || !standingOf(state).canCommit) return; // nobody could take over
    const enough = deadline(this.stopping, this.setup.timing.electionTimeoutMs);
    await Promise.race([this.#host?.leave(), new Promise((resolve) => enough.addEventListener("abort", resolve))]);
  }

  stop(): Promise<void> {
    this.#stop ??= this.#end(undefined);
    return this.#stop;
  }

  /** Stops the node because of an error, which `closed` reports. */
  fail(error: unknown): void {
    this.#stop ??= this.#end(asNodeError(error));
  }

  async #end(error: NodeError | undefined): Promise<void> {
    this.#stopping.abort();
    if (this.#host?.state.phase === "retired") await this.#noteRetired();
    for (const awaited of [this.#ready, this.#retired]) {
      awaited.reject(error ?? new NodeError("aborted", "The node was stopped."));
    }
    const results = await Promise.allSettled([this.#host?.stop(), this.#ports.close()]);
    await this.record.settled;
    await this.#usingDirectory;
    await this.setup.dataDir.release();
    const failed = results.find((result) => result.status === "rejected");
    const why = error ?? (failed && asNodeError(failed.reason));
    if (why === undefined) this.#closed.resolve();
    else this.#closed.reject(why);
  }

  handleFrame(frame: Frame): FrameVerdict {
    return this.#host?.handleFrame(frame) ?? "unproven";
  }

  openSession: SessionOpener = (caller, link) => this.#host?.openSession(caller, link);

  async handleRequest(request: ApiRequest, gone?: AbortSignal): Promise<Answer | FileAnswer> {
    const host = this.#host;
    const route = hostRouteOf(request.path);
    if (route !== undefined) refuseConditions(request.method, request.headers, false);
    switch (route) {
      case "GET /health":
        return healthy(request);
      case "GET /node/session":
        return NO_SESSION;
      case "GET /node/snapshot":
      case "GET /node/snapshot/:name":
        if (request.way === "web") return NOT_FOR_PAGES;
        return host?.handleSnapshotRequest(request) ?? notTrusted();
      case undefined: {
        // RFC 9110 §9.3.2: HEAD is GET. The server leaves out the body.
        const method = request.method === "HEAD" ? "GET" : request.method;
        if (host !== undefined)
          return host.handleRequest(
            { ...request, method, headers: headersNamed(this.setup.app.headers, request.headers) },
            gone,
          );
        if (request.path !== "/node/state" || method !== "GET") return notTrusted();
        return { status: 200, body: utf8(JSON.stringify(this.state())) };
      }
      default:
        return route satisfies never;
    }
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

function healthy({ method }: ApiRequest): Answer {
  if (method === "GET" || method === "HEAD") return { status: 200, body: HEALTHY };
  return refusal(methodNotAllowed(method, ["GET"]));
}

function notTrusted(): Answer {
  const what = "This node does not take part in its service yet";
  return refusal(new RequestError("not-trusted", `${what}. Send this request to another node, or try again later.`));
}
