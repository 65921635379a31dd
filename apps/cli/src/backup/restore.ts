/** Says what a restored service will lack, and starts it. */
import { planRestore, type RestorePlan } from "@sealane/ledger/backup";
import { formatTxId, type TxId } from "@sealane/wire";
import { CliError, EXIT_USAGE } from "../cli-error.js";
import { type NodeFlags, runNode } from "../commands/run-node.js";
import { nativeSuite, readCertificate } from "../inputs.js";
import type { Io } from "../io.js";
import { readLedgerSecrets } from "../ledger/secrets.js";
import { openPlace } from "./place.js";

export interface RestoreFlags extends NodeFlags {
  readonly serviceCert: string;
  readonly secrets?: string;
  readonly to?: TxId;
  readonly preview?: boolean;
}

/** @throws {CliError} when an input cannot be read. */
export async function restore(io: Io, target: string, flags: RestoreFlags): Promise<void> {
  const { serviceCert, secrets, to, preview, json } = flags;
  if (secrets === undefined && flags.attestation === undefined) {
    const help = 'Run "sealane restore --help" for an example';
    throw new CliError(`--secrets <file> is missing. ${help}`, { exitCode: EXIT_USAGE });
  }
  const { pem } = await readCertificate(nativeSuite, serviceCert, "the service certificate");
  const ledgerSecrets = secrets === undefined ? [] : (await readLedgerSecrets(secrets)).list();
  const backup = await openPlace(target);
  const plan = await planRestore(backup, to);
  for (const line of lines(plan, to)) {
    // With --json, stdout has only the line that describes the node.
    if (json === true) io.warnLine(`sealane: ${line}`);
    else await io.printLine(line);
  }
  if (preview === true) return;
  await runNode(io, flags, async () => ({ type: "restore", backup, plan, serviceCertificate: pem, ledgerSecrets }));
}

function lines({ last, backedUp, keeps }: RestorePlan, to: TxId | undefined): string[] {
  const count = backedUp.seqno - last.seqno;
  const what = count === 1 ? "1 entry" : `${count} entries`;
  return [
    `the service will have everything up to ${formatTxId(last)}`,
    ...(count === 0 ? [] : [`lost: ${what} of the backup, up to ${formatTxId(backedUp)}`]),
    ...(keeps === undefined || to === undefined
      ? []
      : [`lost too: ${formatTxId(to)}, because a ledger ends with a signature. "--to ${formatTxId(keeps)}" keeps it`]),
    "lost: everything that was written after the last backup",
    `back again: every user and member that was removed after ${formatTxId(last)}. Remove them once more`,
  ];
}
