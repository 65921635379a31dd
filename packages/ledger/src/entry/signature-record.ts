/**
 * Reads and writes the tables of a signature entry, and the JSON in them (docs/spec/ledger.md §7).
 */
import type { CryptoSuite } from "@sealane/crypto";
import { type CoseSign1, decodeCoseSign1 } from "@sealane/verify/parts";
import {
  base64,
  equalBytes,
  fromBase64,
  fromHex,
  fromUtf8,
  hex,
  type NodeId,
  parseNodeId,
  type Seqno,
  seqno,
  type TxId,
  utf8,
  VIEW_MAX,
  type View,
  view,
  type WriteSet,
} from "@sealane/wire";
import { encodeCoseSign1 } from "../cose/encode-cose.js";
import { LedgerError } from "../errors.js";
import { DIGEST_BYTES } from "../limits.js";
import { MerkleTree } from "../tree/merkle-tree.js";

export const SIGNATURES_TABLE = "public:ccf.internal.signatures";
export const TREE_TABLE = "public:ccf.internal.tree";
export const COSE_SIGNATURES_TABLE = "public:ccf.internal.cose_signatures";
const SIGNATURE_TABLES: ReadonlySet<string> = new Set([SIGNATURES_TABLE, TREE_TABLE, COSE_SIGNATURES_TABLE]);

/** The key of a table with a single value (docs/spec/ledger.md §3.4). */
export const SINGLE_KEY = new Uint8Array(8);

/** The JSON has about 1.3 KB. A certificate with many names makes it longer. */
const SIGNATURE_JSON_BYTES_MAX = 65_536;
/** A COSE signature has about 300 bytes. Long names of issuer and subject add to that. */
const COSE_JSON_BYTES_MAX = 16_384;
const NO_NONCE = "0".repeat(2 * DIGEST_BYTES);
/** If this bit of the nonce's last byte is set, the other bits are the flags of the entry. */
const SAYS_FLAGS = 0x80;
const NONCE_START = "0".repeat(2 * DIGEST_BYTES - 2);

const NUMBER = "(0|[1-9][0-9]*)";
const DIGEST = '"([0-9a-f]{64})"';
const TEXT = '"([^"]*)"';
/**
 * The JSON has one spelling only. This refuses unknown, missing, repeated and unsorted members, and
 * white space. The readers of the two texts refuse escapes.
 */
const AFTER_CERT = new RegExp(
  `^"commit_seqno":${NUMBER},"commit_view":${NUMBER},"hashed_nonce":${DIGEST},"node":${TEXT},` +
    `"root":${DIGEST},"seqno":${NUMBER},"sig":${TEXT},"view":${NUMBER}\\}$`,
);

/** The contents of a signature entry. */
export interface SignatureRecord {
  /** The node that made the signature. */
  readonly node: NodeId;
  /** The transaction of the signature itself. */
  readonly seqno: Seqno;
  readonly view: View;
  /** The Merkle root over all leaves before this entry. 32 bytes. */
  readonly root: Uint8Array;
  /** DER ECDSA signature with the root as digest. */
  readonly sig: Uint8Array;
  /** The node's endorsed certificate, PEM. */
  readonly cert?: string;
  /** The serialised tree (docs/spec/ledger.md §6.4). */
  readonly tree: Uint8Array;
  /** The signature of the service over the same root. Older entries have none. */
  readonly cose?: CoseSign1;
  /**
   * The flags of this entry. The GCM tag does not cover the flags in the header, but it covers this
   * copy. The copy is stored in the nonce, which has no other use. Entries that CCF or an older
   * version wrote have no copy.
   */
  readonly flags?: number;
  /** @internal The last entry that the signer knows to be committed. `commitNamedIn` reads it. */
  readonly committed?: TxId | undefined;
}

/** What every signature entry says, in whichever form it is signed. */
export type SignedRoot = Pick<SignatureRecord, "seqno" | "view" | "root" | "tree">;

