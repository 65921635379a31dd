/**
 * The schema `sealane_audit`. Each step is one statement, so it is atomic with a pool too.
 *
 * A trigger notes an event in the transaction that makes the change. The event gets its number only
 * after that has committed. So transactions may commit in any order, and no number is ever skipped.
 */
import { BATCH_EVENTS_MAX, EVENT_ERASED_MAX } from "./limits.js";

/** The version of the tables. A change of them needs a new one, and a migration. */
export const SCHEMA_VERSION = 1;

export const INSTALL = `do $install$ begin
  perform pg_advisory_xact_lock(hashtext('sealane_audit'));
  -- Not to_regclass: its cache does not hear what another session did while this one waited.
  if exists (select from pg_tables where schemaname = 'sealane_audit' and tablename = 'state') then return; end if;
  create schema if not exists sealane_audit;

  create table sealane_audit.state (version int not null, numbered bigint not null);
  insert into sealane_audit.state values (${SCHEMA_VERSION}, 0);

  create table sealane_audit.events (
    id bigint generated always as identity primary key,
    number bigint, -- its place in the ledger's log. A forged row must not block it, so it is not unique
    digest bytea not null, -- SHA-256 of the salt and the event
    salt bytea, event text, persons text[], -- null once it is erased
    erased bigint[] -- the ids of the events that this one has erased
  );
  create index on sealane_audit.events (number, id);
  create index on sealane_audit.events using gin (persons) where persons is not null;

  create function sealane_audit.note(who text, what text, more json, persons text[], erased bigint[] default null)
  returns void language plpgsql set search_path = pg_catalog, pg_temp as $$
  declare
    salt bytea := uuid_send(gen_random_uuid()) || uuid_send(gen_random_uuid());
    head text := json_build_object(
      'at', to_char(clock_timestamp() at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"'),
      'who', coalesce(who, nullif(current_setting('audit.who', true), ''), session_user::text),
      'what', what);
    event text := case when more::text = '{}' then head else left(head, -1) || ', ' || substr(more::text, 2) end;
  begin
    insert into sealane_audit.events (digest, salt, event, persons, erased)
    values (sha256(salt || convert_to(event, 'UTF8')), salt, event, nullif(array_remove(persons, null), '{}'), erased);
  end $$;

  -- Its arguments are the person's column or '', and the columns to leave out. It runs with the
  -- rights of its owner, so those who write to a table need none to the log.
  create function sealane_audit.note_change() returns trigger language plpgsql security definer
  set search_path = pg_catalog, pg_temp as $$
  declare
    name text := format('%I.%I', tg_table_schema, tg_table_name);
    before json; after json; was text; becomes text;
  begin
    if tg_op = 'TRUNCATE' then
      perform sealane_audit.note(null, 'truncate', json_build_object('table', name), null);
      return null;
    end if;
    if tg_op <> 'INSERT' then before := to_json(old); end if;
    if tg_op <> 'DELETE' then after := to_json(new); end if;
    if tg_argv[0] <> '' then
      execute format('select ($1).%1$I::text, ($2).%1$I::text', tg_argv[0]) into was, becomes using old, new;
    end if;
    if tg_nargs > 1 then
      before := before::jsonb - tg_argv[1:];
      after := after::jsonb - tg_argv[1:];
    end if;
    perform sealane_audit.note(null, lower(tg_op),
      json_build_object('table', name, 'before', before, 'after', after), array[was, nullif(becomes, was)]);
    return null;
  end $$;

  -- The parts of a table that lack a working trigger. Each partition can be truncated alone.
  create function sealane_audit.unwatched(watched regclass) returns setof regclass language sql as $$
    select part from (select watched union select relid from pg_catalog.pg_partition_tree(watched)) as parts (part)
    where 2 > (select count(*) from pg_catalog.pg_trigger
               where tgrelid = part and tgfoid = 'sealane_audit.note_change'::regproc and tgenabled = 'A')
  $$;

  -- A new trigger locks its table. So this changes nothing if the triggers are right.
  create function sealane_audit.watch(watched regclass, person text, omitted text[]) returns void
  language plpgsql set lock_timeout = '10s' as $$
  declare
    args text[] := array[coalesce(person, '')] || omitted;
    stored bytea := (select string_agg(convert_to(arg, getdatabaseencoding()) || '\\x00'::bytea, ''::bytea) from unnest(args) as arg);
    name text; part regclass;
  begin
    foreach name in array array_remove(args, '') loop
      perform from pg_attribute where attrelid = watched and attname = name and attnum > 0;
      if not found then raise exception 'the table % has no column "%"', watched, name; end if;
    end loop;
    if (select relnamespace = 'sealane_audit'::regnamespace from pg_class where oid = watched) then
      raise exception 'the audit log cannot watch itself';
    end if;
    if not exists (select from sealane_audit.unwatched(watched))
       and exists (select from pg_trigger where tgrelid = watched and tgname = 'sealane_audit' and tgargs = stored)
    then return; end if;
    perform pg_advisory_xact_lock(hashtext('sealane_audit'));
    execute format('create or replace trigger sealane_audit after insert or update or delete on %s
                    for each row execute function sealane_audit.note_change(%s)',
                   watched, (select string_agg(quote_literal(arg), ', ') from unnest(args) as arg));
    for part in select watched union select relid from pg_partition_tree(watched) loop
      execute format('create or replace trigger sealane_audit_truncate after truncate on %s
                      for each statement execute function sealane_audit.note_change()', part);
      -- Otherwise a session could switch them off with session_replication_role.
      execute format('alter table %s enable always trigger sealane_audit, enable always trigger sealane_audit_truncate', part);
    end loop;
    perform sealane_audit.note(null, 'watch', json_build_object('table', watched::text, 'omitted', omitted), null);
  end $$;

  -- The events after the ledger's last one. Their numbers are durable before anybody sends them, so
  -- every relay sends the same. An event that somebody has deleted has no digest. The statistics of
  -- this table are often outdated, so the queries leave the planner only one index. A bitmap scan
  -- of it would read all waiting events for each batch.
  create function sealane_audit.take(recorded bigint) returns table (digest text, erased text)
  language plpgsql set search_path = pg_catalog, pg_temp set enable_seqscan = off set enable_bitmapscan = off
  set jit = off as $$
  declare
    last bigint := (select numbered from sealane_audit.state);
    ids bigint[];
  begin
    if last <= recorded and exists (select from sealane_audit.events where number is null) then
      perform set_config('synchronous_commit', 'on', true);
      select greatest(numbered, recorded) into last from sealane_audit.state for update;
      if last = recorded then
        ids := array(select id from sealane_audit.events where number is null order by number, id limit ${BATCH_EVENTS_MAX});
        update sealane_audit.events set number = last + array_position(ids, id) where id = any(ids);
        last := last + cardinality(ids);
        update sealane_audit.state set numbered = last;
      end if;
    end if;
    last := least(last, recorded + ${BATCH_EVENTS_MAX});
    return query select encode(e.digest, 'base64'),
        (select json_agg(number order by number)::text from sealane_audit.events
         where e.erased is not null and id = any(e.erased[:${EVENT_ERASED_MAX}]) and number + 0 between 1 and place)
      from generate_series(recorded + 1, last) as place
      left join (select distinct on (number) own.number, own.digest, own.erased from sealane_audit.events as own
                 where number between recorded + 1 and last and octet_length(own.digest) = 32
                 order by number, id desc) as e on e.number = place
      order by place;
  end $$;

  create function sealane_audit.erase(person text, who text, more json) returns bigint
  language plpgsql set search_path = pg_catalog, pg_temp as $$
  declare
    ids bigint[]; total bigint := 0;
  begin
    loop
      with gone as (
        update sealane_audit.events set salt = null, event = null, persons = null where id in
          (select id from sealane_audit.events where persons @> array[person] limit ${EVENT_ERASED_MAX} for update)
        returning id
      ) select array_agg(id) into ids from gone;
      exit when ids is null;
      total := total + cardinality(ids);
      perform sealane_audit.note(who, 'erase', json_build_object('events', cardinality(ids), 'data', more), null, ids);
    end loop;
    return total;
  end $$;

  revoke all on all functions in schema sealane_audit from public;
end $install$`;
