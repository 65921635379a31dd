import { expect, test } from "vitest";
import { testId } from "../testing/test-node.js";
import { Lobby, type Visitor } from "./lobby.js";

const visitor = (remoteNetwork: string, digit?: string): Visitor => ({
  remoteNetwork,
  peer: digit === undefined ? undefined : testId(digit),
});
const nobody = (): boolean => false;

test("the oldest connection from the address with the most connections is closed first", () => {
  const lobby = new Lobby<Visitor>({ total: 3, perNetwork: 4, perPeer: 4 }, nobody);
  const lone = visitor("1");
  const crowd = visitor("2");
  expect(lobby.admit(lone)).toBeUndefined();
  expect(lobby.admit(crowd)).toBeUndefined();
  expect(lobby.admit(visitor("2"))).toBeUndefined();
  expect(lobby.admit(visitor("2"))).toBe(crowd); // `lone` is older, but alone
  expect(lobby.size).toBe(3);
});

test("connections from one address are limited", () => {
  const lobby = new Lobby<Visitor>({ total: 10, perNetwork: 2, perPeer: 4 }, nobody);
  const first = visitor("2");
  for (const each of [visitor("1"), first, visitor("2")]) expect(lobby.admit(each)).toBeUndefined();
  expect(lobby.admit(visitor("2"))).toBe(first);
  expect(lobby.size).toBe(3);
});

test("strangers from many addresses do not drive out a connection from a peer's address", () => {
  const lobby = new Lobby<Visitor>({ total: 3, perNetwork: 2, perPeer: 2 }, (network) => network === "1");
  const known = visitor("1", "a");
  const first = visitor("2", "a");
  lobby.admit(known);
  lobby.admit(first);
  lobby.admit(visitor("3", "a"));
  expect(lobby.claimed(known)).toBe(first);
  const victims = Array.from({ length: 20 }, (_, index) => lobby.admit(visitor(`${index + 4}`)));
  expect(victims).not.toContain(known);
  expect(lobby.size).toBe(3);
});

test("a connection that has left takes no place", () => {
  const lobby = new Lobby<Visitor>({ total: 1, perNetwork: 1, perPeer: 1 }, nobody);
  const first = visitor("1");
  lobby.admit(first);
  lobby.leave(first);
  expect(lobby.admit(visitor("1"))).toBeUndefined();
});

test("connections that claim one id are limited", () => {
  const lobby = new Lobby<Visitor>({ total: 10, perNetwork: 10, perPeer: 2 }, nobody);
  const first = visitor("1", "a");
  const second = visitor("2", "a");
  const other = visitor("3", "b");
  const third = visitor("4", "a");
  for (const each of [first, second, other, third]) lobby.admit(each);
  expect(lobby.claimed(other)).toBeUndefined();
  expect(lobby.claimed(third)).toBe(first);
  expect(lobby.claimed(third)).toBeUndefined();
});
