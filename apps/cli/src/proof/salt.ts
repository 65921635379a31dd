/**
 * The salt of a file's proof (docs/reference/reports.md). A record has `{"hmacSha256": …}`, the
 * HMAC of the file under a random salt. Only the proof has that salt, so nobody can test guesses
 * against the ledger.
 */
import { createHmac } from "node:crypto";
import { createReadStream } from "node:fs";
import { membersIn } from "@sealane/verify/parts";

export const SALT_BYTES = 32;
/** A file with only a salt, a key and a digest is smaller. */
export const BEGUN_BYTES_MAX = 4_096;
const READ_BYTES = 1_048_576;

/** What `sealane proof file` saves before it writes the record. The salt and the digest are hex. */
export interface Begun {
  readonly salt: string;
  readonly key: string;
  readonly hmacSha256: string;
}

export async function saltedDigest(path: string, salt: Uint8Array): Promise<Uint8Array> {
  const hmac = createHmac("sha256", salt);
  try {
    for await (const chunk of createReadStream(path, { highWaterMark: READ_BYTES })) hmac.update(chunk);
  } catch (error) {
    throw error instanceof Error ? Object.assign(error, { path }) : error; // The error of a read names no file.
  }
  return hmac.digest();
}

/** @returns undefined for any other file. */
export function parseBegun(bytes: Uint8Array): Begun | undefined {
  if (bytes.length > BEGUN_BYTES_MAX) return undefined;
  const { salt, key, hmacSha256, ...others } = membersIn(bytes);
  if (typeof salt !== "string" || !/^[0-9a-f]{64}$/.test(salt) || Object.keys(others).length > 0) return undefined;
  return typeof key === "string" && typeof hmacSha256 === "string" ? { salt, key, hmacSha256 } : undefined;
}
