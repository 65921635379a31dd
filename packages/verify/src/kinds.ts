/** Finds out which kind of evidence a file is, from its form alone. It verifies nothing. */

import { decodeAscii, decodeText, InputError } from "@sealane/crypto/input";
import { concatBytes, utf8 } from "@sealane/wire";
import type { AuditFacts } from "./audit-file/events.js";
import { HEAD_BYTES, isAuditFile } from "./audit-file/lines.js";
import { mishapOfJson, mishapOfUnknown } from "./mishaps.js";
import { type Bundle, bundleIn } from "./proof/bundle.js";
import { PROOF_BYTES_MAX } from "./proof/document.js";
import type { ProofFacts, StateFacts } from "./proof/facts.js";
import { unwrapReceipt } from "./receipt/as-given.js";
import type { CheckedReceipt } from "./receipt/confirm-receipt.js";
import { type ConsistencyFacts, isConsistencyReceipt } from "./receipt/consistency-receipt.js";
import { ReceiptError } from "./receipt/errors.js";
import { COSE_FIRST_BYTE } from "./receipt/read-receipt.js";
import type { WitnessedCheckpoint, WitnessedFacts } from "./witness/proof.js";

/** These also fit a file that is cut off, whose verifier then says so. */
const PROOF = /^\{.*"sealane\\?\/(proof|export|state|bundle)\\?\//s;
const WITNESS_PROOF = /^c2sp\.org\/tlog-proof@/;
const CHECKPOINT = /^.+(\r\n?|\n)\d+[ \t]*(\r\n?|\n)[\w+/]{43}=[ \t]*[\r\n]/;
/** It includes the blanks before it. The look back keeps a long run of blanks from costing more. */
const LINE_END = /(?<![ \t])[ \t]*(?:\r\n?|\n)/g;

/** The released names of the kinds. Their texts are part of the type, so they stay. */
export const KIND_NAMES = {
  receipt: "a receipt",
  "consistency-receipt": "a consistency receipt",
  proof: "a proof",
  "audit-file": "an auditor's file",
  "state-file": "the file of a state",
  "witness-proof": "a witness proof",
  checkpoint: "a checkpoint",
} as const;

export type Kind = keyof typeof KIND_NAMES;

/** What a message calls a kind. */
export function kindName(kind: Kind): string {
  return kind === "audit-file" ? "a report" : KIND_NAMES[kind];
}

/** Give a report in chunks, because it may be larger than the memory. */
export type FileContent = Uint8Array | string | AsyncIterable<Uint8Array>;

export type Evidence =
  | { readonly kind: "receipt" | "consistency-receipt"; readonly content: Uint8Array | string }
  /** For a bundle, `content` is the proof in it. */
  | ({ readonly kind: "proof"; readonly content: Uint8Array | string } & Omit<Bundle, "proof">)
  | { readonly kind: "witness-proof" | "checkpoint"; readonly content: string }
  /** Only its pages say whether it holds a period or a state. */
  | { readonly kind: "audit-file"; readonly content: AsyncIterable<Uint8Array> };

/** What each kind of file shows. */
export type Finding =
  | ({ readonly kind: "receipt" } & CheckedReceipt)
  | { readonly kind: "consistency-receipt"; readonly facts: ConsistencyFacts }
  | { readonly kind: "proof"; readonly facts: ProofFacts }
  /** `viewer` is the page in the file. Nothing signs it, so a browser may show anything. */
  | { readonly kind: "audit-file"; readonly facts: AuditFacts; readonly viewer: string }
  | { readonly kind: "state-file"; readonly facts: StateFacts; readonly viewer: string }
  | { readonly kind: "witness-proof"; readonly facts: WitnessedFacts }
  | { readonly kind: "checkpoint"; readonly facts: WitnessedCheckpoint };

/** Like `identifyOriginal`, also for a stream. @throws {ReceiptError} */
export async function evidenceIn(file: FileContent): Promise<Evidence | undefined> {
  return typeof file === "string" || ArrayBuffer.isView(file)
    ? identifyOriginal(file)
    : identifyChunks(file[Symbol.asyncIterator]());
}

/** Like `identify`. @throws {ReceiptError} `malformed`, which names a mishap. */
export function identifyOriginal(file: Uint8Array | string): Evidence | undefined {
  const evidence = identify(file);
  const mishap = mishapOf(file, evidence);
  if (mishap !== undefined) throw mishap;
  return evidence;
}

/** Only the reader of a report finds a mishap inside of one. */
export function mishapOf(file: Uint8Array | string, evidence: Evidence | undefined): ReceiptError | undefined {
  if (evidence === undefined) return mishapOfUnknown(file);
  const ascii = evidence.kind === "proof" || evidence.kind === "receipt" ? decodeAscii(file) : "";
  return ascii.startsWith("{") ? mishapOfJson(file, ascii) : undefined;
}

/** @returns undefined for any other file. */
export function identify(file: Uint8Array | string): Evidence | undefined {
  if (isAuditFile(typeof file === "string" ? utf8(file.slice(0, HEAD_BYTES)) : file))
    return { kind: "audit-file", content: chunksOf(typeof file === "string" ? utf8(file) : file) };
  if (file.length > PROOF_BYTES_MAX) return undefined;
  if (unwrapReceipt(file)[0] === COSE_FIRST_BYTE)
    return { kind: isConsistencyReceipt(file) ? "consistency-receipt" : "receipt", content: file };
  const ascii = decodeAscii(file);
  if (PROOF.test(ascii)) return proofIn(file);
  if (ascii.startsWith("{")) return { kind: "receipt", content: file };
  if (WITNESS_PROOF.test(ascii)) return noteIn("witness-proof", file);
  return CHECKPOINT.test(ascii) ? noteIn("checkpoint", file) : undefined;
}

/**
 * Like `identifyOriginal`, but reads no more of a report than its beginning.
 * @throws {ReceiptError} `malformed` or `too-large`.
 */
export async function identifyChunks(chunks: AsyncIterator<Uint8Array>): Promise<Evidence | undefined> {
  const read: Uint8Array[] = [];
  let length = 0;
  for (let next = await chunks.next(); next.done !== true; next = await chunks.next()) {
    if (!ArrayBuffer.isView(next.value)) throw new TypeError("the stream must give bytes, so name no encoding");
    const isHeadNew = length < HEAD_BYTES;
    if (next.value.length > 0) read.push(next.value.slice());
    length += next.value.length;
    if (isHeadNew && isAuditFile(concatBytes(...read)))
      return { kind: "audit-file", content: chunksOf(concatBytes(...read), chunks) };
    if (length > PROOF_BYTES_MAX)
      throw mishapOfUnknown(read[0] ?? "") ?? new ReceiptError("too-large", "this is too long for a proof");
  }
  const whole = new Uint8Array(length);
  for (const chunk of read.reverse()) {
    length -= chunk.length;
    whole.set(chunk, length);
  }
  return identifyOriginal(whole);
}

/** A damaged bundle stays a proof, whose verifier then refuses it. */
function proofIn(file: Uint8Array | string): Evidence {
  const { proof: content = file, ...added } = bundleIn(file) ?? {};
  return { kind: "proof", content, ...added };
}

async function* chunksOf(first: Uint8Array, rest?: AsyncIterator<Uint8Array>): AsyncGenerator<Uint8Array> {
  yield first;
  if (rest !== undefined) yield* { [Symbol.asyncIterator]: () => rest };
}

/** An editor may have changed the line ends, and the white space before them or around the text. */
function noteIn(kind: "witness-proof" | "checkpoint", file: Uint8Array | string): Evidence | undefined {
  try {
    return { kind, content: `${decodeText(file).replace(LINE_END, "\n").trim()}\n` };
  } catch (error) {
    if (error instanceof InputError) return undefined;
    throw error;
  }
}