/**
 * The contents of a signature entry that only the service has signed, as CCF 7 can write it
 * (docs/spec/ledger.md §7.4). The entry does not store `root`, so it is computed from `tree`.
 */
export interface CoseOnlyRecord extends SignedRoot {
  readonly cose: CoseSign1;
}

/** Whether a write set changes a table that only signature entries may change. */
export function touchesSignatureTables(writeSet: WriteSet): boolean {
  return writeSet.some(({ name }) => SIGNATURE_TABLES.has(name));
}

/** Builds the write set of a signature entry. */
export function signatureWriteSet(record: SignatureRecord): WriteSet {
  const { cose, flags } = record;
  const nonce = flags === undefined ? NO_NONCE : NONCE_START + (SAYS_FLAGS | flags).toString(16);
  return [
    ...(cose === undefined
      ? []
      : [{ name: COSE_SIGNATURES_TABLE, writes: [[SINGLE_KEY, utf8(coseJson(cose))] as const], removes: [] }]),
    { name: SIGNATURES_TABLE, writes: [[SINGLE_KEY, utf8(signatureJson(record, nonce))]], removes: [] },
    { name: TREE_TABLE, writes: [[SINGLE_KEY, record.tree]], removes: [] },
  ];
}

/**
 * Reads the signature of an entry.
 * @param publicMaps - Borrowed: `tree` in the result shares its memory.
 * @param privateBytes - The length of the ciphertext. It must be 0 in a signature entry.
 * @returns `undefined` if the entry has none of the signature tables.
 * @throws {LedgerError} `malformed-signature`, `bad-tree`.
 */
export function readSignature(
  suite: CryptoSuite,
  publicMaps: WriteSet,
  privateBytes: number,
): SignatureRecord | CoseOnlyRecord | undefined {
  if (!touchesSignatureTables(publicMaps)) return undefined;
  const values = new Map<string, Uint8Array>();
  for (const { name, writes, removes } of publicMaps) {
    const [key, value] = writes[0] ?? [];
    const single = writes.length === 1 && removes.length === 0 && key !== undefined && equalBytes(key, SINGLE_KEY);
    if (!single || value === undefined || !SIGNATURE_TABLES.has(name)) {
      throw malformed(`a signature entry has unexpected content in table ${name}`);
    }
    values.set(name, value);
  }
  const json = values.get(SIGNATURES_TABLE);
  const tree = values.get(TREE_TABLE);
  const coseBytes = values.get(COSE_SIGNATURES_TABLE);
  if (tree !== undefined && privateBytes === 0) {
    const cose = coseBytes && parseCoseJson(coseBytes);
    if (json !== undefined)
      return cose === undefined ? parseSignatureJson(json, tree) : { ...parseSignatureJson(json, tree), cose };
    if (cose !== undefined)
      return { ...cose.header.txId, root: MerkleTree.deserialise(suite, tree).root(), tree, cose };
  }
  throw malformed("a signature entry must have a signature and a tree, and must not have a private part");
}

/** @returns the commit that the signature entry `at` names, if that is an earlier entry. */
export function commitNamedIn(publicMaps: WriteSet, at: TxId): TxId | undefined {
  const text = fromUtf8(publicMaps.find(({ name }) => name === SIGNATURES_TABLE)?.writes[0]?.[1] ?? new Uint8Array());
  const [, commitSeqno, commitView] = AFTER_CERT.exec(text.slice(text.lastIndexOf('"commit_seqno":'))) ?? [];
  if (!(Number(commitSeqno) < at.seqno && Number(commitView) <= at.view)) return undefined;
  return { view: view(Number(commitView)), seqno: seqno(Number(commitSeqno)) };
}

/** Byte strings are base64 text in JSON. */
function coseJson(cose: CoseSign1): string {
  return JSON.stringify(base64(encodeCoseSign1(cose)));
}

