/**
 * A small ledger, and helpers that change it in every way. The tests check that the verifier finds
 * each change, or that a reason is known why nobody can.
 */
import { concatBytes, view } from "@sealane/wire";
import { memorySource } from "../src/chunks/ledger-source.js";
import { SignatureChecker } from "../src/entry/check-signature.js";
import type { LedgerEntry } from "../src/log/ledger.js";
import type { VerifyResult } from "../src/verify/verification.js";
import { verifiedEntries, verifyLedger } from "../src/verify/verify-ledger.js";
import { createLedger, genesis, node, put, secrets, serviceSigner, suite, V2 } from "./fixture.js";
import { flip } from "./state.js";

/** The number of signatures in the ledger. */
const ROUNDS = 6;
const YIELDED_EVERY = 4;
const TABLE_OFFSET_BYTES = 8;
const POSITION_BYTES = 4;

export type Files = ReadonlyMap<string, Uint8Array>;

/** The entries of one chunk file and its status. */
export interface ChunkParts {
  readonly entries: readonly Uint8Array[];
  readonly finished: boolean;
  readonly committed: boolean;
}

/**
 * Three committed chunks, one that the last signature finished, and an open one. The ledger has
 * public and private maps, two views, and some signatures with the COSE form.
 */
function writeEntries(): LedgerEntry[] {
  const ledger = createLedger();
  const entries = [ledger.append({ view: V2, writeSet: genesis() })];
  for (let round = 0; round <= ROUNDS; round++) {
    const at = round < 3 ? V2 : view(4);
    entries.push(ledger.append({ view: at, writeSet: put(`public ${round}`, "p".repeat(30), "public:notes") }));
    entries.push(ledger.append({ view: at, writeSet: put(`private ${round}`, "s".repeat(100)) }));
    if (round === ROUNDS) break;
    const service = round % 3 === 0 ? { service: serviceSigner() } : {};
    entries.push(ledger.appendSignature({ view: at, ...node, endsChunk: round !== 0 && round !== 3, ...service }));
  }
  return entries;
}

/** Splits the entries into chunks as their flags say. */
function chunksOf(entries: readonly LedgerEntry[]): ChunkParts[] {
  const chunks: { entries: Uint8Array[]; finished: boolean; committed: boolean }[] = [];
  for (const { bytes, flags } of entries) {
    let chunk = chunks.at(-1);
    if (chunk === undefined || chunk.finished) {
      chunk = { entries: [], finished: false, committed: false };
      chunks.push(chunk);
    }
    chunk.entries.push(bytes);
    if ((flags & 1) !== 0) chunk.finished = true;
  }
  return chunks.map((chunk, index) => ({ ...chunk, committed: chunk.finished && index < 3 }));
}

/** Writes chunk files with names and positions tables that fit, like a careful attacker. */
export function pack(chunks: readonly ChunkParts[]): Map<string, Uint8Array> {
  const files = new Map<string, Uint8Array>();
  let first = 1;
  for (const { entries, finished, committed } of chunks) {
    if (entries.length === 0) continue;
    const last = first + entries.length - 1;
    files.set(committed ? `ledger_${first}-${last}.committed` : `ledger_${first}`, packOne(entries, finished));
    first = last + 1;
  }
  return files;
}

function packOne(entries: readonly Uint8Array[], finished: boolean): Uint8Array {
  const body = concatBytes(...entries);
  const header = new Uint8Array(TABLE_OFFSET_BYTES);
  if (!finished) return concatBytes(header, body);
  const table = new DataView(new ArrayBuffer(POSITION_BYTES * entries.length));
  let offset = TABLE_OFFSET_BYTES;
  for (const [index, { length }] of entries.entries()) {
    table.setUint32(POSITION_BYTES * index, offset, true);
    offset += length;
  }
  new DataView(header.buffer).setBigUint64(0, BigInt(offset), true);
  return concatBytes(header, body, new Uint8Array(table.buffer));
}

export interface TamperWorld {
  readonly entries: readonly LedgerEntry[];
  readonly chunks: readonly ChunkParts[];
  readonly files: Files;
  /** Seqnos of the signature entries, ascending. */
  readonly signatures: readonly number[];
  readonly lastSignature: number;
}

export function tamperWorld(): TamperWorld {
  const entries = writeEntries();
  const chunks = chunksOf(entries);
  const signatures = entries.flatMap(({ isSignature, seqno }) => (isSignature ? [seqno] : []));
  return { entries, chunks, files: pack(chunks), signatures, lastSignature: signatures.at(-1) ?? 0 };
}

/**
 * The place of a byte in a file. `seqno` is the entry that the verifier must report if the byte
 * changes.
 */
export interface ByteInFile {
  readonly type: "header" | "table" | "entry";
  readonly file: string;
  readonly seqno: number;
  /** The offset in the entry. */
  readonly byte: number;
}

