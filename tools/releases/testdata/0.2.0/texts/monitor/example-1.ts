import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startMonitor } from "@sealane/monitor";
import { startNode } from "@sealane/node";

const dataDir = join(await mkdtemp(join(tmpdir(), "monitor-")), "node0");
const monitor = await startMonitor({ dataDir, listen: { host: "127.0.0.1", port: 0 } });
const node = await startNode({ dataDir, service: { type: "new" }, observer: monitor.observer });
monitor.watch(node);

const ready = await fetch(`${monitor.url}/ready`);
if ((await ready.text()) !== "ready: the service can commit\n") throw new Error("one node is a majority of one");

await node.stop();
await rm(join(dataDir, ".."), { recursive: true });
