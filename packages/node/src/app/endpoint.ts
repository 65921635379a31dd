/**
 * The endpoints of an application: reads, writes, and histories of keys.
 *
 * A handler is a function of the maps and the request. It also gets the time and random values from
 * there. So a simulation repeats it exactly.
 */
import type { CryptoSuite } from "@sealane/crypto";
import type { MapHandle, Reader, Transaction } from "@sealane/kv";
import type { NodeId, TxId } from "@sealane/wire";
import {
  applySchema,
  exactNumber,
  type HistoryRange,
  type InputOf,
  type KeyChanges,
  type MapChanges,
  type NumberReader,
  type OutputOf,
  type PathParams,
  parseExactJson,
  plainNumber,
  type Schema,
  type Serialized,
} from "@sealane/wire/api";
import { malformed, RequestError } from "../base/errors.js";
import { replyHeaders } from "../base/http.js";
import { checkedQuery, type Lists } from "../base/query.js";
import { answerText } from "../base/request.js";
import { assertTakesAnyData, takesAnyData } from "../base/service-formats.js";
import { atOnce } from "./at-once.js";
import { type Caller, type Credentials, type Everyone, type Rule, requireAllowed } from "./callers.js";
import { type Conditions, conditionsIn } from "./conditions.js";
import type { Random } from "./random.js";

/** What a handler knows about a request. */
export interface EndpointRequest<Params = unknown, Query = unknown, Body = unknown, Who = Caller | undefined> {
  /** Who sends the request. Undefined only if the endpoint allows `everyone`. */
  readonly caller: Who;
  /** The `:name` parts of the path, percent-decoded. */
  readonly params: Params;
  /** The parameters after `?`, decoded. One may come twice only if the schema takes a list. */
  readonly query: Query;
  /** The JSON body, as its schema returned it. Undefined without a schema. */
  readonly body: Body;
  /**
   * The time of day, in ms since 1970. Use it instead of `Date.now()`. The machine's clock can
   * jump, and each node has its own.
   */
  readonly now: number;
  /** Use it instead of `Math.random()` and `crypto`. */
  readonly random: Random;
  /** The headers `If-Match` and `If-None-Match`. Only a `conditional` endpoint gets them. */
  readonly conditions?: Conditions | undefined;
}

/** Any value, as a query without a schema has them. */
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

/** What the node adds to the answer of a write. */
export interface WriteResult {
  readonly txId: string;
  readonly status: "committed" | "pending";
}

type Types<Path, Params, Query, Body, Reply, Value, More = unknown> = {
  readonly params: InputOf<Params, PathParams<Path>>;
  readonly query: InputOf<Query, Texts>;
  readonly body: InputOf<Body, undefined>;
  readonly reply: Answer<OutputOf<Reply, BodyOf<Value>>, More>;
};

/** If the handler of a write returns nothing, the answer has only the fields of the node. */
type Answer<Value, More> = Value extends object
  ? Flat<Serialized<Value> & More>
  : unknown extends More
    ? Serialized<Value>
    : More;

/** The same type, as editors should show it. */
type Flat<T> = { [Key in keyof T]: T[Key] };

/** A request with its route, before anything else in it was checked. */
export interface RoutedRequest extends Credentials {
  /** Method and path with the query, as received. */
  readonly target: string;
  readonly params: Readonly<Record<string, string>>;
  readonly query: Readonly<Record<string, string>>;
  /** All values of the parameters that came more than once. */
  readonly lists?: Lists | undefined;
  readonly body: Uint8Array;
  /**
   * The node that sent the request for itself, not for a client. Only requests to routes for nodes
   * have this field. TLS or the node's channel has proven the node's key.
   */
  readonly node?: NodeId | undefined;
}

/** Who sends a request, and what else an endpoint needs to answer it. */
export interface Circumstances extends Pick<EndpointRequest, "caller" | "now" | "random"> {
  readonly suite: Pick<CryptoSuite, "sha256">;
}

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
  /** Whether it allows `everyone`. */
  readonly isOpen: boolean;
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
}

/** The keys of a map that begin alike, and whose committed changes a client asks for. */
export interface MapHistory extends Pick<KeyHistory, "map" | "show"> {
  readonly prefix: Uint8Array;
  /** Turns a key into JSON. */
  showKey(key: Uint8Array): unknown;
}

