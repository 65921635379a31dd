/** `sealane boot`: the one command of a measured image. The host says in a file how it starts. */
import { join } from "node:path";
import { Command } from "commander";
import { CHOOSERS } from "../boot/choosers.js";
import { HOST_FILE, type HostSettings, hostSettingsOf } from "../boot/host-settings.js";
import type { Io } from "../io.js";
import { addCommand } from "./command.js";
import { joinNode } from "./join.js";
import { curveOption, type FoundingFlags, hostInput, newServiceOf } from "./node-checks.js";
import { addNodeOptions } from "./node-options.js";
import { restoreNode } from "./restore.js";
import { type NodeFlags, runNode } from "./run-node.js";

/** The host puts a backup into this folder of the data directory, so that it chooses no path. */
const BACKUP = "backup";

/** `boot/host-settings.ts` reads the file that this describes. */
const DESCRIPTION = [
  "Run this in a measured image, with the same flags on all nodes. The file host.json in the data directory " +
    "says whether the node starts, joins, recovers or restores, and at which addresses. The host can choose " +
    "nothing else. The command runs until you stop it.",
  'An example of host.json: {"version": 1, "way": "join", "url": "https://10.0.0.1:8001", "service-cert": ' +
    '"PEM"}. Its fields have the names of the flags of `sealane start`, `join`, `recover` and `restore`. Where a ' +
    'flag takes a path, the field holds the PEM text. After a recovery or a restore, change "way" to "join" for ' +
    "the next boot.",
].join("\n\n");

export function addBoot(program: Command, io: Io): void {
  const command = addCommand(program, "boot", {
    summary: "start an attested node as its host asks",
    description: DESCRIPTION,
    example: "boot --attestation snp --data-dir /data --app /app/app.js",
  });
  for (const option of addNodeOptions(new Command()).addOption(curveOption()).options) {
    if (["host", "nobody"].includes(Reflect.get(CHOOSERS, option.name()))) continue;
    command.addOption(option.name() === "attestation" ? option.makeOptionMandatory() : option);
  }
  command.action(async (image: NodeFlags & Pick<FoundingFlags, "curve">) => {
    const flags = { ...(await readHostSettings(image.dataDir)), ...image };
    switch (flags.way) {
      case "start": {
        const service = await newServiceOf(flags);
        return runNode(io, flags, async () => service);
      }
      case "join":
        return joinNode(io, flags);
      case "recover":
        return runNode(io, flags, async () => ({ type: "recover" }));
      case "restore":
        return restoreNode(io, join(flags.dataDir, BACKUP), flags);
      default:
        return flags satisfies never;
    }
  });
}

async function readHostSettings(dataDir: string): Promise<HostSettings> {
  const { readText } = await import("../inputs.js");
  return hostSettingsOf(await readText(hostInput(join(dataDir, HOST_FILE), dataDir), "the host's settings"));
}
