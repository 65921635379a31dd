/** `sealane join`: asks a service to let this node in. */

import { isSetting } from "@sealane/wire/internal";
import type { Command } from "commander";
import type { Input } from "../inputs.js";
import type { Io } from "../io.js";
import { sentenceOf } from "../sentence.js";
import { urlOrSetting } from "../served-log/url-option.js";
import { addCommand } from "./command.js";
import { inputOf } from "./node-checks.js";
import { addNodeOptions } from "./node-options.js";
import { type NodeFlags, runNode } from "./run-node.js";

interface JoinOptions extends NodeFlags {
  readonly url: string;
  readonly serviceCert: Input;
  readonly fromBeginning?: boolean;
}

export function addJoin(program: Command, io: Io): void {
  const command = addCommand(program, "join", {
    summary: "start a node that joins a service",
    description:
      "Start a node that asks to join a service. It takes part once members trust it with `sealane trust`. If the data directory already " +
      "holds a node, that node continues. The command runs until you stop it.",
    example:
      "join --url https://127.0.0.1:8001 --service-cert node0/service.pem --data-dir ./node1 \\\n" +
      "      --node 127.0.0.1:7002 --api 127.0.0.1:8002",
  });
  command
    .requiredOption(
      "--url <url>",
      "the service's setting (sealane://…), or the address of any of its nodes",
      urlOrSetting(command, { keepsKey: false }),
    )
    .requiredOption(
      "--service-cert <file>",
      "the service certificate in PEM, unless --url is a setting; the node trusts only this service",
    )
    .option("--from-beginning", "copy the whole ledger instead of starting from the newest snapshot");
  addNodeOptions(command).action((options: JoinOptions) => joinNode(io, options));
}

export async function joinNode(io: Io, options: JoinOptions): Promise<void> {
  const from = options.fromBeginning === true ? "beginning" : "snapshot";
  if (isSetting(options.url)) {
    const { joinTarget } = await import("../served-log/join-target.js");
    return runNode(io, options, async (isHeld, signal) => {
      const { url, serviceCertificate } = await joinTarget(io, options, isHeld, signal);
      return { type: "join", url: await urlFor(io, url, isHeld), serviceCertificate, from };
    });
  }
  const { readServicePem } = await import("../inputs.js");
  const pem = await readServicePem(inputOf(options, options.serviceCert));
  await runNode(io, options, async (isHeld) => {
    const url = await urlFor(io, options.url, isHeld);
    return { type: "join", url, serviceCertificate: pem, from };
  });
}

async function urlFor(io: Io, url: string, isHeld: boolean): Promise<string> {
  const { endorsedUrl, isLoopback } = await import("../loopback.js");
  // A node that takes part already does not need this address, so it must not wait for it.
  if (isHeld && !isLoopback(url)) return url;
  return endorsedUrl(url).catch((error: unknown) => {
    if (!isHeld) io.warnLine(`sealane: ${url} does not answer: ${sentenceOf(error)} This node keeps trying.`);
    return url;
  });
}
