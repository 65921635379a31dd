/** Keeps the details of an event out of the ledger (docs/personal-data.md). */
import { createHmac, randomBytes } from "node:crypto";
import { jsonText } from "@sealane/client/internal";

const SALT_BYTES = 32;

/**
 * Splits the details of one event into a row for your database, and their salted digest for the
 * ledger. Without the row, nobody can test a guess against the digest. Each call has a new salt.
 * @param value - A JSON value, such as a name and an address.
 * @returns `row` has three texts. Store `text` in a column of text, because one of JSON may change
 * its bytes. `details` goes into the event, as the member of that name.
 * @throws {ClientError} `malformed` for what JSON cannot keep.
 * @example
 * const { row, details } = conceal({ name: "Ada Lovelace", ip: "192.0.2.7" });
 * await db.insert(row);
 * await ledger.append({ action: "login", details });
 */
export function conceal(value: unknown): {
  readonly row: { readonly digest: string; readonly salt: string; readonly text: string };
  readonly details: { readonly hmacSha256: string };
} {
  const text = jsonText(value);
  const salt = randomBytes(SALT_BYTES);
  const digest = createHmac("sha256", salt).update(text).digest("hex");
  return { row: { digest, salt: salt.toString("hex"), text }, details: { hmacSha256: digest } };
}
