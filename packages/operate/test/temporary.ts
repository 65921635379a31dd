import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";

/** Makes a directory that lasts until the test ends. The result gives a path in it. */
export async function temporary(): Promise<(...names: string[]) => string> {
  const dir = await mkdtemp(join(tmpdir(), "sealane-operate-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  return (...names) => join(dir, ...names);
}
