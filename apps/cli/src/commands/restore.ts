/** `sealane restore`: recovers a service from a backup. */

import { readdir } from "node:fs/promises";
import { join, resolve, sep } from "node:path";
import type { RestorePlan } from "@sealane/ledger/backup";
import { isNumbered, NODE_FILES } from "@sealane/ledger/names/internal";
import type { RestoreService } from "@sealane/node";
import { errorCode, formatTxId, safeText, type TxId } from "@sealane/wire";
import { isStrayFile } from "@sealane/wire/internal";
import { type Command, Option } from "commander";
import { ACCESS_TEXTS } from "../access-texts.js";
import { checkApp, LOG_APP } from "../app.js";
import { checkChoosers, settingsIn } from "../boot/choosers.js";
import { CliError, usageError } from "../cli-error.js";
import type { Input } from "../inputs.js";
import type { Io } from "../io.js";
import { txId, wholeNumber } from "../values.js";
import { hasKeeperFlags } from "./keeper-flags.js";
import { inputOf } from "./node-checks.js";
import { addNodeOptions } from "./node-options.js";
import { type NodeFlags, runNode } from "./run-node.js";
import { serviceCertOption } from "./service-options.js";

const OF_A_NODE: readonly string[] = [NODE_FILES.node, NODE_FILES.keys, NODE_FILES.ledger, NODE_FILES.snapshots];

interface RestoreFlags extends NodeFlags {
  readonly serviceCert?: Input;
  readonly key?: readonly string[];
  readonly secrets?: string;
  readonly to?: TxId;
  readonly startsAt?: number;
  readonly dryRun?: boolean;
  /** The older name of `dryRun`. */
  readonly preview?: boolean;
  readonly embedded?: boolean;
}

export function addRestore(program: Command, io: Io): void {
  const command = program
    .command("restore")
    .summary("get a folder or a service back from its backup")
    .description(
      "With the recovery file of a folder, make that folder again and end. With the keys of members, start a new node as the only one of its " +
        "service, and run until you stop it. The command first says what will be lost. The ledger gets a new service.pem, which auditors, " +
        "clients and new nodes need. Users and members who were removed after the backup come back.\n\n" +
        "With --api, the command also starts the node of a folder. If the backup ends before the folder was served, it then needs " +
        "--app sealane/log, or --public to let everybody in. Without --service-cert or a recovery file, only the backup says whose it " +
        "is, so compare the fingerprint that the command prints.\n\n" +
        "If the backup is damaged, the command fails, and names the --to that accepts the loss. You can repeat an interrupted restore. " +
        "If it had almost finished, restore into a new directory.",
    )
    .argument(
      "<place>",
      "the directory or s3://BUCKET/PREFIX with the backup, or the directory of a node that has lost its keys",
    );
  addNodeOptions(command)
    .option(
      "--key <file>",
      "recovery-key.pem of a folder, or a member's private encryption key; repeat it for more members",
      (path: string, before: readonly string[] = []) => [...before, path],
    )
    .addOption(
      serviceCertOption("the certificate that the service had when it was backed up last; a recovery file has its own"),
    )
    .addOption(
      new Option("--secrets <file>", "in place of --key: the secrets from `sealane ledger recover-secrets`").conflicts(
        "key",
      ),
    )
    .option(
      "--to <tx>",
      "keep nothing that is later than this transaction; back the result up to a new place (default: keep everything)",
      txId,
    )
    .option("--embedded", "make a folder for `open`, also without a recovery file")
    .option("--dry-run", "only check the backup, and say what will be lost; this fails if the backup lacks entries")
    .option(
      "--starts-at <seqno>",
      "with --dry-run: accept a backup that lacks the entries before this one",
      wholeNumber(1, Number.MAX_SAFE_INTEGER),
    )
    .addOption(new Option("--preview", "the older name of --dry-run").hideHelp())
    .addHelpText("after", "\nExample:\n  $ sealane restore /mnt/backup --key recovery-key.pem --data-dir ledger")
    .action((place: string, flags: RestoreFlags) => restoreNode(io, place, flags));
  // A dry run needs none.
  command.options.find(({ long }) => long === "--data-dir")?.makeOptionMandatory(false);
}

