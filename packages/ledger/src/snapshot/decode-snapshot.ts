/**
 * Reads a snapshot file (docs/spec/ledger.md §10). The file has one entry of type 1, followed by
 * the JSON receipt of its evidence transaction. A provisional snapshot has no receipt yet. The file
 * may come in pieces. `layout.ts` shows its format.
 *
 * This reader does not prove that a snapshot is true. `verifySnapshot` does, by the receipt: the
 * SHA-256 of the entry must be the claims digest of a committed transaction.
 */

import type { CryptoSuite, HashStream, OpeningStream } from "@sealane/crypto";
import { RECEIPT_BYTES_MAX } from "@sealane/verify/parts";
import { concatBytes, type Seqno, seqno, WireError } from "@sealane/wire";
import type { LedgerFile } from "../chunks/ledger-source.js";
import { streamsOf } from "../deprecated/streams.js";
import { parseEntryHeader } from "../entry/entry-header.js";
import type { LedgerSecrets } from "../entry/ledger-secrets.js";
import { sealingAt, snapshotKey } from "../entry/sealing.js";
import { ENDORSED_CERTIFICATES_TABLE, NODES_INFO_TABLE, SERVICE_INFO_TABLE } from "../entry/service-tables.js";
import { COSE_SIGNATURES_TABLE, SIGNATURES_TABLE, TREE_TABLE } from "../entry/signature-record.js";
import { LedgerError } from "../errors.js";
import {
  ENTRY_HEADER_BYTES,
  IV_OFFSET,
  PUBLIC_LENGTH_OFFSET,
  PUBLIC_OFFSET,
  SNAPSHOT_BYTES_MAX,
  SNAPSHOT_PIECE_BYTES,
  TAG_OFFSET,
} from "../limits.js";
import { FieldWindow } from "./field-window.js";
import {
  LEAF_END,
  LEAF_OFFSET,
  RESERVED_OFFSET,
  SNAPSHOT_IV_VIEW,
  type SnapshotEntry,
  type SnapshotMap,
} from "./layout.js";
import { type MapHead, readMaps, readStart, type SnapshotStart, type TakeMap } from "./read-domain.js";

/**
 * Receives the state of a snapshot while it is read, map by map, so that it is never in memory
 * twice.
 *
 * Nothing is proven before the whole snapshot was read. If reading fails, drop what you received.
 * Keys and values are only valid during the call.
 * @returns A function that receives the keys of the map, or `undefined` to skip them.
 */
export type TakeState = (map: MapHead, start: SnapshotStart) => ((entry: SnapshotEntry) => void) | undefined;

export interface DecodedSnapshot extends SnapshotStart {
  readonly flags: number;
  /** 12 bytes. */
  readonly iv: Uint8Array;
  /** The length of the entry. The receipt starts there. */
  readonly entryBytes: number;
  /** The SHA-256 of the entry. It must be the claims digest of the evidence transaction. */
  readonly digest: Uint8Array;
  /** All public maps. With `take`, only those that the ledger itself needs. */
  readonly publicMaps: readonly SnapshotMap[];
  /** Like `publicMaps`, but for private maps. `undefined` without secrets. */
  readonly privateMaps: readonly SnapshotMap[] | undefined;
  readonly privateBytes: number;
  /** UTF-8 JSON. Empty while the snapshot is provisional. */
  readonly receipt: Uint8Array;
}

/** A snapshot file, in memory or readable piece by piece. */
export type SnapshotBytes = Uint8Array | Pick<LedgerFile, "size" | "read">;

/** The tables that the ledger itself needs: signatures, nodes and the service. */
const LEDGER_TABLES: ReadonlySet<string> = new Set([
  COSE_SIGNATURES_TABLE,
  SIGNATURES_TABLE,
  TREE_TABLE,
  NODES_INFO_TABLE,
  ENDORSED_CERTIFICATES_TABLE,
  SERVICE_INFO_TABLE,
]);
/**
 * The limit for those tables together. 1,024 nodes with their certificates need a few MiB. Without
 * a limit, a false snapshot could fill the memory.
 */
const LEDGER_TABLES_BYTES_MAX = 256 * 1024 * 1024;

/** The header, and the public domain up to the leaf. They say which key opens the rest. */
const HEAD_BYTES = PUBLIC_OFFSET + LEAF_END;

/**
 * Reads a snapshot that is in memory.
 * @param secrets - Without them, only the public part is read.
 * @param file - The whole file. Borrowed for the call.
 * @param take - Receives the state. Default: the result contains all of it.
 * @throws {LedgerError} `truncated`, `too-large`, `bad-version`, `bad-flags`, `bad-type`, `bad-iv`,
 * `bad-map`, `bad-tag`, `no-secret`.
 */
export function decodeSnapshot(
  suite: CryptoSuite,
  secrets: LedgerSecrets | undefined,
  file: Uint8Array,
  take?: TakeState,
): DecodedSnapshot {
  const reader = new SnapshotReader(suite, secrets, file.length, take);
  reader.give(file);
  return reader.end();
}

