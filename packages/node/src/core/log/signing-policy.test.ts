import { seqno } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import { SIGNING_DEFAULTS, type SigningLimits } from "../state/config.js";
import { CROWD_MS_MAX, SigningPolicy } from "./signing-policy.js";

const SIGNATURE = seqno(10);

/** A policy whose primary has signed at 0 ms, and whose signature is not committed. */
function afterSignature(limits: Partial<SigningLimits> = {}, writes = 1): SigningPolicy {
  const policy = new SigningPolicy({ ...SIGNING_DEFAULTS, ...limits });
  for (let count = 0; count < writes; count++) policy.handleEntry(false, 0);
  policy.handleSignature(SIGNATURE, 0);
  return policy;
}

/**
 * The signature covered `answered` writes, and has committed after `roundMs`. Meanwhile `waiting`
 * writes came.
 */
function afterCommit({ answered, waiting, roundMs }: { answered: number; waiting: number; roundMs: number }) {
  const policy = afterSignature({}, answered);
  for (let count = 0; count < waiting; count++) policy.handleEntry(false, 1);
  policy.handleCommit(SIGNATURE, roundMs);
  return policy;
}

describe("SigningPolicy", () => {
  it("signs nothing when nothing is unsigned", () => {
    const policy = new SigningPolicy(SIGNING_DEFAULTS);
    expect(policy.isDue(0)).toBe(false);
    expect(policy.dueMs).toBe(Number.POSITIVE_INFINITY);
  });

  it("signs a lone write at once, however often its writer returns", () => {
    const policy = new SigningPolicy(SIGNING_DEFAULTS);
    for (let round = 1; round <= 10; round++) {
      policy.handleEntry(false, 10 * round);
      expect(policy.isDue(10 * round)).toBe(true);
      policy.handleSignature(seqno(round), 10 * round);
      expect(policy.isDue(10 * round)).toBe(false);
      policy.handleCommit(seqno(round), 10 * round + 10);
    }
  });

  it("collects writes while a signature is uncommitted, up to a number and a time", () => {
    const policy = afterSignature({ entriesMax: 3, delayMsMax: 100 });
    policy.handleEntry(false, 10);
    policy.handleEntry(false, 20);
    expect(policy.dueMs).toBe(110);
    expect([20, 109, 110].map((nowMs) => policy.isDue(nowMs))).toEqual([false, false, true]);
    policy.handleEntry(false, 30);
    expect(policy.isDue(30)).toBe(true);
  });

  it("does not take the commit of an earlier signature for that of its own", () => {
    const policy = afterSignature();
    policy.handleCommit(seqno(SIGNATURE - 1), 5);
    policy.handleEntry(false, 5);
    expect(policy.isDue(5)).toBe(false);
  });

  it("waits after a commit until as many writes have come as it answered and left waiting", () => {
    const policy = afterCommit({ answered: 3, waiting: 1, roundMs: 8 });
    expect(policy.isDue(8)).toBe(false);
    policy.handleEntry(false, 9);
    policy.handleEntry(false, 9);
    expect(policy.isDue(9)).toBe(false);
    policy.handleEntry(false, 10);
    expect(policy.isDue(10)).toBe(true);
  });

  it("waits no longer than the last round took", () => {
    const policy = afterCommit({ answered: 3, waiting: 1, roundMs: 8 });
    expect(policy.dueMs).toBe(16);
    expect([15, 16].map((nowMs) => policy.isDue(nowMs))).toEqual([false, true]);
  });

  it("waits at most CROWD_MS_MAX after a slow round", () => {
    expect(afterCommit({ answered: 1, waiting: 1, roundMs: 500 }).dueMs).toBe(500 + CROWD_MS_MAX);
  });

  it("does not wait for a crowd whose time has passed", () => {
    const policy = afterCommit({ answered: 3, waiting: 0, roundMs: 8 });
    policy.handleEntry(false, 1_000);
    expect(policy.isDue(1_000)).toBe(true);
  });

  it("signs a reconfiguration at once, even while a signature is uncommitted", () => {
    const policy = afterSignature();
    policy.handleEntry(true, 0);
    expect(policy.isDue(0)).toBe(true);
    policy.handleSignature(seqno(SIGNATURE + 2), 0);
    policy.handleEntry(false, 0);
    expect(policy.isDue(0)).toBe(false);
  });

  it("signs only at the two limits when it is fixed", () => {
    const policy = new SigningPolicy({ entriesMax: 2, delayMsMax: 100, fixed: true });
    policy.handleEntry(false, 0);
    expect(policy.isDue(0)).toBe(false);
    policy.handleEntry(false, 1);
    expect(policy.isDue(1)).toBe(true);
  });

  it("forgets entries that were rolled back, and does not wait for their writers", () => {
    const policy = afterCommit({ answered: 3, waiting: 1, roundMs: 8 });
    policy.handleEntry(true, 8);
    policy.handleRollback();
    expect(policy.isDue(8)).toBe(false);
    policy.handleEntry(false, 9);
    expect(policy.isDue(9)).toBe(true);
  });
});
