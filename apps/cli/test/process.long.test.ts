/** Tests that need a real process. */
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "node:tls";
import { expect, test } from "vitest";
import { launch, sealane, started } from "./command.js";

test.concurrent("--version prints the version", async () => {
  const version = { code: 0, stdout: expect.stringMatching(/^\d+\.\d+\.\d+\n$/), stderr: "" };
  expect(await sealane(["--version"])).toEqual(version);
});

test.concurrent("a closed stdout is not an error", async () => {
  expect(await sealane(["--help"], { closeStdout: true })).toMatchObject({ code: 0, stderr: "" });
});

// Only the test's own `onTestFinished` knows which of the concurrent tests has finished.
test.concurrent("an uncaught error is one line", async ({ onTestFinished }) => {
  const dir = await mkdtemp(join(tmpdir(), "sealane-process-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  const preload = join(dir, "late.mjs");
  await writeFile(
    preload,
    `const timer = setInterval(() => {
      if (process.listenerCount("uncaughtException") === 0) return;
      clearInterval(timer);
      throw new Error("late\\nand long");
    }, 1);`,
  );
  const { code, stderr } = await sealane(["append", "-", "--service-cert", "service.pem"], {
    env: { NODE_OPTIONS: `--import ${preload}` },
    keepStdinOpen: true,
  });
  expect({ code, stderr }).toEqual({ code: 1, stderr: "sealane: unexpected failure: late and long.\n" });
});

test.runIf(process.platform === "linux")("clients cannot use up the file descriptors", async ({ onTestFinished }) => {
  const dir = await mkdtemp(join(tmpdir(), "sealane-process-"));
  const args = ["start", "--public", "--data-dir", dir, "--node", "127.0.0.1:0", "--api", "127.0.0.1:0", "--json"];
  // Node.js opens many modules at once, so it needs up to 200 descriptors to load a node.
  const node = await started(launch(args, {}, ["sh", "-c", 'ulimit -n 320 && exec "$@"', "sh"]));
  const sockets = [];
  onTestFinished(async () => {
    for (const socket of sockets) socket.destroy();
    node.process.kill();
    await node.end;
    await rm(dir, { recursive: true });
  });
  const ca = await readFile(join(dir, "service.pem"));
  for (let client = 0; client < 330; client++) {
    const socket = connect({ host: "127.0.0.1", port: Number(new URL(node.apiUrl).port), ca });
    sockets.push(socket.on("error", () => {}));
    socket.write("GET /health HTTP/1.1\r\nhost: node\r\n\r\n");
    await new Promise((resolve) => socket.on("data", resolve).on("close", resolve));
  }
  const service = ["--url", node.apiUrl, "--service-cert", join(dir, "service.pem")];
  expect(await sealane(["put", "ship", "1", ...service])).toMatchObject({ code: 0, stderr: "" });
  expect(node.process.exitCode).toBe(null);
});
