/** The flags that ask for a proof of a higher level, or for its callers. */
import { type Command, Option } from "commander";
import { usageError } from "../cli-error.js";
import { duration } from "../durations.js";

/** A publisher that runs every minute has several tries in this time. */
const WAIT_MS_DEFAULT = 300_000;
const WAIT_MS_MAX = 86_400_000;

export interface WitnessFlags {
  readonly policy: string;
  readonly checkpoints: string;
  readonly waitMs: number;
  readonly serviceCert: string;
}

export interface RecordFlags {
  readonly record: boolean;
  readonly callers: boolean;
  readonly witnesses: WitnessFlags | undefined;
}

export function addRecordOptions(
  command: Command,
  record = "have the service write into its ledger that nothing is missing",
): Command {
  return command
    .option("--record", record)
    .option("--callers", "add the roles and credentials that each caller had at the time of the change")
    .option("--policy <file>", "record, wait for a quorum of these witnesses, and put their signatures into the file")
    .option("--checkpoints <place>", "with --policy: what `sealane checkpoint publish` writes, or its web address")
    .addOption(
      new Option("--wait <duration>", "with --policy: give up waiting after this time")
        .argParser(duration(0, WAIT_MS_MAX))
        .default(WAIT_MS_DEFAULT, "5m"),
    );
}

/**
 * Only a typed `--policy` counts, because the environment may name one for other commands.
 * @throws {CliError} for flags that do not go together.
 */
export function recordFlagsOf(command: Command): RecordFlags {
  type Flags = Partial<WitnessFlags & RecordFlags> & { readonly wait: number; readonly serviceCert: string };
  const { record = false, callers = false, policy, checkpoints, wait: waitMs, serviceCert } = command.opts<Flags>();
  const isTyped = (name: string): boolean => command.getOptionValueSource(name) === "cli";
  if (policy === undefined || !isTyped("policy")) {
    const alone = ["checkpoints", "wait"].find(isTyped);
    if (alone !== undefined) throw usageError(`--${alone} needs --policy on the command line`);
    return { record, callers, witnesses: undefined };
  }
  if (checkpoints === undefined) throw usageError("--policy needs --checkpoints, the place of the published log");
  return { record: true, callers, witnesses: { policy, checkpoints, waitMs, serviceCert } };
}