export async function restoreNode(io: Io, place: string, flags: RestoreFlags): Promise<void> {
  await checkChoosers(settingsIn(flags));
  const { secrets, key = [], to, dryRun, preview, json } = flags;
  if (secrets === undefined && key.length === 0 && flags.attestation === undefined)
    throw usageError('--key <file> is missing. Run "sealane restore --help" for an example');
  if (key.length > 0 && flags.attestation !== undefined)
    throw usageError("with --attestation, members give their shares to the node. Leave --key out");
  const hasTarget = flags.dataDir !== undefined;
  if (!hasTarget && dryRun !== true && preview !== true)
    throw usageError('--data-dir <dir> is missing. Run "sealane restore --help" for an example');
  if (flags.startsAt !== undefined && dryRun !== true && preview !== true)
    throw usageError("--starts-at needs --dry-run");
  if (hasTarget && `${resolve(flags.dataDir)}${sep}`.startsWith(`${resolve(place)}${sep}`) && key.length > 0)
    throw usageError("--data-dir lies in the backup, which would then have the keys that open it. Choose another one");
  const hasPorts = (flags.attestation ?? flags.api ?? flags.node) !== undefined;
  if (flags.embedded === true && hasPorts)
    throw usageError("--embedded opens no port and has no attestation. Leave those flags out");
  const { parts, services, ...opening } = await openingOf(io, place, flags);
  const { ledgerSecrets, serviceCertificate, earlierCertificate } = opening;
  // A folder may have grown into a service since it made its recovery file.
  const isFolder = flags.embedded === true || (parts !== undefined && !hasPorts);
  if (isFolder && flags.public === true)
    throw usageError("this restore makes a folder, which has no ports. Give --public to `sealane start`, or add --api");
  if (isFolder && hasKeeperFlags(flags))
    throw usageError(
      "this restore makes a folder. Give --timestamp-url, --witnesses, --log-origin and --backup-to to `sealane start`",
    );
  const { prepareRestore } = await import("@sealane/operate");
  const prepared = await prepareRestore({ from: place, upTo: to, serviceCertificate, ledgerSecrets });
  const service = { ...prepared, earlierCertificate };
  const access: string[] = [];
  if (dryRun === true || preview === true) {
    await verifyBackup(service);
    // A folder keeps the application of its backup.
    if (!isFolder && (await checkRestoredApp(flags, service)))
      access.push(`the service will be ${ACCESS_TEXTS.public}`);
  }
  // The place may be the directory of a node.
  const { knownLoss, unknownLoss } = await import("../ledger/recovery-plan.js");
  const later = flags.attestation === undefined ? await knownLoss(place, service.plan.backedUp) : [];
  const lost = flags.attestation === undefined ? [...(await unknownLoss(place)), ...later] : [];
  for (const line of [...lines(service.plan, to, isFolder), ...lost, ...access]) {
    // With --json, stdout has only the line that describes the node.
    if (json === true) io.warnLine(`sealane: ${line}`);
    else await io.printLine(line);
  }
  if (dryRun === true && hasTarget) await requireUnused(flags.dataDir, isFolder);
  if (dryRun === true || preview === true) return requireWhole(service.plan, later.length > 0, flags);
  if (!isFolder) return runNode(io, flags, async () => service);
  const { CERTIFICATES_FILE, restoreFolder } = await import("../ledger/restore-folder.js");
  const wasServed = await restoreFolder(flags.dataDir, service, parts, services);
  const hasLater = service.plan.last.seqno < service.plan.backedUp.seqno || (to !== undefined && service.plan.damage);
  const done = [
    `${flags.dataDir} is ready for \`${wasServed ? `sealane start --app ${LOG_APP}` : "open"}\`${hasLater ? ". Its old backup has later entries, so give it a new place for backups" : ""}`,
    `give your auditors ${join(flags.dataDir, CERTIFICATES_FILE)}. It checks the reports from before and after the restore`,
    ...(parts === undefined
      ? ["put the keys member0.* back into the folder, so that it can make its recovery file"]
      : []),
  ];
  for (const line of json === true ? [JSON.stringify({ dataDir: flags.dataDir })] : done) await io.printLine(line);
}

/** A dry run refuses what the node would refuse. @returns whether the service would be public. */
async function checkRestoredApp(
  { app, public: isPublic = false }: RestoreFlags,
  service: RestoreService,
): Promise<boolean> {
  const { wasClosedLater } = await import("@sealane/node/embedded/internal");
  const isLog = app === undefined && !isPublic && (await wasClosedLater(service));
  const { backup: files, plan, ledgerSecrets: keys } = service;
  return checkApp(isLog ? LOG_APP : app, { files, last: plan.last.seqno, keys, isPublic });
}

