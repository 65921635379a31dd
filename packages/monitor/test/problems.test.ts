/** What fails in the background shows in the log and in the metrics. */
import { expect, onTestFinished, test } from "vitest";
import { startMonitor } from "../src/index.js";

async function monitored() {
  const lines: string[] = [];
  const at = (level: string) => (_: object, message: string) => void lines.push(`${level}: ${message}`);
  const logger = { info: at("info"), warn: at("warn"), error: at("error") };
  const monitor = await startMonitor({ dataDir: "absent", listen: { host: "127.0.0.1", port: 0 }, logger });
  onTestFinished(() => monitor.stop());
  const metrics = async () => (await (await fetch(`${monitor.url}/metrics`)).text()).split("\n");
  return { lines, monitor, metrics };
}

test("an issuer whose keys cannot be fetched has one warning, a gauge and a counter", async () => {
  const { lines, monitor, metrics } = await monitored();
  const event = { type: "issuer", issuer: "https://a.test" } as const;
  for (const atMs of [0, 10_000, 100_000]) monitor.observer({ ...event, state: "failed", problem: "404.", atMs });
  expect(await metrics()).toEqual(
    expect.arrayContaining([
      'sealane_issuer_failing{issuer="https://a.test"} 1',
      'sealane_issuer_fetches_total{issuer="https://a.test",outcome="failed"} 3',
    ]),
  );
  monitor.observer({ ...event, state: "failed", problem: "500", atMs: 110_000 });
  for (const atMs of [120_000, 130_000]) monitor.observer({ ...event, state: "fetched", atMs });
  expect(await metrics()).toContain('sealane_issuer_failing{issuer="https://a.test"} 0');
  expect(lines).toEqual([
    expect.stringMatching(/^warn: The keys of https:\/\/a.test cannot be fetched: 404\. Keys that/),
    expect.stringMatching(/^warn: .*: 500\. /),
    "info: The keys of https://a.test can be fetched again.",
  ]);
});

test("other work that fails has a warning with its reason", async () => {
  const { lines, monitor } = await monitored();
  monitor.observer({ type: "problem", what: "read its ledger", why: "EIO", atMs: 0 });
  monitor.observer({ type: "problem", what: "read its ledger", why: undefined, atMs: 1 });
  monitor.observer({ type: "snapshot-skipped", name: "snapshot_4", why: "it is damaged", atMs: 2 });
  expect(lines).toEqual([
    "warn: This node cannot read its ledger: EIO.",
    "info: This node can read its ledger again.",
    "warn: This node starts without the snapshot snapshot_4: it is damaged.",
  ]);
});

test("a repair has a warning, and a node that waits for one is damaged and not ready", async () => {
  const { lines, monitor, metrics } = await monitored();
  monitor.observer({ type: "repaired", what: "ledger_1-22.committed", from: "the node at h:2", atMs: 0 });
  expect(lines).toEqual(["warn: This node has repaired ledger_1-22.committed from the node at h:2. Check its disk."]);
  const empty = { view: 0, lastSeqno: 0, committed: "0.0", nodes: [], channels: [], snapshots: { last: 0 } };
  const state = () => ({ ...empty, phase: "pending", gap: true });
  monitor.watch({ state, certificateEnds: new Map(), closed: new Promise(() => {}) } as never);
  expect(await metrics()).toContain("sealane_scrub_failed 1");
  expect(await (await fetch(`${monitor.url}/ready`)).text()).toMatch(/^not ready: .* other nodes to repair its files/);
});

test("a monitor that cannot answer says why, once", async () => {
  const { lines, monitor, metrics } = await monitored();
  const state = (): never => {
    throw new Error("no state");
  };
  monitor.watch({ state, closed: new Promise(() => {}) } as never);
  for (const _ of [1, 2]) await expect(metrics()).rejects.toThrow();
  expect(lines.filter((line) => line.includes("monitoring"))).toEqual([
    "warn: This node cannot answer its monitoring: Error: no state.",
  ]);
});
