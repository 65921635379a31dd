import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { warned } from "@sealane/client/internal";
import { onTestFinished, vi } from "vitest";
import { open, openTemporary } from "../src/index.js";
import { neighbours } from "../src/neighbours.js";

/** @returns the path of a folder that does not exist yet. */
export async function newFolder(name = "ledger"): Promise<string> {
  const dir = await mkdtemp(join(tmpdir(), "sealane-embedded-"));
  onTestFinished(() => rm(dir, { recursive: true, force: true, maxRetries: 5 }));
  return join(dir, name);
}

/** Opens a ledger for one test, which may damage its folder. A guest uses the socket. */
export async function opened(folder, options = {}) {
  overSockets();
  const ledger = await open(folder, options);
  onTestFinished(() => ledger.close().catch(() => {}));
  return ledger;
}

export async function temporary(options = {}) {
  const ledger = await openTemporary(options);
  onTestFinished(() => ledger.close());
  return ledger;
}

/** @returns the warnings of the process from now on, until the test ends. */
export function warnings(): string[] {
  const heard = [];
  warned.clear(); // Test files share a process, which gets each warning only once.
  const spy = vi.spyOn(process, "emitWarning").mockImplementation((text) => void heard.push(text));
  onTestFinished(() => spy.mockRestore());
  return heard;
}

/** Until the test ends, a guest in this process uses the socket, as one in another process does. */
export function overSockets(): void {
  const spy = vi.spyOn(neighbours().holders, "get").mockReturnValue(undefined);
  onTestFinished(() => spy.mockRestore());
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
