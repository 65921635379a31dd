/**
 * The endpoints of an application: reads, writes, and histories of keys.
 *
 * A handler is a function of the maps and the request. It also gets the time and random values from
 * there. So a simulation repeats it exactly.
 */

import type { MapHandle, Reader, Transaction } from "@sealane/kv";
import { fieldsOf } from "@sealane/wire";
import type {
  HistoryRange,
  InputOf,
  KeyChangeAt,
  KeyChanges,
  MapChanges,
  OutputOf,
  PathParams,
  Schema,
  Serialized,
} from "@sealane/wire/api";
import { ANY, checkOptions, FLAG, type Known } from "@sealane/wire/internal";
import { RequestError } from "../base/errors.js";
import { acceptWith, type Circumstances, type EndpointRequest, type RoutedRequest } from "./accept.js";
import { atOnce } from "./at-once.js";
import { type Caller, type Everyone, type Rule, requireRule, rolesIn } from "./callers.js";
import { checked, type DetailedReply, sendable } from "./reply.js";
import type { ReadAnswer, SendableResult, WriteAnswer } from "./result-types.js";

/** Any value, as a query without a schema has them. */
const ASKED: Known = { query: ANY, reply: ANY, conditional: FLAG };

type Texts = Readonly<Record<string, string | undefined>>;
type AnySchema = Schema<unknown, unknown>;
type Optional<S> = S | undefined;

/** What every endpoint says about its requests. */
interface Asked<Path, Nobody, Params, Query, Reply> {
  /** Who may use the endpoint. `everyone` also allows callers who do not say who they are. */
  readonly allow: Rule<NoInfer<OutputOf<Params, PathParams<Path>>>> | Everyone<Nobody>;
  /** Checks the parameters in the path. They are texts. */
  readonly params?: Params;
  /** Checks the parameters after `?`. They are texts. */
  readonly query?: Query;
  /**
   * Checks the answer. Clients get what this schema returns. If the answer does not fit, they get
   * an error, and nothing is written. Without a schema, clients see the type that the handler
   * returns.
   */
  readonly reply?: Reply;
  /** Says that the handler honours `conditions`. Other endpoints refuse a request that has them. */
  readonly conditional?: boolean;
}

type RequestOf<Path, Nobody, Params, Query, Body> = EndpointRequest<
  OutputOf<Params, PathParams<Path>>,
  OutputOf<Query, Texts>,
  OutputOf<Body, undefined>,
  Caller | Nobody
>;

/**
 * What a handler returns: whatever it likes, or the input of the reply's schema. For a promise, the
 * compiler shows the text as its error.
 */
type Returned<Reply, Value> = Reply extends AnySchema
  ? InputOf<Reply, never> | DetailedReply<InputOf<Reply, never>>
  : Value extends PromiseLike<unknown>
    ? "a handler must return at once, so it cannot be async"
    : Value;
type BodyOf<Value> = Value extends DetailedReply<infer Body> ? Body : Value;

type Types<Path, Params, Query, Body, Answer> = {
  readonly params: InputOf<Params, PathParams<Path>>;
  readonly query: InputOf<Query, Texts>;
  readonly body: InputOf<Body, undefined>;
  readonly reply: Answer;
};
/** What the node sends: the handler's result, after the reply's schema if there is one. */
type Result<Reply, Value> = OutputOf<Reply, BodyOf<Value>>;

/**
 * An endpoint of an application. `read`, `write` and `history` make one.
 * @typeParam Path - Its key in `defineApp`.
 */
export type Endpoint<Path = never, T = unknown> = (ReadEndpoint | WriteEndpoint | HistoryEndpoint) & {
  /** Exists only for the compiler. */
  readonly types?: (path: Path) => T;
};

/** What an endpoint says about its requests and answers. */
export interface Description {
  /** The roles that its rule names. */
  readonly roles?: readonly string[];
  /** Whether it allows `everyone`. */
  readonly isOpen: boolean;
  /** @internal Sealane has written that rule, so it holds only in a public service. */
  readonly isBuiltIn?: boolean;
  /** Whether it honours `If-Match` and `If-None-Match`. */
  readonly isConditional?: boolean;
  readonly params?: Optional<AnySchema>;
  readonly query?: Optional<AnySchema>;
  readonly body?: Optional<AnySchema>;
  readonly reply?: Optional<AnySchema>;
}

export interface ReadEndpoint {
  readonly type: "read";
  readonly description: Description;
  run(state: Reader, request: RoutedRequest, circumstances: Circumstances): unknown;
}

export interface WriteEndpoint {
  readonly type: "write";
  readonly description: Description;
  run(tx: Transaction, request: RoutedRequest, circumstances: Circumstances): unknown;
}

export interface HistoryEndpoint {
  readonly type: "history";
  /** Whether it lists the changes of a map, and not those of one key. */
  readonly isOfMap?: boolean;
  readonly description: Description;
  run(state: Reader, request: RoutedRequest, circumstances: Circumstances): KeyHistory | MapHistory;
}

