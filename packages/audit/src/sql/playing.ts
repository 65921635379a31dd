/**
 * Plays the log of a table back (docs/spec/audit-log.md §3), at once or in steps.
 *
 * A _playback_ keeps its progress between statements, with one _tally_ for each tag. Both tables
 * are unlogged, and hold no value of a row. After a crash they are empty, and the work begins anew.
 */
import { BLOCK_IDS } from "./packing.js";
import { STEPWISE } from "./stepping.js";

export const PLAYING_TABLES = `
  create type sealane_audit.played as (
    id bigint, number bigint, table_id int, what text, from_tag bytea, to_tag bytea, copies int, rank bigint
  );
  create unlogged table sealane_audit.playbacks (
    id uuid primary key default gen_random_uuid(),
    table_id int not null,
    purpose text, -- "settle", "round", or the name of one call. With null, it waits for the sweep
    place text not null, basis text, -- it is void once one of these has changed
    began_at timestamptz not null default clock_timestamp(), used_at timestamptz not null default clock_timestamp(),
    floor bigint not null, unread int8multirange not null, -- ids of events
    phase text not null default 'play', pass int not null default 1,
    parts oid[], page bigint not null default 0, pages bigint, -- what it has yet to read of the table
    number bigint not null default 0, tag bytea not null default '', -- the last ones that it has handled
    found bigint not null default 0, has_rest boolean not null default false, -- for another pass
    unique (table_id, purpose)
  );
  create unlogged table sealane_audit.tallies (
    playback uuid, tag bytea,
    n bigint not null default 0, rank bigint, id bigint, number bigint, -- its rows in the log, and their event
    seen bigint not null default 0, part oid, address tid, -- its rows in the table, and one of them
    is_changed boolean not null default false,
    touch bigint, -- an event that came while the table was being read
    primary key (playback, tag)
  );`;

const IS_LATER = "(excluded.rank, excluded.id) > (own.rank, own.id) or own.id is null";
const IS_CLEARING = "what = 'truncate' and copies = 0";

