/** Entries that a node's disk lacks: it fetches them, or reads them in an archive or at a node. */
import { cp, readdir, readFile, rename, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { verifyLedger } from "@sealane/ledger";
import { backUp, backupContents } from "@sealane/ledger/backup";
import { backupDirectory } from "@sealane/ledger/files";
import { damageEntry } from "@sealane/test-support/damage";
import { describe, expect, it } from "vitest";
import { backupSource, recordsApp } from "../src/index.js";
import {
  archive,
  chunkOf,
  chunksIn,
  expectProven,
  grow,
  holdingOf,
  OPTIONS,
  problemsOf,
  refusalOf,
  until,
  withPast,
  write,
} from "./past-world.js";
import {
  call,
  copyOf,
  joined,
  joining,
  memberKey,
  remove,
  resume,
  sharedByTests,
  signedBy,
  temporaryDir,
  verifyDirectory,
} from "./support.js";

/** A stopped node with its whole ledger, and the ledger of another service with the same names. */
const stopped = sharedByTests(async () => {
  const [{ first, ...world }, other] = [await withPast(), await withPast()];
  await Promise.all([first.node.stop(), other.first.node.stop()]);
  return { ...world, dir: first.dir, foreign: join(other.first.dir, "ledger") };
});

/** A copy of the stopped node that lacks its first chunks, as a joiner of release 0.3.0 does. */
async function withoutPast() {
  const dir = await copyOf(stopped().dir);
  const folder = await archive({ dir });
  await rm(join(dir, "archives.json"));
  return { dir, folder };
}

async function started(dir: string, options = {}) {
  const node = await resume(dir, { ...OPTIONS, ...options });
  await write(node);
  return node;
}

describe("a node that joins from a snapshot", () => {
  it("fetches the same files, and proves the first write when the old node is gone", async () => {
    const first = await started(await copyOf(stopped().dir));
    const second = await joined(first, { ...OPTIONS, electionTimeoutMs: 500 });
    expect((await remove(first, first.node.nodeId)).status).toBe(200);
    await first.node.retired;
    await first.node.stop();
    await write(second);
    await expectProven(second, "deed");
    const [name] = await chunksIn(join(first.dir, "ledger"));
    expect(await readFile(join(second.dir, "ledger", name))).toEqual(await readFile(join(first.dir, "ledger", name)));
    await second.node.stop();
    expect(await verifyDirectory(second.dir)).toMatchObject({ ok: true, firstSeqno: 1 });
  });

  it("does not count as a holder while it has damage that it cannot repair", async () => {
    const { lease } = stopped();
    const first = await started(await copyOf(stopped().dir));
    const second = await joined(first, OPTIONS);
    await until(() => holdingOf(first, second.node.nodeId)?.first === 1);
    for (const { dir } of [first, second]) await damageEntry(join(dir, "ledger"), lease, "tag");
    await refusalOf(second, "/records/lease/history");
    await until(() => holdingOf(first, second.node.nodeId).damaged);

    const ballot = signedBy(await memberKey(first), { type: "remove-node", nodeId: first.node.nodeId }, first);
    const { error } = (await call(first.node, "POST", "/governance/ballots", ballot)).body;
    expect(error.message).toContain("may have the last good copy");
  });

  it.each([
    ["a flipped bit", (path) => damageEntry(dirname(path), stopped().lease, "tag")],
    ["a hole", async (path) => writeFile(path, (await readFile(path)).fill(0, 8))],
  ])("repairs its own copy once a read has met %s there", async (_, harm) => {
    const first = await started(await copyOf(stopped().dir));
    const second = await joined(first, OPTIONS);
    await until(() => holdingOf(first, second.node.nodeId)?.first === 1);
    const path = join(second.dir, "ledger", await chunkOf(join(second.dir, "ledger"), stopped().lease));
    const good = await readFile(path);
    await harm(path);
    await expectProven(second, "lease");
    await until(() => holdingOf(second).repairs && !holdingOf(second).damaged);
    expect((await readFile(path)).equals(good)).toBe(true);
  });

  it("keeps no damaged chunk, holds its last holder back, and continues after a restart", async () => {
    const { lease, deed } = stopped();
    const dir = await copyOf(stopped().dir);
    const damaged = await damageEntry(join(dir, "ledger"), lease, "tag");
    const first = await started(dir);
    const second = await joined(first, OPTIONS);
    const last = Number(/-(\d+)\.committed$/.exec(damaged)[1]);
    await until(() => holdingOf(second)?.first === last + 1);

    // The other node has the entry, and this one makes the proof.
    await expectProven(second, "deed");
    expect((await call(second.node, "GET", `/tx/${deed}/receipt`)).status).toBe(200);
    const ballot = signedBy(await memberKey(first), { type: "remove-node", nodeId: first.node.nodeId }, first);
    await until(() => holdingOf(first).damaged && holdingOf(first, second.node.nodeId)?.first === last + 1);
    expect((await call(first.node, "POST", "/governance/ballots", ballot)).body.error).toMatchObject({
      retryable: true,
      message: expect.stringContaining(`Only this node holds the entries 1 to ${last}`),
    });

    // A backup that begins now is extended when the node has fetched the rest.
    const place = backupDirectory(await temporaryDir());
    const options = { suite, serviceCertificate: first.node.serviceCertificate };
    const firstInBackup = async () => {
      const { startsAt = 1 } = await backUp(backupSource(second.dir), place, options);
      const { ledger, snapshots } = backupContents(place);
      expect(await verifyLedger(ledger, { ...options, snapshots })).toMatchObject({ ok: true, firstSeqno: startsAt });
      return startsAt;
    };
    expect(await firstInBackup()).toBe(last + 1);
    await second.node.stop();
    await damageEntry(join(dir, "ledger"), lease, "tag");
    const again = await resume(second.dir, OPTIONS);
    await until(() => holdingOf(again)?.first === 1);
    expect(await firstInBackup()).toBe(1);
  });

  it.each([
    ["from the beginning", "beginning", recordsApp],
    ["to a service with users", "snapshot", { ...recordsApp, inspect: () => false }],
  ])("joins %s although the primary lacks the first entry", async (_, from, app) => {
    const first = await started((await withoutPast()).dir, { app });
    const second = await joined(first, { ...OPTIONS, ...joining(first, from), app });
    expect(holdingOf(second).first).toBeGreaterThan(1);
  });
});

describe("an archive", () => {
  it("frees the disk of a running node, which neither loses nor fetches back what has left", async () => {
    const first = await started(await copyOf(stopped().dir));
    const second = await joined(first, OPTIONS);
    await until(() => holdingOf(second)?.first === 1);
    await grow(first, 2);
    const folder = await archive(first);
    await expectProven(first, "deed");
    await until(() => holdingOf(first).first === 1 && holdingOf(first).firstOnDisk > 1);
    expect(await chunksIn(join(first.dir, "ledger"))).not.toContain((await chunksIn(folder)).at(-1));

    // A chunk that the archive loses is fetched again, into the archive.
    const names = await chunksIn(folder);
    await rm(join(folder, names[0]));
    expect((await call(first.node, "GET", "/tx/2.1/receipt")).status).toBe(200);
    await until(async () => (await chunksIn(folder)).length === names.length);
  });

  it("counts only while it is there, and a damaged file is repaired", async () => {
    const first = await started(await copyOf(stopped().dir));
    const second = await joined(first, OPTIONS);
    await until(() => holdingOf(second)?.first === 1);
    const folder = await archive(first);
    await until(() => holdingOf(first).first === 1 && holdingOf(first).firstOnDisk > 1);
    await rename(folder, `${folder}.away`);
    await until(() => holdingOf(first).first > 1);
    await rename(`${folder}.away`, folder);
    await until(() => holdingOf(first).first === 1);

    const path = join(folder, await chunkOf(folder, stopped().deed));
    const good = await readFile(path);
    await damageEntry(folder, stopped().deed, "tag");
    await expectProven(first, "deed");
    await until(async () => good.equals(await readFile(path).catch(() => Buffer.alloc(0))));
    expect((await readdir(folder)).filter((name) => name.endsWith(".ignored"))).toEqual([]);
  });

  it("gives the past back to all nodes of a service that has lost it", async () => {
    const { dir, folder } = await withoutPast();
    const lacking = await started(dir);
    expect(await refusalOf(lacking, "/records/deed/history")).toMatchObject({
      code: "not-held",
      message: expect.stringMatching(/Entry \d+ is missing from its disk\..*--archive/),
    });
    await lacking.node.stop();
    const first = await started(dir, { archives: [folder] });
    await expectProven(first, "deed");
    const second = await joined(first, OPTIONS);
    await until(() => holdingOf(second)?.firstOnDisk === 1);
  });

  const DAMAGED = /in its archive is damaged, belongs to another ledger, or cannot be read/;
  it.each([
    ["damaged", (path) => damageEntry(dirname(path), stopped().deed, "tag"), DAMAGED],
    ["cut short", (path) => writeFile(path, "ledger"), DAMAGED],
    ["foreign", async (path) => cp(join(stopped().foreign, (await chunksIn(stopped().foreign))[0]), path), DAMAGED],
    ["missing", (path) => rm(path), /is missing from its disk and its archives/],
  ])("with a %s chunk fails only the questions that need it", async (_, harm, message) => {
    const dir = await copyOf(stopped().dir);
    const folder = await archive({ dir });
    const path = join(folder, await chunkOf(folder, stopped().deed));
    await harm(path);
    const node = await started(dir);
    for (const question of [
      "/records/deed/history",
      "/records/deed/history?proof=true",
      `/tx/${stopped().deed}/receipt`,
    ]) {
      const refusal = await refusalOf(node, question);
      expect(refusal).toMatchObject({ code: "not-held", message: expect.stringMatching(message) });
      expect(refusal.message).not.toContain(folder);
    }
    if (message === DAMAGED) expect(problemsOf(node).join()).toContain(`the archive ${folder}`);
    await expectProven(node, "lease");
    await until(() => holdingOf(node).first > 1 && holdingOf(node).first < holdingOf(node).firstOnDisk);
    await write(node);
  });

  it("of another service does not count as the past, and hides no archive of this one", async () => {
    const { dir, folder } = await withoutPast();
    const newest = await temporaryDir();
    const seam = (await chunksIn(folder)).at(-1);
    await cp(join(folder, seam), join(newest, seam));
    const foreign = await temporaryDir();
    const theirs = await chunksIn(stopped().foreign);
    for (const [index, name] of (await chunksIn(folder)).entries())
      await cp(join(stopped().foreign, theirs[index] ?? theirs[0]), join(foreign, name));
    const node = await started(dir, { archives: [foreign, newest, join(dir, "misspelt")] });
    await node.until(() => problemsOf(node).length >= 2);
    expect(problemsOf(node).join("\n")).toContain("misspelt: it has no files");
    expect(problemsOf(node).join("\n")).toContain(`rely on the archive ${foreign}`);
    // The node has had that chunk before, so it takes it back.
    const first = Number.parseInt(seam.slice(7), 10);
    await until(() => holdingOf(node).firstOnDisk === first);
    expect(holdingOf(node).first).toBe(first);
  });
});
