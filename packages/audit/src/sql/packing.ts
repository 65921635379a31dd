/**
 * Moves old events without content out of `events`, and reads them as if they were still there.
 *
 * Most of such a row is what PostgreSQL adds, or what its neighbours have too. A _pack_ is one row
 * for several events of the same table and action. Their ids lie in one _block_, which begins at
 * `base`. An event moves in one transaction, so a statement that reads both tables finds it.
 *
 * Invariant: each packed event has a number, and is no notice. A statement that needs only content,
 * notices or waiting events may read `events` alone.
 *
 * Somebody could store an id twice, to show `check` one event and a comparison another. So all
 * readers take the same one: that in `events`, or else the first in the packs.
 */
import { DEPTH } from "@sealane/receipt/audit";
import { BY_INDEX, ONE_PLAN } from "./settings.js";

export const BLOCK_IDS = 256;
/** A pack stays below 2 kB, so PostgreSQL neither compresses it nor stores it elsewhere. */
const PACK_EVENTS_MAX = 24;
const SEED_BYTES = 32;
const TAG_BYTES = 12;

export const PACKS_TABLE = `
  create table sealane_audit.packs (
    base bigint, first smallint, -- its lowest place
    is_erasable boolean, keeps_tag boolean not null, -- then to_tags stands for from_tags too
    table_id int, copies int, what text, table_name text,
    places smallint[] not null, -- an id is the sum of the base and a place
    times timestamptz[] not null, ranks bigint[], seeds bytea not null, from_tags bytea, to_tags bytea,
    primary key (base, first),
    -- A malformed pack would spoil the events that are merged with it.
    check (base % ${BLOCK_IDS} = 0 and 0 <= all(places) and ${BLOCK_IDS} > all(places)
      and array_dims(places) = '[1:' || cardinality(places) || ']' and length(seeds) = ${SEED_BYTES} * cardinality(places)
      and ${TAG_BYTES} * cardinality(places) = all(array[length(from_tags), length(to_tags)]))
  );`;

const sliceSql = (bytes: string, size: number): string => `substr(${bytes}, (n - 1) * ${size} + 1, ${size})`;

/** The columns of `events` in their order, for the event `n` of the pack `p`. */
const UNPACKED = {
  id: "p.base + p.places[n]",
  number: "null::bigint",
  digest: "null::bytea",
  salt: sliceSql("p.seeds", SEED_BYTES),
  event: "null::text",
  persons: "null::text[]",
  erased: "null::bigint[]",
  at: "p.times[n]",
  tx: "null::xid8",
  rank: "p.ranks[n]",
  table_id: "p.table_id",
  copies: "p.copies",
  bytes: "null::int",
  depth: `${DEPTH.head}::smallint`,
  is_erasable: "p.is_erasable",
  what: "p.what",
  table_name: "p.table_name",
  who: "null::text",
  login: "null::text",
  role: "null::text",
  kind: "null::text",
  from_tag: sliceSql("case when p.keeps_tag then p.to_tags else p.from_tags end", TAG_BYTES),
  to_tag: sliceSql("p.to_tags", TAG_BYTES),
  layout: "null::text",
  before: "null::text[]",
  after: "null::text[]",
  data: "null::text",
  notice: "null::text",
};
const EVENT = Object.values(UNPACKED).join(", ");
const ABSENT = Object.entries(UNPACKED).flatMap(([name, sql]) => (sql.startsWith("null::") ? name : []));
/** A pack takes only an event that it gives back unchanged. */
const FITS = `depth = ${DEPTH.head} and num_nonnulls(${ABSENT}) = 0 and length(salt) = ${SEED_BYTES}
  and (${TAG_BYTES} = all(array[length(from_tag), length(to_tag)])) is not false`;
const SHARED = "base, is_erasable, keeps_tag, table_id, copies, what, table_name, from_tag is null, to_tag is null";

