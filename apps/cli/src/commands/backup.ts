/** `sealane backup`: copies what is new in a node's ledger to a backup. */
import type { Command } from "commander";
import type { BackupFlags } from "../backup/back-up.js";
import { duration } from "../durations.js";
import type { Io } from "../io.js";
import { wholeNumber } from "../values.js";
import { serviceCertOption } from "./service-options.js";

const EVERY_S_MAX = 86_400;

export function addBackup(program: Command, io: Io): void {
  program
    .command("backup")
    .summary("copy a node's ledger to a safe place")
    .description(
      "Copy all committed entries and the snapshots of a node to a directory, and verify them there. Later runs copy only what is new. The " +
        "node may run meanwhile. The backup holds no keys: what is encrypted stays so. Back up any node, or several of them to the same place.",
    )
    .argument("<place>", "a directory, which is made if it does not exist, or s3://BUCKET/PREFIX")
    .requiredOption("--data-dir <dir>", "the directory of the node")
    .addOption(serviceCertOption("the certificate of the service in PEM (default: service.pem of the node)"))
    .option(
      "--every <duration>",
      "run again and again at this interval, such as 30s or 5m, until you stop it",
      duration(1, EVERY_S_MAX, "s"),
    )
    .option(
      "--keep-snapshots <n>",
      "remove older snapshots (default: keep all); no entry is ever removed",
      wholeNumber(1, Number.MAX_SAFE_INTEGER),
    )
    .option("--json", "print the result as one JSON line")
    .addHelpText("after", "\nExample:\n  $ sealane backup /mnt/backup --data-dir ./node0")
    .action(async (place: string, flags: BackupFlags) => {
      const { backup } = await import("../backup/back-up.js");
      await backup(io, place, flags);
    });
}
