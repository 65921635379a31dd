/** The real files and terminal, for the two commands. */
import { existsSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { resolve } from "node:path";
import type { CommandHost } from "./command-line.js";

/** pnpm starts scripts in the root folder; users mean paths from the folder they are in. */
const folder = process.env.INIT_CWD ?? process.cwd();

export const terminal: CommandHost = {
  readText: (file) => readFileSync(resolve(folder, file), "utf8"),
  writeText: (file, text) => replaceText(resolve(folder, file), text),
  print: (line) => void process.stdout.write(`${line}\n`),
  printError: (line) => void process.stderr.write(`${line}\n`),
};

/** Replaces an earlier result, but no key and no binary file, such as a ledger. */
function replaceText(path: string, text: string): void {
  const before = existsSync(path) && statSync(path).isFile() ? readFileSync(path, "latin1") : "";
  if (/PRIVATE KEY-----|"from_seqno"|^[0-9a-f]{64}\s*$/.test(before) || before.includes("\0"))
    throw new Error("it holds a key or binary data. Choose another file");
  writeFileSync(path, text);
}
