/** `sealane verify`: says what a file proves. */

import { existsSync, statSync } from "node:fs";
import type { Level } from "@sealane/verify";
import { type Command, Option } from "commander";
import { usageError } from "../cli-error.js";
import { duration } from "../durations.js";
import { acceptedRecoveriesOf, acceptRecoveryOption } from "../evidence/accepted-recoveries.js";
import type { JudgeFlags, Question } from "../evidence/judge.js";
import type { Io } from "../io.js";
import { variableOf } from "../settings.js";
import { since, until } from "../times.js";
import { requireKey, scopeText } from "../values.js";
import { addCommand } from "./command.js";
import { addressIn } from "./receipt.js";
import { addCredentialOptions, attestedOption, serviceCertOption, timeoutOption } from "./service-options.js";
import { atOption, endpointPath } from "./subject.js";

const AGE_S_MAX = 3_650 * 86_400;
/** Every file that passes has one of these, so nobody needs to demand `unconfirmed`. */
const DEMANDS: readonly Level[] = ["asserted", "recorded", "witnessed"];
const QUESTION = ["--key", "--map", "--prefix", "--log", "--table", "--from", "--to", "--at"];

/** The help is the only place that explains how the flags work together. */
const DESCRIPTION = [
  'Check a file, and print what it shows and whom you still have to trust. The exit code is 0, and "ok" in ' +
    "--json is true, only if every part of the file is proven and meets all your demands. A genuine file with a " +
    'limit exits with 1. The level "asserted" passes unless you give --level or --policy.',
  "A genuine file may be about another key or time, so say what you asked for. Once you do, a file for a prefix " +
    "needs --prefix or --log, a file for one table needs --table, and a file for one row needs --table and --key. Without " +
    "--from, --to demands a period from the beginning. Without --to, the end is not checked. A date means that whole day in " +
    "UTC. A time needs its zone. These flags count only on the command line.",
  "Type the key itself, without the quotes and escapes that the output adds. If a migration has changed the " +
    "codec of the keys, ask for the times before and after it, or for the whole map. For a codec of your own, " +
    'give the stored bytes, as in --key \'{"hex":"3037"}\'.',
  "With --with, a node or a ledger also confirms that nothing is missing. A node with users needs the " +
    "credentials of a user who may get that proof, and a ledger needs --secrets. A consistency receipt confirms " +
    "only the changes that the file shows.",
].join("\n\n");

export function addVerify(program: Command, io: Io): void {
  const command = addCommand(program, "verify", {
    summary: "say what a proof, a receipt, a report or a checkpoint proves",
    description: DESCRIPTION,
    example: [
      "verify proof.json --key ship-1 --service-cert service.pem",
      "verify audit.html --from 2025-01-01 --to 2025-12-31 --policy policy.txt --service-cert service.pem",
    ],
  })
    .argument("<file>", "a proof, a receipt, a report or a checkpoint")
    .addOption(
      serviceCertOption(
        "the certificates of the service that you trust (PEM); you may repeat it; a checkpoint needs none",
      ),
    )
    .addOption(new Option("--level <level>", "demand at least this level").choices(DEMANDS))
    .option(
      "--key <key>",
      "demand that the proof is about this key, written as `sealane list` shows it; with --table, repeat it for each column, or write acme,17",
    )
    .option("--map <name>", "demand that the file is about this map; an empty answer needs it, except for records")
    .option(
      "--prefix <text>",
      "demand that the file has the keys that begin with this text, or with these parts of a tuple",
      scopeText,
    )
    .option("--log <name>", "demand that the file is about the log with this name", scopeText)
    .option(
      "--table <name>",
      "demand that the file is about this table of the log, and with --key about one row; capitals count, and any schema but public must be named",
    )
    .option("--from <time>", "demand that the period begins with this day, or at this time", since)
    .option("--to <time>", "demand that the period ends with this day, or before this time", until)
    .addOption(atOption("demand that the file is about this moment"))
    .option("--details", "demand the details of events; in a file that was made without them, they count as missing")
    .addOption(acceptRecoveryOption())
    .option("--claims <file>", "check that the application claimed exactly these bytes in the transaction");
  const keys: string[] = [];
  command.on("option:key", (value: string) => keys.push(value));
  // The last one would win, and the other demand would go unchecked.
  for (const flag of [...QUESTION.filter((each) => each !== "--key"), "--level", "--policy"]) {
    let count = 0;
    command.on(`option:${flag.slice(2)}`, () => {
      if (++count > 1) throw givenTwice(flag);
    });
  }
  addCheckOptions(command).action(async (path: string) => {
    const acceptedRecoveries = acceptedRecoveriesOf(command, io);
    const flags = { ...checkFlagsOf(command), acceptedRecoveries, question: questionOf(command, keys) };
    if (flags.level === "witnessed" && flags.policy === undefined)
      throw usageError("--level witnessed needs --policy, which names the witnesses that you trust");
    const { verifyFile } = await import("../evidence/verify.js");
    await verifyFile(io, path, flags);
  });
}

