/** Users who share one real client, and make several calls at a time, while everything fails. */
import { connect } from "@sealane/client";
import { SeededRandom } from "../../src/random.js";
import { Simulation } from "../../src/simulation/simulate.js";
import { ClientNetwork, URLS } from "./client-network.js";
import { VirtualTime } from "./virtual-time.js";

const DURATION_MS = 6_000;

/**
 * @param options - `client` has options for `connect`. `callsWith` gets the client and the clock,
 * and returns the function that makes one call.
 */
export async function simulateBursts(options) {
  const { seed, random, intensity, subject, users, callsMax, pauseMsMax, callsWith } = options;
  const kinds = ["partition", "kill", "pause", "restart", "power-cut", "loss"];
  const simulation = new Simulation({ seed, durationMs: DURATION_MS, nodes: 3, kinds, intensity, subject });
  const { cluster } = simulation;
  const time = new VirtualTime(cluster);
  const startUsers = (stage) => {
    const faults = { probability: 0.15, fromMs: cluster.nowMs, untilMs: cluster.nowMs + DURATION_MS };
    const network = new ClientNetwork({ ...stage, ...faults, cluster, time, random: new SeededRandom(random.u32()) });
    const client = connect({
      ...{ urls: URLS.slice(0, 3), follow: false, fetch: network.fetch, clock: time, random: () => random.float() },
      ...options.client,
    });
    const makeCall = callsWith(client, time);
    return Array.from({ length: users }, () => {
      const user = { isIdle: false, isStopping: false, stop: () => Object.assign(user, { isStopping: true }) };
      void (async () => {
        for (await time.sleep(0); !user.isStopping; await time.sleep(random.upTo(pauseMsMax)))
          await Promise.all(Array.from({ length: 1 + random.upTo(callsMax) }, makeCall));
        user.isIdle = true;
      })();
      return user;
    });
  };
  for (const ms of simulation.phases(startUsers)) await time.run(ms);
  return simulation.report(undefined);
}
