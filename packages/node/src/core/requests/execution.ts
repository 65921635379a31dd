/**
 * Runs an application's handlers on this node: it finds out who calls, and says why a handler has
 * failed. `writes.ts` adds what a write needs.
 *
 * A read sees committed state only. A linearizable read also waits until the primary has confirmed
 * that this state is the newest.
 */
import type { Reader } from "@sealane/kv";
import { ERROR_MESSAGE_CHARS_MAX } from "@sealane/wire/api";
import type { GuardedRoute, HistoryRoute } from "../../app/app.js";
import { type Caller, identify, type Rule, requireAllowed } from "../../app/callers.js";
import {
  type Circumstances,
  type KeyHistory,
  type MapHistory,
  type ReadEndpoint,
  type RoutedRequest,
  withDetails,
} from "../../app/endpoint.js";
import { unknownIssuer } from "../../app/jwt.js";
import { ApplicationFit, type Fit } from "../../app/migrations.js";
import { Random } from "../../app/random.js";
import { failureText, RequestError, toRequestError } from "../../base/errors.js";
import type { NodeEvent } from "../../base/events.js";
import { type Answer, type Answering, guard, jsonAnswer, refusal } from "../../base/request.js";
import { nameOf } from "../../base/routing.js";
import type { IssuerFetches } from "../features/application/issuer-keys.js";
import type { ReplicatedLog } from "../log/replicated-log.js";
import type { CoreConfig } from "../state/config.js";
import type { ReadWaiter, ReadWaiters } from "./read-waiters.js";

export type ExecutionConfig = Pick<CoreConfig, "app" | "suite" | "timing" | "development" | "tokens">;

export interface ExecutionParts {
  readonly log: ReplicatedLog;
  readonly reads: ReadWaiters;
  readonly issuers: IssuerFetches;
  readonly observe: (event: NodeEvent) => void;
}

export class Execution {
  readonly #config: ExecutionConfig;
  readonly #parts: ExecutionParts;
  readonly #random: Random;
  readonly #fit: ApplicationFit;

  constructor(config: ExecutionConfig, parts: ExecutionParts) {
    this.#config = config;
    this.#parts = parts;
    this.#random = new Random(config.suite);
    this.#fit = new ApplicationFit(config.app);
  }

  /** Reads what this node knows to be committed. Other nodes may know of newer commits. */
  read(
    route: GuardedRoute & Pick<ReadEndpoint, "run">,
    request: RoutedRequest,
    answer: Answering,
    nowMs: number,
  ): void {
    const state = this.#parts.log.store.read("committed");
    const run = (): Answer => {
      const { body, details } = withDetails(
        route.run(state, request, this.circumstances(route, state, request, nowMs)),
      );
      const given = jsonAnswer(details.status ?? 200, body);
      return details.headers === undefined ? given : { ...given, headers: details.headers };
    };
    answer(this.orExplain(route, nowMs, run));
  }

  /** Reads on the primary. The read sees every write that was answered before it began. */
  readNewest(
    route: GuardedRoute & Pick<ReadEndpoint, "run">,
    request: RoutedRequest,
    answer: Answering,
    nowMs: number,
  ): void {
    const ready = () => guard(answer, () => this.read(route, request, answer, nowMs));
    this.whenNewest({ ready, refuse: (error) => answer(refusal(error)) }, nowMs);
  }

  /** What a client asks for the history of. */
  historyOf(route: HistoryRoute, request: RoutedRequest, nowMs: number): KeyHistory | MapHistory {
    const state = this.#parts.log.store.read("committed");
    return this.orExplain(route, nowMs, () =>
      route.run(state, request, this.circumstances(route, state, request, nowMs)),
    );
  }

  /** @param isOpen - Whether the request may do without a caller. */
  #identify(state: Reader, request: RoutedRequest, isOpen: boolean, nowMs: number): Caller | undefined {
    const { app, suite, tokens } = this.#config;
    const { log, issuers } = this.#parts;
    const unknownKey = (issuer: string, kid: string | undefined) => issuers.handleUnknownKey(issuer, kid, nowMs);
    const caller = identify(app.authenticate, request, {
      state,
      now: log.timeOfDay.at(nowMs),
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
    requireAllowed(rule, state, this.#identify(state, request, false, nowMs), request.params);
  }

  /**
   * Finds out who calls, and what else a handler needs.
   * @throws RequestError `unauthenticated` for wrong credentials; `no-primary` when the application
   * does not fit the data.
   */
  circumstances(route: GuardedRoute, state: Reader, request: RoutedRequest, nowMs: number): Circumstances {
    const now = this.#parts.log.timeOfDay.at(nowMs);
    const fit = route.right.sender === "user" ? this.#fit.in(state) : "fits";
    if (fit !== "fits") throw unfit(fit);
    const isOpen = route.description?.isOpen ?? true;
    const caller = route.right.sender === "user" ? this.#identify(state, request, isOpen, nowMs) : undefined;
    return { caller, now, random: this.#random, suite: this.#config.suite };
  }

  /**
   * Tells the operator why the application failed. In production, clients see nothing of it, but in
   * development they do.
   */
  orExplain<T>(route: GuardedRoute, nowMs: number, run: () => T): T {
    try {
      return run();
    } catch (error) {
      if (toRequestError(error).code !== "internal") throw error;
      const [what, why] = [nameOf(route), failureText(error)];
      this.#parts.observe({ type: "application-failed", what, why, atMs: nowMs });
      if (!this.#config.development) throw error;
      throw new RequestError("internal", `${what} failed. ${why}`.slice(0, ERROR_MESSAGE_CHARS_MAX));
    }
  }

  /**
   * Calls `ready` once the primary has confirmed that no newer state is committed elsewhere.
   * @throws RequestError `overloaded`.
   */
  whenNewest({ ready, refuse }: Omit<ReadWaiter, "deadlineMs">, nowMs: number): void {
    const deadlineMs = nowMs + this.#config.timing.commitTimeoutMs;
    this.#parts.log.read(this.#parts.reads.add({ deadlineMs, ready, refuse }), nowMs);
  }
}

function unfit(fit: Fit): RequestError {
  const what =
    fit === "behind"
      ? "This node has an earlier application, which does not fit the data"
      : "The data is being changed for a new application";
  return new RequestError("no-primary", `${what}. Send this request to another node, or again a little later.`);
}
