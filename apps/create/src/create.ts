/** The command line of `create-sealane`: reads the name, makes the project, says what next. */
import { parseArgs } from "node:util";
import { makeProject, nextSteps, ProjectError } from "./project.js";

export interface Io {
  readonly version: string;
  /** The folder of the package `sealane`. Without it, the project needs a registry. */
  readonly sealane: string | undefined;
  /** The program that runs this one, such as `npm` or `pnpm`. */
  readonly packageManager: string;
  /** Asks the user. Missing without a terminal. */
  readonly ask?: (question: string) => Promise<string>;
  print(text: string): void;
  warn(text: string): void;
}

const FOLDER_DEFAULT = "my-app";
const HELP = `Makes a project with an application for Sealane, its tests, and a page.

Usage: create-sealane FOLDER

FOLDER is new or empty. "." stands for the current folder.`;

/** @returns the exit code: 0, 1 for a failure, or 2 for wrong usage. */
export async function run(args: readonly string[], io: Io): Promise<number> {
  let folder: string | undefined;
  try {
    const options = { help: { type: "boolean", short: "h" }, version: { type: "boolean", short: "V" } } as const;
    const { values, positionals } = parseArgs({ args: [...args], options, allowPositionals: true });
    if (values.help === true || values.version === true) {
      io.print(values.help === true ? HELP : io.version);
      return 0;
    }
    if (positionals.length > 1) throw new TypeError(`There is one folder too many: ${positionals[1]}`);
    [folder] = positionals;
  } catch (error) {
    return refuse(io, `${(error as TypeError).message}.`);
  }
  if (folder === undefined) {
    if (io.ask === undefined) return refuse(io, "The name of the new folder is missing.");
    folder = (await io.ask(`Name of the new folder (${FOLDER_DEFAULT}): `)).trim() || FOLDER_DEFAULT;
  }
  try {
    await makeProject(folder, io.sealane);
  } catch (error) {
    if (!(error instanceof ProjectError)) throw error;
    io.warn(`create-sealane: ${error.message}`);
    return 1;
  }
  io.print(nextSteps(folder, io.packageManager));
  return 0;
}

function refuse(io: Io, message: string): number {
  io.warn(`create-sealane: ${message} Run: create-sealane ${FOLDER_DEFAULT}`);
  return 2;
}
