/**
 * Carries requests over one session for each node. If a node or a proxy refuses WebSockets, its
 * requests go through `fetch` for a while.
 */
import { type BackoffRange, backoffMs } from "@sealane/wire";
import type { Clock } from "../clock.js";
import type { Attempt, Carrier } from "./carrier.js";
import { FetchCarrier, refuse } from "./fetch-carrier.js";
import type { Platform } from "./platform.js";
import { Session, type SessionEnd } from "./session.js";

/** The pauses before another session to the same node. Calls use other nodes in the meantime. */
const REST: BackoffRange = { minMs: 10, maxMs: 1_000 };
/** The same after a node has answered that it opens no session. `fetch` works in the meantime. */
const PLAIN: BackoffRange = { minMs: 1_000, maxMs: 60_000 };

/** What is known of one node. */
interface Route {
  session?: Session | undefined;
  /** How many sessions in a row have ended before the first reply. */
  failures: number;
  /** The client opens no session before this time. */
  closedUntilMs: number;
  /** Why the last session ended. */
  end?: SessionEnd;
}

export class Sessions implements Carrier {
  readonly #platform: Platform;
  readonly #clock: Clock;
  readonly #random: () => number;
  readonly #plain: FetchCarrier;
  readonly #routes = new Map<string, Route>();

  constructor(platform: Platform, clock: Clock, random: () => number) {
    this.#platform = platform;
    this.#clock = clock;
    this.#random = random;
    this.#plain = new FetchCarrier(platform.fetch, platform.distrust);
    platform.setting?.onThaw(() => {
      for (const { session } of this.#routes.values()) session?.handleThaw();
    });
  }

  carry(attempt: Attempt): void {
    const route = this.#route(attempt.origin);
    if (route.session !== undefined) route.session.carry(attempt);
    else if (this.#clock.nowMs() < route.closedUntilMs) this.#withoutSession(attempt, route);
    else {
      try {
        route.session = this.#open(attempt.origin, route);
      } catch (cause) {
        refuse(attempt, undefined, cause); // a browser throws if the page may not connect there
        return;
      }
      route.session.carry(attempt);
    }
  }

  close(): void {
    for (const { session } of this.#routes.values()) session?.close();
    this.#platform.close();
  }

  #route(origin: string): Route {
    const route = this.#routes.get(origin) ?? { failures: 0, closedUntilMs: 0 };
    this.#routes.set(origin, route);
    return route;
  }

  #open(origin: string, route: Route): Session {
    const { openSocket, afterTurn } = this.#platform;
    const onEnd = (end: SessionEnd): void => {
      route.session = undefined;
      route.end = end;
      const pauseMs = end.hasReplied ? 0 : backoffMs(route.failures, end.isRefusal ? PLAIN : REST, this.#random());
      route.failures = end.hasReplied ? 0 : route.failures + 1;
      route.closedUntilMs = this.#clock.nowMs() + pauseMs;
      for (const attempt of end.unsent) {
        if (end.isStale) this.carry(attempt);
        else this.#withoutSession(attempt, route);
      }
    };
    return new Session({ origin, clock: this.#clock, openSocket, afterTurn, onEnd });
  }

  #withoutSession(attempt: Attempt, { end }: Route): void {
    if (end?.isRefusal) this.#plain.carry(attempt);
    else refuse(attempt, this.#platform.distrust(end?.cause), end?.cause);
  }
}
