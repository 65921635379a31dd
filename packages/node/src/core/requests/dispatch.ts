/**
 * Answers clients' requests. It finds the route, checks who may use it, and runs the request here
 * or forwards it to the primary. Every request gets exactly one answer, at its deadline at the
 * latest.
 */
import type { ServiceSigner } from "@sealane/ledger/append";
import { type NodeId, parseTxId, type TxId, type View } from "@sealane/wire";
import { type NetworkNode, type NodeState, parseJson, parseTxStatusResponse } from "@sealane/wire/api";
import { CERTIFICATE_BYTES_MAX } from "@sealane/wire/channel";
import type { Call, Headers, Reply } from "@sealane/wire/session";
import type { Route } from "../../app/app.js";
import { refuseBody } from "../../app/endpoint.js";
import { malformed, RequestError } from "../../base/errors.js";
import type { EventOutput, NodeEvent } from "../../base/events.js";
import { refuseConditions } from "../../base/http.js";
import { refuseLists, refuseUnknown } from "../../base/query.js";
import {
  type Answering,
  type ClientRequest,
  guard,
  jsonAnswer,
  NO_CLIENT,
  type RespondOutput,
  refusal,
} from "../../base/request.js";
import type { Way } from "../../base/rights.js";
import { hasDotSegment, nameOf, parseTarget, Router } from "../../base/routing.js";
import type { QueueState } from "../../base/vitals.js";
import { IssuerFetches } from "../features/application/issuer-keys.js";
import { JoinerEndpoint } from "../features/membership/joiner-endpoint.js";
import { WaitingJoiners } from "../features/membership/waiting-joiners.js";
import { Histories } from "../features/past/histories.js";
import { changesQuery } from "../features/past/history-query.js";
import { Receipts } from "../features/past/receipts.js";
import type { Releases } from "../features/upgrades/releases.js";
import type { EntryReads } from "../log/entry-reads.js";
import type { LogOutput } from "../log/log-output.js";
import type { ReplicatedLog } from "../log/replicated-log.js";
import type { Peers } from "../peers/peers.js";
import type { CoreConfig } from "../state/config.js";
import { CallerKeys } from "./caller-keys.js";
import { CommitWaiters } from "./commit-waiters.js";
import { Execution } from "./execution.js";
import { Forwarder } from "./forwarder.js";
import { Inspectors } from "./inspectors.js";
import { type ReadWaiter, ReadWaiters } from "./read-waiters.js";
import { type ServiceRoute, serviceRoutes } from "./service-routes.js";
import { primaryChanged, SIGNED_BODY_BYTES_MAX, SignedWrites } from "./signed-writes.js";
import { Writes } from "./writes.js";

/** A removed node answers only questions about itself, because its data is out of date. */
const RETIRED = "This node was removed from its service. Send this request to another node.";

const WRONG_WAY: Readonly<Record<Way, string>> = {
  client: "Only the nodes of the service send this request to each other.",
  web: "The port for web pages does not take this request. Send it to the port for clients.",
  forwarded: "A backup may not forward this request. Send it to this node directly.",
};

/** Without this, a client could wait for ever at a node that is cut off. */
const HEARS_NO_NEWS = new RequestError(
  "no-quorum",
  "This node knows no primary, so it does not hear what is committed. Watch at another node.",
);

/** The client would resolve the new address, and arrive at another endpoint. */
const NO_REDIRECT =
  'A path with "." or ".." as a part, or with a backslash, cannot be redirected. Send it to the primary.';

const NO_HEADERS: Headers = {};
const NO_BODY = new Uint8Array();

/** What the service signs in a receipt in COSE form. */
const SIGNATURE_SUBJECT = "sealane/ledger/signature";

export interface RequestParts {
  readonly log: ReplicatedLog;
  readonly peers: Peers;
  readonly entryReads: EntryReads;
  readonly releases: Releases;
}

