/**
 * The command line: all commands, and how a failure becomes one line and an exit code.
 *
 * The files in `commands/` import only what their flags need. A command loads everything else
 * (keys, ledgers, HTTP, the node) after it has checked its flags, because that takes much longer.
 */

import { readFileSync } from "node:fs";
import { fieldsOf } from "@sealane/wire";
import { type Command, CommanderError } from "commander";
import { asksForVersion, commandPath, SealaneCommand } from "./arguments.js";
import { CliError, EXIT_FAILURE, EXIT_OK, EXIT_USAGE, exitCodeOf } from "./cli-error.js";
import { addAppend } from "./commands/append.js";
import { addAttestation } from "./commands/attestation.js";
import { addAudit } from "./commands/audit.js";
import { addBackup } from "./commands/backup.js";
import { addBallot } from "./commands/ballot.js";
import { addBoot } from "./commands/boot.js";
import { addCall } from "./commands/call.js";
import { addCheckpoint } from "./commands/checkpoint.js";
import { addConfig } from "./commands/config.js";
import { addConsole } from "./commands/console.js";
import { addDelete } from "./commands/delete.js";
import { addDev } from "./commands/dev.js";
import { addEvents } from "./commands/events.js";
import { resolveFolder } from "./commands/folder-options.js";
import { addFollow } from "./commands/follow.js";
import { addFound } from "./commands/found.js";
import { addGet } from "./commands/get.js";
import { addHistory } from "./commands/history.js";
import { addInit } from "./commands/init.js";
import { addJoin } from "./commands/join.js";
import { addLedger } from "./commands/ledger.js";
import { addList } from "./commands/list.js";
import { addMember } from "./commands/member.js";
import { addProof } from "./commands/proof.js";
import { addPut } from "./commands/put.js";
import { addQuote } from "./commands/quote.js";
import { addReceipt } from "./commands/receipt.js";
import { addRecover } from "./commands/recover.js";
import { addRestore } from "./commands/restore.js";
import { loadDemand } from "./commands/service-options.js";
import { addSim } from "./commands/sim.js";
import { addStart } from "./commands/start.js";
import { addStatus } from "./commands/status.js";
import { addUser } from "./commands/user.js";
import { addVerify } from "./commands/verify.js";
import { addVotes } from "./commands/vote.js";
import { addWitness } from "./commands/witness.js";
import { addDeprecated } from "./deprecated/commands.js";
import type { Io } from "./io.js";
import { checkPaths, withoutKeys } from "./paths.js";
import { sentenceOf } from "./sentence.js";
import { applySetting } from "./served-log/url-option.js";
import { applySettings } from "./settings.js";

/** All commands, as the help lists them. The first group has the dozen of a first week. */
const COMMANDS: readonly (readonly [heading: string, additions: readonly ((program: Command, io: Io) => void)[]])[] = [
  [
    "Start here:",
    [
      addInit,
      addDev,
      addFound,
      addStart,
      addStatus,
      addCall,
      addList,
      addHistory,
      addProof,
      addVerify,
      addConsole,
      addBackup,
    ],
  ],
  ["Run several nodes:", [addJoin, addBoot, addConfig]],
  ["Work with records and applications:", [addPut, addGet, addDelete, addAppend, addEvents, addFollow, addSim]],
  ["Prove more:", [addAudit, addReceipt, addLedger, addCheckpoint, addWitness, addQuote]],
  ["Decide as a member:", [addVotes, addMember, addBallot, addUser, addAttestation]],
  ["After a disaster:", [addRestore, addRecover]],
];

/**
 * Runs one command to its end.
 * @param argv - Without the runtime and the script.
 * @returns the exit code: 0, 1 for a failure, 2 for wrong usage, or 128 + n after signal n.
 */
export async function run(argv: readonly string[], io: Io): Promise<number> {
  const code = await runCommand(argv, io);
  const isWritten = await io.flush();
  return code === EXIT_OK && !isWritten ? EXIT_FAILURE : code;
}

