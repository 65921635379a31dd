import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";

/** @returns the path of a folder that does not exist yet. */
export async function newFolder(name = "ledger"): Promise<string> {
  const dir = await mkdtemp(join(tmpdir(), "sealane-embedded-"));
  onTestFinished(() => rm(dir, { recursive: true, force: true, maxRetries: 5 }));
  return join(dir, name);
}