export class ClientRequests {
  readonly #config: CoreConfig;
  readonly #log: ReplicatedLog;
  readonly #router: Router<ServiceRoute | Route>;
  readonly #commits = new CommitWaiters();
  readonly #reads = new ReadWaiters();
  readonly #execution: Execution;
  readonly #writes: Writes;
  readonly #signedWrites = new SignedWrites();
  readonly #forwarder: Forwarder;
  readonly #receipts: Receipts;
  readonly #histories: Histories;
  readonly #joiners: JoinerEndpoint;
  /** The parts in which requests wait. */
  readonly #parts: readonly { readonly waitUntilMs: number; handleTick(nowMs: number): void }[];
  readonly #waitingJoiners = new WaitingJoiners();
  readonly #callers: CallerKeys;
  readonly #inspectors: Inspectors;
  readonly issuers: IssuerFetches;
  readonly #outputs: (RespondOutput | EventOutput)[] = [];
  /** Undefined when nobody observes the node. */
  readonly #observe: ((event: NodeEvent) => void) | undefined;

  constructor(
    config: CoreConfig,
    { log, peers, entryReads, releases }: RequestParts,
    state: (nowMs: number) => NodeState,
  ) {
    this.#config = config;
    this.#observe = config.observe ? (event) => this.#outputs.push({ type: "event", event }) : undefined;
    this.#log = log;
    this.#callers = new CallerKeys(config.suite);
    const observe = (event: NodeEvent): void => this.#observe?.(event);
    const issuers = new IssuerFetches(config.fetchesKeys === true ? config.app.issuers : [], {
      log,
      askPrimary: (body, answer, nowMs) => this.askPrimary("PUT", "/node/issuer", body, answer, nowMs),
    });
    this.issuers = issuers;
    this.#execution = new Execution(config, { log, reads: this.#reads, issuers, observe });
    this.#inspectors = new Inspectors(config, { log, callers: this.#callers, execution: this.#execution });
    this.#writes = new Writes(log, this.#commits, this.#execution, config);
    this.#forwarder = new Forwarder(config, { log, peers }, this.#observe);
    this.#receipts = new Receipts(log, entryReads);
    this.#histories = new Histories(log, entryReads);
    this.#parts = [this.#commits, this.#reads, this.#receipts, this.#histories, this.#forwarder];
    this.#joiners = new JoinerEndpoint(config, {
      log,
      entryReads,
      callers: this.#callers,
      waiting: this.#waitingJoiners,
      observe,
    });
    this.#router = new Router([
      ...serviceRoutes(config, log, { joiners: this.#waitingJoiners, peers, releases, issuers, state }),
      ...config.app.routes,
    ]);
  }

  pollOutput(): RespondOutput | EventOutput | undefined {
    return this.#outputs.shift();
  }

  /**
   * Returns the recorded nodes. The primary adds those that ask to join, because only it knows
   * them.
   */
  withJoiners(recorded: readonly NetworkNode[]): readonly NetworkNode[] {
    return this.#log.standing.role === "primary" ? this.#waitingJoiners.shownWith(recorded) : recorded;
  }

  get queues(): readonly QueueState[] {
    const { queues } = this.#forwarder;
    const parts = [this.#commits, this.#reads, this.#signedWrites, this.#receipts, this.#histories];
    return [...parts.map(({ queue }) => queue), ...queues];
  }

  get waitUntilMs(): number {
    return Math.min(this.#signedWrites.waitUntilMs, ...this.#parts.map((part) => part.waitUntilMs));
  }

  handleRequest(request: ClientRequest, nowMs: number): void {
    const answer = this.#answering(request.id);
    guard(answer, () => this.#dispatch(request, answer, nowMs));
  }

  /** The result can wait for long. It must not keep the request's body in memory. */
  #answering(id: number): Answering {
    return (given) => this.#outputs.push({ type: "respond", id, ...given });
  }

  /**
   * The client of this request has gone away. If it asked for a write, that continues.
   * @returns whether the request has ended. Otherwise its answer still comes.
   */
  handleGone(id: number): boolean {
    return this.#histories.handleGone(id);
  }

  /** Call this once in each turn, before the entries of the turn are sent. */
  handleFlush(nowMs: number): void {
    this.#histories.handleFlush();
    const { standing, replica } = this.#log;
    this.#signedWrites.handleFlush(standing.role === "primary" ? replica.view : undefined, nowMs);
    for (const { request, answer } of this.#forwarder.takeOwn()) {
      guard(answer, () => this.#dispatch(request, answer, nowMs, this.#config.id));
    }
    this.#forwarder.handleFlush(nowMs);
  }

  /**
   * Sends the answers to requests that other nodes have forwarded. Those nodes give up all such
   * requests when they hear of a new view.
   */
  sendReplies(nowMs: number): void {
    this.#forwarder.sendReplies(nowMs);
  }

  /**
   * Gets a receipt for the node itself.
   * @param done - Called once with the receipt as JSON in UTF-8; with undefined when there is none.
   */
  askReceipt(txId: TxId, nowMs: number, done: (receipt: Uint8Array | undefined) => void): void {
    const answer: Answering = ({ status, body }) => done(status === 200 ? body : undefined);
    guard(answer, () => this.#receipts.handleRequest(txId, undefined, answer, this.#deadlineMs(nowMs)));
  }

  /** Sends a request of this node to the primary. */
  askPrimary(method: string, path: string, body: Uint8Array, answer: Answering, nowMs: number): void {
    guard(answer, () => this.#forwarder.forward({ id: NO_CLIENT, method, path, body }, answer, nowMs));
  }

  /**
   * Runs the requests that a backup has forwarded.
   * @param view - The backup's view. After a change of the view a backup tells its clients that the
   * outcome of their writes is unknown. So writes from an earlier view must not take effect later.
   */
  handleCalls(from: NodeId, view: View, calls: readonly Call[], nowMs: number): void {
    for (const call of calls) {
      const received = { from, callId: call.id };
      const answer: Answering = (given) => this.#forwarder.respond(received, given);
      guard(answer, () => {
        if (view !== this.#log.replica.view) throw primaryChanged();
        const executed = (txId: TxId): void => this.#forwarder.noteExecuted(received, txId);
        this.#dispatch({ ...call, id: NO_CLIENT }, answer, nowMs, from, executed);
      });
    }
  }

  handleReplies(from: NodeId, replies: readonly Reply[]): void {
    this.#forwarder.handleReplies(from, replies);
  }

  /** Answers the requests that waited for this decision of the log. */
  handleLogOutput(output: LogOutput): void {
    switch (output.type) {
      case "commit":
        this.#commits.handleCommit(output.seqno, (txId) => this.#log.replica.status(txId));
        this.#reads.handleCommit(output.seqno);
        this.#receipts.handleCommit();
        this.#histories.handleCommit();
        break;
      case "rolled-back":
        this.#commits.handleRollback(output.to, output.signedTo);
        break;
      case "read-ready":
        this.#reads.handleReady(output.token);
        break;
      case "read-refused":
        this.#reads.handleRefused(output.token, output.reason);
        break;
      case "role":
        this.#forwarder.handleView(this.#log.replica.view);
        this.issuers.handleRole();
        break;
    }
  }

  handleTick(nowMs: number): void {
    this.#waitingJoiners.handleTick(nowMs);
    for (const part of this.#parts) part.handleTick(nowMs);
  }

  /** This node stops or was removed. It will not learn whether the open writes commit. */
  handleEnd(): void {
    this.#commits.handleEnd();
    this.#forwarder.handleEnd();
  }

  /**
   * @param from - The node that forwarded the request. This node itself, if the request was waiting
   * to be forwarded when this node became the primary.
   * @param executed - Called when the answer has to wait for the commit of this transaction.
   */
  #dispatch(
    request: ClientRequest,
    answer: Answering,
    nowMs: number,
    from?: NodeId,
    executed: (txId: TxId) => void = () => {},
  ): void {
    const { path, query: asked, lists } = parseTarget(request.path);
    const query = request.from === undefined ? asked : { ...asked, from: `${request.from}` };
    const { route, params } = this.#router.find(request.method, path);
    const { right } = route;
    const { headers = NO_HEADERS, body, callerCertificate } = request;
    if (from === undefined) {
      this.#observe?.({
        ...{ type: "asked", id: request.id, route: nameOf(route), path, atMs: nowMs },
        ...(headers.tracestate !== undefined && { tracestate: headers.tracestate }),
        ...(headers.traceparent !== undefined && { traceparent: headers.traceparent }),
      });
    }
    const way = from === undefined ? (request.way ?? "client") : "forwarded";
    if (!right.ways.includes(way)) throw new RequestError("forbidden", WRONG_WAY[way]);
    if (this.#log.standing.isRetired && route.type !== "service") throw new RequestError("retired", RETIRED);
    if ((callerCertificate?.length ?? 0) > CERTIFICATE_BYTES_MAX) {
      throw new RequestError(
        "too-large",
        `The client certificate has more than ${CERTIFICATE_BYTES_MAX} bytes. Use a smaller one.`,
      );
    }
    const node = right.sender === "node" ? (from ?? this.#nodeWith(callerCertificate)) : undefined;
    const target = `${request.method} ${request.path}`;
    const input = { target, params, query, lists, headers, body, callerCertificate, node };
    const { description } = route;
    if (lists !== undefined) refuseLists(lists, description?.query !== undefined);
    if (route.parameters !== undefined) refuseUnknown(asked, route.parameters);
    refuseConditions(request.method, headers, description?.isConditional === true);
    const requireInspector = (): void => {
      if (right.sender === "inspector") this.#inspectors.require(input, path, nowMs);
    };
    requireInspector();
    const toPrimary = (): void => {
      if (from !== undefined) throw primaryChanged();
      // The primary cannot check what a client proved to this node in TLS. So this node forwards
      // only its own requests and those without a client certificate.
      const mayForward = right.sender === "node" ? node === this.#config.id : callerCertificate === undefined;
      if (mayForward) this.#forwarder.forward(request, answer, nowMs);
      else if (hasDotSegment(path)) throw malformed(NO_REDIRECT);
      else answer(this.#forwarder.redirect(request.path));
    };
    switch (route.type) {
      case "service":
        answer(jsonAnswer(200, route.run(input, nowMs)));
        break;
      case "read":
        refuseBody(body); // now, because a read that waits would keep it in memory
        if (isSerializable(query.consistency)) this.#execution.read(route, input, answer, nowMs);
        else if (this.#log.standing.role === "primary") this.#execution.readNewest(route, input, answer, nowMs);
        else toPrimary();
        break;
      case "join":
        this.#joiners.handleRequest(input, request.remoteAddress, answer, nowMs);
        break;
      case "receipt":
        this.#receipts.handleRequest(
          parseTxId(params.txId ?? ""),
          this.#signerOf(query.form, nowMs),
          answer,
          this.#deadlineMs(nowMs),
        );
        break;
      case "entry":
      case "entries":
      case "history": {
        const { id, remoteAddress } = request;
        const ask = (): void => {
          const question =
            route.type === "history"
              ? changesQuery(this.#execution.historyOf(route, input, nowMs), query)
              : route.run(input);
          if (question.watchedFrom !== undefined && this.#log.replica.primary === undefined) throw HEARS_NO_NEWS;
          const askedAt = this.#log.replica.commitSeqno;
          // A page can wait for later entries. Its reader may have lost the right meanwhile.
          const answerIfAllowed: Answering = (page) =>
            guard(answer, () => {
              if (page.status === 200 && this.#log.replica.commitSeqno > askedAt) {
                if (route.type === "history") this.#execution.historyOf(route, input, nowMs);
                else requireInspector();
              }
              answer(page);
            });
          this.#histories.handleRequest(id, question, answerIfAllowed, this.#deadlineMs(nowMs), remoteAddress);
        };
        const endsNow = route.type !== "entry" && query.to === undefined && query.watch !== "true";
        if (isSerializable(query.consistency) || !endsNow) ask();
        else {
          refuseBody(body); // as for a read
          this.#whenNewest(ask, answer, nowMs);
        }
        break;
      }
      case "write":
        if (this.#log.standing.role === "primary") {
          const listener = { answer, executed };
          if (right.cost === "signature") {
            // A copy, because the body of a call would keep the whole message in memory.
            const kept = { ...input, body: body.slice(0, SIGNED_BODY_BYTES_MAX + 1) };
            const begin = (atMs: number) => this.#writes.write(route, kept, listener, atMs);
            this.#signedWrites.add({ view: this.#log.replica.view, answer, begin }, body.length, nowMs);
          } else this.#writes.write(route, input, listener, nowMs);
        } else toPrimary();
        break;
      default:
        route satisfies never;
    }
  }

  /**
   * Calls `ready` once this node has committed every write that was answered before now. Only the
   * primary knows them, and only while it leads. So a backup asks it for its last committed
   * transaction, and waits for the commit of that one. etcd calls this ReadIndex.
   */
  #whenNewest(ready: () => void, answer: Answering, nowMs: number): void {
    const waiter: ReadWaiter = {
      deadlineMs: this.#deadlineMs(nowMs),
      ready: () => guard(answer, ready),
      refuse: (error) => answer(refusal(error)),
    };
    if (this.#log.standing.role === "primary") {
      this.#log.read(this.#reads.add(waiter), nowMs);
      return;
    }
    const handleNewest: Answering = (given) => {
      // A primary of the release before this one does not know the question. Such a release answers
      // from its own commit.
      if (given.status === 404) waiter.ready();
      else if (given.status !== 200) answer(given);
      else {
        const { txId } = parseTxStatusResponse(parseJson(given.body));
        this.#reads.addBehind(parseTxId(txId).seqno, waiter);
        this.#reads.handleCommit(this.#log.replica.commitSeqno);
      }
    };
    this.askPrimary("GET", "/node/commit", NO_BODY, (given) => guard(answer, () => handleNewest(given)), nowMs);
  }

  /** Who signs a receipt in this form. A receipt in JSON has the signature of a node. */
  #signerOf(form = "json", nowMs: number): ServiceSigner | undefined {
    if (form === "json") return undefined;
    if (form !== "cose") throw malformed('The parameter "form" must be "json" or "cose".');
    const { keyPair, id: issuer } = this.#log.committedService;
    const issuedAt = Math.floor(this.#log.timeOfDay.at(nowMs) / 1_000);
    return { keyPair, issuer, subject: SIGNATURE_SUBJECT, issuedAt };
  }

  idOf(certificate: Uint8Array | undefined): NodeId | undefined {
    try {
      return this.#nodeWith(certificate);
    } catch {
      return undefined; // Callers may have keys of any kind.
    }
  }

  #deadlineMs(nowMs: number): number {
    return nowMs + this.#config.timing.commitTimeoutMs;
  }

  /** The node whose key the client holds, as TLS has proven. */
  #nodeWith(certificate: Uint8Array | undefined): NodeId | undefined {
    return certificate === undefined ? undefined : this.#callers.of(certificate).id;
  }
}

/** Reads `?consistency=`. As in etcd, a read is linearizable unless it asks for less. */
function isSerializable(consistency = "linearizable"): boolean {
  if (consistency === "serializable") return true;
  if (consistency === "linearizable") return false;
  throw malformed('The parameter "consistency" must be "linearizable" or "serializable".');
}
