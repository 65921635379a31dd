/** Reads a file of ledger secrets. */
import { LedgerSecrets } from "@sealane/ledger";
import { seqno } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { readSecrets } from "../inputs.js";

/** @throws {CliError} when the file cannot be read or does not hold ledger secrets. */
export async function readLedgerSecrets(path: string | undefined): Promise<LedgerSecrets | undefined> {
  if (path === undefined) return undefined;
  const secrets = await readSecrets(path);
  try {
    return new LedgerSecrets(secrets.map(({ from, key }) => ({ from: seqno(from), key })));
  } catch (cause) {
    if (cause instanceof RangeError) throw new CliError(`"${path}": ${cause.message}`, { cause });
    throw cause;
  }
}
