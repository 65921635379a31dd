#!/usr/bin/env node
/** Runs `create-sealane` as a process. */
import { readFileSync } from "node:fs";
import process from "node:process";
import { createInterface } from "node:readline/promises";
import { run } from "./create.js";
import { findSealane } from "./vendor.js";

const { version } = JSON.parse(readFileSync(new URL("../package.json", import.meta.url), "utf8"));

process.exitCode = await run(process.argv.slice(2), {
  version,
  sealane: findSealane(),
  // Such as "pnpm/12.0.0 npm/? node/v24.1.0".
  packageManager: process.env.npm_config_user_agent?.split("/")[0] ?? "npm",
  ...(process.stdin.isTTY && { ask }),
  print: (text) => process.stdout.write(`${text}\n`),
  warn: (text) => process.stderr.write(`${text}\n`),
});

async function ask(question: string): Promise<string> {
  const terminal = createInterface({ input: process.stdin, output: process.stdout });
  try {
    return await terminal.question(question);
  } finally {
    terminal.close();
  }
}
