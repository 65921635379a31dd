/**
 * Measures the state: memory for each key, and CPU time for each put, get and entry of a range. The
 * peer is a JavaScript `Map` from text to bytes. It has no versions and no order, so before each
 * range its keys would have to be sorted.
 *
 *     pnpm --filter @sealane/kv bench [KEYS …]    default: 10,000 100,000 1,000,000
 */
import { Console } from "node:console";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { Store } from "@sealane/kv";
import { seqno, utf8, view } from "@sealane/wire";

setFlagsFromString("--expose-gc");
const collectGarbage = runInNewContext("gc");
const given = process.argv.slice(2).map(Number);
if (!given.every((keys) => Number.isSafeInteger(keys) && keys > 0)) {
  process.stdout.write("Usage: pnpm --filter @sealane/kv bench [KEYS …]\n");
  process.exit(process.argv.includes("--help") ? 0 : 2);
}
const VALUE_BYTES = 100;
/** So many keys are put in one transaction, as `sealane append` does. */
const BATCH = 500;
const SAMPLES = 100_000;
const RANGES = 1_000;

/** Ten characters, in no order. */
const keyOf = (/** @type {number} */ index, /** @type {number} */ keys) =>
  `${(index * 7_919) % keys}`.padStart(10, "0");

function cpuUs() {
  const { user, system } = process.cpuUsage();
  return user + system;
}

function usedBytes() {
  collectGarbage();
  collectGarbage();
  const { heapUsed, external } = process.memoryUsage();
  return heapUsed + external;
}

/** @returns the CPU time of one of `count` equal pieces of work, in µs. */
function time(/** @type {number} */ count, /** @type {() => void} */ work) {
  const before = cpuUs();
  work();
  return ((cpuUs() - before) / count).toFixed(2);
}

/** @param {number} keys */
function measureStore(keys) {
  const before = usedBytes();
  const store = new Store();
  const write = (/** @type {number} */ from, /** @type {number} */ count) => {
    const tx = store.begin();
    for (let index = from; index < from + count; index++)
      tx.put("records", utf8(keyOf(index, keys)), new Uint8Array(VALUE_BYTES));
    store.apply(tx.writeSet(), { view: view(1), seqno: seqno(store.lastSeqno + 1) });
    store.compact(store.lastSeqno);
  };
  const reader = store.read("committed");
  const load = time(keys, () => {
    for (let index = 0; index < keys; index += BATCH) write(index, BATCH);
  });
  const bytes = Math.round((usedBytes() - before) / keys);
  const range = (/** @type {number} */ limit) =>
    time(RANGES * limit, () => {
      for (let index = 0; index < RANGES; index++)
        for (const _ of reader.entries("records", { gte: utf8(keyOf(index, keys)), limit }));
    });
  return {
    "bytes a key": bytes,
    "put, 500 in one transaction": load,
    "put, one in each": time(SAMPLES, () => {
      for (let index = 0; index < SAMPLES; index++) write(index, 1);
    }),
    get: time(SAMPLES, () => {
      for (let index = 0; index < SAMPLES; index++) reader.get("records", utf8(keyOf(index, keys)));
    }),
    "an entry of a range of 10": range(10),
    "an entry of a range of 1,000": range(1_000),
  };
}

/** @param {number} keys */
function measureMap(keys) {
  const before = usedBytes();
  const map = new Map();
  const put = (/** @type {number} */ index) => map.set(keyOf(index, keys), new Uint8Array(VALUE_BYTES));
  const load = time(keys, () => {
    for (let index = 0; index < keys; index++) put(index);
  });
  const bytes = Math.round((usedBytes() - before) / keys);
  return {
    "bytes a key": bytes,
    "put, 500 in one transaction": load,
    "put, one in each": time(SAMPLES, () => {
      for (let index = 0; index < SAMPLES; index++) put(index);
    }),
    get: time(SAMPLES, () => {
      for (let index = 0; index < SAMPLES; index++) map.get(keyOf(index, keys))?.slice();
    }),
    "an entry of a range of 10": time(10, () => [...map.keys()].sort()),
  };
}

/** @type {Record<string, object>} */
const rows = {};
for (const keys of given.length > 0 ? given : [10_000, 100_000, 1_000_000]) {
  rows[`store, ${keys.toLocaleString("en")} keys`] = measureStore(keys);
  rows[`Map, ${keys.toLocaleString("en")} keys`] = measureMap(keys);
}
const output = new Console(process.stdout);
output.log("CPU time in µs:");
output.table(rows);
