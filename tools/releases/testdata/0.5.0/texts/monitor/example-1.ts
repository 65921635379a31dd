import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { startMonitor } from "@sealane/monitor";
import { startNode } from "@sealane/node";

const dataDir = join(await mkdtemp(join(tmpdir(), "monitor-")), "node0");
const monitor = await startMonitor({ dataDir, listen: { host: "127.0.0.1", port: 0 } });
const { observer, observeTraffic = true } = monitor;
const node = await startNode({ dataDir, service: { type: "new" }, observer, observeTraffic });
monitor.watch(node);

const ready = await fetch(`${monitor.url}/ready`);
await ready.text(); // => "ready: the service can commit\n"

await node.stop();
await rm(join(dataDir, ".."), { recursive: true });
