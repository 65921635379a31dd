/** `sealane console`: serves a page on this machine that shows a service. */

import { errorCode, errorMessage } from "@sealane/wire";
import type { Command } from "commander";
import { CliError, EXIT_USAGE } from "../cli-error.js";
import type { ServiceOptions } from "../connection.js";
import type { Io } from "../io.js";
import { wholeNumber } from "../values.js";
import { addServiceOptions } from "./service-options.js";

export const PORT_MAX = 65_535;

interface ConsoleFlags extends ServiceOptions {
  readonly port?: number;
  readonly backup?: string;
  readonly checkpoints?: string;
  readonly policy?: string;
}

export function addConsole(program: Command, io: Io): void {
  const command = program
    .command("console")
    .summary("show a service in your browser")
    .description(
      "Serve a page on this machine with the health, data, ballots and endpoints of a service. Anyone who has its address acts with your " +
        "credentials. The command runs until you stop it.",
    )
    .option("--port <n>", "the port on 127.0.0.1 (default: a free one)", wholeNumber(0, PORT_MAX))
    .option("--backup <place>", "show how far this backup reaches: a directory or s3://BUCKET/PREFIX")
    .option("--checkpoints <place>", "show what witnesses have signed in this log: a directory, bucket or web address")
    .option("--policy <file>", "with --checkpoints: the log and the witnesses that you trust");
  addServiceOptions(command)
    .addHelpText("after", "\nExample:\n  $ sealane console --service-cert service.pem --member-key alice.pem")
    .action(async (options: ConsoleFlags) => {
      if ((options.checkpoints === undefined) !== (options.policy === undefined)) {
        throw new CliError("--checkpoints and --policy belong together: give both", { exitCode: EXIT_USAGE });
      }
      if (options.backup?.trim() === "")
        throw new CliError("--backup is empty. Give a place", { exitCode: EXIT_USAGE });
      const { openConsole } = await import("../console.js");
      const { openPlace } = await import("../backup/place.js");
      const { openLogSource } = await import("../witness/log-place.js");
      const { parsePolicy } = await import("@sealane/ledger/witness");
      const { readText } = await import("../inputs.js");
      const { port = 0, backup, checkpoints, policy } = options;
      const running = await openConsole(io, options, {
        port,
        backup: backup === undefined ? undefined : { place: await openPlace(backup), location: backup },
        checkpoints:
          checkpoints === undefined || policy === undefined
            ? undefined
            : { log: await openLogSource(checkpoints), policy: parsePolicy(await readText(policy, "the policy")) },
      }).catch((cause: unknown) => {
        if (errorCode(cause) !== "cannot-listen") throw cause;
        throw new CliError(`${errorMessage(cause)}, or leave out --port`, { cause });
      });
      const stop = new AbortController();
      const restoreSignals = io.onStopSignal(() => stop.abort());
      const stopped = new Promise((resolve) => stop.signal.addEventListener("abort", resolve));
      await io.printLine(`console: ${running.url}`);
      await io.printLine("Keep this address to yourself. The console runs until you press Ctrl-C.");
      await stopped;
      restoreSignals();
      await running.stop();
    });
}
