/**
 * `sealane dev`: runs an application while somebody writes it. Node.js watches the files of the
 * application, and starts a process with all nodes anew when one changes.
 */
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import type { RunningConsole } from "@sealane/console";
import { errorCode } from "@sealane/wire";
import type { Command } from "commander";
import { importLike, olderProject, readApp } from "../app.js";
import type { DevService } from "../dev-service.js";
import { failureLog } from "../failure-log.js";
import type { Io } from "../io.js";
import { clauseOf } from "../sentence.js";
import { wholeNumber } from "../values.js";
import { addCommand } from "./command.js";
import { PORT_MAX } from "./console.js";
import { curveOption, type FoundingFlags } from "./node-checks.js";

interface DevOptions extends Pick<FoundingFlags, "curve"> {
  readonly nodes: number;
  readonly dir?: string;
  readonly consolePort?: number;
}

/**
 * The process that runs the nodes finds this in its environment. It holds the secret of the
 * console, because other users can read a command line.
 */
const RUNNING = "SEALANE_DEV_RUNNING";
const SECRET_BYTES = 18;
const NODES_MAX = 9;
const MAIN = fileURLToPath(new URL("../main.js", import.meta.url));

export function addDev(program: Command, io: Io): void {
  addCommand(program, "dev", {
    summary: "run your application on this machine while you write it",
    description:
      "Run an application on three nodes, and start them again when one of its files changes. Errors of handlers reach clients with their " +
      "stack. Each role gets a user, and a console shows all maps. The command runs until you stop it.",
    example: "dev app.js",
  })
    .argument("<file>", "a module that exports your application as its default")
    .option("--nodes <n>", "how many nodes", wholeNumber(1, NODES_MAX), 3)
    .option("--dir <dir>", "keep the data in this directory (default: a temporary one)")
    .option(
      "--console-port <n>",
      "the port of the console on 127.0.0.1 (default: a free one)",
      wholeNumber(0, PORT_MAX),
    )
    .addOption(curveOption())
    .action(async (file: string, options: DevOptions) => {
      if (io.env[RUNNING] === undefined) await watch(io, file, options);
      else await runNodes(io, file, options);
    });
}

async function watch(io: Io, file: string, { nodes, dir, consolePort, curve }: DevOptions): Promise<void> {
  await readApp(file); // a mistake in the path is an error at once
  const older = await olderProject(file);
  if (older !== undefined) io.warnLine(`sealane: ${older}`);
  // An open page of the console keeps working when the nodes start again.
  const [port] = consolePort ? [consolePort] : await (await import("@sealane/node/testing")).freePorts(1);
  const data = dir ?? (await mkdtemp(join(tmpdir(), "sealane-dev-")));
  const args = ["--watch", "--watch-preserve-output", MAIN, "dev", file, "--nodes", `${nodes}`, "--dir", resolve(data)];
  if (curve !== undefined) args.push("--curve", curve);
  const [{ spawn }, { randomBytes }] = await Promise.all([import("node:child_process"), import("node:crypto")]);
  const child = spawn(process.execPath, [...args, "--console-port", `${port}`], {
    stdio: "inherit",
    env: { ...io.env, [RUNNING]: randomBytes(SECRET_BYTES).toString("base64url") },
  });
  const ignoreSignals = io.onStopSignal((signal) => child.kill(signal));
  try {
    await once(child, "exit");
  } finally {
    ignoreSignals();
    if (dir === undefined) await rm(data, { recursive: true, force: true });
  }
}

async function runNodes(io: Io, file: string, options: DevOptions): Promise<void> {
  const { nodes, dir = "", curve } = options;
  const stopped = new Promise<void>((stop) => io.onStopSignal(() => stop()));
  const { startCluster } = await importLike(file, "node/testing", () => import("@sealane/node/testing"));
  const app = await readApp(file);
  // This is loaded before the nodes start, for the reason that `runNode` gives.
  const { devUsers, tryLine, userLines } = await import("../dev-service.js");
  const users = await devUsers(app, dir);
  const cluster = await startCluster({
    app,
    nodes,
    development: true,
    ...failureLog((text) => {
      for (const line of text.split("\n")) io.warnLine(line);
    }),
    ...(dir !== "" && { dir }),
    users,
    ...(curve && { curve }),
  });
  for (const [index, url] of cluster.urls.entries()) await io.printLine(`node ${index}: ${url}`);
  const service = { dir, urls: cluster.urls, users };
  for (const line of userLines(service)) await io.printLine(line);
  const running = await tryConsole(io, service, options);
  if (running !== undefined) await io.printLine(`console: ${running.url}`);
  await io.printLine(`${app.name} runs. Try: ${tryLine(app, service, "sealane")}`);
  await Promise.race([stopped, ...cluster.nodes.map(({ closed }) => closed)]);
  await running?.stop();
  await cluster.stop();
}

/** The nodes run even if the console cannot. */
async function tryConsole(
  io: Io,
  service: DevService,
  { consolePort = 0 }: DevOptions,
): Promise<RunningConsole | undefined> {
  const { openDevConsole } = await import("../dev-service.js");
  const { [RUNNING]: secret = "" } = io.env;
  const warn = (line: string) => io.warnLine(`sealane: ${line}.`);
  try {
    return await openDevConsole(io, service, { port: consolePort, secret }).catch((error: unknown) => {
      if (errorCode(error) !== "cannot-listen") throw error;
      warn(`port ${consolePort} is not free, so the console uses another one`);
      // An open page may have sent the old secret to the program that has the port.
      return openDevConsole(io, service, {});
    });
  } catch (error) {
    warn(`the console cannot start: ${clauseOf(error)}`);
    return undefined;
  }
}
