import { expect, test } from "vitest";
import { LagWatch, lagText } from "./lag-watch.js";
import { soundnessOf } from "./soundness.js";

/** Looks four times a second. Both functions take the time in seconds. */
function watch(seconds, committed, held) {
  const lags = new LagWatch();
  return Array.from({ length: 4 * seconds + 1 }, (_, at) =>
    lags.look(250 * at, committed(at / 4), new Map([["b", held(at / 4)]]))?.map((lag) => lagText(lag)),
  );
}

const busy = (second) => 100_000 + 20_000 * second;

test.each([
  ["is level", () => 9, () => 9, []],
  ["has entries that are not committed yet", () => 9, () => 12, []],
  ["follows a busy service by a second", busy, (s) => busy(s - 1), []],
  ["follows it by three seconds", busy, (s) => busy(s - 3), ["lacks 60000 entries, and does not catch up"]],
  ["lacks the last entry of an idle service", () => 9, () => 8, ["lacks 1 entry, and does not catch up"]],
  ["is faster than the service", busy, (s) => 21_000 * s, ["lacks 80000 entries, and catches up by 1000 a second"]],
  ["is slower than the service", busy, (s) => 19_000 * s, ["lacks 120000 entries, and falls behind by 1000 a second"]],
  ["gains slowly", () => 99, (s) => Math.floor(s / 4), ["lacks 94 entries, and catches up by 1 a second"]],
  [
    "gains after a long stop",
    busy,
    (s) => 30_000 * Math.max(0, s - 14),
    ["lacks 320000 entries, and catches up by 10000 a second"],
  ],
])("a node that %s", (_, committed, held, texts) => {
  expect(watch(20, committed, held).at(-1)).toEqual(texts);
});

test("a new watch does not say that nobody is late before it can know", () => {
  expect(
    watch(
      2,
      () => 9,
      () => 3,
    ).map((texts) => texts?.length),
  ).toEqual([...Array(8).fill(undefined), 1]);
  expect(
    watch(
      0,
      () => 9,
      () => 9,
    ),
  ).toEqual([[]]);
});

test.each([
  ["ab", "", "", true, "can commit"],
  ["abcS", "", "S", true, "can commit"],
  ["abc", "", "c", false, "can commit, but has no node to spare: 2 of 3 nodes keep up"],
  ["abc", "c", "", false, "can commit, but has no node to spare: 2 of 3 nodes keep up"],
  ["abc", "c", "c", false, "can commit, but has no node to spare: 2 of 3 nodes keep up"],
  ["abcde", "", "c", true, "can commit, but only 4 of 5 nodes keep up"],
  ["abc", "b", "c", false, "writes wait for a lagging node: 1 of 3 nodes keeps up. Writes need 2"],
  ["abc", "bc", "", false, "no quorum: 1 of 3 nodes connected. Writes need 2"],
])("the nodes %s, of which '%s' are silent and '%s' late", (ids, silent, late, isHealthy, reason) => {
  const state = {
    ...{ nodeId: "a", phase: "active", role: "primary", primary: "a" },
    nodes: [...ids].map((id) => ({ id, status: "trusted", spare: id === "S" })),
    channels: [...ids].map((peer) => ({ peer, silentMs: silent.includes(peer) ? 9_000 : 10 })),
  };
  const lateNodes = [...late].map((id) => ({ id, entries: 9, gainPerSecond: 0 }));
  const canCommit = reason.startsWith("can commit");
  expect(soundnessOf(state, lateNodes)).toMatchObject({ canCommit, isHealthy, reason });
});

test("the figure for a silent node is only a lower bound, and has no pace", () => {
  expect(lagText({ id: "b", entries: 1, gainPerSecond: -1 }, true)).toBe("lacks at least 1 entry");
});

test("a node gains, although a new primary has first taken it to be level", () => {
  const looks = watch(
    4,
    () => 9_000,
    (second) => (second < 1 ? 9_000 : 1_000 * second),
  );
  expect(looks.at(-1)).toEqual(["lacks 5000 entries, and catches up by 1000 a second"]);
});
