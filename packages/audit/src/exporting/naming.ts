/** Finds the event that shows the key of a row which has no events in a period. */
import { DEPTH } from "@sealane/receipt/audit";
import { type IndexedScope, type ListedEvent, Listing, type Noticed } from "@sealane/verify/internal";
import { type Compared, compareListed } from "../checking/compare.js";
import { pagesOf } from "../ledger/indexed.js";
import type { OpenLog } from "../log.js";

/** Only the last event before the period may serve. It shows the row as it was in the period. */
export async function namingEvent(log: OpenLog, scope: IndexedScope, noticed: Noticed): Promise<Compared | undefined> {
  const { table, tag, since } = scope;
  const own = noticed.notices.ofTable(table);
  const begin = Math.max(noticed.start.time, own[0]?.arrived ?? 0);
  if (tag === undefined || since <= begin || own.some(({ tableId }) => tableId !== own[0]?.tableId)) return undefined;
  for await (const _ of listed(log, scope, { ...noticed, clearing: [] })) return undefined;
  let last: ListedEvent[] = [];
  for await (const event of listed(log, { ...scope, since: begin, until: since }, noticed)) last = [event];
  for await (const event of compareListed(log, last)) {
    const { stored, sealed } = event;
    if ((stored?.to ?? stored?.from) === tag && (sealed?.layers.length ?? 0) >= DEPTH.row) return event;
  }
  return undefined;
}

/** Yields the events that the index has for the row. */
async function* listed(log: OpenLog, scope: IndexedScope, noticed: Noticed): AsyncGenerator<ListedEvent> {
  const listing = new Listing(scope, { ...noticed, unknown: [] });
  for (const part of listing.parts.slice(-1))
    for await (const { changes, facts } of pagesOf(log, part))
      yield* listing.eventsOn(part, changes, facts !== undefined);
}
