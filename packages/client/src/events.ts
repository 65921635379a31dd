/** The queries behind `append` and `events`. */
import { fieldsOf, parseTxId } from "@sealane/wire";
import {
  ANY,
  EVENTS_PAGE_MAX,
  erasureOf,
  FLAG,
  isDate,
  isKeyOfLog,
  type Known,
  otherEventText,
  type parseAppendAnswer,
  type parseEventsPage,
} from "@sealane/wire/internal";
import type { CallOptions } from "./call-options.js";
import { ClientError, malformed } from "./errors.js";
import type { Client } from "./interface.js";
import { OF_A_CALL, refuseUnknown } from "./known-options.js";
import { prefixIn, requireWithin } from "./prefix.js";
import type { AppendedEvent, AppendOptions, EventsOptions } from "./records-client.js";
import { withQuery } from "./requests.js";
import { throwIfAborted } from "./waits.js";
import { warnOnce } from "./warn-once.js";

/** A loop without a limit often ends early, so its first page is small. */
const FIRST_PAGE_EVENTS = 100;

const OF_APPEND: Known<AppendOptions> = { prefix: ANY, tags: ANY, id: ANY, headers: ANY, ...OF_A_CALL };
const OF_EVENTS: Known<EventsOptions> = {
  ...{ caller: ANY, tag: ANY, prefix: ANY, from: ANY, to: ANY, newestFirst: FLAG, limit: ANY, after: ANY },
  ...{ onRestore: ANY, signal: ANY, timeoutMs: ANY },
};

/**
 * @returns the path, and the members of the body that follow the value.
 * @throws {ClientError} `malformed`.
 */
export function appendParts(options: AppendOptions): { readonly path: string; readonly members: string } {
  refuseUnknown("append", options, OF_APPEND);
  const prefix = prefixIn("append", options);
  const { id, tags = [] } = options;
  textsIn({ id });
  if (!Array.isArray(tags) || [...tags].some((tag) => typeof tag !== "string"))
    throw malformed('"tags" must be a list of texts');
  // An unset variable would turn each repeat into a second event.
  if ("id" in options && id === undefined)
    throw malformed('append has got an undefined "id". For an event without an id, leave the option out');
  const members = JSON.stringify({ tags: tags.length === 0 ? undefined : tags, id }).slice(1, -1);
  return { path: withQuery("/events", { prefix }), members: members && `,${members}` };
}

export function appendResult({ key, txId, unchanged, hasOtherValue }: ReturnType<typeof parseAppendAnswer>) {
  // A node of release 0.6.0 answers so, and does not refuse.
  if (hasOtherValue) throw new ClientError("conflict", `${otherEventText(key)}.`, { retryable: false, status: 409 });
  return unchanged ? { key, txId, unchanged } : { key, txId };
}

/** Finds the key of an append whose answer was lost. The append was alone in its entry. */
export async function keyAppendedIn(
  client: Pick<Client, "call" | "changes">,
  { txId, prefix }: { readonly txId: string; readonly prefix: string | undefined },
  options: CallOptions,
): Promise<string> {
  const { seqno } = parseTxId(txId);
  try {
    for await (const { writes } of client.changes({ ...options, from: seqno, to: seqno })) {
      for (const [key] of writes) return key;
    }
  } catch (error) {
    // A limited API key may not read the changes. A node of 0.5.0 has no other route for this.
    if (!(error instanceof ClientError && error.code === "forbidden")) throw error;
    const { key } = fieldsOf(
      await client.call("GET /events/own/:txId", { ...options, params: { txId }, query: { prefix } }),
    );
    if (typeof key === "string") return key;
  }
  throw new ClientError("bad-answer", `a node shows no record in transaction ${txId}`, { retryable: false });
}

