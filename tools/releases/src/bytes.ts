/**
 * The recorded bytes of messages and files. A release's `bytes.txt` has one line for each sample
 * that is new in it: the format with its number, the sample's name, and the bytes.
 */
import { readFileSync } from "node:fs";
import { hex } from "@sealane/wire";
import type { Checkout } from "./checkout.js";
import { recordPath, versionsWith } from "./release.js";
import { documentSamples } from "./samples/documents.js";
import { exchangeSamples } from "./samples/exchange.js";
import { messageSamples } from "./samples/messages.js";
import type { Sample } from "./samples/sample.js";
import { storedSamples } from "./samples/stored.js";

/** Today's samples, by format and name, such as `consensus/2 request-vote`. */
export async function allSamples(checkout: Checkout): Promise<ReadonlyMap<string, Sample>> {
  const samples = [...(await messageSamples(checkout)), ...exchangeSamples(), ...documentSamples(), ...storedSamples()];
  return new Map(samples.map((sample) => [`${sample.format.name} ${sample.name}`, sample]));
}

/** The records of all releases, by the same keys. */
export function recordedBytes(): ReadonlyMap<string, string> {
  const text = versionsWith("bytes.txt").map((version) => readFileSync(recordPath(version, "bytes.txt"), "utf8"));
  const lines = text.join("").matchAll(/^(\S+ \S+) (.*)$/gm);
  return new Map(Array.from(lines, ([, key = "", bytes = ""]) => [key, bytes]));
}

export function recordOf({ encoded }: Sample): string {
  return typeof encoded === "string" ? encoded : hex(encoded);
}
