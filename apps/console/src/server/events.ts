/** Lists appended events for the page. */
import type { AppendedEvent, EventsOptions } from "@sealane/client";
import { writeJson } from "@sealane/wire/api";
import type * as views from "../views.js";
import type { LinkedClient } from "./link.js";
import { periodIn } from "./period.js";
import type { Question } from "./server.js";
import { shownCaller, shownKey, summaryOf } from "./shown.js";

const EVENTS_PER_PAGE = 50;

export async function listEvents(
  client: LinkedClient,
  { fields, signal }: Question,
): Promise<views.Page<views.Event | views.Restore>> {
  const { caller, tag, log, prefix, next: after } = fields;
  // The extra event shows that there is another page.
  const asked = {
    ...periodIn(fields),
    caller,
    tag,
    ...(prefix !== undefined && { prefix }),
    after,
    newestFirst: true,
    limit: EVENTS_PER_PAGE + 1,
    signal,
  };
  const items: (views.Event | views.Restore)[] = [];
  const onRestore: EventsOptions["onRestore"] = ({ txId, from, to }) =>
    void items.push({ txId, from: Date.parse(from), to: Date.parse(to) });
  let [count, last, shown]: [number, string | null, number] = [0, null, 0];
  const source = log === undefined ? client : client.log?.(log);
  for await (const event of source?.events?.({ ...asked, onRestore }) ?? []) {
    // A restore after the last event of this page begins the next one.
    if (count === EVENTS_PER_PAGE) return { items: items.slice(0, shown), next: last };
    [count, last, shown] = [count + 1, event.key, items.push(shownEvent(event))];
  }
  return { items, next: null };
}

function shownEvent({ key, value, time, txId, caller, isProgramsWord, isChanged }: AppendedEvent): views.Event {
  return {
    key: shownKey(key),
    txId,
    time: Date.parse(time),
    caller: caller === undefined ? null : shownCaller({ caller, isProgramsWord }),
    ...(isChanged && { isChanged }),
    ...summaryOf(value === undefined ? "" : writeJson(value)),
  };
}
