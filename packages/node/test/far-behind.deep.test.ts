/** A node that is far behind: it gets each entry once, or takes a snapshot and keeps its chunks. */
import { cp, readdir, readFile, rename, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { settled } from "@sealane/test-support/settled";
import { expect, it } from "vitest";
import { archive, chunksIn, expectProven, grow, holdingOf, OPTIONS, until, withPast, write } from "./past-world.js";
import { copyOf, found, get, joined, joining, put, resume, resumeAll, verifyDirectory } from "./support.js";

/** A node takes a snapshot when it has got nothing for three times as long. */
const QUICK = { ...OPTIONS, electionTimeoutMs: 400 };

it("a node that lacks more than the primary has in memory gets each entry once", async () => {
  const first = await found();
  for (let index = 0; index < 20; index++) await put(first, "wide", `${index}`.padEnd(1_000_000, "x"));
  const second = await joined(first, joining(first, "beginning"));
  const seqno = Number((await put(first, "last")).split(".")[1]);
  const sent = first.events.filter((event) => event.type === "header" && event.direction === "sent");
  expect(sent.reduce((sum, { entries }) => sum + entries, 0)).toBe(first.node.state().lastSeqno);
  expect(second.node.state().lastSeqno).toBeGreaterThan(seqno);
});

it("a voter skips ahead to a snapshot, also through a crash, and gets its own chunks back", async () => {
  const { first } = await withPast();
  const second = await joined(first, OPTIONS);
  const third = await joined(first, OPTIONS);
  await grow(first, 2);
  await until(() => [second, third].every((node) => holdingOf(node)?.first === 1));
  const had = third.node.state().lastSeqno;
  await third.node.stop();
  const before = await copyOf(third.dir);
  const ledger = join(third.dir, "ledger");
  const [oldest] = await chunksIn(ledger);
  const bytes = await readFile(join(ledger, oldest));

  // The others archive what the third node lacks, and their archives are away for a while.
  await put(first, "missed");
  await grow(first, 4);
  await Promise.all([first.node.stop(), second.node.stop()]);
  const archives = [await archive(first), await archive(second)];
  for (const folder of archives) await rename(folder, `${folder}.away`);
  const { primary, nodes } = await resumeAll([first.dir, second.dir], QUICK);
  await write(primary);

  const late = await resume(third.dir, QUICK);
  await late.until(() => late.events.some(({ type }) => type === "skipped-ahead"));
  const { to } = late.events.find(({ type }) => type === "skipped-ahead");
  await settled(primary.node, late.node);
  expect(await get(late, "missed", "?consistency=serializable")).toBe("missed");
  expect(await readdir(ledger)).toContain(`${oldest}.aside.ignored`);
  await expectProven(late, "deed"); // No other node can read it now.
  const snapshot = (await readdir(join(third.dir, "snapshots"))).find((name) => name.startsWith(`snapshot_${to}_`));
  await cp(join(third.dir, "snapshots", snapshot), join(before, "snapshots", snapshot));

  for (const folder of archives) await rename(`${folder}.away`, folder);
  await until(() => holdingOf(late)?.firstOnDisk === 1);
  await late.node.stop();
  expect((await readFile(join(ledger, oldest))).equals(bytes)).toBe(true);
  expect(late.events.filter(({ type }) => type === "repaired")).toEqual([]);
  expect((await readdir(ledger)).filter((name) => name.endsWith(".ignored"))).toEqual([]);
  expect(await verifyDirectory(third.dir)).toMatchObject({ ok: true, firstSeqno: 1 });

  // The same node, if its power had failed after it had set one chunk aside. The primary
  // knows that this node was further, so the others start anew too.
  await Promise.all(nodes.map(({ node }) => node.stop()));
  // Release 0.5.0 made this file first.
  await writeFile(join(before, "ledger", `aside_${to}.ignored`), "");
  await rename(join(before, "ledger", oldest), join(before, "ledger", `${oldest}.aside.ignored`));
  const crashed = await resume(before, OPTIONS);
  expect(crashed.node.state().lastSeqno).toBeGreaterThanOrEqual(had);
  await resumeAll([first.dir, second.dir], QUICK);
  await until(() => holdingOf(crashed)?.firstOnDisk === 1);
  await crashed.node.stop();
  expect(await verifyDirectory(before)).toMatchObject({ ok: true, firstSeqno: 1 });
});
