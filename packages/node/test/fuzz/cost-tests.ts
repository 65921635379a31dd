/** Sends many hostile inputs to every decoder and every route, and measures what they cost. */
import { expect, test } from "vitest";
import { LoneCore } from "../lone-core.js";
import { decoders, type Target } from "./decoders.js";
import { BODY_BYTES_MAX, fuzz, type Report, type Worst } from "./fuzz.js";
import { frames, hostRoutes, receiptsUnderLargeSignature, routes } from "./routes.js";
import { sessions } from "./sessions.js";

/**
 * One input may keep a processor busy for this many times as long as `JSON.parse` needs for a body
 * of small objects. A time would fail on a slow machine. Numbers are no good measure, because newer
 * versions of Node.js parse them five times as fast.
 */
const BUSY_RATIO_MAX = 20;
/** One input may make a node use this much more memory for a moment, in bytes. */
const MEMORY_BYTES_MAX = 64 * 1024 * 1024;

function show({ target, input, value }: Worst, unit: string): string {
  const start = Buffer.from(input.subarray(0, 60)).toString("latin1");
  return `${value.toFixed(1)} ${unit} for ${input.length} bytes to ${target}: ${start}`;
}

const world = new LoneCore();
const known = decoders(world);
const handshakes = known.find(({ name }) => name === "decodeHandshake")?.samples ?? [];
const targets = [
  ...[...known, ...routes(world), ...sessions(), ...hostRoutes(), ...frames(handshakes)],
  receiptsUnderLargeSignature(),
];

export function testHostileInput(inputs: number): void {
  test("no input from a stranger makes a node fail, stall, or use much memory", async () => {
    const { slowest, largest } = await report("anybody", inputs);
    expect(slowest.value, show(slowest, "times JSON.parse")).toBeLessThan(BUSY_RATIO_MAX);
    expect(largest.value, show(largest, "bytes")).toBeLessThan(MEMORY_BYTES_MAX);
  });

  test("no answer from a node makes its reader fail", async () => {
    await report("node", inputs / 10);
  });
}

async function report(sender: Target["sender"], inputs: number): Promise<Report> {
  const theirs = targets.filter((target) => target.sender === sender);
  const found = await fuzz(theirs, inputs, BODY_BYTES_MAX);
  const megabytes = { ...found.largest, value: found.largest.value / 1_048_576 };
  process.stdout.write(
    `${found.inputs} inputs from ${sender}; slowest: ${show(found.slowest, "times JSON.parse")}; largest: ${show(megabytes, "MiB")}\n`,
  );
  return found;
}
