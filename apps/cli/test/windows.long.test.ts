/** The life of a node under the rules of Windows, as `windows-rules.js` imitates them. */
import { mkdtemp, readdir, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { launch, sealane, started } from "./command.js";
import { command } from "./fake-io.js";
import { LISTEN } from "./listen.js";

const env = {
  NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ""} --import=${new URL("windows-rules.js", import.meta.url)}`,
};
const FLAGS = [...LISTEN, "--snapshot-every", "4", "--json"];

test.runIf(process.platform === "linux")("a node starts, is killed, continues and is restored", async () => {
  const dir = await mkdtemp(join(tmpdir(), "sealane-windows-"));
  onTestFinished(() => rm(dir, { recursive: true, force: true }));
  // The path is too long for a Unix socket.
  const data = join(dir, "Ada Lovelace ".repeat(6), "node");
  const place = join(dir, "b");
  const secrets = join(dir, "s.json");
  const run = async (dataDir: string, ...args: string[]) => {
    const child = launch([...args, "--data-dir", dataDir, ...FLAGS], env);
    onTestFinished(() => void child.kill("SIGKILL"));
    const node = await started(child);
    return { ...node, service: ["--url", node.apiUrl, "--service-cert", join(dataDir, "service.pem")] };
  };

  const first = await run(data, "start");
  for (const key of "abcdefgh") expect(await command(["put", key, "1", ...first.service])).toMatchObject({ code: 0 });
  await expect.poll(async () => String(await readdir(join(data, "snapshots")))).toContain(".committed");
  const second = await sealane(["start", "--data-dir", data, ...FLAGS], { env });
  expect(second).toMatchObject({ code: 1, stderr: expect.stringContaining("a node already runs in") });
  first.process.kill("SIGKILL");
  expect((await first.end).stderr).toBe("");

  const again = await run(data, "start");
  expect(await command(["get", "h", ...again.service])).toMatchObject({ out: ["1"] });
  again.process.kill("SIGINT"); // Ctrl-C
  expect(await again.end).toMatchObject({ code: 0, stderr: "" });

  const key = join(data, "member0.encryption.private.pem");
  for (const args of [
    ["backup", place, "--data-dir", data],
    ["ledger", "archive", data, join(dir, "archive")],
    ["ledger", "recover-secrets", place, "--encryption-key", key, "--out", secrets],
  ]) {
    expect(await sealane(args, { env })).toMatchObject({ code: 0, stderr: "" });
  }
  const from = ["--secrets", secrets, "--service-cert", join(data, "service.pem")];
  const restored = await run(join(dir, "restored"), "restore", place, ...from);
  expect(await command(["get", "h", ...restored.service])).toMatchObject({ out: ["1"] });
});
