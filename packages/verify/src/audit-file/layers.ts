/**
 * An event of version 2 is five JSON objects, each hashed over the digest of the next one
 * (docs/spec/audit-log.md §1). So a file can show the outer layers, and hide the inner ones.
 */
import { sha256 } from "@noble/hashes/sha2.js";
import { base64, concatBytes, fieldsOf, fromHex, utf8 } from "@sealane/wire";
import { ReceiptError } from "../receipt/errors.js";
import type { ReceiptCrypto } from "../receipt/receipt-crypto.js";

/** How many layers show the table's id, the row's tags, the action, the new row, and the rest. */
export const DEPTH = { table: 1, tags: 2, head: 3, row: 4, whole: 5 } as const;
/** No text ends with this byte, so no layer can pass for an event of version 1. */
const END = Uint8Array.of(0xff);
const SEED = /^[0-9a-f]{64}$/;

/** What a line of the file shows of an event. */
export interface Opened {
  /** An event of version 1 has only this. With version 2 it is there if all layers are. */
  readonly text?: string | undefined;
  readonly layers: readonly string[];
}

/** @throws {ReceiptError} `false-proof` unless the line fits the digest. */
export async function openEvent(
  line: string,
  { number, digest }: { readonly number: number; readonly digest: string },
  crypto: ReceiptCrypto,
  hasLayers: boolean,
): Promise<Opened> {
  const members = fieldsOf(strictly(() => JSON.parse(line)));
  const names = Object.keys(members).sort().join();
  if (names === "") return { layers: [] };
  if (names !== "event,salt" && !(hasLayers && names === "layers,seed")) throw falseFile("an event is left out");
  const { salt, event, seed = salt, layers = [event] } = members;
  const isTexts = Array.isArray(layers) && layers.every((layer) => typeof layer === "string");
  // With another length, the beginning of an event could pass as a part of its salt.
  if (typeof seed !== "string" || !SEED.test(seed) || !isTexts || layers.length < 1 || layers.length > DEPTH.whole)
    throw falseFile(`event ${number} is damaged`);
  let found: Uint8Array = fromHex(seed);
  for (const layer of layers.toReversed())
    found = await crypto.sha256(concatBytes(found, utf8(layer), ...(event === undefined ? [END] : [])));
  if (base64(found) !== digest) throw falseFile(`event ${number} is not the one in the ledger`);
  if (typeof event === "string") return { text: event, layers: [] };
  return { text: layers.length === DEPTH.whole ? eventText(layers) : undefined, layers };
}

/** The digest that a seed in hex and the layers above it give, in base64. */
export function eventDigest(seed: string, layers: readonly string[]): string {
  return base64(
    layers.reduceRight<Uint8Array>((inner, layer) => sha256(concatBytes(inner, utf8(layer), END)), fromHex(seed)),
  );
}

/** Joins the members of the layers that are meant for people. */
export function eventText(layers: readonly string[]): string {
  const members = layers.slice(DEPTH.tags).map((layer) => layer.slice(1, -1));
  return `{${members.filter((text) => text !== "").join(",")}}`;
}

/**
 * The members of a JSON object, each value as it is written. A parser would round large numbers.
 * It is empty for anything else.
 */
export function rawMembers(json = ""): Map<string, string> {
  const members = new Map<string, string>();
  if (!json.startsWith("{")) return members;
  let [depth, start, colon] = [0, 1, 0];
  for (let at = 0; at < json.length; at++) {
    const character = json[at];
    if (character === '"') for (at++; at < json.length && json[at] !== '"'; at++) at += Number(json[at] === "\\");
    else if (character === "{" || character === "[") depth++;
    else if (character === ":" && depth === 1) colon = at;
    else if (character === "," ? depth === 1 : (character === "}" || character === "]") && --depth === 0) {
      if (colon > start) members.set(plainText(json.slice(start, colon).trim()), json.slice(colon + 1, at).trim());
      start = at + 1;
    }
  }
  return members;
}

/** The content of a JSON string. Any other text stays as it is. */
export function plainText(json: string): string {
  try {
    return json.startsWith('"') ? JSON.parse(json) : json;
  } catch {
    return json;
  }
}

export function strictly<T>(read: () => T): T {
  try {
    return read();
  } catch {
    throw falseFile("a line is damaged");
  }
}

export function falseFile(why: string): ReceiptError {
  return new ReceiptError("false-proof", `the file is false: ${why}`);
}
