/**
 * Lets an expiry continue the playback of the last one (playing.ts).
 *
 * A _summary_ has the tallies of a table after the event `last`, each in the form of an event that
 * adds its copies. It leaves out a tag without rows once its state has no content. Only `expire`
 * reads a summary, so no proof and no check depends on one. Without one, it plays all events.
 */
import { BY_INDEX } from "./settings.js";

export const SUMMARIES_TABLES = `
  create table sealane_audit.summaries (
    table_id int primary key, id uuid not null, floor bigint not null, last bigint not null,
    mark uuid not null -- that of the batch with "last". A restore that renumbers it gives it another
  );
  create table sealane_audit.summary_parts (summary uuid, n bigint, tallies played[] not null, primary key (summary, n));
  alter table summary_parts alter tallies set statistics 0;`;

/** A tally without a state loses against each event. */
const RANK_MIN = Number.MIN_SAFE_INTEGER;

export const SUMMARIES = `
  create function sealane_audit.mark_of(number bigint) returns uuid language sql stable as $$
    select mark from batches where last >= number order by last limit 1
  $$;
  create function sealane_audit.summary_of(which int) returns summaries language sql stable as $$
    select * from summaries where table_id = which and mark = mark_of(last) and floor >= (select floor from tables where id = which)
  $$;

  -- Like versions_step, but it first loads the summary. Meanwhile "basis" names that, and "page" its
  -- last loaded part.
  create function sealane_audit.kept_step(which int, last bigint, wanted text, out outcome text, out numbers bigint[])
  language plpgsql ${BY_INDEX} as $$
  declare
    p playbacks; s summaries := summary_of(which); part summary_parts;
  begin
    select * into p from playbacks where table_id = which and purpose = wanted for update;
    if not found and s.last <= last then
      p := begin_playback(which, wanted, s.floor, s.id::text);
      p.number := s.last;
    end if;
    if p.basis is null then select * into outcome, numbers from versions_step(which, last, wanted); return; end if;
    outcome := 'more';
    select * into part from summary_parts where summary = p.basis::uuid and n > p.page order by n limit 1;
    if not exists (select from summaries where table_id = which and id = p.basis::uuid) then
      update playbacks set purpose = null where id = p.id; -- Another expiry has replaced it.
      return;
    end if;
    if part.n is null then p.basis := null; else p := add_to_tallies(p, part.tallies); p.page := part.n; end if;
    perform keep_playback(p);
  end $$;

  -- One step towards a new summary. It counts only once it has all its parts.
  create function sealane_audit.summary_step(which int, top bigint, wanted text, out outcome text)
  language plpgsql ${BY_INDEX} as $$
  declare
    p playbacks; last_tag bytea;
  begin
    select * into p from playbacks where table_id = which and purpose = wanted for update;
    outcome := 'done';
    if not found and (top <= step_events() or (summary_of(which)).last >= top) then return; end if;
    if not found or p.basis is not null or p.number < top then outcome := (kept_step(which, top, wanted)).outcome; return; end if;
    last_tag := step_end(p);
    if last_tag is null then
      insert into summaries select which, p.id, p.floor, top, mark from mark_of(top) as mark where mark is not null on conflict (table_id)
        do update set id = excluded.id, floor = excluded.floor, last = excluded.last, mark = excluded.mark;
      delete from playbacks where id = p.id;
      return;
    end if;
    with gone as (delete from tallies where playback = p.id and tag > p.tag and tag <= last_tag returning *)
    insert into summary_parts
      select p.id, p.found + 1, array_agg((coalesce(id, p.floor + 1), number, null, null, null, tag, n, coalesce(rank, ${RANK_MIN}))::played)
      from gone where n <> 0 or (select after is not null from events where id = gone.id) having count(*) > 0;
    outcome := 'more'; p.tag := last_tag; p.found := p.found + 1;
    perform keep_playback(p);
  end $$;

  -- One step of removing the parts that nobody will read.
  create function sealane_audit.drop_summaries_step(before timestamptz, out outcome text) language plpgsql ${BY_INDEX} as $$
  declare
    own record;
  begin
    delete from summaries where (select ended is not null and ended_at < before from tables where id = table_id);
    outcome := 'done';
    for own in select summary, n from summary_parts
      where summary <> all(array(select id from summaries union all select id from playbacks where purpose is not null))
      limit step_pages() for update skip locked
    loop
      delete from summary_parts where summary = own.summary and n = own.n;
      outcome := 'more';
    end loop;
  end $$;`;
