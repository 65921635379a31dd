/** Short runs in which a minority of the clocks is wrong, while nodes restart or stay down. */
import type { TimedFault } from "../src/faults/fault.js";
import { SeededRandom } from "../src/random.js";
import { registersSubject } from "../src/simulation/registers-subject.js";
import { type Report, simulate } from "../src/simulation/simulate.js";

const DURATION_MS = 7_000;
const WRONG_BY_MS = [30_000, 3_600_000, 86_400_000, 400 * 86_400_000];

export function simulateClocks(seed: number): Report {
  const random = new SeededRandom(seed);
  const below = (bound: number): number => Math.floor(random.float() * bound);
  const nodes = [3, 3, 3, 4, 5][below(5)] ?? 3;
  const first = below(nodes);
  const minority = Math.floor((nodes - 1) / 2);
  const plan: TimedFault[] = [];
  for (let index = 0; index < nodes; index++) {
    const node = (first + index) % nodes;
    if (index < minority) {
      const kind = below(2) === 0 ? "wrong-time" : "wrong-time-at-start";
      const byMs = (below(5) === 0 ? -1 : 1) * (WRONG_BY_MS[below(WRONG_BY_MS.length)] ?? 0);
      plan.push({ atMs: below(1_000), fault: { kind, node, byMs, forMs: 3_000 + below(4_000) } });
    }
    // The last nodes stay down, so that the others are a bare majority with a wrong clock in it.
    const staysDown = index >= nodes - minority && below(4) > 0;
    if (staysDown || below(4) > 0)
      plan.push({ atMs: below(1_500), fault: { kind: "kill", node, forMs: staysDown ? 5_000 : 1 + below(1_000) } });
  }
  plan.sort((a, b) => a.atMs - b.atMs);
  const subject = registersSubject({ keys: 2 });
  return simulate({ seed, nodes, subject, plan, clients: 1, durationMs: DURATION_MS, policy: { thinkMs: [100, 300] } });
}
