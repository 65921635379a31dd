/** What a node keeps in memory does not grow with its ledger. */
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { expect, it } from "vitest";
import { LoneCore } from "./lone-core.js";

setFlagsFromString("--expose-gc");
const collectGarbage = runInNewContext("gc") as () => void;

const KEYS = 500;
const VALUE = "v".repeat(1_000);

/** Writes to the same keys again and again. */
function write(node: LoneCore, count: number): void {
  for (let index = 0; index < count; index++) {
    node.request("PUT", `/records/k${index % KEYS}`, { value: `${VALUE}${node.core.replication.lastSeqno}.${index}` });
    if (index % 250 !== 249) continue;
    node.nowMs += 10;
    node.core.handle({ type: "tick" }, node.nowMs);
    node.settle();
  }
}

/** What JavaScript objects take, and the buffers outside the heap. */
function memory(): { readonly heap: number; readonly buffers: number } {
  collectGarbage();
  collectGarbage();
  const { heapUsed, arrayBuffers } = process.memoryUsage();
  return { heap: heapUsed, buffers: arrayBuffers };
}

it("keeps nothing for an old entry", () => {
  const node = new LoneCore();
  write(node, 80_000); // more than what stays in memory for backups that lag
  const before = memory();
  const last = node.core.replication.lastSeqno;
  write(node, 80_000);
  const entries = node.core.replication.lastSeqno - last;
  expect(entries).toBeGreaterThanOrEqual(80_000);
  const after = memory();
  expect((after.heap - before.heap) / entries).toBeLessThan(5); // one number would take 8 bytes
  // These entries have more than 100 MB.
  expect(after.buffers - before.buffers).toBeLessThan(8 * 1024 * 1024);
});
