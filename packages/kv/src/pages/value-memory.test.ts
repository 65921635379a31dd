import { expect, test } from "vitest";
import { ValueMemory } from "./value-memory.js";

const value = (bytes: number, byte: number) => new Uint8Array(bytes).fill(byte);

test("the memory of a freed value takes one later value of about its length", () => {
  const memory = new ValueMemory();
  const first = memory.copyOf(value(10_000, 1));
  memory.free(first);
  expect(memory.copyOf(value(5_000, 2)).buffer).not.toBe(first.buffer);
  const second = memory.copyOf(value(9_900, 3));
  const third = memory.copyOf(value(9_900, 4));
  expect(second.buffer).toBe(first.buffer);
  expect([second, third].map((copy) => [copy.length, new Set(copy)])).toEqual([
    [9_900, new Set([3])],
    [9_900, new Set([4])],
  ]);
  memory.free(second);
  expect(memory.copyOf(value(10_001, 5))).toHaveLength(10_001);
  expect(memory.freeBytes).toBe(0);
});

test("free memory is bounded", () => {
  const memory = new ValueMemory();
  for (let count = 0; count < 100; count++) memory.free(new Uint8Array(100_000));
  expect(memory.freeBytes).toBeLessThanOrEqual(2 * 1024 * 1024);
});
