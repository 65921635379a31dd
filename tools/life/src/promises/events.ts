/**
 * Each event stays as it was, with its caller and id. Numbers have no gap, and no key returns. A
 * report shows the details that were kept, and has the notice for those that were erased.
 */
import { rejects } from "node:assert";
import { createHash, createHmac } from "node:crypto";
import type { AppendedEvent, EventsOptions, RecordsClient } from "@sealane/client";
import { fromUtf8 } from "@sealane/wire";
import type { Mark } from "../model.js";
import type { Service } from "../service.js";
import { same } from "./evidence.js";
import type { Asked, Check } from "./promise.js";

const PROMISE = "events";
const PEOPLE = "people/";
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
  const rows: { readonly digest: string; readonly salt: string; readonly text: string }[] = [];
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
    for (const name of ["kept", "erased"]) {
      // `conceal` would draw a salt that no seed repeats.
      const id = `${rounds}.${name}`;
      const [salt, text] = [createHash("sha256").update(id).digest(), JSON.stringify({ name })];
      const digest = createHmac("sha256", salt).update(text).digest("hex");
      const own = { details: { hmacSha256: digest } };
      const { key, txId } = await service.ask(node, (client) => client.append(own, { id, prefix: PEOPLE }), user);
      appended.push({ event: { key, txId, value: own, caller: user?.id }, prefix: PEOPLE, id, mark: model.mark });
      if (name === "kept") rows.push({ digest, salt: salt.toString("hex"), text });
      else
        await service.ask(
          node,
          async (client) => client.noteErasure?.({ digests: [digest] }, { prefix: PEOPLE }),
          user,
        );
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
      const earlier = found.filter(({ key, time }) => key.startsWith(PEOPLE) && new Date(time) < to);
      if (earlier.length === 0) return;
      let counts: unknown;
      const file = await client.report({
        ...{ from, to, prefix: PEOPLE, crypto, endpoint: "/node/maps/records/changes" },
        details: (digests) => rows.filter(({ digest }) => digests.includes(digest)),
        onPage({ facts }) {
          counts = facts?.details;
        },
      });
      await file.pipeTo(new WritableStream());
      const [shown, erased] = [Math.ceil(earlier.length / 2), Math.floor(earlier.length / 2)];
      same("the details in a report", counts, { shown, erased, expired: 0, missing: 0, notIncluded: 0 });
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
