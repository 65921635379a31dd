/** Work in the background that fails tells the observer why. */
import { mkdirSync, rmSync } from "node:fs";
import { cp, readdir, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, it } from "vitest";
import { OCCUPANCY_TIMES, Occupancy } from "../src/host/directory/occupancy.js";
import { Problems } from "../src/host/shared/problems.js";
import type { NodeEvent } from "../src/index.js";
import { copyOf, found, joined, joining, LISTEN, pair, put, resume, temporaryDir, WatchedNode } from "./support.js";

function problemsOf({ events }: WatchedNode, what: RegExp): (string | undefined)[] {
  return events.flatMap((event) => (event.type === "problem" && what.test(event.what) ? [event.why] : []));
}

it("a node that has moved, and one that joins, say once why another node cannot be reached", async () => {
  const { primary, backup } = await pair();
  const service = joining(primary);
  await primary.node.stop();
  await backup.node.stop();
  const moved = await resume(backup.dir, { node: { ...LISTEN, published: `${LISTEN.host}:1` } });
  const joiner = await WatchedNode.start(service);
  const replaying = await WatchedNode.start(joining(primary, "beginning"));
  const refused = expect.stringContaining("ECONNREFUSED");
  const expected = [
    [moved, /^tell https:.* its new addresses$/, refused],
    [moved, /^connect to node/, refused],
    [moved, /addresses committed/, expect.stringMatching(/\w/)],
    [joiner, /for a snapshot/, refused],
    [replaying, /to let it join/, refused],
  ] as const;
  for (const [node, what] of expected)
    await expect.poll(() => problemsOf(node, what), { message: `${what}`, timeout: 25_000 }).not.toEqual([]);
  for (const [node, what, why] of expected) expect(problemsOf(node, what)).toEqual([why]);
  await resume(primary.dir);
  await moved.until(() => problemsOf(moved, /^connect/).length > 1);
  expect(problemsOf(moved, /^connect/)).toEqual([refused, undefined]);
}, 60_000);

it("a node says which snapshots it does not use, and why", async () => {
  const first = await found({ snapshotEvery: 4 });
  await joined(first, { snapshotEvery: 4 });
  const third = await joined(first, { snapshotEvery: 4 });
  await put(first, "before");
  await third.node.stop();
  const dir = await copyOf(third.dir);
  const { lastSeqno } = first.node.state();
  // A write that changes nothing adds no entry.
  for (let n = 0; first.node.state().snapshots.last <= lastSeqno; n++) await put(first, "after", n);
  await first.node.stop();
  const newest = (await readdir(join(first.dir, "snapshots")))
    .filter((name) => name.endsWith(".committed"))
    .sort((a, b) => a.localeCompare(b, "en", { numeric: true }))
    .at(-1);
  const skipped = ({ events }: WatchedNode) => events.filter(({ type }) => type === "snapshot-skipped");

  await cp(join(first.dir, "snapshots", `${newest}`), join(dir, "snapshots", `${newest}`));
  expect(skipped(await resume(dir))).toMatchObject([{ name: newest, why: expect.stringContaining("ahead of the") }]);
  await writeFile(join(first.dir, "snapshots", `${newest}`), "damaged");
  expect(skipped(await resume(first.dir))).toMatchObject([{ name: newest, why: expect.stringMatching(/\w/) }]);
});

it("the occupant of a directory says when it cannot touch its file", async () => {
  const dir = await temporaryDir();
  const told: NodeEvent[] = [];
  const occupancy = await Occupancy.begin(dir, OCCUPANCY_TIMES, new Problems((event) => told.push(event)));
  rmSync(join(dir, "occupant"));
  mkdirSync(join(dir, "occupant"));
  await expect.poll(() => told).toMatchObject([{ type: "problem", why: expect.stringContaining("EISDIR") }]);
  await occupancy.end();
});
