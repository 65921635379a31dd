/** Gathers records into batches, each for one request. */
import { setImmediate as nextTurn } from "node:timers/promises";
import { keyOf } from "./keys.js";
import type { KeyedRecord } from "./pipeline.js";
import type { InputRecord } from "./reader.js";

export interface BatchBounds {
  /** At least 1. */
  readonly recordsMax: number;
  /** A larger record gets a batch of its own. */
  readonly bytesMax: number;
}

/** `[,],`, around each record of a batch. */
const PAIR_BYTES = 4;

/**
 * Gives each line a key. Yields a batch when it is full, and also when no line comes within one
 * turn of the event loop. So a record never waits for an idle input. The first batch has only one
 * record.
 * @throws what the input throws, after it has yielded the records before that.
 */
export async function* inBatches(
  groups: AsyncIterable<Iterable<InputRecord>>,
  prefix: string,
  { recordsMax, bytesMax }: BatchBounds,
): AsyncGenerator<readonly KeyedRecord[], void, undefined> {
  let batch: KeyedRecord[] = [];
  let batchBytes = 0;
  let countMax = 1;
  const take = (): readonly KeyedRecord[] => {
    const full = batch;
    [batch, batchBytes, countMax] = [[], 0, recordsMax];
    return full;
  };
  const source = groups[Symbol.asyncIterator]();
  try {
    for (;;) {
      const reading = source.next();
      if (batch.length > 0 && (await Promise.race([reading, nextTurn("idle")])) === "idle") yield take();
      const next = await reading;
      if (next.done === true) return;
      for (const record of next.value) {
        const { line, value, bytes } = record;
        const key = keyOf(record, prefix);
        const pairBytes = Buffer.byteLength(JSON.stringify(key)) + bytes + PAIR_BYTES;
        if (batch.length > 0 && batchBytes + pairBytes > bytesMax) yield take();
        batch.push({ line, key, value });
        batchBytes += pairBytes;
        if (batch.length === countMax) yield take();
      }
    }
  } finally {
    if (batch.length > 0) yield take();
  }
}
