/**
 * Defines an application: its endpoints over transactional maps, and how its callers prove who they
 * are. Only the primary runs writes. The backups receive the changes.
 */

import type { IndexedMap } from "@sealane/kv";
import { type ApplicationTypes, READ_AFTER } from "@sealane/wire/api";
import { ANY, checkOptions, type Known } from "@sealane/wire/internal";
import { CALL_ID, WRITE_AFTER, WRITE_ID, WRITE_SINCE } from "@sealane/wire/session";
import { CONDITIONS } from "../base/http.js";
import { ENDPOINTS, HOST_ROUTES, type Right, SERVICE_ROUTES } from "../base/rights.js";
import { patternOf, type RoutePattern, Router } from "../base/routing.js";
import {
  type Authenticator,
  type Everyone,
  ifPublic,
  MEMBER_PASS,
  type Rule,
  requireRule,
  rolesIn,
} from "./callers.js";
import { endpointsOf, type HandlersByKind } from "./deprecated.js";
import type { Description, Endpoint, HistoryEndpoint, ReadEndpoint, WriteEndpoint } from "./endpoint.js";
import { IDEMPOTENCY_KEY } from "./first-answers.js";
import { checkMigrations, type Migration } from "./migrations.js";
import { AS_HEADER } from "./naming.js";
import type { SendableResult } from "./result-types.js";
import type { Scheduled } from "./schedule.js";

/** An application. `typeof app` tells clients the types of its endpoints. */
export interface App<Endpoints = unknown> extends ApplicationTypes<Endpoints> {
  readonly name: string;
  /**
   * When you rename the application, add its earlier name here. Old backups need it too. `sealane
   * dev` and the plugin for Vite follow a new name without it.
   */
  readonly formerNames?: readonly string[] | undefined;
  readonly routes: readonly Route[];
  readonly authenticate: readonly Authenticator[];
  /** Who may look into the service. */
  readonly inspect: Rule | Everyone;
  /** Which inspectors may see a private map under `/node/maps`. Undefined allows nobody. */
  readonly browse?: Rule<{ readonly map: string }> | Everyone | undefined;
  /** Names of the private maps that every inspector may see there, whatever `browse` says. */
  readonly browsedMaps?: ReadonlySet<string>;
  /** The roles that its rules name with `role`. */
  readonly roles?: readonly string[];
  /** The headers that the node needs from a request, in lower case. */
  readonly headers: readonly string[];
  /** The URLs of the issuers whose tokens prove who callers are. */
  readonly issuers: readonly string[];
  /** What runs by itself, by name. */
  readonly scheduled: Readonly<Record<string, Scheduled>>;
  readonly indexedMaps: readonly IndexedMap[];
  readonly migrations: readonly Migration[];
  /** Names of the private maps whose history every client may read. */
  readonly shownMaps: ReadonlySet<string>;
}

/** A route with the rule that says who may use it. */
export interface GuardedRoute extends RoutePattern {
  readonly right: Right;
  /** Only the endpoints of an application have one. */
  readonly description?: Description;
  /** The names that it takes after `?`, besides those of the node. Undefined if it takes any. */
  readonly parameters?: readonly string[];
}

export type Route = ReadRoute | WriteRoute | HistoryRoute;
export type ReadRoute = ReadEndpoint & GuardedRoute;
export type WriteRoute = WriteEndpoint & GuardedRoute;
export type HistoryRoute = HistoryEndpoint & GuardedRoute;

/** What an application consists of. */
interface AppDefinition<Endpoints, Bodies> extends HandlersByKind<Bodies> {
  /** The ledger records it, and then refuses an application with another name. */
  readonly name: string;
  /** When you rename the application, add its earlier name here. Old backups need it too. */
  readonly formerNames?: readonly string[];
  /**
   * How callers can prove who they are. The node tries these in order, and takes the first proof
   * that a request contains.
   */
  readonly authenticate?: readonly Authenticator[];
  /**
   * Who may see what nodes say about the service and its history: their state, `GET /tx`, the
   * entries, the members, the users, and snapshots. Default: only members and nodes, or everyone if
   * the service is `public` and the application has no callers. A client can always ask for the
   * status and the receipt of a transaction that it knows. Only nodes can get snapshots that are
   * not for everyone.
   */
  readonly inspect?: Rule | Everyone;
  /**
   * Who may see a private map under `/node/maps`, as the console does: all its keys, all past
   * values, their callers, and proofs of them. The rule gets the map's name as `params.map`. The
   * caller needs the right to `inspect` too. Default: nobody, not even members and nodes.
   *
   * `sealane dev`, the plugin for Vite and an embedded ledger show all maps.
   * @example
   * browse: (_state, { caller, params }) => caller.roles.includes("auditor") && params.map !== "sessions",
   */
  readonly browse?: Rule<{ readonly map: string }> | Everyone;
  /** What clients can ask for, by `"METHOD /path/:param"`. */
  readonly endpoints?: { readonly [Path in keyof Endpoints]: Endpoint<Path, Endpoints[Path]> & SendableResult<never> };
  /** Transactions that run by themselves, each time on the node that leads. */
  readonly scheduled?: Readonly<Record<string, Scheduled>>;
  /**
   * All maps that declare indexes. Every node derives the indexes from its state, so the ledger
   * does not contain them. Default: none.
   */
  readonly indexedMaps?: readonly IndexedMap[];
  /**
   * Changes the data when a new version of the application needs another form of it. Each runs
   * once, in this order. Add new ones at the end, and keep the earlier ones: a new service runs
   * them all.
   */
  readonly migrations?: readonly Migration[];
  /**
   * Private maps that every client may read with `GET /tx` and `GET /tx/:txId/entry`: all keys and
   * all past values. Do not list maps that your handlers show only to some clients. Public maps can
   * always be read. Default: none.
   */
  readonly shownMaps?: readonly { readonly name: string }[];
}

