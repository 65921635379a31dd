/**
 * What a feature of the node consists of. It brings its routes, its ballot actions and its check of
 * joiners. It hears the host's inputs and the log's events, and may write when its node leads.
 * `node-core.ts` has the list of all features.
 *
 * A table lies in the folder of its feature. It goes into `state/tables.ts` only if the log, the
 * channels or several features read it. A ballot action gets its fields in `api/governance.ts` of
 * `wire`, and a line in the `actions` of one feature. A feature may import another, but never in a
 * circle.
 */
import type { Reader, Store, Transaction } from "@sealane/kv";
import type { NodeId, WriteSet } from "@sealane/wire";
import type { GovernanceAction, JoinRequest } from "@sealane/wire/api";
import type { JoinerApp } from "@sealane/wire/internal";
import type { RoutedRequest } from "../app/accept.js";
import type { GuardedRoute } from "../app/app.js";
import type { ReadEndpoint, WriteEndpoint } from "../app/endpoint.js";
import type { Answering } from "../base/request.js";
import type { SERVICE_ROUTES } from "../base/rights.js";
import type { QueueState } from "../base/vitals.js";
import type { Input } from "./input.js";
import type { LogEvent } from "./log/log-output.js";
import type { NodeInfo } from "./state/tables.js";

export interface Feature {
  /** Answers rows of the table of rights. The node has checked the right before. */
  readonly routes?: { readonly [Name in keyof typeof SERVICE_ROUTES]?: Handler };
  /** Answers endpoints of the application. */
  readonly endpoints?: readonly Route[];
  readonly actions?: Actions;
  readonly admit?: JoinerCheck;
  readonly on?: Listeners;
  readonly duties?: readonly Duty[];
  readonly waiting?: readonly Waiting[];
}

/** `start` comes once, before all else. */
export type CoreEvent = Input | LogEvent | { readonly type: "start" };
export type Listeners = { readonly [Event in CoreEvent as Event["type"]]?: (event: Event, nowMs: number) => void };

export type Actions = { readonly [Each in GovernanceAction as Each["type"]]?: Action<Each> };

/** Something that members decide with ballots. Both methods refuse a ballot with a RequestError. */
export interface Action<Wanted = GovernanceAction> {
  /** Whether it has taken effect already. Then a ballot on it decides nothing. */
  isInEffect(tx: Transaction, action: Wanted, timeOfDay: number): boolean;
  /** Checks that it is possible now. @returns a function that carries it out in `tx`. */
  prepare(tx: Transaction, action: Wanted, timeOfDay: number): () => void;
}

/** What a node must show, besides the members' ballots. A method refuses a node by throwing. */
export interface JoinerCheck {
  /** A node asks to join. Anyone can do so, and a joiner does four times a second. */
  checkRequest(latest: Reader, id: NodeId, request: JoinRequest, sender: JoinSender, timeOfDay: number): void;
  /** A member signs for a node. */
  checkBallot(reader: Reader, id: NodeId, request: Pick<JoinRequest, "quoteInfo">, timeOfDay: number): Evidence;
  /** This node founds or recovers the service in `tx`, so it has nobody to ask. */
  checkFirst(tx: Transaction): Evidence;
  /** Whether a new node may ask for the addresses of a trusted one, to take its place. */
  allowsReturn(reader: Reader): boolean;
}

/** What a node's record keeps of a check. */
export type Evidence = Pick<NodeInfo, "quote_info" | "claims">;

export interface JoinSender {
  readonly remoteAddress: string | undefined;
  /** A member has signed for this node. A flood from other addresses must not hold it up. */
  readonly isExpected: boolean;
  /** The release that it runs. Only an attested node says it, and none before 0.4.0. */
  readonly release?: string | undefined;
  /** Its application. No release before 0.6.0 says it. */
  readonly app?: JoinerApp | undefined;
}

/** Something that the primary writes by itself. */
export interface Duty {
  /**
   * Called at the end of each turn, and only on a primary that accepts writes.
   * @param timeOfDay - In ms since 1970. @param nowMs - The timers' clock.
   * @returns one transaction, which the node appends. Empty if nothing is due.
   */
  take(store: Store, timeOfDay: number, nowMs: number): WriteSet;
  /** The time of day at which it needs a turn, if no input brings one. 0 means at once. */
  readonly dueAt?: number;
  /** It rests while the clock may be wrong. */
  readonly needsClock?: boolean;
  /** Called at the end of each turn in which this node is not the primary. */
  handleNoPrimary?(): void;
}

/** A part in which something waits. */
export interface Waiting {
  /** When it needs a tick, by the timers' clock. */
  readonly waitUntilMs?: number;
  /** What the metrics show of it. */
  readonly queue?: QueueState | readonly QueueState[];
  handleTick?(nowMs: number): void;
  /** The client of a request has gone away. @returns whether that has ended the request. */
  handleGone?(id: number): boolean;
}

export type Route = GuardedRoute & Handler;

/** A `read` and a `write` run as the application's endpoints do, so a backup forwards them. */
export type Handler = Pick<GuardedRoute, "parameters"> &
  (
    | Pick<ReadEndpoint, "type" | "run">
    | Pick<WriteEndpoint, "type" | "run">
    /** Returns JSON from this node's memory. Only such routes still work on a removed node. */
    | {
        readonly type: "local";
        run(request: RoutedRequest, nowMs: number): object;
        headers?(): Readonly<Record<string, string>>;
      }
    /** Answers now or in a later turn. It runs on this node, unless it `isForPrimary`. */
    | {
        readonly type: "later";
        readonly isForPrimary?: true;
        run(request: RoutedRequest, client: WaitingClient, nowMs: number): void;
      }
  );

export interface WaitingClient {
  readonly id: number;
  readonly remoteAddress: string | undefined;
  readonly answer: Answering;
  /** Checks the route's right once more. @throws RequestError. */
  requireRight(): void;
}
