/** The flags with which a command reads a ledger in place of a service. */

import type { Command } from "commander";
import { usageError } from "../cli-error.js";
import { mapOption } from "../commands/subject.js";
import type { Input } from "../inputs.js";

export interface LedgerFlags {
  readonly ledger: string;
  readonly secrets: string;
  readonly map?: string;
  readonly committed?: boolean;
  readonly serviceCert: Input;
}

const FOR_A_NODE = [
  "--url",
  "--endpoint",
  "--attested",
  "--client-cert",
  "--client-key",
  "--user-api-key",
  "--user-token",
  "--record",
  "--callers",
  "--policy",
];
const FOR_A_LEDGER = ["--secrets", "--committed"];

export function addLedgerOptions(command: Command): Command {
  return command
    .option(
      "--ledger <place>",
      "in place of a node: its directory, an archive, or a backup in a folder or at s3://; it must begin with entry 1",
    )
    .option("--secrets <file>", "with --ledger: the file of `sealane ledger recover-secrets`")
    .addOption(mapOption())
    .option("--committed", "with --ledger: count every signed entry as committed, as a recovery does");
}

/**
 * Only a typed `--ledger` counts, because the environment may name one for other commands.
 * @returns undefined if the command asks a node.
 * @throws {CliError} for flags that do not go together.
 */
export function ledgerFlagsOf(command: Command): LedgerFlags | undefined {
  const typed = command.options.flatMap((option) =>
    command.getOptionValueSource(option.attributeName()) === "cli" ? (option.long ?? []) : [],
  );
  const hasLedger = typed.includes("--ledger");
  const misfit = typed.find((flag) => (hasLedger ? FOR_A_NODE : FOR_A_LEDGER).includes(flag));
  if (misfit !== undefined)
    throw usageError(hasLedger ? `${misfit} is for a node, and does not go with --ledger` : `${misfit} needs --ledger`);
  if (!hasLedger) {
    command.setOptionValue("ledger", undefined);
    return undefined;
  }
  if (command.getOptionValue("secrets") === undefined)
    throw usageError("--ledger needs --secrets. `sealane ledger recover-secrets` makes the file");
  return command.opts<LedgerFlags>();
}
