import { fakeNodeTimers } from "@sealane/test-support/fake-timers";
import { beforeEach, expect, test, vi } from "vitest";
import { SilenceWatch, TICK_MS } from "./silence-watch.js";

beforeEach(() => fakeNodeTimers());

/** A socket that has just sent a message of this length. */
function sent(bytes: number, openingMs = 0) {
  const node = { bytes: 0, pings: 0, isSilent: false };
  const socket = {
    bytesRead: () => node.bytes,
    ping: () => void node.pings++,
    onSilent: () => void Object.assign(node, { isSilent: true }),
  };
  const watch = new SilenceWatch(socket, openingMs);
  watch.handleSent(bytes);
  return { node, watch };
}

const pass = (ticks: number) => vi.advanceTimersByTime(ticks * TICK_MS);

test.each([
  ["a short message", 100, 0, 9],
  ["a long message", 1_000_000, 0, 89],
  ["a connection that opened slowly", 100, 600, 15],
])("a node that answers no ping is silent: %s", (_, bytes, openingMs, ticks) => {
  const { node } = sent(bytes, openingMs);
  pass(ticks - 1);
  expect(node).toMatchObject({ pings: 1, isSilent: false });
  pass(1);
  expect([node.isSilent, vi.getTimerCount()]).toEqual([true, 0]);
});

test("a node that answers the ping may take any time for its reply", () => {
  const { node, watch } = sent(100);
  pass(3);
  watch.handlePong();
  expect([node.pings, vi.getTimerCount()]).toEqual([1, 0]);
});

test("a pong says nothing about a message that was sent after its ping", () => {
  const { node, watch } = sent(100);
  pass(3);
  watch.handleSent(100);
  node.bytes += 2;
  watch.handlePong();
  pass(10);
  expect(node).toMatchObject({ pings: 2, isSilent: true });
});

test("a node whose long reply arrives slowly is not silent", () => {
  const { node } = sent(100);
  for (; node.bytes < 20; node.bytes++) pass(5);
  expect(node.isSilent).toBe(false);
});
