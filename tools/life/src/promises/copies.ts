/** Every node gets the whole ledger, on its disk or in its archive, and can answer alone. */
import { deepStrictEqual } from "node:assert";
import type { Service } from "../service.js";
import type { NodeNumber } from "../world.js";
import { type Asked, type Check, transactionsAt } from "./promise.js";

const PROMISE = "copies";

export function copies(service: Service): Check {
  const { model, random, world } = service;
  /** The nodes that have answered alone since they have an archive. */
  const withArchive = new Set<NodeNumber>();

  /** While other nodes run, they would answer for this one. */
  async function askAlone({ node, client }: Asked): Promise<void> {
    await service.catchUp(node);
    const others = service.nodes.filter((each) => each !== node);
    for (const other of others) await world.stop(other, "killed");
    const found = await transactionsAt(client, "consistency=serializable");
    deepStrictEqual(
      found.map(({ txId }) => txId),
      model.changes(PROMISE).map(({ txId }) => txId),
    );
    await service.start(others);
  }

  return {
    async check(asked) {
      for (const node of service.nodes) await service.untilWhole(node);
      const hasNewArchive = !withArchive.has(asked.node) && (await service.holdingOf(asked.node))?.firstOnDisk !== 1;
      if (hasNewArchive) withArchive.add(asked.node);
      if (hasNewArchive || random.chance(0.05)) await askAlone(asked);
    },
  };
}
