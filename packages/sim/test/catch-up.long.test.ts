/** A late node gets each byte once, and as fast as its line allows. */
import { equalBytes } from "@sealane/wire";
import { expect, it } from "vitest";
import { catchUp, WAY_NAMES } from "./catch-up-runs.js";
import { put, putAtPrimary, readFrom, startCluster } from "./support.js";

it.each(WAY_NAMES)("%s catches up between continents, under load", (way) => {
  catchUp(way);
});

it("a broken connection costs at most one window", () => {
  catchUp("a backup that was down", { mishaps: 1 });
});

const SLOW = { bytesPerMs: 300, snapshotEvery: 20 };

it("a backup on a slow line takes a snapshot, and fetches the past afterwards", () => {
  const { late, cluster, levelMs, bestMs, sentUntilLevel, lacked } = catchUp("a backup that was down", SLOW);
  expect(late.startsFromSnapshot).toBe(1);
  expect(levelMs).toBeLessThan(bestMs / 4);
  expect(sentUntilLevel).toBeLessThan(lacked);
  const whole = cluster.primary.disk.ledger.entries;
  expect(late.disk.ledger.entries.every((entry, index) => equalBytes(entry, whole[index]))).toBe(true);
});

it("a backup that will soon be level takes no snapshot", () => {
  const { late } = catchUp("a backup that was down", { snapshotEvery: 20 });
  expect(late.startsFromSnapshot).toBe(0);
});

it("a backup takes a snapshot if no node has its next entries, and keeps its vote", () => {
  const { cluster, nodes } = startCluster(1, 3, { snapshotEvery: 10 });
  const [primary, second, late] = nodes;
  for (let key = 0; key < 20; key++) put(cluster, primary, `early${key}`);
  late.kill();
  for (let key = 0; key < 40; key++) put(cluster, primary, `missed${key}`);
  for (const node of [primary, second]) {
    node.archive(cluster.nowMs);
    node.kill();
    node.replaceArchive([]);
    node.restart(cluster.nowMs);
  }
  putAtPrimary(cluster, "after");
  late.restart(cluster.nowMs);
  cluster.until(() => late.replication.primary !== undefined);
  const { view, votedFor } = late.replication;
  cluster.until(() => late.committed === cluster.primary.committed, 10_000);
  expect([late.replication.view, late.replication.votedFor]).toEqual([view, votedFor]);
  expect(readFrom(cluster, late, "missed0")).toBe(1);
});
