/**
 * Writes one entry (docs/spec/ledger.md §2 to §5). New entries always have type 4:
 *
 *     u8 version = 1 | u8 flags | u48 size | 16 tag | 12 IV | u64 length of the public domain |
 *         public domain | private ciphertext
 *     IV: u64 seqno | u32 view
 *     public domain: u8 4 | u64 seqno | 32 claims digest | 32 commit evidence digest | 8 reserved |
 *         maps
 *
 * There are two steps. `planEntry` checks the input and computes the size, so the caller can
 * reserve memory. `writeEntry` then writes into that memory. It writes the private maps there in
 * plaintext and replaces them with the ciphertext.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { type Seqno, VIEW_MAX, type View, type WriteSet } from "@sealane/wire";
import { assert, LedgerError } from "../errors.js";
import {
  CHANGES_MAX,
  DIGEST_BYTES,
  ENTRY_BYTES_MAX,
  ENTRY_HEADER_BYTES,
  FLAGS_KNOWN,
  MAPS_MAX,
  PUBLIC_OFFSET,
  TAG_BYTES,
  TAG_OFFSET,
} from "../limits.js";
import { FieldWriter } from "./field-writer.js";
import { leafHash } from "./leaf-hash.js";
import { commitmentOf, type LedgerSecrets } from "./ledger-secrets.js";
import { bytesOfName } from "./map-names.js";
import { checkChanges, checkKeyOrder, checkMapName, isPublicMap } from "./order.js";
import { reservedFor, type Sealing } from "./sealing.js";
import { readStamp } from "./stamp.js";

const VERSION = 1;
const ENTRY_TYPE = 4;
/** Entry type, seqno, two digests and a reserved field. */
const PUBLIC_HEADER_BYTES = 1 + 8 + 2 * DIGEST_BYTES + 8;
/** Name length, read version, read count, write count and remove count. */
const MAP_COUNTS_BYTES = 5 * 8;
const NO_CLAIMS = new Uint8Array(DIGEST_BYTES);

/** The input of `encodeEntry`. */
export interface EntryInput {
  readonly view: View;
  /** At least 1. */
  readonly seqno: Seqno;
  /** At least one change. Maps ascend by name, keys ascend, and nothing comes twice. */
  readonly writeSet: WriteSet;
  /** `FLAG_CHUNK_ENDS_AFTER` or `FLAG_CHUNK_ENDS_BEFORE`. Default 0. */
  readonly flags?: number;
  /** 32 bytes. The default is all zeros, which means "no claims". */
  readonly claimsDigest?: Uint8Array | undefined;
  /** What `addStamp` has returned with the write set. It saves computing it again. */
  readonly commitment?: Uint8Array | undefined;
  /**
   * By default no nonce repeats (docs/spec/ledger.md §4.1). 1 is CCF's sealing, whose nonce is the
   * transaction id. With it, two entries with the same id and secret reveal each other's text.
   */
  readonly sealing?: Sealing | undefined;
}

/** An entry that was checked and measured but not written yet. */
interface EntryPlan {
  readonly input: EntryInput;
  /** The length of the whole entry. */
  readonly bytes: number;
  readonly publicBytes: number;
  /** The map names in UTF-8, in the order of the write set. */
  readonly names: readonly Uint8Array[];
}

export interface EntryDigests {
  /** SHA-256 of the whole entry. */
  readonly writeSetDigest: Uint8Array;
  /** The leaf in the Merkle tree. */
  readonly leaf: Uint8Array;
}

/**
 * Encodes one entry and encrypts it with the ledger secret of its seqno.
 * @returns Freshly allocated.
 * @throws {LedgerError} `too-large`, `bad-map`, `no-secret`.
 * @throws {RangeError} when a number or length is out of range.
 * @example
 * const writeSet = [{ name: "records", writes: [[key, value]], removes: [] }];
 * const bytes = encodeEntry(suite, secrets, { view: view(2), seqno: seqno(1), writeSet });
 */
export function encodeEntry(suite: CryptoSuite, secrets: LedgerSecrets, input: EntryInput): Uint8Array {
  const plan = planEntry(input);
  const bytes = new Uint8Array(plan.bytes);
  writeEntry(suite, secrets, plan, bytes);
  return bytes;
}

/**
 * Checks an entry and computes its length.
 * @throws The errors of `encodeEntry` except `no-secret`.
 */
export function planEntry(input: EntryInput): EntryPlan {
  checkInput(input);
  const names: Uint8Array[] = [];
  let publicBytes = PUBLIC_HEADER_BYTES;
  let privateBytes = 0;
  let changes = 0;
  let previous: Uint8Array | undefined;
  for (const map of input.writeSet) {
    const name = bytesOfName(map.name);
    checkMapName(map.name, name, previous);
    previous = name;
    names.push(name);
    const mapBytes = measureMap(map, name);
    if (isPublicMap(map.name)) publicBytes += mapBytes;
    else privateBytes += mapBytes;
    changes += map.writes.length + map.removes.length;
  }
  if (input.writeSet.length > MAPS_MAX || changes > CHANGES_MAX) {
    throw new LedgerError("too-large", `an entry has at most ${MAPS_MAX} maps and ${CHANGES_MAX} changes`);
  }
  const bytes = PUBLIC_OFFSET + publicBytes + privateBytes;
  if (bytes > ENTRY_BYTES_MAX)
    throw new LedgerError("too-large", `the entry has ${bytes} bytes, but at most ${ENTRY_BYTES_MAX} are allowed`);
  return { input, bytes, publicBytes, names };
}

