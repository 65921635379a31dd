/** Nodes with different settings for leases. */
import { setTimeout as delay } from "node:timers/promises";
import { expect, it } from "vitest";
import { call, found, get, joined, put, resume } from "./support.js";

const readLease = { clockDriftMax: 0.01 };
const SHORT_MS = 400;

it.each([
  ["has no lease", {}],
  ["has a shorter election timeout", { readLease, electionTimeoutMs: SHORT_MS }],
])("a primary does not read alone when its backup %s", async (_, options) => {
  const primary = await found({ readLease, commitTimeoutMs: 300 });
  const backup = await joined(primary, options);
  await put(primary, "ship");
  expect(await get(primary, "ship")).toBe("ship");
  await backup.node.stop();
  await delay(SHORT_MS / 2); // From now on the backup may vote for another primary.
  expect(await call(primary.node, "GET", "/records/ship")).toMatchObject({ status: 503 });
});

it("a node that restarts without its lease does not campaign while its promise may last", async () => {
  const primary = await found({ readLease });
  const backup = await joined(primary, { readLease });
  await Promise.all([primary.node.stop(), backup.node.stop()]);
  const back = await resume(backup.dir, { electionTimeoutMs: 150 });
  await delay(300);
  expect(back.node.state().role).toBe("backup");
});
