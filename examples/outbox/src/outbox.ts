/** Writes events in the application's own transactions, and moves them to the ledger. */
import { randomUUID } from "node:crypto";
import type { open } from "@sealane/embedded";
import type { Database, Statement } from "./databases.js";

type Ledger = Pick<Awaited<ReturnType<typeof open>>, "log">;

export interface Event {
  readonly tenant: string;
  readonly caller: string;
  readonly tags: readonly string[];
  readonly value: object;
}

export function outboxTables({ serial }: Database): Statement[] {
  return [
    [`create table if not exists outbox (n ${serial}, id text not null, event text not null, key text)`],
    ["create index if not exists outbox_unsent on outbox (n) where key is null"],
  ];
}

/** Run this statement in the transaction that makes the change. */
export function addEvent(event: Event): Statement {
  // The number of the row would be a bad id. It returns if the database is restored.
  return ["insert into outbox (id, event) values ($1, $2)", randomUUID(), JSON.stringify(event)];
}

/**
 * Moves the oldest events. If it ends between an append and its update, the next run appends that
 * event again, and the ledger knows its id.
 * @returns the answers of the ledger. None means that the outbox is empty.
 */
export async function relay(database: Database, ledger: Ledger): Promise<{ key: string; unchanged?: true }[]> {
  const answers = [];
  for (const row of await database.query(["select n, id, event from outbox where key is null order by n limit 100"])) {
    const { tenant, caller, tags, value }: Event = JSON.parse(`${row.event}`);
    const answer = await ledger.log(tenant).append(value, { id: `${row.id}`, tags, as: caller });
    await database.query(["update outbox set key = $1 where n = $2", answer.key, row.n]);
    answers.push(answer);
  }
  return answers;
}
