import { randomBytes } from "node:crypto";
import { Store } from "@sealane/kv";
import { PageFile } from "@sealane/kv/internal";
import { seqno, utf8, view } from "@sealane/wire";
import { expect, test } from "vitest";
import { Checkpoints } from "./checkpoints.js";
import { Housekeeping } from "./housekeeping.js";

const MIB = 1024 * 1024;

/** Writes at a steady pace, and returns when checkpoints became durable and how much they wrote. */
function run({ cacheBytes = 1024 * MIB, keys, valueBytes, everyMs, forMs }) {
  let writtenBytes = 0;
  const key = { seal: (_nonce, _aad, ciphertext) => ({ ciphertext, tag: new Uint8Array(16) }) };
  function write(_, parts) {
    writtenBytes += parts[2].length;
    return true;
  }
  const store = new Store([], new PageFile({ cacheBytes, key, randomBytes, write, discardFrom() {} }));
  const checkpoints = new Checkpoints(store, store.paged, new Housekeeping(), () => new Uint8Array());
  const syncedMs = new Map();
  function turn(nowMs) {
    const wanted = checkpoints.handleTurn(nowMs);
    if (wanted === undefined) return;
    syncedMs.set(wanted, nowMs);
    checkpoints.handleSynced(true);
  }
  const value = new Uint8Array(valueBytes);
  for (let at = 1; at * everyMs <= forMs; at++) {
    const writeSet = [{ name: "events", writes: [[utf8(`${1e6 + (at % keys)}`), value]], removes: [] }];
    store.apply(writeSet, { view: view(2), seqno: seqno(at) });
    store.compact(seqno(at));
    checkpoints.handleAppend(writeSet, valueBytes, true, false);
    turn(at * everyMs);
  }
  const busy = { timesMs: [...syncedMs.values()], share: writtenBytes / (store.lastSeqno * valueBytes) };
  while (checkpoints.dueMs <= forMs + 1_000) turn(forMs + 1_000);
  return { ...busy, leftWhenIdle: store.lastSeqno - [...syncedMs.keys()].at(-1) };
}

test("a busy node whose state fits the cache writes few of its values a second time", () => {
  const { timesMs, share, leftWhenIdle } = run({ keys: 2_000, valueBytes: 10_240, everyMs: 0.5, forMs: 12_000 });
  expect(timesMs).toHaveLength(2);
  expect(share).toBeLessThan(0.2);
  expect(leftWhenIdle).toBe(0);
});

test("a node that is never idle, and never busy, writes a checkpoint after some thousand writes", () => {
  expect(run({ keys: 2_000, valueBytes: 10_240, everyMs: 500, forMs: 2_500_000 }).timesMs).toHaveLength(2);
});

test("a state that grows fast gets a checkpoint after half a minute", () => {
  const { timesMs } = run({ keys: 1e6, valueBytes: 10_240, everyMs: 2, forMs: 35_000 });
  expect(timesMs).toEqual([expect.closeTo(31_000, -3.5)]);
});

test("a state that is larger than the cache does not wait for time", () => {
  const { timesMs } = run({ cacheBytes: 8 * MIB, keys: 1e6, valueBytes: 10_240, everyMs: 0.1, forMs: 500 });
  expect(timesMs).toHaveLength(2);
});
