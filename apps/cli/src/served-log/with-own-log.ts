/** Gives the files of `sealane proof` the time stamps and witnesses of a log's nodes. */
import { join } from "node:path";
import type { Command } from "commander";
import { withService } from "../commands/service-options.js";
import type { SubjectFlags } from "../commands/subject.js";
import type { Io } from "../io.js";
import { type RecordFlags, recordFlagsOf } from "../proof/record-options.js";

/**
 * Runs work with the flags of a command. A command with an API key first asks its service for such
 * a log, and keeps that connection for the log's files.
 */
export async function withRecordFlags(
  command: Command,
  io: Io,
  work: (more: RecordFlags) => Promise<void>,
): Promise<void> {
  const flags = command.opts<SubjectFlags & { readonly ledger?: string }>();
  const hasOtherLog = flags.ledger !== undefined || command.getOptionValueSource("checkpoints") === "cli";
  // The directory of a running node has become its address by now, so this one is a folder.
  if (flags.dataDir !== undefined && !hasOtherLog) return work(await folderFlagsOf(command, io, flags.dataDir));
  if (flags.userApiKey === undefined || hasOtherLog) return work(recordFlagsOf(command, io));
  const { readOnce } = await import("../inputs.js");
  const [userApiKey, serviceCert] = [readOnce(flags.userApiKey), readOnce(flags.serviceCert)];
  command.setOptionValue("userApiKey", userApiKey).setOptionValue("serviceCert", serviceCert);
  const { servedLog } = await import("@sealane/client/report/internal");
  // The key is enough. Another proof might ask for its PIN a second time.
  const { url, timeout, demand } = flags;
  await withService({ ...(url && { url }), timeout, demand, serviceCert, userApiKey }, async (client) =>
    work(recordFlagsOf(command, io, await servedLog(client, {}))),
  );
}

/**
 * A served log is a folder again after `open` or a restore. No node then gets time stamps for it,
 * but its auditors still expect them if the service was set up with an authority.
 */
async function folderFlagsOf(command: Command, io: Io, dataDir: string): Promise<RecordFlags> {
  const usual = recordFlagsOf(command, io);
  const { notedSettings } = await import("@sealane/operate/in-folder/internal");
  if ((await notedSettings(dataDir, "served")) === undefined) return usual;
  const { readOnce } = await import("../inputs.js");
  const flags = command.opts<SubjectFlags>();
  const serviceCert = readOnce(flags.serviceCert);
  command.setOptionValue("serviceCert", serviceCert);
  const { servedLog } = await import("@sealane/client/report/internal");
  const own = await withService({ dataDir, timeout: flags.timeout, serviceCert }, (client) => servedLog(client, {}));
  if (own?.hasAuthorities !== true) return usual;
  const log = { policy: undefined, checkpoints: join(dataDir, "log"), waitMs: 0 };
  return { ...usual, witnesses: { ...log, ...usual.witnesses, serviceCert, needsStamp: true } };
}
