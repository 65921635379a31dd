/** Reads the command line, and makes or loads the keys. It changes no file. */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import { load } from "./files.js";
import { founderKeys, joinerKeys, type Keys } from "./join.js";
import { fail, print } from "./print.js";

export const HOST = "127.0.0.1";
const USAGE = "Usage: main.js found FOLDER [--port 7401] | join FOLDER INVITATION [--port 7402] | start FOLDER";

export function readArguments(): { isNew: boolean; folder: string; port: number; keys: Keys } {
  if (process.argv.includes("--help")) {
    print(USAGE);
    process.exit(0);
  }
  const { values, positionals } = parseArgs({ allowPositionals: true, options: { port: { type: "string" } } });
  const [command = "", folder = "", invitation = ""] = positionals;
  const nodePath = join(folder, "node.json");
  if (positionals.length !== { found: 2, join: 3, start: 2 }[command]) fail(USAGE);
  if (command === "start") {
    if (values.port !== undefined) fail("A node keeps its first port. Leave out --port.");
    if (!existsSync(nodePath)) fail(`${folder} holds no node. Check the path, or use "found" or "join".`);
    return { isNew: false, folder, ...load<{ port: number; keys: Keys }>(nodePath, "node 1") };
  }
  const port = Number(values.port ?? (command === "found" ? 7401 : 7402));
  if (!Number.isInteger(port) || port < 1 || port > 65_535) fail("Give --port a number from 1 to 65535.");
  if (existsSync(nodePath)) fail(`${folder} holds a node already. Run it with "start ${folder}".`);
  if (existsSync(folder) && readdirSync(folder).length > 0) fail(`${folder} is not empty. Choose a new folder.`);
  if (command === "found") return { isNew: true, folder, port, keys: founderKeys(`${HOST}:${port}`) };
  if (!existsSync(invitation)) fail(`There is no invitation at ${invitation}. Run "found" first.`);
  return { isNew: true, folder, port, keys: joinerKeys(load(invitation, "invitation 1")) };
}
