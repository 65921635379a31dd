/** Bounds the work of one statement, and makes it yield its locks to anyone who waits. */
import { PRINTING, SHORT_WAITS } from "./settings.js";

/** The size of a step is the number of tags that it judges. The caller may ask for less. */
export const STEP_MAX = 2_000;
export const STEP_SETTING = "sealane_audit.step";
const EVENTS_PER_TAG = 5;
/** A full step reads 400 kB of a table. */
const TAGS_PER_PAGE = 40;
const LOOK_EVERY_MS = 20;

/** Statistics may be missing or outdated, so the planner must take an index where there is one. */
export const STEPWISE = `security definer ${PRINTING} ${SHORT_WAITS} set row_security = off set jit = off
  set enable_seqscan = off set enable_bitmapscan = off set max_parallel_workers_per_gather = 0`;

export const STEPPING = `
  create function sealane_audit.step_tags() returns int language sql stable as $$
    select greatest(1, least(${STEP_MAX}, nullif(current_setting('${STEP_SETTING}', true), '')::int))
  $$;
  create function sealane_audit.step_events() returns int language sql stable as $$ select step_tags() * ${EVENTS_PER_TAG} $$;
  create function sealane_audit.step_pages() returns int language sql stable as $$ select greatest(1, step_tags() / ${TAGS_PER_PAGE}) $$;

  create function sealane_audit.pages_of(part oid) returns bigint language sql as $$
    select coalesce(pg_relation_size(part), 0) / current_setting('block_size')::int
  $$;
  create function sealane_audit.pages_sql(part regclass, page bigint) returns text language sql stable as $$
    select format('only %s as r where r.ctid >= ''(%s,0)'' and r.ctid < ''(%s,0)''', part, page, page + step_pages())
  $$;

  create function sealane_audit.is_awaited() returns boolean language sql as $$
    select exists (select from pg_locks where case when not granted then pg_backend_pid() = any(pg_blocking_pids(pid)) end)
  $$;
  -- The block that catches this error loses its locks.
  create function sealane_audit.give_way() returns boolean language plpgsql as $$
  begin
    if is_awaited() then raise lock_not_available; end if;
    perform set_config('sealane_audit.look_at', (date_part('epoch', clock_timestamp()) + ${LOOK_EVERY_MS / 1000})::text, true);
    return true;
  end $$;
  -- A condition for each row, because a few pages can stand for gigabytes of large values.
  create function sealane_audit.may_go_on() returns boolean language sql as $$
    select case when date_part('epoch', clock_timestamp()) < nullif(current_setting('sealane_audit.look_at', true), '')::float8
      then true else give_way() end
  $$;

  -- Keeps migrations out until the transaction ends. Returns why the table cannot be read now.
  create function sealane_audit.hold_still(t tables) returns text language plpgsql as $$
  declare
    rel oid := relation_of(t);
  begin
    if rel is null then return 'stale'; end if;
    execute format('lock table %s in access share mode nowait', rel::regclass);
    if row_security_active(rel) then return 'unreadable'; end if;
    if inspect(rel, t.id) is distinct from t.seen then return 'stale'; end if;
    perform give_way();
    return null;
  exception
    when lock_not_available then return 'busy';
    when undefined_table or syntax_error then return 'stale'; -- It has just been renamed or dropped.
  end $$;`;