export const PLAYING = `
  -- The first "most" events with these ids are among those that it returns.
  create function sealane_audit.played_by_id(ids int8multirange, most bigint) returns setof played language sql stable as $$
    (select e.* from unnest(ids) as span, lateral (
      select id, null::bigint, table_id, what, from_tag, to_tag, copies, rank from events
      where id >= lower(span) and id < coalesce(upper(span), 9223372036854775807) order by id limit most) as e limit most)
    union all (select e.* from unnest(ids) as span, lateral (
      select id, null::bigint, table_id, what, from_tag, to_tag, copies, rank from packed_among(span) offset 0) as e limit most)
  $$;
  -- Where the index has no part, it also returns the events of other tables.
  create function sealane_audit.played_by_number(which int, low bigint, high bigint) returns setof played language sql stable as $$
    with proposed as materialized (
      select * from in_lists(jsonb_build_object(which, null), false, '{(,)}', low, high) union all
      select own.* from unnest(unindexed('{}', low, high)) as span, numbered(lower(span), upper(span) - 1) as own
    ) select e.* from proposed as n, lateral (
      select id, n.number, table_id, what, from_tag, to_tag, copies, rank from events where id = n.id limit 1) as e
    union all select id, numbers[array_position(ids, id)], table_id, what, from_tag, to_tag, copies, rank from (
      select id & -${BLOCK_IDS} as block, range_agg(int8range(id, id + 1)) as spans, array_agg(id) as ids, array_agg(number) as numbers
      from proposed where id < (select max(base) + ${BLOCK_IDS} from packs) group by 1
    ) as blocks, packed_in(block, spans)
  $$;

  -- What each event does to each of its tags.
  create function sealane_audit.moves_sql(source text) returns text language sql immutable as $$
    select format('select move.*, e.id as touch from (%s) as e, lateral (
        values (from_tag, -1, null, null, null), (to_tag, coalesce(copies, 1), coalesce(e.rank, e.id), e.id, e.number)
      ) as move (tag, n, rank, id, number) where tag is not null', source)
  $$;
  -- For each tag: how many rows have it, and the event with its last state.
  create function sealane_audit.summed_sql(moves text) returns text language sql immutable as $$
    select format('select distinct on (tag) tag, (sum(n) over same)::bigint as n, rank, id, number, max(touch) over same as touch
      from (%s) as moves
      window same as (partition by tag order by rank desc nulls last, id desc rows between unbounded preceding and unbounded following)
      order by tag, rank desc nulls last, id desc', moves)
  $$;
  create function sealane_audit.logged_sql(t tables, source text) returns text language sql stable as $$
    select summed_sql(moves_sql(format($sql$
      with own as (select * from %s where table_id = %s and id > %s)
      select * from own where id > (select coalesce(max(id), 0) from own where ${IS_CLEARING}) $sql$, source, t.id, t.floor)))
  $$;

  -- The numbers of the events that hold the rows of a table, after the event "last".
  create function sealane_audit.versions(which int, last bigint) returns setof bigint language plpgsql stable
  set enable_seqscan = off set jit = off as $$
  begin
    return query execute format('select number from (%s) as logged where n > 0',
      (select logged_sql(t, 'played_by_number($2, 1, $1)') from tables as t where id = which)) using last, which;
  end $$;

  create function sealane_audit.begin_playback(which int, wanted text, low bigint, its_basis text) returns playbacks language sql as $$
    update playbacks set purpose = null, tag = '' where table_id = which and purpose = wanted;
    insert into playbacks (table_id, purpose, place, basis, floor, unread)
      values (which, wanted, place(), its_basis, low, int8multirange(int8range(low + 1, null))) returning *;
  $$;
  create function sealane_audit.keep_playback(p playbacks) returns void language sql as $$
    update playbacks set (basis, used_at, unread, phase, pass, parts, page, pages, number, tag, found, has_rest)
      = (p.basis, clock_timestamp(), p.unread, p.phase, p.pass, p.parts, p.page, p.pages, p.number, p.tag, p.found, p.has_rest)
    where id = p.id
  $$;

  -- After one whole pass, a tag without a tally is known to agree.
  create function sealane_audit.takes_tags(p playbacks) returns boolean language sql immutable as $$
    select p.pass = 1 and p.phase <> 'judge'
  $$;

  -- Adds events of its table to the tallies. After a truncate, a new playback takes its place.
  create function sealane_audit.add_to_tallies(inout p playbacks, own played[]) language plpgsql as $$
  declare
    cleared bigint := (select max(id) from unnest(own) where ${IS_CLEARING});
  begin
    if cleared > p.floor then p := begin_playback(p.table_id, p.purpose, cleared, p.basis); end if;
    execute format('insert into tallies as own (playback, tag, n, rank, id, number, touch)
        select $1, tag, n, rank, id, number, case when $4 then touch end from (%s) as l
        where $5 or (select true from tallies where playback = $1 and tag = l.tag)
        on conflict (playback, tag) do update set n = own.n + excluded.n, touch = excluded.touch,
          ${["rank", "id", "number"].map((name) => `${name} = case when ${IS_LATER} then excluded.${name} else own.${name} end`).join(", ")}',
        summed_sql(moves_sql('select * from unnest($2) where id > $3')))
      using p.id, own, p.floor, p.phase <> 'play', takes_tags(p);
  end $$;

  -- Plays the next events, with or without a number. An id that it has not seen stays unread for
  -- as long as a transaction could still fill it (numbering.ts).
  create function sealane_audit.play_on(inout p playbacks, out is_behind boolean) language plpgsql as $$
  declare
    own played[]; ids int8multirange; fillable int8multirange; rest int8multirange := p.unread;
  begin
    select array_agg(e::played) filter (where table_id = p.table_id), range_agg(int8range(id, id + 1)), count(*) = step_events(), unnumbered_ids()
      into own, ids, is_behind, fillable from (select * from played_by_id(rest, step_events()) order by id limit step_events()) as e;
    if is_behind then fillable := fillable + int8multirange(int8range(upper(ids), null)); end if;
    if own is not null then p := add_to_tallies(p, own); end if;
    p.unread := rest * fillable - coalesce(ids, '{}');
  end $$;

  -- The last tag of the next step, or null at the end.
  create function sealane_audit.step_end(p playbacks) returns bytea language sql stable as $$
    select tag from (select tag from tallies where playback = p.id and tag > p.tag order by tag limit step_tags()) as next
    order by tag desc limit 1
  $$;

  -- Like versions, in steps. Each returns some of the numbers.
  create function sealane_audit.versions_step(which int, last bigint, wanted text, out outcome text, out numbers bigint[])
  language plpgsql ${STEPWISE} as $$
  declare
    p playbacks; high bigint; last_tag bytea;
  begin
    select * into p from playbacks where table_id = which and purpose = wanted for update;
    if not found then
      if last <= step_events() then outcome := 'done'; numbers := array(select versions(which, last)); return; end if;
      p := begin_playback(which, wanted, (select floor from tables where id = which), null);
    end if;
    outcome := 'more';
    if p.number < last then
      high := least(last, p.number + step_events());
      p := add_to_tallies(p, array(select e from played_by_number(which, p.number + 1, high) as e where table_id = which));
      p.number := high;
    else
      last_tag := step_end(p);
      if last_tag is null then outcome := 'done'; delete from playbacks where id = p.id; return; end if;
      with gone as (delete from tallies where playback = p.id and tag > p.tag and tag <= last_tag returning n, number)
        select array_agg(number) into numbers from gone where n > 0;
      p.tag := last_tag;
    end if;
    perform keep_playback(p);
  end $$;

  -- One step of removing the playbacks that nobody will continue.
  create function sealane_audit.sweep_step(out outcome text) language plpgsql ${STEPWISE} as $$
  declare
    p playbacks; last_tag bytea;
  begin
    select * into p from playbacks
      where purpose is null or place <> place() or case when purpose in ('settle', 'round')
        then (select ended is not null from tables where id = table_id) else used_at < now() - interval '1 hour' end
      limit 1 for update skip locked;
    outcome := case when found then 'more' else 'done' end;
    if not found then return; end if;
    if p.purpose is not null then p.tag := ''; end if;
    last_tag := step_end(p);
    if last_tag is null then delete from playbacks where id = p.id; return; end if;
    delete from tallies where playback = p.id and tag > p.tag and tag <= last_tag;
    update playbacks set purpose = null, tag = last_tag where id = p.id;
  end $$;`;