export function placeOf({ files }: TamperWorld, name: string, byte: number): ByteInFile {
  const file = files.get(name) ?? new Uint8Array();
  const data = new DataView(file.buffer, file.byteOffset, file.byteLength);
  const table = Number(data.getBigUint64(0, true)) || file.length;
  let at = Number(/\d+/.exec(name)?.[0]);
  if (byte < TABLE_OFFSET_BYTES) return { type: "header", file: name, seqno: at, byte };
  if (byte >= table)
    return { type: "table", file: name, seqno: at + Math.floor((byte - table) / POSITION_BYTES), byte };
  for (let offset = TABLE_OFFSET_BYTES; ; at++) {
    const length = data.getUint32(offset + 2, true) + 8;
    if (byte < offset + length) return { type: "entry", file: name, seqno: at, byte: byte - offset };
    offset += length;
  }
}

const FLAGS_BYTE = 1;

/**
 * Explains why nobody can find a changed bit, or returns `undefined` if the verifier must find it.
 *
 * No signature covers the last signature entry and the entries after it. With the secrets,
 * AES-256-GCM covers them except for their headers. In a header, a wrong version or length is
 * always found, and a signature entry contains a copy of its flags. So only the flag "chunk ends
 * before me" of the entry after the last signature can change.
 */
export function whyUndetectable(
  world: TamperWorld,
  place: ByteInFile,
  bit: number,
  withSecrets: boolean,
): string | undefined {
  const { type, seqno, byte } = place;
  if (type !== "entry" || seqno < world.lastSignature) return undefined;
  if (!withSecrets) return "no signature covers it, and without the secrets the tag cannot be checked";
  if (byte !== FLAGS_BYTE) return undefined;
  if (seqno === world.lastSignature + 1 && bit === 1) return "the flag that would end the chunk before the open one";
  return undefined;
}

/**
 * Whether the verifier reported the change at the right entry. With the secrets, this is the
 * changed entry, except for flags. Otherwise it is an entry up to the next signature.
 */
export function isWhere(
  world: TamperWorld,
  place: ByteInFile,
  found: { seqno: number; file: string },
  withSecrets: boolean,
): boolean {
  if (place.type !== "entry")
    return found.file === place.file && (place.type === "header" || found.seqno === place.seqno);
  if (withSecrets && place.byte !== FLAGS_BYTE) return found.file === place.file && found.seqno === place.seqno;
  // After the last signature, the rest of a shortened entry may be read as one more entry.
  const signature = world.signatures.find((at) => at > place.seqno) ?? world.entries.length + 1;
  return found.seqno >= place.seqno && found.seqno <= signature;
}

/**
 * Changes every `stride`th bit of the ledger, one at a time.
 * @returns One line for each change that the verifier accepted. Throws if it should have found one.
 */
export async function checkFlips(world: TamperWorld, withSecrets: boolean, stride: number): Promise<string[]> {
  const verify = quickVerifier(withSecrets);
  const accepted: string[] = [];
  let next = 0;
  for (const [name, file] of world.files) {
    for (; next < 8 * file.length; next += stride) {
      const place = placeOf(world, name, next >> 3);
      const result = await verify(new Map(world.files).set(name, flip(file, next)));
      const what = `${place.type} ${place.seqno} of ${name}, byte ${place.byte}, bit ${next & 7}`;
      const why = whyUndetectable(world, place, next & 7, withSecrets);
      if (result.ok && why === undefined) throw new Error(`not found: ${what}`);
      if (!result.ok && !isWhere(world, place, result.at, withSecrets))
        throw new Error(`${what} is found at ${JSON.stringify(result.at)}: ${result.message}`);
      if (result.ok) accepted.push(what);
    }
    next -= 8 * file.length;
  }
  return accepted;
}

/**
 * Verifies many variants of one ledger quickly. It remembers parsed certificates and valid ECDSA
 * signatures, because nearly all of them come again. Every fourth variant is verified a second time
 * with `verifiedEntries`, which must give the same result.
 */
export function quickVerifier(withSecrets: boolean): (files: Files) => Promise<VerifyResult> {
  const verdicts = new Map<string, boolean>();
  const remembering: typeof suite = {
    ...suite,
    verify: (key, message, signature, hash) => {
      const what = [key.spki, message, signature].map((bytes) => String.fromCharCode(...bytes)).join("|") + hash;
      const known = verdicts.get(what);
      if (known !== undefined) return known;
      const verdict = suite.verify(key, message, signature, hash);
      if (verdict) verdicts.set(what, verdict); // invalid ones rarely come again
      return verdict;
    },
  };
  const checker = new SignatureChecker(remembering);
  const options = { suite: remembering, ...(withSecrets ? { secrets } : {}) };
  let variants = 0;
  return async (files) => {
    const result = await verifyLedger(memorySource(files), options, checker);
    if (variants++ % YIELDED_EVERY > 0) return result;
    const entries = verifiedEntries(memorySource(files), options, checker);
    for (;;) {
      const step = await entries.next();
      if (step.done !== true) continue;
      const [one, other] = [result, step.value].map((verdict) => JSON.stringify(verdict));
      if (one !== other) throw new Error(`two verdicts on one ledger: ${one} and ${other}`);
      return result;
    }
  };
}
