import { seqno } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import type { RequestError } from "../../base/errors.js";
import { ReadWaiters } from "./read-waiters.js";

function waiting(...deadlines: readonly number[]) {
  const waiters = new ReadWaiters();
  const ends: string[] = [];
  const tokens = deadlines.map((deadlineMs, index) =>
    waiters.add({
      deadlineMs,
      ready: () => ends.push(`${index} ready`),
      refuse: ({ code }: RequestError) => ends.push(`${index} ${code}`),
    }),
  );
  return { waiters, ends, tokens };
}

describe("reads that wait", () => {
  it("end once, with the replica's answer", () => {
    const { waiters, ends, tokens } = waiting(10, 10, 10);
    const [first = -1, second = -1, third = -1] = tokens;
    waiters.handleRefused(second, "primary-changed");
    waiters.handleReady(first);
    waiters.handleReady(second);
    waiters.handleRefused(third, "too-many");
    expect(ends).toEqual(["1 no-primary", "0 ready", "2 overloaded"]);
  });

  it("end at their deadline", () => {
    const { waiters, ends, tokens } = waiting(10, 20);
    expect(waiters.waitUntilMs).toBe(10);
    waiters.handleTick(10);
    expect(ends).toEqual(["0 no-quorum"]);
    expect(waiters.waitUntilMs).toBe(20);
    waiters.handleReady(tokens[0] ?? -1);
    expect(ends).toHaveLength(1);
  });

  it("end on a backup once it has committed what they need, or at their deadline", () => {
    const { waiters, ends } = waiting();
    const wait = (at: number): void =>
      waiters.addBehind(seqno(at), {
        deadlineMs: 10 * at,
        ready: () => ends.push(`${at} ready`),
        refuse: ({ code }) => ends.push(`${at} ${code}`),
      });
    for (const at of [5, 5, 7, 9]) wait(at);
    waiters.handleCommit(seqno(4));
    expect([ends, waiters.waitUntilMs]).toEqual([[], 50]);
    waiters.handleCommit(seqno(7));
    expect(ends.splice(0)).toEqual(["5 ready", "5 ready", "7 ready"]);
    waiters.handleTick(90);
    waiters.handleCommit(seqno(9));
    expect([ends, waiters.queue.length]).toEqual([["9 timeout"], 0]);
  });

  it("are bounded", () => {
    const { waiters } = waiting(...Array.from({ length: 20_000 }, () => 10));
    expect(() => waiters.add({ deadlineMs: 10, ready() {}, refuse() {} })).toThrow(
      expect.objectContaining({ code: "overloaded" }),
    );
  });
});
