/**
 * The view `versions`, and the running of a user's query over it (docs/spec/audit-log.md §5).
 *
 * People read the view in sessions of their own, with any search path. So each function that it
 * calls either names the schema of what it uses, or sets the path.
 */
import { HAS_CONTENT } from "../events/content.js";
import { BATCH_EVENTS_MAX, SELECTION_VALUES_MAX } from "../limits.js";
import { SCOPE } from "./indexing.js";
import { OWN_PATH } from "./settings.js";

/** It has the numbers of the events that the view must show as an erasure would leave them. */
const TRIMMED = "sealane_audit.trimmed";
/** The triggers of release 0.3.0 wrote this before the log was migrated, or afterwards. */
const IS_OF_030 = `(e.digest is not null or (e.kind is null and e.data ^@ '{"table" : ') is true)`;

/** The ids of the notices that describe a table, among others. */
const DESCRIBING = `select id_of(with_terms(hashes_of('{watch,alter}', '{${SCOPE.action}}'), 1, numbered)) from state
      union select rest.id from state, unnest(unindexed('{}', 1, numbered)) as span, numbered(lower(span), upper(span) - 1) as rest
      union select waiting(1000000)`;

/** See the invariant in forgetting.ts. */
export const HOLD_COLUMNS = `
  perform lock_briefly('sealane_audit.holds', 'access exclusive', 100);
  alter table holds
    add if not exists selection text, -- its query and its values, in JSON
    add if not exists selected int8multirange, -- the numbers that it has selected so far
    add if not exists shapes jsonb; -- see removing/staleness.ts`;

/** With exactly as many values as were given, PostgreSQL itself notices a missing one. */
const OPEN = Array.from({ length: SELECTION_VALUES_MAX }, (_, last) => {
  const values = Array.from({ length: last + 1 }, (_, index) => `given[${index + 1}]`);
  return `when ${last + 1} then open found_rows no scroll for execute statement using ${values.join(", ")};`;
}).join("\n      ");

export const SELECTING = String.raw`
  -- Unlike json, jsonb takes neither a zero character nor half of a pair of surrogates. Such a text
  -- must neither stop each query, nor hide the members beside it.
  create function sealane_audit.as_jsonb(given text) returns jsonb language plpgsql immutable strict cost 1000 as $$
  begin
    return given::jsonb;
  exception when others then
    begin
      return regexp_replace(given, E'\\\\u(0000|[dD][89a-fA-F]..)', E'\\\\u003f', 'g')::jsonb;
    exception when others then return to_jsonb(given);
    end;
  end $$;

  create function sealane_audit.named_row(layout text, vals text[], names text[], dropped int[]) returns jsonb
  language plpgsql immutable strict cost 1000 as $$
  declare
    own jsonb := layout::jsonb; slots jsonb := own->0; members text := ''; slot int; name text; result jsonb;
  begin
    for n in 0 .. jsonb_array_length(slots) - 1 loop
      slot := slots->n;
      name := coalesce(names[slot], own->1->>n);
      if slot = any(dropped) and cardinality(array_positions(names, name)) > 1 then
        name := name || repeat(' (dropped)', (select count(*)::int from unnest(array_positions(names, name)) as other
          where to_jsonb(other) <@ slots and other <> all(dropped[:array_position(dropped, slot)])));
      end if;
      members := members || ',' || to_json(name)::text || ':' || coalesce(vals[slot], 'null');
    end loop;
    result := sealane_audit.as_jsonb('{' || substr(members, 2) || '}');
    if jsonb_typeof(result) = 'object' then return result; end if;
    return sealane_audit.named_row(layout, array(select sealane_audit.as_jsonb(unnest(vals))::text), names, dropped);
  end $$;

  -- Today's name of each table, and of each of its slots. A table or a column that is gone continues
  -- as the one that has taken its name. "dropped" has the slots that are gone, in that order.
  create function sealane_audit.lineages() returns table (id int, name text, names text[], dropped int[])
  language plpgsql stable rows 10 ${OWN_PATH} as $$
  declare
    told events[]; first_one tables; own tables; heir tables; known jsonb; earlier jsonb; later jsonb;
  begin
    told := array(select e from (${DESCRIBING}) as n (id), lateral (select * from events where events.id = n.id limit 1) as e
      where notice is not null and what in ('watch', 'alter') order by e.id);
    for first_one in select * from tables loop
      heir := first_one; known := '{}'; dropped := '{}';
      while heir.id is not null loop
        own := heir; earlier := '{}';
        for later in select (select coalesce(jsonb_object_agg(c->>'slot', c->'name'), '{}')
            from jsonb_array_elements(layout::jsonb->'columns' || coalesce(layout::jsonb->'undecided', '[]')) as c)
          from unnest(told) where table_id = own.id
        loop
          known := (select coalesce(jsonb_object_agg(k.key, coalesce((select later->was.key from jsonb_each(earlier) as was where was.value = k.value), k.value)), '{}')
            from jsonb_each(known) as k);
          if own.id = first_one.id then
            known := known || later;
            dropped := array(select slot from unnest(dropped || array(select jsonb_object_keys(earlier)::int)) as slot where not later ? slot::text);
          end if;
          earlier := later;
        end loop;
        select t.* into heir from unnest(told) as had join unnest(told) as took using (table_name) join tables as t on t.id = took.table_id
        where own.ended is not null and had.table_id = own.id and took.what = 'watch' and took.id > had.id and t.id > own.id
        order by had.id desc, took.id limit 1;
      end loop;
      id := first_one.id; name := own.settings->>'table';
      names := array(select known->>slot::text from generate_series(1, (first_one.settings->>'top')::int) as slot);
      return next;
    end loop;
  end $$;

  create function sealane_audit.versions_of_030(e events)
  returns table (at timestamptz, what text, table_id int, version text, data jsonb, person text, who text)
  language sql stable rows 1 ${OWN_PATH} as $$
    select (own->>'at')::timestamptz, own->>'what', table_of(e),
      side, coalesce(own->side, own->'data'), coalesce(case side when 'after' then e.persons[2] end, e.persons[1]), own->>'who'
    from as_jsonb(coalesce(e.event, e.data)) as own
    left join unnest('{before,after}'::text[]) as side on jsonb_typeof(own->side) = 'object'
  $$;

  -- It leaves the transaction read-only, and takes no name from a schema that others can write.
  create function sealane_audit.selected_by(statement text, given text[], trimmed text) returns setof bigint
  language plpgsql set search_path = pg_catalog, pg_temp set timezone = utc set datestyle = 'iso, ymd'
  set cursor_tuple_fraction = 1 set enable_nestloop = off as $$
  declare
    found_rows refcursor; one record;
  begin
    perform set_config('${TRIMMED}', trimmed, true), set_config('transaction_read_only', 'on', true);
    case cardinality(given)
      when 0 then open found_rows no scroll for execute statement;
      ${OPEN}
    end case;
    -- The application's own tables can have a column "number" too.
    if not exists (select from pg_locks where pid = pg_backend_pid() and relation = 'sealane_audit.versions'::regclass) then
      raise exception 'it does not read the view sealane_audit.versions';
    end if;
    loop
      fetch found_rows into one;
      exit when not found;
      begin
        if one.number is null then raise exception 'it gives a null as "number"'; end if;
      exception when undefined_column then raise exception 'it gives no column "number"';
      end;
      return next one.number;
    end loop;
    close found_rows;
  end $$;

  create function sealane_audit.numbered_among(spans int8multirange) returns table (number bigint, id bigint) language sql stable as $$
    select base + n, id from (
      select last - cardinality(ids) as base, ids from batches where last between lower(spans) and upper(spans) + ${BATCH_EVENTS_MAX}
        and spans && int8range(last - ${BATCH_EVENTS_MAX}, last + 1) offset 0
    ) as b, unnest(ids) with ordinality as one (id, n) where spans @> (base + n)
  $$;`;

