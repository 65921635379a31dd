/**
 * Where each node of the cluster listens. Nodes know each other by address, so a cluster needs the
 * same ports when it starts again. `cluster.json` in the data directory remembers them.
 */

import { readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { errorCode } from "@sealane/wire";
import { z } from "zod";
import { DemoError } from "../errors.js";
import { choosePorts } from "./ports.js";

const Port = z.int().min(1).max(65_535);
const NodePorts = z.object({
  api: Port,
  /** Where the node listens for other nodes. */
  node: Port,
  /** The proxy in front of the node. Other nodes know only this port. */
  published: Port,
  /** Members have removed the node. */
  removed: z.literal(true).optional(),
});
export type NodePorts = Readonly<z.infer<typeof NodePorts>>;
const Remembered = z.object({ nodes: z.array(NodePorts).min(1) });

const FILE = "cluster.json";
/** Offsets from the page's port. With at most 7 nodes the ranges do not overlap. */
const API_OFFSET = 1;
const PUBLISHED_OFFSET = 11;
const NODE_OFFSET = 21;

/** The ports of an earlier run in this data directory, or undefined if there was none. */
export async function readAddresses(dataDir: string): Promise<readonly NodePorts[] | undefined> {
  const file = join(dataDir, FILE);
  try {
    return Remembered.parse(JSON.parse(await readFile(file, "utf8"))).nodes;
  } catch (cause) {
    if (errorCode(cause) === "ENOENT") return undefined;
    if (errorCode(cause) !== undefined) throw new DemoError(`${file} cannot be read`, { cause });
    throw new DemoError(`${file} is damaged. Choose another --data-dir, or remove this one`, { cause });
  }
}

/**
 * Chooses ports for `count` nodes. With `basePort` they are the same in each run, if free.
 * @param first - The number of the first of these nodes.
 */
export async function chooseAddresses(
  first: number,
  count: number,
  basePort: number | undefined,
): Promise<readonly NodePorts[]> {
  const wanted = (offset: number) =>
    Array.from({ length: count }, (_, index) =>
      basePort === undefined ? undefined : basePort + offset + first + index,
    );
  const ports = await choosePorts([...wanted(API_OFFSET), ...wanted(PUBLISHED_OFFSET), ...wanted(NODE_OFFSET)]);
  const at = (row: number, index: number) => ports[row * count + index] ?? 0;
  return Array.from({ length: count }, (_, index) => ({
    api: at(0, index),
    published: at(1, index),
    node: at(2, index),
  }));
}

export async function writeAddresses(dataDir: string, nodes: readonly NodePorts[]): Promise<void> {
  await writeFile(join(dataDir, FILE), `${JSON.stringify({ nodes }, undefined, 2)}\n`);
}