/**
 * Like `decodeSnapshot`, for a file of any size. It needs memory for one piece of the file, or for
 * the largest value.
 * @throws The errors of `decodeSnapshot` and of `file.read`.
 */
export async function readSnapshot(
  suite: CryptoSuite,
  secrets: LedgerSecrets | undefined,
  file: SnapshotBytes,
  take?: TakeState,
): Promise<DecodedSnapshot> {
  if (file instanceof Uint8Array) return decodeSnapshot(suite, secrets, file, take);
  const reader = new SnapshotReader(suite, secrets, file.size, take);
  for (let offset = 0; offset < file.size;) {
    const piece = await file.read(offset, Math.min(SNAPSHOT_PIECE_BYTES, file.size - offset));
    if (piece.length === 0) throw new LedgerError("truncated", "the file became shorter while it was read");
    reader.give(piece);
    offset += piece.length;
  }
  return reader.end();
}

/** The header of the entry, and the readers of its two domains. */
interface Frame {
  readonly flags: number;
  readonly iv: Uint8Array;
  readonly publicEnd: number;
  readonly entryEnd: number;
  readonly publicDomain: DomainReader;
  /** `undefined` without secrets. */
  readonly sealed: { readonly opening: OpeningStream; readonly domain: DomainReader } | undefined;
}

/** Reads a file that comes in pieces of any size. */
class SnapshotReader {
  readonly #suite: CryptoSuite;
  readonly #secrets: LedgerSecrets | undefined;
  readonly #fileBytes: number;
  readonly #take: TakeState | undefined;
  readonly #hash: HashStream;
  readonly #publicMaps: SnapshotMap[] = [];
  readonly #privateMaps: SnapshotMap[] = [];
  #ledgerTablesBytes = 0;
  #offset = 0;
  /** Collects the first `HEAD_BYTES`. */
  #head: Uint8Array = new Uint8Array(0);
  #frame: Frame | undefined;
  #start: SnapshotStart | undefined;
  /**
   * An error in the private part. With a wrong secret, the decrypted data is random. So the tag is
   * checked first, and this error is only reported if the tag is valid.
   */
  #privateError: LedgerError | undefined;
  #receipt: Uint8Array = new Uint8Array(0);

  constructor(suite: CryptoSuite, secrets: LedgerSecrets | undefined, fileBytes: number, take: TakeState | undefined) {
    this.#suite = suite;
    this.#secrets = secrets;
    this.#fileBytes = fileBytes;
    this.#take = take;
    this.#hash = streamsOf(suite).sha256Stream();
  }

