/** Checks a request for an endpoint, and makes of it what the handler gets. */
import type { CryptoSuite } from "@sealane/crypto";
import type { Reader } from "@sealane/kv";
import { type NodeId, utf8 } from "@sealane/wire";
import {
  applySchema,
  exactNumber,
  type NumberReader,
  parseExactJson,
  plainNumber,
  type Schema,
} from "@sealane/wire/api";
import { conflict, malformed } from "../base/errors.js";
import { checkedQuery, type Lists } from "../base/query.js";
import { assertTakesAnyData, type Formats, takesAnyData } from "../base/tables.js";
import { type Caller, type Credentials, type Rule, requireAllowed } from "./callers.js";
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
  /** The time that a new entry would get, unless the last entry has a later one. Default: `now`. */
  readonly ledgerMs?: number;
  /** Set in an embedded ledger. It waits for no other node, so a write may switch to these. */
  readonly newestFormats?: Formats | undefined;
  /** @internal Whether each call must pass the gate of a log. */
  readonly hasGate?: boolean;
  /** Whether a recent entry has the write with this id. */
  readonly isExecuted?: (writeId: string) => boolean;
}

/**
 * A request with this very object as its body is a fence (docs/spec/node.md §5.11). No handler runs
 * for it. It ends with `FENCE_IS_ALLOWED` once its caller has passed the endpoint's rule.
 */
export const FENCE_BODY: Uint8Array = utf8("fence");
export const FENCE_IS_ALLOWED: Error = conflict("A fence changes nothing.");

type Accept = (state: Reader, request: RoutedRequest, circumstances: Circumstances) => EndpointRequest;

/**
 * Makes the function that checks a request: first who sends it, then its body, which can be large.
 * All decisions that do not depend on the request are made here, once.
 */
export function acceptWith(
  definition: {
    readonly allow: unknown;
    readonly params?: Schema | undefined;
    readonly query?: Schema | undefined;
    readonly numbers?: "exact";
    readonly conditional?: boolean;
  },
  bodySchema: Schema | undefined,
): Accept {
  const { params: paramsSchema, query: querySchema } = definition;
  const rule = typeof definition.allow === "function" ? (definition.allow as Rule) : undefined;
  return (state, raw, { caller, now, random }) => {
    const params = paramsSchema === undefined ? raw.params : applySchema(paramsSchema, raw.params, "path");
    if (rule !== undefined) requireAllowed(rule, state, caller, params);
    if (raw.body === FENCE_BODY) throw FENCE_IS_ALLOWED;
    const query = querySchema === undefined ? raw.query : checkedQuery(querySchema, ownQuery(raw.query), raw.lists);
    const body = readBody(bodySchema, raw.body, definition.numbers && storableNumbers(state));
    if (definition.conditional !== true) return { caller, params, query, body, now, random };
    return { caller, params, query, body, now, random, conditions: conditionsIn(raw.headers) };
  };
}

/** Leaves out what the node itself reads, so that a strict schema can refuse unknown names. */
function ownQuery({ commit, consistency, ...own }: RoutedRequest["query"]): RoutedRequest["query"] {
  return own;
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
    const exact = exactNumber(text);
    return typeof exact === "bigint" ? exact : plain;
  };
}

function readBody(schema: Schema | undefined, body: Uint8Array, readNumber: NumberReader | undefined): unknown {
  if (schema !== undefined) return applySchema(schema, parseExactJson(body, readNumber), "body");
  refuseBody(body);
  return undefined;
}

/** @throws RequestError `malformed` when there is a body. */
export function refuseBody(body: Uint8Array): void {
  if (body.length > 0) throw malformed("This request takes no body. Send it without one.");
}
