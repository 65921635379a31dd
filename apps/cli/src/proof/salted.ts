/**
 * The proof of a file (docs/auditor.md). A record has `{"hmacSha256": …}`, the HMAC of the file
 * under a random salt. Only the proof has that salt, so nobody can test guesses against the ledger.
 */
import { createHmac } from "node:crypto";
import { createReadStream } from "node:fs";
import { decodeText, InputError } from "@sealane/crypto/input";
import { fromHex } from "@sealane/wire";

/** HMAC pads or hashes a key of another length, and then two salts could have one digest. */
export const SALT_BYTES = 32;
const SALT = /^[0-9a-f]{64}$/;
const READ_BYTES = 1_048_576;

export type Salted =
  | { readonly salt: string; readonly proof: object }
  /** The file as it is before the write. */
  | { readonly salt: string; readonly proof?: undefined; readonly key: string; readonly hmacSha256: string };

/** @returns the digest in hex. */
export async function saltedDigest(path: string, salt: string): Promise<string> {
  const hmac = createHmac("sha256", fromHex(salt));
  try {
    for await (const chunk of createReadStream(path, { highWaterMark: READ_BYTES })) hmac.update(chunk);
  } catch (error) {
    throw Object.assign(Object(error), { path }); // The error of a read names no file.
  }
  return hmac.digest("hex");
}

/** @returns undefined for any other file. */
export function parseSalted(bytes: Uint8Array): Salted | undefined {
  let parsed: unknown;
  try {
    parsed = JSON.parse(decodeText(bytes));
  } catch (error) {
    if (error instanceof SyntaxError || error instanceof InputError) return undefined;
    throw error;
  }
  const { salt, proof, key, hmacSha256, ...rest } = Object(parsed);
  if (typeof salt !== "string" || !SALT.test(salt) || Object.keys(rest).length > 0) return undefined;
  if (proof === undefined)
    return typeof key === "string" && typeof hmacSha256 === "string" ? { salt, key, hmacSha256 } : undefined;
  return key === undefined && hmacSha256 === undefined ? { salt, proof: Object(proof) } : undefined;
}