  /** Takes the next bytes of the file. Do not change them afterwards. */
  give(piece: Uint8Array): void {
    // The `slice` of a Node.js `Buffer` makes no copy, so the readers get a plain view.
    for (let rest = new Uint8Array(piece.buffer, piece.byteOffset, piece.length); rest.length > 0;) {
      const { publicEnd, entryEnd } = this.#frame ?? { publicEnd: 0, entryEnd: 0 };
      const end = [HEAD_BYTES, publicEnd, entryEnd].find((bound) => bound > this.#offset) ?? Number.POSITIVE_INFINITY;
      const part = rest.subarray(0, end - this.#offset);
      rest = rest.subarray(part.length);
      this.#offset += part.length;
      if (this.#frame === undefined) this.#takeHead(part);
      else if (end === publicEnd) this.#takePublic(this.#frame, part);
      else if (end === entryEnd) this.#takePrivate(this.#frame, part);
      else this.#takeReceipt(part);
    }
  }

  /** Ends the file and returns the result. */
  end(): DecodedSnapshot {
    const frame = this.#frame;
    const start = this.#start;
    if (frame === undefined || start === undefined) throw new LedgerError("truncated", "the snapshot is cut short");
    if (frame.sealed?.opening.finish() === false) throw new LedgerError("bad-tag", "AES-256-GCM does not verify");
    if (this.#privateError !== undefined) throw this.#privateError;
    return {
      ...start,
      flags: frame.flags,
      iv: frame.iv,
      entryBytes: frame.entryEnd,
      digest: this.#hash.digest(),
      publicMaps: this.#publicMaps,
      privateMaps: frame.sealed === undefined ? undefined : this.#privateMaps,
      privateBytes: frame.entryEnd - frame.publicEnd,
      receipt: this.#receipt,
    };
  }

  #takeHead(part: Uint8Array): void {
    this.#head = concatBytes(this.#head, part);
    const head = this.#head;
    if (head.length < ENTRY_HEADER_BYTES) return;
    const { flags, bytes: entryEnd } = parseEntryHeader(head, 0, SNAPSHOT_BYTES_MAX);
    if (entryEnd > this.#fileBytes) throw new LedgerError("truncated", "the snapshot is cut short");
    if (head.length < PUBLIC_OFFSET) return;
    if (flags !== 0) throw new LedgerError("bad-flags", "a snapshot must not have flags");
    const fields = new FieldWindow(PUBLIC_OFFSET - IV_OFFSET);
    fields.give(head.subarray(IV_OFFSET, PUBLIC_OFFSET));
    fields.has(PUBLIC_OFFSET - IV_OFFSET); // makes the bytes readable
    const ivSeqno = seqno(fields.u64("IV seqno"));
    if (ivSeqno === 0 || fields.u32() !== SNAPSHOT_IV_VIEW)
      throw new LedgerError("bad-iv", "the IV does not belong to a snapshot");
    const publicBytes = fields.u64("public domain");
    if (publicBytes < LEAF_END || publicBytes > entryEnd - PUBLIC_OFFSET)
      throw new LedgerError("truncated", "the public domain is cut short");
    if (head.length < HEAD_BYTES) return;

    const start = head.subarray(PUBLIC_OFFSET);
    const iv = head.slice(IV_OFFSET, PUBLIC_LENGTH_OFFSET);
    const publicEnd = PUBLIC_OFFSET + publicBytes;
    this.#hash.update(head.subarray(0, PUBLIC_OFFSET));
    const publicDomain = new DomainReader(publicBytes, (domain) => this.#readPublic(domain, ivSeqno));
    const sealed = this.#secrets && {
      opening: streamsOf(this.#suite).openingStream(
        snapshotKey(
          this.#suite,
          this.#secrets.keyFor(ivSeqno).key,
          sealingAt(start, RESERVED_OFFSET),
          start.subarray(LEAF_OFFSET),
        ),
        iv,
        head.slice(TAG_OFFSET, IV_OFFSET),
      ),
      domain: new DomainReader(entryEnd - publicEnd, (domain) =>
        readMaps(domain, "private", this.#mapsInto("private")),
      ),
    };
    this.#frame = { flags, iv, publicEnd, entryEnd, publicDomain, sealed };
    this.#takePublic(this.#frame, start);
  }

  *#readPublic(fields: FieldWindow, ivSeqno: Seqno): Generator<undefined, void, undefined> {
    const start = yield* readStart(fields);
    if (start.seqno !== ivSeqno)
      throw new LedgerError("bad-iv", `the IV has seqno ${ivSeqno}, the public domain has ${start.seqno}`);
    this.#start = start;
    yield* readMaps(fields, "public", this.#mapsInto("public"));
  }

  #takePublic({ publicDomain, sealed }: Frame, part: Uint8Array): void {
    this.#hash.update(part);
    sealed?.opening.authenticate(part);
    publicDomain.give(part);
  }

  #takePrivate({ sealed }: Frame, part: Uint8Array): void {
    this.#hash.update(part);
    const plaintext = sealed?.opening.update(part);
    if (plaintext === undefined || this.#privateError !== undefined) return;
    try {
      sealed?.domain.give(plaintext);
    } catch (error) {
      if (!(error instanceof LedgerError)) throw error;
      this.#privateError = error;
    }
  }

  #takeReceipt(part: Uint8Array): void {
    if (this.#receipt.length + part.length > RECEIPT_BYTES_MAX)
      throw new LedgerError("too-large", `the receipt of the snapshot has more than ${RECEIPT_BYTES_MAX} bytes`);
    this.#receipt = concatBytes(this.#receipt, part);
  }

  #mapsInto(domain: "public" | "private"): TakeMap {
    const maps = domain === "public" ? this.#publicMaps : this.#privateMaps;
    return (map) => {
      const start = this.#start;
      if (start === undefined) throw new LedgerError("bad-map", "maps come before the start of the snapshot");
      if (this.#take === undefined) return collectInto(maps, map);
      const given = this.#take(map, start);
      if (!LEDGER_TABLES.has(map.name)) return given;
      const keep = collectInto(maps, map);
      return (entry) => {
        this.#ledgerTablesBytes += entry.key.length + entry.value.length;
        if (this.#ledgerTablesBytes > LEDGER_TABLES_BYTES_MAX)
          throw new LedgerError("too-large", "the tables of nodes and signatures are too large");
        keep(entry);
        given?.(entry);
      };
    };
  }
}

/** Reads one domain that comes in pieces. */
class DomainReader {
  readonly #fields: FieldWindow;
  readonly #steps: Generator<undefined, void, undefined>;

  /** @param read - Reads the whole domain. */
  constructor(bytes: number, read: (fields: FieldWindow) => Generator<undefined, void, undefined>) {
    this.#fields = new FieldWindow(bytes);
    this.#steps = read(this.#fields);
  }

  /** @throws {LedgerError} for malformed data. */
  give(piece: Uint8Array): void {
    this.#fields.give(piece);
    try {
      this.#steps.next();
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      throw new LedgerError("bad-map", `the snapshot is malformed: ${error.message}`, { cause: error });
    }
  }
}

function collectInto(maps: SnapshotMap[], { name, changedAt }: MapHead): (entry: SnapshotEntry) => void {
  const entries: SnapshotEntry[] = [];
  maps.push({ name, changedAt, entries });
  return ({ key, value, writtenAt }) => entries.push({ key: key.slice(), value: value.slice(), writtenAt });
}
