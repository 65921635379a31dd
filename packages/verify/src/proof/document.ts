/**
 * The JSON of a proof and of a page of an export (docs/spec/proofs.md §4). Each field has one
 * definition, which both writes and reads it. The reader is strict: it refuses unknown members,
 * and each value has one spelling. Only white space and the order of members may vary.
 */
import { decodeText, InputError } from "@sealane/crypto/input";
import { base64, fieldsOf, formatTxId, fromBase64, type TxId, utf8, WireError } from "@sealane/wire";
import { readTxId } from "../cose/tx-id-text.js";
import { DIGEST_BYTES } from "../merkle/tree.js";
import { ReceiptError } from "../receipt/errors.js";
import { shownBytes } from "./bytes.js";
import { malformed } from "./errors.js";
import { SALT_BYTES } from "./preimages.js";

/** Version 1 names no recovery, and is always signed. */
export const PROOF_FORMAT = "sealane/proof/1";
export const EXPORT_FORMAT = "sealane/export/1";
export const PROOF_FORMAT_2 = "sealane/proof/2";
export const EXPORT_FORMAT_2 = "sealane/export/2";
/** The longest proof or page. It leaves room for indentation, and for UTF-16. */
export const PROOF_BYTES_MAX = 64 * 1_048_576;
/** Version 2 writes a longer value in base64. With escapes, text can get three times as long. */
export const TEXT_BYTES_MAX = 1_048_576;

/** Changes up to and including this transaction or time count. Times are in ms since 1970. */
export type Moment = { readonly txId: TxId } | { readonly time: number };

interface Field<T> {
  /** @throws {TypeError} or {WireError} for an invalid value. */
  read(json: unknown): T;
  write(value: T): unknown;
}
type TypeOf<F> = F extends Field<infer T> ? T : never;

const text = textField((given) => given, String);
const txId = textField(readTxId, formatTxId);
const time = textField(
  (given) => (Date.parse(given) >= 0 ? Date.parse(given) : undefined),
  (ms) => new Date(ms).toISOString(),
);
const moment = textField<Moment>(
  (given) => (given.includes("T") ? { time: time.read(given) } : { txId: txId.read(given) }),
  (at) => String("time" in at ? time.write(at.time) : txId.write(at.txId)),
);
const bytes = textField(fromBase64, base64);
const digest = bytesField(DIGEST_BYTES);
const salt = bytesField(SALT_BYTES);
const hashes = list(digest);
const number = numberField(Number.MAX_SAFE_INTEGER);
const count = numberField(0xffff_ffff);
const yes: Field<true> = { read: (json) => json === true || invalid(), write: () => true };
const binary = object({ base64: bytes });
/** People can read a key or value that is text. */
const content: Field<Uint8Array> = {
  read: (json) => (typeof json === "string" ? utf8(json) : binary.read(json).base64),
  write: contentOf,
};

/** Writes a key or value as proofs do: as a string if it is printable UTF-8. */
export function contentOf(value: Uint8Array): string | { readonly base64: string } {
  const shown = shownBytes(value);
  return typeof shown === "string" ? shown : { base64: base64(value) };
}

const anyContent: Field<Uint8Array> = {
  read: content.read,
  write: (value) => (value.length > TEXT_BYTES_MAX ? { base64: base64(value) } : contentOf(value)),
};

/** Consecutive leaves of a tree with `count` leaves, from index `first` on. */
const range = { count, first: count, before: hashes, after: hashes };
const entry = {
  txId,
  /** These cover the entries since the previous transaction in the list. */
  hashes,
  writeSetDigest: digest,
  claimsDigest: optional(digest),
};

function transactionWith(is: Field<Uint8Array>) {
  /** A caller or a value. It has a salt if it is shown, and a digest otherwise. */
  const hidden = object({ salt: optional(salt), is: optional(is), digest: optional(digest) });
  const changes = object({ ...range, shown: list(object({ key: content, value: hidden, previous: number })) });
  return object({
    ...entry,
    /** The digits of the commit evidence, in an entry without a stamp. */
    nonce: optional(digest),
    stamp: optional(object({ time, caller: hidden, maps: object(range), previous: number, changes })),
  });
}

const transaction = transactionWith(anyContent);
/** A transaction of which only the time is shown. */
const timed = object({ ...entry, time, callerDigest: digest, mapCount: count, mapsRoot: digest });
const recovery = object({ txId, before: optional(timed), entry: optional(transaction) });

const common1 = {
  transactions: list(transactionWith(content)),
  root: optional(object({ hashes, receipt: text })),
  issuedAt: time,
  last: txId,
  service: bytes,
  signature: optional(bytes),
};
const common = {
  transactions: list(transaction),
  /**
   * The receipt signs the root. The hashes cover the entries after the last transaction. Only an
   * unsigned page has `txId`, because the receipt of a node does not name its signature entry.
   */
  root: optional(object({ hashes, receipt: text, txId: optional(txId) })),
  /** Their entries are a second list of leaves under the same root. */
  recoveries: optional(object({ shown: list(recovery), hashes })),
  issuedAt: time,
  last: txId,
  service: optional(bytes),
  signature: optional(bytes),
};

const ofKey = { format: text, map: text, key: content, at: optional(moment) };
const ofPeriod = {
  format: text,
  map: text,
  prefix: content,
  since: time,
  until: time,
  hasOlder: optional(yes),
  cursor: optional(text),
  next: optional(text),
};
const keyProof = object({ ...ofKey, ...common });
const exportPage = object({ ...ofPeriod, ...common });

