import { expect, test } from "vitest";
import { RECOMMENDED_OPTIONS, settingsOf } from "./options.js";

const REQUIRED = { id: "a", random: () => 0 };

test("the recommended options are the defaults", () => {
  expect(settingsOf(REQUIRED)).toEqual(settingsOf({ ...RECOMMENDED_OPTIONS, ...REQUIRED }));
});

test("the timeout of the Raft paper works with a heartbeat that fits it", () => {
  expect(settingsOf({ ...REQUIRED, electionTimeoutMs: 150, heartbeatMs: 50 }).patienceMs).toBe(150);
});

test.each([
  ["electionTimeoutMs", { electionTimeoutMs: 150 }],
  ["electionTimeoutMs", { electionTimeoutMs: 3_000, heartbeatMs: 2_000 }],
  ["electionTimeoutMs", { electionTimeoutMs: "5000" }],
  ["heartbeatMs", { heartbeatMs: 0 }],
  ["heartbeatMs", { heartbeatMs: Number.NaN }],
  ["patienceMs", { patienceMs: 100 }],
  ["uncommittedMax", { uncommittedMax: -1 }],
  ["messageBytesMax", { messageBytesMax: 0 }],
  ["inFlightBytesMax", { inFlightBytesMax: 0 }],
  ["inFlightBytesMax", { inFlightBytesMax: Number.POSITIVE_INFINITY, isInMemory: () => true }],
  ["readLease.clockDriftMax", { readLease: {} }],
  ["readLease.clockDriftMax", { readLease: { clockDriftMax: 1 } }],
  ["readLease.clockStepMs", { readLease: { clockDriftMax: 0, clockStepMs: -1 } }],
  ["durability", { durability: "disk" }],
  ["preVote", { preVote: "false" }],
  ["random", { random: undefined }],
  ["electionTimeout", { electionTimeout: 150 }],
  ["drift", { readLease: { clockDriftMax: 0, drift: 0.1 } }],
])("%s is named if it cannot work: %o", (name, options) => {
  expect(() => settingsOf({ ...REQUIRED, ...options })).toThrow(`"${name}"`);
});
