import { describe, expect, it } from "vitest";
import {
  CallQueue,
  QUEUED_BYTES_MAX,
  TURN_BYTES_MAX,
  TURN_CALLS_MAX,
  TURN_MS_MAX,
  TURN_REFUSALS_MAX,
} from "./call-queue.js";

const WAIT_MS = 1_000;
const ids = (count: number, first = 0) => Array.from({ length: count }, (_, index) => first + index);

class World {
  readonly queue = new CallQueue(WAIT_MS);
  readonly begun: number[] = [];
  readonly refused: number[] = [];
  nowMs = 0;

  add(lane: number, id: number, { bytes = 0, costMs = 0, isHeld = () => false } = {}) {
    const begin = () => {
      this.begun.push(id);
      this.nowMs += costMs;
    };
    this.queue.add(lane, { id, bytes, arrivedMs: this.nowMs, isHeld, begin, refuse: () => this.refused.push(id) });
  }

  /** @returns the calls that begin in a turn of a host that tells the time. */
  turn() {
    while (this.queue.hasWork(this.nowMs)) this.queue.work(this.nowMs);
    return this.flush();
  }

  flush() {
    this.queue.handleFlush(this.nowMs);
    return this.begun.splice(0);
  }
}

describe("a turn", () => {
  it("ends when its time is over, and the lanes take turns", () => {
    const world = new World();
    const costMs = TURN_MS_MAX / 4;
    for (const id of ids(6)) world.add(1, id, { costMs });
    for (const id of ids(2, 100)) world.add(2, id, { costMs });
    expect([world.turn(), world.queue.waitUntilMs]).toEqual([[0, 100, 1, 101], 0]);
    expect([world.turn(), world.queue.waitUntilMs]).toEqual([[2, 3, 4, 5], Number.POSITIVE_INFINITY]);
  });

  it("begins one call, however long that takes", () => {
    const world = new World();
    for (const id of ids(2)) world.add(1, id, { costMs: 20 * TURN_MS_MAX });
    expect([world.turn(), world.turn()]).toEqual([[0], [1]]);
  });

  it("counts calls and bytes for a host that does not tell the time", () => {
    const world = new World();
    for (const id of ids(TURN_CALLS_MAX + 3)) world.add(1, id, { bytes: id > TURN_CALLS_MAX ? TURN_BYTES_MAX : 1 });
    expect(world.flush()).toEqual(ids(TURN_CALLS_MAX));
    expect(world.flush()).toEqual(ids(2, TURN_CALLS_MAX));
  });
});

describe("a call that waits too long", () => {
  it("is refused and never begins, while the next one of another lane still does", () => {
    const world = new World();
    for (const id of ids(3)) world.add(1, id, { costMs: WAIT_MS - 1 });
    world.turn();
    expect(world.queue.queue).toContainEqual({ name: "waited_ms", length: WAIT_MS - 1, limit: WAIT_MS });
    world.add(2, 100);
    expect([world.turn(), world.refused, world.turn()]).toEqual([[1], [2], [100]]);
  });

  it("is refused in a later turn if too many are", () => {
    const world = new World();
    for (const id of ids(TURN_REFUSALS_MAX + 1)) world.add(1, id, { isHeld: () => true });
    world.nowMs = WAIT_MS;
    world.turn();
    expect([world.refused.length, world.queue.waitUntilMs]).toEqual([TURN_REFUSALS_MAX, WAIT_MS]);
    world.turn();
    expect(world.queue.isEmpty).toBe(true);
  });
});

it("a held call keeps its lane in order, lets other lanes pass, and asks for no turn before its end", () => {
  const world = new World();
  let isHeld = true;
  world.add(1, 0, { isHeld: () => isHeld });
  world.add(1, 1);
  world.add(2, 100);
  expect([world.turn(), world.queue.waitUntilMs]).toEqual([[100], WAIT_MS]);
  isHeld = false;
  expect(world.turn()).toEqual([0, 1]);
});

it("refuses calls when too many bytes wait, and keeps nothing of a call whose client has gone", () => {
  const world = new World();
  for (const id of ids(2)) world.add(id, id, { bytes: QUEUED_BYTES_MAX / 2 });
  expect([world.refused, world.queue.cancel(0), world.queue.cancel(0)]).toEqual([[1], true, false]);
  world.add(1, 2, { bytes: QUEUED_BYTES_MAX / 2 });
  expect([world.turn(), world.refused]).toEqual([[2], [1]]);
});
