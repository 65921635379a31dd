/** A client that awaits none of its appends, under faults of the nodes and of the network. */
import { ClientError } from "@sealane/client";
import { recordsApp } from "@sealane/node/core";
import { fromUtf8 } from "@sealane/wire";
import { expect } from "vitest";
import { SeededRandom } from "../../src/random.js";
import { simulateBursts } from "./simulate-bursts.js";
import { drawEnd } from "./simulate-order.js";

/** The value of an event is the number of its call. */
function judge(committed, ends) {
  const log = [...committed.entries("records")].map(([, value]) => Number(fromUtf8(value)));
  expect(log, "the events").toEqual([...new Set(log)].sort((a, b) => a - b));
  for (const [number, end] of ends.entries()) {
    if (end === "undecided" || end === "aborted") continue;
    expect(log.includes(number), `call ${number} ended with ${end}`).toBe(end === "ok");
    expect(end).not.toBe("conflict");
  }
}

export async function simulateAppends(seed) {
  const random = new SeededRandom(seed ^ 0x61707065);
  const ends = [];
  const callsWith = (client, time) => async () => {
    const number = ends.push("undecided") - 1;
    const options = random.chance(0.3) ? drawEnd(random, time) : {};
    ends[number] = await client.append(number, { ...options, ...(random.chance(0.3) && { id: `${number}` }) }).then(
      () => "ok",
      (error) => (error instanceof ClientError ? error.code : expect.fail(error.stack)),
    );
  };
  const report = await simulateBursts({
    ...{ seed, random, intensity: 6, users: 2, callsMax: 5, pauseMsMax: 100, callsWith },
    subject: { app: recordsApp, judge: (committed) => judge(committed, ends) },
    client: { gather: seed % 2 === 0, timeoutMs: random.pick([600, 4_000]), attemptTimeoutMs: 300 },
  });
  return { report, ends };
}
