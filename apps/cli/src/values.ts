/**
 * Parsers for flags and arguments. Each one returns a value, or throws an error that says what it
 * expected.
 */
import { formatAddress, type NodeId, parseAddress, parseNodeId, parseTxId, type TxId, WireError } from "@sealane/wire";
import {
  isName,
  isRecordKey,
  isStoredKey,
  KEY_CHARS_MAX,
  KEY_RULE,
  nameRule,
  USER_ID_CHARS_MAX,
} from "@sealane/wire/api";
import { InvalidArgumentError } from "commander";
import { usageError } from "./cli-error.js";

/** Where a server listens; port 0 lets the system choose one. */
export interface ListenAddress {
  readonly host: string;
  readonly port: number;
}

/** `host:port`, where a server listens. */
export function listenAddress(text: string): ListenAddress {
  // `parseAddress` refuses port 0.
  const anyPort = text.endsWith(":0");
  const { host, port } = readAddress(anyPort ? text.replace(/:0$/, ":1") : text);
  return { host, port: anyPort ? 0 : port };
}

/** `host:port`, where others connect. */
export function publishedAddress(text: string): string {
  return formatAddress(readAddress(text));
}

/** The https address of a node, without a path. */
export function nodeUrl(text: string): string {
  const url = URL.canParse(text) ? new URL(text) : undefined;
  if (url?.protocol !== "https:" || url.href !== `${url.origin}/`) {
    throw new InvalidArgumentError("Expected the https address of a node, such as https://127.0.0.1:8001.");
  }
  return url.origin;
}

/** The origin of web pages. */
export function pageOrigin(text: string): string {
  if (/^https?:/.test(text) && URL.canParse(text) && new URL(text).origin === text) return text;
  throw new InvalidArgumentError("Expected the origin of a site, such as https://app.example.com.");
}

/** Collects the values of a flag that may appear several times. */
export function collect<T>(parse: (text: string) => T): (text: string, previous: readonly T[] | undefined) => T[] {
  return (text, previous) => [...(previous ?? []), parse(text)];
}

/** Refuses a second value of a flag that chooses what is destroyed or protected. */
export function once<T>(parse: (text: string) => T): (text: string, previous: T | undefined) => T {
  return (text, previous) => {
    const value = parse(text);
    if (previous === undefined || JSON.stringify(previous) === JSON.stringify(value)) return value;
    throw new InvalidArgumentError("This flag takes one value. Run the command once for each.");
  };
}

/** Collects the files of a flag that may appear several times. */
export const paths = collect((text) => text);

/** A whole number from `min` to `max`. */
export function wholeNumber(min: number, max: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (!/^[0-9]+$/.test(text) || value < min || value > max) {
      throw new InvalidArgumentError(`Expected a whole number from ${min} to ${max}.`);
    }
    return value;
  };
}

export function nodeId(text: string): NodeId {
  if (/^[0-9a-f]{64}$/.test(text)) return parseNodeId(text);
  throw new InvalidArgumentError("Expected a node id: 64 lower-case hex digits.");
}

export function memberId(text: string): string {
  if (/^[0-9a-f]{64}$/.test(text)) return text;
  throw new InvalidArgumentError("Expected a member id: 64 lower-case hex digits.");
}

export function userId(text: string): string {
  if (isName(text, USER_ID_CHARS_MAX)) return text;
  throw new InvalidArgumentError(`A user's id has ${nameRule(USER_ID_CHARS_MAX)}.`);
}

/** The id of a ballot, or its beginning. */
export function ballotName(text: string): string {
  if (/^[0-9a-f]{4,12}$/.test(text)) return text;
  throw new InvalidArgumentError("Expected a ballot's id: 4 to 12 lower-case hex digits.");
}

export function txId(text: string): TxId {
  try {
    return parseTxId(text);
  } catch (error) {
    if (error instanceof WireError) throw new InvalidArgumentError("Expected a transaction id, such as 2.17.");
    throw error;
  }
}

/** Also takes "." and "..", which release 0.1.0 could store. */
export function storedKey(text: string): string {
  return isStoredKey(text) ? text : recordKey(text);
}

/** Only records have a rule for their keys. An application or a table may use any text. */
export function requireKey(
  key: string,
  { map = "records", table }: Partial<Record<"map" | "table", string | undefined>>,
): void {
  if (key === "") throw usageError("the key is empty");
  if (map === "records" && table === undefined && !isStoredKey(key)) throw usageError(`a key has ${KEY_RULE}`);
}

export function recordKey(text: string): string {
  if (isRecordKey(text)) return text;
  throw new InvalidArgumentError(`A key has ${KEY_RULE}.`);
}

/** Leaves room in a key for a hyphen and the line number. */
const PREFIX_CHARS_MAX = KEY_CHARS_MAX - 16;

/**
 * The name of a log, or a prefix. An unset variable must not stand for all of them.
 * @param before - Its default keeps `settings.ts` from taking the flag for a list.
 */
export function scopeText(text: string, before: string | undefined = undefined): string {
  if (before !== undefined && before !== text) throw new InvalidArgumentError("It is given twice. Give only one.");
  if (text !== "") return text;
  throw new InvalidArgumentError("It is empty. Give it a value, or leave it out.");
}

export function keyPrefix(text: string): string {
  if (isName(text, PREFIX_CHARS_MAX)) return text;
  throw new InvalidArgumentError(`A prefix has ${nameRule(PREFIX_CHARS_MAX)}.`);
}

function readAddress(text: string): ListenAddress {
  try {
    return parseAddress(text);
  } catch (error) {
    if (error instanceof WireError) throw new InvalidArgumentError(`Expected host:port, such as 127.0.0.1:7001.`);
    throw error;
  }
}

/** The client takes `prefix: undefined` for a mistake, so a missing flag gives no option at all. */
export function prefixIn({ prefix }: { readonly prefix?: string | undefined }): { readonly prefix?: string } {
  return prefix === undefined ? {} : { prefix };
}