/** A key whose committed changes a client asks for. */
export interface KeyHistory {
  /** The map's name. */
  readonly map: string;
  readonly key: Uint8Array;
  /** Turns a past value into JSON. */
  show(value: Uint8Array): unknown;
  /** Turns a key into JSON. */
  showKey?(key: Uint8Array): unknown;
  /** Whether pages leave out who made each change. */
  readonly hidesCallers?: boolean;
  /** Whether pages name the codecs that each entry has recorded. */
  readonly namesCodecs?: boolean;
}

/** The keys of a map that begin alike, and whose committed changes a client asks for. */
export interface MapHistory extends Pick<KeyHistory, "map" | "show" | "hidesCallers" | "namesCodecs"> {
  readonly prefix: Uint8Array;
  /** @internal The prefix of a log. The answer then shows no other key than those of its events. */
  readonly log?: string;
  /** @internal No key was ever longer than this prefix, so an export can follow one trail. */
  readonly isWholeKey?: boolean;
  /** Turns a key into JSON. */
  showKey(key: Uint8Array): unknown;
}

/**
 * Reads committed state. By default this runs on the primary, once it is certain that its state is
 * the newest. With `?consistency=serializable` it runs on the node that received the request, which
 * may be lagging.
 * @example
 * "GET /accounts/:id": read({
 *   allow: role("teller"),
 *   reply: Account,
 *   handler: (state, { params }) => state.map(accounts).get(params.id),
 * }),
 */
export function read<
  Path,
  Nobody = never,
  Params extends Optional<AnySchema> = undefined,
  Query extends Optional<AnySchema> = undefined,
  Reply extends Optional<AnySchema> = undefined,
  Value = unknown,
>(
  definition: Asked<Path, Nobody, Params, Query, Reply> & {
    /**
     * Returns the JSON of the answer. Undefined means that there is no such thing, and the client
     * gets `not-found`.
     * @throws RequestError to refuse the request.
     */
    handler(
      state: Reader,
      request: RequestOf<Path, Nobody, Params, Query, undefined>,
    ): Returned<Reply, Value> | undefined;
  },
): Endpoint<Path, Types<Path, Params, Query, undefined, ReadAnswer<Result<Reply, Exclude<Value, undefined>>>>> &
  SendableResult<Result<Reply, Value>> {
  checkEndpoint("read", definition, "handler", ASKED);
  const accept = acceptWith(definition, undefined);
  const handler = definition.handler as Handler<Reader>;
  return {
    type: "read",
    description: describe(definition),
    run(state, request, circumstances) {
      const value = atOnce(handler(state, accept(state, request, circumstances)));
      if (value !== undefined) return checked(definition.reply, value);
      throw new RequestError("not-found", "There is nothing at this address.");
    },
  };
}

/**
 * Changes maps in a transaction, on the primary. Either all changes are made or none. The client
 * gets the answer once everything that the handler wrote or read is committed.
 * @example
 * "POST /transfers": write({
 *   allow: role("teller"),
 *   body: Transfer,
 *   handler(tx, { body, now }) {
 *     tx.map(transfers).put(now, body);
 *     return { amount: body.amount };
 *   },
 * }),
 */
export function write<
  Path,
  Nobody = never,
  Params extends Optional<AnySchema> = undefined,
  Query extends Optional<AnySchema> = undefined,
  Body extends Optional<AnySchema> = undefined,
  Reply extends Optional<AnySchema> = undefined,
  Value = unknown,
>(
  definition: Asked<Path, Nobody, Params, Query, Reply> & {
    /**
     * The schema of the JSON body. Without one, a request with a body is refused. The body holds at
     * most 131,072 values. For a field with any JSON value use `z.unknown()`, not `z.json()`: the
     * value is valid JSON already, and checking it again takes longer than all other work.
     */
    readonly body?: Body;
    /**
     * With `exact`, the schema gets a `bigint` for each whole number beyond 2^53, and a `Decimal`
     * for other numbers that a `number` would round. Default: the node refuses such a body.
     */
    readonly numbers?: "exact";
    /**
     * Returns the fields of the JSON answer. The node adds `txId`, and `status` (`committed` or
     * `pending`). If you return a `status` of your own, the node's is `txStatus`. A value that is
     * not an object arrives in the field `result`, and so does an object with its own `txId`.
     * @throws RequestError to refuse the request. Then nothing is written.
     */
    handler(tx: Transaction, request: RequestOf<Path, Nobody, Params, Query, Body>): Returned<Reply, Value>;
  },
): Endpoint<Path, Types<Path, Params, Query, Body, WriteAnswer<Result<Reply, Value>>>> &
  SendableResult<Result<Reply, Value>> {
  checkEndpoint("write", definition, "handler", { ...ASKED, body: ANY, numbers: ["exact"] });
  const accept = acceptWith(definition, definition.body);
  const handler = definition.handler as Handler<Transaction>;
  return {
    type: "write",
    description: describe(definition),
    run: (tx, request, circumstances) =>
      sendable(checked(definition.reply, atOnce(handler(tx, accept(tx, request, circumstances))))),
  };
}