/** A page of version 1 has a part of the members of version 2. */
export const KEY_PROOFS: Formats<KeyProof> = new Map<unknown, Field<KeyProof>>([
  [PROOF_FORMAT, object({ ...ofKey, ...common1 })],
  [PROOF_FORMAT_2, keyProof],
]);
export const EXPORT_PAGES: Formats<ExportPage> = new Map<unknown, Field<ExportPage>>([
  [EXPORT_FORMAT, object({ ...ofPeriod, ...common1 })],
  [EXPORT_FORMAT_2, exportPage],
]);

type Formats<P> = ReadonlyMap<unknown, Field<P>>;
export type KeyProof = TypeOf<typeof keyProof>;
export type ExportPage = TypeOf<typeof exportPage>;
export type Page = KeyProof | ExportPage;
export type OpenedTransaction = TypeOf<typeof transaction>;
export type OpenedStamp = NonNullable<OpenedTransaction["stamp"]>;
export type OpenedChange = OpenedStamp["changes"]["shown"][number];
export type HiddenContent = OpenedStamp["caller"];
export type TimedTransaction = TypeOf<typeof timed>;
export type OpenedRecovery = TypeOf<typeof recovery>;

/** The bytes that the service signs. No certificate and no COSE structure begins like them. */
export function signedBytes(page: Page): Uint8Array {
  return utf8(unsignedText(page));
}

export function writePage(page: Page, sign: (bytes: Uint8Array) => Uint8Array): string {
  const unsigned = unsignedText(page);
  return `${unsigned.slice(0, -1)},"signature":"${base64(sign(utf8(unsigned)))}"}`;
}

export function unsignedText(page: Page): string {
  const unsigned = { ...page, signature: undefined };
  const { format } = page;
  const json = "key" in unsigned ? KEY_PROOFS.get(format)?.write(unsigned) : EXPORT_PAGES.get(format)?.write(unsigned);
  return JSON.stringify(json ?? invalid());
}

/** @throws {ReceiptError} `too-large`, `malformed`. */
export function readPage<P extends Page>(formats: Formats<P>, given: Uint8Array | string): P {
  const json = readJson(given);
  const { format } = json;
  const field = formats.get(format);
  if (field === undefined) {
    if (KEY_PROOFS.has(format) || EXPORT_PAGES.has(format)) throw malformed(`it has the format ${String(format)}`);
    const isLater = typeof format === "string" && /^sealane\/(proof|export)\/[1-9]\d{0,3}$/.test(format);
    const advice = isLater ? ". Use a newer release of Sealane" : "";
    throw malformed(`it does not have the format ${[...formats.keys()].join(" or ")}${advice}`);
  }
  try {
    return field.read(json);
  } catch (error) {
    if (!(error instanceof TypeError || error instanceof WireError)) throw error;
    throw malformed("a member is missing, unknown or invalid");
  }
}

/** @throws {ReceiptError} `too-large`, `malformed`. */
function readJson(given: Uint8Array | string): Readonly<Record<string, unknown>> {
  if (given.length > PROOF_BYTES_MAX) throw new ReceiptError("too-large", "this is too long for a proof");
  try {
    return fieldsOf(JSON.parse(decodeText(given)));
  } catch (error) {
    if (!(error instanceof SyntaxError || error instanceof InputError)) throw error;
    throw malformed("it is not JSON, or it is cut off");
  }
}

/** The members of a JSON object. Any other file has none. */
export function membersIn(given: Uint8Array | string): Readonly<Record<string, unknown>> {
  try {
    return readJson(given);
  } catch (error) {
    if (error instanceof ReceiptError) return {};
    throw error;
  }
}

function invalid(): never {
  throw new TypeError("invalid value");
}

function textField<T>(read: (given: string) => T | undefined, write: (value: T) => string): Field<T> {
  return {
    read(json) {
      const value = typeof json === "string" ? read(json) : undefined;
      return value !== undefined && write(value) === json ? value : invalid();
    },
    write,
  };
}

function bytesField(length: number): Field<Uint8Array> {
  return {
    read(json) {
      const value = typeof json === "string" ? fromBase64(json) : undefined;
      return value?.length === length ? value : invalid();
    },
    write: base64,
  };
}

function numberField(max: number): Field<number> {
  const fits = (json: unknown): json is number => Number.isInteger(json) && Number(json) >= 0 && Number(json) <= max;
  return { read: (json) => (fits(json) ? json : invalid()), write: (value) => value };
}

function optional<T>(field: Field<T>): Field<T | undefined> {
  return {
    read: (json) => (json === undefined ? undefined : field.read(json)),
    write: (value) => (value === undefined ? undefined : field.write(value)),
  };
}

function list<T>(item: Field<T>): Field<readonly T[]> {
  return {
    read: (json) => (Array.isArray(json) ? json.map((each) => item.read(each)) : invalid()),
    write: (values) => values.map((each) => item.write(each)),
  };
}

type Members<Fields> = { readonly [Name in keyof Fields]: TypeOf<Fields[Name]> };
type Required<T> = { [Name in keyof T]: undefined extends T[Name] ? never : Name }[keyof T];
type Struct<T> = Pick<T, Required<T>> & Partial<T>;

function object<Fields extends Record<string, Field<unknown>>>(fields: Fields): Field<Struct<Members<Fields>>> {
  const entries = Object.entries(fields);
  const convert = (from: Readonly<Record<string, unknown>>, way: "read" | "write"): Record<string, unknown> => {
    const to: Record<string, unknown> = {};
    for (const [name, field] of entries) to[name] = field[way](from[name]);
    return to;
  };
  return {
    read(json) {
      if (typeof json !== "object" || json === null || Array.isArray(json)) return invalid();
      if (Object.keys(json).some((name) => !Object.hasOwn(fields, name))) return invalid();
      return convert(fieldsOf(json), "read") as Struct<Members<Fields>>; // each field has checked its member
    },
    write: (value) => convert(fieldsOf(value), "write"),
  };
}
