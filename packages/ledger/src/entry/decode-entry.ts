/**
 * Reads one entry (docs/spec/ledger.md §2 to §7). The reader is strict: it accounts for every byte
 * or refuses the entry. It reads the types 0, 2, 3 and 4. Type 1 is a snapshot and never part of
 * the log.
 *
 * With the ledger secrets it also decrypts the private domain. A valid tag proves that the writer
 * had the ledger secret. The commit evidence of an entry with a stamp costs hashes for each change,
 * so only the verifier checks that.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { equalBytes, type Seqno, type View, WireError, type WriteSet } from "@sealane/wire";
import { Reader } from "@sealane/wire/codec";
import { LedgerError } from "../errors.js";
import { FLAG_CHUNK_ENDS_AFTER, PUBLIC_OFFSET, TAG_BYTES, TAG_OFFSET } from "../limits.js";
import { decodeMaps } from "./decode-maps.js";
import { type EntryFrame, type EntryType, readFrame } from "./entry-frame.js";
import { leafHash } from "./leaf-hash.js";
import type { LedgerSecrets } from "./ledger-secrets.js";
import { mergeDomains } from "./order.js";
import type { Sealing } from "./sealing.js";
import { type CoseOnlyRecord, readSignature, type SignatureRecord } from "./signature-record.js";
import { timeOf } from "./stamp.js";

/** One entry that is valid by itself. `Ledger` checks whether it fits the entries before it. */
export interface DecodedEntry {
  readonly seqno: Seqno;
  readonly view: View;
  readonly flags: number;
  readonly entryType: EntryType;
  /** The version of the sealing (docs/spec/ledger.md §4). */
  readonly sealing: Sealing;
  /** Keys and values share the memory of `bytes`. */
  readonly publicMaps: WriteSet;
  /** Freshly decrypted. `undefined` without secrets. */
  readonly privateMaps: WriteSet | undefined;
  /** The plaintext that contains `privateMaps`. Empty if the entry has no private maps. */
  readonly privateDomain: Uint8Array | undefined;
  /** The length of the ciphertext, which is also that of the plaintext. */
  readonly privateBytes: number;
  /** The maps of both domains, ascending by name. Without secrets only the public ones. */
  readonly writeSet: WriteSet;
  /** 32 bytes, in types 2 and 4. */
  readonly claimsDigest: Uint8Array | undefined;
  /** 32 bytes, in types 3 and 4. */
  readonly commitEvidenceDigest: Uint8Array | undefined;
  /** SHA-256 of `bytes`. */
  readonly writeSetDigest: Uint8Array;
  /** The leaf in the Merkle tree. */
  readonly leaf: Uint8Array;
  /** Only signature entries can be commit points and end a chunk. */
  readonly isSignature: boolean;
  /** Only if a node has signed the entry. That is so in every signature entry of Sealane. */
  readonly signature: SignatureRecord | undefined;
  /** Takes the place of `signature` in an entry that is signed in COSE form alone. */
  readonly coseOnly?: CoseOnlyRecord | undefined;
  /** The input: borrowed, not copied. */
  readonly bytes: Uint8Array;
}

/**
 * Decodes exactly one entry.
 * @param secrets - Without them, only the public part is read.
 * @param bytes - One whole entry and nothing else. Borrowed: do not change it while the result is
 * in use.
 * @throws {LedgerError} an `EntryErrorCode`.
 * @example
 * const { writeSet } = decodeEntry(suite, secrets, bytes);
 */
export function decodeEntry(suite: CryptoSuite, secrets: LedgerSecrets | undefined, bytes: Uint8Array): DecodedEntry {
  return strictly(() => decode(suite, secrets, readFrame(bytes), bytes));
}

/**
 * Refuses an entry without the signature of a node, where that signature is needed.
 * @throws {LedgerError} `malformed-signature`.
 */
export function refuseCoseOnly({ seqno, coseOnly }: DecodedEntry, task: string): void {
  if (coseOnly === undefined) return;
  throw new LedgerError(
    "malformed-signature",
    `entry ${seqno} is signed in COSE form alone, as CCF 7 can do. Sealane can verify it, but cannot ${task}. ` +
      "Use the tools of CCF for that",
  );
}

const NO_MAPS: WriteSet = [];

/** The fields that the verifier needs. */
export type FollowedEntry = Pick<
  DecodedEntry,
  "seqno" | "view" | "flags" | "publicMaps" | "leaf" | "isSignature" | "signature" | "coseOnly" | "bytes"
>;

/**
 * Checks an entry as strictly as `decodeEntry` does without secrets. For an entry without public
 * maps it creates almost no objects, so the verifier runs faster.
 */
export function checkEntry(suite: CryptoSuite, bytes: Uint8Array): FollowedEntry {
  return strictly(() => {
    const frame = readFrame(bytes);
    return frame.maps.remaining > 0 ? decode(suite, undefined, frame, bytes) : check(suite, frame, bytes);
  });
}

