import { view } from "@sealane/wire";
import { actionName, BALLOT_MS, parseActionName } from "@sealane/wire/api";
import { describe, expect, it, vi } from "vitest";
import { members, newNode, pairOf, service, suite, World } from "../../../../test/core/governance-world.js";
import { listUsers } from "../../../app/users.js";
import { SINGLE } from "../../../base/tables.js";
import { configuration, isTakingPart, nodeInfos, releasedIn } from "../../state/tables.js";
import { PENDING_NODES_MAX } from "../membership/node-actions.js";
import { completeRemovals, renewCertificate } from "../membership/node-records.js";
import { BALLOTS_OF_MEMBER_MAX, EarlyBallots, SIGNER_AHEAD_MS_MAX } from "./ballots.js";
import { ballots } from "./tables.js";

const conflict = expect.objectContaining({ name: "RequestError", code: "conflict" });

/** One member casts many ballots, one in each ms and for each view. */
function castMany(world: World, fromMs: number, fromView = 0, count = BALLOTS_OF_MEMBER_MAX): void {
  for (let at = 0; at < count; at++) {
    world.nowMs = fromMs + at;
    world.cast({ type: "transfer-primary", nodeId: world.first.id, view: view(fromView + at) }, 0);
  }
}

describe("ballots", () => {
  it("let a node in, or remove it, when more than half of the members want it; each member counts once", () => {
    const world = new World();
    const id = world.join("a");
    expect(world.vote("trust-node", id, 0, 0)).toBe(false);
    expect(world.vote("trust-node", id, 1)).toBe(true);
    expect(world.configured).toEqual([world.first.id]); // the node still has to catch up
    world.takesPart(id);
    expect(world.configured).toEqual([world.first.id, id].sort());
    expect(world.vote("remove-node", world.first.id, 2, 2)).toBe(false);
    expect(world.configured).toHaveLength(2);
    expect(world.vote("remove-node", world.first.id, 0)).toBe(true);
    expect(world.configured).toEqual([id]);
    expect(world.vote("remove-node", world.first.id, 1)).toBe(true); // it was removed before
  });

  it("decide about the users of the application", () => {
    const world = new World();
    const credentials = [{ type: "api-key", digest: "0a".repeat(32), until: 5 }] as const;
    const add = { type: "set-user", userId: "ada", user: { roles: ["teller", "auditor"], credentials } } as const;
    expect(parseActionName(actionName(add))).toEqual(add);
    const users = () => listUsers(world.store.read("latest")).users;
    expect([world.cast(add, 0), users()]).toEqual(["open", []]);
    expect([world.cast(add, 1), users()]).toEqual(["accepted", [{ id: "ada", user: add.user }]]);
    expect(world.cast(add, 2)).toBe("accepted"); // it is in effect already
    // Nobody can have the same key as another user.
    expect(() => world.cast({ ...add, userId: "bob" }, 0)).toThrow(conflict);
    const promote = { ...add, user: { roles: ["manager"], credentials: [] } };
    expect([0, 1].map((member) => world.cast(promote, member))).toEqual(["open", "accepted"]);
    expect(users()).toEqual([{ id: "ada", user: promote.user }]);
    const remove = { type: "remove-user", userId: "ada" } as const;
    expect([0, 1].map((member) => world.cast(remove, member))).toEqual(["open", "accepted"]);
    expect(users()).toEqual([]);
  });

  it("cannot remove the only node, nor leave too few nodes that have taken part", () => {
    const world = new World();
    const { id } = world.first;
    expect(() => world.vote("remove-node", id, 0)).toThrow(conflict);
    const a = world.join("a");
    const b = world.join("b");
    for (const joiner of [a, b]) world.vote("trust-node", joiner, 0, 1);
    expect(() => world.vote("remove-node", id, 0)).toThrow(conflict); // both still learn
    world.takesPart(a);
    // An earlier version added nodes before they took part.
    world.change((tx) => tx.map(configuration).put(SINGLE, { nodes: [id, a, b].sort() }));
    expect(() => world.vote("remove-node", id, 0)).toThrow(conflict);
    expect(world.vote("remove-node", b, 0, 1)).toBe(true);
    expect(world.vote("remove-node", id, 0, 1)).toBe(true);
    expect(world.configured).toEqual([a]);
  });

  it("remove a node that still learns at once, because nothing depends on it", () => {
    const world = new World();
    const id = world.join("a");
    world.vote("trust-node", id, 0, 1);
    expect(world.nodes().find((node) => node.id === id)).toMatchObject({ status: "trusted", learns: true });
    world.vote("remove-node", id, 0, 1);
    world.commit();
    expect(world.standing(id)).toBe("retired, gone");
  });

  it("expire after 7 days", () => {
    for (const [afterMs, isAccepted] of [
      [365 * 86_400_000, false],
      [BALLOT_MS, false],
      [BALLOT_MS - 1, true],
    ] as const) {
      const world = pairOf();
      expect(world.vote("remove-node", world.first.id, 0)).toBe(false);
      world.nowMs = afterMs;
      expect(world.vote("remove-node", world.first.id, 1)).toBe(isAccepted);
      expect(world.configured).toHaveLength(isAccepted ? 1 : 2);
    }
  });

  it("can be withdrawn, and do not count again when somebody sends the old ballot once more", () => {
    const world = pairOf();
    const remove = { type: "remove-node", nodeId: world.first.id } as const;
    expect(world.cast(remove, 0)).toBe("open");
    // Both ballots were signed at the same time, so neither is the later one.
    expect(() => world.cast(remove, 0, { withdrawn: true })).toThrow(conflict);
    world.nowMs = 10;
    expect(world.cast(remove, 0, { withdrawn: true })).toBe("withdrawn");
    expect(world.cast(remove, 1)).toBe("open");
    expect(() => world.cast(remove, 0, { signedAtMs: 0 })).toThrow(conflict);
    // A client may repeat its request.
    expect(world.cast(remove, 0, { withdrawn: true })).toBe("withdrawn");
    expect(world.configured).toHaveLength(2);
    world.nowMs = 20;
    expect(world.cast(remove, 0)).toBe("accepted");
    world.nowMs = 30;
    // the action is carried out
    expect(() => world.cast(remove, 0, { withdrawn: true })).toThrow(conflict);
  });

  it("count in one round only, even if they came after the decision", () => {
    const world = new World();
    const id = world.join("a");
    world.takesPart(id);
    const endorse = (host: string) => ({ type: "trust-node", nodeId: id, host }) as const;
    expect([0, 1, 2].map((voter) => world.cast(endorse("a"), voter))).toEqual(["open", "accepted", "accepted"]);
    world.moves(id, "b");
    world.nowMs = 10;
    expect([0, 1].map((voter) => world.cast(endorse("b"), voter))).toEqual(["open", "accepted"]);
    expect(world.hostsOf(id)).toEqual(["b"]);
    world.moves(id, "a");
    for (const voter of [0, 1, 2]) world.cast(endorse("a"), voter, { signedAtMs: 0 });
    expect(world.hostsOf(id)).toEqual(["b"]);
    expect([0, 1].map((voter) => world.cast(endorse("a"), voter))).toEqual(["open", "accepted"]);
    expect(world.hostsOf(id)).toEqual(["a"]);
  });

  it("are refused when the clocks of the member and the primary disagree, with both times in the message", () => {
    const world = pairOf();
    const remove = { type: "remove-node", nodeId: world.first.id } as const;
    const ahead = { signedAtMs: SIGNER_AHEAD_MS_MAX + 1 };
    expect(() => world.cast(remove, 0, ahead)).toThrow(/1970-01-01T00:05:00.001Z.*1970-01-01T00:00:00.000Z/);
    expect(world.cast(remove, 0, { signedAtMs: SIGNER_AHEAD_MS_MAX })).toBe("open");
    world.nowMs = 365 * 86_400_000;
    expect(() => world.cast(remove, 1, { signedAtMs: 1 })).toThrow(
      /1970-01-01T00:00:00.001Z.*1971-01-01T00:00:00.000Z/,
    );
  });

  it("from a time when both clocks were a year ahead never count, not even a year later", () => {
    const world = pairOf();
    const remove = { type: "remove-node", nodeId: world.first.id } as const;
    const yearMs = 365 * 86_400_000;
    world.nowMs = yearMs;
    world.cast(remove, 0);
    world.nowMs = 0;
    const early = new EarlyBallots();
    world.apply(early.take(world.store, 0));
    expect(early.take(world.store, EarlyBallots.lookMs)).toEqual([]); // nothing is left to do
    expect(world.cast(remove, 0)).toBe("open"); // the member can vote again at once
    expect(world.cast(remove, 0, { withdrawn: true, signedAtMs: 1 })).toBe("withdrawn");
    world.nowMs = yearMs;
    expect(world.cast(remove, 1)).toBe("open");
    expect(world.cast(remove, 0)).toBe("open"); // the same ballot again
    expect(world.configured).toHaveLength(2);
  });

  it("that an earlier version recorded without a time can be read, and do not count", () => {
    const world = pairOf();
    const remove = { type: "remove-node", nodeId: world.first.id } as const;
    const old = { accepted: false, signatures: { [members[0]?.id ?? ""]: "AAAA" } };
    const key = `remove-node:${remove.nodeId}`;
    const value = new TextEncoder().encode(JSON.stringify(old));
    world.apply([{ name: ballots.name, writes: [[new TextEncoder().encode(key), value]], removes: [] }]);
    expect(world.cast(remove, 1)).toBe("open");
    expect(world.cast(remove, 2)).toBe("accepted");
  });

  it("of one member are limited in number, and others' ballots stay", () => {
    const world = new World();
    const { id: nodeId } = world.first;
    const lead = (at: number) => ({ type: "transfer-primary", nodeId, view: view(at) }) as const;
    for (let at = 0; at < BALLOTS_OF_MEMBER_MAX + 3; at++) {
      world.nowMs = at;
      // this node is the primary, so the action is done
      expect(world.cast(lead(at), 0)).toBe("accepted");
      if (at < 2) world.cast(lead(at), 1);
    }
    const recorded = world.store.read("latest").map(ballots);
    expect(recorded.size).toBe(BALLOTS_OF_MEMBER_MAX + 2);
    const voters = (at: number) => recorded.get(actionName(lead(at)))?.ballots.map(({ member }) => member);
    const [first, second] = members.map(({ id }) => id);
    expect([0, 1, 2, 3].map(voters)).toEqual([[second], [second], undefined, [first]]);
  });

  it("that are open stay, however many of the member's later ones are decided", () => {
    const world = new World();
    const add = { type: "set-user", userId: "eve", user: { roles: ["admin"], credentials: [] } } as const;
    expect(world.cast(add, 0)).toBe("open");
    castMany(world, 1, 0, BALLOTS_OF_MEMBER_MAX + 5);
    expect(world.store.read("latest").map(ballots).size).toBe(BALLOTS_OF_MEMBER_MAX);
    expect(world.cast(add, 0, { signedAtMs: 0 })).toBe("open"); // the same ballot again
    expect(world.cast(add, 1)).toBe("accepted");
  });

  it("are refused while the member has too many open ones, until one is withdrawn, decided or over", () => {
    const world = new World();
    const add = (at: number) => ({ type: "set-user", userId: `u${at}`, user: { roles: [], credentials: [] } }) as const;
    for (world.nowMs = 0; world.nowMs < BALLOTS_OF_MEMBER_MAX; world.nowMs++) world.cast(add(world.nowMs), 0);
    const endings = [
      () => expect(world.cast(add(50), 0, { withdrawn: true })).toBe("withdrawn"),
      () => expect(world.cast(add(0), 1)).toBe("accepted"),
      () => Object.assign(world, { nowMs: BALLOT_MS + 1 }),
    ];
    for (const [index, end] of endings.entries()) {
      expect(() => world.cast(add(1_000 + index), 0)).toThrow(conflict);
      end();
      world.nowMs += index < 2 ? 1 : 0;
      expect(world.cast(add(1_000 + index), 0)).toBe("open");
    }
    // Anybody can read the withdrawn ballot in the ledger.
    expect(() => world.cast(add(50), 0, { signedAtMs: 50 })).toThrow(conflict);
    expect(world.cast(add(2), 1)).toBe("accepted");
  });

  it("do not come back when the member has signed so many others that they are no longer on record", () => {
    const world = new World();
    const user = { roles: ["admin"], credentials: [] };
    const add = { type: "set-user", userId: "eve", user } as const;
    expect([0, 1].map((voter) => world.cast(add, voter))).toEqual(["open", "accepted"]);
    world.nowMs = 1;
    expect([0, 1].map((voter) => world.cast({ type: "remove-user", userId: "eve" }, voter))).toContain("accepted");
    for (let at = 0; at < BALLOTS_OF_MEMBER_MAX; at++) {
      world.nowMs = 2 + at;
      const lead = { type: "transfer-primary", nodeId: world.first.id, view: view(at) } as const;
      for (const voter of [0, 1]) world.cast(lead, voter);
    }
    // Anybody can read these ballots in the ledger.
    for (const voter of [0, 1]) expect(() => world.cast(add, voter, { signedAtMs: 0 })).toThrow(conflict);
    expect([0, 1].map((voter) => world.cast(add, voter))).toEqual(["open", "accepted"]);
  });

  it("are refused, and not lost, when the member has signed too many later ones", () => {
    const world = pairOf();
    const remove = { type: "remove-node", nodeId: world.first.id } as const;
    castMany(world, 10);
    expect(() => world.cast(remove, 0, { signedAtMs: 5 })).toThrow(conflict);
    expect([0, 1].map((voter) => world.cast(remove, voter))).toEqual(["open", "accepted"]);
  });

  it("count although the member has cast many while its clock and the primary's were a year ahead", () => {
    const world = pairOf();
    const add = { type: "set-user", userId: "eve", user: { roles: ["admin"], credentials: [] } } as const;
    const yearMs = 365 * 86_400_000;
    world.nowMs = yearMs;
    expect(world.cast(add, 0)).toBe("open");
    castMany(world, yearMs + 1, 0, BALLOTS_OF_MEMBER_MAX - 1);
    world.nowMs = 1;
    world.apply(new EarlyBallots().take(world.store, 1));
    const remove = { type: "remove-node", nodeId: world.first.id } as const;
    expect([0, 1].map((voter) => world.cast(remove, voter))).toEqual(["open", "accepted"]);
    // Anybody can read the ballots from the future, and cast them again when their time has come.
    castMany(world, yearMs + 1_000, 1_000);
    expect(() => world.cast(add, 0, { signedAtMs: yearMs })).toThrow(conflict);
  });

  it("trust a node only for the host that it has published", () => {
    const world = new World();
    const id = world.join("a");
    expect(() => world.cast({ type: "trust-node", nodeId: id, host: "bank.example" }, 0)).toThrow(conflict);
    expect(world.vote("trust-node", id, 0, 1)).toBe(true);
    expect(world.hostsOf(id)).toEqual(["a"]);
    world.moves(id, "b");
    const info = world.store.read("latest").map(nodeInfos).get(id);
    if (info === undefined) throw new Error("the node has no record");
    // The primary renews a certificate like this.
    world.change((tx) => renewCertificate(tx, id, info, { suite, service }));
    expect(world.hostsOf(id)).toEqual(["a"]);
  });

  it("create the node's record, and the oldest record of an undecided node is replaced", () => {
    const world = new World();
    const ids = Array.from({ length: PENDING_NODES_MAX + 1 }, (_, index) => {
      const id = world.join(`n${index}`);
      expect(world.nodes().some((node) => node.id === id)).toBe(false);
      world.vote("trust-node", id, index % 2); // one member cannot have so many open ballots
      return id;
    });
    const pending = world.nodes().filter(({ status }) => status === "pending");
    expect(pending.map(({ id }) => id as string).sort()).toEqual(ids.slice(1).sort());
  });

  it("reserve a place for a node that does not ask to join at that moment", () => {
    const world = new World();
    const { id } = newNode();
    const reserve = vi.spyOn(world.joiners, "reserve");
    expect(() => world.cast({ type: "trust-node", nodeId: id, host: "a" }, 0)).toThrow(
      expect.objectContaining({ code: "not-found" }),
    );
    expect(reserve).toHaveBeenCalledWith(id);
  });

  it("count although the node asks again from another address", () => {
    const world = new World();
    const node = newNode();
    const id = world.join("a", node);
    world.vote("trust-node", id, 0, 1);
    world.join("b", node);
    expect(world.standing(id)).toBe("trusted");
    expect(world.nodes().find((record) => record.id === id)?.nodeAddress).toBe("a:1");
  });

  it("remove a pending node at once, and leave the configuration as it is", () => {
    const world = new World();
    const node = newNode();
    world.join("a", node);
    expect(world.vote("remove-node", node.id, 0, 1)).toBe(true);
    expect([world.standing(node.id), world.configured]).toEqual(["retired, gone", [world.first.id]]);
    expect(() => world.join("other", node)).toThrow(conflict);
    expect(() => world.vote("trust-node", node.id, 0)).toThrow(conflict);
  });
});

