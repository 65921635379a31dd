/**
 * Follows the columns of a table through migrations, and writes the SQL that reads a row.
 *
 * An event stores a row as an array of JSON texts. Each column has a _slot_ in it for life, so a
 * renamed, added or dropped column changes no earlier event. The _settings_ of a table are:
 *
 *     oid, place, table    which relation it is
 *     columns              [{ slot, attnum, name, type, omit, person, virtual, fill }]
 *     top, topAttnum       the highest slot, and the number of the attribute that has it
 *     key                  the slots of the primary key
 *     omit, person         all names that such columns have had
 *     undecided            { slot: name } of the columns that are omitted until somebody decides
 *     reveal               names that a user has chosen for the log before they had a column
 *     revealed             names that a "reveal" has had. Each works once, until an "omit" has it
 *     renamed              [{ slot, name }] with the former names of omitted columns
 *     kind, aliases        the kind of its persons, and what earlier kinds are called now
 *     secret               makes the tags of its rows
 *
 * `persons.ts` adds some more.
 */
import { ROW_BYTES_MAX } from "../limits.js";
import { PRINTING } from "./settings.js";

/** With 1,600 columns, the values that stay are about as large as a row may be. */
const LARGE_BYTES = 8_000;

export const COLUMNS = `
  create function sealane_audit.columns_in(s jsonb) returns setof known_column language sql immutable as $$
    select * from jsonb_populate_recordset(null::known_column, s->'columns') order by slot
  $$;
  create function sealane_audit.logged_in(s jsonb) returns setof known_column language sql immutable as $$
    select * from columns_in(s) where not omit and virtual is not true
  $$;
  create function sealane_audit.undecided_in(s jsonb) returns setof known_column language sql immutable as $$
    select * from columns_in(s) where s->'undecided' ? slot::text and virtual is not true
  $$;
  -- Without a key in the log, the whole row is its key.
  create function sealane_audit.key_in(s jsonb) returns int[] language sql immutable as $$
    select case when k <@ array(select slot from logged_in(s)) then k else '{}' end
    from (select array(select jsonb_array_elements_text(s->'key')::int)) as given (k)
  $$;

  -- A dump has other oids, so its copy is at another place.
  create function sealane_audit.place() returns text language sql stable as $$
    select concat_ws(' ', system_identifier, oid, 'sealane_audit.state'::regclass::oid)
    from pg_control_system(), pg_database where datname = current_database()
  $$;

  -- It reads no catalog table, because the snapshot of a transaction can be older than a migration.
  -- A dropped attribute has no type.
  create function sealane_audit.attributes(rel oid) returns table (attnum int, name text, type oid)
  language plpgsql stable as $$
  declare
    names text[] := '{}'; types oid[]; questions text[] := '{}';
  begin
    loop
      name := (pg_identify_object_as_address('pg_class'::regclass, rel, cardinality(names) + 1)).object_names[3];
      exit when name is null;
      names := names || name;
      questions := questions || case when name like '........pg.dropped.%' then 'null'
        else format('pg_typeof((null::%s).%I)', rel::regclass, name) end;
    end loop;
    execute format('select array[%s]::oid[]', array_to_string(questions, ', ')) into types;
    return query select n::int, names[n], types[n] from generate_subscripts(names, 1) as n;
  end $$;

  -- It is declared immutable, so a trigger asks only when it plans. PostgreSQL plans again after
  -- each change of a table that a constant names.
  create function sealane_audit.shape(rel regclass) returns text language plpgsql immutable
  set quote_all_identifiers = off as $$
  begin
    return (select rel::text || string_agg(a::text, '' order by attnum) from attributes(rel) as a);
  end $$;

  -- Brings settings up to date. In a restored or rebuilt table only the names are left. A column
  -- that comes after the first settings is undecided, unless a user has chosen its name.
  create function sealane_audit.resolve(rel regclass, s jsonb) returns jsonb language sql stable as $$
    with here as (select * from attributes(rel)),
    facts as (
      select is_same, (s->>'top')::int - case when is_same then (s->>'topAttnum')::int else 0 end as shift
      from (select (s->>'oid')::oid is not distinct from rel::oid and s->>'place' = place()) as same (is_same)
    ), matched as (
      select coalesce(known.slot, here.attnum + shift) as slot, here.attnum, here.name, here.type,
        known.person, known.virtual, known.fill, s->'omit' ? here.name or (known.omit is true and not was_open) as is_omitted,
        was_open or (known.slot is null and s ? 'oid' and (s->'reveal' ? here.name) is not true) as is_open
      from facts cross join here
      left join columns_in(s) as known on case when is_same then known.attnum = here.attnum else known.name = here.name end
      cross join lateral (select (s->'undecided' ? known.slot::text) is true) as earlier (was_open)
      where here.type is not null
    ), person as (
      select name from matched where person or s->'person' ? name order by person is not true, slot limit 1
    ), undecided as (
      select slot, name from matched where is_open and not is_omitted and name not in (table person)
    )
    select s || jsonb_build_object(
      'oid', rel::oid, 'place', place(), 'table', rel::text,
      'topAttnum', (select count(*) from here),
      'top', case when is_same then shift + (select count(*) from here)
        else greatest(shift, (select max(slot) from matched)) end,
      'columns', coalesce((select jsonb_agg(to_jsonb(m) - '{is_omitted,is_open}'::text[] || jsonb_build_object(
          'person', name in (table person), 'omit', is_omitted or slot in (select slot from undecided)) order by slot)
        from matched as m), '[]'),
      'omit', array(select jsonb_array_elements_text(s->'omit') union select name from matched where is_omitted order by 1),
      'undecided', coalesce(s->'undecided', '{}') - array(select slot::text from matched)
        || coalesce((select jsonb_object_agg(slot, name) from undecided), '{}'),
      'reveal', coalesce(s->'reveal', '[]') - array(select name from matched),
      'renamed', array(select jsonb_array_elements(s->'renamed') union select jsonb_build_object('slot', slot, 'name', known.name)
        from columns_in(s) as known join matched as m using (slot) where known.name <> m.name and s->'omit' ? known.name order by 1),
      'person', array(select jsonb_array_elements_text(s->'person') union table person order by 1))
    from facts
  $$;

  -- The type below a domain or an array, if PostgreSQL itself has defined that one.
  create function sealane_audit.builtin(type oid) returns oid language sql stable as $$
    with recursive below (oid) as (
      select type union all
      select case when typtype = 'd' then typbasetype else typelem end from below join pg_type using (oid)
      where oid >= 16384 and (typtype = 'd' or typcategory = 'A')
    ) select oid from below where oid between 1 and 16383
  $$;

  create function sealane_audit.digest_of(large anyelement) returns text language plpgsql strict as $$
  declare
    bytes bytea;
  begin
    if pg_typeof(large) = 'bytea'::regtype then bytes := large; else bytes := convert_to(large::text, 'SQL_ASCII'); end if;
    return format('{"sha256":"%s","bytes":%s}', encode(sha256(bytes), 'hex'), length(bytes));
  end $$;
  create function sealane_audit.bounded(vals text[]) returns text[] language plpgsql strict as $$
  begin
    if pg_column_size(vals) <= ${ROW_BYTES_MAX} then return vals; end if;
    return array(select case when octet_length(one) > ${LARGE_BYTES} then digest_of(one) else one end from unnest(vals) as one);
  end $$;

  -- The owner of a type can give it a cast to JSON, which would run with the rights of the log. So
  -- such a value is only printed.
  create function sealane_audit.json_sql(ref text, type oid) returns text language sql stable as $$
    select format(case when type = any('{bool,int2,int4,int8}'::regtype[]) then '%s::text'
      when builtin(type) is not null then 'to_json(%s)::text'
      else 'case when num_nulls(%1$s) = 0 then to_json(concat(%1$s))::text end' end, ref)
  $$;
  create function sealane_audit.value_sql(ref text, type oid) returns text language sql stable as $$
    select format(case when type = any('{bytea,text,varchar}'::regtype[])
      then 'case when octet_length(%1$s) > ${ROW_BYTES_MAX} then digest_of(%1$s) else %2$s end' else '%2$s' end, ref, json_sql(ref, type))
  $$;
  -- It names no omitted column, so PostgreSQL never reads one.
  create function sealane_audit.row_sql(s jsonb, source text) returns text language sql stable as $$
    select format('array[%s]::text[]', string_agg(
      case when name is null then 'null' else value_sql(format('%s.%I', source, name), type) end, ', ' order by n))
    from generate_series(1, (s->>'top')::int) as n left join logged_in(s) on slot = n
  $$;
  -- The "data" of an update names each undecided column that it has changed. Comparing their bytes
  -- works for every type, and runs no code of a user.
  create function sealane_audit.changed_sql(s jsonb, was text, becomes text) returns text language sql stable as $$
    select coalesce($sql$'{"changed":' || to_json(nullif(array_remove(array[$sql$ || string_agg(
      format('case when record_image_ne(row(%2$s.%1$I), row(%3$s.%1$I)) then %1$L end', name, was, becomes), ', ' order by slot)
      || $sql$], null), '{}'))::text || '}'$sql$, 'null::text')
    from undecided_in(s)
  $$;
  -- A tag stands for the key of a row, and tells an auditor nothing about it.
  create function sealane_audit.hash_sql(secret text, key text) returns text language sql stable as $$
    select format('substr(sha256(convert_to(%s || %s::text, %L)), 1, 12)', secret, key, 'SQL_ASCII')
  $$;
  create function sealane_audit.keyed_tag_sql(s jsonb, vals text, secret text) returns text language sql stable as $$
    select format('case when %s is not null then %s end',
      vals, hash_sql(secret, coalesce('array[' || string_agg(format('%s[%s]', vals, slot), ', ' order by n) || ']', vals)))
    from unnest(key_in(s)) with ordinality as key (slot, n)
  $$;
  create function sealane_audit.tag_sql(s jsonb, vals text) returns text language sql stable as $$
    select keyed_tag_sql(s, vals, quote_literal(s->>'secret'))
  $$;
  create function sealane_audit.person_sql(s jsonb, source text) returns text language sql stable as $$
    select coalesce((
      select format(case when builtin(type) is null then 'case when num_nulls(%1$s) = 0 then concat(%1$s) end' else '%s::text' end,
        format('%s.%I', source, name)) from columns_in(s) where person), 'null::text')
  $$;
  -- Each event names its columns: [slots, names, slots of the key].
  create function sealane_audit.layout_of(s jsonb) returns text language sql immutable as $$
    select format('[%s,%s,%s]', to_json(array(select slot from logged_in(s))), to_json(array(select name from logged_in(s))), to_json(key_in(s)))
  $$;

  -- The tag of a row whose key a person has typed.
  create function sealane_audit.tag_of(s jsonb, key text[]) returns bytea language plpgsql ${PRINTING} as $$
  declare
    vals text[] := array_fill(null::text, array[(s->>'top')::int]); one record; tag bytea; value text;
  begin
    if cardinality(key) <> cardinality(key_in(s)) then
      raise exception 'the table % has %', s->>'table', coalesce('the key (' || (
        select string_agg(name, ', ' order by array_position(key_in(s), slot)) from logged_in(s) where slot = any(key_in(s))
      ) || '). Give one value for each of its columns', 'no primary key in the log, so its rows have no names');
    end if;
    for one in
      select slot, array_position(key_in(s), slot) as n, coalesce(builtin(type), 'text'::regtype) as base,
        (select greatest(atttypmod, typtypmod) from pg_attribute, pg_type as own
         where attrelid = (s->>'oid')::oid and attname = name and own.oid = type) as typmod
      from logged_in(s) where slot = any(key_in(s))
    loop
      -- A cast to a shorter type would cut the text, and find another row.
      execute format('select to_json($1::%1$s)::text where $1::%1$s = $1::%2$s', format_type(one.base, one.typmod), format_type(one.base, -1))
        into value using key[one.n];
      vals[one.slot] := value;
    end loop;
    execute 'select ' || tag_sql(s, '($1)') into tag using vals;
    return tag;
  end $$;`;
