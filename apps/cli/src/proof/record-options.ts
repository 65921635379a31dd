/** The flags that ask for a proof of a higher level, or for its callers. */

import { existsSync } from "node:fs";
import { join } from "node:path";
import type { OwnLog } from "@sealane/client/report/internal";
import { isTimeZone } from "@sealane/verify/internal";
import { type Command, InvalidArgumentError, Option } from "commander";
import { usageError } from "../cli-error.js";
import { duration } from "../durations.js";
import { acceptedRecoveriesOf } from "../evidence/accepted-recoveries.js";
import type { Input } from "../inputs.js";
import type { Io } from "../io.js";

/** A publisher that runs every minute has several tries in this time. */
const WAIT_MS_DEFAULT = 300_000;
const WAIT_MS_MAX = 86_400_000;
const REPORT_TEXT_CHARS_MAX = 200;

export const CHECKPOINTS =
  "what `sealane checkpoint publish` writes, or its web address; the file gets its time stamps";

export interface WitnessFlags {
  /** Without it, the file gets only time stamps. */
  readonly policy: string | undefined;
  /** Where the log is published, or the log of the service's nodes. */
  readonly checkpoints: string | OwnLog;
  /** Nobody has asked for them, so a file without any is no failure. */
  readonly isOptional?: boolean;
  /** The folder was served with an authority, so a file fails without its last time stamp. */
  readonly needsStamp?: boolean;
  readonly waitMs: number;
  /** Whether the command waits for a time stamp. */
  readonly awaitsStamp?: boolean;
  readonly serviceCert: Input;
}

export interface RecordFlags {
  readonly record: boolean;
  readonly callers: boolean;
  readonly acceptedRecoveries?: readonly string[] | undefined;
  readonly witnesses: WitnessFlags | undefined;
}

/** Nothing signs the title and the issuer, and the report says so. */
export function addReportOptions(command: Command): Command {
  return command
    .option("--title <text>", "the title of the report, which is not signed", reportText)
    .option("--issuer <name>", "the organisation that issues the report, which is not signed", reportText)
    .option(
      "--time-zone <name>",
      "the zone in which the page shows times, such as Europe/Berlin; it moves no date",
      zone,
    );
}

function zone(name: string): string {
  if (isTimeZone(name)) return name;
  throw new InvalidArgumentError("Expected the name of a time zone, such as Europe/Berlin.");
}

function reportText(text: string): string {
  if (text.trim() !== "" && text.length <= REPORT_TEXT_CHARS_MAX) return text;
  throw new InvalidArgumentError(`Expected 1 to ${REPORT_TEXT_CHARS_MAX} characters.`);
}

export function addRecordOptions(
  command: Command,
  record = "have the service write into its ledger that nothing is missing",
): Command {
  return command
    .option("--record", record)
    .option(
      "--callers",
      "add the roles and credentials that each caller had at the time of the change; a file with a prefix gets none",
    )
    .option("--policy <file>", "record, wait for a quorum of these witnesses, and put their signatures into the file")
    .option("--checkpoints <place>", CHECKPOINTS)
    .addOption(
      waitOption(
        "give up waiting for witnesses after this time; typed without --policy: record, and wait for a time stamp",
      ).default(WAIT_MS_DEFAULT, "5m"),
    );
}

export function waitOption(what: string): Option {
  return new Option("--wait <duration>", what).argParser(duration(0, WAIT_MS_MAX));
}

/**
 * Only a typed `--policy` counts, because the environment may name one for other commands.
 * @param own - The log that the nodes of the service publish.
 * @throws {CliError} for flags that do not go together.
 */
export function recordFlagsOf(command: Command, io: Io, own?: OwnLog): RecordFlags {
  type Flags = Partial<WitnessFlags & RecordFlags> & { readonly wait: number; readonly serviceCert: Input };
  const { record = false, callers = false, policy, checkpoints, wait: waitMs, serviceCert } = command.opts<Flags>();
  const isTyped = (name: string): boolean => command.getOptionValueSource(name) === "cli";
  const acceptedRecoveries = acceptedRecoveriesOf(command, io);
  if (own !== undefined) {
    const typed = isTyped("policy") ? policy : undefined;
    // The command runs a round, so there is nothing to wait for.
    const witnesses = { policy: typed, checkpoints: own, waitMs: 0, serviceCert };
    // Time stamps and witnesses cover "no other change" only through an entry that says so.
    return { record: true, callers, acceptedRecoveries, witnesses };
  }
  if (policy === undefined || !isTyped("policy")) {
    const stamping = timestampFlagsOf(command);
    const awaitsStamp = isTyped("wait");
    if (awaitsStamp && stamping === undefined) {
      const hasPolicy = command.options.some(({ long }) => long === "--policy");
      throw usageError(`--wait needs ${hasPolicy ? "--policy or " : ""}--checkpoints on the command line`);
    }
    return {
      record: record || awaitsStamp,
      callers,
      acceptedRecoveries,
      witnesses: stamping && { ...stamping, waitMs, awaitsStamp },
    };
  }
  if (checkpoints === undefined) throw usageError("--policy needs --checkpoints, the place of the published log");
  return { record: true, callers, acceptedRecoveries, witnesses: { policy, checkpoints, waitMs, serviceCert } };
}

/** An embedded ledger keeps its log in its folder. @returns undefined if there is no log to use. */
function timestampFlagsOf(command: Command): WitnessFlags | undefined {
  const { checkpoints, dataDir, serviceCert } = command.opts<WitnessFlags & { readonly dataDir?: string }>();
  const common = { policy: undefined, waitMs: 0, serviceCert };
  if (command.getOptionValueSource("checkpoints") === "cli") return { ...common, checkpoints };
  if (dataDir === undefined || !existsSync(join(dataDir, "log/timestamps/index"))) return undefined;
  return { ...common, checkpoints: join(dataDir, "log"), isOptional: true };
}
