/** The flags with which a command uses a folder in the place of a service. */
import { join } from "node:path";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import type { Command } from "commander";
import { CliError, usageError } from "../cli-error.js";
import type { Io } from "../io.js";
import { collect } from "../values.js";

export interface FolderFlags {
  /** After `resolveFolder`, this is set only for an embedded ledger. */
  readonly dataDir?: string;
  readonly app?: string;
  readonly as?: string;
  readonly asRole?: readonly string[];
}

/** Only these make a new ledger. For all others, a missing one is a typo. */
const MAKERS = ["put", "append", "call", "file", "attach"];
const FOR_A_SERVICE = ["url", "ledger", "attested", "clientCert", "clientKey"];

export function addFolderOptions(command: Command): Command {
  return command
    .option("--data-dir <dir>", "in place of --url and --service-cert: the folder of an embedded ledger, or of a node")
    .option("--app <file>", "with --data-dir: the ledger's application, for the time that no program has it open")
    .option("--as <name>", "with --data-dir: the caller; a proof says that this name is only your word")
    .option("--as-role <role>", "with --as: a role of that caller; repeat it for several", collect(String))
    .on("option:data-dir", (folder: string) => {
      if (command.getOptionValueSource("serviceCert") !== "cli")
        command.setOptionValueWithSource("serviceCert", join(folder, NODE_FILES.service), "cli");
    });
}

/**
 * Runs before each command. Only a typed `--data-dir` counts, because the environment may name the
 * directory of a node for other commands.
 */
export async function resolveFolder(command: Command, io: Pick<Io, "warnLine">): Promise<void> {
  if (!command.options.some(({ long }) => long === "--as-role")) return;
  const isTyped = (name: string): boolean => command.getOptionValueSource(name) === "cli";
  const typed = (names: readonly string[]) =>
    command.options.find((option) => names.includes(option.attributeName()) && isTyped(option.attributeName()))?.long;
  const { dataDir, as, asRole } = command.opts<FolderFlags>();
  if (dataDir !== undefined && isTyped("dataDir")) {
    const { readFolder } = await import("@sealane/node/embedded");
    const found = await readFolder(dataDir);
    if (found === undefined && !MAKERS.includes(command.name()))
      throw new CliError(`there is no ledger in "${dataDir}". Check --data-dir`);
    const isEmbedded = found === undefined || found.embeddedApp !== undefined;
    const misfit = typed(isEmbedded ? FOR_A_SERVICE : ["url", "ledger"]);
    if (misfit !== undefined) throw usageError(`${misfit} does not go with --data-dir`);
    if (asRole !== undefined && as === undefined) throw usageError("--as-role needs --as");
    if (found === undefined && command.getOptionValue("dryRun") !== true)
      io.warnLine(`sealane: there is no ledger in "${dataDir}" yet, so this command begins one.`);
    if (isEmbedded) return;
    command.setOptionValue("url", [`https://${found.apiAddress}`]);
  }
  const misfit = typed(["app", "as", "asRole"]);
  if (misfit !== undefined) throw usageError(`${misfit} needs --data-dir and the folder of an embedded ledger`);
  command.setOptionValue("dataDir", undefined);
}
