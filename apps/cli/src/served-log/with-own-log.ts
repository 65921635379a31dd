/** Gives the files of `sealane proof` the time stamps and witnesses of a log's nodes. */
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
  const hasOtherLog =
    (flags.ledger ?? flags.dataDir) !== undefined || command.getOptionValueSource("checkpoints") === "cli";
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
