/** Histories, lists of changes and reads at a time show every change as it was written. */
import { deepStrictEqual } from "node:assert";
import { Proofs } from "@sealane/client";
import type { Change } from "../model.js";
import { DEED, KEYS, type Service } from "../service.js";
import { type Check, historyOf, isoOf, originOf, transactionOf, transactionsAt } from "./promise.js";

const PROMISE = "history";
const PAGE_SIZE = 7;

export function history(service: Service): Check {
  const { model, random, world } = service;
  const timeOf = (change: Change) => (model.isTooOld(PROMISE, change) ? {} : { time: isoOf(change.time) });
  const shown = (change: Change | undefined, key: string): object | undefined => {
    if (change === undefined) return undefined;
    const value = change.values.get(key);
    const what = value === undefined ? { removed: true } : { value };
    return { txId: change.txId, ...timeOf(change), ...what, ...originOf(model, PROMISE, change) };
  };
  return {
    async check({ node, client }) {
      const past = new Proofs(client);
      const all = model.changes(PROMISE);
      for (const key of [DEED, random.pick(KEYS)]) {
        const changes = model.changesOf(PROMISE, key);
        const newestFirst = random.chance(0.5);
        const found = [];
        for await (const each of past.history(historyOf(key), { newestFirst, pageSize: PAGE_SIZE })) found.push(each);
        deepStrictEqual(
          newestFirst ? found.reverse() : found,
          changes.map((change) => shown(change, key)),
        );

        const moment = random.pick(all);
        const atId = changes.findLast((change) => all.indexOf(change) <= all.indexOf(moment));
        deepStrictEqual(await past.at(historyOf(key), moment.txId), shown(atId, key));
        const { time } = moment;
        if (time === undefined) continue;
        const atTime = changes.findLast((change) => (change.time ?? 0) <= time);
        deepStrictEqual(await past.at(historyOf(key), new Date(time)), shown(atTime, key));
      }

      deepStrictEqual(
        await transactionsAt(client, "times=true"),
        all.map((change) => ({ ...transactionOf(model, PROMISE, change), ...timeOf(change) })),
      );

      const { shell } = world;
      if (shell === undefined) return;
      const asking = shell.asking(node, random.pick(service.users));
      const { exitCode, lines } = await shell.verdict(
        "history",
        "--endpoint",
        historyOf(DEED).endpoint,
        "--times",
        ...asking,
      );
      const deeds = model.changesOf(PROMISE, DEED).map((change) => shown(change, DEED));
      deepStrictEqual({ exitCode, lines }, { exitCode: 0, lines: deeds });
    },
  };
}
