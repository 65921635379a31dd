/**
 * Says whether rows can have changed without events, and who has done that.
 *
 * Each such occasion since the last comparison is a _cause_. It names somebody only if the event
 * trigger has seen that session's own statement.
 */

/** An earlier release kept no causes, so each of its tables may have one. */
export const CAUSES_TABLE = `
  create table sealane_audit.causes (
    table_id int, id uuid default gen_random_uuid(), who text, login text, role text,
    was_off boolean not null default false, -- the triggers may have been off
    primary key (table_id, id)
  );
  insert into causes (table_id) select id from tables where ended is null;`;

export const CAUSES = `
  create function sealane_audit.add_cause(which int, is_own boolean default false) returns void language sql as $$
    insert into causes (table_id, who, login, role) select which, own.* from (select) as one left join (
      select nullif(current_setting('audit.who', true), ''), session_user, nullif(current_setting('role'), 'none')) as own on is_own
  $$;

  -- A baseline names the user who reads the table. Differences are somebody's only if each
  -- revision has a cause, and all of those name the same.
  create function sealane_audit.author_of(t tables, out who text, out login text, out role text) language sql stable as $$
    select nullif(current_setting('audit.who', true), ''), session_user::text, nullif(current_setting('role'), 'none') where t.settled = 0
    union all select min(who), min(login), min(role) from causes where table_id = t.id
    having t.settled > 0 and count(*) = t.revision - t.settled and count(distinct array[who, login, role]) = 1
  $$;

  -- For a notice of something that this session has only noticed.
  create function sealane_audit.unsign(own bigint) returns void language sql set enable_seqscan = off set jit = off as $$
    update events set who = null, login = null, role = null where id = own
  $$;

  -- Whether a label or a composite type that the table had is printed in another way now.
  create function sealane_audit.is_retyped(seen jsonb, found_now jsonb) returns boolean language sql immutable as $$
    select exists (
      select split_part(one, ' ', 1) from jsonb_array_elements_text(found_now->'shape'->3) as one where not seen->'shape'->3 ? one
      intersect select split_part(one, ' ', 1) from jsonb_array_elements_text(seen->'shape'->3) as one)
  $$;

  -- Whether the same row can have another tag now. A tag is made from the key as JSON prints it.
  create function sealane_audit.is_rekeyed(t tables, s jsonb, found_now jsonb) returns boolean language sql stable as $$
    select key_in(s) <> key_in(t.settings) or exists (
      select from logged_in(s) as c join logged_in(t.settings) as was using (slot),
        lateral (select array[c.type, was.type]::regtype[]) as pair (types)
      where slot = any(key_in(s)) and not (types <@ '{int2,int4,int8}' or types <@ '{text,varchar}' or types = '{text,uuid}')
        and case when least(c.type, was.type) < 16384 or found_now->'relation' = t.seen->'relation' -- A restore gives types new oids.
          then c.type <> was.type or (builtin(c.type) is null and is_retyped(t.seen, found_now))
            or split_part(found_now->'shape'->2->>(c.attnum - 1), ' ', -1) <> split_part(t.seen->'shape'->2->>(was.attnum - 1), ' ', -1) end)
  $$;

  -- Whether equal keys may be printed in several ways, and so have several tags. Only the types that
  -- are known to have one way do not count. A length or a scale pads each value.
  create function sealane_audit.has_spellings(s jsonb) returns boolean language sql stable as $$
    with recursive below (type, typmod, rules) as (
      select atttypid, atttypmod, attcollation from pg_attribute where attrelid = (s->>'oid')::oid
        and attnum = any(array(select attnum from logged_in(s) where slot = any(key_in(s))))
      union all select own.*, rules from below, lateral (
        select case typtype when 'd' then typbasetype else typelem end, greatest(typmod, typtypmod)
        from pg_type where oid = type and (typtype = 'd' or typcategory = 'A') limit 1) as own
    ) select exists (
      select from below where (select not collisdeterministic from pg_collation where oid = rules) or not (
        type = any('{bool,int2,int4,int8,oid,money,text,varchar,name,uuid,bytea,bit,varbit,date,time,timetz,timestamp,timestamptz,
          inet,cidr,macaddr,macaddr8,pg_lsn,int4range,int8range,daterange,tsrange,tstzrange}'::regtype[])
        or (type = any('{numeric,bpchar}'::regtype[]) and typmod >= 0)
        or (select typtype in ('d', 'e') or (typcategory = 'A' and typelem <> 0) from pg_type where oid = type)))
  $$;

  -- Whether the catalog proves that the log still gives each row of the same files, under the new
  -- settings. Without a key, the tag of a row changes with the list of its columns.
  create function sealane_audit.keeps_rows(t tables, s jsonb, found_now jsonb) returns boolean language sql stable as $$
    select current_setting('transaction_isolation') = 'read committed'
      and (t.settled < t.revision or not exists (select from causes where table_id = t.id))
      and not is_retyped(t.seen, found_now) and not exists (select from parts_of((s->>'oid')::oid) where kind = 'f')
      and key_in(s) = key_in(t.settings) and (key_in(s) <> '{}'
        or (s->'top' = t.settings->'top' and array(select slot from logged_in(s)) = array(select slot from logged_in(t.settings))))
      and not exists (
        select from logged_in(s) as c left join logged_in(t.settings) as was using (slot)
        where case when slot <= (t.settings->>'top')::int
          then (c.type = was.type or array[c.type, was.type]::regtype[] <@ '{text,varchar}') is not true
          else exists (select from jsonb_object_keys(t.seen->'files') as part, lateral (
              select left(substr(array_to_json(case when builtin(c.type) is not null then attmissingval end)::text, 2), -1) as fill, atthasmissing
              from pg_attribute where attrelid = part::oid and attname = c.name limit 1) as own
            where own.fill is distinct from c.fill or (atthasmissing and c.fill is null)) end)
  $$;

  -- After a statement such as "enable trigger user": whether the triggers have fired all the time.
  -- The event trigger would have left a cause if they had been off before.
  create function sealane_audit.has_stayed_on(t tables, found_now jsonb) returns boolean language sql stable as $$
    select current_setting('transaction_isolation') = 'read committed' and current_setting('session_replication_role') <> 'replica'
      and (found_now->'relation', found_now->'function', found_now->'guard')
        is not distinct from (t.seen->'relation', t.seen->'function', t.seen->'guard')
      and not exists (select from causes where table_id = t.id and was_off)
      and not exists (select from jsonb_each_text(t.seen->'triggers') where not exists (
        select from pg_trigger where oid = split_part(value, ' ', 1)::oid and tgenabled in ('A', 'O') and found_now->'triggers' ? key))
      and not exists (select from lacking(relation_of(t), t.id) where is_needed and not t.seen->'triggers' ? concat_ws(' ', part::oid, name))
  $$;`;
