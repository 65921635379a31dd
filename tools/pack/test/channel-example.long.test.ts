/** The install test runs the same example from the packed file, but needs a registry. */
import { mkdir, mkdtemp, rm, symlink } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished, test } from "vitest";
import { runChannelExample } from "./channel-example.js";
import { ROOT } from "./machine.js";

test("the example of the channel runs as two processes", async () => {
  const cwd = await mkdtemp(join(tmpdir(), "sealane-channel-"));
  onTestFinished(() => rm(cwd, { recursive: true }));
  await mkdir(join(cwd, "node_modules/@sealane"), { recursive: true });
  await symlink(join(ROOT, "packages/channel"), join(cwd, "node_modules/@sealane/channel"));
  await runChannelExample({ cwd }, "@sealane/channel/tcp");
});