/**
 * Lists the committed changes of one key, page by page. Any node can answer. Clients choose a page
 * with `?from=&to=&limit=&order=`. The answer has the fields `changes`, `from`, `to` and `next`.
 * Without `to`, it has every change that was committed before the query, unless the client adds
 * `?consistency=serializable`.
 *
 * With `?at=`, a time or a transaction, the answer is the last `change` until then. With
 * `?proof=true` it is a proof of that change. A proof shows the value as the map stores it.
 *
 * A value from before a migration of the map has the form of its time, and not today's type. Its
 * change then names that migration in `before`.
 * @example
 * "GET /accounts/:id/history": history({
 *   allow: role("auditor"),
 *   map: accounts,
 *   key: ({ params }) => params.id,
 * }),
 */
export function history<Path, K, V, Nobody = never, Params extends Optional<AnySchema> = undefined>(
  definition: Pick<Asked<Path, Nobody, Params, undefined, undefined>, "allow" | "params"> & {
    readonly map: MapHandle<K, V>;
    /** @throws RequestError to refuse the request. */
    key(request: RequestOf<Path, Nobody, Params, undefined, undefined>): K;
  },
): Endpoint<
  Path,
  {
    readonly params: InputOf<Params, PathParams<Path>>;
    readonly query: HistoryRange;
    readonly body: undefined;
    readonly reply: KeyChanges<Serialized<V>>;
    /** The answer to `?at=`. */
    readonly at: KeyChangeAt<Serialized<V>>;
  }
> {
  checkEndpoint("history", definition, "key", { map: ANY });
  const accept = acceptWith(definition, undefined);
  const { name, key: keyCodec, value: valueCodec } = definition.map;
  const key = definition.key as (request: EndpointRequest) => K;
  return {
    type: "history",
    description: describe(definition),
    run: (state, request, circumstances) => ({
      map: name,
      key: keyCodec.encode(key(accept(state, request, circumstances))),
      showKey: (bytes) => keyCodec.decode(bytes),
      show: (value) => valueCodec.decode(value),
    }),
  };
}

/**
 * Lists what each transaction has changed in a map, page by page. Clients choose a page as with
 * `history`, and can also watch. The answer has the fields `transactions`, `from`, `to` and `next`.
 *
 * With `?proof=true&since=&until=` the answer is a page of an export, which proves the changes of
 * that period. It shows keys and values as the map stores them.
 * @example
 * "GET /accounts/changes": changes({
 *   allow: role("auditor"),
 *   map: accounts,
 *   prefix: ({ query }) => query.prefix ?? "",
 * }),
 */
export function changes<Path, K, V, Nobody = never, Params extends Optional<AnySchema> = undefined>(
  definition: Pick<Asked<Path, Nobody, Params, undefined, undefined>, "allow" | "params"> & {
    readonly map: MapHandle<K, V>;
    /**
     * Returns how the keys begin. Its bytes must be the first bytes of these keys, as with
     * `utf8Text`.
     * @throws RequestError to refuse the request.
     */
    prefix(request: RequestOf<Path, Nobody, Params, undefined, undefined>): K;
    /** @internal See `MapHistory`. With a wrong promise, a node would vouch for a false export. */
    readonly isWholeKey?: true;
  },
): Endpoint<
  Path,
  {
    readonly params: InputOf<Params, PathParams<Path>>;
    readonly query: HistoryRange & Texts;
    readonly body: undefined;
    readonly reply: MapChanges<Serialized<K>, Serialized<V>>;
  }
> {
  checkEndpoint("changes", definition, "prefix", { map: ANY, isWholeKey: FLAG });
  const accept = acceptWith(definition, undefined);
  const { name, key: keyCodec, value: valueCodec } = definition.map;
  const prefix = definition.prefix as (request: EndpointRequest) => K;
  return {
    type: "history",
    isOfMap: true,
    description: describe(definition),
    run: (state, request, circumstances) => ({
      map: name,
      prefix: keyCodec.encode(prefix(accept(state, request, circumstances))),
      ...(definition.isWholeKey && { isWholeKey: true }),
      showKey: (key) => keyCodec.decode(key),
      show: (value) => valueCodec.decode(value),
    }),
  };
}

type Handler<State> = (state: State, request: EndpointRequest) => unknown;

export function describe(
  definition: Omit<Description, "isOpen"> & { allow: unknown; conditional?: boolean },
): Description {
  const { allow, conditional, params, query, body, reply } = definition;
  return {
    roles: rolesIn(definition.allow),
    isOpen: typeof allow !== "function",
    isConditional: conditional === true,
    params,
    query,
    body,
    reply,
  };
}

/** @param run - The option that has the endpoint's function. */
function checkEndpoint(call: string, definition: object, run: string, more: Known): void {
  checkOptions(call, definition, { allow: ANY, params: ANY, ...more, [run]: ANY });
  const given = fieldsOf(definition);
  requireRule(`the option "allow" of ${call}`, given.allow);
  if (typeof given[run] !== "function") throw new TypeError(`the option "${run}" of ${call} must be a function`);
}
