/**
 * Reads the parts of an entry around its maps: header, IV, and the start of the public domain
 * (docs/spec/ledger.md §2 and §3.1).
 */
import { type Seqno, seqno, type View, view } from "@sealane/wire";
import { Reader } from "@sealane/wire/codec";
import { LedgerError } from "../errors.js";
import { DIGEST_BYTES, IV_OFFSET } from "../limits.js";
import { parseEntryHeader } from "./entry-header.js";
import { RESERVED_BYTES, type Sealing, sealingAt } from "./sealing.js";

/** The top bit of the view in the IV marks a snapshot (docs/spec/ledger.md §2.1). */
const SNAPSHOT_BIT = 0x8000_0000;

/** What an entry carries besides its write set: 0 nothing, 2 claims, 3 commit evidence, 4 both. */
export type EntryType = 0 | 2 | 3 | 4;

export interface EntryFrame {
  readonly flags: number;
  readonly seqno: Seqno;
  readonly view: View;
  readonly entryType: EntryType;
  readonly sealing: Sealing;
  /** Both digests share the memory of the entry. They are `undefined` if the type has none. */
  readonly claimsDigest: Uint8Array | undefined;
  readonly commitEvidenceDigest: Uint8Array | undefined;
  /** The rest of the public domain. Its next field is the first public map. */
  readonly maps: Reader;
  /** The offset where the public domain ends. The ciphertext follows and fills the rest. */
  readonly publicEnd: number;
}

/**
 * @param bytes - One whole entry and nothing else. Borrowed.
 * @throws {LedgerError} `truncated`, `trailing`, `bad-version`, `bad-flags`, `too-large`, `bad-iv`,
 * `bad-type`.
 * @throws {WireError} for fields that are cut short or out of range.
 */
export function readFrame(bytes: Uint8Array): EntryFrame {
  const header = parseEntryHeader(bytes);
  if (header.bytes > bytes.length)
    throw new LedgerError("truncated", `the entry ends after ${bytes.length} of ${header.bytes} bytes`);
  if (header.bytes < bytes.length)
    throw new LedgerError("trailing", `${bytes.length - header.bytes} bytes follow the entry`);

  const reader = new Reader(bytes);
  reader.skip(IV_OFFSET, "header and tag");
  const ivSeqno = reader.u64("IV seqno");
  const ivView = reader.u32("IV view");
  reader.narrow(reader.u64("public domain"), "public domain");
  const publicEnd = reader.offset + reader.remaining;
  if ((ivView & SNAPSHOT_BIT) !== 0) throw new LedgerError("bad-iv", "the IV belongs to a snapshot");

  const entryType = decodeType(reader.u8("entry type"));
  const domainSeqno = reader.u64("seqno");
  if (domainSeqno !== ivSeqno || domainSeqno === 0)
    throw new LedgerError("bad-iv", `the IV has seqno ${ivSeqno}, the public domain has ${domainSeqno}`);
  const hasClaims = entryType === 2 || entryType === 4;
  const claimsDigest = hasClaims ? reader.bytes(DIGEST_BYTES, "claims digest") : undefined;
  const commitEvidenceDigest = entryType >= 3 ? reader.bytes(DIGEST_BYTES, "commit evidence digest") : undefined;
  const sealing = sealingAt(bytes, reader.offset);
  reader.skip(RESERVED_BYTES, "reserved");
  return {
    flags: header.flags,
    seqno: seqno(domainSeqno),
    view: view(ivView),
    entryType,
    sealing,
    claimsDigest,
    commitEvidenceDigest,
    maps: reader,
    publicEnd,
  };
}

function decodeType(type: number): EntryType {
  if (type === 0 || type === 2 || type === 3 || type === 4) return type;
  throw new LedgerError("bad-type", type === 1 ? "a snapshot cannot be part of the log" : `unknown entry type ${type}`);
}
