/** Counts the events that the end of a hold sets free. It searches only where that hold reaches. */

import { HAS_CONTENT } from "../events/content.js";
import { type Clues, search, tableClues, textsSql } from "../events/search.js";
import { type Found, numberedIn } from "../events/stored.js";
import { type OpenLog, spansOf } from "../log.js";
import { coverWith, readSelected } from "../removing/holds.js";
import { readHolds, type TableCount, Tally } from "../removing/removal.js";
import { LIST } from "../sql/indexing.js";
import { claimClues, type Facts, factsSql, oldColumnsOf } from "./claims.js";
import type { Kinds } from "./kinds.js";
import { coverOf, coversTable, isUnjudged, type Reach, readReaches, soughtFor } from "./person-holds.js";

/** One search for held events. Several can find an event, but only one of them counts it. */
interface Pass {
  /** Without clues, it reads the whole log. */
  readonly clues?: Clues;
  readonly counts: (event: Found & Facts) => boolean;
}

/** Counts the events that only this hold keeps. */
export async function keptOnlyBy(log: OpenLog, kinds: Kinds, name: string): Promise<TableCount[]> {
  const { query } = log;
  const holds = await readHolds(query);
  const own = holds.find((hold) => hold.name === name);
  if (own === undefined) return [];
  const reaches = await readReaches(log, kinds, holds);
  const [covers, reach, last] = [
    coverWith(coverOf(kinds, reaches), await readSelected(log, holds)),
    reaches.get(own),
    await numberedIn(query),
  ];
  const values = reach?.keys.map(({ value }) => value) ?? [];
  const passes = reach === undefined ? [tablePass(kinds, own.table_name)] : personPasses(kinds, reach);
  const tally = new Tally(kinds);
  for (const { clues, counts } of passes) {
    const sql = { columns: factsSql(kinds), where: `e.notice is null and ${HAS_CONTENT}`, ...(clues && { clues }) };
    for await (const found of search<Facts>(query, last, sql, values, oldColumnsOf(kinds)))
      for (const event of found.filter(counts))
        if (holds.every((hold) => covers(hold, event) === (hold === own))) tally.add(event.tableId);
  }
  return tally.counts;
}

function tablePass(kinds: Kinds, name: string | null): Pass {
  const tables = [...kinds.tables.values()].filter(({ id }) => coversTable(kinds, name, id));
  return { ...(name !== null && { clues: tableClues(tables) }), counts: () => true };
}

function personPasses(kinds: Kinds, reach: Reach): Pass[] {
  const { keys, beside } = reach;
  const tables = [...kinds.tables.values()];
  const unjudged = [...reach.tables].map(
    ([id, ids]): Pass => ({
      clues: { lists: [LIST.release030, id ?? LIST.programs], ids },
      counts: (event) => event.tableId === id && isUnjudged(reach, event),
    }),
  );
  const ids = spansOf([...beside].sort((a, b) => a - b)).map(([first, last]) => ({ first, end: last + 1 }));
  // An erasure can leave a row without its recorded person. Under a later `person`, that event may
  // be unreadable, and so be held, but no clue says so.
  const reset = tables.filter(({ columns }) => columns.some(({ role }) => role === "former"));
  const cut = tables.filter(({ id }) => reach.cut.has(id));
  return [
    ...unjudged,
    {
      clues: { lists: [...Object.values(LIST), ...kinds.tables.keys()], ids },
      counts: (event) => !isUnjudged(reach, event) && beside.has(event.id),
    },
    {
      clues: { ...claimClues(kinds, soughtFor(kinds, keys), textsSql("$3")), ...tableClues([...reset, ...cut]) },
      counts: (event) => !isUnjudged(reach, event) && !beside.has(event.id),
    },
  ];
}
