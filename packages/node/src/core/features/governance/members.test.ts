import { pemDecode } from "@sealane/crypto";
import { base64, view } from "@sealane/wire";
import { BALLOT_MS, type GovernanceAction } from "@sealane/wire/api";
import { expect, it } from "vitest";
import { newMember, type TestMember, World } from "../../../../test/core/governance-world.js";
import { BALLOTS_OF_MEMBER_MAX } from "./ballots.js";
import { governanceState } from "./governance-state.js";
import { ballots, ballotsOfMembers } from "./tables.js";

const conflict = expect.objectContaining({ name: "RequestError", code: "conflict" });
const forbidden = expect.objectContaining({ name: "RequestError", code: "forbidden" });

function add({ keyPair, encryptionKey }: TestMember, replaces?: TestMember): GovernanceAction {
  return {
    type: "add-member",
    publicKey: base64(keyPair.publicKey.spki),
    ...(encryptionKey === undefined ? {} : { encryptionKey: base64(pemDecode("PUBLIC KEY", encryptionKey)) }),
    ...(replaces === undefined ? {} : { replaces: replaces.id }),
  };
}

function remove({ id }: TestMember): GovernanceAction {
  return { type: "remove-member", memberId: id };
}

/** A service with these founders. `vote` casts their ballots and returns the last answer. */
function consortium(count: number, { hasShares = true, threshold }: { hasShares?: boolean; threshold?: number } = {}) {
  const founders = Array.from({ length: count }, () => newMember(hasShares));
  const world = new World(founders, threshold);
  const vote = (action: GovernanceAction, ...voters: TestMember[]) =>
    voters.map((voter) => world.cast(action, voter)).at(-1);
  const state = () => governanceState(world.store.read("latest"));
  return { world, founders, vote, state, ids: () => state().members.map(({ id }) => id) };
}

/** The list is as long as the test needs. */
function at(members: readonly TestMember[], index: number): TestMember {
  const member = members[index];
  if (member === undefined) throw new Error("no such member");
  return member;
}

it("more than half of the members before and after a change must want it", () => {
  const { founders, vote, ids } = consortium(1);
  const only = at(founders, 0);
  const second = newMember(true);
  const third = newMember(true);
  // A mistake in the new key would leave nobody who can decide. So its owner signs too.
  expect(vote(add(second), only)).toBe("open");
  expect(ids()).toEqual([only.id]);
  expect(vote(add(second), second)).toBe("accepted");
  // With three members two are enough, so the third need not sign.
  expect(vote(add(third), only, second)).toBe("accepted");
  expect(ids()).toEqual([only, second, third].map(({ id }) => id).sort());
  // `only` and `second` decide that `only` leaves. Of the two that are left, both must sign.
  expect(vote(remove(only), only, second)).toBe("open");
  expect(vote(remove(only), third)).toBe("accepted");
  expect(ids()).toEqual([second, third].map(({ id }) => id).sort());
});

it("somebody who is no member can sign only for an offer to join that a member has signed", () => {
  const { world, founders, vote } = consortium(2);
  const stranger = newMember();
  expect(() => vote(add(stranger), stranger)).toThrow(forbidden);
  vote(add(stranger), at(founders, 0));
  expect(() => vote(add(newMember()), stranger)).toThrow(forbidden);
  expect(() => vote(remove(at(founders, 1)), stranger)).toThrow(forbidden);
  expect(vote(add(stranger), stranger)).toBe("open");
  // When nobody wants it any longer, the stranger can write nothing more to the ledger.
  world.nowMs = 1;
  world.cast(add(stranger), at(founders, 0), { withdrawn: true });
  expect(() => world.cast(add(stranger), stranger, { withdrawn: true })).toThrow(forbidden);
});

it("a removed member's key decides nothing, and can never come back", () => {
  const { world, founders, vote, ids } = consortium(3);
  const a = at(founders, 0);
  const b = at(founders, 1);
  const thief = at(founders, 2);
  const heir = newMember(true);
  const evil = remove(a);
  expect(vote(evil, thief)).toBe("open");
  expect(vote(add(heir, thief), a, b)).toBe("accepted");
  expect(ids()).toEqual([a, b, heir].map(({ id }) => id).sort());
  expect(() => vote(evil, thief)).toThrow(forbidden);
  expect(vote(evil, b)).toBe("open"); // the thief's ballot no longer counts
  expect(() => vote(add(thief), a)).toThrow(conflict);
  expect(world.store.read("latest").map(ballotsOfMembers).has(thief.id)).toBe(false);
  expect(vote(add(heir, thief), a)).toBe("accepted"); // it was carried out before
  // A vote that made it a member gives it no say after its removal.
  world.nowMs = 1;
  vote(remove(heir), a, b);
  expect(() => world.cast(add(heir, thief), heir, { withdrawn: true })).toThrow(forbidden);
});