describe("a removed node's record", () => {
  it("says that the node may be switched off only after both entries are committed", () => {
    const world = new World();
    const id = world.join("a");
    world.vote("trust-node", id, 0, 1);
    world.takesPart(id);
    world.vote("remove-node", id, 0, 1);
    world.commit();
    expect(world.standing(id)).toBe("retired");
    expect(world.nodes().filter(isTakingPart)).toHaveLength(2); // the service still needs the node
    const retired = world.change((tx) => {
      // the first node is not removed, so its record stays
      completeRemovals(tx, [id, world.first.id]);
      return releasedIn(tx.writeSet());
    });
    expect(retired).toEqual({ retired: [id] });
    expect(world.standing(id)).toBe("retired"); // the second entry is not committed
    world.commit();
    expect(world.standing(id)).toBe("retired, gone");
    expect(world.nodes().filter(isTakingPart)).toHaveLength(1);
    expect(() => world.vote("trust-node", id, 0)).toThrow(conflict);
  });

  it("is shown only while it is among the last 512", () => {
    const world = new World();
    const record = { status: "Retired", public_key: "", node_address: "n:1", api_address: "n:2" } as const;
    const ids = Array.from({ length: 600 }, (_, index) => index.toString(16).padStart(64, "0"));
    for (const id of ids) world.change((tx) => tx.map(nodeInfos).put(id, record));
    const shown = world.nodes();
    expect(shown).toHaveLength(513);
    expect(shown.map(({ id }) => id as string)).toEqual(expect.arrayContaining([world.first.id, ...ids.slice(-512)]));
  });
});
