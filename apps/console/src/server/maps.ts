/** Lists maps, their keys and their changes for the page. */
import type { CallRequest, Client } from "@sealane/client";
import { type CodecForms, codecRecordOf, errorCode } from "@sealane/wire";
import type { MapChanges } from "@sealane/wire/api";
import { callerParts } from "@sealane/wire/internal";
import type * as views from "../views.js";
import type { Link } from "./link.js";
import { ConsoleError, isRefusal } from "./problems.js";
import type { Question } from "./server.js";
import { type Content, shownCaller, shownKey, shownName, shownValue, summaryOf } from "./shown.js";

const KEYS_PER_PAGE = 50;
const CHANGES_PER_PAGE = 20;
/** One transaction can change 262,144 keys. */
const KEYS_PER_TRANSACTION = 10;
const VALUE_CHARS_MAX = 65_536;
/** If a page of a node is empty but has a next one, the search continues this long. */
const SEARCH_MS = 2_000;
const NEWEST_FIRST = { order: "descending", times: "true", limit: `${CHANGES_PER_PAGE}` };

const TOO_OLD =
  "this node runs a release before 0.3.0, which cannot list maps or prove values. Upgrade all nodes of the service";
const HIDDEN =
  "only a user whom `browse` in `defineApp` allows may see a private map, or the callers and proofs of any map. " +
  "Start the console with valid credentials of such a user";

interface Stamped {
  readonly txId: string;
  readonly time?: string;
  readonly caller?: string;
  readonly codecs?: unknown;
}

interface MapList {
  readonly maps: readonly { readonly name: string; readonly size: number; readonly isPublic: boolean }[];
  readonly hidden: number;
  readonly caller?: { readonly id: string; readonly roles: readonly string[] };
}

interface KeysPage {
  readonly entries: readonly {
    key: Content;
    value: Content;
    txId: string;
    bytes: number;
    isCut?: boolean;
    codecs?: unknown;
  }[];
  readonly next: Content | null;
}

export interface HistoryPage {
  readonly changes: readonly (Stamped & { readonly value?: Content })[];
  readonly next: number | null;
}

export async function listMaps(client: Client, signal: AbortSignal): Promise<views.Maps> {
  const { maps, hidden } = (await client.call("GET /node/maps", { signal }).catch(explainOldNode)) as MapList; // TLS has shown that a node of the service answers
  return { maps: maps.map((map) => ({ ...map, label: shownName(map.name).text })), hidden };
}

export async function showIdentity(link: Link, { fields, signal }: Question): Promise<views.Identity> {
  if (fields.choose !== undefined) link.chooseUser(fields.choose);
  const { caller } = (await link.client.call("GET /node/maps", { signal }).catch(explainOldNode)) as MapList; // as above
  const user = caller === undefined ? null : shownName(callerParts(caller.id).caller);
  return { user, roles: caller?.roles.map(shownName) ?? [], ...link.identity };
}

export function listKeys(client: Client, question: Question): Promise<views.Page<views.Entry>> {
  return search(question, async (after) => {
    const page = await keysPage(client, question, after, KEYS_PER_PAGE);
    const items = page.entries.map(({ key, value, txId, bytes, isCut, codecs }) => {
      const forms = codecRecordOf(codecs);
      return { key: shownKey(key, forms.key), ...summaryOf(value, isCut, forms.value), txId, bytes };
    });
    return { items, next: page.next === null ? null : shownKey(page.next).id };
  });
}

export function keysPage(
  client: Client,
  question: Question,
  after64: string | undefined,
  limit: number,
): Promise<KeysPage> {
  const { prefix, index, at } = question.fields;
  if (index !== undefined && at !== undefined)
    throw new ConsoleError(
      "bad-question",
      "an index knows only the present. Search in the key, or go back to the present",
    );
  return ask(client, "", question, { prefix, index, at, after64, limit: `${limit}` });
}

