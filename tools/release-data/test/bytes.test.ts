/**
 * Today's code writes and reads every message and file as the releases did. A release's `bytes.txt`
 * has one line for each sample that is new in it: the format with its number, the sample's name,
 * and the bytes.
 */
import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fromHex, hex, utf8, WireError } from "@sealane/wire";
import { expect, test } from "vitest";
import { documentSamples } from "./samples/documents.js";
import { exchangeSamples } from "./samples/exchange.js";
import { messageSamples } from "./samples/messages.js";
import type { Sample } from "./samples/sample.js";
import { storedSamples } from "./samples/stored.js";

const all = [...messageSamples(), ...exchangeSamples(), ...documentSamples(), ...storedSamples()];
const samples = new Map(all.map((sample) => [`${sample.format.name} ${sample.name}`, sample]));
const records = globSync(join(import.meta.dirname, "../*/bytes.txt")).map((file) => readFileSync(file, "utf8"));
const recorded = new Map(Array.from(records.join("").matchAll(/^(\S+ \S+) (.*)$/gm), ([, key, bytes]) => [key, bytes]));
const recordOf = ({ encoded }: Sample): string => (typeof encoded === "string" ? encoded : hex(encoded));
const HOW_TO_RECORD = "Each message needs a sample and a record. See tools/release-data/README.md";

test.each([...recorded])("%s keeps its bytes", (key, record) => {
  const sample = samples.get(key);
  if (sample === undefined) expect.fail(`A release has ${key}, so its sample must stay`);
  const advice =
    `${key} has changed. A changed message or file needs a new version number: ${sample.format.number}. ` +
    "Today's code must still write and read the old version";
  expect(recordOf(sample), advice).toBe(record);
  const bytes = typeof sample.encoded === "string" ? utf8(record) : fromHex(record);
  expect({ value: attempt(sample, bytes) }, advice).toMatchObject({ value: sample.value });
});

test("every sample has a record", () => {
  const lines = [...samples].flatMap(([key, sample]) => (recorded.has(key) ? [] : `${key} ${recordOf(sample)}`));
  expect(lines, HOW_TO_RECORD).toEqual([]);
});

test("every kind of message that a decoder knows has a sample", () => {
  const missing: string[] = [];
  const tried = new Set<Sample["decode"]>();
  for (const [key, sample] of samples) {
    const { encoded, decode, kindAt } = sample;
    if (kindAt === undefined || typeof encoded === "string" || tried.has(decode)) continue;
    tried.add(decode);
    const kinds = [...samples.values()].filter((each) => each.decode === decode).map((each) => each.encoded[kindAt]);
    for (let kind = 0; kind < 256; kind++) {
      const outcome = attempt(sample, encoded.with(kindAt, kind));
      const isKnown = !(outcome instanceof WireError && outcome.code === "unknown-kind");
      if (isKnown !== kinds.includes(kind)) missing.push(`kind ${kind}, of the same decoder as ${key}`);
    }
  }
  expect(missing, HOW_TO_RECORD).toEqual([]);
});

/** Returns what the decoder returns or throws. */
function attempt({ decode }: Sample, bytes: Uint8Array): unknown {
  try {
    return decode(bytes);
  } catch (error) {
    return error;
  }
}