/**
 * It reads each event once, by its id. The columns of `events` have no statistics, so a planner
 * with a choice would copy them all into temporary files, or read all numbers for each of them.
 */
export const VIEW = `
  create or replace view sealane_audit.versions as
  select n.number, coalesce(old.at, e.at) as at, coalesce(old.what, e.what) as what,
    t.name as "table", coalesce(side.version, old.version) as version,
    encode(case side.version when 'before' then coalesce(e.from_tag, e.to_tag) else e.to_tag end, 'base64') as "row",
    case when e.is_old then old.data when e.table_id is null then as_jsonb(e.data)
      else named_row(e.layout, case side.version when 'before' then e.before else e.after end, t.names, t.dropped) end as data,
    coalesce(old.person, e.persons[case side.version when 'before' then 2 else 1 end]) as person, e.kind,
    case when not is_trimmed then coalesce(e.who, e.login, old.who) end as who
  from (select last - cardinality(ids) as base, ids[:] from batches offset 0) as b
    cross join generate_subscripts(ids, 1) as place
    cross join lateral (select base + place as number,
      (base + place <@ (select nullif(current_setting('${TRIMMED}', true), '')::int8multirange)) is true as is_trimmed) as n
    cross join lateral (
      select at, what, table_id, from_tag, to_tag, layout, before, after, data, persons, kind, who, login,
        ${IS_OF_030} as is_old, case when ${IS_OF_030} then e end as whole
      from events as e where id = ids[place] and notice is null and ${HAS_CONTENT} limit 1) as e
    left join lateral (select * from versions_of_030(e.whole) where e.is_old offset 0) as old on true
    left join lineages() as t on t.id = coalesce(e.table_id, old.table_id)
    left join (values ('before'), ('after')) as side (version)
      on case side.version when 'before' then e.before is not null and not is_trimmed else e.after is not null end;`;

/** Whatever the default privileges say, only those may read the view who can read its tables. */
export const VIEW_RIGHTS = `
  execute format('alter view versions owner to %s', (select relowner::regrole from pg_class where oid = 'events'::regclass));
  for own in
    select format('revoke all on versions from %s', coalesce(nullif(grantee, 0)::regrole::text, 'public'))
    from pg_class, aclexplode(relacl) where oid = 'versions'::regclass and grantee <> relowner
  loop execute own; end loop;
  for own in
    select format('grant select on versions to %s', grantee::regrole) from pg_class, aclexplode(relacl)
    where oid in ('events'::regclass, 'tables'::regclass) and privilege_type = 'SELECT' and grantee <> 0
    group by grantee having count(distinct oid) = 2
  loop execute own; end loop;`;
