/** Clients with correct clocks accept nodes whose time of day is wrong, or was wrong. */
import { expect, it } from "vitest";
import { isAccepted } from "../src/simulation/progress.js";
import { putAtPrimary, startCluster } from "./support.js";

const HOUR_MS = 3_600_000;
const YEAR_MS = 365 * 24 * HOUR_MS;
const WRONG_FOR_MS = 10_000;
const PRIMARY = 0;
const BACKUP = 1;

const CASES = [
  ["the primary is a year ahead", PRIMARY, YEAR_MS],
  ["a backup is two years behind", BACKUP, -2 * YEAR_MS],
  ["the primary is three hours ahead", PRIMARY, 3 * HOUR_MS],
  ["the primary is two years behind", PRIMARY, -2 * YEAR_MS],
  ["a backup is a year ahead", BACKUP, YEAR_MS],
] as const;

it.each(CASES)("clients accept every node while %s", (_name, node, byMs) => {
  const { cluster, nodes } = startCluster(1);
  const expectAllAccepted = (): void => {
    const refused = cluster.places.filter((place) => !isAccepted(place, cluster.nowMs));
    expect(refused.map(({ id }) => id)).toEqual([]);
  };
  cluster.inject({ kind: "wrong-time", node, byMs, forMs: WRONG_FOR_MS });
  cluster.join(nodes[0]); // a joining node gets a new certificate
  expectAllAccepted();
  cluster.inject({ kind: "kill", node: PRIMARY, forMs: 3_000 });
  cluster.run(WRONG_FOR_MS);
  putAtPrimary(cluster, "a");
  expectAllAccepted();
});