const KNOWN: Known<AppDefinition<unknown, unknown>> = {
  name: ANY,
  formerNames: ANY,
  authenticate: ANY,
  inspect: ANY,
  browse: ANY,
  endpoints: ANY,
  scheduled: ANY,
  indexedMaps: ANY,
  migrations: ANY,
  shownMaps: ANY,
  reads: ANY,
  writes: ANY,
  histories: ANY,
};

/**
 * Defines an application. Each endpoint has a key of the form `"METHOD /path/:param"`.
 * @throws {TypeError} when a key has another form, when two endpoints would take the same requests,
 * or when a path begins with a part that the node serves itself (`/node`, `/tx`, `/governance`,
 * `/health`). Also when the name of a header is not in lower case, or when something is scheduled
 * more often than once a second, or when two migrations have the same name.
 * @example
 * const greetings = map("greetings", { key: utf8Text, value: utf8Text });
 * const app = defineApp({
 *   name: "greetings",
 *   endpoints: {
 *     "GET /greetings/:to": read({
 *       allow: everyone,
 *       handler: (state, { params }) => state.map(greetings).get(params.to),
 *     }),
 *     "PUT /greetings/:to": write({
 *       allow: everyone,
 *       body: z.strictObject({ text: z.string() }),
 *       handler: (tx, { params, body }) => tx.map(greetings).put(params.to, body.text),
 *     }),
 *   },
 * });
 */
export function defineApp<
  Endpoints extends Readonly<Record<string, unknown>>,
  Bodies extends Readonly<Record<string, unknown>> = Endpoints,
>(definition: AppDefinition<Endpoints, Bodies>): App<Endpoints> {
  checkOptions("defineApp", definition, KNOWN);
  if (typeof definition.name !== "string" || definition.name === "") throw new TypeError('defineApp needs a "name"');
  for (const option of ["inspect", "browse"] as const)
    if (definition[option] !== undefined) requireRule(`the option "${option}" of defineApp`, definition[option]);
  const endpoints = { ...endpointsOf(definition), ...definition.endpoints };
  const { name, authenticate = [], scheduled = {}, migrations = [] } = definition;
  const { indexedMaps = [], shownMaps = [] } = definition;
  checkMigrations(migrations);
  for (const [key, task] of Object.entries(scheduled)) {
    checkOptions(`scheduled "${key}"`, task, { everyMs: ANY, run: ANY });
    const { everyMs } = task;
    if (typeof task.run !== "function") throw new TypeError(`scheduled "${key}": run must be a function`);
    if (!(everyMs >= 1_000 && Number.isSafeInteger(everyMs))) {
      throw new TypeError(`scheduled "${key}": everyMs must be a whole number of at least 1,000`);
    }
  }
  const routes = Object.entries<Endpoint>(endpoints).map(
    ([key, endpoint]): Route => ({
      ...endpoint,
      ...pattern(key, METHODS[endpoint.type]),
      right: ENDPOINTS[endpoint.type],
    }),
  );
  new Router(routes); // throws when two endpoints take the same requests
  const headers = [
    ...new Set([
      IDEMPOTENCY_KEY,
      WRITE_ID,
      CALL_ID,
      WRITE_AFTER,
      WRITE_SINCE,
      READ_AFTER,
      ...TRACE_CONTEXT,
      ...CONDITIONS,
      MEMBER_PASS,
      // A node must see this header to refuse it.
      AS_HEADER,
      ...authenticate.flatMap((authenticator) => authenticator.headers ?? []),
    ]),
  ];
  const wrong = headers.find((header) => !HeaderName.test(header));
  if (wrong !== undefined) throw new TypeError(`header "${wrong}": write its name in lower case`);
  const issuers = [...new Set(authenticate.flatMap(({ issuer }) => issuer ?? []))];
  const { inspect = authenticate.length === 0 ? ifPublic : () => false } = definition;
  return {
    name,
    formerNames: definition.formerNames,
    routes,
    authenticate,
    inspect,
    browse: definition.browse,
    roles: [
      ...new Set([
        ...routes.flatMap(({ description }) => description?.roles ?? []),
        ...[inspect, definition.browse].flatMap(rolesIn),
      ]),
    ],
    headers,
    issuers,
    scheduled,
    indexedMaps,
    migrations,
    shownMaps: new Set(shownMaps.map((map) => map.name)),
  };
}

/** These join what a node does for a request to the trace of its client (W3C Trace Context). */
const TRACE_CONTEXT = ["traceparent", "tracestate"];

const HeaderName = /^[a-z][0-9a-z_-]*$/;

const METHODS = { read: ["GET"], write: ["PUT", "POST", "PATCH", "DELETE"], history: ["GET"] } as const;

/** The first parts of the paths that the node serves itself. */
const RESERVED = new Set(Object.keys({ ...HOST_ROUTES, ...SERVICE_ROUTES }).map((name) => patternOf(name).segments[0]));

function pattern(key: string, methods: readonly string[]): RoutePattern {
  const [method = "", path = "", ...rest] = key.split(" ");
  if (!methods.includes(method) || !path.startsWith("/") || rest.length > 0) {
    throw new TypeError(`endpoint "${key}": expected "METHOD /path", where METHOD is ${methods.join(" or ")}`);
  }
  const route = patternOf(key);
  if (RESERVED.has(route.segments[0]))
    throw new TypeError(`endpoint "${key}": the node serves this path itself; choose another`);
  return route;
}
