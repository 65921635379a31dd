/** `sealane get`: reads one record, as it is or as it was. */
import type { Subject } from "@sealane/client";
import { safeText } from "@sealane/wire";
import { writeJson } from "@sealane/wire/api";
import type { Command } from "commander";
import { CliError, usageError } from "../cli-error.js";
import { formText } from "../history/change-line.js";
import type { Io } from "../io.js";
import { askLedgerTime, warnOfLedgerTime } from "../ledger-time.js";
import { momentText } from "../times.js";
import { addCommand } from "./command.js";
import { withRecords } from "./records.js";
import { addUserOptions, withService } from "./service-options.js";
import {
  addSubject,
  atOption,
  explainFuture,
  mapOption,
  type SubjectFlags,
  subjectOf,
  subjectText,
  withProofs,
} from "./subject.js";

interface GetOptions extends SubjectFlags {
  readonly at?: Date | string;
  readonly serializable?: boolean;
}

export function addGet(program: Command, io: Io): void {
  const command = addCommand(program, "get", {
    summary: "read a record",
    description: "Read one record and print its value as JSON.",
    example: ["get ship-1 --service-cert service.pem", "get ship-1 --at 2025-12-31 --service-cert service.pem"],
  });
  addSubject(command)
    .addOption(mapOption())
    .addOption(atOption("read the value that it had then").conflicts("serializable"))
    .option("--serializable", "read from one node, even without a quorum; the value may be outdated")
    .option("--json", "print key, value and transaction id as one JSON line");
  addUserOptions(command).action(async (key: string | undefined, options: GetOptions) => {
    const subject = subjectOf(key, options);
    // With a wrong time, the value of a moment is not what the user expects.
    if (options.at instanceof Date) warnOfLedgerTime(io, (await withService(options, askLedgerTime))?.aheadMs);
    const record = await (options.at === undefined ? current(subject, options) : past(subject, options.at, options));
    await io.printLine(safeText(writeJson(options.json === true ? record : record.value)));
    const form = "stored" in record || "before" in record ? formText(record) : undefined;
    if (form !== undefined && options.json !== true) io.warnLine(`sealane: this value is ${form}.`);
    if (options.at instanceof Date && options.json !== true && io.stderrIsTerminal)
      io.warnLine(`at ${momentText(options.at)}, written in ${record.txId}`);
  });
}

function current(subject: Subject, options: GetOptions) {
  if (options.map !== undefined) return newest(subject, options);
  if (typeof subject !== "string")
    throw usageError("--endpoint needs --at. `sealane proof get` also shows the current value");
  const consistency = options.serializable === true ? "serializable" : "linearizable";
  return withRecords(options, (client) => client.get(subject, { consistency }));
}

function newest(subject: Subject, options: GetOptions) {
  const consistency = options.serializable === true ? "serializable" : "linearizable";
  return withProofs(options, async (proofs) => {
    const { decodedChange } = await import("../history/stored-change.js");
    const { value: change } = await proofs.history(subject, { newestFirst: true, pageSize: 1, consistency }).next();
    if (change !== undefined && "value" in change) return decodedChange(change);
    throw new CliError(`${subjectText(subject)} has no value`);
  });
}

async function past(subject: Subject, at: Date | string, options: GetOptions) {
  let why = "";
  const onMigration = (name: string): void => {
    why = `. The migration ${JSON.stringify(name)} came later, so the value may have had another key or map`;
  };
  const found = await withProofs(options, (proofs) => proofs.at(subject, at, { onMigration })).catch(explainFuture(at));
  const { decodedChange } = await import("../history/stored-change.js");
  const change = found && options.map !== undefined ? decodedChange(found) : found;
  if (change !== undefined && "value" in change)
    return { ...(typeof subject === "string" && { key: subject }), ...change, at };
  if (change !== undefined) why = `. Transaction ${change.txId} had removed it`;
  throw new CliError(`${subjectText(subject)} had no value at ${momentText(at)}${why}`);
}
