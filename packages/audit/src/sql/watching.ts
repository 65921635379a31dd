/** What an administrator does: begin the log, choose its tables and roles, and detach. */
import { LOG_NAME, NAME_RULE } from "../limits.js";
import { COMPARING_CALLS } from "./rights.js";
import { OWN_PATH, SHORT_WAITS } from "./settings.js";
import { SCHEMA_VERSION } from "./tables.js";

/** About half a minute. */
export const TRIES = 75;

export const WATCHING = `
  create function sealane_audit.begin_log(given text) returns void language plpgsql ${OWN_PATH} as $$
  declare
    top bigint;
  begin
    insert into state (version) values (${SCHEMA_VERSION}) on conflict do nothing;
    update state set name = coalesce(given, current_database()), place = place() where name is null;
    if not found then return; end if;
    if (select name !~ '${LOG_NAME.source}' from state) then raise exception '${NAME_RULE}'; end if;
    perform renumbered();
    perform announce('start', '{}');
    -- A file has only notices, so they repeat the erasures of release 0.3.0.
    perform announce('erase', jsonb_build_object('isRepeated', true, 'events',
        array(select jsonb_build_array(number, number) from events where id = any(own.erased) and number is not null order by number)))
      from events as own where erased is not null and number is not null;
    -- A dump of the schema alone has the functions of the tables, but no rows.
    insert into tables (id, settings)
      select substr(proname, 6)::int, with_secret(substr(proname, 6)::int, substr(split_part(prosrc, chr(10), 1), 4)::jsonb) from pg_proc
      where pronamespace = 'sealane_audit'::regnamespace and proname ~ '^note_[0-9]+$';
    top := (select max(id) from tables);
    if top is not null then perform setval(pg_get_serial_sequence('sealane_audit.tables', 'id'), top); end if;
  end $$;

  create function sealane_audit.standing() returns table (name text, is_copy boolean)
  language sql security definer ${OWN_PATH} as $$ select name, place <> place() from state $$;

  -- The label of events whose kind nobody has stated: the table that a foreign key leads to, or the
  -- table whose key this is, or the column's name. It proves nothing. See persons.ts.
  create function sealane_audit.likely_kind(rel oid, own int) returns text language sql stable as $$
    select coalesce(
      (select relname from pg_constraint join pg_class as c on c.oid = case contype when 'f' then confrelid else conrelid end
       where conrelid = rel and contype in ('f', 'p') and conkey = array[own::smallint] and conparentid = 0
       order by contype, conname limit 1),
      (select attname from pg_attribute where attrelid = rel and attnum = own))
  $$;

  -- Wishes only add to the settings, unless they say "reveal" or a person of null. A program may
  -- still use the name that a column had before a migration, and may reveal one that is yet to come.
  -- It repeats its wishes at each start, when a revealed name may belong to another column.
  create function sealane_audit.wished(s jsonb, wishes jsonb) returns jsonb language plpgsql stable as $$
  declare
    present text[] := array(select name from columns_in(s));
    omitted text[] := array(select jsonb_array_elements_text(wishes->'omit'));
    revealed text[] := array(select jsonb_array_elements_text(wishes->'reveal') except select jsonb_array_elements_text(s->'revealed'));
    was text := (select name from columns_in(s) where person);
    chosen text := wishes->>'person';
    new_kind text := coalesce(wishes->>'kind', s->>'kind');
    is_stated boolean := wishes ? 'kind' or s @> '{"isStated": true}';
    unknown text; earlier jsonb; clash record;
  begin
    if s @> '{"isNew": true}' and not wishes ? 'omit' then
      raise exception 'the table % needs "omit", the list of the columns that no report may have. It has the columns %. To log them all, give omit: []',
        s->>'table', array_to_string(array(select quote_ident(unnest(present))), ', ');
    end if;
    s := with_person(s - 'isNew');
    unknown := (select min(name) from (
      select unnest(omitted) except select jsonb_array_elements_text(s->'omit')
      union select chosen where not s->'person' ? chosen) as named (name) where name <> all(present));
    if unknown is not null then raise exception 'the table % has no column "%"', s->>'table', unknown; end if;
    select name, former into clash from columns_in(s), unnest(omitted) as former
      where omit and wishes->'reveal' ? name and s->'renamed' @> jsonb_build_array(jsonb_build_object('slot', slot, 'name', former));
    if found then
      raise exception 'the table % both omits and reveals "%", which was called "%". Take it out of "reveal", or its former name out of "omit"',
        s->>'table', clash.name, clash.former;
    end if;
    s := s || jsonb_build_object('revealed',
      array(select jsonb_array_elements_text(s->'revealed') union select unnest(revealed) except select unnest(omitted) order by 1));
    if not wishes ? 'person' or (chosen is not null and not chosen = any(present)) then
      chosen := was;
    elsif chosen is null or chosen is distinct from was then
      s := s || jsonb_build_object('person', array_remove(array[chosen], null));
      earlier := (select own from columns_in(s), jsonb_extract_path(s, 'persons', slot::text) as own
        where name = chosen and own @> '{"isStated": true}');
      is_stated := wishes ? 'kind' or earlier is not null;
      new_kind := coalesce(wishes->>'kind', earlier->>'kind', (select likely_kind((s->>'oid')::oid, attnum) from columns_in(s) where name = chosen));
    elsif rival_in(s) is not null then
      s := s || jsonb_build_object('person', array[chosen]);
    end if;
    if s->'person' = '[]' then
      if wishes ? 'kind' then raise exception 'the table % has no "person", so it can have no "kind"', s->>'table'; end if;
      new_kind := null;
    elsif chosen is not distinct from was and new_kind <> s->>'kind' then
      s := s || jsonb_build_object('aliases', (select jsonb_object_agg(key, case value when s->>'kind' then new_kind else value end)
        from jsonb_each_text(s->'aliases' || jsonb_build_object(s->>'kind', new_kind))) - new_kind);
    end if;
    if wishes ? 'person' then s := s || jsonb_build_object('isNobodys', wishes->'person' = 'null'); end if;
    revealed := revealed || array(select name from undecided_in(s) where name = chosen);
    return with_person(s || jsonb_build_object('kind', new_kind, 'isStated', is_stated,
      'omit', array(select jsonb_array_elements_text(s->'omit') except select unnest(revealed) union select unnest(omitted) order by 1),
      'undecided', (s->'undecided') - array(select slot::text from columns_in(s) where name = any(omitted || revealed)),
      'reveal', array(select jsonb_array_elements_text(s->'reveal') union select unnest(revealed) except select unnest(present || omitted) order by 1),
      'columns', array(select to_jsonb(c) || jsonb_build_object('person', name is not distinct from chosen,
        'omit', name = any(omitted) or (omit and name <> all(revealed))) from columns_in(s) as c)));
  end $$;

  create function sealane_audit.watched(rel oid) returns tables language sql stable as $$
    select t from tables as t where ended is null and relation_of(t) = rel
  $$;

  create function sealane_audit.source_of(own regclass) returns tables language sql stable as $$
    select t from tables as t
    where id = (select source from newcomers() where rel = own) or own::text = any(names) or (ended = 'detach' and relation_of(t) = own)
    order by own::text = any(names) desc, id desc limit 1
  $$;
  create function sealane_audit.first_settings(rel regclass) returns jsonb language sql as $$
    select jsonb_build_object('secret', gen_random_uuid(), 'top', 0, 'topAttnum', 0, 'columns', '[]'::jsonb,
        'omit', '[]'::jsonb, 'person', '[]'::jsonb, 'aliases', '{}'::jsonb, 'isNew', coalesce(inherited, old) is null)
      || coalesce(inherited, '{}') || coalesce(old, '{}')
    from (select (source_of(rel)).settings,
      (select from_version_1(rel, tgargs) from pg_trigger where tgrelid = rel and tgname = 'sealane_audit' and tgparentid = 0)
    ) as earlier (inherited, old)
  $$;

  -- A program whose wishes are met needs no rights of an administrator.
  create function sealane_audit.is_met(rel regclass, wishes jsonb) returns boolean language sql
  security definer ${OWN_PATH} as $$
    select description(wanted) = description(s) and t.seen is not null
    from watched(rel) as t, resolve(rel, coalesce(t.settings, first_settings(rel))) as s, wished(s, wishes) as wanted
  $$;

  -- Some wishes change no event: a kind that equals the label, and a null for a table without a person.
  create function sealane_audit.is_chosen(rel regclass, wishes jsonb) returns boolean language sql ${OWN_PATH} as $$
    select choices(wished(s, wishes)) = choices(s) from watched(rel) as t, resolve(rel, t.settings) as s
  $$;

  create function sealane_audit.watch(rel regclass, wishes jsonb, tries int default ${TRIES}, is_at_once boolean default false)
  returns void language plpgsql ${OWN_PATH} as $$
  declare
    which int := (watched(rel)).id; source tables; s jsonb; old record; child oid; since timestamptz; is_heir boolean;
    earlier jsonb := (watched(rel)).settings;
  begin
    if not exists (select from pg_class where oid = rel and relkind in ('r', 'p') and relpersistence <> 't') then
      raise exception '% is not an ordinary table, so the audit log cannot watch it', rel;
    elsif (select relnamespace = 'sealane_audit'::regnamespace from pg_class where oid = rel) then
      raise exception 'the audit log cannot watch itself';
    end if;
    select * into old from pg_trigger where tgrelid = rel and tgname = 'sealane_audit' and tgparentid = 0;
    if which is null then
      perform lock_briefly(rel, case when old.oid is null then 'share row exclusive' else 'access exclusive' end, tries);
      which := (watched(rel)).id; -- Another program may have been faster.
    end if;
    if which is null then
      source := source_of(rel);
      s := first_settings(rel);
      is_heir := source.ended is not null or rel::text = any(source.names);
      if is_heir or not is_at_once then
        since := coalesce(source.ended_at, (select greatest(seen_at, source.seen_at) from state where source.id is not null));
      end if;
      if old.tgenabled <> 'A' then since := 'epoch'; end if;
      update tables set names = array_remove(names, rel::text) where rel::text = any(names);
      insert into tables (settings, is_mending) values (resolve(rel, s), true) returning id into which;
      for child in select part from parts_of(rel) where old.oid is not null loop
        if child = rel then execute format('drop trigger sealane_audit on %s', rel); end if;
        execute format('drop trigger if exists sealane_audit_truncate on %s', child::regclass);
      end loop;
    end if;
    perform mend(which, tries, wishes);
    if since is not null then
      perform unsign(announce('gap', jsonb_build_object('since', iso(since), 'wasDetached', source.ended is not distinct from 'detach'), which, rel::text));
    end if;
    -- The lock of a new table covers its children.
    for child in select inhrelid from pg_inherits join newcomers() as n on n.rel = inhrelid where inhparent = watch.rel and s is not null loop
      perform watch(child, '{}', tries, true);
    end loop;
    -- An omission holds for the tables that inherit from this one too. So does a "reveal", unless that table omits the column.
    for child in select inhrelid from pg_inherits where inhparent = rel and wishes ?| '{omit,reveal}' and (watched(inhrelid)).id is not null loop
      perform watch(child, jsonb_build_object(
        'omit', array(select name from columns_in((watched(rel)).settings) where omit and (watched(rel)).settings->'omit' ? name),
        'reveal', coalesce(wishes->'reveal', '[]') - array(select jsonb_array_elements_text(earlier->'revealed')
          union select jsonb_array_elements_text(resolve(child, (watched(child)).settings)->'omit'))), tries);
    end loop;
    -- So do a person and a kind, unless that table has its own.
    for child in
      select inhrelid from pg_inherits, watched(inhrelid) as t where inhparent = rel and wishes ?| '{person,kind}'
        and (t.settings->'person', t.settings->'kind') = (earlier->'person', earlier->'kind')
    loop
      perform watch(child, wishes - '{omit,reveal}'::text[], tries);
    end loop;
    perform guard();
  end $$;

  -- The arguments of such a trigger are the person's column or '', and the omitted columns.
  create function sealane_audit.from_version_1(rel oid, args bytea) returns jsonb language plpgsql stable as $$
  declare
    names text[] := '{}'; ends int;
  begin
    while length(args) > 0 loop
      ends := position(decode('00', 'hex') in args);
      names := names || convert_from(substr(args, 1, ends - 1), getdatabaseencoding());
      args := substr(args, ends + 1);
    end loop;
    return jsonb_build_object('omit', names[2:], 'person', array_remove(names[:1], ''), 'kind', coalesce(
      (select likely_kind(rel, attnum) from attributes(rel) where name = names[1]), nullif(names[1], '')));
  end $$;

  -- Only a superuser may make an event trigger.
  create function sealane_audit.guard() returns void language plpgsql as $$
  begin
    if exists (select from pg_event_trigger where evtname = 'sealane_audit') then return; end if;
    create event trigger sealane_audit on ddl_command_end when tag in (
      'CREATE TABLE', 'CREATE TABLE AS', 'SELECT INTO', 'ALTER TABLE', 'DROP TABLE', 'DROP SCHEMA',
      'CREATE TRIGGER', 'ALTER TRIGGER', 'DROP TRIGGER') execute function after_ddl();
    alter event trigger sealane_audit enable always;
  exception when insufficient_privilege or duplicate_object or unique_violation then null;
  end $$;

  create function sealane_audit.detach(which int) returns void language plpgsql ${OWN_PATH} as $$
  declare
    t tables;
  begin
    perform mend(which, ${TRIES}); -- A gap before this moment must not be forgotten.
    select * into t from tables where id = which and ended is null;
    if not found then return; end if;
    perform lock_briefly(relation_of(t), 'access exclusive', ${TRIES});
    perform finish(t, 'detach', iso(clock_timestamp()));
    if not exists (select from tables where ended is null) and exists (select from pg_event_trigger where evtname = 'sealane_audit') then
      drop event trigger sealane_audit;
    end if;
  end $$;

  -- Whether this role could read or change anything in the log, if it may use the schema.
  create function sealane_audit.has_rights(who oid) returns boolean language sql stable as $$
    select exists (
        select from pg_class where relnamespace = 'sealane_audit'::regnamespace and relkind in ('r', 'v')
          and (has_any_column_privilege(who, oid, 'select, insert, update') or has_table_privilege(who, oid, 'delete, truncate, trigger')))
      or exists (
        select from pg_proc where pronamespace = 'sealane_audit'::regnamespace and prosecdef
          and prorettype not in ('trigger'::regtype, 'event_trigger'::regtype) and has_function_privilege(who, oid, 'execute'))
  $$;

  -- A tool such as pg-osc makes the triggers of a table again, so its owner must be able to name
  -- their function. That takes only the use of the schema. It is not granted if it would bring other
  -- rights to life, such as those of a former relay from whom somebody has revoked only the schema.
  create function sealane_audit.admit_owner(who name) returns void language plpgsql as $$
  begin
    if has_schema_privilege(who, 'sealane_audit', 'usage') or exists (
      select from pg_roles where pg_has_role(oid, who, 'usage') and not has_schema_privilege(oid, 'sealane_audit', 'usage') and has_rights(oid))
    then return; end if;
    execute format('grant usage on schema sealane_audit to %I', who);
  end $$;

  -- A role that keeps a right could not be dropped. Writers, relays and readers keep theirs.
  create function sealane_audit.dismiss_owner(who name) returns void language plpgsql as $$
  begin
    if exists (select from pg_roles where rolname = who and not has_rights(oid))
      and not exists (select from tables where ended is null and seen->>'owner' = who)
    then execute format('revoke usage on schema sealane_audit from %I', who); end if;
  end $$;

  -- Neither kind of role can change an event or a setting.
  create function sealane_audit.allow(grantee name, may_relay boolean) returns void language plpgsql ${OWN_PATH} ${SHORT_WAITS} as $$
  begin
    if has_function_privilege(grantee, case when may_relay then 'take' else 'record' end::regproc, 'execute') then return; end if;
    execute format('grant usage on schema sealane_audit to %I', grantee);
    execute format('grant execute on function record, note, standing, is_met to %I', grantee);
    if may_relay then
      execute format('grant execute on function ${COMPARING_CALLS} to %I', grantee);
      execute format('grant select on all tables in schema sealane_audit to %I', grantee);
      execute format('grant execute on function take, index_step, find_chores, do_chore, settle, differences to %I', grantee);
    end if;
    perform announce('settings', jsonb_build_object('changed', array[case when may_relay then 'relays' else 'writers' end]));
  end $$;`;
