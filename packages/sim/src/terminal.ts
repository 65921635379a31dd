/** The real files and terminal, for the two commands. */
import {
  accessSync,
  constants,
  fstatSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { resolve } from "node:path";
import type { CommandHost } from "./command-line.js";

/** pnpm starts scripts in the root folder; users mean paths from the folder they are in. */
const folder = process.env.INIT_CWD ?? process.cwd();

export const terminal: CommandHost = {
  readText: (file) => readFileSync(resolve(folder, file), "utf8"),
  writeText: (file, text) => replaceText(resolve(folder, file), text),
  print,
  printError: (line) => void process.stderr.write(`${line}\n`),
};

let isPrinting = true;
process.stdout.on("error", stopPrinting);

function print(line: string): void {
  if (!isPrinting) return;
  try {
    // The stream of Node.js does not notice when a file takes only a part of a write.
    if (fstatSync(process.stdout.fd).isFile()) writeFileSync(process.stdout.fd, `${line}\n`);
    else process.stdout.write(`${line}\n`);
  } catch (error) {
    stopPrinting(error as NodeJS.ErrnoException); // these calls throw only errors of the system
  }
}

/** The work continues, because the exit code tells its result. Only a closed pipe is harmless. */
function stopPrinting({ code, message }: NodeJS.ErrnoException): void {
  if (isPrinting && code !== "EPIPE") {
    terminal.printError(`The output is incomplete, because stdout cannot be written. ${message}.`);
    process.on("exit", () => {
      process.exitCode ||= 1;
    });
  }
  isPrinting = false;
}

/** Replaces an earlier result, but no key and no binary file, such as a ledger. */
function replaceText(path: string, text: string): void {
  const old = statSync(path, { bigint: true, throwIfNoEntry: false });
  if (old?.isFile() === false) {
    writeFileSync(path, text); // a pipe or a device
    return;
  }
  const before = old === undefined ? "" : readFileSync(path, "latin1");
  if (/PRIVATE KEY-----|"from_seqno"|^[0-9a-f]{64}\s*$/.test(before) || before.includes("\0"))
    throw new Error("it holds a key or binary data. Choose another file");
  if (old !== undefined) accessSync(path, constants.W_OK);
  // The old file may be somebody's own scenario, so it stays until the new one is whole.
  const target = old === undefined ? path : realpathSync(path);
  const draft = `${target}.${process.pid}.part`;
  try {
    writeFileSync(draft, text, { flag: "wx", flush: true, mode: Number(old?.mode ?? 0o666) & 0o777 });
    renameSync(draft, target);
  } finally {
    rmSync(draft, { force: true });
  }
}
