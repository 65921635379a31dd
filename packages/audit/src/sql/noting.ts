/**
 * Writes events. A trigger notes an event in the transaction that makes the change, and reads no
 * table of the log, so it takes part in no conflict.
 *
 * Each table has a function of its own, which names its columns. After a migration that function
 * no longer fits. It then takes a slow way that reads the columns anew, until it is written again.
 */
import { ROW_BYTES_MAX } from "../limits.js";
import { MASKING } from "./masking.js";
import { OWN_PATH, PATH, PRINTING, SHORT_WAITS } from "./settings.js";
import { SMALL_ROWS } from "./small-rows.js";

export const NOTING = `${MASKING}
${SMALL_ROWS}

  create function sealane_audit.iso(moment timestamptz) returns text language sql stable as $$
    select to_char(moment at time zone 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.MS"Z"')
  $$;

  -- A notice is an event about the log itself. The relay writes its facts into the ledger as they
  -- are. "about" and "more" stay in the database, as the rest of any event.
  create function sealane_audit.announce(
    action text, facts jsonb, which int default null, name text default null, about text default null,
    actor text default null, more text default null
  ) returns bigint language sql as $$
    select add_cause(which) where action = 'gap' and facts ? 'sqlstate'; -- A trigger has missed a row.
    insert into events (id, what, notice, table_id, table_name, layout, who, data, bytes) overriding system value
    values (next_id(), action, facts::text, which, name, about,
      coalesce(actor, nullif(current_setting('audit.who', true), '')), more,
      octet_length(facts::text) + coalesce(octet_length(about), 0) + coalesce(octet_length(more), 0))
    returning id
  $$;

  create function sealane_audit.record(action text, actor text, person text, person_kind text, more json)
  returns void language sql security definer ${OWN_PATH} as $$
    insert into events (id, what, who, persons, kind, is_erasable, data, bytes) overriding system value
    values (next_id(), action, coalesce(actor, nullif(current_setting('audit.who', true), '')),
      array[person], person_kind, person is not null, more::text, octet_length(more::text))
  $$;

  -- The triggers and the running programs of release 0.3.0 call this.
  create function sealane_audit.note(actor text, action text, more json, named text[])
  returns void language sql security definer ${OWN_PATH} as $$
    insert into events (id, what, who, persons, is_erasable, data, bytes) overriding system value
    values (next_id(), action, coalesce(actor, nullif(current_setting('audit.who', true), '')),
      named, num_nonnulls(variadic named) > 0, more::text, octet_length(more::text))
  $$;

  -- Another trigger may have changed the new row before ours runs. Its event is then the earlier
  -- one, and this one must not count as the last state.
  create function sealane_audit.is_overtaken(part regclass, address tid) returns boolean
  language plpgsql set row_security = off as $$
  declare
    is_gone boolean;
  begin
    execute format('select not exists (select from only %s where ctid = $1)', part) into is_gone using address;
    return is_gone;
  exception when others then return false; -- Row-level security or a foreign table hides it.
  end $$;

  create function sealane_audit.is_below(part regclass, rel oid) returns boolean language plpgsql stable as $$
  begin
    return part = rel or exists (select from pg_partition_ancestors(part) as above where above = rel);
  end $$;

  create function sealane_audit.note_slowly(
    which int, s jsonb, part regclass, op text, old_row anyelement, new_row anyelement, is_overtaken boolean
  ) returns void language plpgsql ${PRINTING} ${SHORT_WAITS} as $$
  declare
    rel regclass := (s->>'oid')::oid; was text[]; becomes text[]; was_tag bytea; becomes_tag bytea; named text[]; changed text;
  begin
    if s->>'place' <> place() then
      rel := coalesce((select tgrelid from pg_trigger where tgname = trigger_name(which) and tgparentid = 0
                       and is_below(part, tgrelid) limit 1), part);
    elsif not is_below(part, rel) then
      return; -- This is a former partition, or somebody has put the function on a table of their own.
    end if;
    if op = 'truncate' then
      insert into events (id, table_id, table_name, what, copies) overriding system value
      values (next_id(), which, part::text, op, case when part = rel then 0 end);
      if part <> rel then perform add_cause(which); end if;
      return;
    end if;
    -- A migration often changes every row next, so the function is written again now.
    if current_setting('transaction_isolation') = 'read committed' then
      begin
        perform from tables where id = which and ended is null for update skip locked;
        if found then
          perform mend(which, 0);
          select settings into s from tables where id = which;
        end if;
      exception when others then null; -- The relay tries again.
      end;
    end if;
    s := resolve(rel, with_secret(which, s));
    execute format('select bounded(was), bounded(becomes), %s, %s, array[%s, %s], case when $3 = ''update'' then %s end
        from (select case when $3 <> ''insert'' then %s end as was, case when $3 <> ''delete'' then %s end as becomes offset 0) as r',
        tag_sql(s, 'was'), tag_sql(s, 'becomes'), person_sql(s, '($2)'), person_sql(s, '($1)'), changed_sql(s, '($1)', '($2)'),
        row_sql(s, '($1)'), row_sql(s, '($2)'))
      into was, becomes, was_tag, becomes_tag, named, changed using old_row, new_row, op;
    insert into events (id, table_id, table_name, layout, kind, what, before, after, from_tag, to_tag, persons, is_erasable, data, rank, bytes)
    overriding system value values (next_id(), which, s->>'table', layout_of(s), s->>'kind', op, was, becomes, was_tag, becomes_tag,
      named, named <> array[null, null], changed, case when is_overtaken then -1 end, 2 * greatest(pg_column_size(was), pg_column_size(becomes)));
  end $$;

  -- Triggers fire in the order of their names, and this one must come before the application's.
  create function sealane_audit.trigger_name(which int) returns text language sql immutable as $$
    select '!sealane_audit_' || which
  $$;

  -- Its first line has the settings, so that a dump of the schema alone keeps them.
  create function sealane_audit.trigger_source(which int, s jsonb) returns text language sql stable as $$
    select format($source$-- %2$s
      declare
        was text[]; becomes text[]; was_tag bytea; becomes_tag bytea; named text[]; changed text; is_overtaken boolean;
        small_tag bytea; small_salt bytea; theirs bigint;
      begin %4$s
        begin
          if tg_level = 'ROW' and %3$s then
            if tg_op <> 'DELETE' then becomes := %7$s; becomes_tag := %8$s; end if;
            if tg_op <> 'INSERT' then was := %5$s; was_tag := case when %13$s then becomes_tag else %6$s end; end if;
            %9$s %15$s
          end if;
        exception when others then was_tag := null; becomes_tag := null;
        end;
        if tg_level = 'ROW' and new.xmax <> '0' then is_overtaken := is_overtaken(tg_relid, new.ctid); end if;
        if coalesce(was_tag, becomes_tag) is not null and greatest(pg_column_size(was), pg_column_size(becomes)) <= ${ROW_BYTES_MAX} then
          insert into events (id, table_id, table_name, layout, kind, what, before, after, from_tag, to_tag, persons, is_erasable, data, rank, bytes)
          overriding system value values (next_id(), %1$s, %10$L, %11$L, %12$L, lower(tg_op collate "C"), was, becomes,
            was_tag, becomes_tag, %14$s, changed, case when is_overtaken then -1 end, 2 * greatest(pg_column_size(was), pg_column_size(becomes)));
          return null;
        end if;
        begin
          perform note_slowly(%1$s, %2$L, tg_relid, lower(tg_op collate "C"), old, new, is_overtaken);
        exception when others then
          -- A row can be too large for any text. The write must succeed all the same.
          perform announce('gap', jsonb_build_object('since', iso(clock_timestamp()), 'sqlstate', sqlstate), %1$s, %10$L);
        end;
        return null;
      end $source$,
      which, s - 'references' - 'secret' || jsonb_build_object('masked', masked(s->>'secret')),
      fits, small_rows_source(which, s, fits, secret),
      row_sql(s, 'old'), keyed_tag_sql(s, 'was', secret), row_sql(s, 'new'), keyed_tag_sql(s, 'becomes', secret),
      case when has_person then format('named := array[%s, %s];', person_sql(s, 'new'), person_sql(s, 'old')) end,
      s->>'table', layout_of(s), s->>'kind',
      coalesce((select string_agg(format('was[%1$s] = becomes[%1$s]', slot), ' and ') from unnest(key_in(s)) as slot), 'false'),
      case when has_person then 'named, named <> array[null, null]' else 'null, null' end,
      case when exists (select from undecided_in(s)) then format($sql$if tg_op = 'UPDATE' then changed := %s; end if;$sql$, changed_sql(s, 'old', 'new')) end)
    from (
      select exists (select from columns_in(s) where person), format('unmasked(%s, %L)', which, masked(s->>'secret')),
        -- A write to a foreign partition gives the transaction no id, and its event needs one first.
        format('shape(%1$L::regclass) = %2$L and ' || case (select relkind from pg_class where oid = (s->>'oid')::oid)
          when 'r' then 'tg_relid = %1$L' else 'is_below(tg_relid, %1$L) and pg_current_xact_id() is not null' end,
          s->>'oid', shape((s->>'oid')::oid))
    ) as facts (has_person, secret, fits)
  $$;

  -- It runs with the rights of its owner, so those who write to a table need none to the log. They
  -- may execute it, or they could not make a partition.
  create function sealane_audit.write_function(which int, s jsonb, source text) returns void language plpgsql as $$
  declare
    -- Each setting costs time, and JSON has one form for these types.
    others oid[] := array(select distinct case when not person then type end from columns_in(s) where (person or not omit) and not (
      type = any('{bool,int2,int4,int8,numeric,text,varchar,bpchar,uuid,json,jsonb}'::regtype[])
      or (not person and type = any('{date,timestamp}'::regtype[]))));
  begin
    execute format('create or replace function sealane_audit.note_%s() returns trigger language plpgsql security definer %s as %L',
      which, case others when '{}' then '${PATH}' when array['timestamptz'::regtype::oid] then '${PATH} set timezone = utc'
        else '${PRINTING}' end, source);
    execute format('grant execute on function sealane_audit.note_%s to public', which);
  end $$;`;
