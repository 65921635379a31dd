/**
 * Sends hostile inputs to targets and records the worst ones: the input that took the longest, and
 * the input that made the process use the most memory.
 */
import { getHeapStatistics } from "node:v8";
import { JSON_VALUES_MAX } from "@sealane/wire/api";
import { isRefusal, type Target } from "./decoders.js";
import { mutate, PIECES, Random, withHeavyJson } from "./mutate.js";

export interface Worst {
  readonly target: string;
  readonly input: Uint8Array;
  /** Bytes of memory, or the time in units of `JSON.parse` for a body of small objects. */
  readonly value: number;
}

type Runner = Pick<Target, "name" | "run">;

export interface Report {
  readonly inputs: number;
  readonly slowest: Worst;
  readonly largest: Worst;
}

/** The largest body that the API accepts. */
export const BODY_BYTES_MAX = 1_048_576;
/** Answers may be longer, but only trusted nodes send them. */
const ANSWER_BYTES = 65_536;
/** A few less than a request may hold, so that the node does not refuse it for their number. */
const VALUES = JSON_VALUES_MAX - 200;

/**
 * @param inputs - The number of damaged inputs. Each target gets its share. Readers of JSON also
 *   get each expensive piece of JSON, as often as a body can hold it.
 * @param bodyBytes - The size of such a body.
 * @throws Error for an input that a target neither accepts nor refuses with a typed error.
 */
export async function fuzz(targets: readonly Target[], inputs: number, bodyBytes: number): Promise<Report> {
  const nothing = { target: "none", input: new Uint8Array(0), value: 0 };
  let [slowest, largest, tried]: [Worst, Worst, number] = [nothing, nothing, 0];
  const objects = `[${'{"a":1},'.repeat(bodyBytes / 8)}0]`;
  const yardstick: Runner = { name: "JSON.parse", run: () => JSON.parse(objects) };
  let recordMs = 0;
  const shares = targets.reduce((sum, { share }) => sum + share, 0);
  for (const [index, target] of targets.entries()) {
    const count = Math.ceil((inputs * target.share) / shares);
    for (const input of hostileInputs(target, count, bodyBytes, new Random(1_000 + index))) {
      tried += 1;
      const { ms, bytes } = await measure(target, input);
      if (bytes > largest.value) largest = { target: target.name, input, value: bytes };
      // The garbage collector may have caused the delay, so try again.
      if (ms <= recordMs || (await measure(target, input)).ms <= recordMs) continue;
      const { ratio, leastMs } = await compare(target, yardstick, input);
      recordMs = Math.max(recordMs, leastMs);
      if (ratio > slowest.value) slowest = { target: target.name, input, value: ratio };
    }
  }
  return { inputs: tried, slowest, largest };
}

function* hostileInputs(
  { form, sender, samples }: Target,
  count: number,
  bodyBytes: number,
  random: Random,
): Generator<Uint8Array> {
  const heavy = (piece: string, times: number) => withHeavyJson(random.pick(samples), random, piece, times);
  if (form === "json") {
    for (const piece of PIECES) {
      const times = Math.floor((sender === "node" ? Math.min(ANSWER_BYTES, bodyBytes) : bodyBytes) / piece.length);
      yield heavy(piece, times);
      yield heavy(piece, Math.min(times, sender === "node" ? 100 : VALUES));
    }
  }
  for (let left = count; left > 0; left--) {
    if (form === "bytes" || random.below(8) > 0) yield mutate(samples, random);
    else yield heavy(random.pick(PIECES), random.below(64));
  }
}

/**
 * The speed of a shared machine can change by a factor of three within seconds. So the two take
 * turns, and the median of five ratios counts.
 */
async function compare(
  target: Runner,
  yardstick: Runner,
  input: Uint8Array,
): Promise<{ ratio: number; leastMs: number }> {
  const ratios: number[] = [];
  let leastMs = Number.POSITIVE_INFINITY;
  while (ratios.length < 5) {
    const { ms } = await measure(target, input);
    ratios.push(ms / (await measure(yardstick, input)).ms);
    leastMs = Math.min(leastMs, ms);
  }
  return { ratio: ratios.sort((a, b) => a - b)[2] as number, leastMs };
}

async function measure(target: Runner, input: Uint8Array): Promise<{ ms: number; bytes: number }> {
  const before = getHeapStatistics();
  const start = process.cpuUsage();
  try {
    const result = target.run(input);
    if (result instanceof Promise) await result;
  } catch (error) {
    if (!isRefusal(error)) {
      const text = Buffer.from(input.subarray(0, 2_000)).toString("base64");
      throw new Error(`${target.name} failed on ${text} (base64)`, { cause: error });
    }
  }
  const { user, system } = process.cpuUsage(start);
  const ms = (user + system) / 1_000;
  const after = getHeapStatistics();
  // A negative value means that garbage was collected in between. It never becomes the largest.
  const bytes = after.used_heap_size - before.used_heap_size + after.external_memory - before.external_memory;
  return { ms, bytes };
}
