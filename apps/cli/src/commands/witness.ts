/** `sealane witness`: cosigns the checkpoints of logs, but never two histories of one. */
import { type Command, Option } from "commander";
import { type Io, untilStopped } from "../io.js";
import { Repeats } from "../repeats.js";
import { sentenceOf } from "../sentence.js";
import { collect, type ListenAddress, listenAddress } from "../values.js";
import { addCommand } from "./command.js";

interface WitnessFlags {
  readonly stateDir: string;
  readonly name?: string;
  readonly log: readonly string[];
  readonly listen: ListenAddress;
  readonly json?: boolean;
}

export function addWitness(program: Command, io: Io): void {
  addCommand(program, "witness", {
    summary: "vouch that somebody's ledger has only one history",
    description:
      "Run a witness. It remembers the newest checkpoint of each log, and cosigns only those that continue it. It sees no data. Run it " +
      "where the operators of the ledger cannot reach its directory, and give them the key that it prints.",
    example: "witness --state-dir ./witness --name auditor.example.org --log LOG_KEY",
  })
    .requiredOption("--state-dir <dir>", "where it keeps its key and what it has signed; never put an old copy back")
    .option("--name <name>", "the first time: its name for ever, such as auditor.example.org")
    .requiredOption(
      "--log <key>",
      "the key of a log, as `sealane checkpoint publish` prints it; repeat it for several logs",
      collect((text) => text),
    )
    .addOption(
      new Option("--listen <host:port>", "where to answer, over plain HTTP")
        .argParser(listenAddress)
        .default({ host: "127.0.0.1", port: 7380 }, "127.0.0.1:7380"),
    )
    .option("--json", "print its key and address as one JSON line")
    .action(async (flags: WitnessFlags) => {
      const { startWitness } = await import("@sealane/operate");
      const repeats = new Repeats(io);
      await untilStopped(io, async (stopped) => {
        const { key, url, policyLine, stop } = await startWitness({
          stateDir: flags.stateDir,
          name: flags.name,
          listen: flags.listen,
          logs: flags.log,
          onAlarm: (text) => repeats.warn(text),
          onError: (error) => repeats.warn(sentenceOf(error)),
        });
        const text = `The witness runs. Its line in a policy:\n${policyLine}`;
        await io.printLine(flags.json === true ? JSON.stringify({ key, url }) : text);
        await stopped;
        await stop();
      });
    });
}
