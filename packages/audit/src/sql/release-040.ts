/**
 * Serves the programs of release 0.4.0 that still run. They cannot attach again, but nothing ends
 * them. They know less than today's release, so the database makes up for that.
 *
 * - They know no packs, and would take packed events for removed ones. So `alone` lets their three
 *   statements that need such events read the packs too. A release never changes, so the texts of
 *   those statements are known.
 * - They take the hold of a person to cover only events with that recorded person. So each hold
 *   covers all events for them.
 * - They neither notice a hold that begins while they work, nor one that a restore has lost. So
 *   `strip` refuses them in both cases.
 */
import { HAS_LOST } from "./finding.js";

/** Its `history` reads this many ids in one statement. */
const STEP_END = "$1::bigint + 200000";

const withPacks = (span: string): string => `(table events union all select * from packed_among(${span}))`;

/** A pair has a part of a statement, and its replacement. No later release has these parts. */
const CORRECTIONS = [
  // It reads events for `check`, `export` and `history`.
  [
    "as n left join lateral (select * from events where id = n.id limit 1)",
    "as n left join lateral (select * from event_with(n.id) limit 1)",
  ],
  // It finds the ids for `history`.
  [
    `(select min(id) from events where id >= ${STEP_END}) as next, array(\n         select id from events`,
    `least((select min(id) from events where id >= ${STEP_END}), (select id from packed_among(int8range(${STEP_END}, null)) limit 1)) as next,
       array(select id from ${withPacks(`int8range($1::bigint, ${STEP_END})`)} as e`,
  ],
  // It looks for events that somebody has added.
  [
    "select id from events as e where id <= (select high from state) and not exists",
    `select id from ${withPacks("int8range(0, null)")} as e where id <= (select high from state) and not exists`,
  ],
];

export const RELEASE_040 = `
  create function sealane_audit.reading_packs(statement text) returns text language sql immutable as $$
    select ${CORRECTIONS.reduce((text, [part, better]) => `replace(${text}, '${part}', '${better}')`, "statement")}
  $$;

  create function sealane_audit.kind_of(e events) returns text language sql stable as $$
    select coalesce((select coalesce(settings->'aliases'->>e.kind, e.kind, settings->>'kind') from tables where id = table_of(e)), e.kind)
  $$;
  create function sealane_audit.hold_on(e events) returns text language sql stable as $$ select min(name) from holds $$;

  -- No hold can begin until this transaction ends.
  create function sealane_audit.require_no_hold() returns void language plpgsql as $$
  begin
    lock table holds in share mode;
    if exists (select from holds) or ${HAS_LOST} then
      raise exception 'this log has a hold, or has lost events that may have been one. Sealane 0.4.0 cannot tell what it covers, so nothing more was removed. Upgrade this program, and run it again';
    end if;
  end $$;`;
