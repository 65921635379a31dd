/** `sealane backup`: copies what is new in a node's ledger to a backup. */
import { existsSync } from "node:fs";
import { join, resolve, sep } from "node:path";
import type { NodeBackedUp } from "@sealane/operate";
import { formatTxId } from "@sealane/wire";
import type { Command } from "commander";
import { usageError } from "../cli-error.js";
import type { Io } from "../io.js";
import { everyOption, Repeats, repeatEvery } from "../repeats.js";
import { wholeNumber } from "../values.js";
import { addCommand } from "./command.js";
import { serviceCertOption } from "./service-options.js";

interface BackupFlags {
  readonly dataDir: string;
  readonly serviceCert?: string;
  readonly every?: number;
  readonly keepSnapshots?: number;
  readonly json?: boolean;
}

export function addBackup(program: Command, io: Io): void {
  addCommand(program, "backup", {
    summary: "copy a node's ledger to a safe place",
    description:
      "Copy all committed entries and the snapshots of a node to a directory, and verify them there. Later runs copy only what is new. The " +
      "node may run meanwhile. The backup holds no keys: what is encrypted stays so. Back up any node, or several of them to the same place.",
    example: "backup /mnt/backup --data-dir ./node0",
  })
    .argument("<place>", "a directory, which is made if it does not exist, or s3://BUCKET/PREFIX")
    .requiredOption("--data-dir <dir>", "the directory of the node")
    .addOption(serviceCertOption("the certificate of the service in PEM (default: service.pem of the node)"))
    .addOption(everyOption())
    .option(
      "--keep-snapshots <n>",
      "remove older snapshots (default: keep all); no entry is ever removed",
      wholeNumber(1, Number.MAX_SAFE_INTEGER),
    )
    .option("--json", "print the result as one JSON line")
    .action(async (place: string, flags: BackupFlags) => {
      const { dataDir, serviceCert, keepSnapshots: snapshotsKept, every, json } = flags;
      const { backUpNode } = await import("@sealane/operate");
      const { openStore } = await import("@sealane/operate/store");
      const { readServicePem } = await import("../inputs.js");
      const serviceCertificate = serviceCert === undefined ? undefined : () => readServicePem(serviceCert);
      const isEmbedded =
        (await (await import("@sealane/node/embedded")).readFolder(dataDir))?.embeddedApp !== undefined;
      if (isEmbedded && `${resolve(place)}${sep}`.startsWith(`${resolve(dataDir, "log")}${sep}`))
        throw usageError(`${join(dataDir, "log")} may be published, so keep no backup in it`);
      const options = { dataDir, to: await openStore(place), serviceCertificate, snapshotsKept };
      const [noBeginning, noState] = [new Repeats(io), new Repeats(io)];
      const runOnce = async (): Promise<void> => {
        const done = await backUpNode(options);
        await report(io, done, json === true);
        if (done.startsAt !== undefined) noBeginning.warn(lackOf(done.startsAt));
        if (done.lacksState)
          noState.warn("the node has no state.json, so this run cannot tell whether its ledger has lost entries.");
      };
      // Only the first run ends the command if it fails.
      await runOnce();
      if (isEmbedded) io.warnLine(`sealane: ${keyAdvice(dataDir)}`);
      if (every !== undefined) await repeatEvery(io, every, runOnce);
    });
}

async function report(io: Io, done: NodeBackedUp, isJson: boolean): Promise<void> {
  const { written, writtenBytes, last, leftOut, startsAt, lacksState } = done;
  const json = { written, writtenBytes, last: last === undefined ? null : formatTxId(last), startsAt, lacksState };
  await io.printLine(isJson ? JSON.stringify(json) : lineOf(done));
  if (leftOut === undefined) return;
  const what =
    leftOut.first === leftOut.last ? `entry ${leftOut.first}` : `the entries ${leftOut.first} to ${leftOut.last}`;
  const advice = "Back up again when the node is running and has a quorum.";
  io.warnLine(`sealane: this run left out ${what}, whose commit the node has not noted. ${advice}`);
}

/** The user of an embedded ledger has never heard of its member. */
function keyAdvice(dataDir: string): string {
  const name = "member0.encryption.private.pem";
  if (!existsSync(join(dataDir, name))) return `the backup is encrypted, and only your copy of ${name} opens it.`;
  const others = "Keep it in another safe place, with member0.private.pem and service.pem";
  return `the backup is encrypted, and only the key ${join(dataDir, name)} opens it. ${others}. Restore with --embedded.`;
}

function lackOf(startsAt: number): string {
  const what = `the backup lacks the entries 1 to ${startsAt - 1}, and the node has the last of them neither on its disk nor in the folders of archives.json`;
  return `${what}. The backup can be restored, but gives no proofs. A later run adds them once the node has them.`;
}

function lineOf({ written, writtenBytes, last }: NodeBackedUp): string {
  if (last === undefined) return "nothing to back up: this node has no committed entries yet";
  const files = written.length === 1 ? "1 new file" : `${written.length} new files`;
  const what = written.length === 0 ? "nothing new" : `${files}, ${(writtenBytes / 1024 ** 2).toFixed(1)} MiB`;
  return `backed up to ${formatTxId(last)}: ${what}`;
}