/**
 * Reads committed state. By default this runs on the primary, once it is certain that its state is
 * the newest. With `?consistency=serializable` it runs on the node that received the request, which
 * may be behind.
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
): Endpoint<Path, Types<Path, Params, Query, undefined, Reply, Exclude<Value, undefined>>> {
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
     * Returns the fields of the JSON answer. The node adds the field `txId`. It also adds the field
     * `status` (`committed` or `pending`) if there is none.
     * @throws RequestError to refuse the request. Then nothing is written.
     */
    handler(tx: Transaction, request: RequestOf<Path, Nobody, Params, Query, Body>): Returned<Reply, Value>;
  },
): Endpoint<Path, Types<Path, Params, Query, Body, Reply, Value, WriteResult>> {
  const accept = acceptWith(definition, definition.body);
  const handler = definition.handler as Handler<Transaction>;
  return {
    type: "write",
    description: describe(definition),
    run: (tx, request, circumstances) =>
      sendable(checkedWrite(definition.reply, atOnce(handler(tx, accept(tx, request, circumstances))))),
  };
}

/**
 * Lists the committed changes of one key, page by page. Any node can answer. Clients choose a page
 * with `?from=&to=&limit=&order=`. The answer has the fields `changes`, `from`, `to` and `next`.
 * Without `to`, it has every change that was committed before the question, unless the client adds
 * `?consistency=serializable`.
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
  }
> {
  const accept = acceptWith(definition, undefined);
  const { name, key: keyCodec, value: valueCodec } = definition.map;
  const key = definition.key as (request: EndpointRequest) => K;
  return {
    type: "history",
    description: describe(definition),
    run: (state, request, circumstances) => ({
      map: name,
      key: keyCodec.encode(key(accept(state, request, circumstances))),
      show: (value) => valueCodec.decode(value),
    }),
  };
}

/**
 * Lists what each transaction has changed in a map, page by page. Clients choose a page as with
 * `history`, and can also watch. The answer has the fields `transactions`, `from`, `to` and `next`.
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
  const accept = acceptWith(definition, undefined);
  const { name, key: keyCodec, value: valueCodec } = definition.map;
  const prefix = definition.prefix as (request: EndpointRequest) => K;
  return {
    type: "history",
    description: describe(definition),
    run: (state, request, circumstances) => ({
      map: name,
      prefix: keyCodec.encode(prefix(accept(state, request, circumstances))),
      showKey: (key) => keyCodec.decode(key),
      show: (value) => valueCodec.decode(value),
    }),
  };
}

/** What the node should know about an answer besides its body. */
export interface ReplyDetails {
  /** HTTP status, 200 to 599. Default: 200. */
  readonly status?: number;
  /**
   * The transaction to name in the answer. Default: the one that just ran. A repeated write that
   * changes nothing can name the first one instead.
   */
  readonly txId?: TxId | undefined;
  /**
   * SHA-256 (32 bytes) of the application's claims about a write. The format of the claims is up to
   * the application. Anyone who knows the claims can check them with the transaction's receipt. The
   * digest is public in the ledger, so add random bytes to claims that somebody could guess.
   * Ignored when the handler writes nothing.
   */
  readonly claimsDigest?: Uint8Array;
  /**
   * Further headers of the answer to a read, such as `etag`: at most 16, with 8,192 characters of
   * printable ASCII in all. A write cannot have any.
   */
  readonly headers?: Readonly<Record<string, string>>;
}

/** The answer of a write, with details for the node. `detailed` makes it. */
export class DetailedReply<Body> {
  readonly body: Body;
  readonly details: ReplyDetails;

  constructor(body: Body, details: ReplyDetails) {
    const { status = 200, headers } = details;
    if (!(Number.isInteger(status) && status >= 200 && status <= 599)) {
      throw new RangeError(`a reply has an HTTP status from 200 to 599, not ${status}`);
    }
    this.body = body;
    this.details = headers === undefined ? details : { ...details, headers: replyHeaders(headers) };
  }
}

/**
 * Adds details to the answer of a write.
 * @throws {RangeError} for an invalid status or header.
 * @example
 * return detailed({ id }, { status: 201 });
 */
export function detailed<Body>(body: Body, details: ReplyDetails): DetailedReply<Body> {
  return new DetailedReply(body, details);
}

