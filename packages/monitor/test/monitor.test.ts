/** Watches real nodes, as Prometheus and an operator would. */
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import perfHooks from "node:perf_hooks";
import { type NodeOptions, noteBackup, type RunningNode, startNode } from "@sealane/node";
import { expect, onTestFinished, test, vi } from "vitest";
import { type Monitor, startMonitor } from "../src/index.js";

const LOOPBACK = { host: "127.0.0.1", port: 0 };

interface Line {
  readonly level: string;
  readonly message: string;
  readonly event?: string;
}

interface Watched {
  readonly node: RunningNode;
  readonly monitor: Monitor;
  readonly lines: readonly Line[];
}

async function temporaryDir(): Promise<string> {
  const dir = await mkdtemp(join(tmpdir(), "sealane-monitor-"));
  onTestFinished(() => rm(dir, { recursive: true, force: true }));
  return dir;
}

async function monitorFor(dataDir: string): Promise<{ monitor: Monitor; lines: Line[] }> {
  const lines: Line[] = [];
  const log = (level: string) => (fields: object, message: string) => void lines.push({ level, message, ...fields });
  const logger = { info: log("info"), warn: log("warn"), error: log("error") };
  const monitor = await startMonitor({ dataDir, listen: LOOPBACK, logger });
  onTestFinished(() => monitor.stop());
  return { monitor, lines };
}

async function start(service: NodeOptions["service"]): Promise<Watched> {
  const dataDir = join(await temporaryDir(), "node");
  const { monitor, lines } = await monitorFor(dataDir);
  const { observer } = monitor;
  const node = await startNode({ dataDir, service, public: true, observer, electionTimeoutMs: 500, heartbeatMs: 50 });
  node.closed.catch(() => {});
  onTestFinished(() => node.stop());
  monitor.watch(node);
  return { node, monitor, lines };
}

async function ask({ url }: Monitor, path: string): Promise<{ status: number; text: string }> {
  const answer = await fetch(`${url}${path}`);
  return { status: answer.status, text: await answer.text() };
}

test("a node that has not started yet lives, but is not ready", async () => {
  const dataDir = await temporaryDir();
  const { monitor } = await monitorFor(dataDir);
  expect(await ask(monitor, "/live")).toEqual({ status: 200, text: "This process runs.\n" });
  expect(await ask(monitor, "/ready")).toEqual({ status: 503, text: "not ready: this node is starting\n" });
  expect((await ask(monitor, "/metrics")).text).not.toMatch(/sealane_(can_commit|backup_timestamp_seconds) /);
  await noteBackup(dataDir, 2);
  expect(await (await fetch(`${monitor.url}/metrics`)).text()).toMatch(/^sealane_backup_seqno 2$/m);
  expect((await ask(monitor, "/metrics")).text).toMatch(/^sealane_backup_timestamp_seconds \d/m);
  expect((await ask(monitor, "/__proto__")).status).toBe(404);
});

test("without a port and an SDK, a node makes events for the log, and none for its traffic", async () => {
  const dataDir = join(await temporaryDir(), "node");
  const monitor = await startMonitor({ dataDir });
  onTestFinished(() => monitor.stop());
  const types = new Set<string>();
  const observer = ({ type }: { type: string }) => void types.add(type);
  const node = await startNode({
    dataDir,
    service: { type: "new" },
    public: true,
    observer,
    observeTraffic: monitor.observeTraffic,
  });
  onTestFinished(() => node.stop());
  await node.ready;
  expect([types.has("role"), types.has("commit")]).toEqual([true, false]);
  expect((await monitorFor(dataDir)).monitor.observeTraffic).toBe(true);
});

test("metrics, readiness and log tell when the service works, and when it does not", async () => {
  const first = await start({ type: "new" });
  expect(await ask(first.monitor, "/ready")).toEqual({ status: 200, text: "ready: the service can commit\n" });
  const { text } = await ask(first.monitor, "/metrics");
  expect(text).toMatch(/^sealane_can_commit 1$/m);
  expect(text).toMatch(/^sealane_formats 5$/m);
  expect(text).toMatch(/^sealane_node_formats\{node="[0-9a-f]{64}",release="[^"]+"\} 5$/m);
  expect(text).toMatch(/^sealane_role\{role="primary"\} 1$/m);
  expect(text).toMatch(/^sealane_disk_sync_seconds_count [1-9]/m);
  expect(text).toMatch(/^sealane_queue\{queue="writes"\} 0$/m);
  expect(text).toMatch(/^sealane_queue_limit\{queue="writes"\} 20000$/m);
  expect(text).toMatch(/^sealane_commit_seconds_count [1-9]/m);
  const limits = await readFile(new URL("../../../docs/reference/limits.md", import.meta.url), "utf8");
  const queues = Array.from(text.matchAll(/^sealane_queue\{queue="(\w+)"\}/gm), ([, queue]) => `| \`${queue}\` `);
  for (const queue of queues) expect(limits).toContain(queue);
  expect(queues).toContain("| `peer_bytes` ");
  const messages = (): string[] => first.lines.map(({ message }) => message);
  await expect.poll(messages).toContain("The service can commit.");

  const { serviceCertificate = "", apiUrl: url } = first.node;
  const second = await start({ type: "join", url, serviceCertificate });
  expect(await ask(second.monitor, "/ready")).toMatchObject({ status: 503, text: expect.stringContaining("pending") });
  const joiner = expect.objectContaining({ event: "joiner", node: second.node.nodeId });
  await expect.poll(() => first.lines).toContainEqual(joiner);
});

test("monitors that have stopped or failed leave no more timers behind than ran at once", async () => {
  const dataDir = await temporaryDir();
  const { monitor: running } = await monitorFor(dataDir);
  const busy = { ...LOOPBACK, port: Number(new URL(running.url).port) };
  const timers = vi.spyOn(perfHooks, "monitorEventLoopDelay");
  onTestFinished(() => timers.mockRestore());
  for (let turn = 0; turn < 50; turn++) {
    (await monitorFor(dataDir)).monitor.stop();
    await expect(startMonitor({ dataDir, listen: busy })).rejects.toMatchObject({ code: "EADDRINUSE" });
  }
  expect(timers.mock.calls.length).toBeLessThanOrEqual(1);
});

test("each monitor of a process shows a pause of the event loop, although another was asked first", async () => {
  const dataDir = await temporaryDir();
  const { monitor: stopped } = await monitorFor(dataDir);
  stopped.stop();
  const { monitor: first } = await monitorFor(dataDir);
  stopped.stop();
  const { monitor: second } = await monitorFor(dataDir);
  const longest = async (monitor) =>
    Number(/^nodejs_eventloop_lag_max_seconds (.*)/m.exec((await ask(monitor, "/metrics")).text)[1]);
  // The timer that measures must tick before and after the pause. A later timer follows its tick.
  const tick = () => new Promise((resolve) => setTimeout(resolve, 30));
  await tick();
  Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200);
  await tick();
  for (const monitor of [first, second]) expect(await longest(monitor)).toBeGreaterThan(0.19);
});
