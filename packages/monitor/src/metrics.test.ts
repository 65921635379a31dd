import { readFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { startAuditMonitor } from "./audit.js";
import { Metrics, type Reading } from "./metrics.js";
import { startPublisherMonitor } from "./publisher.js";

const MONITORING = new URL("../../../deploy/monitoring/", import.meta.url);

const NOW_MS = Date.now();
const DAMAGE = {
  missing: [95, 99].map((first) => ({ first, last: first + 2 })),
  repairs: [1_000, NOW_MS].map((atMs) => ({ what: "state.json", atMs })),
  scrubbedMs: 5_000,
};

/** Has everything that a primary can show. The other fields of the states have no influence. */
const READING = {
  state: {
    ...{ nodeId: "a", role: "primary", view: 2, lastSeqno: 3, committed: "2.3", nodes: [] },
    snapshots: { last: 1, problem: null },
    channels: [{ peer: "b", open: true, silentMs: 10, exchanges: 1 }],
  },
  upgrade: {
    ...{ formats: 2, next: null, application: { migrations: 0, failure: null } },
    nodes: [{ id: "a", release: { release: "1.0.0", formats: 2 } }],
  },
  vitals: {
    ...{ queues: [{ name: "writes", length: 1, limit: 2 }], behind: new Map([["b", 1]]), clockAheadMs: 0 },
    cache: { stateBytes: 50, bytes: 30, bytesMax: 40, reads: 7, writes: 9 },
    hasScrubFailed: true,
    past: {
      late: [{ id: "b", entries: 1, gainPerSecond: 0 }],
      nodes: [
        { id: "a", holds: { first: 40, firstOnDisk: 90, ...DAMAGE }, answers: true },
        { id: "b", holds: { first: 20, firstOnDisk: 20 }, answers: true },
        { id: "c", holds: { first: 1, firstOnDisk: 1 }, answers: false },
      ],
    },
  },
  backedUpSeqno: 3,
  disk: { freeBytes: 1, sizeBytes: 2 },
  backedUp: new Date(0),
  certificateEnds: new Map([["web", 0]]),
} as unknown as Reading;

test("the metrics say which entries the node has, and which the nodes that answer have", async () => {
  expect((await new Metrics().text(READING)).match(/^sealane_\w*first\w* \d+$/gm)).toEqual([
    "sealane_first_seqno 40",
    "sealane_first_on_disk_seqno 90",
    "sealane_service_first_seqno 20",
  ]);
});

test("the metrics show the cache", async () => {
  expect((await new Metrics().text(READING)).match(/^sealane_(state_bytes|cache_).*$/gm)).toEqual([
    "sealane_state_bytes 50",
    "sealane_cache_bytes 30",
    "sealane_cache_limit_bytes 40",
    "sealane_cache_page_reads 7",
    "sealane_cache_page_writes 9",
  ]);
});

test("the metrics show damage, repairs and the scrub, also without a cache", async () => {
  const text = await new Metrics().text({ ...READING, vitals: { ...READING.vitals, cache: undefined } });
  expect(text.match(/^sealane_(missing|recent|repair|scrub)_.*$/gm)).toEqual([
    "sealane_missing_entries 6",
    "sealane_recent_repairs 1",
    `sealane_repair_timestamp_seconds ${NOW_MS / 1_000}`,
    "sealane_scrub_timestamp_seconds 5",
    "sealane_scrub_failed 1",
  ]);
});

test.each(["alerts.yml", "grafana-dashboard.json"])("%s uses only metrics that exist", async (name) => {
  const publisher = await startPublisherMonitor({
    listen: { host: "127.0.0.1", port: 0 },
    witnesses: [],
    onError() {},
  });
  onTestFinished(publisher.stop);
  const status = async () => ({ problem: undefined, waiting: 0, oldestAgeMs: 0, tables: [] });
  const relay = await startAuditMonitor({ listen: { host: "127.0.0.1", port: 0 }, log: "shop", status, onError() {} });
  onTestFinished(relay.stop);
  const others = await Promise.all([publisher, relay].map(async ({ url }) => (await fetch(`${url}/metrics`)).text()));
  const text = [await new Metrics().text(READING), ...others].join("\n");
  const known = new Set(Array.from(text.matchAll(/^# TYPE (\w+)/gm), ([, metric]) => metric));
  const used = readFileSync(new URL(name, MONITORING), "utf8").match(/\b(sealane|process|nodejs)_\w+/g) ?? [];
  expect(used.length).toBeGreaterThan(10);
  for (const metric of used) expect(known).toContain(metric.replace(/_(bucket|count|sum)$/, ""));
});
