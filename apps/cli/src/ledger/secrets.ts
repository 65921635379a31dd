/** Reads a file of ledger secrets: `[{"from_seqno": 1, "key": "<64 hex digits>"}]`. */
import { shownPath } from "@sealane/crypto/files";
import { LedgerSecrets, parseLedgerSecrets } from "@sealane/ledger";
import { CliError } from "../cli-error.js";
import { readText } from "../inputs.js";

/** @throws {CliError} when the file cannot be read or does not hold ledger secrets. */
export async function readLedgerSecrets(path: string | undefined): Promise<LedgerSecrets | undefined> {
  if (path === undefined) return undefined;
  const secrets = parseLedgerSecrets(await readText(path, "the ledger secrets"));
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
