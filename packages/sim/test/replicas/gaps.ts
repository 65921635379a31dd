/** Searches in which disks lose acknowledged entries (docs/spec/consensus.md §9.11). */
import { describe, expect, test } from "vitest";
import { Cluster, type ClusterOptions } from "./cluster.js";

const ROUNDS = 4;
const STEPS = 500;
const LOSS_CHANCE = 0.015;

const AS_NODES = { preVote: true, leaderStickiness: true, eagerSend: true, inFlightBytesMax: 2_000 };
const KINDS: readonly (Partial<ClusterOptions> & { readonly name: string })[] = [2, 3, 4, 5].flatMap((replicas) => [
  { name: `${replicas} replicas with CCF's options`, replicas },
  { name: `${replicas} replicas with the options of nodes`, replicas, ...AS_NODES },
  { name: `${replicas} replicas, members swapped`, replicas, ...AS_NODES, reconfigure: true },
  { name: `${replicas} replicas and spares`, replicas, preVote: true, reconfigure: true, spares: true },
]);

export function testGaps(seeds: readonly number[]): void {
  describe.each(KINDS)("$name", (kind) => {
    /** The cluster checks the invariants in each step. `settle` also demands that all gaps end. */
    function search(round: (cluster: Cluster) => void): readonly Cluster[] {
      return seeds.map((seed) => {
        const cluster = new Cluster({ replicas: 0, durability: "durable", ...kind, gaps: true, seed });
        try {
          for (let count = 0; count < ROUNDS; count++) round(cluster);
        } catch (cause) {
          throw new Error(`seed ${seed}: ${cause}`, { cause });
        }
        return cluster;
      });
    }

    test("no committed entry is lost while one voter has it", () => {
      const clusters = search((cluster) => {
        cluster.run(STEPS, LOSS_CHANCE);
        cluster.settle();
      });
      expect(clusters.reduce((sum, { losses }) => sum + losses, 0)).toBeGreaterThan(seeds.length);
    });

    test("after power cuts that leave a gap on every node, they elect a primary", () => {
      search((cluster) => {
        for (let cuts = 0; cuts < 2; cuts++) {
          cluster.run(STEPS / 2);
          cluster.cutPower();
        }
        cluster.settle();
      });
    });
  });
}
