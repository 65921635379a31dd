/** What a bad disk does to the ledger of a stopped node. */
import { readdir, readFile, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { until } from "@sealane/release-data/programs";
import type { Machine } from "./machine.js";

const BLOCK_BYTES = 512;

const ledgerOf = ({ process }: Machine): string => join(process.dir, "ledger");

export async function damageEnd(machine: Machine): Promise<void> {
  const folder = ledgerOf(machine);
  for (const name of (await readdir(folder)).filter((each) => /^ledger_\d+$/.test(each))) {
    const bytes = await readFile(join(folder, name));
    bytes.writeUInt8(bytes.readUInt8(bytes.length - 1) ^ 1, bytes.length - 1);
    await writeFile(join(folder, name), bytes);
  }
}

/**
 * Chooses the oldest finished chunk that one of the others has too.
 * @returns a function that waits until the chunk is as before.
 */
export async function damageChunk(machine: Machine, others: readonly Machine[]): Promise<() => Promise<void>> {
  const elsewhere = new Set((await Promise.all(others.map((other) => readdir(ledgerOf(other))))).flat());
  const [name] = (await readdir(ledgerOf(machine)))
    .filter((each) => each.endsWith(".committed") && elsewhere.has(each))
    .sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  if (name === undefined) return async () => {};
  const path = join(ledgerOf(machine), name);
  const good = await readFile(path);
  const at = good.length >> 1;
  await writeFile(path, Buffer.from(good).fill(0, at, Math.min(good.length, at + BLOCK_BYTES)));
  return async () => void (await until(async () => (await readFile(path)).equals(good)));
}
