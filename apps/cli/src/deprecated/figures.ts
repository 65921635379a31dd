/** `sealane ledger figures`: prints each line as soon as its entry is verified. */
import { basename, resolve } from "node:path";
import { ledgerFigures } from "@sealane/ledger";
import { openLedgerFiles } from "@sealane/operate/store";
import { CliError } from "../cli-error.js";
import { nativeSuite } from "../inputs.js";
import type { Io } from "../io.js";
import { readLedgerSecrets } from "../ledger/secrets.js";
import { refusal } from "../ledger/verify.js";

/** @throws {CliError} that names the first bad entry or snapshot. */
export async function figures(io: Io, directory: string, secretsFile: string | undefined): Promise<void> {
  const { ledger: source, snapshots } = await openLedgerFiles(directory);
  const secrets = await readLedgerSecrets(secretsFile);
  const lines = ledgerFigures(source, {
    suite: nativeSuite,
    ...(secrets && { secrets }),
    ...(snapshots && { snapshots }),
  });
  let step = await lines.next();
  for (; step.done !== true; step = await lines.next()) {
    if (!(await io.printLine(JSON.stringify(step.value)))) return;
  }
  const result = step.value;
  if (!result.ok) throw new CliError(refusal(result));
  await io.printLine(JSON.stringify({ ledger: basename(resolve(directory)), ...result.figures }));
}
