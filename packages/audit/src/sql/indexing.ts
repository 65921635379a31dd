/**
 * Builds the index of the events. `finding.ts` reads it. It only proposes events, and can be built
 * again from them at any time.
 *
 * An index of PostgreSQL would cost each write, and could not be added to a filled log without
 * blocking. So the relay indexes some thousand numbered events at once, as one _part_. A part has:
 *
 * - _terms_: a hash of each tag, person, `who` and key of an event. Some hundred share one row, a
 *   _bucket_, because the rows are what costs time.
 * - _lists_: the events of each table.
 *
 * An event's _place_ is its number within a _window_. The parts of a full window become one.
 *
 * Invariant: a part has each term of its events, and no other. Only a stale part may lack those of
 * some columns in `index_slots`. Take `lock_index` before you change the index or strip events.
 */
import { DEPTH } from "@sealane/receipt/audit";
import { BATCH_EVENTS_MAX } from "../limits.js";
import { BLOCK_IDS } from "./packing.js";
import { adoptSql } from "./rights.js";
import { BY_INDEX, ONE_PLAN, OWN_PATH } from "./settings.js";

/** A place fits into a `smallint`. */
export const WINDOW_EVENTS = 32_768;
export const INDEX_STEP_EVENTS = 4_096;
const BUCKET_EVENTS = 64;
/** Each erasure adds a small part. A window that is not full is merged when it has this many. */
const WINDOW_PARTS_MAX = 12;
const LOCK = "hashtext('sealane_audit.index')";

/** The lists of events without a table. The others have the id of theirs. */
export const LIST = { programs: 0, release030: -1 } as const;
/** Where a term stands. The scope of a column is `SLOTS_MAX * table + slot`. */
export const SCOPE = { person: 0, who: 1, action: 2 } as const;
export const SLOTS_MAX = 65_536;
/** If an event leaves a row without its person, its table's id and this word are an action. */
export const DISOWNING = "disown";

export const INDEX_TABLES = `
  create table sealane_audit.index_slots (scope bigint primary key);
  create table sealane_audit.index_parts (
    first bigint primary key, last bigint not null,
    mask int not null, -- the bits of a hash that choose its bucket
    has_lost boolean not null, -- a number has no event
    is_stale boolean not null default false,
    stripped int not null default 0 -- so many events have less content than their list says
  );
  create table sealane_audit.index_terms (
    part bigint, bucket int, hashes int[] not null, places smallint[] not null, primary key (part, bucket)
  ) with (toast_tuple_target = 8160);
  create table sealane_audit.index_lists (
    part bigint, list int, n int,
    has_content boolean not null, width int,
    shown text, -- if they have no recorded person, their layout up to the end of its slots
    base bigint not null, ids smallint[] not null, -- an id is the sum of both
    places smallint[] not null,
    has_before boolean not null, -- they have changed or removed a row
    primary key (part, list, n)
  );
  -- Statistics would keep samples of erased terms, and no plan needs them.
  alter table index_terms alter hashes set statistics 0, alter places set statistics 0;
  alter table index_lists alter ids set statistics 0, alter places set statistics 0,
    alter ids set storage external, alter places set storage external;`;

export const INDEX_RIGHTS = adoptSql({
  tables: ["index_slots", "index_parts", "index_terms", "index_lists"],
  functions: ["index_step"],
  types: [],
});

/** The start of the window of a number, so that `number = start + place`. */
export function windowSql(number: string): string {
  return `((${number} - 1) / ${WINDOW_EVENTS} * ${WINDOW_EVENTS} + 1)`;
}

/** The `number` and `hash` of each term of the events `own`. It needs the variable `slots`. */
const TERMS = `
  select number, tag_hash(coalesce(to_tag, from_tag)) as hash from own where coalesce(to_tag, from_tag) is not null
  union all select number, tag_hash(from_tag) from own where from_tag <> to_tag
  union all select number, value_hash(value, scope) from (
    select number, persons[1] as value, ${SCOPE.person} as scope from own where persons[1] is not null
    union all select number, persons[2], ${SCOPE.person} from own where nullif(persons[2], persons[1]) is not null
    union all select number, who, ${SCOPE.who} from own where who is not null and not is_notice
    union all select number, case when is_disowning then table_id || '${DISOWNING}' else what end, ${SCOPE.action} from own
      where what is not null and (is_notice or is_disowning or what = 'truncate')
    union all select * from (
      select number, unnest(array_remove(array[after[slot], nullif(before[slot], after[slot])], null)), table_id::bigint * ${SLOTS_MAX} + slot
      from (select number, table_id, before, after, unnest((slots->>table_id::text)::int[]) as slot from own where slots is not null) as cells
    ) as keys offset 0
  ) as named`;
