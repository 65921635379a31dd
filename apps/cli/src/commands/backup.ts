/** `sealane backup`: copies what is new in a node's ledger to a backup. */
import { existsSync } from "node:fs";
import { join, resolve, sep } from "node:path";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import type { NodeBackedUp } from "@sealane/operate";
import { formatTxId, safeText } from "@sealane/wire";
import { type Command, Option } from "commander";
import { CliError, usageError } from "../cli-error.js";
import type { Io } from "../io.js";
import { everyOption, Repeats, repeatEvery } from "../repeats.js";
import { sentenceOf } from "../sentence.js";
import { wholeNumber } from "../values.js";
import { addCommand } from "./command.js";
import { serviceCertOption } from "./service-options.js";

interface BackupFlags {
  readonly dataDir: string;
  readonly serviceCert?: string;
  readonly every?: number;
  readonly keepSnapshots?: number;
  readonly dryRun?: boolean;
  readonly json?: boolean;
}

export function addBackup(program: Command, io: Io): void {
  addCommand(program, "backup", {
    summary: "copy a node's ledger to a safe place",
    description:
      "Copy all committed entries and the snapshots of a node to a directory, and verify them there. Later runs copy only what is new. The " +
      "node may run meanwhile. The backup holds no keys: what is encrypted stays so. Back up any node, or several of them to the same place. " +
      "A node that is off or cut off does not hear of new commits, so choose one that runs.\n\n" +
      "If confirmed writes may be missing, the command copies what it can, and fails. With --every, it reports each problem and " +
      "continues, and its last run decides the exit code.",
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
    .addOption(new Option("--dry-run", "say what would be copied and removed, and change nothing").conflicts("every"))
    .option("--json", "print the result as one JSON line")
    .action(async (place: string, flags: BackupFlags) => {
      const { dataDir, serviceCert, keepSnapshots: snapshotsKept, every, dryRun } = flags;
      const { backUpNode } = await import("@sealane/operate");
      const { openStore } = await import("@sealane/operate/store");
      const { readServicePem } = await import("../inputs.js");
      const serviceCertificate = serviceCert === undefined ? undefined : () => readServicePem(serviceCert);
      const isEmbedded =
        (await (await import("@sealane/node/embedded")).readFolder(dataDir))?.embeddedApp !== undefined;
      if (isEmbedded && `${resolve(place)}${sep}`.startsWith(`${resolve(dataDir, "log")}${sep}`))
        throw usageError(`${join(dataDir, "log")} may be published, so keep no backup in it`);
      const options = { dataDir, to: await openStore(place), serviceCertificate, snapshotsKept, dryRun };
      // Each run of `--every` would repeat the same sentences.
      let said = new Map<string, Repeats>();
      const warn = (sentences: readonly string[]): void => {
        said = new Map(sentences.map((sentence) => [sentence, said.get(sentence) ?? new Repeats(io)]));
        for (const [sentence, repeats] of said) repeats.warn(sentenceOf(new CliError(sentence)));
      };
      let problem: string | undefined;
      const { ensureRecoveryFile, folderKeyProblem } = await import("@sealane/operate/folder-backup/internal");
      const keyProblem = await folderKeyProblem(dataDir);
      const runOnce = async (): Promise<void> => {
        const logProblem = isEmbedded
          ? await (await import("../ledger/folder-log.js")).keepFolderLog(dataDir, dryRun)
          : undefined;
        const done = await backUpNode(options);
        const { startsAt, warnings = [] } = done;
        const problems = [...done.problems, logProblem ?? [], keyProblem ?? []].flat();
        await report(io, { ...done, ok: problems.length === 0, problems }, flags);
        const lack = startsAt === undefined ? [] : [lackOf(startsAt)];
        // A single run ends with its last problem.
        warn([...lack, ...warnings, ...(every === undefined ? problems.slice(0, -1) : problems)]);
        problem = problems.at(-1);
      };
      // Only the first run ends the command if it fails. The last one decides its exit code.
      await runOnce();
      if (isEmbedded && keyProblem === undefined) {
        // A backup needs no right to write into the folder.
        const advice = dryRun ? keyAdvice(dataDir) : await ensureRecoveryFile(dataDir).catch(() => keyAdvice(dataDir));
        if (advice !== undefined) io.warnLine(`sealane: ${safeText(advice)}.`);
      }
      if (every !== undefined) await repeatEvery(io, every, runOnce);
      if (problem !== undefined) throw new CliError(problem);
    });
}

async function report(io: Io, done: NodeBackedUp, { json, dryRun = false }: BackupFlags): Promise<void> {
  const { last, removed = [], spared } = done;
  if (json === true) {
    const result = { ...done, last: last === undefined ? null : formatTxId(last), ...(dryRun && { dryRun }) };
    return void (await io.printLine(JSON.stringify(result)));
  }
  const lines = [
    lineOf(done, dryRun),
    ...removed.map((name) => `${dryRun ? "would remove" : "removed"} ${name}`),
    ...(spared === undefined ? [] : [`${spared} stays, because it replaces the entries that the backup lacks`]),
  ];
  for (const line of lines) await io.printLine(line);
}

/** The user of an embedded ledger has never heard of its member. */
function keyAdvice(dataDir: string): string | undefined {
  const name = NODE_FILES.memberEncryptionKey;
  if (existsSync(join(dataDir, NODE_FILES.recoveryKey))) return undefined;
  if (!existsSync(join(dataDir, name))) return `the backup is encrypted, and only your copy of ${name} opens it`;
  const others = "Keep it in another safe place, with member0.private.pem and service.pem";
  return `the backup is encrypted, and only the key ${join(dataDir, name)} opens it. ${others}`;
}

function lackOf(startsAt: number): string {
  const what = `the backup lacks the entries 1 to ${startsAt - 1}, and the node has the last of them neither on its disk nor in the folders of archives.json`;
  return `${what}. The backup can be restored, but gives no proofs. A later run adds them once the node has them.`;
}

function lineOf({ ok, written, writtenBytes, last, startsAt }: NodeBackedUp, dryRun: boolean): string {
  if (last === undefined)
    return ok ? "nothing to back up: this node has no committed entries yet" : "incomplete: nothing was backed up";
  const files = written.length === 1 ? "1 new file" : `${written.length} new files`;
  const what = written.length === 0 ? "nothing new" : `${files}, ${(writtenBytes / 1024 ** 2).toFixed(1)} MiB`;
  const range = `${startsAt === undefined ? "" : `from entry ${startsAt} `}to ${formatTxId(last)}`;
  if (!ok) return `incomplete: the backup ${dryRun ? "would go" : "goes"} ${range}: ${what}`;
  return `${dryRun ? "would back up" : "backed up"} ${range}: ${what}`;
}
