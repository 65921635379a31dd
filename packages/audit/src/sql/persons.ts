/**
 * Asks the catalog whom a column names, and remembers each column that has been a table's `person`.
 * `kinds.ts` makes kinds of the answers.
 *
 * A _root_ is the unique column at which a chain of foreign keys ends. A table's settings have:
 *
 *     isStated     whether a user has chosen its `kind`
 *     isNobodys    whether a user has said that its rows have no person
 *     reached      the tables to which its foreign keys have led while it had no person
 *     references   each foreign key that has joined it and a table of the log, in either direction:
 *                  { from, to }, each with { id, slots, names, isLoose }
 *     persons      for each slot that has been the person:
 *                  { name, type, kind, isStated, labels, root, isProven, isMoved }
 *
 * `labels` are all values of `kind` that the events of that column can have. `isMoved` means that
 * the column has had two roots, so one value may stand for two persons.
 */
import { OWN_PATH } from "./settings.js";

export const PERSONS = `
  -- A partition shares the key of the highest table above it that has one.
  create function sealane_audit.own_root(rel oid, col name) returns jsonb language sql stable ${OWN_PATH} as $$
    select jsonb_build_object('place', place(), 'oid', indrelid, 'attnum', attnum, 'table', indrelid::regclass::text,
      'name', (select relname from pg_class where oid = indrelid), 'column', col, 'isPrimary', indisprimary)
    from (select rel, 0 union all select relid, n from pg_partition_ancestors(rel) with ordinality as up (relid, n)) as above (part, height)
    join pg_attribute on attrelid = part and attname = col
    join pg_index on indrelid = part and indisunique and indisvalid and indpred is null and indnkeyatts = 1 and indkey[0] = attnum
    order by height desc, indisprimary desc limit 1
  $$;

  -- Each partition must prove a root. A JSON null stands for one that does not.
  create function sealane_audit.roots_of(rel oid, col name, path text[] default '{}') returns jsonb[]
  language plpgsql stable ${OWN_PATH} as $$
  declare
    here text := format('%s %s', rel, col); choices jsonb[]; targets jsonb; own jsonb[]; roots jsonb[] := '{}';
  begin
    if here = any(path) then return '{"null"}'; end if;
    choices := array(
      select distinct (
        select jsonb_agg(distinct jsonb_build_array(confrelid, theirs.attname))
        from (select leaf.part union select pg_partition_ancestors(leaf.part)) as above (part)
        join pg_constraint on conrelid = above.part and contype = 'f' and conparentid = 0
        join pg_attribute as ours on ours.attrelid = conrelid and ours.attname = col
        join pg_attribute as theirs on theirs.attrelid = confrelid and theirs.attnum = confkey[array_position(conkey, ours.attnum)]
        where (confrelid, theirs.attname) <> (rel, col))
      from parts_of(rel) as leaf where leaf.kind <> 'p' or not exists (select from pg_inherits where inhparent = leaf.part));
    if num_nonnulls(variadic choices) = 0 then return array[coalesce(own_root(rel, col), 'null')]; end if;
    foreach targets in array choices loop
      own := array(select root from jsonb_array_elements(targets) as target,
        unnest(roots_of((target->>0)::oid, target->>1, path || here)) as root where root <> 'null');
      roots := roots || case when own = '{}' then '{"null"}' else own end;
    end loop;
    return array(select distinct unnest(roots));
  end $$;

  -- Where a remembered root leads now. In a restored or rebuilt table only the names are left.
  create function sealane_audit.roots_now(root jsonb) returns jsonb[] language sql stable as $$
    select coalesce(
      (select roots_of(attrelid, attname) from pg_attribute
       where root->>'place' = place() and attrelid = (root->>'oid')::oid and attnum = (root->>'attnum')::int and not attisdropped),
      (select roots_of(attrelid, attname) from pg_attribute where attrelid = table_named(root->>'table') and attname = root->>'column'),
      '{"null"}')
  $$;

  -- Another column that has taken an earlier name of the person, and so may have taken its place.
  create function sealane_audit.rival_in(s jsonb) returns text language sql immutable as $$
    select min(name) from columns_in(s) where not person and s->'person' ? name
  $$;

  -- The settings that a user chooses.
  create function sealane_audit.choices(s jsonb) returns jsonb language sql immutable as $$
    select jsonb_build_object('omit', jsonb_build_array(array(select slot from columns_in(s) where omit), s->'undecided', s->'reveal', coalesce(s->'revealed', '[]')),
      'person', jsonb_build_array((select slot from columns_in(s) where person), coalesce(s->'isNobodys', 'false'), rival_in(s)),
      'kind', jsonb_build_array(s->'kind', coalesce(s->'isStated', 'false')))
  $$;

  create function sealane_audit.with_person(s jsonb) returns jsonb language sql immutable as $$
    select s || jsonb_build_object('persons', coalesce(s->'persons', '{}') || coalesce((
      select jsonb_build_object(slot, earlier || jsonb_build_object('name', name, 'type', type, 'kind', s->'kind',
        'isStated', coalesce(s->'isStated', 'false'), 'labels', array(
          select jsonb_array_elements_text(earlier->'labels') union select s->>'kind'
          union select key from jsonb_each_text(s->'aliases') where value = s->>'kind' order by 1)))
      from columns_in(s), coalesce(s->'persons'->slot::text, '{}') as earlier where person), '{}'))
  $$;

  -- The columns of a table that exist now. It takes no lock, and needs no rights to the table.
  create function sealane_audit.present_in(rel oid, s jsonb) returns table (slot int, name name, type oid, attnum int)
  language sql stable as $$
    select slot, attname, atttypid, a.attnum from columns_in(s) as c join pg_attribute as a on attrelid = rel and not attisdropped
      and case when s->>'place' = (select place()) then a.attnum = c.attnum else attname = c.name end
  $$;

  -- The root of a dropped column or table is the last one that this function has seen.
  create function sealane_audit.with_roots(rel oid, s jsonb) returns jsonb language plpgsql stable as $$
  declare
    one record; roots jsonb[]; own jsonb;
  begin
    for one in select key, value, name from jsonb_each(s->'persons') join present_in(rel, s) on slot = key::int loop
      roots := roots_of(rel, one.name);
      own := one.value || jsonb_build_object('name', one.name, 'isProven', cardinality(roots) = 1 and roots[1] <> 'null');
      if own->'isProven' = 'true' then
        own := own || jsonb_build_object('root', roots[1], 'isMoved',
          own @> '{"isMoved": true}' or (own ? 'root' and roots_now(own->'root') <> roots));
      end if;
      s := jsonb_set(s, array['persons', one.key], own);
    end loop;
    return s || jsonb_build_object('reached', array(select jsonb_array_elements_text(s->'reached') union
      select reached_from(rel)::regclass::text where not exists (select from columns_in(s) where person) order by 1));
  end $$;

  -- Each column that has been the person of a table, and each other one that is a key or has one.
  create function sealane_audit.naming_columns(t tables) returns jsonb[] language sql stable ${OWN_PATH} as $$
    select array(
      select jsonb_build_object('slot', slot, 'name', coalesce(p.name, own->>'name'), 'isPresent', p.name is not null,
        'role', case when own is null then 'other' when slot = (select slot from columns_in(s) where person) then 'person' else 'former' end,
        -- JSON prints these types as their cast to text does.
        'isPlain', coalesce(builtin(coalesce(p.type, (own->>'type')::oid)), 'text'::regtype)
          = any('{bool,int2,int4,int8,numeric,text,varchar,bpchar,name,uuid,date}'::regtype[]),
        'isPadded', builtin(coalesce(p.type, (own->>'type')::oid)) is not distinct from 'bpchar'::regtype,
        'isUnique', own_root(rel, p.name) is not null, 'label', label, 'labels', coalesce(own->'labels', jsonb_build_array(label)),
        'isStated', own @> '{"isStated": true}' is true, 'isMoved', own @> '{"isMoved": true}' is true,
        'roots', case when p.name is not null then roots_of(rel, p.name)
          when own @> '{"isProven": true}' then roots_now(own->'root') else '{"null"}' end)
      from (select case when t.ended is distinct from 'drop' then relation_of(t) end offset 0) as found (rel),
        with_roots(rel, with_person(t.settings)) as s,
        lateral (select * from present_in(rel, s) full join (select key::int, value from jsonb_each(s->'persons')) as e (slot, own) using (slot)) as p,
        coalesce(own->>'kind', likely_kind(rel, p.attnum)) as label
      where own is not null or own_root(rel, p.name) is not null or exists (
        select from parts_of(rel) join pg_constraint on conrelid = part and contype = 'f'
        join pg_attribute as a on attrelid = part and a.attnum = any(conkey) and attname = p.name)
      order by slot)
  $$;

  -- The tables that the foreign keys of this one lead to, also through other tables.
  create function sealane_audit.reached_from(rel oid) returns setof oid language sql stable as $$
    with recursive reached (own) as (
      select rel union
      select confrelid from reached, parts_of(own) join pg_constraint on conrelid = part and contype = 'f' and conparentid = 0
    ) select own from reached where own <> rel
  $$;

  -- The foreign keys between this table and those of the log. Ids and slots outlast a restore.
  create function sealane_audit.references_of(which int, s jsonb) returns setof jsonb language sql stable as $$
    with own as (
      select part from tables as t, parts_of(relation_of(t)) where id = which
    ), ends as (
      select c.oid as key, side, part, attnums, above
      from pg_constraint as c, lateral (values ('from', conrelid, conkey), ('to', confrelid, confkey)) as v (side, part, attnums),
        lateral (select part union select pg_partition_ancestors(part)) as up (above)
      where contype = 'f' and conparentid = 0 and array[conrelid, confrelid] && array(table own)
    ), known as materialized (
      select id, relation_of(t) as above from tables as t where ended is distinct from 'drop'
    ), named as (
      select key, side, jsonb_build_object('id', id, 'slots', slots, 'names', found.names, 'isLoose', is_loose) as one
      from ends join known using (above) join tables as t using (id), lateral (
        select array_agg(slot order by n) as slots, array_agg(name order by n) as names,
          bool_or(coalesce(builtin(type), 'numeric'::regtype) = 'numeric'::regtype
            or exists (select from pg_collation where oid = attcollation and not collisdeterministic)) as is_loose
        from unnest(attnums) with ordinality as k (attnum, n) join pg_attribute as a on attrelid = part and a.attnum = k.attnum
        join present_in(above, case id when which then s else t.settings end) on name = attname) as found
      where cardinality(slots) = cardinality(attnums)
    )
    select jsonb_build_object('from', source.one, 'to', goal.one) from named as source join named as goal using (key)
    where source.side = 'from' and goal.side = 'to'
  $$;

  -- The rows of an event of release 0.3.0. PostgreSQL cannot read JSON that has a zero character.
  create function sealane_audit.old_rows(e events) returns json language sql immutable as $$
    select case when strpos(own, chr(92) || 'u0000') = 0 then own::json end from coalesce(e.event, e.data) as own
  $$;`;
