/** What the node of a log tells its operator: where the setting is, and the next command. */
import { existsSync } from "node:fs";
import { readFile } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import type { RunningNode } from "@sealane/node";
import { settingOf } from "@sealane/node/internal";
import { formatAddress, parseAddress } from "@sealane/wire";
import { formatSetting } from "@sealane/wire/internal";
import { isLoopback } from "../loopback.js";
import { shell } from "../shell.js";
import { memberFlags } from "./member-flags.js";

/** The smallest service that survives the loss of a node. */
const NODES_ENOUGH = 3;

export interface LogFacts {
  /** The setting without a key. It is no secret. */
  readonly serviceUrl: string;
  /** The file with the setting of the first API key. */
  readonly settingFile: string | null;
}

export function logFacts(node: RunningNode, dataDir: string): LogFacts {
  const settingFile = [resolve(dataDir, NODE_FILES.setting)].find(existsSync) ?? null;
  return { serviceUrl: formatSetting(settingOf(node)), settingFile };
}

/** @param showsKey - Only for a terminal, because other output may go to a log. */
export async function keyLines({ serviceUrl, settingFile }: LogFacts, showsKey: boolean): Promise<string[]> {
  const head = "Only programs with an API key can use this log.";
  if (settingFile === null)
    return [`${head} To make a key, run:`, `  sealane user add NAME ${memberFlags(serviceUrl)}`];
  if (!showsKey) return [`${head} Give \`connect\` the line in ${settingFile}, and keep it secret.`];
  return [
    `${head} Give \`connect\` this setting, and keep it secret:`,
    `  ${(await readFile(settingFile, "utf8")).trim()}`,
  ];
}

/** The key stays in its file, because other users of the machine can read a command line. */
export function firstWriteLines({ serviceUrl, settingFile }: LogFacts): string[] {
  if (settingFile === null) return [];
  const put = `sealane put ship-1 42 --url ${shell.word(serviceUrl)} --user-api-key ${shell.word(settingFile)}`;
  return ["The node runs until you press Ctrl-C. Try it in another terminal:", `  ${put}`];
}

/** Says how to add a node, until there are enough. */
export function growthLines(node: RunningNode, dataDir: string): string[] {
  const setting = settingOf(node);
  const count = setting.addresses.length;
  if (count >= NODES_ENOUGH)
    return [
      `The service has ${count} nodes. A new process reaches it through any address in its setting, so name them all:`,
      `  ${setting.addresses.join()}`,
      existsSync(resolve(dataDir, NODE_FILES.setting))
        ? `${NODE_FILES.setting} on this node has them already.`
        : "`sealane user add` makes an API key, and a setting that has them all.",
    ];
  const isLocal = isLoopback(node.apiUrl) || node.apiAddress.startsWith("127.");
  const { host, port } = parseAddress(node.apiAddress);
  const api = isLocal ? formatAddress({ host, port: port + 1 }) : `ITS_HOST:${port}`;
  const next = `node${count + 1}`;
  const flags = { url: formatSetting(setting), "data-dir": isLocal ? join(dirname(dataDir), next) : next, api };
  const words = Object.entries(flags).map(([name, value]) => `--${name} ${shell.word(value)}`);
  return [
    `${NODES_ENOUGH} nodes survive the loss of one. To add a node, run ${isLocal ? "in another terminal" : "on its machine"}:`,
    `  sealane join ${words.join(" ")}`,
    ...(isLocal && count === 1
      ? [`Other machines reach this node only if you start it with --api ITS_HOST:${port}.`]
      : []),
  ];
}
