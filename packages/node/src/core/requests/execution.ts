/**
 * Runs an application's handlers on this node: it finds out who calls, and says why a handler has
 * failed. `writes.ts` adds what a write needs.
 *
 * A read sees committed state only. A linearizable read also waits until the primary has confirmed
 * that this state is the newest.
 */

import type { Reader } from "@sealane/kv";
import { parseTxId } from "@sealane/wire";
import { ERROR_MESSAGE_CHARS_MAX, parseErrorAnswer, parseJson, parseTxStatusResponse } from "@sealane/wire/api";
import type { Circumstances, RoutedRequest } from "../../app/accept.js";
import type { GuardedRoute, HistoryRoute } from "../../app/app.js";
import { type Caller, identify, type Rule, requireAllowed } from "../../app/callers.js";
import type { KeyHistory, MapHistory, ReadEndpoint } from "../../app/endpoint.js";
import { unknownIssuer } from "../../app/jwt.js";
import { keyHolders, NEEDS_KEY, passGate } from "../../app/log/gate.js";
import { AS_HEADER } from "../../app/naming.js";
import { Random } from "../../app/random.js";
import { withDetails } from "../../app/reply.js";
import { failureText, malformed, RequestError, toRequestError } from "../../base/errors.js";
import type { Outputs } from "../../base/outputs.js";
import { type Answer, type Answering, guard, jsonAnswer, refusal } from "../../base/request.js";
import { nameOf, type RoutePattern } from "../../base/routing.js";
import { withThrown } from "../../base/thrown.js";
import type { CoreConfig } from "../config.js";
import type { ReplicatedLog } from "../log/replicated-log.js";
import { THIS_RELEASE } from "../state/formats.js";
import type { Machine } from "../state/machine.js";
import { Fitness } from "./fitness.js";
import type { Forwarder } from "./forwarder.js";
import { type ReadWaiter, ReadWaiters } from "./read-waiters.js";

export interface ExecutionParts {
  readonly config: CoreConfig;
  readonly outputs: Outputs;
  readonly machine: Machine;
  readonly log: ReplicatedLog;
  readonly forwarder: Forwarder;
  readonly issuers: {
    handleUnknownKey(issuer: string, kid: string | undefined, nowMs: number): RequestError | undefined;
  };
}

type ReadRoute = GuardedRoute & Pick<ReadEndpoint, "run">;
type Resume = (read: () => void) => void;

const OF_A_LOG = [keyHolders];
const NEEDS_CALLER =
  "This service is not public, so its records and events need the credentials of a user. " +
  "Its owner can let everybody in with --public (in a program: public: true).";
const TAKES_NO_NAME = 'This service takes no "as", because its application finds out who calls. Leave it out.';

export class Execution {
  readonly waiters = new ReadWaiters();
  readonly fitness: Fitness;
  readonly #parts: ExecutionParts;
  readonly #random: Random;
  readonly #readsNames: boolean;
  readonly #newestFormats: Circumstances["newestFormats"];
  readonly #isExecuted = (writeId: string): boolean => this.#parts.log.state.writeIds.isExecuted(writeId);

  constructor(parts: ExecutionParts) {
    this.#parts = parts;
    this.#random = new Random(parts.config.suite);
    this.fitness = new Fitness(parts.config);
    const { app, isEmbedded, release = THIS_RELEASE } = parts.config;
    this.#readsNames = app.authenticate.some(({ headers }) => headers?.includes(AS_HEADER));
    this.#newestFormats = isEmbedded ? { formats: release.formats, release: release.name } : undefined;
  }

  /** Reads what this node knows to be committed. Other nodes may know of newer commits. */
  read(route: ReadRoute, request: RoutedRequest, answer: Answering, nowMs: number): void {
    const state = this.#parts.log.store.read("committed");
    const run = (): Answer => {
      const { body, details } = withDetails(
        route.run(state, request, this.circumstances(route, state, request, nowMs)),
      );
      const given = jsonAnswer(details.status ?? 200, body);
      // After a spread, each new member costs a new hidden class in V8.
      return details.headers === undefined ? given : { headers: details.headers, ...given };
    };
    answer(this.orExplain(route, run));
  }

  /**
   * Reads on the primary. The read sees every write that was answered before it began.
   * @param resume - Runs the read once it is confirmed, at once or in a later turn.
   */
  readNewest(route: ReadRoute, request: RoutedRequest, answer: Answering, nowMs: number, resume: Resume): void {
    const ready = () => resume(() => guard(answer, () => this.read(route, request, answer, nowMs)));
    this.whenNewest({ ready, refuse: (error) => answer(refusal(error)) }, nowMs);
  }

  /** What a client asks for the history of. */
  historyOf(route: HistoryRoute, request: RoutedRequest, nowMs: number): KeyHistory | MapHistory {
    const state = this.#parts.log.store.read("committed");
    return this.orExplain(route, () => route.run(state, request, this.circumstances(route, state, request, nowMs)));
  }

