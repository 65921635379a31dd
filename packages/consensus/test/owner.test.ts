/** The default options and the README's duties are enough for a service. */
import { describe, expect, test } from "vitest";
import { Owners } from "./support/owners.js";

const SEEDS = [1, 2, 3];

describe.each(SEEDS)("with seed %i", (seed) => {
  /** Removes c while it is cut off, and then lets it talk again. */
  function viewsAfterRemoval(options): number {
    const service = new Owners(options, seed);
    service.cut.add("c");
    service.write({ configuration: ["a", "b"] });
    service.run(3);
    const { replica } = service.nodes.get("a");
    expect(replica.peers.map(({ node }) => node)).toEqual(["b"]); // the second entry is committed
    const { view } = replica;
    service.cut.clear();
    service.run(60);
    return replica.view - view;
  }

  test("a removed node causes no new view, and many without pre-votes", () => {
    expect(viewsAfterRemoval({})).toBe(0);
    expect(viewsAfterRemoval({ preVote: undefined, leaderStickiness: undefined })).toBe(0);
    expect(viewsAfterRemoval({ preVote: false })).toBeGreaterThan(20);
  });

  test("a node that was cut off does not depose the primary", () => {
    const service = new Owners({}, seed);
    service.cut.add("c");
    service.run(60);
    service.cut.clear();
    service.run(5);
    expect([...service.nodes.values()].map(({ replica }) => replica.view)).toEqual([2, 2, 2]);
  });

  test("two of three nodes elect a primary after a restart, although the founder stays away", () => {
    const service = new Owners({}, seed, undefined, "a");
    for (const parts of [{ configuration: ["a", "b"] }, { configuration: ["a", "b", "c"] }, { text: "first" }]) {
      service.write(parts);
      service.run(1);
    }
    for (const node of service.nodes.values()) node.crash();
    for (const id of "bc") service.nodes.get(id).restart();
    service.run(5);
    expect(service.primary?.applied).toEqual(["first"]);
  });

  test("a founder that loses a reconfiguration, also for a second time, does not lead alone", () => {
    const service = new Owners({}, seed, undefined, "a");
    const a = service.nodes.get("a");
    for (const parts of [{ configuration: ["a", "b", "c"] }, { text: "first" }]) {
      service.write(parts);
      service.run(1);
    }
    for (const _ of [1, 2]) {
      a.crash();
      a.lose(2);
      service.cut.add("a");
      a.restart();
      service.run(5);
      expect(a.replica.role).not.toBe("primary");
      service.cut.clear();
      service.run(5);
      expect(a.applied).toEqual(["first"]);
    }
  });

  test("owners commit, fail over, roll back and restart", () => {
    const service = new Owners({}, seed);
    const nodes = [...service.nodes.values()];
    const texts = ["first"];
    const expectAllApplied = () => expect(nodes.map(({ applied }) => applied)).toEqual([texts, texts, texts]);
    service.write({ text: "first" });
    service.run(1);
    expectAllApplied();

    const [a] = nodes;
    service.cut.add("a");
    a.write({ text: "lost" });
    service.run(0.1);
    a.crash();
    service.cut.clear();
    service.run(5);
    // Together these entries are larger than `inFlightBytesMax`.
    for (let count = 0; count < 200; count++) {
      texts.push(`missed ${count}`);
      service.write({ text: texts.at(-1) });
    }
    service.run(1);
    a.restart();
    service.run(2);
    expectAllApplied();

    service.write({ text: "never synced" });
    for (const node of nodes) node.crash();
    service.run(0.1);
    for (const node of nodes) node.restart();
    service.run(5);
    texts.push("last");
    service.write({ text: "last" });
    service.run(1);
    expectAllApplied();
  });

  test("a primary that removes itself retires, and another node continues", () => {
    const service = new Owners({}, seed);
    service.write({ configuration: ["b", "c"] });
    service.run(3);
    expect(service.nodes.get("a").replica.retirementPhase).toBe("retired-committed");
    service.nodes.get("a").crash();
    service.write({ text: "without a" });
    service.run(1);
    expect(service.nodes.get("c").applied).toEqual(["without a"]);
  });
});

test("an owner that signs only when shouldSign is true commits no write", () => {
  const service = new Owners({}, 1, "signing after writes");
  service.write({ text: "unsigned" });
  service.run(5);
  expect(service.primary.applied).toEqual([]);
});

test("without the second entry, a removed node never retires", () => {
  const service = new Owners({}, 1, "second entries");
  service.write({ configuration: ["a", "b"] });
  service.run(5);
  expect(service.nodes.get("c").replica.retirementPhase).toBe("completed");
});