/** Finds the secrets that open the backup, and the certificate that says whose it must be. */
async function openingOf(io: Io, place: string, flags: RestoreFlags) {
  const { serviceCert, secrets, key = [] } = flags;
  const { idOf, readServicePem } = await import("../inputs.js");
  const given = serviceCert === undefined ? undefined : await readServicePem(inputOf(flags, serviceCert));
  if (key.length === 0) {
    if (given === undefined) throw usageError("required option '--service-cert <file>' not specified");
    const ledgerSecrets = (await (await import("../ledger/secrets.js")).readLedgerSecrets(secrets))?.list() ?? [];
    return {
      ledgerSecrets,
      serviceCertificate: given,
      earlierCertificate: undefined,
      parts: undefined,
      services: [given],
    };
  }
  const { readRecoveryParts } = await import("../ledger/recovery-parts.js");
  const [parts] = (await Promise.all(key.map(readRecoveryParts))).filter((each) => each !== undefined);
  const { secrets: ledgerSecrets, services } = await (await import("../ledger/recover-secrets.js")).openWithKeys(
    io,
    place,
    key,
    "--key",
  );
  const serviceCertificate = given ?? services.at(-1) ?? parts?.certificate ?? "";
  // Anyone who can write to the place can make a ledger that the members' keys open.
  if (given === undefined && parts === undefined) {
    const what = `only the backup says whose it is. Its service has the fingerprint ${idOf(serviceCertificate)}`;
    io.warnLine(`sealane: ${what}. Compare that, or add --service-cert.`);
  }
  const earlierCertificate = given === undefined ? parts?.certificate : undefined;
  return { ledgerSecrets, serviceCertificate, earlierCertificate, parts, services };
}

/** @throws {LedgerError} what the restore itself would find wrong with the backup. */
async function verifyBackup({ backup, plan, type: _, ledgerSecrets, ...certificates }: RestoreService) {
  const { LedgerSecrets } = await import("@sealane/ledger");
  const { restoreLedger } = await import("@sealane/ledger/backup");
  const { backupDirectory } = await import("@sealane/ledger/files");
  const { nativeSuite: suite } = await import("../inputs.js");
  const secrets = new LedgerSecrets(ledgerSecrets);
  await restoreLedger(backup, backupDirectory("unused"), plan, { suite, ...certificates, secrets, dryRun: true });
}

/** @param lacksEnd - Whether the node in that directory has heard of later commits. */
function requireWhole({ startsAt = 1, last }: RestorePlan, lacksEnd: boolean, accepted: RestoreFlags): void {
  const advice = "Use another backup, or accept that with";
  if (startsAt > (accepted.startsAt ?? 1))
    throw new CliError(`the backup lacks the entries 1 to ${startsAt - 1}. ${advice} --starts-at ${startsAt}`);
  if (lacksEnd && accepted.to === undefined)
    throw new CliError(`the backup lacks committed entries at its end. ${advice} --to ${formatTxId(last)}`);
}

/** Only a restore itself can tell whether files in its target are those of an interrupted one. */
async function requireUnused(dataDir: string, isFolder: boolean): Promise<void> {
  const names = await readdir(dataDir).catch((error: unknown) => {
    if (errorCode(error) !== "ENOENT") throw error;
    return [];
  });
  const isOfLedger = (name: string): boolean => OF_A_NODE.includes(name) || isNumbered(name, "checkpoint", "chunk");
  const used = names.find((name) => (isFolder ? !isStrayFile(name) : isOfLedger(name)));
  if (used === undefined) return;
  const what = `the backup is good, but the restore may refuse ${dataDir}, which already has ${safeText(used)}`;
  throw new CliError(`${what}. Choose a new --data-dir, unless you repeat an interrupted restore`);
}

function lines(
  { last, backedUp, keeps, startsAt, damage }: RestorePlan,
  to: TxId | undefined,
  isFolder: boolean,
): string[] {
  const count = backedUp.seqno - last.seqno;
  const what = count === 1 ? "1 entry" : `${count} entries`;
  return [
    `the ${isFolder ? "folder" : "service"} will have everything up to ${formatTxId(last)}`,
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
    "lost: anything that was written after the last backup",
    ...(isFolder
      ? []
      : [`back again: every user and member that was removed after ${formatTxId(last)}. Remove them once more`]),
  ];
}