async function runCommand(argv: readonly string[], io: Io): Promise<number> {
  const report = (error: unknown): void => io.warnLine(`sealane: ${withoutKeys(sentenceOf(error), argv, io.env)}`);
  try {
    await createProgram(argv, io).parseAsync(argv, { from: "user" });
    return EXIT_OK;
  } catch (error) {
    if (!(error instanceof CommanderError)) {
      report(error);
      return exitCodeOf(error);
    }
    if (error.exitCode === 0) return EXIT_OK; // after --help or --version
    report(new CliError(await usageMessage(error, argv, io)));
    return EXIT_USAGE;
  }
}

export function createProgram(argv: readonly string[], io: Io): Command {
  const program = new SealaneCommand("sealane")
    .description("Run the nodes of a replicated, encrypted ledger. Write to it, read from it and verify it.")
    .version(version(), "-V, --version", "print the version")
    .helpOption("-h, --help", "explain the command")
    .exitOverride()
    .configureOutput({
      // `run` waits for stdout before it returns.
      writeOut: (text) => void io.printLine(text.replace(/\n$/, "")),
      writeErr: () => {}, // `run` prints one line instead
      outputError: () => {},
    })
    .addHelpText("after", "\nExample:\n  $ sealane start --data-dir ./node0");
  // To define all commands takes a fifth of the start.
  for (const [heading, additions] of argv.join() === "--version" ? [] : COMMANDS) {
    program.commandsGroup(heading);
    for (const add of additions) add(program, io);
  }
  program.commandsGroup("More:").helpCommand("help [command]", "explain a command");
  for (const group of [program, ...program.commands]) {
    group.hook("preSubcommand", (_group, command) => applySettings(command, argv, io.env));
  }
  program.hook("preAction", (_program, command) => checkPaths(command));
  program.hook("preAction", (_program, command) => resolveFolder(command, io));
  program.hook("preAction", (_program, command) => applySetting(command));
  program.hook("preAction", (_program, command) => loadDemand(command, io));
  addDeprecated(program, argv, io);
  // Otherwise the program would take each word that begins with `-V`, wherever it stands.
  if (!asksForVersion(program, argv)) program.enablePositionalOptions();
  return program;
}

/** Says what is wrong with the arguments, and what to do. */
async function usageMessage(error: CommanderError, argv: readonly string[], io: Io): Promise<string> {
  const program = createProgram(argv, io);
  const path = commandPath(program, argv);
  const help = `Run "${path.map((command) => command.name()).join(" ")} --help"`;
  // Commander uses this code when the command is missing.
  if (error.code === "commander.help") {
    const what = argv[0] === "help" ? `unknown command '${argv.at(-1)}'` : "a command is missing";
    return `${what}. ${help} to see all commands`;
  }
  const isMissing = error.code === "commander.missingMandatoryOptionValue";
  const { message, code } = (isMissing ? await typoIn(program, argv) : undefined) ?? error;
  const what = message
    .replace(/^error: (command-argument value )?/, "")
    .replace(/^required option '(.+)' not specified$/, "$1 is missing")
    .replace(/\.$/, "");
  const isOwnCommand = program.commands.some((each) => each.name() === argv[1]);
  if (code === "commander.unknownCommand" && path.length > 0 && isOwnCommand)
    return `"sealane ${argv[0]}" has no command '${argv[1]}'. Did you mean \`sealane ${argv[1]}\`?`;
  const mayBeData = path.at(-1)?.registeredArguments.length !== 0 && !what.includes("Did you mean");
  if (code === "commander.unknownOption" && mayBeData)
    return `${what}. If it is a key or another argument, put the options first, then "--", then the arguments. ${help} for the options`;
  return /Expected|Did you mean/.test(what) ? what : `${what}. ${help} for an example`;
}

/**
 * Commander looks for missing options first. But an option is also missing if its name has a typo.
 * @returns the error for the typo, if there is one.
 */
async function typoIn(program: Command, argv: readonly string[]): Promise<CommanderError | undefined> {
  for (const command of program.commands.flatMap((each) => [each, ...each.commands])) {
    for (const option of command.options) option.mandatory = false;
    if (command.commands.length === 0) command.action(() => {});
  }
  try {
    await program.parseAsync(argv, { from: "user" });
  } catch (error) {
    if (error instanceof CommanderError && error.code === "commander.unknownOption") return error;
  }
  return undefined;
}

function version(): string {
  const manifest: unknown = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8"));
  return String(fieldsOf(manifest).version);
}
