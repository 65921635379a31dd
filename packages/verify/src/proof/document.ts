/**
 * The JSON of a proof, and of a page of an export or a state (docs/spec/proofs.md §4). The reader
 * is strict: it refuses unknown members. Only white space and the order of members may vary.
 */

import { decodeText, InputError } from "@sealane/crypto/input";
import { base64, fieldsOf, type TxId, utf8, WireError } from "@sealane/wire";
import { type KeyCodec, keyCodecs } from "../keys/key-codec.js";
import { ReceiptError } from "../receipt/errors.js";
import { shownBytes } from "./bytes.js";
import { canonicalJson, repeatsMember } from "./canonical-json.js";
import { malformed } from "./errors.js";
import {
  bytes,
  count,
  digest,
  type Field,
  hashes,
  invalid,
  list,
  number,
  object,
  objectInOrder,
  optional,
  salt,
  type TypeOf,
  text,
  textField,
  time,
  txId,
  yes,
} from "./fields.js";

/** Version 1 names no recovery, and is always signed. */
export const PROOF_FORMAT = "sealane/proof/1";
export const EXPORT_FORMAT = "sealane/export/1";
export const PROOF_FORMAT_2 = "sealane/proof/2";
export const EXPORT_FORMAT_2 = "sealane/export/2";
export const STATE_FORMAT = "sealane/state/1";
/** A last page has the next version if it names the codecs of its keys. */
const PROOF_FORMAT_3 = "sealane/proof/3";
const EXPORT_FORMAT_3 = "sealane/export/3";
const STATE_FORMAT_2 = "sealane/state/2";
/** Each page of these marks its events. The last one may have notes, and the codecs of its keys. */
export const EXPORT_FORMAT_4 = "sealane/export/4";
export const STATE_FORMAT_3 = "sealane/state/3";
export const BUNDLE_FORMAT = "sealane/bundle/1";
export const BUNDLE_FORMAT_2 = "sealane/bundle/2";
/** The longest proof or page. It leaves room for indentation, and for UTF-16. */
export const PROOF_BYTES_MAX = 64 * 1_048_576;
/** Version 2 writes a longer value in base64. With escapes, text can get three times as long. */
export const TEXT_BYTES_MAX = 1_048_576;

/** Changes up to and including this transaction or time count. Times are in ms since 1970. */
export type Moment = { readonly txId: TxId } | { readonly time: number };

const moment = textField<Moment>(
  (given) => (given.includes("T") ? { time: time.read(given) } : { txId: txId.read(given) }),
  (at) => String("time" in at ? time.write(at.time) : txId.write(at.txId)),
);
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