  get isLog(): boolean {
    return this.fitness.isLog(this.#parts.log.store.read("latest"));
  }

  /** @param isOpen - Whether the request may do without a caller. */
  identify(state: Reader, request: RoutedRequest, isOpen: boolean, nowMs: number): Caller | undefined {
    const { app, suite, tokens } = this.#parts.config;
    const { machine, issuers } = this.#parts;
    const unknownKey = (issuer: string, kid: string | undefined) => issuers.handleUnknownKey(issuer, kid, nowMs);
    const caller = identify(this.isLog ? OF_A_LOG : app.authenticate, request, {
      state,
      now: machine.timeOfDay(nowMs),
      suite,
      tokens,
      unknownKey,
    });
    const why = caller === undefined && !isOpen ? unknownIssuer(request.headers.authorization, app.issuers) : undefined;
    if (why !== undefined) throw why;
    return caller;
  }

  /** @throws RequestError `unauthenticated`, `forbidden`. */
  requireCaller(rule: Rule, request: RoutedRequest, nowMs: number): void {
    const state = this.#parts.log.store.read("latest");
    this.orExplain("the check of who may inspect", () => {
      const caller = this.identify(state, request, false, nowMs);
      if (caller === undefined && this.isLog) throw new RequestError("unauthenticated", NEEDS_KEY);
      requireAllowed(rule, state, caller, request.params);
    });
  }

  /**
   * Until the ledger is closed, the primary may have no gate. So a backup applies its own.
   * @throws RequestError `unauthenticated`, `forbidden`, `no-primary`.
   */
  requireMayForward(route: GuardedRoute, request: RoutedRequest, nowMs: number): void {
    const { store } = this.#parts.log;
    if (route.right.sender === "user" && this.fitness.isClosing(store.read("committed")))
      this.#admit(route, store.read("latest"), request, true, nowMs);
  }

  /**
   * Finds out who calls, and what else a handler needs.
   * @throws RequestError `unauthenticated` for wrong credentials; `forbidden` at the gate of a log;
   * `no-primary` when the application does not fit the data.
   */
  circumstances(route: GuardedRoute, state: Reader, request: RoutedRequest, nowMs: number): Circumstances {
    const now = this.#parts.machine.timeOfDay(nowMs);
    const isForUsers = route.right.sender === "user";
    const hasGate = isForUsers && this.isLog;
    const caller = isForUsers ? this.#admit(route, state, request, hasGate, nowMs) : undefined;
    const { config, machine } = this.#parts;
    const ledgerMs = machine.agreedTime(nowMs);
    const [random, newestFormats, isExecuted] = [this.#random, this.#newestFormats, this.#isExecuted];
    return { caller, now, random, suite: config.suite, ledgerMs, newestFormats, hasGate, isExecuted };
  }

  #admit(route: GuardedRoute, state: Reader, request: RoutedRequest, hasGate: boolean, nowMs: number) {
    const fit = this.fitness.in(state);
    if (fit !== "fits") throw unfit(fit, this.#parts.config);
    const latest = this.#parts.log.store.read("latest");
    this.fitness.requireCaughtUp(latest, state);
    const { isOpen = true, isBuiltIn = false } = route.description ?? {};
    const needsCaller = isBuiltIn && !hasGate && !this.fitness.needsNoCaller(latest);
    const caller = this.identify(state, request, isOpen && !needsCaller, nowMs);
    if (hasGate) passGate(route, request, caller);
    else if (needsCaller && caller === undefined) throw new RequestError("unauthenticated", NEEDS_CALLER);
    // The entry would have another caller than the client believes.
    else if (!this.#readsNames && request.headers[AS_HEADER] !== undefined) throw malformed(TAKES_NO_NAME);
    return caller;
  }

  /**
   * Tells the operator why the application failed. In production, clients see nothing of it, but in
   * development they do.
   */
  orExplain<T>(route: RoutePattern | string, run: () => T): T {
    try {
      return run();
    } catch (error) {
      const refused = toRequestError(error);
      if (refused.code !== "internal" || error instanceof Explained) throw error;
      const what = typeof route === "string" ? route : nameOf(route);
      const why = this.report(what, error);
      const message = this.#parts.config.development ? `${what} failed. ${why}` : refused.message;
      throw new Explained("internal", message.slice(0, ERROR_MESSAGE_CHARS_MAX));
    }
  }

  /** Writes a failure of the application into the log. @returns the reason. */
  report(what: string, error: unknown): string {
    const why = failureText(error);
    this.#parts.outputs.observe?.(withThrown(error, { type: "application-failed", what, why }));
    return why;
  }

  /**
   * Calls `ready` once this node has committed every write that was answered before now. Only the
   * primary knows them, and only while it leads. So a backup asks it for its last committed
   * transaction, and waits for the commit of that one. etcd calls this ReadIndex.
   * @throws RequestError `overloaded`.
   */
  whenNewest({ ready, refuse }: Omit<ReadWaiter, "deadlineMs">, nowMs: number): void {
    const { config, log, forwarder } = this.#parts;
    const waiter = { deadlineMs: nowMs + config.timing.commitTimeoutMs, ready, refuse };
    if (log.standing.role === "primary") {
      log.read(this.waiters.add(waiter), nowMs);
      return;
    }
    forwarder.ask("GET /node/commit", undefined, nowMs, ({ status, body }) => {
      // A primary from before this route existed leaves a backup with its own commit.
      if (status === 404) return ready();
      try {
        if (status !== 200) {
          const { code, message } = parseErrorAnswer(parseJson(body)).error;
          throw new RequestError(code, message);
        }
        this.waiters.addBehind(parseTxId(parseTxStatusResponse(parseJson(body)).txId).seqno, waiter);
        this.waiters.handleCommit(log.replica.commitSeqno);
      } catch (error) {
        refuse(toRequestError(error));
      }
    });
  }
}

/** The log already has this failure. */
class Explained extends RequestError {}

const UNFIT = {
  other: "This node does not have the application of the ledger",
  behind: "This node has an earlier application, which does not fit the data",
  ahead: "The data is being changed for a new application",
};

function unfit(fit: keyof typeof UNFIT, { isEmbedded }: CoreConfig): RequestError {
  // A folder has no other node that could answer.
  if (fit === "other" && isEmbedded) return new RequestError("not-found", `${UNFIT.other}. Give that application.`);
  return new RequestError("no-primary", `${UNFIT[fit]}. Send this request to another node, or again a little later.`);
}
