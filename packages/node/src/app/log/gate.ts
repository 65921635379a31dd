/**
 * The gate of the built-in application `sealane/log`. That application has the endpoints of the
 * default one, and this gate stands before them. The ledger switches it on (`Fitness.isLog`), so it
 * does not depend on the flags of a node.
 */
import type { Reader } from "@sealane/kv";
import { isKeyOfLog, logCoveredBy, prefixOfLog, vouchedName } from "@sealane/wire/internal";
import { RequestError } from "../../base/errors.js";
import { nameOf, type RoutePattern } from "../../base/routing.js";
import { FENCE_BODY, type RoutedRequest } from "../accept.js";
import { type Authenticator, type Caller, identify, type Rule } from "../callers.js";
import { naming } from "../naming.js";
import { apiKey } from "../users.js";
import { type KeyRights, rightsOf, unknownRoleText } from "./roles.js";

const keys = apiKey();

export const NEEDS_KEY =
  'This service needs an API key in the header "x-api-key". A member makes one with `sealane user add`. ' +
  "If the service began closed, its first key is in setting.txt or user.key. Only a service with --public needs none.";

/** The user of a key may name the caller. The rights are always those of the key. */
export const keyHolders: Authenticator = {
  headers: [...(keys.headers ?? []), ...(naming.headers ?? [])],
  identify(credentials, context) {
    const user = keys.identify(credentials, context);
    if (user === undefined) return undefined;
    const unknown = unknownRoleText(user.roles);
    if (unknown !== undefined) throw new RequestError("forbidden", unknown);
    const named = identify([naming], credentials, context);
    return named === undefined ? user : { id: vouchedName(named.id, user.id), roles: user.roles, isProgramsWord: true };
  },
};

/** An inspector sees all records, callers and users. */
export const readsEverything: Rule = (_state: Reader, { caller }) => {
  const { mayRead, logs } = rightsOf(caller.roles);
  if (mayRead && logs === undefined) return true;
  throw refusal(caller);
};

/**
 * Each client follows the nodes, and each report needs the ledger's time and its time stamps. These
 * routes show nothing of an event, a caller or a user.
 */
export const FOR_EVERY_KEY: ReadonlySet<string> = new Set([
  ...["/node/network", "/node/time", "/node/backup"],
  ...["/node/checkpoints", "/node/checkpoints/file", "/node/checkpoints/round"],
]);

type Check = (rights: KeyRights, request: RoutedRequest) => boolean;

/** What a limited key may do. It gets nothing of a route that has no row. */
const LIMITED: Readonly<Record<string, Check>> = {
  // Each call in it passes the gate too.
  "POST /tx": ({ mayAppend }) => mayAppend,
  // A fence names no log, and writes no event.
  "POST /events": (rights, { query, body }) => rights.mayAppend && (body === FENCE_BODY || hasLog(rights, query)),
  "GET /events/own/:txId": (rights, { query }) => rights.mayAppend && hasLog(rights, query),
  // With `after`, a key could learn whether and when another log got an event.
  "GET /events": (rights, { query }) =>
    rights.mayRead && hasLog(rights, query) && (query.after === undefined || hasEvent(rights, query.after)),
  "GET /changes": (rights, { query }) => rights.mayRead && hasLog(rights, query),
  "GET /records": ({ mayRead, logs }) => mayRead && logs === undefined,
  "GET /records/:key": (rights, { params }) => rights.mayRead && hasEvent(rights, params.key),
  "GET /records/:key/history": (rights, { params }) => rights.mayRead && hasEvent(rights, params.key),
};

/**
 * Only the request and the roles decide, so a refusal tells nothing about the data.
 * @throws RequestError `unauthenticated`, `forbidden`.
 */
export function passGate(route: RoutePattern, request: RoutedRequest, caller: Caller | undefined): void {
  if (caller === undefined) throw new RequestError("unauthenticated", NEEDS_KEY);
  const rights = rightsOf(caller.roles);
  if (!rights.isUnlimited && LIMITED[nameOf(route)]?.(rights, request) !== true) throw refusal(caller);
}

/** The endpoints refuse a request that has both parameters. */
function hasLog({ logs }: KeyRights, { log, prefix = "" }: RoutedRequest["query"]): boolean {
  return logs === undefined || logs.includes((log === undefined ? logCoveredBy(prefix) : prefixOfLog(log)) ?? "");
}

function hasEvent({ logs }: KeyRights, key = ""): boolean {
  return logs === undefined || logs.some((prefix) => isKeyOfLog(key, prefix));
}

function refusal({ roles }: Caller): RequestError {
  const limits = roles.map((role) => JSON.stringify(role)).join(", ");
  return new RequestError(
    "forbidden",
    `This API key may not do this. Its roles limit it to ${limits}. Use another key.`,
  );
}
