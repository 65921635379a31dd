/** What commands make of the files that were archived from the directory of a node. */
import { mkdtemp, readdir, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { connect } from "@sealane/client";
import { startNode } from "@sealane/node";
import { prepareRestore } from "@sealane/operate";
import { expect, onTestFinished, test } from "vitest";
import { run } from "../src/cli.js";
import { FakeIo } from "./fake-io.js";

async function command(...argv: string[]) {
  const io = new FakeIo();
  return { code: await run(argv, io), out: io.out.join("\n"), err: io.err.join("\n") };
}

test("archived entries are checked, backed up and restored, and those that are gone are named", async () => {
  const dir = await mkdtemp(join(tmpdir(), "sealane-archived-"));
  onTestFinished(() => rm(dir, { recursive: true, force: true }));
  const [dataDir, folder] = [join(dir, "node"), join(dir, "archive")];
  const node = await startNode({ dataDir, service: { type: "new" }, public: true, snapshotEvery: 6 });
  const client = connect({ urls: [node.apiUrl], serviceCertificate: node.serviceCertificate });
  for (let value = 0; node.state().snapshots.last < 50; value++) await client.put("key", value);
  client.close();
  await node.stop();
  await command("ledger", "archive", dataDir, folder);
  const verified = async () => command("ledger", "verify", dataDir, "--json");
  expect(JSON.parse((await verified()).out)).toMatchObject({ ok: true, firstSeqno: 1 });
  expect(await command("backup", join(dir, "whole"), "--data-dir", dataDir)).toMatchObject({ code: 0, err: "" });

  const secrets = join(dir, "secrets.json");
  const share = ["--encryption-key", join(dataDir, "member0.encryption.private.pem")];
  await command("ledger", "recover-secrets", dataDir, ...share, "--out", secrets);
  const { serviceCertificate } = node;
  const service = await prepareRestore({
    from: dataDir,
    serviceCertificate,
    ledgerSecrets: await readFile(secrets, "utf8"),
  });
  await (await startNode({ dataDir: join(dir, "restored"), service })).stop();
  expect(JSON.parse((await command("ledger", "verify", join(dir, "restored"), "--json")).out).firstSeqno).toBe(1);

  const [, second] = (await readdir(folder)).sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  const [first, last] = second.match(/\d+/g);
  await rm(join(folder, second));
  expect(await verified()).toMatchObject({
    code: 1,
    out: expect.stringContaining('"ok":false'),
    err: expect.stringContaining(`the entries ${first} to ${last} are in none of the node's archives (${folder})`),
  });
  const { err } = await command("backup", join(dir, "part"), "--data-dir", dataDir);
  expect(err).toContain(`the backup lacks the entries 1 to ${last}`);
  const restore = ["--secrets", secrets, "--service-cert", join(dataDir, "service.pem"), "--dry-run"];
  const preview = (name: string, ...more: string[]) =>
    command("restore", join(dir, name), "--data-dir", join(dir, "new"), ...restore, ...more);
  expect((await preview("part")).out).toContain(`missing: the entries 1 to ${last}.`);
  const startsAt = `${Number(last) + 1}`;
  const verifyPart = (...more: string[]) => command("ledger", "verify", join(dir, "part"), ...more);
  for (const check of [verifyPart, (...more: string[]) => preview("part", ...more)]) {
    const lacking = { code: 1, err: expect.stringContaining(`--starts-at ${startsAt}`) };
    expect(await check()).toMatchObject(lacking);
    expect(await check("--starts-at", last)).toMatchObject(lacking);
    expect(await check("--starts-at", startsAt)).toMatchObject({ code: 0 });
  }
  await rm(join(dir, "whole", "ledger", second));
  expect(await preview("whole")).toMatchObject({
    code: 1,
    err: expect.stringContaining(`entries ${first} to ${last}`),
  });

  await rm(folder, { recursive: true });
  expect(await verified()).toMatchObject({ code: 1, err: expect.stringContaining("nothing before entry") });
  // An archive that is taken out of the note is not checked either.
  const archives = join(dataDir, "archives.json");
  await writeFile(archives, JSON.stringify({ ...JSON.parse(await readFile(archives, "utf8")), folders: [] }));
  const lacking = { code: 1, err: expect.stringContaining("the ledger lacks the entries 1 to") };
  expect(await verified()).toMatchObject(lacking);
  await rm(archives);
  expect(await verified()).toMatchObject(lacking);
  const foresee = (...flags) => command("recover", "--dry-run", "--data-dir", dataDir, ...flags);
  expect(await foresee()).toMatchObject({ ...lacking, out: expect.stringContaining("missing: the entries 1 to") });
  expect(await foresee("--starts-at", `${last + 1}`)).toMatchObject({ code: 0 });

  // A node that has heard of later commits gives no complete backup. A recovery outdates its note.
  const { view } = node.state();
  const backUpWith = async (note) => {
    await writeFile(join(dataDir, "behind.json"), JSON.stringify({ version: 1, ...note }));
    return command("backup", join(dir, "part"), "--data-dir", dataDir);
  };
  expect(await backUpWith({ view, seqno: 9_000 })).toMatchObject({
    code: 1,
    out: expect.stringMatching(/^incomplete/),
    err: expect.stringContaining("the node is behind: its service has committed the entries up to 9000"),
  });
  const loss = "lost: committed entries up to 9000 at least";
  expect((await command("recover", "--dry-run", "--data-dir", dataDir)).out).toContain(loss);
  expect(await preview("node", "--starts-at", "9000")).toMatchObject({
    code: 1,
    out: expect.stringContaining(loss),
    err: expect.stringContaining("--to"),
  });
  expect(await backUpWith({ view: view - 1, seqno: 9_000 })).toMatchObject({ code: 0 });
  expect(await backUpWith({ view, seqno: 50 })).toMatchObject({ code: 0 });
  expect(await backUpWith({}), "the only node needs no note").toMatchObject({ code: 0 });

  const ofAnother = ["--service-cert", join(dir, "restored", "service.pem")];
  expect(await command("backup", join(dir, "other"), "--data-dir", dataDir, ...ofAnother)).toMatchObject({
    code: 1,
    err: expect.stringContaining("does not fit the service certificate"),
  });

  // What is left of a ledger that has lost its end is valid in itself.
  const names = (await readdir(join(dataDir, "ledger"))).sort((a, b) => a.localeCompare(b, "en", { numeric: true }));
  await rm(join(dataDir, "ledger", names.at(-1)));
  expect(await verified()).toMatchObject({
    code: 1,
    out: expect.stringContaining('"ok":false'),
    err: expect.stringContaining("has noted that it had entry"),
  });
});
