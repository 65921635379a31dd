/** What the commands say about a node with one wrong bit in an old chunk. */
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "@sealane/client";
import { startNode } from "@sealane/node";
import { damageEntry } from "@sealane/test-support/damage";
import { settled } from "@sealane/test-support/settled";
import { expect, onTestFinished, test, vi } from "vitest";
import { run } from "../src/cli.js";
import { FakeIo } from "./fake-io.js";

async function command(...argv) {
  const io = new FakeIo();
  return { code: await run(argv, io), out: io.out.join("\n"), err: io.err.join("\n") };
}

/** A second call of `flip` mends the chunk. */
async function damagedNode() {
  const dir = await mkdtemp(join(tmpdir(), "sealane-damaged-past-"));
  onTestFinished(() => rm(dir, { recursive: true, force: true }));
  const options = { dataDir: join(dir, "node"), cacheBytes: 16_384, snapshotEvery: 6 };
  const node = await startNode({ ...options, service: { type: "new" }, public: true });
  const client = connect({ urls: [node.apiUrl], serviceCertificate: node.serviceCertificate });
  for (let value = 0; node.state().snapshots.last < 50; value++) await client.put("key", value);
  client.close();
  await node.stop();
  const ledger = join(options.dataDir, "ledger");
  const name = (await readdir(ledger)).find((each) => each.startsWith("ledger_1-"));
  const flip = () => damageEntry(ledger, 1, "value");
  await flip();
  return { dir, options, name, flip };
}

async function resumed(options) {
  const node = await startNode({ ...options, service: { type: "resume" } });
  onTestFinished(() => node.stop());
  await settled(node);
  const status = (...flags) =>
    command("status", "--url", node.apiUrl, "--service-cert", join(options.dataDir, "service.pem"), ...flags);
  return { node, status };
}

test.each(["with", "without"])("%s a page file, status fails from the discovery until the repair", async (how) => {
  const { options, flip } = await damagedNode();
  if (how === "without") await rm(join(options.dataDir, "pages.cache"));
  const { node, status } = await resumed(options);
  await vi.waitUntil(() => node.vitals.hasScrubFailed, 60_000);
  const { code, out } = await status();
  expect(out).toMatch(/^service: .*damaged/m);
  expect(out).toMatch(/^history: +DAMAGED on 1 node, and whole on 0 of 1/m);
  expect(code).toBe(1);
  expect(JSON.parse((await status("--json")).out).ok).toBe(false);
  await node.stop();

  // The node knows of the damage from its start, and finds out by itself when it is gone.
  const again = await resumed(options);
  expect(await again.status()).toMatchObject({ code: 1, out: expect.stringContaining("sealane ledger repair") });
  await flip();
  await expect
    .poll(() => again.status())
    .toMatchObject({ code: 0, out: expect.stringContaining("whole on 1 of 1 node") });
});

test("ledger archive makes room all the same, but fails and names the chunk", async () => {
  const { dir, options, name } = await damagedNode();
  const bytes = await readFile(join(options.dataDir, "ledger", name));
  for (const flags of [["--dry-run"], []]) {
    const result = await command("ledger", "archive", options.dataDir, join(dir, "archive"), ...flags);
    expect(result).toMatchObject({ code: 1, err: expect.stringContaining(`${name} is damaged`) });
  }
  expect(await readFile(join(dir, "archive", name))).toEqual(bytes);
  const { status } = await resumed(options);
  await expect.poll(() => status()).toMatchObject({ code: 1, out: expect.stringContaining("DAMAGED") });
});

test("a start that has skipped a damaged snapshot takes another one", async () => {
  const { options, flip } = await damagedNode();
  await flip();
  const folder = join(options.dataDir, "snapshots");
  const [name] = (await readdir(folder)).sort((a, b) => b.localeCompare(a, "en", { numeric: true }));
  await writeFile(join(folder, name), (await readFile(join(folder, name))).fill(0, 100, 200));
  await rm(join(options.dataDir, "pages.cache"));
  expect(await command("recover", "--dry-run", "--data-dir", options.dataDir)).toMatchObject({
    code: 1,
    err: expect.stringMatching(`${name} is damaged.*move it elsewhere`),
  });
  const { status } = await resumed(options);
  await expect.poll(() => status()).toMatchObject({ code: 0, out: expect.stringContaining(`repaired ${name}`) });
  expect(await command("ledger", "verify", options.dataDir)).toMatchObject({ code: 0 });
});

test("status fails soon after a running node has lost an older chunk", async () => {
  const { options, flip } = await damagedNode();
  await flip();
  const folder = join(options.dataDir, "ledger");
  for (const name of ["pages.cache", "snapshots"]) await rm(join(options.dataDir, name), { recursive: true });
  const { node, status } = await resumed(options);
  const client = connect({ urls: [node.apiUrl], serviceCertificate: node.serviceCertificate });
  onTestFinished(() => client.close());
  for (let value = 0; node.state().snapshots.last < 80; value++) await client.put("key", value);
  // The node may have noted its snapshot. Then it reports that loss until it has checked a new one.
  await expect.poll(() => status()).toMatchObject({ code: 0 });
  const [, second] = (await readdir(folder)).sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  await rm(join(folder, second));
  const out = expect.stringMatching(/lacks (entry|the entries) \d.*DAMAGED/s);
  await vi.waitFor(async () => expect(await status()).toMatchObject({ code: 1, out }), 60_000);
});

test("status and ledger verify fail if the only node has lost its oldest entries", async () => {
  const { options, name } = await damagedNode();
  await rm(join(options.dataDir, "ledger", name));
  const verify = async () =>
    expect(await command("ledger", "verify", options.dataDir)).toMatchObject({
      code: 1,
      err: expect.stringContaining("the ledger lacks the entries 1 to"),
    });
  await verify();
  await (await resumed(options)).node.stop();
  await verify();
  const { status } = await resumed(options);
  expect(await status()).toMatchObject({ code: 1, out: expect.stringMatching(/^service: .*oldest.*NOT WHOLE/s) });
});
