/** Compares a valid receipt or proof with the record that the caller holds. */
import { hmac } from "@noble/hashes/hmac.js";
import { sha256 } from "@noble/hashes/sha2.js";
import { equalBytes, hex, utf8 } from "@sealane/wire";
import { holds, limit } from "./describe/words.js";
import { cannotCheck } from "./options.js";
import { ReceiptError } from "./receipt/errors.js";
import type { ReceiptCrypto } from "./receipt/receipt-crypto.js";
import type { Invalid, Valid, Verdict, VerifyOptions } from "./verdict.js";

/** @param salt - Only the proof of a file has one. Its value is the HMAC of that file. */
export async function compareRecord(
  valid: Valid,
  salt: Uint8Array | undefined,
  { record, crypto }: Pick<VerifyOptions, "record"> & { readonly crypto: ReceiptCrypto },
): Promise<Verdict> {
  // The level stays the last part.
  const adding = (part: Valid["parts"][number]): Valid => ({
    ...valid,
    parts: [...valid.parts.slice(0, -1), part, ...valid.parts.slice(-1)],
  });
  if (record === undefined) {
    if (valid.kind === "receipt") return adding(limit("A receipt shows no key, value, caller or time. A proof does."));
    return salt === undefined ? valid : adding(limit("The proof has the salt for a file, but no file was compared."));
  }
  if (valid.kind === "proof") {
    const expected = salt === undefined ? bytesOf(record) : await valueOfFile(salt, record);
    const value = valid.facts.change?.value;
    if (value !== undefined && equalBytes(value, expected))
      return adding(holds("Your file is exactly what this proof shows."));
    return otherRecord(valid, "The proof is valid, but not for your file", "your file is not what this proof shows");
  }
  const digest = await crypto.sha256(bytesOf(record));
  const digests =
    valid.kind === "receipt" ? [valid.facts.claimsDigest, valid.facts.writeSetDigest ?? valid.facts.leaf] : [];
  if (digests.some((each) => each !== undefined && equalBytes(each, digest)))
    return adding(holds("The record is exactly what was committed."));
  return otherRecord(valid, "The record is false", "the record is not what was committed");
}

/** What `sealane proof file` writes to the ledger (docs/reference/reports.md). */
async function valueOfFile(salt: Uint8Array, file: NonNullable<VerifyOptions["record"]>): Promise<Uint8Array> {
  const digest = typeof file === "function" ? await file(salt) : hmac(sha256, salt, file);
  return utf8(JSON.stringify({ hmacSha256: hex(digest) }));
}

function bytesOf(record: NonNullable<VerifyOptions["record"]>): Uint8Array {
  if (typeof record !== "function") return record;
  throw cannotCheck("this is not the proof of a file, so it has no salt");
}

function otherRecord(fileAlone: Valid, title: string, reason: string): Invalid {
  const error = new ReceiptError("other-record", reason);
  return { result: "refused", kind: fileAlone.kind, title, reason, error, fileAlone };
}
