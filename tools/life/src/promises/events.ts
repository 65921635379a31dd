/** Each event stays as it was, with its caller and id. Numbers have no gap, and no key returns. */
import { rejects } from "node:assert";
import type { AppendedEvent, EventsOptions, RecordsClient } from "@sealane/client";
import { fromUtf8 } from "@sealane/wire";
import type { Mark } from "../model.js";
import type { Service } from "../service.js";
import { same } from "./evidence.js";
import type { Asked, Check } from "./promise.js";

const PROMISE = "events";
const PREFIXES = ["", "acme/", ""];

interface Appended {
  readonly event: Omit<AppendedEvent, "time">;
  readonly prefix: string;
  /** The round, and the place of the event in it. */
  readonly id: string;
  /** An operation that loses the change before an event loses the event too. */
  readonly mark: Mark;
}

export function events(service: Service): Check {
  const { model, users, crypto } = service;
  const appended: Appended[] = [];
  let rounds = 0;

  function kept(): Appended[] {
    const lost = new Set<Mark["change"]>(model.events(PROMISE, "cut").flatMap((event) => event.lost));
    return appended.filter(({ mark }) => !lost.has(mark.change));
  }

  async function append({ node }: Asked): Promise<void> {
    const user = users[++rounds % users.length];
    const value = { action: "invoice.approved", round: rounds };
    const named = (at: number) => ({ id: `${rounds}.${at}`, tags: [`place:${at}`] });
    const send = (client: RecordsClient) =>
      Promise.all(PREFIXES.map((prefix, at) => client.append(value, { ...named(at), ...(prefix && { prefix }) })));
    for (const [at, { key, txId }] of (await service.ask(node, send, user)).entries()) {
      const prefix = PREFIXES[at] ?? "";
      const number = kept().filter((each) => each.prefix === prefix).length + 1;
      same("the key of an event", key.replace(/-[0-9a-f]{8}$/, ""), prefix + `${number}`.padStart(10, "0"));
      same("the earlier events with its key", appended.filter(({ event }) => event.key === key).length, 0);
      appended.push({ event: { key, txId, value, caller: user?.id }, prefix, id: named(at).id, mark: model.mark });
    }
  }

  return {
    prepare: append,
    // The first look of a life may meet an earlier release.
    look: async (asked) => (rounds === 0 ? undefined : append(asked)),
    async check({ client }) {
      const all = kept().map(({ event }) => event);
      const caller = all.at(-1)?.caller;
      const own = all.filter((event) => event.caller === caller && event.key.startsWith("acme/"));
      const found = await listed(client, {});
      same("all events", found.map(withoutTime), all);
      const newest = await listed(client, { caller, prefix: "acme/", newestFirst: true, limit: 3 });
      same("the newest events of a caller", newest.map(withoutTime), own.reverse().slice(0, 3));
      const tagged = kept().flatMap(({ event, id }) => (id.endsWith(".2") ? [event] : []));
      same("the events with a tag", (await listed(client, { tag: "place:2" })).map(withoutTime), tagged);
      for (const { event, id } of kept().slice(0, 1))
        same("the event with the oldest id", (await client.append(event.value, { id })).key, event.key);
      await rejects(client.remove(all[0]?.key ?? ""), { code: "forbidden" });

      // The first events have outlasted every operation so far.
      const from = new Date(found[0]?.time ?? "");
      if (rounds === 1) return; // A report would wait in real time for a period that has only just ended.
      await requireReported(client, { from, to: new Date(from.getTime() + 1) }, crypto);
      const to = new Date(found[Math.floor(found.length / 2)]?.time ?? "");
      if (from < to) await requireReported(client, { from, to, prefix: "acme/" }, crypto);
    },
  };
}

async function requireReported(
  client: RecordsClient,
  scope: Pick<EventsOptions, "from" | "to" | "prefix">,
  crypto: Service["crypto"],
): Promise<void> {
  const reported: string[] = [];
  const file = await client.report({
    ...{ ...scope, crypto, endpoint: "/node/maps/records/changes" },
    onPage: ({ changes }) => reported.push(...changes.map(({ key }) => fromUtf8(key))),
  });
  await file.pipeTo(new WritableStream());
  same("the report of early events", reported.sort(), (await listed(client, scope)).map(({ key }) => key).sort());
}

async function listed(client: RecordsClient, options: EventsOptions): Promise<AppendedEvent[]> {
  const list: AppendedEvent[] = [];
  for await (const event of client.events({ ...options, onRestore() {} })) list.push(event);
  return list;
}

function withoutTime({ key, txId, value, caller }: AppendedEvent): Appended["event"] {
  return { key, txId, value, caller };
}
