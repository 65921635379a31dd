/** Keeps the details of an event out of the ledger (docs/personal-data.md). */
import { createHmac, randomBytes } from "node:crypto";
import { jsonText, malformed, valueGuard } from "@sealane/client/internal";
import { fieldsOf } from "@sealane/wire";
import { DETAILS_CHARS_MAX, erasureIn } from "@sealane/wire/internal";

const SALT_BYTES = 32;
const RECENT_MAX = 2_048;

/** The latest salts and digests. A mistake with them could never be taken out of the ledger. */
const recent = new Map<string, "salt" | "digest">();

/**
 * Splits the details of one event into a row for your database, and their salted digest for the
 * ledger. Without the row, nobody can test a guess against the digest. Each call has a new salt.
 *
 * Do not change `details`, and do not nest it in another member. A `schema` must allow `details: {
 * hmacSha256: string }`.
 * @param value - A JSON value, such as a name and an address.
 * @returns `row` has three texts. Store `text` in a column of text, because one of JSON may change
 * its bytes. `details` goes into the event, as the member of that name.
 * @throws {ClientError} `malformed` for what JSON cannot keep, and beyond 8 Mi characters.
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
  if (text.length > DETAILS_CHARS_MAX) throw malformed(`details must not exceed ${DETAILS_CHARS_MAX} characters`);
  const bytes = randomBytes(SALT_BYTES);
  const [salt, digest] = [bytes.toString("hex"), createHmac("sha256", bytes).update(text).digest("hex")];
  recent.set(salt, "salt").set(digest, "digest");
  for (const oldest of recent.keys()) {
    if (recent.size <= RECENT_MAX) break;
    recent.delete(oldest);
  }
  valueGuard.check = checkValue;
  return { row: { digest, salt, text }, details: { hmacSha256: digest } };
}

/** @throws {ClientError} `malformed` if a value for the ledger has a row, or a lost digest. */
function checkValue(json: string): void {
  const found = (json.match(/[0-9a-f]{64}/g) ?? []).map((hex) => recent.get(hex));
  if (found.includes("salt"))
    throw malformed("this value has the `row` from `conceal`, and the ledger never forgets. Give it only `details`");
  if (!found.includes("digest") || erasureIn(json) !== undefined) return;
  const { hmacSha256, ...others } = fieldsOf(fieldsOf(JSON.parse(json)).details);
  if (typeof hmacSha256 !== "string" || Object.keys(others).length > 0)
    throw malformed(
      "this value has a digest from `conceal` where no report finds it. Give the event `details` unchanged, as its own member of that name",
    );
}
