import { snapshotSteps } from "@sealane/ledger/snapshot";
import { seqno } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import { bareLog } from "../../../test/core/bare-log.js";
import { LoneCore } from "../../../test/lone-core.js";

class World extends LoneCore {
  #puts = 0;

  constructor(fixed: boolean) {
    super(fixed ? { fixed, entriesMax: 100 } : { fixed });
  }

  put(valueBytes = 1): void {
    this.request("PUT", `/records/k${this.#puts++}`, { value: "v".repeat(valueBytes) });
  }

  /** Ends the turn. @returns what storage was told, with the seqnos of appended entries. */
  told(): (readonly number[] | "persist" | "commit")[] {
    return this.turn().flatMap((output): (readonly number[] | "persist" | "commit")[] => {
      if (output.type === "append") return [output.entries.map((entry) => Number(entry.seqno))];
      return output.type === "commit" || output.type === "persist" ? [output.type] : [];
    });
  }
}

describe("an unsigned entry", () => {
  it("is stored together with its signature, and with all that came during a round", () => {
    const world = new World(false);
    expect(world.told().flat()).toContain(2); // the first transaction and its signature
    world.put();
    world.put();
    expect(world.told()).toEqual([]);
    world.put();
    expect(world.told()).toEqual([]);
    world.persist(); // the signature commits, and the next one is due
    const told = world.told();
    expect(told.filter((what) => what !== "persist")).toEqual(["commit", [3, 4, 5, 6]]);
    expect(told.at(-1)).toBe("persist");
    world.persist();
    expect(world.told()).toEqual(["commit"]);
  });

  it("is stored at once when there are many bytes", () => {
    const world = new World(false);
    world.told();
    world.put(40_000);
    expect(world.told()).toEqual([]);
    world.put(40_000);
    expect(world.told()).toEqual([[3, 4], "persist"]);
  });

  it("is stored at once under a fixed cadence, because its signature may be far away", () => {
    const world = new World(true);
    world.told();
    world.put();
    expect(world.told()).toEqual([[3], "persist"]);
  });
});

it("a commit says whether it brings a configuration into force", () => {
  const world = new World(false);
  const commits = () => world.settle().flatMap((output) => (output.type === "commit" ? [output.reconfigures] : []));
  expect(commits()).toEqual([true]); // the first transaction names the first node
  world.put();
  expect(commits()).toEqual([false]);
});

it("a node that was removed in the middle of a snapshot asks for no more turns", () => {
  const log = bareLog(new LoneCore().config);
  const state = { seqno: seqno(1), leaf: new Uint8Array(32), viewHistory: [1], maps: [] };
  log.snapshots.capture(state.seqno, snapshotSteps(log.state.suite, log.state.secrets.current, state));
  expect(log.waitUntilMs).toBe(0);
  log.handleRemoved();
  expect(log.waitUntilMs).toBe(Number.POSITIVE_INFINITY);
});