const TERM_COLUMNS = `n.number, table_id, from_tag, to_tag, persons, who, what, notice is not null as is_notice, before, after,
  is_erasable and after is not null and persons[1] is null as is_disowning`;

export const INDEXING = `
  create function sealane_audit.tag_hash(tag bytea) returns int language sql immutable as $$
    select hashtext(encode(tag, 'hex') collate "C")
  $$;
  -- It is equal wherever a search takes two texts for one value: see foldSql and keysSql. A key of
  -- several columns is found by its last one. The bucket does not depend on the scope.
  create function sealane_audit.value_hash(value text, scope bigint) returns int language sql immutable as $$
    select hashtext(rtrim(translate(split_part(lower(value), ',', -1), '"- {}', ''), '0.'))
      # (hashint8(scope) & -${WINDOW_EVENTS / BUCKET_EVENTS})
  $$;
  create function sealane_audit.mask_for(events bigint) returns int language sql immutable as $$
    select (1 << ceil(log(2, greatest(events / ${BUCKET_EVENTS}, 1)))::int) - 1
  $$;

  create function sealane_audit.lock_index() returns void language sql as $$ select pg_advisory_xact_lock(${LOCK}) $$;

  create function sealane_audit.indexed_slots() returns jsonb language sql stable as $$
    select jsonb_object_agg(id, slots::text)
    from (select scope / ${SLOTS_MAX}, array_agg(scope % ${SLOTS_MAX}) from index_slots group by 1) as own (id, slots)
  $$;

  -- From now on, these columns have terms too. The events from before a column existed need none.
  create function sealane_audit.index_also(scopes bigint[]) returns void language plpgsql ${BY_INDEX} as $$
  declare
    fresh bigint;
  begin
    for fresh in select unnest(scopes) except table index_slots loop
      perform lock_index();
      insert into index_slots values (fresh) on conflict do nothing;
      update index_parts set is_stale = true where not is_stale
        and fresh % ${SLOTS_MAX} <= (select max(width) from index_lists where part = first and list = fresh / ${SLOTS_MAX});
    end loop;
  end $$;

  create function sealane_audit.drop_parts(low bigint, high bigint) returns void language plpgsql ${BY_INDEX} as $$
  begin
    perform lock_index();
    delete from index_terms where part between low and high;
    delete from index_lists where part between low and high;
    delete from index_parts where first between low and high;
  end $$;

  create function sealane_audit.add_part(low bigint, high bigint) returns void language plpgsql ${ONE_PLAN} as $$
  declare
    slots jsonb := indexed_slots(); bits int := mask_for(high - low + 1); start bigint := ${windowSql("low")};
  begin
    with own as materialized (
      select ${TERM_COLUMNS}, n.id, case when is_erasable is not true and notice is null then coalesce(layout, '') end as layout,
        notice is null and case when digest is null then coalesce(depth, ${DEPTH.whole}) > ${DEPTH.head} else event is not null end as has_content,
        coalesce(table_id, case when digest is not null or cardinality(persons) > 2 or data ^@ '{"table" : ' or data ^@ '{"at" : '
          then ${LIST.release030} else ${LIST.programs} end) as list
      -- One walk for each span of ids costs much less than a search for each id.
      from (select number - id as shift, unnest(id_spans(array_agg(id order by id))) as span
        from numbered(low, high) where id is not null group by 1) as spans, lateral (
          select * from events where id >= lower(span) and id < upper(span) union all
          select * from packed_among(span) where lower(span) < (select max(base) + ${BLOCK_IDS} from packs) offset 0
        ) as e, lateral (select e.id, e.id + shift as number) as n
    ), terms as (
      insert into index_terms select low, hash & bits, array_agg(hash), array_agg((number - start)::smallint)
      from (${TERMS} offset 0) as terms group by 2
    ), lists as (
      insert into index_lists select low, list, row_number() over (), has_content, max(cardinality(coalesce(after, before))),
        split_part(layout, ']', 1), id & -${WINDOW_EVENTS}, array_agg((id & ${WINDOW_EVENTS - 1})::smallint), array_agg((number - start)::smallint),
        before is not null
      from own group by list, has_content, layout, 7, 10 returning cardinality(ids) as events
    )
    insert into index_parts select low, high, bits, coalesce(sum(events), 0) <= high - low from lists;
  end $$;

  -- Each statement groups or sorts, so all its old rows are gone before it adds the first new one.
  create function sealane_audit.merge_parts(low bigint, high bigint) returns void language plpgsql ${BY_INDEX} as $$
  declare
    bits int := mask_for(high - low + 1);
  begin
    with old as (delete from index_terms where part between low and high returning *)
    insert into index_terms select low, hash & bits, array_agg(hash), array_agg(place)
    from (select unnest(hashes) as hash, unnest(places) as place from old) as terms group by 2;
    with old as (delete from index_lists where part between low and high returning *)
    insert into index_lists select low, list, row_number() over (order by list), has_content, width, shown, base, ids, places, has_before from old;
    with old as (delete from index_parts where first between low and high returning *)
    insert into index_parts select low, high, bits, bool_or(has_lost), bool_or(is_stale), sum(stripped) from old;
  end $$;

  -- Indexes the first events that no part has, or else drops a stale part. Returns whether it did.
  -- Unless a number is needed, it waits for no other relay, and leaves the last events to a full step.
  create function sealane_audit.index_step(needed bigint) returns boolean
  language plpgsql security definer ${OWN_PATH} as $$
  declare
    top bigint; gap int8range; high bigint; start bigint;
  begin
    if needed is not null then perform lock_index(); elsif not pg_try_advisory_xact_lock(${LOCK}) then return false; end if;
    perform index_also(array(
      select id::bigint * ${SLOTS_MAX} + slot::int from tables, jsonb_object_keys(settings->'persons') as slot union all
      select (own->>'id')::bigint * ${SLOTS_MAX} + (own->'slots'->>-1)::int from tables, jsonb_path_query(settings, '$.references[*].*') as own));
    top := (select least(numbered, coalesce(needed, numbered - numbered % ${INDEX_STEP_EVENTS})) from state);
    gap := (select unnest(unindexed('{}', 1, top)) limit 1);
    if gap is null then
      perform drop_parts(first, first) from (select first from index_parts where is_stale order by first limit 1) as stale;
      return found;
    end if;
    high := least(upper(gap) - 1, ((lower(gap) - 1) / ${INDEX_STEP_EVENTS} + 1) * ${INDEX_STEP_EVENTS});
    start := ${windowSql("high")};
    perform add_part(lower(gap), high);
    perform merge_parts(start, max(last)) from index_parts where first between start and start + ${WINDOW_EVENTS - 1}
    having sum(last - first + 1) = max(last) - start + 1 and (max(last) = start + ${WINDOW_EVENTS - 1} or count(*) >= ${WINDOW_PARTS_MAX});
    return true;
  end $$;

  -- The terms of those of these events that are in a part, each as [number, hash].
  create function sealane_audit.terms_of(given json) returns setof bigint[] language plpgsql stable ${BY_INDEX} as $$
  declare
    slots jsonb := indexed_slots();
  begin
    return query with own as materialized (
      select ${TERM_COLUMNS} from (select * from json_to_recordset(given) as one (id bigint, number bigint)
        where exists (select from part_of(number)) offset 0) as n, lateral (select * from event_with(n.id) limit 1) as e
    ) select array[number, hash] from (${TERMS}) as terms;
  end $$;
  create function sealane_audit.part_of(number bigint) returns setof index_parts language sql stable as $$
    select * from (select * from index_parts where first <= number order by first desc limit 1) as own where last >= number
  $$;

  -- Call it before these events lose content, and give its result to end_unindexing afterwards. A
  -- part that has lost much is built again, which costs less than to change all its buckets.
  create function sealane_audit.begin_unindexing(given json) returns bigint[] language plpgsql ${BY_INDEX} as $$
  declare
    own record;
  begin
    perform lock_index();
    for own in select first, stripped + count(*) as stripped from json_to_recordset(given) as one (number bigint), part_of(number) group by first, stripped loop
      if own.stripped >= ${BATCH_EVENTS_MAX} then perform drop_parts(own.first, own.first);
      else update index_parts set stripped = own.stripped where first = own.first;
      end if;
    end loop;
    return array(select terms_of(given));
  end $$;
  create function sealane_audit.end_unindexing(given json, earlier bigint[]) returns void language plpgsql ${BY_INDEX} as $$
  declare
    own record;
  begin
    for own in
      select first, hash::int & mask as bucket, array_agg(hash * ${WINDOW_EVENTS} + number - ${windowSql("first")}) as gone
      from (select earlier[n][1], earlier[n][2] from generate_subscripts(earlier, 1) as n
        except select term[1], term[2] from terms_of(given) as term) as lost (number, hash), part_of(number) group by 1, 2
    loop
      -- An empty bucket would still show some bits of a hash.
      with old as (delete from index_terms where part = own.first and bucket = own.bucket returning *)
      insert into index_terms select own.first, own.bucket, array_agg(hash), array_agg(place)
      from (select unnest(hashes) as hash, unnest(places) as place from old) as terms
      where hash::bigint * ${WINDOW_EVENTS} + place <> all(own.gone) having count(*) > 0;
    end loop;
  end $$;`;
