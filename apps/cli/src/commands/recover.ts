/** `sealane recover`: continues with one node after a majority is lost for good. */
import type { Command } from "commander";
import type { Io } from "../io.js";
import { addCommand } from "./command.js";
import { addNodeOptions, type NodeFlags, runNode } from "./run-node.js";

export function addRecover(program: Command, io: Io): void {
  const command = addCommand(program, "recover", {
    summary: "continue with one node after a majority is lost for good",
    description:
      "Start the node in the data directory as the only node of its service. The other nodes can never take part again, and entries that only " +
      "they had are lost. So recover the node with the most entries; `sealane ledger verify` shows how many it has. The service gets a new " +
      "service.pem, which clients, members and new nodes need. An attested node first waits for the shares of the members. The command runs until you stop it.",
    example: "recover --data-dir ./node2 --majority-is-lost",
  });
  addNodeOptions(command)
    .requiredOption(
      "--majority-is-lost",
      "confirm that the majority will never come back; if nodes are only down, start them with `sealane start`",
    )
    .action((flags: NodeFlags) => runNode(io, flags, async () => ({ type: "recover" })));
}
