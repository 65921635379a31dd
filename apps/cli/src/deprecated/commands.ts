/** The commands of 0.1.0 that the help no longer lists. Each one loads its code when it runs. */
import { parseAddress } from "@sealane/wire";
import type { Command } from "commander";
import type { Io } from "../io.js";
import { type ListenAddress, listenAddress, publishedAddress } from "../values.js";
import { addChannelOptions, type ChannelFlags } from "./channel/flags.js";

export function addDeprecated(program: Command, argv: readonly string[], io: Io): void {
  // These commands have a `--version` of their own, which the program must leave to them.
  if (argv[0] === "channel") program.enablePositionalOptions();
  const channel = program
    .command("channel", { hidden: true })
    .description(
      "Deprecated: use the library sealane/channel. Run one end of one channel over TCP, without a node, and count what it accepts.",
    );
  const run = async (type: "listen" | "connect", address: ListenAddress, flags: ChannelFlags): Promise<void> => {
    const { runChannel } = await import("./channel/run.js");
    await runChannel(io, { type, ...address }, flags);
  };
  addChannelOptions(channel.command("listen"))
    .description("Wait for the other end. The exit code is 0 only if all expected messages were accepted.")
    .argument("<port>", "the port on 127.0.0.1, or host:port; 0 takes a free port", (text) =>
      listenAddress(text.includes(":") ? text : `127.0.0.1:${text}`),
    )
    .action((address: ListenAddress, flags: ChannelFlags) => run("listen", address, flags));
  addChannelOptions(channel.command("connect"))
    .description("Connect to the other end. The exit code is 0 only if all expected messages were accepted.")
    .argument("<host:port>", "where the other end listens", publishedAddress)
    .action((address: string, flags: ChannelFlags) => run("connect", parseAddress(address), flags));

  program.commands
    .find((command) => command.name() === "ledger")
    ?.command("figures", { hidden: true })
    .description(
      "Deprecated: use verifiedEntries of sealane/ledger. Verify a ledger, and print one JSON line for each entry and one for the whole ledger.",
    )
    .argument("<dir>", "a ledger directory, or a node's data directory")
    .option("--secrets <file>", "decrypt private maps with these ledger secrets")
    .action(async (directory: string, flags: { readonly secrets?: string }) => {
      const { figures } = await import("./figures.js");
      await figures(io, directory, flags.secrets);
    });
}
