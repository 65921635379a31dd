import { mkdir, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { connect } from "@sealane/client";
import { open } from "@sealane/embedded";
import { defineApp, migration } from "@sealane/node";
import { startCluster } from "@sealane/node/testing";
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

test("start refuses a forgotten --app, also with --public", async () => {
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
  expect(await start()).toEqual({ code: 1, err: expect.stringContaining("Give that one with --app") });
  expect(await start("--public")).toEqual({ code: 1, err: expect.stringContaining("Give that one with --app") });
  expect(await start("--app", "records")).toEqual({ code: 1, err: expect.stringContaining("give --public") });
});

async function temporaryDir(): Promise<string> {
  const dir = await mkdtemp(join(tmpdir(), "sealane-app-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  return dir;
}

test("status finds a closed folder healthy whose application has a migration", async () => {
  const dir = await temporaryDir();
  const app = defineApp({ name: "shop", endpoints: {}, migrations: [migration("first", () => {})] });
  await (await open(dir, { app })).close();
  expect(await command(["status", "--data-dir", dir])).toMatchObject({ code: 0 });
});

test("a dry run refuses the application that the real run refuses", async () => {
  const dir = await temporaryDir();
  const [node, secrets] = [join(dir, "node"), join(dir, "secrets.json")];
  const hello = fileURLToPath(new URL("hello.js", import.meta.url));
  const io = new FakeIo();
  const ended = run(["start", "--data-dir", node, ...ANY_PORT, "--app", hello, "--json"], io);
  await io.spoken;
  io.signal("SIGTERM");
  await ended;
  const member = ["--encryption-key", join(node, "member0.encryption.private.pem")];
  expect(await command(["ledger", "recover-secrets", node, ...member, "--out", secrets])).toMatchObject({ code: 0 });
  const trusting = ["--secrets", secrets, "--service-cert", join(node, "service.pem")];
  for (const args of [
    ["recover", "--dry-run", "--data-dir", node],
    ["restore", node, "--dry-run", "--data-dir", join(dir, "new"), ...trusting],
  ]) {
    expect(await command(args)).toMatchObject({ code: 1, err: expect.stringContaining("none was given") });
    const other = await command([...args, "--app", "sealane/audit/app"]);
    expect(other).toMatchObject({ code: 1, err: expect.stringContaining("and not to") });
    expect(await command([...args, "--app", hello])).toMatchObject({ code: 0 });
  }
});

test("start, status and the dry run of a restore say that a service is public", async () => {
  const dir = await temporaryDir();
  const node = join(dir, "node");
  const io = new FakeIo();
  const ended = run(["start", "--data-dir", node, ...ANY_PORT, "--public"], io);
  onTestFinished(async () => {
    if (!isStopped) io.signal("SIGTERM");
    await ended;
  });
  let isStopped = false;
  const line = expect.stringMatching(/^access: +public: anybody .* may read and write/);
  await expect.poll(() => io.out).toContainEqual(line);
  const url = io.out.find((each) => each.startsWith("clients:"))?.split(/ +/)[1] ?? "";
  const service = ["--service-cert", join(node, "service.pem")];
  expect((await command(["status", "--url", url, ...service])).out).toContainEqual(line);
  isStopped = true;
  io.signal("SIGTERM");
  await ended;
  const restore = ["restore", node, "--dry-run", "--key", join(node, "member0.encryption.private.pem"), ...service];
  expect((await command(restore)).out.join()).toContain("will be public: anybody");
  const closed = await command([...restore, "--app", "sealane/log"]);
  expect([closed.code, closed.out.join()]).toEqual([0, expect.not.stringContaining("public")]);
});

test("a backup that closes a public service says that the others are still open", async () => {
  const dir = await temporaryDir();
  const cluster = await startCluster({ nodes: 3, public: true, dir });
  onTestFinished(() => cluster.stop());
  const at = cluster.nodes.findIndex((node) => node.state().role !== "primary");
  await cluster.nodes[at]?.stop();
  const io = new FakeIo();
  const ended = run(["start", "--data-dir", join(dir, `node${at}`), "--app", "sealane/log"], io);
  onTestFinished(async () => {
    io.signal("SIGTERM");
    await ended;
  });
  const line = expect.stringMatching(/^access: +not closed yet/);
  await expect.poll(() => io.out).toContainEqual(line);
  await expect.poll(() => io.err.join()).toContain("the service is not closed yet");
  const service = ["--url", cluster.urls[at] ?? "", "--service-cert", join(dir, "node0", "service.pem")];
  const { out } = await command(["status", ...service, "--member-key", join(dir, "node0", "member0.private.pem")]);
  expect(out).toContainEqual(line);
  expect(io.out.join()).not.toMatch(/setting\.txt|Only programs/);
});

test("start names a project that has an earlier release than the command", async () => {
  const dir = await temporaryDir();
  const installed = join(dir, "node_modules", "sealane");
  await mkdir(installed, { recursive: true });
  const exports = { "./node": "./node.mjs", "./package.json": "./package.json" };
  await writeFile(join(installed, "package.json"), JSON.stringify({ version: "0.5.0", exports }));
  await writeFile(
    join(installed, "node.mjs"),
    'export const isOwnApp = () => true, holdsNode = () => false, startNode = () => Promise.reject(new Error("no"));',
  );
  await writeFile(join(dir, "app.mjs"), 'export default { name: "shop", routes: [] };');
  const { err } = await command(["start", "--data-dir", join(dir, "node"), ...ANY_PORT, "--app", join(dir, "app.mjs")]);
  expect(err).toMatch(/runs with Sealane 0\.5\.0 of the project in \S*sealane-app-\w+\. Install/);
});
