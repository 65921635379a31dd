import { expect, test } from "vitest";
import { CommitWatch } from "./commit-watch.js";

/**
 * What the primary `a` says three seconds after its signature 9.
 * @param held - How far each node has confirmed. A node that is not named is silent, and has all.
 */
function waitsFor(held, configurations = ["abc"], afterMs = 3_000) {
  const watch = new CommitWatch();
  const replica = (nowMs) => ({
    id: "a",
    lastCommittableSeqno: 9,
    durableSeqno: held.a,
    configurations: configurations.map((nodes) => ({ nodes: [...nodes] })),
    peers: [..."bcd"].map((node) => ({ node, matchSeqno: held[node] ?? 9, lastAckMs: node in held ? nowMs : 0 })),
  });
  watch.look(replica(0), 0);
  return watch.look(replica(afterMs), afterMs)?.join("");
}

test("writes wait unless a majority of each configuration answers and confirms", () => {
  expect(waitsFor({ a: 9, b: 9 })).toBeUndefined();
  expect(waitsFor({ a: 7, b: 9, c: 9 })).toBeUndefined();
  expect(waitsFor({ a: 9, b: 7 })).toBe("bc");
  expect(waitsFor({ a: 7, b: 9 })).toBe("ac");
  expect(waitsFor({ a: 9, b: 9, d: 7 }, ["abc", "ad"])).toBe("d");
});

test("a signature that is still on its way lets no write wait", () => {
  expect(waitsFor({ a: 7, b: 7, c: 7 }, ["abc"], 1_000)).toBeUndefined();
});
