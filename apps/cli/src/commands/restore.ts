/** `sealane restore`: recovers a service from a backup. */
import type { Command } from "commander";
import type { RestoreFlags } from "../backup/restore.js";
import type { Io } from "../io.js";
import { txId } from "../values.js";
import { addNodeOptions } from "./run-node.js";
import { serviceCertOption } from "./service-options.js";

export function addRestore(program: Command, io: Io): void {
  const command = program
    .command("restore")
    .summary("recover a service from a backup")
    .description(
      "Start a new node with the ledger of a backup, as the only node of its service. Use this when all nodes are lost, or when the data must go " +
        "back to an earlier transaction. The command first says what will be lost. Users and members who were removed later come back. The service gets a new service.pem, which clients, members " +
        "and new nodes need. The command runs until you stop it.",
    )
    .argument(
      "<place>",
      "the place that you gave to `sealane backup`, or the directory of a node that has lost its keys",
    );
  addNodeOptions(command)
    .addOption(
      serviceCertOption(
        "the certificate that the service had when it was backed up last, in PEM",
      ).makeOptionMandatory(),
    )
    .option(
      "--secrets <file>",
      "the ledger secrets, from `sealane ledger recover-secrets`; with --attestation, members give their shares instead",
    )
    .option("--to <tx>", "keep nothing that is later than this transaction (default: keep everything)", txId)
    .option("--preview", "only say what will be lost")
    .addHelpText(
      "after",
      "\nExample:\n  $ sealane restore /mnt/backup --data-dir ./restored --secrets secrets.json --service-cert service.pem",
    )
    .action(async (place: string, flags: RestoreFlags) => {
      const { restore } = await import("../backup/restore.js");
      await restore(io, place, flags);
    });
}
