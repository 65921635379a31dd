/** Checks that a longer ledger with the same state takes no more memory. */
import { join } from "node:path";
import { withDirectory } from "../measure/directory.js";
import type { Section } from "../measure/report.js";
import { spreadOf } from "../measure/statistics.js";
import { NODES, startGenerator } from "../servers/field.js";
import { startSealane } from "../servers/sealane.js";

const IN_FLIGHT = 256;
const KEYS = 1_000;

export interface MemoryEffort {
  /** These writes fill the lists that have a bound, such as the ids of the latest writes. */
  readonly warmUp: number;
  /** There must be so many that a few bytes for each one would show. */
  readonly writes: number;
}

export function benchMemory({ warmUp, writes }: MemoryEffort): Promise<Section> {
  return withDirectory(async (dir) => {
    const servers = await startSealane(join(dir, "service"), NODES, "P-256");
    try {
      const generator = await startGenerator("sealane", servers, IN_FLIGHT);
      const write = (operations: number) =>
        generator.call("run", { operation: "put", inFlight: IN_FLIGHT, ms: 0, keys: KEYS, operations });
      const inUse = () => Promise.all(servers.nodes.map(({ worker }) => worker.call("memoryInUse")));
      await write(warmUp);
      const before = await inUse();
      await write(writes);
      const after = await inUse();
      await generator.stop();
      const result = spreadOf(after.map((bytes, node) => bytes / (before[node] ?? 0)));
      const what = `memory in use after ${writes.toLocaleString("en")} more writes to ${KEYS.toLocaleString("en")} keys`;
      const verdict = { what, contestant: "P-256", peer: "before", result };
      return { title: "Many writes to the same keys", measures: [], verdicts: [verdict], remarks: [] };
    } finally {
      await servers.stop();
    }
  });
}