export const PACKING = `
  -- Call it with "limit 1". It then looks into the packs only if it must.
  create function sealane_audit.event_with(wanted bigint) returns setof events language sql stable as $$
    select * from events where id = wanted union all select * from packed_with(wanted)
  $$;
  create function sealane_audit.packed_with(wanted bigint) returns setof events language plpgsql stable rows 1 ${ONE_PLAN} as $$
  declare
    place smallint := wanted & ${BLOCK_IDS - 1};
  begin
    return query select ${EVENT} from (
      select *, array_position(places, place) as n from packs where base = wanted - place and place = any(places) order by first limit 1) as p;
  end $$;

  create function sealane_audit.packed_in(block bigint, ids int8multirange) returns setof events
  language plpgsql stable rows 10 ${ONE_PLAN} as $$
  begin
    return query select distinct on (1) ${EVENT}
    from (select *, generate_subscripts(places, 1) as n from packs where base = block) as p
    where ids @> (base + places[n]) and base + places[n] <> all(array(select id from events where id between block and block + ${BLOCK_IDS - 1}))
    order by 1, first, n;
  end $$;
  -- In a select list, it reads only as far as its caller does.
  create function sealane_audit.blocks_in(span int8range) returns setof bigint language sql stable rows 10 ${BY_INDEX} set enable_sort = off as $$
    select distinct base from packs
    where base >= lower(span) & -${BLOCK_IDS} and base < coalesce(upper(span), 9223372036854775807) order by base
  $$;
  -- The ids ascend. An event beyond the last batch is forged, and check would not see it yet.
  create function sealane_audit.packed_among(span int8range) returns setof events language sql stable as $$
    select e.* from (select high, blocks_in(span) as block from state) as blocks, packed_in(block, int8multirange(span)) as e where id <= high
  $$;

  -- The events must be of this block. They join the packs of their kind that have room.
  create function sealane_audit.add_to_packs(block bigint, fresh events[]) returns void language plpgsql ${ONE_PLAN} as $$
  declare
    taken smallint[] := array(select id - block from unnest(fresh)); earlier events[];
  begin
    with old as (
      delete from packs as p where base = block and (places && taken or (cardinality(places) < ${PACK_EVENTS_MAX}
        and exists (select from unnest(fresh) as e where e.what = p.what and e.table_id is not distinct from p.table_id))) returning *
    ) select array_agg((${EVENT})::events) into earlier from old as p, generate_subscripts(places, 1) as n where places[n] <> all(taken);
    insert into packs select base, min(id - base), is_erasable, keeps_tag, table_id, copies, what, table_name,
      array_agg(id - base order by id), array_agg(at order by id), case when count(rank) > 0 then array_agg(rank order by id) end,
      string_agg(salt, '' order by id), string_agg(from_tag, '' order by id) filter (where not keeps_tag), string_agg(to_tag, '' order by id)
    from (
      select *, (row_number() over (partition by ${SHARED} order by id) - 1) / ${PACK_EVENTS_MAX} as pack
      from (select *, block as base, (from_tag = to_tag) is true as keeps_tag from unnest(earlier || fresh)) as e
    ) as e group by ${SHARED}, pack;
  end $$;

  -- Packs some blocks from the id "low" on. "next" is null once it has passed the id "top".
  create function sealane_audit.pack_step(low bigint, top bigint, out outcome text, out next bigint, out packed bigint)
  language plpgsql ${ONE_PLAN} as $$
  declare
    last_id bigint; unnumbered int8multirange; own record;
  begin
    perform lock_index();
    last_id := least(top, (low + step_tags()) | ${BLOCK_IDS - 1});
    unnumbered := unnumbered_ids();
    outcome := 'done'; packed := 0;
    for own in
      with gone as (delete from events as e where id between low and last_id and ${FITS} and not unnumbered @> id returning id, e)
      select id & -${BLOCK_IDS} as block, array_agg(e) as fresh from gone group by 1 order by 1
    loop
      perform add_to_packs(own.block, own.fresh);
      packed := packed + cardinality(own.fresh);
    end loop;
    next := (select id from events where id > last_id and id <= top order by id limit 1);
  end $$;

  create function sealane_audit.unnumbered_ids() returns int8multirange language sql stable as $$
    select range_agg(span) from (select unnest(ids) from holes union all select int8range(high + 1, null) from state) as spans (span)
  $$;

  -- If a ledger has lost events, a restore takes their numbers away, and the relay must find them.
  create function sealane_audit.unpack_unnumbered() returns void language plpgsql ${ONE_PLAN} as $$
  declare
    ids int8multirange := unnumbered_ids(); block bigint;
  begin
    for block in select distinct blocks_in(span) from unnest(ids) as span loop
      continue when not exists (select from packed_in(block, ids));
      insert into events overriding system value select * from packed_in(block, '{(,)}');
      delete from packs where base = block;
    end loop;
  end $$;`;
