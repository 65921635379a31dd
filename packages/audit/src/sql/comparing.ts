/**
 * Compares a table with its log, and records what the log lacks (docs/spec/audit-log.md §3).
 *
 * A write with a trigger changes the table and the log alike. So for each tag, the difference of
 * their counts is the same at every moment, and each tag may be judged at a moment of its own. An
 * event that records a difference adds or removes copies too, and so stays right beside
 * transactions that its snapshot did not see. Nothing here locks a row of the application.
 *
 * A small table with a small log takes one statement. Any other goes through these phases:
 *
 *     play     plays the log back into tallies (playing.ts)
 *     read     counts the rows of the table into them, page by page
 *     follow   plays the events that have come meanwhile, and marks their tags as _touched_
 *     judge    takes the differences from the tallies, and removes those
 *
 * Rows move only by a write, or by a rewrite of the table, after which the work begins anew. So the
 * count of an untouched tag is exact. A touched one is looked up by its key. Without a usable key
 * it waits for another pass. Every third pass reads the table in one statement, for the tags that
 * never rest.
 */
import { CAUSES, CAUSES_TABLE } from "./causes.js";
import { BOOKMARK_TABLE, CHECKING } from "./checking.js";
import { PLAYING, PLAYING_TABLES } from "./playing.js";
import { adoptSql, COMPARING_CALLS } from "./rights.js";
import { STEP_MAX, STEPPING, STEPWISE } from "./stepping.js";

export const COMPARING_TABLES = [PLAYING_TABLES, CAUSES_TABLE, BOOKMARK_TABLE].join("\n");
export const COMPARING_RIGHTS = adoptSql({
  tables: ["playbacks", "tallies", "causes", "bookmark"],
  functions: COMPARING_CALLS,
  types: ["played"],
});

/** A cast turns the JSON of these types back into the value, and runs no code of a user. */
const KEY_TYPES = "bool,int2,int4,int8,numeric,text,varchar,bpchar,uuid,bytea,date,time,timestamp,timestamptz,inet";

/** It stands inside a literal. */
const DIFFERS = "how <> ''uncompared''";

