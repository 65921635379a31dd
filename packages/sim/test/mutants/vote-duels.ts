/** Runs in which two candidates ask one voter, which loses power right after its first vote. */
import type { TimedFault } from "../../src/faults/fault.js";
import { SeededRandom } from "../../src/random.js";
import { registersSubject } from "../../src/simulation/registers-subject.js";
import { simulate } from "../../src/simulation/simulate.js";

const DUELS = 10;
const DUEL_MS = 3_000;

/** Among other faults such a duel is rare. Here more than half of the runs need the stored vote. */
export function simulateDuels(seed: number) {
  const random = new SeededRandom(seed);
  const plan = Array.from({ length: DUELS }, (_, round): TimedFault[] => {
    const atMs = 1_000 + round * DUEL_MS;
    const voter = random.below(3);
    const side = [(voter + 1) % 3];
    const lateMs = 20 + random.below(380);
    const cut = { nodes: [voter, ...side], afterMs: random.pick([0, 5, 20]), syncMs: 5, withinMs: 2_000, forMs: 1 };
    return [
      { atMs, fault: { kind: "bridge-partition", bridge: voter, side, forMs: 2_500 } },
      ...[0, 1, 2].map((node) => ({ atMs, fault: { kind: "kill", node, forMs: node === voter ? lateMs : 1 } })),
      { atMs: atMs + lateMs + 1, fault: { kind: "power-cut", what: "vote", leaves: "lost-suffix", ...cut } },
    ];
  }).flat();
  const subject = registersSubject({ keys: 2 });
  const voting = { preVote: false };
  return simulate({ seed, nodes: 3, clients: 1, subject, durationMs: DUELS * DUEL_MS, plan, voting });
}