/**
 * Writes a planned entry into `target`.
 * @param target - Exactly `plan.bytes` long. If this throws, its contents are undefined.
 * @throws {LedgerError} `no-secret`.
 */
export function writeEntry(
  suite: CryptoSuite,
  secrets: LedgerSecrets,
  plan: EntryPlan,
  target: Uint8Array,
): EntryDigests {
  const { input, publicBytes, names } = plan;
  if (target.length !== plan.bytes) throw new RangeError(`the entry needs ${plan.bytes} bytes, got ${target.length}`);
  const { view, seqno, writeSet, claimsDigest = NO_CLAIMS, sealing = safeSealing(input) } = input;
  const { ciphers, evidence, committer } = secrets.keysFor(suite, seqno);
  const evidenceDigest = evidence.digest(input, input.commitment ?? commitmentOf(committer, input, sealing));

  const put = new FieldWriter(target);
  put.u8(VERSION);
  put.u8(input.flags ?? 0);
  put.u48(plan.bytes - ENTRY_HEADER_BYTES);
  put.skip(TAG_BYTES);
  put.u64(seqno);
  put.u32(view);
  put.u64(publicBytes);
  put.u8(ENTRY_TYPE);
  put.u64(seqno);
  put.bytes(claimsDigest);
  put.bytes(evidenceDigest);
  put.bytes(reservedFor(sealing));
  putMaps(put, writeSet, names, true);
  putMaps(put, writeSet, names, false);

  // docs/spec/ledger.md §4: the public domain is authenticated but not encrypted. The tag is needed
  // even if there are no private maps.
  const publicDomain = target.subarray(PUBLIC_OFFSET, PUBLIC_OFFSET + publicBytes);
  const privateDomain = target.subarray(PUBLIC_OFFSET + publicBytes);
  try {
    const nonce = ciphers.nonceOf(sealing, target, PUBLIC_OFFSET + publicBytes);
    const { ciphertext, tag } = ciphers.keyOf(sealing, seqno).seal(nonce, publicDomain, privateDomain);
    privateDomain.set(ciphertext);
    target.set(tag, TAG_OFFSET);
  } catch (error) {
    suite.wipe(privateDomain); // do not leave plaintext in memory that will be written to disk
    throw error;
  }

  const writeSetDigest = suite.sha256(target);
  return { writeSetDigest, leaf: leafHash(suite, writeSetDigest, evidenceDigest, claimsDigest) };
}

/** The version in which the nonce of this entry depends on all of its text. */
function safeSealing(input: EntryInput): Sealing {
  const stamped = readStamp(input);
  if (stamped === undefined && input.commitment === undefined) return 3;
  if (stamped?.salt !== undefined) return 2;
  throw new RangeError("the stamp of this entry has no salt, so its nonce could repeat. Stamp it with addStamp");
}

function checkInput({ view, seqno, writeSet, flags = 0, claimsDigest }: EntryInput): void {
  if (!Number.isSafeInteger(seqno) || seqno < 1)
    throw new RangeError(`an entry needs a seqno of at least 1, not ${seqno}`);
  if (!Number.isSafeInteger(view) || view < 0 || view > VIEW_MAX)
    throw new RangeError(`view ${view} does not fit 31 bits`);
  // This also refuses numbers that are not 32-bit integers: `&` converts its operands.
  if ((flags & FLAGS_KNOWN) !== flags) throw new RangeError(`unknown entry flags ${flags}`);
  if (claimsDigest !== undefined && claimsDigest.length !== DIGEST_BYTES) {
    throw new RangeError(`a claims digest has ${DIGEST_BYTES} bytes, not ${claimsDigest.length}`);
  }
  if (writeSet.length === 0) throw new LedgerError("bad-map", "a transaction without changes gets no entry");
}

/** Checks one map and returns its encoded length. */
function measureMap(map: WriteSet[number], nameBytes: Uint8Array): number {
  const { name, writes, removes } = map;
  let bytes = MAP_COUNTS_BYTES + nameBytes.length;
  let previous: Uint8Array | undefined;
  for (const { 0: key, 1: value } of writes) {
    checkKeyOrder(name, previous, key);
    previous = key;
    bytes += 16 + key.length + value.length;
  }
  previous = undefined;
  for (const key of removes) {
    checkKeyOrder(name, previous, key);
    previous = key;
    bytes += 8 + key.length;
  }
  checkChanges(map);
  return bytes;
}

/** Writes the maps of one domain. */
function putMaps(put: FieldWriter, writeSet: WriteSet, names: readonly Uint8Array[], isPublic: boolean): void {
  for (let index = 0; index < writeSet.length; index++) {
    const map = writeSet[index];
    const name = names[index];
    assert(map !== undefined && name !== undefined, "each map has an encoded name");
    if (isPublicMap(map.name) === isPublic) putMap(put, map, name);
  }
}

function putMap(put: FieldWriter, map: WriteSet[number], name: Uint8Array): void {
  put.blob(name);
  put.u64(0); // read version
  put.u64(0); // read count
  put.changes(map);
}