function parseCoseJson(bytes: Uint8Array): CoseSign1 {
  if (bytes.length > COSE_JSON_BYTES_MAX) throw malformed(`the COSE signature's JSON has ${bytes.length} bytes`);
  let cose: CoseSign1 | undefined;
  try {
    const text = fromUtf8(bytes);
    const content = asText(JSON.parse(text));
    // Accept one spelling only: JSON without white space and escapes. The decoders of base64 and
    // CBOR are strict too.
    if (JSON.stringify(content) === text) cose = decodeCoseSign1(fromBase64(content));
  } catch (cause) {
    throw malformed("the COSE signature is not base64 text in JSON", cause);
  }
  if (cose === undefined || cose.proof !== undefined) {
    throw malformed("the COSE signature is malformed");
  }
  return cose;
}

/**
 * A certificate is half of the JSON, and almost every signature has that of the one before. So the
 * last one is kept with its form, which is all that comes before the member `commit_seqno`.
 */
let lastStart: { readonly cert: string | undefined; readonly json: string } = { cert: undefined, json: "{" };

function startWith(cert: string | undefined): string {
  if (cert !== lastStart.cert)
    lastStart = { cert, json: cert === undefined ? "{" : `{"cert":${JSON.stringify(cert)},` };
  return lastStart.json;
}

function certIn(start: string): string | undefined {
  if (start === lastStart.json) return lastStart.cert;
  const cert = start === "{" ? undefined : asText(JSON.parse(start.slice('{"cert":'.length, -1)));
  if (startWith(cert) !== start) throw new TypeError("the certificate is not in its compact form");
  return cert;
}

/** The members are sorted by name, and there is no white space (docs/spec/ledger.md §7.1). */
function signatureJson({ cert, committed, node, root, seqno, sig, view }: SignatureRecord, nonce: string): string {
  return (
    `${startWith(cert)}"commit_seqno":${committed?.seqno ?? 0},"commit_view":${committed?.view ?? 0},` +
    `"hashed_nonce":"${nonce}","node":${JSON.stringify(node)},` +
    `"root":"${hex(root)}","seqno":${seqno},"sig":"${base64(sig)}","view":${view}}`
  );
}

function parseSignatureJson(bytes: Uint8Array, tree: Uint8Array): SignatureRecord {
  if (bytes.length > SIGNATURE_JSON_BYTES_MAX) throw malformed(`the signature's JSON has ${bytes.length} bytes`);
  try {
    const text = fromUtf8(bytes);
    const rest = text.lastIndexOf('"commit_seqno":');
    const fields = AFTER_CERT.exec(text.slice(rest));
    if (fields === null) throw new TypeError("the JSON is not in its compact form");
    const [, commitSeqno, commitView, nonce = "", node = "", root = "", at, sig = "", inView] = fields;
    asNumber(commitSeqno, Number.MAX_SAFE_INTEGER);
    asNumber(commitView, Number.MAX_SAFE_INTEGER);
    const cert = certIn(text.slice(0, rest));
    const flags = flagsIn(nonce);
    const record: { -readonly [Name in keyof SignatureRecord]: SignatureRecord[Name] } = {
      node: parseNodeId(node),
      seqno: seqno(asNumber(at, Number.MAX_SAFE_INTEGER)),
      view: view(asNumber(inView, VIEW_MAX)),
      root: fromHex(root),
      sig: fromBase64(sig),
      tree,
    };
    if (cert !== undefined) record.cert = cert;
    if (flags !== undefined) record.flags = flags;
    return record;
  } catch (cause) {
    throw malformed("the JSON of the signature is malformed", cause);
  }
}

function flagsIn(nonce: string): number | undefined {
  const last = Number.parseInt(nonce.slice(NONCE_START.length), 16);
  return nonce.startsWith(NONCE_START) && last >= SAYS_FLAGS ? last - SAYS_FLAGS : undefined;
}

function asText(value: unknown): string {
  if (typeof value !== "string") throw new TypeError("expected text");
  return value;
}

function asNumber(digits: string | undefined, max: number): number {
  if (!(Number(digits) <= max)) throw new TypeError("expected a number in range");
  return Number(digits);
}

function malformed(message: string, cause?: unknown): LedgerError {
  return new LedgerError("malformed-signature", message, { cause });
}
