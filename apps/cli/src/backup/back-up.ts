/** Brings a backup up to date, once or again and again. */
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { type BackedUp, type BackupPlace, backUp } from "@sealane/ledger/backup";
import { backupSource, holdsNode, noteBackup } from "@sealane/node";
import { formatTxId } from "@sealane/wire";
import { CliError, errorCode } from "../cli-error.js";
import { nativeSuite, readCertificate } from "../inputs.js";
import type { Io } from "../io.js";
import { openPlace } from "./place.js";
import { repeatEvery } from "./repeats.js";

/**
 * A node writes a new service certificate up to a second before it notes the entries that are
 * committed under it. Until then they look like those of another service.
 */
const NOTED_MS_MAX = 2_000;

export interface BackupFlags {
  readonly dataDir: string;
  readonly serviceCert?: string;
  readonly every?: number;
  readonly keepSnapshots?: number;
  readonly json?: boolean;
}

/**
 * @throws {CliError} when the first run fails. Later ones are only reported, because the next one
 * may succeed.
 */
export async function backup(io: Io, target: string, flags: BackupFlags): Promise<void> {
  const { every } = flags;
  if (await holdsNode(target)) throw new CliError(`"${target}" holds a node. Choose another place for the backup`);
  const place = await openPlace(target);
  await runOnce(io, place, flags);
  if (every !== undefined) await repeatEvery(io, every, () => runOnce(io, place, flags));
}

async function runOnce(io: Io, place: BackupPlace, flags: BackupFlags): Promise<void> {
  const { dataDir, serviceCert = join(dataDir, "service.pem"), keepSnapshots, json } = flags;
  let leftOut: string | undefined;
  const source = backupSource(dataDir, (first, last) => {
    leftOut = first === last ? `entry ${first}` : `the entries ${first} to ${last}`;
  });
  const done = await withCertificate(serviceCert, (serviceCertificate) =>
    backUp(source, place, {
      suite: nativeSuite,
      serviceCertificate,
      ...(keepSnapshots !== undefined && { snapshotsKept: keepSnapshots }),
    }),
  );
  await noteBackup(dataDir);
  await io.printLine(json === true ? JSON.stringify(jsonOf(done)) : lineOf(done));
  if (leftOut === undefined) return;
  const advice = "Back up again when the node is running and has a quorum.";
  io.warnLine(`sealane: this run left out ${leftOut}, whose commit the node has not noted. ${advice}`);
}

/** Runs work on a node's ledger with the service certificate (PEM) that the file has now. */
export function withCertificate<T>(path: string, work: (pem: string) => Promise<T>): Promise<T> {
  // Read it each time, because the node writes a new one when the service changes its key.
  const attempt = async () => work((await readCertificate(nativeSuite, path, "the service certificate")).pem);
  return attempt().catch(async (error: unknown) => {
    if (errorCode(error) !== "other-service") throw error;
    await delay(NOTED_MS_MAX);
    return attempt();
  });
}

function jsonOf({ written, writtenBytes, last }: BackedUp): object {
  return { written, writtenBytes, last: last === undefined ? null : formatTxId(last) };
}

function lineOf({ written, writtenBytes, last }: BackedUp): string {
  if (last === undefined) return "nothing to back up: this node has no committed entries yet";
  const files = written.length === 1 ? "1 new file" : `${written.length} new files`;
  const what = written.length === 0 ? "nothing new" : `${files}, ${(writtenBytes / 1024 ** 2).toFixed(1)} MiB`;
  return `backed up to ${formatTxId(last)}: ${what}`;
}
