import type { NodeId } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import { pairOf, service, type World, wrapping } from "../../../../test/core/governance-world.js";
import { SINGLE, serviceFormats } from "../../../base/tables.js";
import { nodeInfos, releasedIn, serviceRotation } from "../../state/tables.js";
import { completeRemovals } from "./node-records.js";
import { replaceVoter } from "./spares.js";

const conflict = expect.objectContaining({ name: "RequestError", code: "conflict" });
const overloaded = expect.objectContaining({ name: "RequestError", code: "overloaded" });

/** A service of two nodes with a spare. */
function withSpare(): { world: World; voter: NodeId; spare: NodeId } {
  const world = pairOf();
  const voter = world.configured.find((id) => id !== world.first.id) ?? world.first.id;
  const spare = world.join("s");
  expect(world.vote("trust-spare", spare, 0, 1)).toBe(true);
  world.takesPart(spare);
  return { world, voter, spare };
}

/** The second entry of a removal. @returns what it releases. */
const complete = (world: World, id: NodeId) =>
  world.change((tx) => {
    completeRemovals(tx, [id]);
    return releasedIn(tx.writeSet());
  });

describe("a spare", () => {
  it("is let in by a vote, and does not count until another vote", () => {
    const { world, spare } = withSpare();
    expect([world.configured.length, world.standing(spare)]).toEqual([2, "trusted, spare"]);
    expect(world.vote("trust-node", spare, 0, 1)).toBe(true);
    expect(world.configured).toHaveLength(2); // it still has to catch up
    world.takesPart(spare);
    expect([world.configured.length, world.standing(spare)]).toEqual([3, "trusted"]);
  });

  it("changes places with a voter, which is a spare after the second entry", () => {
    const { world, voter, spare } = withSpare();
    world.change((tx) => replaceVoter(tx, voter, spare));
    expect(world.configured).toEqual([world.first.id, spare].sort());
    // A majority may still need the voter.
    expect(() => world.vote("trust-node", voter, 0)).toThrow(overloaded);
    expect(complete(world, voter)).toEqual({ spares: [voter] });
    expect(complete(world, voter)).toEqual({});
    expect([spare, voter].map((id) => world.standing(id))).toEqual(["trusted", "trusted, spare"]);
    world.change((tx) => replaceVoter(tx, spare, voter));
    expect(world.configured).toEqual([world.first.id, voter].sort());
  });

  it("is recorded as one only when its removal is committed, even if members vote for its new host before", () => {
    const { world, voter, spare } = withSpare();
    world.change((tx) => replaceVoter(tx, voter, spare));
    world.moves(voter, "elsewhere");
    expect(world.vote("trust-spare", voter, 0, 1)).toBe(true);
    expect(world.hostsOf(voter)).toEqual(["elsewhere"]);
    expect(complete(world, voter)).toEqual({ spares: [voter] });
  });

  it("can be removed. One that has just left the configuration may be needed longer", () => {
    const { world, voter, spare } = withSpare();
    world.change((tx) => replaceVoter(tx, voter, spare));
    for (const id of [voter, spare]) expect(world.vote("remove-node", id, 0, 1)).toBe(true);
    world.commit();
    expect(world.standing(voter)).toBe("retired");
    expect(complete(world, voter)).toEqual({ retired: [voter] });

    const other = withSpare();
    other.world.vote("remove-node", other.spare, 0, 1);
    other.world.commit();
    expect(other.world.standing(other.spare)).toBe("retired, gone");
  });

  it("can be a voter that members vote out of the configuration, but not the only node", () => {
    const world = pairOf();
    const [id = world.first.id] = world.configured;
    expect(world.vote("trust-spare", id, 0, 1)).toBe(true);
    expect(world.configured).toHaveLength(1);
    complete(world, id);
    expect(world.standing(id)).toBe("trusted, spare");
    const [last = id] = world.configured;
    expect(() => world.vote("trust-spare", last, 0)).toThrow(conflict);
  });

  it("gets the new key of the service, and a certificate from it", () => {
    const { world, voter, spare } = withSpare();
    world.change((tx) => {
      const infos = tx.map(nodeInfos);
      for (const [id, info] of [...infos.entries()]) {
        infos.put(id, { encryption_pub_key: wrapping.generateKeyPair().publicKey, ...info });
      }
    });
    const rotate = { type: "rotate-service-key", current: service.id } as const;
    expect([0, 1].map((voter) => world.cast(rotate, voter))).toEqual(["open", "accepted"]);
    const { keys = {} } = world.store.read("latest").map(serviceRotation).get(SINGLE) ?? {};
    expect(Object.keys(keys).sort()).toEqual([world.first.id, voter, spare].sort());
  });

  it("cannot lead, and needs the formats of this release", () => {
    const { world, spare } = withSpare();
    const lead = { type: "transfer-primary", nodeId: spare, view: 2 } as const;
    expect(() => world.cast(lead as never, 0)).toThrow(conflict);
    world.change((tx) => tx.map(serviceFormats).put(SINGLE, { formats: 1, release: "0.1.0" }));
    const late = world.join("late");
    expect(() => world.vote("trust-spare", late, 0)).toThrow(conflict);
    expect(world.store.read("latest").map(nodeInfos).get(late)).toBeUndefined();
  });
});
