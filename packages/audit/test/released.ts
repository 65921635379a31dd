/** The slow reference for what the release of a hold reports. It judges each event of the log. */
import { expect } from "vitest";
import { queryAlone } from "../src/database.js";
import { HAS_CONTENT } from "../src/events/content.js";
import { search } from "../src/events/search.js";
import { numberedIn } from "../src/events/stored.js";
import { factsSql, oldColumnsOf } from "../src/inference/claims.js";
import { readKinds } from "../src/inference/kinds.js";
import { readCover } from "../src/removing/holds.js";
import { readHolds, Tally } from "../src/removing/removal.js";

export async function expectExactReleases({ owner }, audit): Promise<void> {
  const query = queryAlone(owner, 60_000);
  const holds = await readHolds(query);
  for (const own of holds) {
    const reported = [];
    await audit.release(own.name, { dryRun: true, onReport: (counts) => reported.push(...counts) });
    const kinds = await readKinds(query);
    const covers = await readCover({ query, slowQuery: query, signal: new AbortController().signal }, kinds, holds);
    const tally = new Tally(kinds);
    const sql = { columns: factsSql(kinds), where: `e.notice is null and ${HAS_CONTENT}` };
    for await (const found of search(query, await numberedIn(query), sql, null, oldColumnsOf(kinds)))
      for (const event of found)
        if (holds.every((hold) => covers(hold, event) === (hold === own))) tally.add(event.tableId);
    expect(reported, own.name).toEqual(tally.counts);
  }
}
