import { map, rawBytes, TRANSACTION_BYTES_MAX, type Transaction, u64, VALUE_BYTES_MAX } from "@sealane/kv";
import { fromUtf8 } from "@sealane/wire";
import { expect, it } from "vitest";
import { LoneCore } from "../../../../test/lone-core.js";
import { defineApp } from "../../../app/app.js";
import { everyone } from "../../../app/callers.js";
import { read, write } from "../../../app/endpoint.js";
import { scheduledRuns } from "../../../app/schedule.js";

const EVERY_MS = 1_000;
const NOTHING = new Uint8Array(0);
/** An entry of the ledger takes no more. */
const MAPS_MAX = 1_024;
const entries = map("entries", { key: u64, value: rawBytes });

function changeMaps(tx: Transaction, count: number): void {
  for (let index = 0; index < count; index++) tx.put(`map${index}`, NOTHING, NOTHING);
}

const app = defineApp({
  name: "large transactions",
  endpoints: {
    "GET /failure": read({
      allow: everyone,
      handler: (state) => ({ failure: state.map(scheduledRuns).get("job")?.failure ?? null }),
    }),
    "POST /maps": write({ allow: everyone, handler: (tx) => changeMaps(tx, MAPS_MAX) }),
    "POST /bytes": write({
      allow: everyone,
      handler(tx) {
        tx.map(entries).put(0, new Uint8Array(VALUE_BYTES_MAX));
        // One map has five lengths and a name, and each write has two lengths and a key.
        const others = 5 * 8 + entries.name.length + 2 * (2 * 8 + 8);
        tx.map(entries).put(1, new Uint8Array(TRANSACTION_BYTES_MAX - VALUE_BYTES_MAX - others));
      },
    }),
  },
  scheduled: { job: { everyMs: EVERY_MS, run: (tx) => changeMaps(tx, MAPS_MAX + 1) } },
});

function ask(lone: LoneCore, method: string, path: string): { readonly status: number; readonly body: unknown } {
  lone.core.handle({ type: "request", request: { id: 0, method, path, body: NOTHING } }, lone.nowMs);
  const answer = lone.settle().find((output) => output.type === "respond");
  return { status: answer?.status ?? 0, body: JSON.parse(fromUtf8(answer?.body ?? NOTHING)) };
}

it("a scheduled transaction that is too large for the ledger fails, and the node continues", () => {
  const lone = new LoneCore({}, undefined, undefined, { app });
  lone.settle();
  lone.nowMs += EVERY_MS;
  lone.settle();
  expect(ask(lone, "GET", "/failure").body).toEqual({ failure: expect.stringContaining("1024 maps") });
});

it.each(["/maps", "/bytes"])("the largest transaction fits into the ledger: %s", (path) => {
  const lone = new LoneCore({}, undefined, undefined, { app });
  lone.settle();
  expect(ask(lone, "POST", path)).toMatchObject({ status: 200 });
});

/** A node that notes the time of each run. @returns those times, after the clock showed these. */
function runsAt(...times: readonly number[]): readonly number[] {
  const runs: number[] = [];
  const job = { everyMs: EVERY_MS, run: (_: Transaction, { now }: { readonly now: number }) => void runs.push(now) };
  const lone = new LoneCore({}, undefined, undefined, {
    app: defineApp({ name: "clock", endpoints: {}, scheduled: { job } }),
  });
  for (const wallMs of times) {
    lone.core.handle({ type: "clock", wallMs }, lone.nowMs);
    lone.settle();
  }
  return runs;
}

it("a schedule continues after the clock was a year ahead", () => {
  const yearMs = 365 * 86_400_000;
  expect(runsAt(0, yearMs, 2_500, 3_000)).toEqual([yearMs, 3_000]);
});

it("a small step back of the clock repeats no run", () => {
  expect(runsAt(0, 30_000, 29_999, 10_000, 30_000, 31_000)).toEqual([30_000, 31_000]);
});
