import { expect, onTestFinished, test } from "vitest";
import { startPublisherMonitor } from "./publisher.js";

test("a refusal or a contradiction stays until the next success, whatever else fails", async () => {
  const listen = { host: "127.0.0.1", port: 0 };
  const monitor = await startPublisherMonitor({ listen, witnesses: ["a"], onError: () => {} });
  onTestFinished(monitor.stop);
  const raised = async () => (await (await fetch(`${monitor.url}/metrics`)).text()).match(/^sealane_\S+ [1-9]\d*$/gm);
  expect(await raised()).toBeNull();
  monitor.handleRun("contradicted");
  monitor.handleRun("failed");
  monitor.handleWitness("a", { type: "refused" });
  monitor.handleWitness("a", { type: "unreachable" });
  expect(await raised()).toEqual([
    "sealane_checkpoint_failing 1",
    "sealane_checkpoint_contradicted 1",
    'sealane_witness_refusing{witness="a"} 1',
    'sealane_witness_lagging{witness="a"} 1',
  ]);
  monitor.handleRun("done");
  monitor.handleCheckpoint(7);
  monitor.handleWitness("a", { type: "cosigned", size: 7 });
  monitor.handleCheckpoint(9, false);
  expect(await raised()).toEqual([
    "sealane_checkpoint_size 9",
    "sealane_checkpoint_witnessed_size 7",
    'sealane_witness_size{witness="a"} 7',
  ]);
});
