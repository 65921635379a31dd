/** Moves old chunks to another directory. */
import { LedgerError } from "@sealane/ledger";
import { type Archived, archiveBelow, missingFromArchives } from "@sealane/ledger/files";
import { chunkNamed } from "@sealane/ledger/names/internal";
import { openLedgerFiles } from "@sealane/operate/store";
import { safeText, seqno } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import { nativeSuite, readServicePem } from "../inputs.js";
import type { Io } from "../io.js";
import { readLedgerSecrets } from "./secrets.js";

export interface ArchiveFlags {
  readonly below?: number;
  readonly dryRun?: boolean;
  readonly secrets?: string;
  readonly serviceCert?: string;
}

/** @throws {CliError} when no snapshot replaces the old chunks, or when one of them is damaged. */
export async function archive(
  io: Io,
  directory: string,
  target: string,
  { below, dryRun = false, secrets, serviceCert }: ArchiveFlags,
): Promise<void> {
  const { ledger, directories } = await openLedgerFiles(directory);
  const { ledger: chunks, snapshots } = directories;
  if (chunks === undefined || snapshots === undefined)
    throw new CliError(`"${directory}" has no snapshots, so the node still needs all of its ledger files`);
  const firsts = (await ledger.files()).flatMap(({ name }) => chunkNamed(name)?.first ?? []);
  const first = firsts.reduce((a, b) => Math.min(a, b));
  const missing = await missingFromArchives(chunks, first);
  if (missing !== undefined) {
    const what = `the node's archives (${missing.folders.join(", ")}) lack the entries ${missing.from} to ${first - 1}`;
    const how = "Check that their disk is mounted. If they are gone for good, take their paths out of archives.json";
    throw new CliError(`${safeText(what)}, so nothing was archived. ${how}`);
  }
  const keys = await readLedgerSecrets(secrets);
  const done = await archiveBelow(chunks, target, {
    suite: nativeSuite,
    snapshots,
    dryRun,
    ...(below !== undefined && { below: seqno(below) }),
    ...(keys && { secrets: keys }),
    ...(serviceCert !== undefined && { serviceCertificate: await readServicePem(serviceCert) }),
  }).catch((cause: unknown) => {
    if (!(cause instanceof LedgerError)) throw cause;
    if (cause.code !== "storage-failed" || dryRun)
      throw new CliError(`nothing was archived: ${cause.message}`, { cause });
    const advice = "Some files may have moved, and none is lost. Run the command again";
    throw new CliError(`the archive is not finished: ${cause.message}. ${advice}`, { cause });
  });
  for (const line of lines(done, target, dryRun)) if (!(await io.printLine(line))) break;
  if (done.damage === undefined) return;
  const advice = "Run `sealane ledger repair`, which also checks the older files";
  throw new CliError(`the files ${dryRun ? "would move" : "have moved"}, but ${done.damage}. ${advice}`);
}

function lines({ moved, firstSeqno, snapshot }: Archived, target: string, dryRun: boolean): string[] {
  return [
    ...moved.map((name) => `${dryRun ? "would move" : "moved"} ${name} to ${target}`),
    moved.length === 0
      ? `nothing to move: the node still needs all files since ${snapshot.name}`
      : `the ledger ${dryRun ? "would start" : "now starts"} with entry ${firstSeqno}, and the node starts from ${snapshot.name} or a newer snapshot`,
  ];
}