it("nobody is left without members, without shares, or with too few of them", () => {
  const one = consortium(1);
  const only = at(one.founders, 0);
  expect(() => one.vote(remove(only), only)).toThrow(/only member/);
  expect(() => one.vote(add(newMember(false), only), only)).toThrow(/nobody could recover/);
  expect(() => one.vote(add(only, only), only)).toThrow(/cannot replace itself/);
  const { founders, vote, state } = consortium(3, { threshold: 3 });
  expect(() => vote(remove(at(founders, 0)), at(founders, 1))).toThrow(/It takes 3 shares.*only 2/);
  const lower = { type: "set-recovery-threshold", threshold: 4 } as const;
  expect(() => vote(lower, at(founders, 1))).toThrow(/It takes 4 shares.*only 3/);
  expect(vote({ ...lower, threshold: 1 }, at(founders, 0), at(founders, 1))).toBe("accepted");
  expect(vote(remove(at(founders, 0)), at(founders, 1), at(founders, 2))).toBe("accepted");
  expect(state()).toMatchObject({ recoveryThreshold: 1, members: [{ hasShare: true }, { hasShare: true }] });
});

it("a threshold of more than half stays more than half", () => {
  const { founders, vote, state } = consortium(2);
  expect(state().recoveryThreshold).toBe(2);
  const a = at(founders, 0);
  const b = at(founders, 1);
  const c = newMember(true);
  const d = newMember(true);
  vote(add(c), a, b);
  expect(state().recoveryThreshold).toBe(2);
  vote(add(d), a, b, c);
  expect(state().recoveryThreshold).toBe(3);
});

it("each change brings a new ledger secret, unless no member has a share", () => {
  const { world, founders, vote } = consortium(3);
  const before = world.secret.from;
  vote(remove(at(founders, 2)), at(founders, 0), at(founders, 1));
  expect(world.secret.from).toBeGreaterThan(before);
  const without = consortium(3, { hasShares: false });
  without.vote(remove(at(without.founders, 2)), at(without.founders, 0), at(without.founders, 1));
  expect(without.world.secret.from).toBe(1);
  // The first member with an encryption key brings the first shares.
  without.vote(add(newMember(true)), at(without.founders, 0), at(without.founders, 1));
  expect(without.world.secret.from).toBeGreaterThan(1);
  expect(without.state().recoveryThreshold).toBe(1);
});

it("keys that were only offered a place leave nothing behind", () => {
  const { world, founders } = consortium(2);
  const voter = at(founders, 0);
  for (let index = 0; index < BALLOTS_OF_MEMBER_MAX + 5; index++) {
    const guest = newMember();
    world.nowMs = (index * BALLOT_MS) / BALLOTS_OF_MEMBER_MAX; // the oldest offer ends
    world.cast(add(guest), voter);
    world.cast(add(guest), guest);
  }
  expect(world.store.read("latest").map(ballots).size).toBe(BALLOTS_OF_MEMBER_MAX);
});

it("open actions are shown with those who have signed, the latest first", () => {
  const { world, founders, vote, state } = consortium(3);
  const a = at(founders, 0);
  const b = at(founders, 1);
  const lead = { type: "transfer-primary", nodeId: world.first.id, view: view(2) } as const;
  vote(lead, a); // this node leads already
  vote(remove(b), a);
  world.nowMs = 5;
  const newcomer = newMember();
  vote(add(newcomer), a, b, newcomer);
  world.cast(remove(at(founders, 2)), a);
  world.nowMs = 6;
  world.cast(remove(at(founders, 2)), a, { withdrawn: true });
  const older = { action: remove(b), votes: [{ memberId: a.id, signedAtMs: 0 }] };
  expect(state().open).toEqual([older]);
  world.cast(remove(a), b);
  expect(state().open).toEqual([{ action: remove(a), votes: [{ memberId: b.id, signedAtMs: 6 }] }, older]);
});
