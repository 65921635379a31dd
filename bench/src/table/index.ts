/** The table that compares Sealane with etcd. */
import type { Section } from "../measure/report.js";
import { benchAppend } from "./append.js";
import { benchMemory } from "./memory.js";
import { benchOperations, type Choice } from "./operations.js";

export async function* benchTable(quick: boolean, choice: Choice): AsyncGenerator<Section> {
  yield* benchOperations(
    quick
      ? { rounds: 2, ms: 250, warmUp: 2_000, smallKeys: 1_000 }
      : { rounds: 5, ms: 1_000, warmUp: 20_000, smallKeys: 10_000, largeKeys: 500_000 },
    choice,
  );
  if ("append".includes(choice.only)) {
    yield benchAppend(quick ? { rounds: 1, lines: 10_000 } : { rounds: 3, lines: 100_000 });
  }
  if ("memory".includes(choice.only) && !quick) yield benchMemory({ warmUp: 300_000, writes: 1_200_000 });
}
