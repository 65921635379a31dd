/** `sealane console`: serves a page on this machine that shows a service. */
import type { ProvingClient } from "@sealane/client";
import type { Command } from "commander";
import { usageError } from "../cli-error.js";
import type { ServiceOptions } from "../connection.js";
import { type Io, untilStopped } from "../io.js";
import { wholeNumber } from "../values.js";
import { addCommand } from "./command.js";
import { addServiceOptions } from "./service-options.js";

export const PORT_MAX = 65_535;

interface ConsoleFlags extends ServiceOptions {
  readonly port?: number;
  readonly backup?: string;
  readonly checkpoints?: string;
  readonly policy?: string;
}

export function addConsole(program: Command, io: Io): void {
  const command = addCommand(program, "console", {
    summary: "show a service in your browser",
    description:
      "Serve a page on this machine with the events, data and health of a service or a folder. Anyone who has its address acts with your " +
      "credentials. The command runs until you stop it. On a server, set --port and use an SSH tunnel.",
    example: "console --service-cert service.pem --member-key alice.pem",
  })
    .option("--port <n>", "the port on 127.0.0.1 (default: a free one)", wholeNumber(0, PORT_MAX))
    .option(
      "--backup <place>",
      "show how far this backup reaches, without verifying it: a directory or s3://BUCKET/PREFIX",
    )
    .option("--checkpoints <place>", "show what witnesses have signed in this log: a directory, bucket or web address")
    .option("--policy <file>", "with --checkpoints: the log and the witnesses that you trust");
  addServiceOptions(command).action(async (options: ConsoleFlags) => {
    if ((options.checkpoints === undefined) !== (options.policy === undefined)) {
      throw usageError("--checkpoints and --policy belong together: give both");
    }
    if (options.backup?.trim() === "") throw usageError("--backup is empty. Give a place");
    const { openConsole } = await import("../console.js");
    const { readText } = await import("../inputs.js");
    const { port = 0, backup, checkpoints: log, policy: path } = options;
    const checkpoints =
      log !== undefined && path !== undefined ? { log, policy: await readText(path, "the policy") } : undefined;
    async function serve(ledger?: ProvingClient): Promise<void> {
      const running = await openConsole(io, options, { port, backup, checkpoints, ledger });
      await untilStopped(io, async (stopped) => {
        await io.printLine(`console: ${running.url}`);
        await io.printLine("Keep this address to yourself. The console runs until you press Ctrl-C.");
        await stopped;
      });
      await running.stop();
    }
    if (options.dataDir === undefined) await serve();
    else await (await import("../folder.js")).withFolder(options.dataDir, options, serve);
  });
}
