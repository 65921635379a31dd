/**
 * `sealane dev`: runs an application while somebody writes it. Node.js watches the files of the
 * application, and starts a process with all nodes anew when one changes.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { shellWord } from "@sealane/wire";
import type { Command } from "commander";
import { importLike, readApp } from "../app.js";
import type { Io } from "../io.js";
import { wholeNumber } from "../values.js";

interface DevOptions {
  readonly nodes: number;
  readonly dir?: string;
}

/** The process that runs the nodes finds this in its environment. */
const RUNNING = "SEALANE_DEV_RUNNING";
const NODES_MAX = 9;
const MAIN = fileURLToPath(new URL("../main.js", import.meta.url));

export function addDev(program: Command, io: Io): void {
  program
    .command("dev")
    .summary("run your application on this machine while you write it")
    .description(
      "Run an application on three nodes, and start them again when one of its files changes. Errors of handlers reach clients with their " +
        "stack. The command runs until you stop it.",
    )
    .argument("<file>", "a module that exports your application as its default")
    .option("--nodes <n>", "how many nodes", wholeNumber(1, NODES_MAX), 3)
    .option("--dir <dir>", "keep the data in this directory (default: a temporary one)")
    .addHelpText("after", "\nExample:\n  $ sealane dev app.js")
    .action(async (file: string, options: DevOptions) => {
      if (io.env[RUNNING] === undefined) await watch(io, file, options);
      else await runNodes(io, file, options);
    });
}

async function watch(io: Io, file: string, { nodes, dir }: DevOptions): Promise<void> {
  await readApp(file); // a mistake in the path is an error at once
  if (dir !== undefined && existsSync(join(dir, `node${nodes}`))) {
    const what = `${dir} holds more nodes than --nodes ${nodes}. They stay in the service but do not run`;
    io.warnLine(`sealane: ${what}, so it may have no quorum. Choose another --dir for a smaller service.`);
  }
  const data = dir ?? (await mkdtemp(join(tmpdir(), "sealane-dev-")));
  const args = ["--watch", "--watch-preserve-output", MAIN, "dev", file, "--nodes", `${nodes}`, "--dir", resolve(data)];
  const child = spawn(process.execPath, args, { stdio: "inherit", env: { ...io.env, [RUNNING]: "1" } });
  const ignoreSignals = io.onStopSignal((signal) => child.kill(signal));
  try {
    await once(child, "exit");
  } finally {
    ignoreSignals();
    if (dir === undefined) await rm(data, { recursive: true, force: true });
  }
}

async function runNodes(io: Io, file: string, { nodes, dir }: DevOptions): Promise<void> {
  const stopped = new Promise<void>((stop) => io.onStopSignal(() => stop()));
  const { startCluster } = await importLike(file, "node/testing", () => import("@sealane/node/testing"));
  const app = await readApp(file);
  const cluster = await startCluster({ app, nodes, development: true, ...(dir !== undefined && { dir }) });
  for (const [index, url] of cluster.urls.entries()) await io.printLine(`node ${index}: ${url}`);
  const certificate = join(dir ?? "", "node0", "service.pem");
  await io.printLine(`${app.name} runs. Try: curl --cacert ${shellWord(certificate)} ${cluster.urls[0]}/openapi.json`);
  await Promise.race([stopped, ...cluster.nodes.map(({ closed }) => closed)]);
  await cluster.stop();
}
