import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { open } from "../src/index.js";

/** @returns the path of a folder that does not exist yet. */
export async function newFolder(name = "ledger"): Promise<string> {
  const dir = await mkdtemp(join(tmpdir(), "sealane-embedded-"));
  onTestFinished(() => rm(dir, { recursive: true, force: true, maxRetries: 5 }));
  return join(dir, name);
}

/** Opens a ledger for one test, which may damage its folder. */
export async function opened(folder, options = {}) {
  const ledger = await open(folder, options);
  onTestFinished(() => ledger.close().catch(() => {}));
  return ledger;
}

/** SEALANE_SEED chooses as many other ones. */
export function seeds(count: number): number[] {
  return Array.from({ length: count }, (_, index) => 1_000 * (Number(process.env.SEALANE_SEED ?? 1) - 1) + index + 1);
}

export async function all(items) {
  const list = [];
  for await (const item of items) list.push(item);
  return list;
}