export const COMPARING = `${[STEPPING, PLAYING, CAUSES, CHECKING].join("\n")}

  create function sealane_audit.rows_sql(s jsonb, source text) returns text language sql stable as $$
    select format('select %s as tag, bounded(vals) as vals, person, part, address from (
        select %s as vals, %s as person, r.tableoid as part, r.ctid as address from %s offset 0) as own where may_go_on()',
      tag_sql(s, 'vals'), row_sql(s, 'r'), person_sql(s, 'r'), source)
  $$;
  create function sealane_audit.table_sql(s jsonb) returns text language sql stable as $$
    select format('%s %s as r', case relkind when 'r' then 'only' end, oid::regclass) from pg_class where oid = (s->>'oid')::oid
  $$;
  -- Joins the state of the event "l.id", in today's columns.
  create function sealane_audit.state_sql(s jsonb) returns text language sql stable as $$
    select format('left join lateral (
        select case when e.after is not null then array[%s]::text[] end as was, e.persons[1] as was_of, e.depth < 4 as is_erased
        from event_with(l.id) as e where l.id is not null and may_go_on() limit 1) as state on true',
      string_agg(case when name is null then 'null'
        else format('case when cardinality(e.after) < %1$s then %2$L else e.after[%1$s] end', n, fill) end, ', ' order by n))
    from generate_series(1, (s->>'top')::int) as n left join logged_in(s) on slot = n
  $$;
  -- A new or dropped column can move a row across the size from which it has digests.
  create function sealane_audit.is_other_row(was text[], vals text[]) returns boolean language plpgsql as $$
  begin
    return was is null or exists (select from unnest(was, vals) as pair (a, b) where a is distinct from b and case
      when length(a) > 1000 then digest_of(a) = b when length(b) > 1000 then digest_of(b) = a end is not true);
  end $$;

  -- The values of an erased row are unknown. Without a key, its tag still covers them.
  create function sealane_audit.unequal_sql(s jsonb, logged text, actual text) returns text language sql stable as $$
    select format($sql$
      select tag, coalesce(actual.n, 0) - coalesce(logged.n, 0) as copies, coalesce(logged.rank, 0) as rank,
        case when logged.n > 0 then was end as was, vals, array[person, case when logged.n > 0 then was_of end] as named,
        case when actual.n is null then 'removed' when coalesce(logged.n, 0) < actual.n then 'added'
          when is_erased and logged.n = actual.n then 'uncompared' else 'changed' end as how
      from (select tag, n, rank, state.* from (%s) as l %s) as logged full join (%s) as actual using (tag)
      where may_go_on() and (coalesce(actual.n, 0) <> coalesce(logged.n, 0)
        or (actual.n > 0 and case when is_erased then %L else was is distinct from vals and is_other_row(was, vals) end)) $sql$,
      logged, state_sql(s), actual, key_in(s) <> '{}')
  $$;
  create function sealane_audit.counted_sql(own text) returns text language sql immutable as $$
    select format('select distinct on (tag) tag, vals, person, count(*) over (partition by tag) as n from (%s) as own order by tag', own)
  $$;
  -- One statement reads the table and the log, so both are of the same moment.
  create function sealane_audit.differences_sql(t tables) returns text language sql stable as $$
    select unequal_sql(t.settings,
      logged_sql(t, format('(select * from played_by_id(''{(%s,)}'', null) where may_go_on() offset 0) as e', t.floor)),
      counted_sql(rows_sql(t.settings, table_sql(t.settings))))
  $$;

  -- Each of these two ends a "with" that has the differences as "d". It selects their count,
  -- a list, and the count of the rows whose values it could not compare.
  create function sealane_audit.listing_sql(s jsonb, most int) returns text language sql stable as $$
    select format('select (select count(*) from d where ${DIFFERS}), (select jsonb_agg(one) from (
        select how, %2$L as layout, array(select case when %1$L::int[] = ''{}'' then left(one, 200) when n = any(%1$L::int[]) then one end
          from unnest(coalesce(vals, was)) with ordinality as v (one, n)) as vals from d where ${DIFFERS} and may_go_on() limit %3$s) as one),
        (select count(*) from d where not ${DIFFERS})',
      key_in(s), layout_of(s), most)
  $$;
  create function sealane_audit.adding_sql(t tables) returns text language sql stable as $$
    select format(', added as (
        insert into events (table_id, table_name, layout, kind, what, who, login, role, to_tag, copies, rank, before, after, persons, is_erasable, bytes)
        select %s, %L, %L, %L, %L, %L, %L, %L, tag, copies, rank, was, vals, nullif(named, array[null, null]), named <> array[null, null],
          coalesce(pg_column_size(was), 0) + coalesce(pg_column_size(vals), 0) from d where ${DIFFERS} and may_go_on() returning 1
      ) select count(*), null::jsonb, null::bigint from added',
      t.id, t.settings->>'table', layout_of(t.settings), t.settings->>'kind', case t.settled when 0 then 'baseline' else 'found' end,
      who, login, role) from author_of(t)
  $$;

  create function sealane_audit.read_on(t tables, inout p playbacks) language plpgsql as $$
  begin
    p.pages := coalesce(p.pages, pages_of(p.parts[1]));
    if p.page < p.pages then
      execute format('insert into tallies as own (playback, tag, seen, part, address, is_changed)
          select * from (
            select distinct on (r.tag) $1, r.tag, count(*) over (partition by r.tag), r.part, r.address, is_changed from (
              select r.tag, r.part, r.address, was is distinct from vals as is_changed
              from (%s) as r left join lateral (select id, true as is_open from tallies where playback = $1 and tag = r.tag limit 1) as l on true %s
              where $2 or is_open offset 0
            ) as r order by r.tag offset 0
          ) as counted where may_go_on()
          on conflict (playback, tag) do update
          set seen = own.seen + excluded.seen, part = excluded.part, address = excluded.address, is_changed = excluded.is_changed',
          rows_sql(t.settings, pages_sql(p.parts[1], p.page)), state_sql(t.settings))
        using p.id, takes_tags(p);
    end if;
    p.page := p.page + step_pages();
    if p.page >= p.pages then p.parts := p.parts[2:]; p.page := 0; p.pages := null; end if;
    if p.parts = '{}' then p.phase := 'follow'; end if;
  end $$;

  -- Finds a row by the values in "l.key". It is null if the table has no such key.
  create function sealane_audit.lookup_sql(s jsonb) returns text language sql stable as $$
    select string_agg(format('r.%I = (l.key[%s]::json #>> ''{}'')::%s', name, slot, format_type(builtin(type), -1)), ' and ')
    from logged_in(s) where slot = any(key_in(s))
    having bool_and((builtin(type) = any('{${KEY_TYPES}}'::regtype[])) is true and (select typcategory <> 'A' from pg_type where oid = type))
  $$;

  -- Judges the tallies up to "last_tag". One statement reads their rows and the unread events.
  create function sealane_audit.judge(
    t tables, p playbacks, last_tag bytea, is_at_once boolean, ending text, out total bigint, out listed jsonb, out uncompared bigint
  ) language plpgsql as $$
  declare
    s jsonb := t.settings; lookup text := lookup_sql(s); suspects tallies[]; actual text;
  begin
    with gone as (delete from tallies as own where playback = p.id and tag > p.tag and tag <= last_tag returning own)
      select array_agg(own) into suspects from gone where (own).touch is not null or (own).seen <> (own).n or (own).is_changed;
    total := 0;
    if suspects is null then return; end if;
    if is_at_once then
      actual := counted_sql(format('select * from (%s) as r where (tag in (select tag from known)) is true', rows_sql(s, table_sql(s))));
    else
      actual := concat_ws(' union all ',
        format('select l.tag, vals, person, 1::bigint as n from (select * from known where key is not null offset 0) as l,
            lateral (%s) as r where r.tag = l.tag', rows_sql(s, table_sql(s) || ' where ' || coalesce(lookup, 'false'))),
        (select string_agg(format('select l.tag, vals, person, seen from unnest($1) as l, lateral (%s) as r
            where l.part = %s and l.tag not in (select tag from known where touch is not null)',
            rows_sql(s, format('only %s as r where r.ctid = l.address', part::regclass)), part), ' union all ')
          from (select distinct part from unnest(suspects) where part is not null and touch is null) as parts));
    end if;
    execute format('with known as (
          select l.*, key, $4 or touch is null or key is not null as is_decided from (%s) as l left join lateral (
            select key from events, lateral (values (after), (before)) as side (key)
            where $5 and id = l.touch and may_go_on() and %s = l.tag limit 1) as keyed on true
        ), deferred as (
          insert into tallies (playback, tag, n, rank, id) select playback, tag, n, rank, id from unnest($1)
          where tag not in (select tag from known where is_decided)
        ), d as (%s) %s',
        summed_sql(format('select tag, n, rank, id, number, touch from unnest($1) union all
            select * from (%s) as late where (tag in (select tag from unnest($1))) is true',
          moves_sql('select * from played_by_id($2, null) where case when may_go_on() then table_id = $3 end'))),
        tag_sql(s, 'key'), unequal_sql(s, 'select * from known where is_decided', actual), ending)
      into total, listed, uncompared using suspects, p.unread, t.id, is_at_once, lookup is not null;
  end $$;

  -- One step of a comparison. Its outcome is "more", "again" before another pass, "done", or what
  -- hold_still says. "total" counts the differences since "began", and "uncompared" only this step.
  create function sealane_audit.compare_on(
    t tables, wanted text, ending text, out outcome text, out total bigint, out listed jsonb, out began timestamptz, out uncompared bigint
  ) language plpgsql as $$
  declare
    rel oid := relation_of(t); p playbacks; next record; last_tag bytea;
    its_basis text := concat_ws(' ', t.revision, t.settled, (select count(*) from causes where table_id = t.id));
    -- A foreign partition has no pages.
    is_foreign boolean := exists (select from parts_of(rel) where kind = 'f');
  begin
    select * into p from playbacks where table_id = t.id and purpose = wanted and place = place() for update;
    if is_foreign or (p.id is null and (select max(id) from events) - t.floor <= step_events()) then
      outcome := hold_still(t);
      if outcome is not null then return; end if;
      if is_foreign or (select coalesce(sum(pages_of(part)), 0) from parts_of(rel)) <= step_pages() then
        began := clock_timestamp();
        execute format('with d as (%s) %s', differences_sql(t), ending) into total, listed, uncompared;
        outcome := 'done';
      else
        p := begin_playback(t.id, wanted, t.floor, its_basis);
        outcome := 'more'; total := 0; began := p.began_at;
      end if;
      return;
    end if;
    if p.id is null or (p.basis <> its_basis and p.phase <> 'play') then
      p := begin_playback(t.id, wanted, greatest(t.floor, p.floor), its_basis);
    end if;
    p.basis := its_basis;

    <<step>> begin
      if p.phase <> 'read' then
        next := play_on(p);
        p := next.p;
        exit step when next.is_behind;
      end if;
      outcome := hold_still(t);
      exit step when outcome is not null;
      if p.phase in ('play', 'again') then
        p.phase := 'read';
        p.parts := array(select part from parts_of(rel) where kind = 'r');
      end if;
      if p.phase = 'read' then p := read_on(t, p); exit step; end if;
      p.phase := 'judge';
      last_tag := step_end(p);
      if last_tag is not null then
        select * into total, listed, uncompared from judge(t, p, last_tag, (p.pass % 3 = 0 and step_tags() = ${STEP_MAX})
          or (select coalesce(sum(pages_of(part)), 0) from parts_of(rel)) <= step_pages(), ending);
        p.found := p.found + total;
        p.has_rest := p.has_rest or exists (select from tallies where playback = p.id and tag > p.tag and tag <= last_tag);
        p.tag := last_tag;
      elsif p.has_rest then
        outcome := 'again'; p.phase := 'again'; p.pass := p.pass + 1; p.tag := ''; p.has_rest := false;
      else
        outcome := 'done';
        delete from playbacks where id = p.id;
      end if;
    end step;
    perform keep_playback(p);
    outcome := coalesce(outcome, 'more'); total := p.found; began := p.began_at;
  end $$;

  -- One step of a check.
  create function sealane_audit.differences_step(
    which int, wanted text, most int, out outcome text, out total bigint, out listed jsonb, out began timestamptz, out uncompared bigint
  ) language plpgsql ${STEPWISE} as $$
  declare
    t tables;
  begin
    if wanted is null or wanted = 'settle' then raise invalid_parameter_value; end if;
    if not pg_try_advisory_xact_lock(hashtext('sealane_audit ' || wanted), which) then outcome := 'busy'; return; end if;
    select * into t from tables where id = which;
    if t.ended is not null then outcome := 'unreadable'; return; end if;
    if t.settled < t.revision and not t.has_gap then outcome := 'unsettled'; return; end if;
    select * into outcome, total, listed, began, uncompared from compare_on(t, wanted, listing_sql(t.settings, most));
    if outcome = 'done' then update playbacks set purpose = null, tag = '' where table_id = which and purpose = 'round'; end if;
  exception when lock_not_available then outcome := 'busy'; total := null; listed := null; began := null; uncompared := null;
  end $$;

  -- Only the running programs of release 0.4.0 call this.
  create function sealane_audit.differences(which int, most int) returns table (how text, vals text[], layout text, total bigint)
  language plpgsql ${STEPWISE} as $$
  declare
    t tables := (select own from tables as own where id = which); listed jsonb;
  begin
    how := hold_still(t);
    if how is not null then return next; return; end if;
    execute format('with d as (%s) %s', differences_sql(t), listing_sql(t.settings, most)) into total, listed;
    return query select one.*, total from jsonb_to_recordset(listed) as one (how text, vals text[], layout text);
  exception when lock_not_available then how := 'busy'; return next;
  end $$;

  -- One step towards a log that has every row. A baseline first copies the table page by page, and
  -- skips the rows that are younger than its trigger. A comparison makes it exact. After a gap,
  -- that waits until somebody has seen the differences.
  create function sealane_audit.settle(which int) returns text language plpgsql ${STEPWISE} as $$
  declare
    t tables; why text; part regclass; added bigint; known uuid[]; is_last boolean;
  begin
    if not pg_try_advisory_xact_lock(hashtext('sealane_audit'), which) then return 'busy'; end if;
    select * into t from tables where id = which and ended is null and settled < revision and (settled = 0 or not has_gap);
    if not found then return 'done'; end if;
    perform pg_current_xact_id();
    if t.parts <> '{}' then
      why := hold_still(t);
      if why is not null then return why; end if;
      part := (select p.part from parts_of(relation_of(t)) as p where p.part = t.parts[1]);
      is_last := t.page >= pages_of(part);
      if not is_last then
        execute format('with d as (select tag, 1 as copies, 0 as rank, null::text[] as was, vals, array[person, null] as named,
            ''added'' as how from (%s) as r) %s',
          rows_sql(t.settings, format('%s and age(r.xmin) >= age(%L::xid)', pages_sql(part, t.page), t.since_xid)), adding_sql(t));
      end if;
      perform from tables where id = which for update nowait;
      update tables set parts = case when is_last then parts[2:] else parts end,
        page = case when is_last then 0 else page + step_pages() end where id = which;
      return 'more';
    end if;
    known := array(select id from causes where table_id = which);
    select outcome, total into why, added from compare_on(t, 'settle', adding_sql(t));
    if why <> 'done' then return why; end if;
    perform from tables where id = which for update nowait;
    update tables set settled = revision where id = which and revision = t.revision;
    if not found then return 'more'; end if;
    delete from causes where table_id = which and id = any(known);
    perform announce('settled', jsonb_build_object('found', added), which, t.settings->>'table');
    return 'done';
  exception when lock_not_available then return 'busy';
  end $$;`;
