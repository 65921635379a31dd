/** A watch that resumes at its saved position shows each later change, or an error. */
import { deepStrictEqual, rejects } from "node:assert";
import { ClientError } from "@sealane/client";
import { fieldsOf } from "@sealane/wire";
import type { Change, Mark } from "../model.js";
import type { Service } from "../service.js";
import { type Asked, type Check, nowAndThen, transactionOf } from "./promise.js";

const PROMISE = "readers";

export function watches(service: Service): Check {
  const { model } = service;
  let seen: Change[] = [];
  let position: unknown;
  let mark: Mark | undefined;

  async function watch({ client }: Asked): Promise<unknown[]> {
    const after = position === undefined ? "" : `&after=${position}`;
    return [fieldsOf(await client.call(`GET /changes?watch=true&positions=true${after}`)).transactions].flat();
  }

  /** The error names the last transaction that was kept. The watch continues there. */
  function continueAfter(error: unknown): boolean {
    if (!(error instanceof ClientError)) return false;
    position = error.txId;
    return error.code === "conflict";
  }

  async function check(asked: Asked): Promise<void> {
    await service.catchUp(asked.node); // A watch shows only what its node has.
    const all = model.changes(PROMISE);
    if (mark !== undefined && model.isRefused(PROMISE, mark)) {
      await rejects(watch(asked), continueAfter, "the watch has seen changes that are lost");
      seen = seen.filter((change) => all.includes(change));
    }
    // Without news, a watch only waits.
    while (seen.at(-1) !== all.at(-1)) {
      const found = (await watch(asked)).map(fieldsOf);
      const next = all.slice(seen.length, seen.length + Math.max(1, found.length));
      deepStrictEqual(
        found.map(({ position: _, ...transaction }) => transaction),
        next.map((change) => transactionOf(model, PROMISE, change)),
      );
      seen.push(...next);
      // A node of 0.3.0 names no positions.
      position = found.at(-1)?.position ?? next.at(-1)?.txId;
    }
    mark = model.mark;
  }

  return { check: nowAndThen(service, check), look: check };
}
