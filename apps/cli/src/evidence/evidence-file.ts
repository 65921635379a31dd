/** Opens a file that somebody wants checked, such as a receipt, a proof or a report. */
import { createHash } from "node:crypto";
import { createReadStream } from "node:fs";
import { stat } from "node:fs/promises";
import { anchoredPart, type FileContent, type Kind, ReceiptError } from "@sealane/verify";
import { kindName, mishapOf, refusedFor } from "@sealane/verify/internal";
import { anchorOf, HEAD_BYTES, identify, isAuditFile, PROOF_BYTES_MAX } from "@sealane/verify/parts";
import { utf8 } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { readInput } from "../inputs.js";
import { parseBegun } from "../proof/salt.js";
import { Refusal } from "./refusal.js";

/** Nothing in it is verified. */
export interface EvidenceFile {
  readonly path: string;
  readonly kind: Kind | undefined;
  /** Whether it is the proof of a file. */
  readonly isSalted: boolean;
  /** A report on a disk may be larger than the memory, so it is read anew each time. */
  content(): Exclude<FileContent, string>;
}

/**
 * @param what - What the file should be, such as "a receipt".
 * @throws {CliError} if it cannot be read, is empty, or has had a mishap.
 */
export async function openEvidence(path: string, what: string): Promise<EvidenceFile> {
  const { head, size } = await startOnDisk(path);
  if (isAuditFile(head)) {
    const digests: string[] = [];
    return { path, kind: "audit-file", isSalted: false, content: () => sameChunks(path, digests) };
  }
  if (size > PROOF_BYTES_MAX) refuseMishap(mishapOf(head, undefined));
  const bytes = await readInput(path, what, (read) => read, PROOF_BYTES_MAX);
  if (bytes.length === 0) throw new CliError(`"${path}" is empty. Get it again`);
  if (parseBegun(bytes)) throw new CliError(`"${path}" has a salt, but no proof yet. Run \`sealane proof file\` again`);
  const evidence = identify(bytes);
  refuseMishap(mishapOf(bytes, evidence));
  const isSalted = evidence?.kind === "proof" && evidence.salt !== undefined;
  return { path, kind: evidence?.kind, isSalted, content: () => bytes };
}

export function isProofOfValues({ kind }: EvidenceFile): boolean {
  return kind === "proof" || kind === "audit-file";
}

/**
 * @param instead - What to do if the file is a proof of values.
 * @throws {CliError} if the file cannot be read, is empty, or is such a proof.
 */
export async function openReceipt(path: string, instead: string): Promise<EvidenceFile> {
  const file = await openEvidence(path, "a receipt");
  if (file.kind === undefined || !isProofOfValues(file)) return file;
  throw new CliError(`"${path}" is ${kindName(file.kind)}, not a receipt. ${instead}`);
}

/** A receipt itself, or the one for the root on which a proof rests. @throws {ReceiptError} */
export async function receiptIn(file: EvidenceFile): Promise<Uint8Array> {
  const content = isProofOfValues(file) ? undefined : file.content();
  if (content instanceof Uint8Array) return content;
  const anchor = anchorOf(await anchoredPart(file.content()));
  if (anchor === undefined) throw new ReceiptError("malformed", "it names no root of the ledger");
  return utf8(anchor.receipt);
}

function refuseMishap(mishap: ReceiptError | undefined): void {
  if (mishap === undefined) return;
  throw new Refusal(`the file is not valid: ${mishap.message} (${mishap.code})`, refusedFor(undefined, mishap));
}

/** What was verified in one reading must be what another reading prints. */
async function* sameChunks(path: string, digests: string[]): AsyncGenerator<Uint8Array> {
  let index = 0;
  function compare(chunk: Uint8Array): void {
    const digest = createHash("sha256").update(chunk).digest("base64");
    digests[index] ??= digest;
    if (digests[index++] !== digest) throw new CliError(`"${path}" has changed while it was read`);
  }
  for await (const chunk of createReadStream(path)) {
    compare(chunk);
    yield chunk;
  }
  compare(new Uint8Array()); // The end must stay in its place too.
}

/** It leaves all errors to `readInput`, which explains them. A pipe can be read only once. */
async function startOnDisk(path: string): Promise<{ readonly head: Uint8Array; readonly size: number }> {
  try {
    const file = await stat(path);
    if (file.isFile())
      for await (const head of createReadStream(path, { end: HEAD_BYTES - 1 })) return { head, size: file.size };
  } catch {
    // The file is missing, or may not be read.
  }
  return { head: new Uint8Array(), size: 0 };
}
