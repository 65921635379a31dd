/** `sealane found`: makes a service of three nodes with its members, ready to start. */
import type { Command } from "commander";
import { hostList, nameList } from "../found/plan.js";
import type { Io } from "../io.js";
import { paths, userId, wholeNumber } from "../values.js";
import { addCommand, onDemand } from "./command.js";
import { curveOption, MEMBERS_MAX } from "./node-checks.js";

/** On one machine, the third node takes the port after the next. */
const port = wholeNumber(1, 65_533);

export function addFound(program: Command, io: Io): void {
  addCommand(program, "found", {
    summary: "make a service of three nodes with its members",
    description:
      "Make the keys of the members, and a directory for each of three nodes. Prints what to copy where, how to start each node, and which " +
      "files to guard. In a terminal, it asks for hosts and members unless flags name them. It connects to no other machine.",
    example: "found service --hosts 10.0.0.1,10.0.0.2,10.0.0.3 --members alice,bob,carol",
  })
    .argument("<folder>", "a new folder for everything")
    .option("--hosts <hosts>", "three names or IP addresses with commas, or local (default: local)", hostList)
    .option("--members <names>", "members whose keys the command makes (default: member1,member2,member3)", nameList)
    .option("--member-cert <file>", "the public key of a member who keeps the private one; repeat it for each", paths)
    .option("--member-encryption-key <file>", "that member's public encryption key; one for each --member-cert", paths)
    .option(
      "--recovery-threshold <n>",
      "how many members must give their share to open a backup (default: more than half)",
      wholeNumber(1, MEMBERS_MAX),
    )
    .addOption(curveOption())
    .option("--node-port <port>", "the port for other nodes; nodes on one host count up from it", port, 7001)
    .option("--api-port <port>", "the port for clients; nodes on one host count up from it", port, 8001)
    .option("--app <file>", "your application, for the settings of the nodes (default: records and events)")
    .option("--public", "let everybody in without a key (default: closed)")
    .option("--user <id>", "a first user, who gets an API key (default without --app and --public: app)", userId)
    .option("--role <name>", "a role of that user; repeat it for several", paths)
    .action(onDemand(io, async () => (await import("../found/found.js")).found));
}