/** Splits what a handler has returned. */
export function withDetails(returned: unknown): { readonly body: object | undefined; readonly details: ReplyDetails } {
  // The type of `write` lets handlers return only objects, or nothing.
  return returned instanceof DetailedReply ? returned : { body: returned as object | undefined, details: {} };
}

type Handler<State> = (state: State, request: EndpointRequest) => unknown;
type Accept = (state: Reader, request: RoutedRequest, circumstances: Circumstances) => EndpointRequest;

/**
 * Makes the function that checks a request: first who sends it, then its body, which can be large.
 * All decisions that do not depend on the request are made here, once.
 */
function acceptWith(
  definition: {
    readonly allow: unknown;
    readonly params?: Optional<AnySchema>;
    readonly query?: Optional<AnySchema>;
    readonly numbers?: "exact";
    readonly conditional?: boolean;
  },
  bodySchema: Optional<AnySchema>,
): Accept {
  const { params: paramsSchema, query: querySchema } = definition;
  const rule = typeof definition.allow === "function" ? (definition.allow as Rule) : undefined;
  return (state, raw, { caller, now, random }) => {
    const params = paramsSchema === undefined ? raw.params : applySchema(paramsSchema, raw.params, "path");
    if (rule !== undefined) requireAllowed(rule, state, caller, params);
    const query = querySchema === undefined ? raw.query : checkedQuery(querySchema, ownQuery(raw.query), raw.lists);
    const body = readBody(bodySchema, raw.body, definition.numbers && storableNumbers(state));
    const request = { caller, params, query, body, now, random };
    return definition.conditional === true ? { ...request, conditions: conditionsIn(raw.headers) } : request;
  };
}

/** Leaves out what the node itself reads, so that a strict schema can refuse unknown names. */
function ownQuery({ commit, consistency, ...own }: RoutedRequest["query"]): RoutedRequest["query"] {
  return own;
}

function describe({
  allow,
  conditional,
  ...schemas
}: { readonly allow: unknown; readonly conditional?: boolean } & Omit<Description, "isOpen">): Description {
  const { params, query, body, reply } = schemas;
  return { isOpen: typeof allow !== "function", isConditional: conditional === true, params, query, body, reply };
}

/** @throws {TypeError} when a handler returned something else than its endpoint says. */
function checked(schema: Optional<AnySchema>, value: unknown): unknown {
  if (schema === undefined) return value;
  try {
    return applySchema(schema, value, "reply");
  } catch (error) {
    // This is the application's mistake. A WireError would blame the client.
    throw new TypeError(error instanceof Error ? error.message : "the reply is wrong", { cause: error });
  }
}

function checkedWrite(schema: Optional<AnySchema>, returned: unknown): unknown {
  if (schema === undefined || !(returned instanceof DetailedReply)) return checked(schema, returned);
  return detailed(checked(schema, returned.body), returned.details);
}

/**
 * The node writes the answer after the commit. Then it could no longer refuse the write.
 * @throws {TypeError} when JSON cannot keep the answer.
 */
function sendable(returned: unknown): unknown {
  const { body, details } = withDetails(returned);
  if (details.headers !== undefined) throw new TypeError("only the answer to a read can have headers");
  if (body === undefined || body === null) return returned;
  answerText(body);
  // The node copies the members, which leaves the `toJSON` of a class behind.
  if (Object.getPrototypeOf(body) !== Object.prototype) answerText({ ...body });
  return returned;
}

/** While nodes of 0.2.0 may read it, a number must be one that they would have stored. */
function storableNumbers(state: Reader): NumberReader {
  // Most bodies have no long number, and some have thousands.
  let takesAny: boolean | undefined;
  return (text) => {
    takesAny ??= takesAnyData(state);
    if (takesAny) return exactNumber(text);
    const plain = plainNumber(text);
    if (typeof plain !== "number") assertTakesAnyData(state, "numbers with more digits than a double keeps");
    return plain;
  };
}

function readBody(schema: Optional<AnySchema>, body: Uint8Array, readNumber: Optional<NumberReader>): unknown {
  if (schema !== undefined) return applySchema(schema, parseExactJson(body, readNumber), "body");
  refuseBody(body);
  return undefined;
}

/** @throws RequestError `malformed` when there is a body. */
export function refuseBody(body: Uint8Array): void {
  if (body.length > 0) throw malformed("This request takes no body. Send it without one.");
}
