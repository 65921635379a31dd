import { nativeSuite as suite } from "@sealane/crypto/native";
import { concatBytes } from "@sealane/wire";
import { expect, test } from "vitest";
import { Channel, type ChannelOptions } from "../src/index.js";
import { ChannelV1 } from "../src/v1.js";
import { makeWorld } from "./harness.js";

const { low, high, service } = makeWorld();
const trust = { serviceCertificate: service.certificate, trusted: () => true, requirePostQuantum: false };
const options: ChannelOptions = { suite, self: low, peer: high.id, trust };
const GARBAGE = Uint8Array.of(1, 2, 3);

/** Carries the next frame. @returns what `handleFrame` says about it. */
function carry(from: Channel, to: Channel): unknown {
  for (let output = from.pollOutput(); output.type !== "wait" && output.type !== "idle"; output = from.pollOutput()) {
    if (output.type === "transmit") return to.handleFrame(concatBytes(...output.parts), 0);
  }
  return undefined;
}

test.each([
  [1, ChannelV1],
  [2, Channel],
] as const)("with the option version %i, a channel speaks that version and answers with booleans", (version, Peer) => {
  const old = new Channel({ ...options, version });
  const peer = new Peer({ ...options, self: high, peer: low.id });
  expect(old.handleFrame(GARBAGE, 0)).toBe(false);
  old.initiate(0);
  expect([carry(old, peer), carry(peer, old), carry(old, peer)]).toEqual(["unproven", true, "authentic"]);
  expect(old.version).toBe(version);
});

test("ChannelV1 returns verdicts, also with the option", () => {
  expect(new ChannelV1({ ...options, version: 1 }).handleFrame(GARBAGE, 0)).toBe("unproven");
});

test("a subclass of Channel refuses version 1", () => {
  expect(() => new (class extends Channel {})({ ...options, version: 1 })).toThrow(RangeError);
});
