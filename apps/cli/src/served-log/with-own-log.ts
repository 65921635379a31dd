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
  const hasOtherLog = flags.ledger !== undefined || command.getOptionValueSource("checkpoints") === "cli";
  const { userApiKey, serviceCert, userToken, clientCert, memberKey, signWith, memberPass } = flags;
  // The work connects again, and must not ask for a passphrase or a PIN twice.
  const hasOtherProof = (userToken ?? clientCert ?? memberKey ?? signWith ?? memberPass) !== undefined;
  if (userApiKey === undefined || hasOtherProof || hasOtherLog) return work(recordFlagsOf(command, io));
  const { readOnce } = await import("../inputs.js");
  command.setOptionValue("userApiKey", readOnce(userApiKey)).setOptionValue("serviceCert", readOnce(serviceCert));
  const { servedLog } = await import("@sealane/client/report/internal");
  await withService(flags, async (client) => work(recordFlagsOf(command, io, await servedLog(client, {}))));
}
