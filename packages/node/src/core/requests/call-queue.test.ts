import { describe, expect, it } from "vitest";
import { CallQueue, QUEUED_BYTES_MAX, TURN_BYTES_MAX, TURN_CALLS_MAX } from "./call-queue.js";

const request = (id: number, bytes = 0) => ({ id, method: "PUT", path: "/a", body: new Uint8Array(bytes) });

/** The ids of the calls that begin in the next turn. */
function turn(queue: CallQueue): number[] {
  const ids: number[] = [];
  queue.renew();
  for (let next = queue.next(); next !== undefined; next = queue.next()) ids.push(next.id);
  return ids;
}

describe("a turn", () => {
  it("begins a limited number of calls, and the sessions take turns", () => {
    const queue = new CallQueue();
    for (let id = 0; id < 2 * TURN_CALLS_MAX; id++) queue.add(1, request(id));
    expect(queue.add(2, request(1_000))).toBe("waits");
    expect(turn(queue)).toEqual([
      TURN_CALLS_MAX,
      1_000,
      ...Array.from({ length: TURN_CALLS_MAX - 2 }, (_, index) => TURN_CALLS_MAX + 1 + index),
    ]);
    expect(turn(queue)).toEqual([2 * TURN_CALLS_MAX - 1]);
    expect([queue.isEmpty, queue.add(1, request(5))]).toEqual([true, "begins"]);
  });

  it("ends with the call that makes its bodies too long", () => {
    const queue = new CallQueue();
    const outcomes = [1, TURN_BYTES_MAX, 1].map((bytes, id) => queue.add(1, request(id, bytes)));
    expect(outcomes).toEqual(["begins", "begins", "waits"]);
  });
});

it("keeps the order of a session's calls", () => {
  const queue = new CallQueue();
  queue.add(1, request(0, TURN_BYTES_MAX));
  queue.add(1, request(1));
  queue.renew();
  expect(queue.add(1, request(2))).toBe("waits");
  expect(turn(queue)).toEqual([1, 2]);
});

it("refuses calls when too many bytes wait, and keeps nothing of a session that has ended", () => {
  const queue = new CallQueue();
  queue.add(1, request(0, TURN_BYTES_MAX));
  const large = request(1, QUEUED_BYTES_MAX / 2);
  expect([1, 2, 2].map((session) => queue.add(session, large))).toEqual(["waits", "refused", "refused"]);
  queue.forget(1);
  expect([queue.isEmpty, queue.add(2, large)]).toEqual([true, "waits"]);
});
