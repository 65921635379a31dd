/**
 * Answers clients' requests. When a request has its turn, this finds the route, checks who may use
 * it, and runs the request here or forwards it to the primary. Every request gets exactly one
 * answer, at its deadline at the latest.
 */

import type { NodeId, TxId, View } from "@sealane/wire";
import { CERTIFICATE_BYTES_MAX } from "@sealane/wire/channel";
import type { Call, Headers } from "@sealane/wire/session";
import { type RoutedRequest, refuseBody } from "../../app/accept.js";
import { malformed, RequestError, stopping } from "../../base/errors.js";
import { isSerializable } from "../../base/query.js";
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
import { hasDotSegment, nameOf, parseTarget, type Router } from "../../base/routing.js";
import type { Feature, Listeners, Route, Waiting } from "../feature.js";
import type { Lane } from "./call-queue.js";
import { CommitWaiters } from "./commit-waiters.js";
import { inspectorCheck } from "./inspectors.js";
import { type Fate, Intake } from "./intake.js";
import type { NodeParts } from "./node-parts.js";
import { requireOwner } from "./owners.js";
import { refuseIgnored, routerOf } from "./routes.js";
import type { SessionOutput } from "./sessions.js";
import { Sessions } from "./sessions.js";
import { primaryChanged, SIGNED_BODY_BYTES_MAX, SignedWrites } from "./signed-writes.js";
import { type WriteListener, type WriteRoute, Writes } from "./writes.js";

const WRONG_WAY: Readonly<Record<Way, string>> = {
  client: "Only the nodes of the service send this request to each other.",
  web: "The port for web pages does not take this request. Send it to the port for clients.",
  forwarded: "A backup may not forward this request. Send it to this node directly.",
};
/** A removed node answers only questions about itself, because its data is out of date. */
const RETIRED = "This node was removed from its service. Send this request to another node.";
/** The client would resolve the new address, and arrive at another endpoint. */
const NO_REDIRECT =
  'A path with "." or ".." as a part, or with a backslash, cannot be redirected. Send it to the primary.';
const LARGE_CERTIFICATE = `The client certificate has more than ${CERTIFICATE_BYTES_MAX} bytes. Use a smaller one.`;
const NO_HEADERS: Headers = {};

export class Dispatch implements Feature {
  readonly sessions: Sessions;
  readonly router: Router<Route>;
  readonly waiting: readonly Waiting[];
  readonly #parts: NodeParts<RespondOutput | SessionOutput>;
  readonly #requireInspector: ReturnType<typeof inspectorCheck>;
  readonly #commits = new CommitWaiters();
  readonly #intake: Intake;
  readonly #writes: Writes;
  readonly #signedWrites = new SignedWrites();
  /** The parts of the features in which requests may wait. */
  readonly #holders: readonly Waiting[];

