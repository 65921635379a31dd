/** `sealane start`: starts the first node of a new service, or the node in the data directory. */
import type { Command } from "commander";
import type { Io } from "../io.js";
import { paths, wholeNumber } from "../values.js";
import { addCommand } from "./command.js";
import { curveOption, type FoundingFlags, MEMBERS_MAX, newServiceOf } from "./node-checks.js";
import { addNodeOptions } from "./node-options.js";
import { type NodeFlags, runNode } from "./run-node.js";

export function addStart(program: Command, io: Io): void {
  const command = addCommand(program, "start", {
    summary: "start a new service, or an existing node",
    description:
      "Start the first node of a new service. If the data directory already holds a node, that node continues. The command runs until you " +
      "stop it.",
    example: "start --data-dir ./node0 --node 127.0.0.1:7001 --api 127.0.0.1:8001",
  });
  addNodeOptions(command)
    .option(
      "--member-cert <file>",
      "a member's certificate or public key in PEM; repeat it for each member (default: the command creates one member)",
      paths,
    )
    .addOption(curveOption())
    .option(
      "--member-encryption-key <file>",
      "the member's public encryption key in PEM, for its share of the ledger secrets; one for each --member-cert, in the same order",
      paths,
    )
    .option(
      "--recovery-threshold <n>",
      "how many members must give their share to recover the ledger secrets (default: more than half)",
      wholeNumber(1, MEMBERS_MAX),
    )
    .action(async (flags: NodeFlags & FoundingFlags) => {
      const service = await newServiceOf(flags);
      await runNode(io, flags, async () => service);
    });
}
