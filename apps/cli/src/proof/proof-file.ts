/** Opens a file that somebody wants checked: a proof, the proof of a file, or an auditor's file. */
import { createReadStream } from "node:fs";
import { open, stat } from "node:fs/promises";
import { decodeText } from "@sealane/crypto/input";
import { anchorOf, isProof, PROOF_BYTES_MAX } from "@sealane/ledger/proof";
import { ReceiptError } from "@sealane/ledger/receipt";
import { isAuditFile, readAuditFile } from "@sealane/receipt/audit";
import { CliError } from "../cli-error.js";
import { readInput } from "../inputs.js";
import { parseSalted } from "./salted.js";

const HEAD_BYTES = 1_024;

/** Nothing in it is verified. */
export type ProofFile =
  | { readonly type: "proof"; readonly proof: string; readonly salt?: string }
  /** It can be read several times, and may be larger than the memory. */
  | { readonly type: "export"; chunks(): AsyncIterable<Uint8Array> };

/**
 * @param what - What the file should be, such as "a receipt".
 * @returns the bytes, if the file is something else.
 * @throws {CliError} if it cannot be read or is empty.
 */
export async function openProofFile(path: string, what: string): Promise<ProofFile | Uint8Array> {
  if (await isAuditFileOnDisk(path)) return { type: "export", chunks: () => createReadStream(path) };
  return readInput(path, what, (bytes) => kindOf(path, bytes), PROOF_BYTES_MAX);
}

/** The proof itself, or the last page of an export. @throws {ReceiptError} */
export async function anchoredPart(file: ProofFile): Promise<string> {
  if (file.type === "proof") return file.proof;
  let last = "";
  // The events of an audit log follow their page.
  for await (const line of readAuditFile(file.chunks())) if (anchorOf(line) !== undefined) last = line;
  return last;
}

/** The consistency receipt for the root on which the file rests. @throws {ReceiptError} */
export async function anchorReceipt(file: ProofFile): Promise<string> {
  const anchor = anchorOf(await anchoredPart(file));
  if (anchor === undefined) throw new ReceiptError("malformed", "it names no root of the ledger");
  return anchor.receipt;
}

function kindOf(path: string, bytes: Uint8Array): ProofFile | Uint8Array {
  if (bytes.length === 0) throw new CliError(`"${path}" is empty. Get it again`);
  // A pipe can be read only once, so its content stays in memory.
  async function* chunks(): AsyncGenerator<Uint8Array> {
    yield bytes;
  }
  if (isAuditFile(bytes)) return { type: "export", chunks };
  const salted = parseSalted(bytes);
  if (salted === undefined) return isProof(bytes) ? { type: "proof", proof: decodeText(bytes) } : bytes;
  if (salted.proof !== undefined) return { type: "proof", proof: JSON.stringify(salted.proof), salt: salted.salt };
  throw new CliError(`"${path}" has a salt, but no proof yet. Run \`sealane proof file\` again`);
}

/** It leaves all errors to `readInput`, which explains them. */
async function isAuditFileOnDisk(path: string): Promise<boolean> {
  const isFile = (await stat(path).catch(() => undefined))?.isFile() === true;
  const file = isFile ? await open(path).catch(() => undefined) : undefined;
  if (file === undefined) return false;
  try {
    const { buffer, bytesRead } = await file.read(new Uint8Array(HEAD_BYTES), 0, HEAD_BYTES, 0);
    return isAuditFile(buffer.subarray(0, bytesRead));
  } finally {
    await file.close();
  }
}
