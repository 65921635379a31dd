#!/usr/bin/env node
/** Runs `create-sealane` as a process. */
import { fstatSync, readFileSync, writeFileSync } from "node:fs";
import process from "node:process";
import { createInterface } from "node:readline/promises";
import { run } from "./create.js";
import { findSealane } from "./vendor.js";

const { version } = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8"));

process.stdout.on("error", lose);
const code = await run(process.argv.slice(2), {
  version,
  sealane: findSealane(),
  // Such as "pnpm/12.0.0 npm/? node/v24.1.0".
  packageManager: process.env.npm_config_user_agent?.split("/")[0] ?? "npm",
  ...(process.stdin.isTTY && { ask }),
  print,
  warn: (text) => process.stderr.write(`${text}\n`),
});
process.exitCode ||= code;

function print(text: string): void {
  try {
    // The stream of Node.js does not notice when a file takes only a part of a write.
    if (fstatSync(process.stdout.fd).isFile()) writeFileSync(process.stdout.fd, `${text}\n`);
    else process.stdout.write(`${text}\n`);
  } catch (error) {
    lose(error as NodeJS.ErrnoException); // these calls throw only errors of the system
  }
}

function lose({ code, message }: NodeJS.ErrnoException): void {
  if (code === "EPIPE") return; // the reader has left
  process.stderr.write(`The output is incomplete, because stdout cannot be written. ${message}.\n`);
  process.exitCode = 1;
}

async function ask(question: string): Promise<string> {
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  try {
    return await terminal.question(question);
  } finally {
    terminal.close();
  }
}