export function listHistory(client: Client, question: Question): Promise<views.Page<views.Change>> {
  return search(question, async (to) => {
    const { changes, next } = await askWithCodecs<HistoryPage>(client, "/history", question, {
      ...NEWEST_FIRST,
      to,
      key64: question.fields.key,
    });
    const items = changes.map(({ value, ...stamp }) => ({
      ...stampOf(stamp),
      key: shownKey({ base64: question.fields.key ?? "" }, formsOf(stamp, value).key),
      value: value === undefined ? null : shownValue(value, VALUE_CHARS_MAX, false, formsOf(stamp, value).value),
    }));
    return { items, next: next?.toString() ?? null };
  });
}

export function listChanges(client: Client, question: Question): Promise<views.Page<views.Transaction>> {
  const { prefix, caller, since, until } = question.fields;
  return search(question, async (to) => {
    const query = { ...NEWEST_FIRST, to, prefix, caller, since, until };
    const { transactions, next } = await askWithCodecs<MapChanges<Content, Content>>(
      client,
      "/changes",
      question,
      query,
    );
    const items = transactions.map(({ writes, removes, ...stamp }) => {
      const all = [...writes, ...removes.map((key) => [key, undefined] as const)];
      const changes = all.slice(0, KEYS_PER_TRANSACTION).map(([key, value]) => ({
        key: shownKey(key, formsOf(stamp, value).key),
        ...(value === undefined ? { value: null } : summaryOf(value, false, formsOf(stamp, value).value)),
      }));
      return { ...stampOf(stamp), changes, more: all.length - changes.length };
    });
    return { items, next: next?.toString() ?? null };
  });
}

/** The path of the map that a query names. */
export function mapPath({ fields: { map } }: Question): string {
  if (!map) throw new ConsoleError("bad-question", "the name of the map is missing");
  return `/node/maps/${encodeURIComponent(map)}`;
}

/** For `catch`. The node's own words do not say how to get the right. */
export function explainRefusal(cause: unknown): never {
  throw isRefusal(cause) ? new ConsoleError("refused", HIDDEN, { cause }) : cause;
}

/** For `catch` after a request for a route that older nodes do not have. */
export function explainOldNode(cause: unknown): never {
  throw errorCode(cause) === "not-found" ? new ConsoleError("old-node", TOO_OLD, { cause }) : cause;
}

/** A node of release 0.3.0 refuses to be asked for them. */
function askWithCodecs<T>(client: Client, path: string, question: Question, query: CallRequest["query"]): Promise<T> {
  return ask<T>(client, path, question, { ...query, codecs: "true" }).catch((error: unknown) =>
    errorCode(error) === "malformed" ? ask<T>(client, path, question, query) : Promise.reject(error),
  );
}

/** @param value - Undefined for a removal. */
function formsOf({ codecs }: Stamped, value: Content | undefined): CodecForms {
  const record = codecRecordOf(codecs);
  return value === undefined ? { key: record.removed } : record;
}

export function ask<T>(client: Client, path: string, question: Question, query: CallRequest["query"]): Promise<T> {
  const answer = client.call(`GET ${mapPath(question)}${path}`, { query, signal: question.signal });
  return answer.catch(explainRefusal) as Promise<T>; // TLS has shown that a node of the service answers
}

/** Reads pages until one has items. */
async function search<T>(
  { fields }: Question,
  read: (from: string | undefined) => Promise<views.Page<T>>,
): Promise<views.Page<T>> {
  const untilMs = performance.now() + SEARCH_MS;
  let page = await read(fields.next);
  while (page.items.length === 0 && page.next !== null && performance.now() < untilMs) page = await read(page.next);
  return page;
}

function stampOf({ txId, time, caller }: Stamped): views.Stamp {
  return {
    txId,
    time: time === undefined ? null : Date.parse(time),
    caller: caller === undefined ? null : shownCaller(callerParts(caller)),
  };
}
