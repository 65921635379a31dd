/** `sealane recover`: continues with one node after a majority is lost for good. */
import { type Command, Option } from "commander";
import { CliError, usageError } from "../cli-error.js";
import type { Io } from "../io.js";
import { wholeNumber } from "../values.js";
import { addCommand } from "./command.js";
import { addNodeOptions } from "./node-options.js";
import { type NodeFlags, runNode } from "./run-node.js";

interface RecoverFlags extends NodeFlags {
  readonly dryRun?: boolean;
  readonly startsAt?: number;
}

export function addRecover(program: Command, io: Io): void {
  const command = addCommand(program, "recover", {
    summary: "continue with one node after a majority is lost for good",
    description:
      "Start the node in the data directory as the only node of its service. The other nodes can never take part again, and entries that only " +
      "they had are lost. So recover the node with the most entries; --dry-run shows how many it has. The service gets a new " +
      "service.pem, which clients, members and new nodes need. An attested node first waits for the shares of the members. The command runs until you stop it.",
    example: "recover --data-dir ./node2 --majority-is-lost",
  });
  const confirmation = new Option(
    "--majority-is-lost",
    "confirm that the majority will never come back; if nodes are only down, start them with `sealane start`",
  );
  addNodeOptions(command)
    .addOption(confirmation.makeOptionMandatory())
    .option("--dry-run", "only check the ledger, and say what will be lost")
    .option(
      "--starts-at <seqno>",
      "with --dry-run: accept a ledger that lacks the entries before this one",
      wholeNumber(1, Number.MAX_SAFE_INTEGER),
    )
    .on("option:dry-run", () => confirmation.makeOptionMandatory(false))
    .action((flags: RecoverFlags) => recoverNode(io, flags));
}

async function recoverNode(io: Io, flags: RecoverFlags): Promise<void> {
  const { dataDir, attestation, dryRun, json } = flags;
  const plan = async () =>
    (await import("../ledger/recovery-plan.js")).planRecovery(dataDir, attestation !== undefined);
  if (dryRun !== true) {
    if (flags.startsAt !== undefined) throw usageError("--starts-at needs --dry-run");
    return runNode(io, flags, async (isHeld) => {
      // The members of an attested node see its ledger before they give their shares. And the node
      // itself says what is wrong with files that give no plan.
      const found = isHeld && attestation === undefined ? await plan().catch(() => undefined) : undefined;
      for (const line of found?.dropped ?? []) io.warnLine(`sealane: ${line}`);
      return { type: "recover" };
    });
  }
  const { kept, startsAt = 1, dropped } = await plan();
  await (await import("../ledger/recovery-plan.js")).checkRecoverable(dataDir, attestation !== undefined, flags);
  const missing = `the entries 1 to ${startsAt - 1}`;
  const lines = [
    kept,
    ...(startsAt === 1
      ? []
      : [`missing: ${missing}. Their values stay, but their history and proofs need an archive or a backup`]),
    ...dropped,
    "lost: everything that only the other nodes have",
    "replaced: the key of the service. The other nodes can never take part again",
  ];
  for (const line of lines) {
    // With --json, stdout has only the line that describes the node.
    if (json === true) io.warnLine(`sealane: ${line}`);
    else await io.printLine(line);
  }
  if (startsAt > (flags.startsAt ?? 1))
    throw new CliError(
      `the ledger lacks ${missing}. A recovery works without them. To accept that, give --starts-at ${startsAt}`,
    );
}
