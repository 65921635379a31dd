/** The real files and terminal, for the two commands. */
import { readFileSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import type { CommandHost } from "./command-line.js";

/** pnpm starts scripts in the root folder; users mean paths from the folder they are in. */
const folder = process.env.INIT_CWD ?? process.cwd();

export const terminal: CommandHost = {
  readText: (file) => readFileSync(resolve(folder, file), "utf8"),
  writeText: (file, text) => writeFileSync(resolve(folder, file), text),
  print: (line) => void process.stdout.write(`${line}\n`),
  printError: (line) => void process.stderr.write(`${line}\n`),
};
