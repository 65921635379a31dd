/** Lets a restored database continue the log of the one that it replaces. */
import { errorCode } from "@sealane/wire";
import { compare, readNotices, recorded } from "./compare.js";
import { seal } from "./event.js";
import { forgetAgain } from "./forget.js";
import { BATCH_EVENTS_MAX } from "./limits.js";
import { groupsOf, type Head, headOf, type Note, type OpenLog, signed, spansOf } from "./log.js";
import { take } from "./relay.js";
import { storedAt } from "./stored.js";

export interface Restored {
  /** Events of the ledger that this database lacks. */
  readonly lost: number;
  /** Events that were erased or had expired, and that the restore had brought back. */
  readonly erasedAgain: number;
}

/** It may run again after an interruption. */
export async function declareRestore(log: OpenLog, note: Note): Promise<Restored> {
  const head = await headOf(log, log.signal);
  const until = await log.proofs.endOfPeriod({ signal: log.signal });
  const lost = await take(log, head, false).then(
    () => 0,
    (error: unknown) => {
      if (errorCode(error) !== "copy") throw error;
      return renumber(log, head, until, note);
    },
  );
  return { lost, erasedAgain: await forgetAgain(log, await readNotices(log, until)) };
}

/**
 * A dump may have events that got their numbers only later. They must get the same ones, or an
 * erased event would be sent again as a new one.
 */
async function renumber(log: OpenLog, head: Head, until: Date, note: Note): Promise<number> {
  const { slowQuery } = log;
  let agreed = { number: 0, time: 0 };
  for await (const each of compare(log, { since: new Date(0), until }))
    if (!("page" in each) && each.sealed) agreed = each;

  const candidates = await slowQuery<{ id: number; number: number }>(
    `select id, id as number from events as e where not exists (select from numbered(1, $1::bigint) as n where n.id = e.id) order by 1`,
    agreed.number,
  );
  const ids = new Map<string | undefined, number>();
  for await (const events of storedAt(log.query, candidates))
    for (const each of events) ids.set(seal(each)?.digest, each.number);

  const matched: Record<number, number> = {};
  const lost: [number, number][] = [];
  let count = 0;
  for await (const each of recorded(log, { since: new Date(agreed.time), until })) {
    if ("page" in each || each.number <= agreed.number) continue;
    const id = ids.get(each.digest);
    if (id === undefined) spansOf([each.number], lost);
    else matched[each.number] = id;
    count += Number(id === undefined);
  }
  // The original may still be running. Then it wins, and the next batch here is refused.
  const notices = lost.length === 0 ? [[]] : [...groupsOf(lost, BATCH_EVENTS_MAX)];
  const sql = "select restore($1::bigint, $2::bigint, $3::uuid, $4::jsonb, $5::jsonb, $6, $7)";
  await slowQuery(sql, Math.min(agreed.number, head.count), head.count, head.mark, matched, notices, ...signed(note));
  return count;
}
