import { type NodeId, parseNodeId } from "@sealane/wire";
import type { JoinRequest } from "@sealane/wire/api";
import { expect, it } from "vitest";
import {
  RESERVED_MAX,
  RESERVED_MS,
  WAITING_MAX,
  WAITING_MS,
  WAITING_OF_SENDER_MAX,
  WaitingJoiners,
} from "./waiting-joiners.js";

let made = 0;
const newId = (): NodeId => parseNodeId((++made).toString(16).padStart(64, "0"));
const request: JoinRequest = { publicKey: "", nodeAddress: "a:1", apiAddress: "a:2" };
const HONEST = "10.0.0.1";

/** Strangers that ask to join, each with its own key. */
function flood(joiners: WaitingJoiners, count: number, addressOf: (index: number) => string, nowMs = 0): NodeId[] {
  return Array.from({ length: count }, (_, index) => {
    const id = newId();
    joiners.add(id, request, addressOf(index), nowMs);
    return id;
  });
}

it("forgets a node that no longer asks", () => {
  const joiners = new WaitingJoiners();
  const stays = newId();
  const goes = newId();
  expect([joiners.add(stays, request, HONEST, 0), joiners.add(goes, request, HONEST, 0)]).toEqual([true, true]);
  expect(joiners.add(stays, { ...request, apiAddress: "b:2" }, HONEST, 1)).toBe(false);
  joiners.handleTick(WAITING_MS);
  expect([joiners.find(stays)?.apiAddress, joiners.find(goes)]).toEqual(["b:2", undefined]);
  joiners.handleTick(WAITING_MS + 1);
  expect(joiners.shownWith([])).toEqual([]);
});

it("keeps a joiner however many others ask, from one address or from many", () => {
  for (const addressOf of [() => "10.0.0.2", (index: number) => `10.1.${index >> 8}.${index & 255}`]) {
    const joiners = new WaitingJoiners();
    flood(joiners, WAITING_MAX, addressOf);
    const honest = [newId(), newId()];
    for (const id of honest) joiners.add(id, request, HONEST, 0);
    flood(joiners, WAITING_MAX - 2, addressOf);
    expect(joiners.find(honest[1] ?? newId())).toBeDefined();
    expect(joiners.shownWith([]).length).toBeLessThanOrEqual(WAITING_MAX);
  }
});

it("limits the joiners of one sender, and counts a /64 network of IPv6 as one", () => {
  const joiners = new WaitingJoiners();
  const ids = flood(joiners, WAITING_OF_SENDER_MAX + 1, (index) => `2001:db8:1:2::${index.toString(16)}`);
  const others = flood(joiners, 2, (index) => `2001:db8:1:${index + 3}::1`);
  const shown = joiners.shownWith([]).map(({ id }) => id);
  expect(shown).toEqual([...ids.slice(1), ...others]);
});

it("keeps a node for which a member has signed, even in a flood from its own address", () => {
  const joiners = new WaitingJoiners();
  const honest = newId();
  joiners.reserve(honest);
  flood(joiners, WAITING_OF_SENDER_MAX, () => HONEST);
  joiners.add(honest, request, HONEST, 0);
  flood(joiners, 2 * WAITING_OF_SENDER_MAX, () => HONEST);
  expect(joiners.find(honest)).toBeDefined();
  joiners.handleTick(RESERVED_MS);
  joiners.add(honest, request, HONEST, RESERVED_MS);
  flood(joiners, 2 * WAITING_OF_SENDER_MAX, () => HONEST, RESERVED_MS);
  expect(joiners.find(honest)).toBeUndefined();
});

it("reserves a limited number of places, and gives up the oldest", () => {
  const joiners = new WaitingJoiners();
  const ids = Array.from({ length: RESERVED_MAX + 1 }, newId);
  for (const id of ids) joiners.reserve(id);
  for (const id of ids) joiners.add(id, request, HONEST, 0);
  flood(joiners, 2 * WAITING_OF_SENDER_MAX, () => HONEST);
  expect(ids.filter((id) => joiners.find(id) === undefined)).toEqual(ids.slice(0, 1));
});
