import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { connect } from "@sealane/client";
import { expect, onTestFinished, test } from "vitest";
import { run } from "../src/cli.js";
import { command, FakeIo, ONE_LINE } from "./fake-io.js";

const ANY_PORT = ["--node", "127.0.0.1:0", "--api", "127.0.0.1:0"];

test("start --app runs the application of a module", async () => {
  const dir = await mkdtemp(join(tmpdir(), "sealane-app-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  const dataDir = ["--data-dir", join(dir, "node")];
  const missing = await command(["start", ...dataDir, ...ANY_PORT, "--app", join(dir, "none.js")]);
  expect(missing).toMatchObject({ code: 1, out: [], err: expect.stringMatching(ONE_LINE) });

  const io = new FakeIo();
  const app = fileURLToPath(new URL("hello.js", import.meta.url));
  const ended = run(["start", ...dataDir, ...ANY_PORT, "--app", app, "--json"], io);
  onTestFinished(async () => {
    io.signal("SIGTERM");
    await ended;
  });
  await io.spoken;
  expect(io.err).toEqual([]);
  const { apiUrl } = JSON.parse(io.out[0] ?? "") as { apiUrl: string }; // its documented line
  const serviceCertificate = await readFile(join(dir, "node", "service.pem"), "utf8");
  const client = connect({ urls: [apiUrl], serviceCertificate });
  onTestFinished(() => client.close());
  expect(await client.call("GET /hello")).toBe("Hello");
});

test("start refuses a forgotten --app, and takes the default application by its name", async () => {
  const dir = await mkdtemp(join(tmpdir(), "sealane-app-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  const start = async (...flags: readonly string[]) => {
    const io = new FakeIo();
    const ended = run(["start", "--data-dir", dir, ...ANY_PORT, "--json", ...flags], io);
    await Promise.race([io.spoken, ended]);
    if (io.out.length > 0) io.signal("SIGTERM");
    return { code: await ended, err: io.err.join() };
  };
  expect(await start("--app", fileURLToPath(new URL("hello.js", import.meta.url)))).toEqual({ code: 0, err: "" });
  expect(await start()).toEqual({ code: 1, err: expect.stringContaining("--app records") });
  expect(await start("--app", "records")).toEqual({ code: 0, err: "" });
});
