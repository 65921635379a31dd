import { utf8 } from "@sealane/wire";
import { Cluster } from "@sealane/sim/cluster";

const cluster = new Cluster({ seed: 7 });
const first = cluster.found();
const second = cluster.join(first);
const answer = cluster.ask(second, { method: "PUT", path: "/records/ship", body: utf8('{"value":"Vega"}') });
answer?.status; // => 200

cluster.network.setFaults({ loss: 0.05, delayMs: [1, 20] });
second.kill(); // it loses all data that it has not synced
cluster.run(2_000); // virtual milliseconds
second.restart(cluster.nowMs);
cluster.until(() => second.state(cluster.nowMs)?.role === "backup");