/** @param isHandle - Whether a name has given the prefix, which then cannot mean several logs. */
export async function* eventsOf(
  client: Pick<Client, "history">,
  options: EventsOptions,
  isHandle: boolean,
  pageAt: (path: string) => Promise<ReturnType<typeof parseEventsPage>>,
): AsyncGenerator<AppendedEvent, void, undefined> {
  refuseUnknown("events", options, OF_EVENTS);
  const prefix = prefixIn("events", options);
  const { caller, tag, from, to, newestFirst, limit = Number.POSITIVE_INFINITY, signal } = options;
  if (!(limit >= 0 && Math.floor(limit) === limit)) throw malformed('"limit" must be a whole number, at least 0');
  const { onRestore = warnOfRestore } = options;
  if (typeof onRestore !== "function") throw malformed('"onRestore" must be a function');
  requirePeriod(from, to);
  const asked = {
    ...textsIn({ caller, tag, prefix, after: options.after }),
    ...{ since: from?.toISOString(), until: to?.toISOString(), order: newestFirst ? "descending" : undefined },
  };
  let most = Number.isFinite(limit) ? EVENTS_PAGE_MAX : FIRST_PAGE_EVENTS;
  for (let left = limit, { after } = options; left > 0; most = EVENTS_PAGE_MAX) {
    const path = withQuery("/events", { ...asked, after, limit: `${Math.min(left, most)}` });
    const page = await pageAt(path).catch(after === undefined ? explainNoEvents : undefined);
    const { events, next, restores = [] } = page;
    if (page.isUnknownLog && page.sharesPrefix && !isHandle)
      throw malformed('this "prefix" is only the start of other keys. Give the whole prefix of one log');
    const keys = events.map(({ key }) => key);
    requireWithin(prefix, keys);
    const passTo = (at: number): void => {
      for (const { index, ...restore } of restores) if (index === at) onRestore(restore);
    };
    for (const [index, event] of events.entries()) {
      throwIfAborted(signal);
      passTo(index);
      // A node of release 0.6.0 also lists the logs whose prefix begins with this one.
      if (prefix !== undefined && !isKeyOfLog(event.key, prefix)) continue;
      // A notice of erasure would not fit the caller's schema.
      if (erasureOf(event.value) !== undefined) continue;
      left -= 1;
      yield { ...event, value: event.isChanged ? await appendedValue(client, event, options) : event.value };
    }
    passTo(events.length);
    if (next === null) return;
    after = next;
  }
}

async function appendedValue(
  client: Pick<Client, "history">,
  { key, txId }: Pick<AppendedEvent, "key" | "txId">,
  { signal, timeoutMs }: EventsOptions,
): Promise<unknown> {
  const { seqno } = parseTxId(txId);
  try {
    for await (const change of client.history(key, { from: seqno, to: seqno, signal, timeoutMs }))
      return fieldsOf(change).value;
  } catch (error) {
    // The later events must stay in reach, also without the right or the entry for this one.
    if (!(error instanceof ClientError) || (error.retryable && error.code !== "not-held") || signal?.aborted)
      throw error;
  }
  return undefined;
}

function warnOfRestore({ from, to }: { readonly from: string; readonly to: string }): void {
  const how = 'To learn where in the list, give "events" the option "onRestore"';
  warnOnce(`the ledger was restored, so events from ${from} to ${to} may be missing. ${how}`);
}

/** For `catch`. The node only says that it does not know the path. */
export function explainNoEvents(cause: unknown): never {
  if (!(cause instanceof ClientError) || cause.code !== "not-found") throw cause;
  const message = "this ledger has no appended records. They need the default application, and Sealane 0.5.0 or later";
  throw new ClientError("not-found", message, { retryable: false, status: cause.status, cause });
}

/** A text such as "2030-11-30" would not say whether that day counts, or in which zone. */
export function requirePeriod(from: Date | undefined, to: Date | undefined): void {
  for (const [name, time] of Object.entries({ from, to })) {
    if (time !== undefined && !(isDate(time) && time.getTime() >= 0 && time.getUTCFullYear() <= 9999))
      throw malformed(`"${name}" must be a valid Date in the years 1970 to 9999`);
  }
  if (from !== undefined && to !== undefined && from >= to) throw malformed('"from" must be before "to"');
}

/** An empty list would vanish from the path, and the call would then be about all events. */
export function textsIn<Texts extends Record<string, string | undefined>>(texts: Texts): Texts {
  const wrong = Object.keys(texts).find((name) => texts[name] !== undefined && typeof texts[name] !== "string");
  if (wrong !== undefined) throw malformed(`"${wrong}" must be a text`);
  return texts;
}
