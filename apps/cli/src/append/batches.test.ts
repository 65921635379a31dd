import { expect, test } from "vitest";
import { inBatches } from "./batches.js";
import type { KeyedRecord } from "./pipeline.js";
import type { InputRecord } from "./reader.js";

const BOUNDS = { recordsMax: 3, bytesMax: 100 };

/** @param bytes - With its key and the characters around both. */
function record(line: number, bytes = 10): InputRecord {
  return { line, value: line, bytes: bytes - '["k-1",],'.length };
}

async function* group(lines: Iterable<InputRecord>): AsyncGenerator<Iterable<InputRecord>, void, undefined> {
  yield lines;
}

async function linesOf(batches: AsyncIterable<readonly KeyedRecord[]>): Promise<number[][]> {
  const lines: number[][] = [];
  for await (const batch of batches) lines.push(batch.map(({ line }) => line));
  return lines;
}

test("a batch ends at its bounds, and the first record goes alone", async () => {
  const all = [1, 2, 3, 4, 5, 6].map((line) => record(line));
  expect(await linesOf(inBatches(group(all), "k", BOUNDS))).toEqual([[1], [2, 3, 4], [5, 6]]);
  const sizes = [10, 60, 40, 10, 500, 17].map((bytes, index) => record(index + 1, bytes));
  expect(await linesOf(inBatches(group(sizes), "k", BOUNDS))).toEqual([[1], [2, 3], [4], [5], [6]]);
  expect(await linesOf(inBatches(group([]), "k", BOUNDS))).toEqual([]);
});

test("records do not wait for an idle input", async () => {
  let wake = (): void => {};
  async function* slow(): AsyncGenerator<InputRecord[], void, undefined> {
    yield [1, 2, 3].map((line) => record(line));
    await new Promise<void>((resolve) => {
      wake = resolve;
    });
    yield [4, 5].map((line) => record(line));
  }
  const batches = inBatches(slow(), "k", BOUNDS);
  const next = async (): Promise<unknown> => (await batches.next()).value?.map(({ line }) => line);
  expect([await next(), await next()]).toEqual([[1], [2, 3]]);
  wake();
  expect([await next(), await next()]).toEqual([[4, 5], undefined]);
});

test("when the input fails, the records before that come first", async () => {
  function* broken(): Generator<InputRecord, void, undefined> {
    yield* [1, 2, 3].map((line) => record(line));
    throw new Error("line 4 is not JSON");
  }
  const batches = inBatches(group(broken()), "k", BOUNDS);
  expect([(await batches.next()).value?.length, (await batches.next()).value?.length]).toEqual([1, 2]);
  await expect(batches.next()).rejects.toThrow("line 4 is not JSON");
});
