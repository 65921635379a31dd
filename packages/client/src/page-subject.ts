/** Compares a page of an export or a state with the query, before anybody gets that page. */
import { looksLikeEvent, RECORDS_MAP, typedBytes } from "@sealane/verify/internal";
import type { ProvenChange } from "@sealane/verify/parts";
import { equalBytes, fieldsOf, fromBase64, utf8 } from "@sealane/wire";
import { eventKeyIn, logCoveredBy, sharedPrefixText } from "@sealane/wire/internal";
import type { CallOptions } from "./call-options.js";
import { ClientError, malformed } from "./errors.js";
import type { Client } from "./interface.js";
import { otherQuestion } from "./past.js";

/** On this route the node itself encodes the prefix, with the map's codec of that time. */
const TYPED_ROUTE = /^\/node\/maps\/[^/]*\/changes\?codecs=true$/;
/** After such a character, `acme` is only the end of another name. */
const ENDS_IN_NAME = /[\p{L}\p{M}\p{N} ._%-]$/u;

export interface PageQuestion {
  /** The times that each page must name, in ISO 8601. */
  readonly times: Readonly<Record<string, string>>;
  readonly endpoint: string | undefined;
  readonly prefix: string | undefined;
  /** Given if the pages must have the whole of this map. */
  readonly wholeMap?: string | undefined;
}

/**
 * @param page - It has passed its check.
 * @returns the prefix of the page.
 * @throws {ClientError} `bad-receipt`, or `malformed` for an endpoint that answers for other keys.
 */
export function requireAsked(page: unknown, { times, endpoint, prefix = "", wholeMap }: PageQuestion): Uint8Array {
  const fields = fieldsOf(page);
  const own = typeof fields.prefix === "string" ? utf8(fields.prefix) : fromBase64(`${fieldsOf(fields.prefix).base64}`);
  for (const [name, time] of Object.entries(times))
    if (Date.parse(`${fields[name]}`) !== Date.parse(time)) throw otherQuestion(name === "at" ? "time" : "period");
  if (wholeMap !== undefined && (fields.map !== wholeMap || own.length > 0)) throw otherQuestion("map");
  if (endpoint === undefined) {
    if (fields.map !== RECORDS_MAP || !equalBytes(own, utf8(prefix))) throw otherQuestion("prefix");
  } else if (prefix !== "" && (own.length === 0 || !(TYPED_ROUTE.test(endpoint) || keepsPrefix(own, prefix)))) {
    const how = own.length === 0 ? "ignores" : "ignores or changes";
    const advice = 'Let it pass that on. If it chooses the keys itself, leave "prefix" out';
    throw malformed(`${endpoint} ${how} the parameter "prefix". ${advice}`);
  }
  return own;
}

/** An endpoint may put parts of its own around the prefix, as in `invoices/acme/2025-`. */
function keepsPrefix(own: Uint8Array, asked: string): boolean {
  const parts = new TextDecoder("utf-8", { ignoreBOM: true }).decode(own).split(asked);
  if (parts.slice(0, -1).some((_, at) => !ENDS_IN_NAME.test(parts.slice(0, at + 1).join(asked)))) return true;
  const encodings = (["integer", "u64", "bytes"] as const).map((codec) => typedBytes(asked, codec, "prefix"));
  return encodings.some((bytes) => bytes !== undefined && equalBytes(bytes, own));
}

/**
 * The prefix `shop-` would show the events of `shop-10/`, and that of the log `acme/` those of
 * `acme/eu/`. The error names no such log, because it may reach the customer who has asked.
 * @throws {ClientError} `malformed`, `conflict`.
 */
export async function refuseOtherLogs(
  client: Client,
  prefix: string,
  changes: readonly ProvenChange[],
  call: CallOptions,
): Promise<void> {
  if (prefix === "") return;
  const own = logCoveredBy(prefix);
  const logs = new Set(changes.map(({ key }) => (looksLikeEvent(key) ? eventKeyIn(key)?.log : undefined)));
  for (const log of logs) {
    if (log === undefined || log === own || !log.startsWith(prefix) || !(await isLog(client, log, call))) continue;
    if (own === undefined)
      throw malformed(
        "this prefix would show every log whose name begins so. Give a log's whole name, with a slash after it",
      );
    // A prefix that is no log itself, such as `customers/`, can only mean all logs below it.
    if (await isLog(client, own, call)) throw sharedPrefix(prefix);
    return;
  }
}

export function sharedPrefix(prefix: string): ClientError {
  return new ClientError("conflict", sharedPrefixText(prefix), { retryable: false });
}

/** An ordinary record can have a key like that of an event, so this asks the ledger. */
async function isLog(client: Client, log: string, call: CallOptions): Promise<boolean> {
  const page = await client
    .call("GET /events", { ...call, query: { prefix: log, limit: "1" } })
    .catch((error: unknown) => {
      // After such a refusal there is no log of that name.
      if (!(error instanceof ClientError && error.status !== undefined && error.status < 500)) throw error;
    });
  const { key } = fieldsOf(fieldsOf(fieldsOf(page).events)[0]);
  return typeof key === "string" && key.startsWith(log);
}
