/** Reads the index that `indexing.ts` builds. One statement must ask for all that it combines. */
import { LIST, WINDOW_EVENTS, windowSql } from "./indexing.js";
import { BY_INDEX } from "./settings.js";

const PARTS = `(select * from index_parts where first between ${windowSql("low")} and high offset 0) as parts`;

/** Whether a number has no event, as after a restore that has lost some. */
export const HAS_LOST = `(exists (select from index_parts where has_lost)
  or exists (select from state, unnest(unindexed('{}', 1, numbered)) as span, numbered(lower(span), upper(span) - 1) where id is null))`;

export const FINDING = `
  -- The numbers about which the index cannot answer a question for the columns with these scopes.
  create function sealane_audit.unindexed(scopes bigint[], low bigint, high bigint) returns int8multirange
  language plpgsql stable as $$
  begin
    return int8multirange(int8range(low, greatest(low, high + 1))) - coalesce((
      select range_agg(int8range(first, last + 1)) from ${PARTS}
      where scopes = '{}' or (not is_stale and scopes <@ array(table index_slots))), '{}');
  end $$;

  -- A row has its values as JSON, and a person is plain text.
  create function sealane_audit.hashes_of(wanted text[], scopes bigint[]) returns int[] language sql stable as $$
    select array(select distinct value_hash(spelling, scope)
      from unnest(wanted) as value, unnest(array[value, to_json(value)::text]) as spelling, unnest(scopes) as scope)
  $$;

  -- The numbers of the events with one of these terms, some of them twice. In a select list, it
  -- reads only as far as its caller does.
  create function sealane_audit.with_terms(wanted int[], low bigint, high bigint) returns setof bigint
  language sql stable ${BY_INDEX} as $$
    select number from (
      select start + places[unnest(hits)] as number
      from (select ${windowSql("first")} as start, first, mask, unnest(wanted) as hash from ${PARTS}) as sought, lateral (
        -- The slice takes the array out of its storage once, and not for each hit.
        select array_positions(hashes, hash) as hits, places[:] from index_terms
        where part = first and bucket = hash & mask and hash = any(hashes) limit 1) as own
    ) as found where number between low and high
  $$;

  -- The events of these lists with these ids. With a pattern for a list, it has only those that
  -- have no recorded person, and whose slots do not fit the pattern. In a select list, it reads
  -- only as far as its caller does.
  create function sealane_audit.in_lists(
    patterns jsonb, needs_content boolean, among int8multirange, low bigint, high bigint, needs_before boolean default false
  ) returns table (number bigint, id bigint) language sql stable ${BY_INDEX} as $$
    select * from (
      select ${windowSql("first")} + unnest(places) as number, base + unnest(ids) as id
      from ${PARTS}, jsonb_each_text(patterns), lateral (
        select * from index_lists where part = first and list = key::int and (has_content or not needs_content)
          and (has_before or not needs_before or list = ${LIST.release030})
          and (value is null or shown !~ value) and among && int8range(base, base + ${WINDOW_EVENTS}) offset 0) as own
    ) as found where number between low and high and among @> id
  $$;

  create function sealane_audit.id_of(number bigint) returns bigint language plpgsql stable ${BY_INDEX} as $$
  begin
    return (select ids[number - last + cardinality(ids)] from batches where last >= number order by last limit 1);
  end $$;`;
