/** No write has a time in the future. */
import { ok } from "node:assert";
import type { Service } from "../service.js";
import { type Check, isoOf, transactionsAt } from "./promise.js";

/** docs/guarantees.md lets a clock be ahead by this much. */
const AHEAD_MS_MAX = 10_000;

export function times({ model, world }: Service): Check {
  return {
    async check({ client }) {
      const answered = new Map(model.everything.map(({ txId, answeredMs }) => [txId, answeredMs]));
      for (const { txId, time } of await transactionsAt(client, "times=true")) {
        if (time === undefined) continue;
        const trueMs = answered.get(String(txId)) ?? world.nowMs;
        const isInTime = Date.parse(String(time)) <= trueMs + AHEAD_MS_MAX;
        ok(isInTime, `${txId} has the time ${time}, but was committed by ${isoOf(trueMs)}`);
      }
    },
  };
}
