/**
 * Keeps the triggers in step with the tables, and records each time in which they were not.
 *
 * `inspect` describes a table. It has the `xmin` of each trigger's row in the catalog, so a trigger
 * that was switched off and on again still shows. The relay compares that with the last result. If
 * a superuser has installed the log, an event trigger also does so after each migration.
 */
import { OWN_PATH, PRINTING, SHORT_WAITS } from "./settings.js";

/** It follows the name of a table. */
export const VIRTUAL_PERSON = 'has a virtual column as its "person", which no trigger can read. Name a stored column';

export const MENDING = `
  -- A table and its partitions. Unlike pg_partition_tree, it waits for no lock.
  create function sealane_audit.parts_of(rel oid) returns table (part oid, kind "char", file oid) language sql stable as $$
    with recursive parts as (
      select oid, relkind, relfilenode from pg_class where oid = rel union all
      select c.oid, c.relkind, c.relfilenode from parts join pg_inherits on inhparent = parts.oid
      join pg_class as c on c.oid = inhrelid and c.relispartition
    ) table parts
  $$;
  create function sealane_audit.function_of(which int) returns oid language sql stable as $$
    select to_regprocedure(format('sealane_audit.note_%s()', which))
  $$;
  create function sealane_audit.table_named(name text) returns oid language sql stable as $$
    select c.oid from pg_class as c join pg_namespace as n on n.oid = relnamespace
    where nspname = (parse_ident(name))[1] and relname = (parse_ident(name))[2] and relkind in ('r', 'p')
  $$;
  create function sealane_audit.relation_of(t tables) returns oid language sql stable as $$
    select case when t.settings->>'place' = place() then (select oid from pg_class where oid = (t.settings->>'oid')::oid)
      -- A tool such as pg-osc copies the trigger to another table, so the name decides between the two.
      else coalesce((select tgrelid from pg_trigger where tgname = trigger_name(t.id) and tgparentid = 0
          order by tgrelid is distinct from table_named(t.settings->>'table'), tgrelid limit 1),
        table_named(t.settings->>'table')) end
  $$;

  -- Further triggers with the function of this table. One that fires twice, or before a write that
  -- it then prevents, would make events of changes that have not happened.
  create function sealane_audit.strays(rel oid, which int) returns table (part regclass, name text) language sql stable as $$
    select part, tgname from parts_of(rel) join pg_trigger on tgrelid = part
    where tgfoid = function_of(which) and tgparentid = 0
      and (tgname, tgtype) not in ((trigger_name(which), 29), (trigger_name(which) || '_truncate', 32))
  $$;

  -- The triggers that are missing, off or stray. "A" means that session_replication_role cannot stop
  -- them. Each partition can be truncated alone. Without its trigger, its new file shows that.
  create function sealane_audit.lacking(rel oid, which int) returns table (part regclass, name text, is_needed boolean)
  language sql stable as $$
    select part, trigger_name(which) || suffix, suffix = '' or part = rel
    from parts_of(rel), unnest(array['', '_truncate']) as suffix
    where (suffix = '' or kind <> 'f') and not exists (
      select from pg_trigger where tgrelid = part and tgname = trigger_name(which) || suffix and tgenabled = 'A'
        and tgfoid = function_of(which) and tgqual is null and tgattr = '' and tgtype = case suffix when '' then 29 else 32 end)
    union all select part, name, true from strays(rel, which)
  $$;

  create function sealane_audit.inspect(rel oid, which int) returns jsonb language sql stable as $$
    with recursive types (oid) as (
      select atttypid from pg_attribute where attrelid = rel and atttypid >= 16384 union
      select below from types join pg_type using (oid), lateral (
        values (typbasetype), (typelem) union all select atttypid from pg_attribute where attrelid = typrelid
      ) as parts (below) where below >= 16384
    ) select jsonb_build_object(
      'relation', concat_ws(' ', place(), rel),
      'owner', (select pg_get_userbyid(relowner) from pg_class where oid = rel),
      'function', (select xmin::text from pg_proc where oid = function_of(which)),
      'guard', (select xmin::text from pg_event_trigger where evtname = 'sealane_audit' and evtenabled = 'A'),
      'triggers', (select jsonb_object_agg(concat_ws(' ', part, tgname), concat_ws(' ', t.oid, t.xmin))
        from parts_of(rel) join pg_trigger as t on tgrelid = part
        where tgfoid = function_of(which) and (tgname = trigger_name(which) or part = rel)),
      'keys', array(select concat_ws(' ', c.oid, confrelid::regclass) from parts_of(rel)
        join pg_constraint as c on conrelid = part and contype in ('f', 'p', 'u') order by 1),
      'files', coalesce((select jsonb_object_agg(part, file) from parts_of(rel) where kind <> 'p'), '{}'),
      'shape', jsonb_build_array(rel::regclass::text,
        (select conkey from pg_constraint where conrelid = rel and contype = 'p'),
        array(select concat_ws(' ', attnum, attname, atttypid, atttypmod) from pg_attribute
          where attrelid = rel and attnum > 0 order by attnum),
        -- A new label or attribute of a type changes how its values are printed.
        array(select concat_ws(' ', e.oid, enumlabel) from types join pg_enum as e on enumtypid = types.oid union all
          select concat_ws(' ', attrelid, attnum, atttypid) from types join pg_type using (oid)
          join pg_attribute on attrelid = typrelid and attnum > 0 order by 1)))
  $$;

  -- Adds what only the catalog tables know. A column that was added with a constant has that value
  -- in all earlier rows.
  create function sealane_audit.completed(s jsonb, earlier_top int) returns jsonb language sql stable as $$
    select s || jsonb_build_object(
      'key', array(select slot from pg_constraint, unnest(conkey) with ordinality as key (attnum, n)
        join columns_in(s) using (attnum) where conrelid = (s->>'oid')::oid and contype = 'p' order by n),
      'columns', coalesce((
        select jsonb_agg(to_jsonb(c) || jsonb_build_object('virtual', attgenerated = 'v', 'fill', case
          when omit then null when slot <= earlier_top then fill
          else (select left(substr(array_to_json(own.attmissingval)::text, 2), -1) from parts_of(a.attrelid)
            join pg_attribute as own on own.attrelid = part and own.attname = name
            where own.atthasmissing and builtin(type) is not null limit 1) end) order by slot)
        from columns_in(s) as c join pg_attribute as a on attrelid = (s->>'oid')::oid and a.attnum = c.attnum), '[]'))
  $$;

  create function sealane_audit.description(s jsonb) returns text language sql immutable as $$
    select (jsonb_build_object(
      'columns', array(select jsonb_strip_nulls(jsonb_build_object('slot', slot, 'name', name, 'fill', fill)) from logged_in(s)),
      'primaryKey', array(select name from unnest(key_in(s)) with ordinality as key (slot, n) join logged_in(s) using (slot) order by n),
      'omitted', array(select name from columns_in(s) where omit),
      'personColumn', (select name from columns_in(s) where person), 'kind', s->'kind')
      || jsonb_strip_nulls(jsonb_build_object('undecided', (select jsonb_agg(jsonb_build_object('slot', slot, 'name', name) order by slot) from undecided_in(s)))))::text
  $$;

  -- With 0 tries it changes no trigger, because a statement on that table may be running.
  create function sealane_audit.mend(which int, tries int, wishes jsonb default '{}') returns void
  language sql ${OWN_PATH} as $$ select mend_after(which, tries, wishes, false, false) $$;

  -- "is_own" says that this session has just migrated the table, and "was_on" that its triggers
  -- have missed nothing.
  create function sealane_audit.mend_after(which int, tries int, wishes jsonb, is_own boolean, was_on boolean) returns void
  language plpgsql ${PRINTING} as $$
  declare
    t tables; rel regclass; s jsonb; found_now jsonb; since text; source text; lack record; told bigint; changed text[];
    is_broken boolean; is_gap boolean; is_rewritten boolean; is_altered boolean; is_due boolean;
  begin
    -- A migration holds its table, and then needs this row. So nobody may wait the other way round.
    select * into t from tables where id = which and ended is null;
    rel := relation_of(t);
    if rel is not null then
      is_broken := t.seen is null or exists (select from lacking(rel, which) where is_needed);
      if is_broken and tries = 0 then return; end if;
      perform lock_briefly(rel, case when is_broken then 'share row exclusive' else 'access share' end, tries);
    end if;
    select * into t from tables where id = which and ended is null for update;
    if not found then return; end if;
    since := iso(greatest(t.seen_at, (select seen_at from state)));
    rel := relation_of(t);
    if rel is null then perform finish(t, 'drop', since); return; end if;
    is_broken := exists (select from lacking(rel, which) where is_needed);
    if is_broken and tries = 0 then return; end if;
    perform lock_briefly(rel, case when is_broken then 'share row exclusive' else 'access share' end, 1);
    found_now := inspect(rel, which);
    is_gap := t.seen is not null and not was_on and (is_broken
      or (found_now->'relation', found_now->'function') is distinct from (t.seen->'relation', t.seen->'function')
      or exists (select from jsonb_each(t.seen->'triggers') where value <> found_now->'triggers'->key));
    s := resolve(rel, with_person(t.settings));
    changed := array(select key from jsonb_each(choices(wished(s, wishes))) where value <> choices(s)->key);
    s := with_roots(rel, completed(wished(s, wishes), (t.settings->>'top')::int));
    if 'person' = any(changed) and exists (select from columns_in(s) where person and virtual) then
      raise exception 'the table % ${VIRTUAL_PERSON}', rel;
    end if;
    s := s || jsonb_build_object('references', array(select jsonb_array_elements(s->'references') union select references_of(which, s)));
    s := s || jsonb_build_object('hasSpellings', has_spellings(s));
    is_rewritten := not (found_now->'files') @> (t.seen->'files')
      or exists (select from jsonb_object_keys(found_now->'files') as part
                 where not t.seen->'files' ? part and pg_relation_size(part::oid) > 0);
    is_altered := is_rewritten or description(s) <> description(t.settings) or found_now->'shape' <> t.seen->'shape';
    is_due := t.seen is null or is_gap or is_rewritten;
    if is_altered and not is_due then is_due := keeps_rows(t, s, found_now) is not true; end if;

    update tables set is_mending = true where id = which;
    source := trigger_source(which, s);
    if is_gap or source is distinct from (select prosrc from pg_proc where oid = function_of(which)) then
      perform write_function(which, s, source);
    end if;
    if is_broken then
      for lack in select * from strays(rel, which) loop
        perform lock_briefly(lack.part, 'access exclusive', tries);
        execute format('drop trigger %I on %s', lack.name, lack.part);
      end loop;
      execute format('create or replace trigger %I after insert or update or delete on %s
                      for each row execute function note_%s()', trigger_name(which), rel, which);
    end if;
    for lack in select * from lacking(rel, which) where tries > 0 loop
      perform lock_briefly(lack.part, 'share row exclusive', tries);
      if lack.name <> trigger_name(which) then
        execute format('create or replace trigger %I after truncate on %s
                        for each statement execute function note_%s()', lack.name, lack.part, which);
      end if;
      execute format('alter table %s enable always trigger %I', lack.part, lack.name);
      exit when tries = 1 and not is_own and not is_broken and is_awaited(); -- The rest stays a chore.
    end loop;

    if t.seen is null then
      t.floor := announce('watch', jsonb_build_object('hasSpellings', s->'hasSpellings'), which, rel::text, description(s));
      t.parts := array(select part from parts_of(rel) where kind = 'r');
      t.page := 0;
      t.since_xid := pg_current_xact_id()::xid;
    elsif is_altered then
      told := announce('alter', jsonb_build_object('since', since, 'isRekeyed', is_rekeyed(t, s, found_now), 'changed', changed),
        which, rel::text, description(s));
      if not is_own and changed = '{}' then perform unsign(told); end if;
      if not is_due and t.settled = t.revision then perform unsign(announce('settled', '{"found": 0}', which, rel::text)); end if;
    elsif changed <> '{}' then
      perform announce('settings', jsonb_build_object('changed', changed), which, rel::text);
    end if;
    if t.seen is not null and s->'hasSpellings' <> coalesce(t.settings->'hasSpellings', 'false') then
      perform unsign(announce('spellings', jsonb_build_object('hasSpellings', s->'hasSpellings'), which, rel::text));
    end if;
    if is_gap then perform unsign(announce('gap', jsonb_build_object('since', since), which, rel::text)); end if;
    -- No event trigger sees who alters a type.
    if is_due then perform add_cause(which, is_own and not is_gap and not is_retyped(t.seen, found_now)); end if;
    update tables set is_mending = false, settings = s, floor = t.floor, parts = t.parts, page = t.page,
      since_xid = t.since_xid, names = array(select unnest(names) union select rel::text),
      has_gap = has_gap or is_gap, revision = revision + is_due::int,
      seen_at = clock_timestamp(),
      seen = case when is_broken then inspect(rel, which)
        else found_now || jsonb_build_object('function', inspect(rel, which)->'function') end
    where id = which;
    perform admit_owner(found_now->>'owner');
    if t.seen->'owner' <> found_now->'owner' then perform dismiss_owner(t.seen->>'owner'); end if;
  end $$;

  create function sealane_audit.finish(t tables, action text, since text) returns void language plpgsql
  set client_min_messages = warning as $$
  declare
    told bigint;
  begin
    update tables set is_mending = true, ended = action, ended_at = clock_timestamp() where id = t.id;
    execute format('drop function if exists note_%s cascade', t.id);
    told := announce(action, jsonb_build_object('since', since), t.id, t.settings->>'table');
    -- The session that has dropped a table still has its lock.
    if action = 'drop' and not exists (select from pg_locks where pid = pg_backend_pid()
      and relation = (t.settings->>'oid')::oid and mode = 'AccessExclusiveLock') then perform unsign(told); end if;
    delete from causes where table_id = t.id;
    perform dismiss_owner(t.seen->>'owner');
    update tables set is_mending = false where id = t.id;
  end $$;

  -- Tables that nobody has named, and that must be watched all the same. Each takes the settings of
  -- its source: it inherits from that table, or has taken its name. Tables with a trigger of
  -- release 0.3.0 have no source.
  create function sealane_audit.newcomers() returns table (source int, rel oid) language sql stable as $$
    select distinct on (rel) source, rel from (
      select id, inhrelid from tables as t join pg_inherits on inhparent = relation_of(t)
      join pg_class on oid = inhrelid and relkind = 'r' and not relispartition and relpersistence <> 't'
      where ended is null
      union all select id, table_named(name) from tables, unnest(names) as name where ended is distinct from 'detach'
      union all select null, tgrelid from pg_trigger
      where tgfoid = to_regproc('sealane_audit.note_change') and tgname = 'sealane_audit' and tgparentid = 0
    ) as found (source, rel)
    where rel not in (select coalesce(relation_of(t), 0) from tables as t where ended is distinct from 'drop')
    order by rel, source desc
  $$;

  -- What must be done: a table to mend, or a relation to watch.
  create function sealane_audit.chores(locked oid[] default null) returns table (which int, rel oid, is_broken boolean)
  language sql stable as $$
    select id, null::oid, exists (select from lacking(own, id) where is_needed)
    from (select id, seen, relation_of(t) as own from tables as t where ended is null offset 0) as watched
    where case when own is null then true
      when locked is null or exists (select from parts_of(own) where part = any(locked))
      then inspect(own, id) is distinct from seen or exists (select from lacking(own, id)) end
    union all select source, rel, false from newcomers() where locked is null or rel = any(locked)
  $$;

  create function sealane_audit.find_chores() returns table (which int, rel oid) language plpgsql
  security definer ${OWN_PATH} as $$
  declare
    began timestamptz := clock_timestamp();
  begin
    return query select c.which, c.rel from chores() as c;
    if not found then update state set seen_at = greatest(seen_at, began); end if;
  end $$;

  create function sealane_audit.do_chore(which int, newcomer oid, tries int) returns void language plpgsql
  security definer ${OWN_PATH} ${SHORT_WAITS} as $$
  begin
    if newcomer is null then perform mend(which, tries);
    elsif newcomer in (select rel from newcomers()) then perform watch(newcomer, '{}', tries);
    end if;
  end $$;

  -- The owner of the log may switch a trigger off, as a restore does. For anybody else it is on
  -- again at the end of the statement. Either way the log shows a gap, because that very statement
  -- can call a function that writes. For the same reason, no statement inside another is believed.
  create function sealane_audit.after_ddl() returns event_trigger language plpgsql
  security definer ${OWN_PATH} set lock_timeout = 1000 as $$
  declare
    is_owner boolean := pg_has_role(session_user, current_user, 'member'); chore record; stack text; was_on boolean;
  begin
    get diagnostics stack = pg_context;
    if not exists (select from state where name is not null) or exists (select from tables where is_mending)
      or (select bool_and(schema_name is not distinct from 'pg_temp') from pg_event_trigger_ddl_commands())
    then return; end if;
    -- The snapshot of this transaction has its own migration, which no relay can see yet.
    for chore in
      select * from chores(array(select relation from pg_locks where pid = pg_backend_pid() and relation is not null
        and mode in ('ShareUpdateExclusiveLock', 'ShareRowExclusiveLock', 'AccessExclusiveLock')))
    loop
      begin
        if chore.rel is not null then perform watch(chore.rel, '{}', 1, true); continue; end if;
        was_on := tg_tag = 'ALTER TABLE' and strpos(stack, chr(10)) = 0
          and (select has_stayed_on(t, inspect(relation_of(t), id)) from tables as t where id = chore.which);
        if was_on or not (chore.is_broken and is_owner) then
          perform mend_after(chore.which, 1, '{}', true, was_on);
          continue;
        end if;
      exception when others then
        if chore.is_broken and not is_owner then
          raise insufficient_privilege using message = 'only the owner of the audit log may switch its triggers off';
        end if;
      end;
      -- The relay does the rest.
      insert into causes (table_id, was_off) select chore.which, true where chore.which is not null;
    end loop;
  end $$;`;
