/** Lists appended events for the page. */
import type { AppendedEvent } from "@sealane/client";
import { writeJson } from "@sealane/wire/api";
import type * as views from "../views.js";
import type { LinkedClient } from "./link.js";
import { periodIn } from "./period.js";
import type { Question } from "./server.js";
import { shownCaller, shownKey, summaryOf } from "./shown.js";

const EVENTS_PER_PAGE = 50;

export async function listEvents(client: LinkedClient, { fields, signal }: Question): Promise<views.Page<views.Event>> {
  const { caller, prefix, next: after } = fields;
  // The extra event shows that there is another page.
  const asked = {
    ...periodIn(fields),
    caller,
    ...(prefix && { prefix }),
    after,
    newestFirst: true,
    limit: EVENTS_PER_PAGE + 1,
    signal,
  };
  const items: views.Event[] = [];
  let last: string | null = null;
  for await (const event of client.events?.(asked) ?? []) {
    if (items.length === EVENTS_PER_PAGE) return { items, next: last };
    items.push(shownEvent(event));
    last = event.key;
  }
  return { items, next: null };
}

function shownEvent({ key, value, time, txId, caller, isProgramsWord }: AppendedEvent): views.Event {
  return {
    key: shownKey(key),
    txId,
    time: Date.parse(time),
    caller: caller === undefined ? null : shownCaller({ caller, isProgramsWord }),
    ...summaryOf(writeJson(value)),
  };
}
