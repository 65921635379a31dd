/** Reads what `sealane list` prints. It holds one page in memory. */

import type { Client } from "@sealane/client";
import { codecsText, firstCodecOf, typedBytes, typedText } from "@sealane/verify/internal";
import { decoded, decodedJson } from "@sealane/verify/parts";
import { base64, type CodecForms, codecRecordOf, equalBytes, errorCode, utf8 } from "@sealane/wire";
import { withLongEscapes } from "@sealane/wire/internal";
import { CliError } from "../cli-error.js";
import { bytesOf, type Content } from "../history/stored-change.js";
import type { Io } from "../io.js";
import { prefixIn } from "../values.js";

const PAGE_ENTRIES = "1000";
/** An error names at most this many maps. */
const OFFERED_MAPS_MAX = 10;

export interface Row {
  readonly key: Content;
  /** The JSON value of a record, or the content of a map's value. */
  readonly value: unknown;
  readonly txId: string;
  /** What a reader types for a text key whose own quotes would be read as those of JSON. */
  readonly typedKey?: string | undefined;
  /** The key and the value as their codecs read them, if the map has others than text and JSON. */
  readonly decoded?: { readonly key: Content; readonly value: Content; readonly json: string };
}

interface MapPage {
  readonly entries: readonly (Row & { readonly isCut?: true; readonly codecs?: unknown })[];
  readonly next: Content | null;
}

export async function* recordRows(client: Client, prefix: string | undefined): AsyncGenerator<Row> {
  try {
    yield* client.list(prefixIn({ prefix }));
  } catch (cause) {
    if (errorCode(cause) !== "not-found") throw cause;
    throw await noRecords(client, "Name one of its maps with --map", cause);
  }
}

export async function noRecords(client: Client, advice: string, cause: unknown): Promise<CliError> {
  const maps = await mapNames(client).then(offer, () => "");
  return new CliError(`this application has no records. ${advice}${maps}`, { cause });
}

export async function* mapRows(io: Io, client: Client, map: string, prefix: string | undefined): AsyncGenerator<Row> {
  const start = prefix ? parameter("prefix", await storedPrefix(io, client, map, prefix)) : {};
  for (let after = {}, isFirst = true; ; isFirst = false) {
    const query = { ...start, limit: PAGE_ENTRIES, ...after };
    const { entries, next } = await pageOf(client, map, query);
    for (const { key, value, txId, isCut, codecs } of entries) {
      const row = { key, value: (isCut ? await wholeValue(client, map, key, txId) : value) as Content, txId }; // as above
      const forms = codecs === undefined ? undefined : codecRecordOf(codecs);
      const typedKey = forms?.key === "text" ? typedText(bytesOf(key), "text", "key") : undefined;
      yield forms === undefined ? row : { ...row, typedKey, decoded: decodedRow(row, forms) };
    }
    if (isFirst && entries.length === 0) await requireMap(client, map);
    if (next === null) return;
    after = parameter("after", next);
  }
}

/** Encodes a prefix as a proof does, unless stored keys begin with the text itself. */
async function storedPrefix(io: Io, client: Client, map: string, prefix: string): Promise<Content> {
  const [first] = (await pageOf(client, map, { limit: "1" })).entries;
  const codec = codecRecordOf(first?.codecs).key;
  if (codec === undefined) return prefix;
  const bytes = typedBytes(prefix, codec, "prefix");
  const encoded = bytes && { base64: base64(bytes) };
  // The byte of the digit 7 is also the first one of the number 55.
  const isNumber = firstCodecOf(codec) === "u64" || firstCodecOf(codec) === "integer";
  if (encoded && (isNumber || equalBytes(bytes, utf8(prefix)))) return encoded;
  if ((await pageOf(client, map, { prefix, limit: "1" })).entries.length > 0) {
    if (encoded) io.warnLine("sealane: these keys begin with the text of --prefix. A proof would encode it first.");
    return prefix;
  }
  if (encoded === undefined && Array.isArray(codec) && prefix.startsWith("["))
    throw new CliError(`the keys of this map are tuples. Give their first parts as JSON, as in --prefix '["ada"]'`);
  if (encoded === undefined)
    io.warnLine(
      `sealane: the keys of this map have the codec ${codecsText([codec])}. Begin --prefix as a list shows them.`,
    );
  return encoded ?? prefix;
}

async function pageOf(client: Client, map: string, query: Record<string, string>): Promise<MapPage> {
  // The specification gives the forms of these answers.
  return (await client.call("GET /node/maps/:map", { params: { map }, query })) as MapPage;
}

export async function* upTo(rows: AsyncIterable<Row>, limit = Number.POSITIVE_INFINITY): AsyncGenerator<Row> {
  let count = 0;
  for await (const row of rows) {
    yield row;
    if (++count >= limit) return;
  }
}

function decodedRow(row: Record<"key" | "value", Content>, codecs: CodecForms): NonNullable<Row["decoded"]> {
  const shown = (part: "key" | "value"): Content => {
    const bytes = bytesOf(row[part]);
    const { type, text } = decoded(bytes, codecs[part]);
    return type === "hex" ? { base64: base64(bytes) } : text;
  };
  const json = (part: "key" | "value"): string => decodedJson(bytesOf(row[part]), codecs[part]);
  return {
    key: shown("key"),
    value: shown("value"),
    json: `{"key":${withLongEscapes(json("key"))},"value":${json("value")}}`,
  };
}

/** A page cuts long values. The history of the key has them whole. */
async function wholeValue(client: Client, map: string, key: Content, txId: string): Promise<unknown> {
  const query = { ...parameter("key", key), at: txId };
  const answer = await client
    .call("GET /node/maps/:map/history", { params: { map }, query })
    .catch((cause: unknown) => {
      if (errorCode(cause) !== "not-held") throw cause;
      const what = `the long value of ${JSON.stringify(key)} is in entry ${txId}, which this node does not hold`;
      throw new CliError(`${what}. Use --url with a node that has the whole ledger`, { cause });
    });
  return (answer as { readonly change: Pick<Row, "value"> }).change.value; // that transaction wrote it
}

/** A mistyped name must not look like an empty map. */
async function requireMap(client: Client, map: string): Promise<void> {
  const names = await mapNames(client);
  if (!names.includes(map)) throw new CliError(`nothing was ever written to a map "${map}"${offer(names)}`);
}

async function mapNames(client: Client): Promise<readonly string[]> {
  const { maps } = (await client.call("GET /node/maps")) as { readonly maps: readonly { readonly name: string }[] };
  return maps.map(({ name }) => name);
}

function offer(names: readonly string[]): string {
  // Every service has many maps of its own, which would hide those of the application.
  const ofApplication = names.filter((name) => !/^public:(ccf|sealane)\./.test(name));
  const shown = (ofApplication.length > 0 ? ofApplication : names).slice(0, OFFERED_MAPS_MAX);
  const more =
    names.length > shown.length ? `, and ${names.length - shown.length} more (see "sealane call GET /node/maps")` : "";
  return names.length === 0 ? "" : `. You may list ${shown.join(", ")}${more}`;
}

function parameter(name: string, content: Content): Record<string, string> {
  return typeof content === "string" ? { [name]: content } : { [`${name}64`]: content.base64 };
}