function addCheckOptions(command: Command): Command {
  command.on("option:service-cert", (path: string) =>
    command.setOptionValue("serviceCerts", [...(command.getOptionValue("serviceCerts") ?? []), path]),
  );
  command
    .option("--file <file>", "check that this is the file that `sealane proof file` has recorded")
    .option("--list", "also print each change or value in a report")
    .option(
      "--with <source>",
      "check a file of any age with the current certificate, using a node's https address, a ledger directory, a consistency receipt or a chain of identities",
    )
    .option("--secrets <file>", "with a ledger: its secrets, to confirm that no change is missing")
    .option("--endpoint <path>", "with a node: the endpoint of your application that gave the file", endpointPath);
  return addCredentialOptions(command)
    .addOption(attestedOption())
    .addOption(timeoutOption("with a node: give up after this time"))
    .option("--policy <file>", "demand that a quorum of these witnesses has signed every part of the file")
    .option(
      "--checkpoints <place>",
      "with --policy: the published log or its web address, if the file has no checkpoint; this reads the whole log",
    )
    .option(
      "--max-age <duration>",
      "with --policy: the quorum must have signed within this time; the proof of a current value must be as recent",
      duration(1, AGE_S_MAX, "s"),
    )
    .option(
      "--timestamp-ca <file>",
      "demand time stamps from an authority with this certificate, for each change and for the end",
    )
    .option(
      "--timestamp-within <duration>",
      "with --timestamp-ca: how late a change or the end may have been stamped (default: 2d)",
      duration(1, AGE_S_MAX, "s"),
    )
    .option(
      "--timestamp-pause <duration>",
      "with --timestamp-ca: the longest pause between time stamps that passes; a proof then needs --record (default: any)",
      duration(1, AGE_S_MAX, "s"),
    )
    .option("--json", "print the result as one JSON line, and one more for each row with --list");
}

/** @throws {CliError} for flags of `addCheckOptions` that do not go together. */
function checkFlagsOf(command: Command): JudgeFlags {
  const flags = command.opts<JudgeFlags>();
  const isTyped = (name: string): boolean => command.getOptionValueSource(name) === "cli";
  // The name may be a pipe. `output.ts` says why that needs `bigint`.
  const isFile = (name: string): boolean => existsSync(name) && statSync(name, { bigint: true }).isFile();
  if (flags.checkpoints !== undefined && flags.policy === undefined) throw usageError("--checkpoints needs --policy");
  if (flags.maxAge !== undefined && flags.policy === undefined) throw usageError("--max-age needs --policy");
  if (flags.timestampWithin !== undefined && flags.timestampCa === undefined)
    throw usageError("--timestamp-within needs --timestamp-ca");
  if (flags.timestampPause !== undefined && flags.timestampCa === undefined)
    throw usageError("--timestamp-pause needs --timestamp-ca");
  const url = flags.with === undefined ? undefined : addressIn(flags.with);
  if (isTyped("secrets") && (flags.with === undefined || url !== undefined || isFile(flags.with)))
    throw usageError("--secrets needs --with and a ledger");
  if (url === undefined && ["endpoint", "clientCert", "clientKey", "userApiKey", "userToken"].some(isTyped))
    throw usageError("--endpoint and the credentials of a user need --with and a node's address");
  return flags.with === undefined ? flags : { ...flags, url };
}

function givenTwice(flag: string): Error {
  return usageError(`${flag} is given twice. One file answers one query`);
}

/** Only typed flags count. A forgotten `SEALANE_PREFIX` must not let a part pass for the whole. */
function questionOf(command: Command, keys: readonly string[]): Question | undefined {
  for (const option of command.options.filter(({ long = "" }) => QUESTION.includes(long))) {
    if (command.getOptionValueSource(option.attributeName()) === "config")
      throw usageError(`${variableOf(option)} does not count here. Type ${option.long}, or remove that variable`);
  }
  type Flags = Pick<Question, "map" | "prefix" | "log" | "table"> & {
    from?: Date;
    to?: Date;
    at?: Date | string;
  };
  const { map, prefix, log, table, from, to, at } = command.opts<Flags>();
  const [key, row] = keys.length > 1 ? [undefined, keys] : [keys[0], undefined];
  if (row !== undefined && table === undefined) throw givenTwice("--key");
  // In hex, a key has twice its length.
  if (typeof key === "string" && !key.startsWith('{"hex":')) requireKey(key, { map, table });
  if (from !== undefined && to !== undefined && to <= from) throw usageError("--from must be before --to");
  const times = { since: from?.getTime(), until: to?.getTime(), at: at instanceof Date ? at.getTime() : at };
  const question = { key, row, map, prefix, log, table, ...times };
  return Object.values(question).some((value) => value !== undefined) ? question : undefined;
}
