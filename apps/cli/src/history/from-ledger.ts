/** Gets the history of a key from the ledger in `--ledger`. */
import type { RangeOptions, RecordChange } from "@sealane/client";
import { historyFromLedger } from "@sealane/operate";
import { errorCode } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { readServicePem } from "../inputs.js";
import type { Io } from "../io.js";
import { readLedgerSecrets } from "../ledger/secrets.js";
import { explainLedger } from "../proof/from-ledger.js";
import type { LedgerFlags } from "../proof/ledger-options.js";
import { clauseOf } from "../sentence.js";

/** @throws {CliError} before the first change, unless the whole ledger verifies. */
export async function* changesFromLedger(
  io: Io,
  flags: LedgerFlags & { readonly limit?: number },
  key: string,
  { from, to, after, newestFirst }: RangeOptions,
): AsyncGenerator<RecordChange, void> {
  const { ledger, map, limit, committed: isCommitted } = flags;
  const serviceCertificate = await readServicePem(flags.serviceCert);
  const secrets = await readLedgerSecrets(flags.secrets);
  if (secrets === undefined) throw new TypeError("a path gives secrets");
  const range = { from, to, after, newestFirst, limit };
  const found = await historyFromLedger({ ledger, secrets, serviceCertificate, map, key, isCommitted, ...range }).catch(
    (cause: unknown) => {
      if (errorCode(cause) !== "gap") return explainLedger(cause);
      const advice = "Name a backup, or give --from an entry after which the ledger is whole";
      throw new CliError(`${clauseOf(cause)}. ${advice}`, { cause });
    },
  );
  if (!found.hasMap)
    throw new CliError(`no entry of this ledger changes the map ${JSON.stringify(map ?? "records")}. Check --map`);
  // An archive or an old backup looks like a whole ledger.
  const when = found.time === undefined ? "" : ` at ${found.time.toISOString()}`;
  if (to === undefined) io.warnLine(`sealane: this ledger ends with ${found.last}${when}, so the history does too.`);
  if (found.undecided > 0) {
    const what = `later changes are left out, because the files do not show that they are committed`;
    io.warnLine(`sealane: ${what}. There are ${found.undecided}. To count them, add --committed.`);
  }
  yield* found.changes;
}
