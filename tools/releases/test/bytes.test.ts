/** Today's code writes and reads every message and file as the releases did. */
import { fromHex, utf8, WireError } from "@sealane/wire";
import { expect, test } from "vitest";
import { allSamples, recordedBytes, recordOf } from "../src/bytes.js";
import { TODAY } from "../src/release.js";
import type { Sample } from "../src/samples/sample.js";

const samples = await allSamples(TODAY);
const recorded = recordedBytes();
const HOW_TO_RECORD = "Each message needs a sample and a record. See tools/releases/README.md";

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
  expect(
    [...samples.keys()].filter((key) => !recorded.has(key)),
    HOW_TO_RECORD,
  ).toEqual([]);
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
