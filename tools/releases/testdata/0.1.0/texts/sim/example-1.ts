import { nativeSuite } from "@sealane/crypto/native";
import { Cluster } from "@sealane/sim";

const cluster = new Cluster({ seed: 7, suite: nativeSuite });
const first = cluster.found();
const second = cluster.join(first);
cluster.network.setFaults({ loss: 0.05, delayMs: [1, 20] });

const body = new Uint8Array([...'{"value":"Vega"}'].map((character) => character.charCodeAt(0)));
const answer = cluster.ask(second, { method: "PUT", path: "/records/ship", body });
if (answer?.status !== 200) throw new Error("a write through the backup commits");

second.kill(); // loses what it has not synced
cluster.run(2_000); // virtual milliseconds; every step checks that no two nodes have committed different entries
second.restart(cluster.nowMs);
cluster.until(() => second.state(cluster.nowMs)?.role === "backup");