  constructor(parts: NodeParts<RespondOutput | SessionOutput>, features: readonly Feature[]) {
    this.#parts = parts;
    this.router = routerOf(features);
    this.#requireInspector = inspectorCheck(parts);
    this.#intake = new Intake(parts, this.#commits);
    this.#writes = new Writes(parts, this.#commits);
    this.#holders = features.flatMap(({ waiting = [] }) => waiting);
    this.sessions = new Sessions(this, parts.outputs);
    this.waiting = [this.#intake, this.#commits, this.#signedWrites, parts.forwarder];
  }

  readonly on: Listeners = {
    request: ({ request }, nowMs) => {
      const { calls } = this.#intake;
      const isFirst = calls.isEmpty;
      this.handleRequest(request, this.#responding(request.id), nowMs, request.remoteAddress ?? "");
      if (isFirst) calls.work(nowMs);
    },
    work: (_, nowMs) => void this.#intake.calls.work(nowMs),
    gone: ({ id }) => void this.handleGone(id),
    "session-opened": (input, nowMs) => this.sessions.handle(input, nowMs),
    "session-message": (input, nowMs) => this.sessions.handle(input, nowMs),
    "session-blocked": (input, nowMs) => this.sessions.handle(input, nowMs),
    "session-closed": (input, nowMs) => this.sessions.handle(input, nowMs),
    commit: ({ seqno }) => this.#commits.handleCommit(seqno, (txId) => this.#parts.log.replica.status(txId)),
    "rolled-back": ({ to, signedTo }) => this.#commits.handleRollback(to, signedTo),
    role: (_, nowMs) => {
      const { forwarder, log } = this.#parts;
      forwarder.handlePrimary(nowMs);
      forwarder.handleView(log.replica.view, nowMs);
      if (log.standing.isRetired) this.#end();
    },
    stop: () => {
      this.#end();
      this.#intake.calls.refuseAll(refusal(stopping()));
      this.#parts.outputs.later(() => this.sessions.handleEnd());
    },
    flush: (_, nowMs) => {
      const { config, forwarder, log } = this.#parts;
      for (const { request, answer } of forwarder.takeOwn()) {
        const begin: Fate["begin"] = (own, lane, atMs) =>
          guard(answer, () => this.#dispatch(own, lane, answer, atMs, config.id));
        this.#intake.add(config.id, request, { begin, refuse: (_, given) => answer(given) }, nowMs);
      }
      this.#intake.handleFlush(nowMs);
      this.#signedWrites.handleFlush(log.standing.role === "primary" ? log.replica.view : undefined, nowMs);
      forwarder.handleFlush(nowMs);
    },
  };

  /** Whether the input `work` would begin a call. */
  hasWork(nowMs: number): boolean {
    return this.#intake.calls.hasWork(nowMs);
  }

  /** Takes a request of a client of this node. @param sender - Its session, or else its address. */
  handleRequest(request: ClientRequest, answer: Answering, nowMs: number, sender: Lane): void {
    const observed = this.#observed(request.id, answer);
    const begin: Fate["begin"] = (own, lane, atMs) => guard(observed, () => this.#dispatch(own, lane, observed, atMs));
    // The observer counts a refusal only if it knows the route.
    const refuse: Fate["refuse"] = (own, refused) =>
      guard(observed, () => {
        if (observed !== answer) this.#route(own, undefined);
        observed(refused);
      });
    this.#intake.add(sender, request, { begin, refuse }, nowMs);
  }

  /**
   * The client of this request has gone away. A write that has begun continues.
   * @returns whether the request has ended. Otherwise its answer still comes.
   */
  handleGone(id: number): boolean {
    return this.#intake.calls.cancel(id) || this.#holders.some((part) => part.handleGone?.(id));
  }

  /**
   * Takes the requests that a backup has forwarded.
   * @param view - The backup's view. After a change of the view a backup tells its clients that the
   * outcome of their writes is unknown. So writes from an earlier view must not take effect later.
   */
  handleCalls(from: NodeId, view: View, calls: readonly Call[], nowMs: number): void {
    const { forwarder, log } = this.#parts;
    for (const call of calls) {
      const received = { from, callId: call.id };
      const answer: Answering = (given) => forwarder.respond(received, given);
      const executed = (txId: TxId): void => forwarder.noteExecuted(received, txId);
      const begin: Fate["begin"] = (request, lane, atMs) =>
        guard(answer, () => {
          if (view !== log.replica.view) throw primaryChanged();
          this.#dispatch(request, lane, answer, atMs, from, executed);
        });
      this.#intake.add(from, { ...call, id: NO_CLIENT }, { begin, refuse: (_, given) => answer(given) }, nowMs);
    }
  }

  /** These two callbacks can wait for long. They must not keep the request's body in memory. */
  #responding(id: number): Answering {
    return (given) => this.#parts.outputs.push({ type: "respond", id, ...given });
  }

  #observed(id: number, answer: Answering): Answering {
    const observe = this.#parts.outputs.observeTraffic;
    if (observe === undefined) return answer;
    return (given) => {
      observe({ type: "answered", id, status: given.status });
      answer(given);
    };
  }

  /** This node stops or was removed. It will not learn whether the open writes commit. */
  #end(): void {
    this.#commits.handleEnd();
    this.#parts.forwarder.handleEnd();
  }

  /**
   * @param from - The node that forwarded the request. This node itself, if the request was waiting
   * to be forwarded when this node became the primary.
   * @param executed - Called when the answer has to wait for the commit of this transaction.
   */
  #dispatch(
    request: ClientRequest,
    lane: Lane,
    answer: Answering,
    nowMs: number,
    from?: NodeId,
    executed: (txId: TxId) => void = () => {},
  ): void {
    const { config, execution, forwarder, log } = this.#parts;
    const { route, input, path } = this.#route(request, from);
    const requireRight = (): void => {
      if (route.right.sender === "inspector") this.#requireInspector(route, input, path, nowMs);
      if (route.right.sender === "owner") requireOwner(this.#parts, input);
    };
    requireRight();
    if (route.type === "read") refuseBody(input.body); // now, because a read that waits would keep it
    if (route.type === "local")
      answer({ ...jsonAnswer(200, route.run(input, nowMs)), ...(route.headers && { headers: route.headers() }) });
    else if (route.type === "later" && (!route.isForPrimary || log.standing.role === "primary")) {
      route.run(input, { id: request.id, remoteAddress: request.remoteAddress, answer, requireRight }, nowMs);
    } else if (route.type === "read" && isSerializable(input.query)) execution.read(route, input, answer, nowMs);
    else if (log.standing.role !== "primary") {
      if (from !== undefined) throw primaryChanged();
      execution.requireMayForward(route, input, nowMs);
      // The primary cannot check what a client proved to this node in TLS. So this node forwards
      // only its own requests and those without a client certificate.
      const mayForward = isForNodes(route) ? input.node === config.id : !input.callerCertificate;
      if (mayForward) forwarder.forward(request, answer, nowMs);
      else if (hasDotSegment(path)) throw malformed(NO_REDIRECT);
      else answer(forwarder.redirect(request.path));
    } else if (route.type === "read") {
      const { id } = request;
      execution.readNewest(route, input, answer, nowMs, (read) => this.#intake.resume(lane, id, read, answer));
    } else if (route.type === "write") {
      if (route.right.cost === "signature") this.#writeSigned(route, input, { answer, executed }, nowMs);
      else this.#writes.write(route, input, { answer, executed }, nowMs);
    }
  }

  /** The write waits with a copy of its body, because that of a call keeps the whole message. */
  #writeSigned(route: WriteRoute, input: RoutedRequest, listener: WriteListener, nowMs: number): void {
    const kept = { ...input, body: new Uint8Array(input.body.subarray(0, SIGNED_BODY_BYTES_MAX + 1)) };
    const begin = (atMs: number) => this.#writes.write(route, kept, listener, atMs);
    this.#signedWrites.add(
      { view: this.#parts.log.replica.view, answer: listener.answer, begin },
      input.body.length,
      nowMs,
    );
  }

  /** Finds the route, and refuses what does not fit it. @throws RequestError. */
  #route(request: ClientRequest, from: NodeId | undefined): { route: Route; input: RoutedRequest; path: string } {
    const { callers, log, outputs } = this.#parts;
    const { id, method, headers = NO_HEADERS, body, callerCertificate } = request;
    const { path, query: asked, lists } = parseTarget(request.path);
    const { route, params } = this.router.find(method, path);
    const { right } = route;
    if (from === undefined && outputs.observeTraffic !== undefined) {
      const { traceparent, tracestate } = headers;
      const trace = traceparent === undefined ? undefined : { traceparent, ...(tracestate && { tracestate }) };
      outputs.observeTraffic({ type: "asked", id, route: nameOf(route), path, ...trace });
    }
    const way = from === undefined ? (request.way ?? "client") : "forwarded";
    if (!right.ways.includes(way)) throw new RequestError("forbidden", WRONG_WAY[way]);
    if (log.standing.isRetired && route.type !== "local") throw new RequestError("retired", RETIRED);
    if ((callerCertificate?.length ?? 0) > CERTIFICATE_BYTES_MAX)
      throw new RequestError("too-large", LARGE_CERTIFICATE);
    refuseIgnored(route, asked, lists, headers);
    const node = isForNodes(route) ? (from ?? (callerCertificate && callers.of(callerCertificate).id)) : undefined;
    const query = request.from === undefined ? asked : { ...asked, from: `${request.from}` };
    const target = `${method} ${request.path}`;
    return { route, path, input: { target, params, query, lists, headers, body, callerCertificate, node } };
  }
}

function isForNodes({ right }: Route): boolean {
  return right.sender === "node" || right.sender === "owner";
}