/** Version 1 has no such member. */
const NEVER: Field<TypeOf<typeof codecs> | undefined> = {
  read: (json) => (json === undefined ? undefined : invalid()),
  write: () => undefined,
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

/** Opens the record that names the codecs of the page's map, in the same stamp. */
const codecs = object({
  maps: object(range),
  previous: number,
  changes: object(range),
  link: number,
  salt,
  record: text,
});

function transactionWith<Change extends { readonly key: Uint8Array }>(
  struct: typeof object,
  hidden: Field<HiddenContent>,
  change: Field<Change>,
) {
  const changes = struct({ ...range, shown: list(change) });
  const stamp = { time, caller: hidden, maps: struct(range), previous: number, changes };
  return struct({
    ...entry,
    /** The digits of the commit evidence, in an entry without a stamp. */
    nonce: optional(digest),
    stamp: optional(struct({ ...stamp, codecs: struct === object ? optional(codecs) : NEVER })),
  });
}

const hidden1 = objectInOrder({ salt: optional(salt), is: optional(content), digest: optional(digest) });
const change1 = objectInOrder({ key: content, value: hidden1, previous: number });
/** A caller or a value. It has a salt if it is shown, and a digest otherwise. */
const hidden = object({ salt: optional(salt), is: optional(anyContent), digest: optional(digest) });
const change = { key: content, value: hidden, previous: number };
/** In a state, these hidden changes lie between a shown change and the one before it. */
const gap = optional(object({ count, hashes }));
/** The entry has appended this event, or has changed or removed one that was appended before. */
const event = optional(textField((given) => (["appended", "changed"] as const).find((each) => each === given), String));
const transaction = transactionWith(object, hidden, object(change));
const stateTransaction = transactionWith(object, hidden, object({ ...change, gap }));
const markedTransaction = transactionWith(object, hidden, object({ ...change, event }));
const markedStateTransaction = transactionWith(object, hidden, object({ ...change, gap, event }));
/** The entry that records a statement. `salt` is that of its caller. */
const statement = object({ ...entry, time, salt, text });
/** A transaction of which only the time is shown. */
const timed = object({ ...entry, time, callerDigest: digest, mapCount: count, mapsRoot: digest });
const recovery = object({ txId, before: optional(timed), entry: optional(transaction) });

const common1 = {
  transactions: list(transactionWith(objectInOrder, hidden1, change1)),
  root: optional(objectInOrder({ hashes, receipt: text })),
  issuedAt: time,
  last: txId,
  service: bytes,
  signature: optional(bytes),
};
const common = {
  transactions: list(transaction),
  /** It is the last leaf of the list of transactions. */
  statement: optional(statement),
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
/** Only a last page has these. */
const notes = {
  keyCodecs: optional(keyCodecs),
  /** The time of the ledger's first entry. */
  began: optional(time),
  /** The first entry after the period or the moment. Its leaf follows those of the transactions. */
  after: optional(timed),
  /** No key had the prefix when the page was made. */
  hasNoKeys: optional(yes),
};
const keyProof = object({ ...ofKey, ...common });
const exportPage = object({ ...ofPeriod, ...common, ...notes, transactions: list(markedTransaction) });
const ofState = { format: text, map: text, prefix: content, at: time, cursor: optional(text), next: optional(text) };
const statePage = object({ ...ofState, ...common, ...notes, transactions: list(markedStateTransaction) });

/** A page of version 1 has a part of the members of version 2. */
export const KEY_PROOFS: Formats<KeyProof> = new Map<unknown, Field<KeyProof>>([
  [PROOF_FORMAT, objectInOrder({ ...ofKey, ...common1 })],
  [PROOF_FORMAT_2, keyProof],
  [PROOF_FORMAT_3, object({ ...ofKey, ...common, keyCodecs })],
]);
export const EXPORT_PAGES: Formats<ExportPage> = new Map<unknown, Field<ExportPage>>([
  [EXPORT_FORMAT, objectInOrder({ ...ofPeriod, ...common1 })],
  [EXPORT_FORMAT_2, object({ ...ofPeriod, ...common })],
  [EXPORT_FORMAT_3, object({ ...ofPeriod, ...common, keyCodecs })],
  [EXPORT_FORMAT_4, exportPage],
]);
export const STATE_PAGES: Formats<StatePage> = new Map<unknown, Field<StatePage>>([
  [STATE_FORMAT, object({ ...ofState, ...common, transactions: list(stateTransaction) })],
  [STATE_FORMAT_2, object({ ...ofState, ...common, transactions: list(stateTransaction), keyCodecs })],
  [STATE_FORMAT_3, statePage],
]);
const PAGES = new Map<unknown, Field<Page>>([...KEY_PROOFS, ...EXPORT_PAGES, ...STATE_PAGES]);

type Formats<P> = ReadonlyMap<unknown, Field<P>>;
type WithCodecs = { readonly keyCodecs?: readonly KeyCodec[] | undefined };
export type KeyProof = TypeOf<typeof keyProof> & WithCodecs;
export type ExportPage = TypeOf<typeof exportPage>;
export type StatePage = TypeOf<typeof statePage>;
export type Page = KeyProof | ExportPage | StatePage;
export type OpenedStatement = TypeOf<typeof statement>;
export type OpenedTransaction = TypeOf<typeof markedStateTransaction>;
export type OpenedStamp = NonNullable<OpenedTransaction["stamp"]>;
export type OpenedChange = OpenedStamp["changes"]["shown"][number];
export type HiddenContent = TypeOf<typeof hidden>;
export type TimedTransaction = TypeOf<typeof timed>;
export type OpenedRecovery = TypeOf<typeof recovery>;

export interface ReadPage<P extends Page> {
  readonly page: P;
  /** What the service signs. No certificate and no COSE structure begins like these bytes. */
  readonly signed: Uint8Array;
}

export function marksEvents(format: unknown): boolean {
  return format === EXPORT_FORMAT_4 || format === STATE_FORMAT_3;
}

export function formatWithCodecs(page: Pick<Page, "format">): string {
  if (marksEvents(page.format)) return page.format;
  if ("key" in page) return PROOF_FORMAT_3;
  return "since" in page ? EXPORT_FORMAT_3 : STATE_FORMAT_2;
}

export function writePage(page: Page, sign: (bytes: Uint8Array) => Uint8Array): string {
  const unsigned = unsignedText(page);
  return `${unsigned.slice(0, -1)},"signature":"${base64(sign(utf8(unsigned)))}"}`;
}

export function unsignedText(page: Page): string {
  return JSON.stringify(PAGES.get(page.format)?.write({ ...page, signature: undefined }) ?? invalid());
}

/** @throws {ReceiptError} `too-large`, `malformed`. */
export function readPage<P extends Page>(formats: Formats<P>, given: Uint8Array | string): ReadPage<P> {
  const json = readJson(given);
  const { format } = json;
  const field = formats.get(format);
  if (field === undefined) {
    if (format === BUNDLE_FORMAT || format === BUNDLE_FORMAT_2)
      throw malformed("it is a damaged bundle, or this function takes only the proof in it");
    const alone = formats.has(PROOF_FORMAT)
      ? ", so it is a single page of a period or a state. Ask for the whole file"
      : "";
    if (PAGES.has(format)) throw malformed(`it has the format ${String(format)}${alone}`);
    const isLater = typeof format === "string" && /^sealane\/(proof|export|state|bundle)\/[1-9]\d{0,3}$/.test(format);
    const advice = isLater ? ". Use a newer release of Sealane" : "";
    throw malformed(`it does not have the format ${[...formats.keys()].join(" or ")}${advice}`);
  }
  try {
    const page = field.read(json);
    const { signature: _, ...unsigned } = json;
    const isVersion1 = format === PROOF_FORMAT || format === EXPORT_FORMAT;
    return { page, signed: utf8(isVersion1 ? unsignedText(page) : canonicalJson(unsigned)) };
  } catch (error) {
    if (!(error instanceof TypeError || error instanceof WireError)) throw error;
    throw malformed("a member is missing, unknown or invalid");
  }
}

/** @throws {ReceiptError} `too-large`, `malformed`. */
function readJson(given: Uint8Array | string): Readonly<Record<string, unknown>> {
  if (given.length > PROOF_BYTES_MAX) throw new ReceiptError("too-large", "this is too long for a proof");
  try {
    const source = decodeText(given);
    const json = fieldsOf(JSON.parse(source));
    // People read a single proof in an editor. The pages of a period reach them through a verifier.
    const isRead = KEY_PROOFS.has(json.format) || json.proof !== undefined;
    if (isRead && repeatsMember(source, json)) throw malformed("it has a member twice");
    return json;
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
