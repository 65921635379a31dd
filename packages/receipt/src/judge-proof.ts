/** Says what a proof shows. It may be the proof of a file, which wraps a proof and a salt. */
import { decodeAscii, decodeText, InputError } from "@sealane/crypto/input";
import { PROOF_BYTES_MAX, type ProofOptions, verifyProof } from "@sealane/ledger/proof";
import { ReceiptError } from "@sealane/ledger/receipt";
import { describeProof } from "@sealane/verify/parts";
import { equalBytes, fromHex, hex, utf8 } from "@sealane/wire";
import type { Verdict } from "./verdict.js";

/** HMAC pads or hashes a key of another length, so two salts could give one digest. */
const SALT = /^[0-9a-f]{64}$/;

/** Whether it is meant to be a proof or a page of an export, even if it is cut off. */
export function looksLikeProof(given: Uint8Array | string): boolean {
  return given.length <= PROOF_BYTES_MAX && /^\{.*"sealane\\?\/(proof|export)\\?\//s.test(decodeAscii(given));
}

/**
 * Takes the proof of a file apart. `sealane proof file` writes it.
 * @returns Any other proof as it is.
 */
export function unwrapProof(given: Uint8Array | string): { readonly proof: string; readonly salt?: Uint8Array } {
  const text = textOf(given);
  try {
    const { salt, proof, ...more } = JSON.parse(text);
    if (Object.keys(more).length === 0 && SALT.test(salt))
      return { proof: JSON.stringify({ ...proof }), salt: fromHex(salt) };
  } catch {
    // The verifier says what is wrong with it.
  }
  return { proof: text };
}

/**
 * @param record - The value, or the file, that the reader wants compared with the proof.
 * @throws {ReceiptError} if the proof proves nothing.
 */
export async function judgeProof(
  given: Uint8Array | string,
  record: Uint8Array | undefined,
  options: ProofOptions,
): Promise<Verdict> {
  const { proof: text, salt } = unwrapProof(given);
  const proof = await verifyProof(text, options);
  const { title, isWhole, fields, parts: sentences } = describeProof(proof);
  const parts: Verdict["parts"][number][] = sentences.map((part) => ({ holds: true, ...part }));
  const verdict = { holds: true, isWhole, title, fields, parts, proof };
  if (record === undefined) {
    if (salt !== undefined)
      parts.push({
        holds: true,
        isLimit: true,
        text: "The value is the digest of a file. That file was not compared.",
      });
    return verdict;
  }
  const expected = salt === undefined ? record : utf8(JSON.stringify({ hmacSha256: await hmacOf(salt, record) }));
  const value = proof.change?.value;
  const holds = value !== undefined && equalBytes(value, expected);
  parts.push({ holds, text: `Your file is ${holds ? "exactly" : "not"} what this proof shows.` });
  return holds ? verdict : { ...verdict, holds, title: "The proof is valid, but not for your file" };
}

function textOf(given: Uint8Array | string): string {
  try {
    return decodeText(given);
  } catch (error) {
    throw error instanceof InputError ? new ReceiptError("malformed", `the proof is damaged: ${error.message}`) : error;
  }
}

async function hmacOf(salt: Uint8Array, file: Uint8Array): Promise<string> {
  const { subtle } = globalThis.crypto;
  const key = await subtle.importKey("raw", salt.slice(), { name: "HMAC", hash: "SHA-256" }, false, ["sign"]);
  return hex(new Uint8Array(await subtle.sign("HMAC", key, file.slice())));
}
