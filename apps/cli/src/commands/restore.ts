/** `sealane restore`: recovers a service from a backup. */

import { readdir } from "node:fs/promises";
import type { RestorePlan } from "@sealane/ledger/backup";
import { isNumbered, NODE_FILES } from "@sealane/ledger/names/internal";
import type { RestoreService } from "@sealane/node";
import { errorCode, formatTxId, safeText, type TxId } from "@sealane/wire";
import { isStrayFile } from "@sealane/wire/internal";
import { type Command, Option } from "commander";
import { checkApp } from "../app.js";
import { checkChoosers, settingsIn } from "../boot/choosers.js";
import { CliError, usageError } from "../cli-error.js";
import type { Input } from "../inputs.js";
import type { Io } from "../io.js";
import { txId } from "../values.js";
import { inputOf } from "./node-checks.js";
import { addNodeOptions, type NodeFlags, runNode } from "./run-node.js";
import { serviceCertOption } from "./service-options.js";

const OF_A_NODE: readonly string[] = [NODE_FILES.node, NODE_FILES.keys, NODE_FILES.ledger, NODE_FILES.snapshots];

interface RestoreFlags extends NodeFlags {
  readonly serviceCert: Input;
  readonly secrets?: string;
  readonly to?: TxId;
  readonly dryRun?: boolean;
  /** The older name of `dryRun`. */
  readonly preview?: boolean;
  readonly embedded?: boolean;
}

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
    .option("--embedded", "make a folder for `open`: the command opens no port, and ends when it is done")
    .option("--dry-run", "only check the backup, and say what will be lost")
    .addOption(new Option("--preview", "the older name of --dry-run").hideHelp())
    .addHelpText(
      "after",
      "\nExample:\n  $ sealane restore /mnt/backup --data-dir ./restored --secrets secrets.json --service-cert service.pem",
    )
    .action((place: string, flags: RestoreFlags) => restoreNode(io, place, flags));
}

export async function restoreNode(io: Io, place: string, flags: RestoreFlags): Promise<void> {
  await checkChoosers(settingsIn(flags));
  const { serviceCert, secrets, to, dryRun, preview, json } = flags;
  if (secrets === undefined && flags.attestation === undefined)
    throw usageError('--secrets <file> is missing. Run "sealane restore --help" for an example');
  if (flags.embedded === true && (flags.attestation ?? flags.api ?? flags.node) !== undefined)
    throw usageError("--embedded opens no port and has no attestation. Leave those flags out");
  const { prepareRestore } = await import("@sealane/operate");
  const { readServicePem } = await import("../inputs.js");
  const { readLedgerSecrets } = await import("../ledger/secrets.js");
  const serviceCertificate = await readServicePem(inputOf(flags, serviceCert));
  const ledgerSecrets = (await readLedgerSecrets(secrets))?.list() ?? [];
  const service = await prepareRestore({ from: place, upTo: to, serviceCertificate, ledgerSecrets });
  if (dryRun === true || preview === true) {
    await verifyBackup(service, flags.dataDir);
    // A folder keeps the application of its backup.
    if (flags.embedded !== true)
      await checkApp(flags.app, { files: service.backup, last: service.plan.last.seqno, keys: ledgerSecrets });
  }
  // The place may be the directory of a node.
  const { knownLoss, unknownLoss } = await import("../ledger/recovery-plan.js");
  const lost =
    flags.attestation === undefined
      ? [...(await unknownLoss(place)), ...(await knownLoss(place, service.plan.backedUp))]
      : [];
  for (const line of [...lines(service.plan, to), ...lost]) {
    // With --json, stdout has only the line that describes the node.
    if (json === true) io.warnLine(`sealane: ${line}`);
    else await io.printLine(line);
  }
  if (dryRun === true) await requireUnused(flags);
  if (dryRun === true || preview === true) return;
  if (flags.embedded !== true) return runNode(io, flags, async () => service);
  await (await import("../folder.js")).restoreFolder(flags.dataDir, service);
  const done = `${flags.dataDir} is ready for \`open\`. Auditors need its new service.pem. Put the keys member0.* back into it`;
  await io.printLine(json === true ? JSON.stringify({ dataDir: flags.dataDir }) : done);
}

/** @throws {LedgerError} what the restore itself would find wrong with the backup. */
async function verifyBackup({ backup, plan, serviceCertificate, ledgerSecrets }: RestoreService, dataDir: string) {
  const { LedgerSecrets } = await import("@sealane/ledger");
  const { restoreLedger } = await import("@sealane/ledger/backup");
  const { backupDirectory } = await import("@sealane/ledger/files");
  const { nativeSuite: suite } = await import("../inputs.js");
  const secrets = new LedgerSecrets(ledgerSecrets);
  await restoreLedger(backup, backupDirectory(dataDir), plan, { suite, serviceCertificate, secrets, dryRun: true });
}

/** Only a restore itself can tell whether files in its target are those of an interrupted one. */
async function requireUnused({ dataDir, embedded }: RestoreFlags): Promise<void> {
  const names = await readdir(dataDir).catch((error: unknown) => {
    if (errorCode(error) !== "ENOENT") throw error;
    return [];
  });
  const isOfLedger = (name: string): boolean => OF_A_NODE.includes(name) || isNumbered(name, "checkpoint", "chunk");
  const used = names.find((name) => (embedded === true ? !isStrayFile(name) : isOfLedger(name)));
  if (used === undefined) return;
  const what = `${dataDir} already has ${safeText(used)}, so the restore may refuse it`;
  throw new CliError(`${what}. Choose a new --data-dir, unless you repeat an interrupted restore`);
}

function lines({ last, backedUp, keeps, startsAt, damage }: RestorePlan, to: TxId | undefined): string[] {
  const count = backedUp.seqno - last.seqno;
  const what = count === 1 ? "1 entry" : `${count} entries`;
  return [
    `the service will have everything up to ${formatTxId(last)}`,
    ...(count === 0 ? [] : [`lost: ${what} of the backup, up to ${formatTxId(backedUp)}`]),
    ...(damage === undefined ? [] : [`lost: what cannot be read after ${formatTxId(backedUp)} (${damage})`]),
    ...(keeps === undefined || to === undefined
      ? []
      : [`lost too: ${formatTxId(to)}, because a ledger ends with a signature. "--to ${formatTxId(keeps)}" keeps it`]),
    ...(startsAt === undefined
      ? []
      : [
          `missing: the entries 1 to ${startsAt - 1}. Their values stay, but have no history and no proofs without --archive`,
        ]),
    "lost: everything that was written after the last backup",
    `back again: every user and member that was removed after ${formatTxId(last)}. Remove them once more`,
  ];
}
