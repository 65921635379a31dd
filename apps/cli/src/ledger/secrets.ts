/** Reads a file of ledger secrets: `[{"from_seqno": 1, "key": "<64 hex digits>"}]`. */
import { shownPath } from "@sealane/crypto/files";
import { type LedgerSecret, LedgerSecrets } from "@sealane/ledger";
import { fieldsOf, fromHex, seqno } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { readText } from "../inputs.js";

/** @throws {CliError} when the file cannot be read or does not hold ledger secrets. */
export async function readLedgerSecrets(path: string | undefined): Promise<LedgerSecrets | undefined> {
  if (path === undefined) return undefined;
  const secrets = parseSecrets(await readText(path, "the ledger secrets"));
  if (secrets === undefined) {
    const expected = '[{"from_seqno": 1, "key": "<64 hex digits>"}]';
    throw new CliError(`${shownPath(path)} does not hold ledger secrets. Expected ${expected}`);
  }
  try {
    return new LedgerSecrets(secrets);
  } catch (cause) {
    if (cause instanceof RangeError) throw new CliError(`"${path}": ${cause.message}`, { cause });
    throw cause;
  }
}

/** Returns undefined for an invalid text, because an error could quote a key. */
export function parseSecrets(text: string): LedgerSecret[] | undefined {
  try {
    const list: unknown = JSON.parse(text.trim());
    if (!Array.isArray(list) || list.length === 0) return undefined;
    return list.map((item: unknown) => {
      const { from_seqno: from, key } = fieldsOf(item);
      if (typeof from !== "number" || !Number.isSafeInteger(from) || from < 1) throw new RangeError("from_seqno");
      if (typeof key !== "string" || key.length !== 64) throw new RangeError("key");
      return { from: seqno(from), key: fromHex(key.toLowerCase()) };
    });
  } catch {
    return undefined;
  }
}