function strictly<T>(read: () => T): T {
  try {
    return read();
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    throw new LedgerError(codeOf(error), `the entry is malformed: ${error.message}`, { cause: error });
  }
}

function decode(
  suite: CryptoSuite,
  secrets: LedgerSecrets | undefined,
  frame: EntryFrame,
  bytes: Uint8Array,
): DecodedEntry {
  const { flags, claimsDigest, commitEvidenceDigest, publicEnd } = frame;
  const privateBytes = bytes.length - publicEnd;
  const publicMaps = decodeMaps(frame.maps, "public");
  if (publicMaps.length === 0 && privateBytes === 0) throw new LedgerError("bad-map", "the entry has no changes");
  const privateDomain = secrets === undefined ? undefined : open(suite, secrets, frame, bytes);
  const privateMaps = privateDomain === undefined ? undefined : decodeMaps(new Reader(privateDomain), "private");
  const writeSet = mergeDomains(publicMaps, privateMaps ?? NO_MAPS);
  if (secrets !== undefined && timeOf(privateMaps ?? NO_MAPS) === undefined)
    checkEvidence(suite, secrets, frame, writeSet);
  const signed = readSignature(suite, publicMaps, privateBytes);
  const [signature, coseOnly] = signed === undefined || "node" in signed ? [signed] : [undefined, signed];
  if (signed === undefined) checkEndsNoChunk(flags);
  if (signature?.flags !== undefined && signature.flags !== flags)
    throw new LedgerError("bad-flags", `the entry has the flags ${flags}, but its signature names ${signature.flags}`);
  const writeSetDigest = suite.sha256(bytes);
  // Each field is listed because a spread would take ten times as long.
  return {
    seqno: frame.seqno,
    view: frame.view,
    flags,
    entryType: frame.entryType,
    sealing: frame.sealing,
    publicMaps,
    privateMaps,
    privateDomain,
    privateBytes,
    writeSet,
    claimsDigest,
    commitEvidenceDigest,
    writeSetDigest,
    leaf: leafHash(suite, writeSetDigest, commitEvidenceDigest, claimsDigest),
    isSignature: signed !== undefined,
    signature,
    coseOnly,
    bytes,
  };
}

/** Checks an entry without public maps. It cannot be a signature. */
function check(suite: CryptoSuite, frame: EntryFrame, bytes: Uint8Array): FollowedEntry {
  const { seqno, view, flags, claimsDigest, commitEvidenceDigest } = frame;
  if (bytes.length === frame.publicEnd) throw new LedgerError("bad-map", "the entry has no changes");
  checkEndsNoChunk(flags);
  const leaf = leafHash(suite, suite.sha256(bytes), commitEvidenceDigest, claimsDigest);
  return { seqno, view, flags, publicMaps: NO_MAPS, leaf, isSignature: false, signature: undefined, bytes };
}

/** Decrypts the private domain. @throws {LedgerError} `bad-tag`, `no-secret`. */
function open(suite: CryptoSuite, secrets: LedgerSecrets, frame: EntryFrame, bytes: Uint8Array): Uint8Array {
  const { seqno, sealing, publicEnd } = frame;
  const { ciphers } = secrets.keysFor(suite, seqno);
  const nonce = ciphers.nonceOf(sealing, bytes, publicEnd);
  const tag = bytes.subarray(TAG_OFFSET, TAG_OFFSET + TAG_BYTES);
  const publicDomain = bytes.subarray(PUBLIC_OFFSET, publicEnd);
  const plaintext = ciphers.keyOf(sealing, seqno).open(nonce, publicDomain, bytes.subarray(publicEnd), tag);
  if (plaintext === undefined) throw new LedgerError("bad-tag", "AES-256-GCM does not verify");
  return plaintext;
}

function checkEvidence(suite: CryptoSuite, secrets: LedgerSecrets, frame: EntryFrame, writeSet: WriteSet): void {
  const { view, seqno, sealing, commitEvidenceDigest } = frame;
  if (commitEvidenceDigest === undefined) return;
  const { evidence, committer } = secrets.keysFor(suite, seqno);
  const digits = sealing === 3 ? committer.evidenceOf({ view, seqno, writeSet }) : undefined;
  if (!equalBytes(evidence.digest(frame, digits), commitEvidenceDigest))
    throw new LedgerError("bad-evidence", "the ledger secret gives another commit evidence digest");
}

/** Checks the flags of an entry that is not a signature. */
function checkEndsNoChunk(flags: number): void {
  if ((flags & FLAG_CHUNK_ENDS_AFTER) !== 0)
    throw new LedgerError("bad-flags", "only a signature entry can end a chunk");
}

function codeOf(error: WireError): "truncated" | "trailing" | "too-large" | "bad-map" {
  switch (error.code) {
    case "truncated":
    case "trailing":
    case "too-large":
      return error.code;
    case "out-of-range":
      return "too-large"; // no length, count or seqno can be above 2^53 - 1
    case "unknown-kind":
    case "utf8":
    case "malformed":
      return "bad-map"; // only map names are text
  }
}
