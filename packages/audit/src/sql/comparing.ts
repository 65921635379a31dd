/**
 * Plays the log of a table back, compares the result with the table, and records what the log lacks
 * (docs/spec/audit-log.md §3).
 *
 * Events add and remove copies of a key, so their order does not matter for the count. An event
 * that records a difference does the same, and so stays right beside transactions that its
 * snapshot did not see. Nothing here locks a row.
 */
import { PRINTING, SHORT_WAITS } from "./settings.js";

/** One step of a baseline reads 2 MB. */
const STEP_PAGES = 250;
const READING = `security definer ${PRINTING} ${SHORT_WAITS} set row_security = off set jit = off`;

export const COMPARING = `
  -- For each tag: how many rows have it, and the event with its last state.
  create function sealane_audit.logged_sql(t tables, source text) returns text language sql stable as $$
    select format($sql$
      with own as (
        select id, what, from_tag, to_tag, copies, coalesce(rank, id) as rank from %s where table_id = %s and id > %s
      ) select distinct on (tag) tag, sum(n) over (partition by tag) as n, rank, id
      from own, lateral (values (from_tag, -1, null), (to_tag, coalesce(copies, 1), rank)) as move (tag, n, own_rank)
      where tag is not null and id > (select coalesce(max(id), 0) from own where what = 'truncate' and copies = 0)
      order by tag, own_rank desc nulls last, id desc $sql$, source, t.id, t.floor)
  $$;

  -- The numbers of the events that hold the rows of a table, after the event "last".
  create function sealane_audit.versions(which int, last bigint) returns setof bigint language plpgsql stable as $$
  begin
    return query execute format('select number from (%s) as logged join numbered(1, $1) using (id) where n > 0',
      (select logged_sql(t, 'events join numbered(1, $1) using (id)') from tables as t where id = which)) using last;
  end $$;

  create function sealane_audit.rows_sql(s jsonb, source text) returns text language sql stable as $$
    select format('select %s as tag, bounded(vals) as vals, person from (select %s as vals, %s as person from %s offset 0) as own',
      tag_sql(s, 'vals'), row_sql(s, 'r'), person_sql(s, 'r'), source)
  $$;

  -- The content of an erased row is unknown, so only its presence counts.
  create function sealane_audit.differences_sql(t tables) returns text language sql stable as $$
    select format($sql$
      select tag, coalesce(actual.n, 0) - coalesce(logged.n, 0) as copies, coalesce(logged.rank, 0) as rank,
        case when logged.n > 0 then was end as was, vals, array[person, case when logged.n > 0 then was_of end] as named,
        case when actual.n is null then 'removed' when coalesce(logged.n, 0) < actual.n then 'added' else 'changed' end as how
      from (
        select l.*, case when e.after is not null then array[%s]::text[] end as was, e.persons[1] as was_of, e.depth < 4 as is_erased
        from (%s) as l join events as e using (id)
      ) as logged full join (
        select distinct on (tag) tag, vals, person, count(*) over (partition by tag) as n from (%s) as own order by tag
      ) as actual using (tag)
      where coalesce(actual.n, 0) <> coalesce(logged.n, 0)
        or (actual.n > 0 and is_erased is not true and was is distinct from vals) $sql$,
      (select string_agg(case when name is null then 'null'
         else format('case when cardinality(e.after) < %1$s then %2$L else e.after[%1$s] end', n, fill) end, ', ' order by n)
       from generate_series(1, (t.settings->>'top')::int) as n left join logged_in(t.settings) on slot = n),
      logged_sql(t, 'events'),
      rows_sql(t.settings, (select format('%s %s as r', case relkind when 'r' then 'only' end, oid::regclass)
        from pg_class where oid = (t.settings->>'oid')::oid)))
  $$;

  -- Keeps migrations out until the transaction ends. Returns why the table cannot be read now.
  create function sealane_audit.hold_still(t tables) returns text language plpgsql as $$
  declare
    rel oid := relation_of(t);
  begin
    if rel is null then return 'stale'; end if;
    perform lock_briefly(rel, 'access share', 1);
    if row_security_active(rel) then return 'unreadable'; end if;
    return case when inspect(rel, t.id) is distinct from t.seen then 'stale' end;
  exception when lock_not_available then return 'busy';
  end $$;

  -- One statement reads the table and the log, so both are of the same moment.
  create function sealane_audit.differences(which int, most int) returns table (how text, vals text[], layout text, total bigint)
  language plpgsql ${READING} as $$
  declare
    t tables := (select own from tables as own where id = which);
  begin
    how := hold_still(t);
    if how is not null then return next; return; end if;
    return query execute format(
      'select how, array(select case when $2 = ''{}'' then left(one, 200) when n = any($2) then one end
         from unnest(coalesce(vals, was)) with ordinality as v (one, n)), $3, count(*) over () from (%s) as d limit $1',
      differences_sql(t)) using most, key_in(t.settings), layout_of(t.settings);
  end $$;

  -- One step towards a log that has every row. A baseline first copies the table page by page, and
  -- skips the rows that are younger than its trigger. The last step makes it exact. After a gap,
  -- that step waits until somebody has seen the differences.
  create function sealane_audit.settle(which int) returns text language plpgsql ${READING} as $$
  declare
    t tables; s jsonb; why text; part regclass; added bigint;
    adding constant text := 'insert into events (table_id, table_name, layout, kind, what, to_tag, copies, rank, before, after, persons, is_erasable, bytes)
      select $1, $2, $3, $4, $5, tag, copies, rank, was, vals, nullif(named, array[null, null]), named <> array[null, null],
        coalesce(pg_column_size(was), 0) + coalesce(pg_column_size(vals), 0) from (%s) as d';
  begin
    if not pg_try_advisory_xact_lock(hashtext('sealane_audit'), which) then return 'busy'; end if;
    select * into t from tables where id = which and ended is null and settled < revision and (settled = 0 or not has_gap);
    if not found then return 'done'; end if;
    why := hold_still(t);
    if why is not null then return why; end if;
    s := t.settings;
    perform pg_current_xact_id();
    if t.parts <> '{}' then
      part := (select p.part from parts_of((s->>'oid')::oid) as p where p.part = t.parts[1]);
      if t.page * current_setting('block_size')::int < pg_relation_size(part) then
        execute format(adding, format('select tag, 1 as copies, 0 as rank, null::text[] as was, vals, array[person, null] as named from (%s) as r',
            rows_sql(s, format('only %s as r where r.ctid >= ''(%s,0)'' and r.ctid < ''(%s,0)'' and age(r.xmin) >= age(%L::xid)',
              part, t.page, t.page + ${STEP_PAGES}, t.since_xid))))
          using which, s->>'table', layout_of(s), s->>'kind', 'baseline';
        update tables set page = page + ${STEP_PAGES} where id = which;
      else
        update tables set parts = parts[2:], page = 0 where id = which;
      end if;
      return 'more';
    end if;
    execute format(adding, differences_sql(t))
      using which, s->>'table', layout_of(s), s->>'kind', case t.settled when 0 then 'baseline' else 'found' end;
    get diagnostics added = row_count;
    update tables set settled = revision where id = which and revision = t.revision;
    if not found then return 'more'; end if;
    perform announce('settled', jsonb_build_object('found', added), which, s->>'table');
    return 'done';
  exception when lock_not_available then return 'busy';
  end $$;`;
