/**
 * The first part of a table's trigger, which notes a small row with one statement.
 *
 * PostgreSQL prepares each expression anew in each transaction, and for a small row that is most of
 * the cost. So this part has few of them. Its insert must not be in a block that catches errors,
 * because each row would then take a transaction id. Instead, such a block first shows that the row
 * can be printed. Any other row takes the general way of noting.ts, which makes the same event.
 */

/** The old and the new row together. PostgreSQL keeps so little within the row itself. */
const SMALL_BYTES_MAX = 2_000;
/** These types are short, and each of their values can be printed. */
const SHORT_TYPES = "{bool,int2,int4,int8,float4,float8,uuid,date,time,timestamp,timestamptz}";
/** For the estimate of an event's size. */
const SHORT_BYTES = 40;
/** A wider table would gain nothing, and the sum of its sizes would be nested deeply. */
const SLOTS_MAX = 100;

export const SMALL_ROWS = `
  create function sealane_audit.size_sql(ref text, type oid) returns text language sql stable as $$
    select case when type = any('${SHORT_TYPES}'::regtype[]) then null
      when type = any('{text,varchar,bpchar,bytea}'::regtype[]) then format('coalesce(octet_length(%s), 0)', ref)
      else format('case when pg_column_size(%s) > ${SMALL_BYTES_MAX / 4} then ${SMALL_BYTES_MAX} else coalesce(octet_length(%s), 0) end',
        ref, json_sql(ref, type)) end
  $$;

  create function sealane_audit.small_values(s jsonb, side text) returns table (slot int, type oid, ref text, value text)
  language sql stable as $$
    select n, type, ref, case when name is null then 'null' else json_sql(ref, type) end
    from generate_series(1, (s->>'top')::int) as n left join logged_in(s) on slot = n, concat(side, '.', quote_ident(name)) as ref
  $$;
  create function sealane_audit.small_row_sql(s jsonb, side text) returns text language sql stable strict as $$
    select format('array[%s]::text[]', string_agg(value, ', ' order by slot)) from small_values(s, side)
  $$;

  -- The tag of the row, or null if its two sides may have different ones. Only an update has two.
  create function sealane_audit.small_tag_sql(s jsonb, secret text, side text, other_side text) returns text
  language sql stable as $$
    select case
      when count(*) = 0 then hash_sql(secret, small_row_sql(s, side))
      when bool_and(own.type = any('{int2,int4,int8}'::regtype[])) then format(
        $sql$case when %s then substr(sha256((%s || '{' || %s || '}')::bytea), 1, 12) end$sql$,
        string_agg(own.ref || ' = ' || other.ref, ' and ' order by n), secret, string_agg(own.value, $sql$ || ',' || $sql$ order by n))
      else format(case when side = other_side then '%2$s' else 'case when %s then %s end' end,
        string_agg(format('%s = %s collate "C"', own.value, other.value), ' and ' order by n),
        hash_sql(secret, format('array[%s]', string_agg(own.value, ', ' order by n)))) end
    from unnest(key_in(s)) with ordinality as key (slot, n)
    join small_values(s, side) as own using (slot) join small_values(s, other_side) as other using (slot)
  $$;

  -- A salt is the hash of this key and the event's id, which costs less than new random bytes. The
  -- function is declared immutable, so each connection draws keys of its own when it plans. They
  -- are stored nowhere. Keep it out of the insert, whose plan auto_explain could log.
  create function sealane_audit.salt_key() returns bytea language plpgsql immutable as $$
  begin
    return uuid_send(gen_random_uuid()) || uuid_send(gen_random_uuid());
  end $$;

  -- The column "bytes" is computed after the id, and gives lastval() its value back, as next_id does.
  create function sealane_audit.small_insert_sql(which int, s jsonb, op text, was text, becomes text, rank text) returns text
  language sql stable as $$
    select format($source$
            small_salt := substr(sha256(salt_key() || int8send(nextval('events_id_seq'))), 1, 16);
            insert into events (id, salt, table_id, table_name, layout, kind, what, before, from_tag, after, to_tag, rank, persons, is_erasable, bytes)
            overriding system value values (currval('events_id_seq'), small_salt, %s, %L, %L, %L, %L, %s, %s, %s, %s,
              case when theirs is null or setval('echo', theirs, nextval('echo') is not null) is not null then %s end);
            return null;$source$,
      which, s->>'table', layout_of(s), s->>'kind', lower(op collate "C"),
      coalesce(small_row_sql(s, was) || ', small_tag', 'null, null'),
      coalesce(small_row_sql(s, becomes) || ', small_tag', 'null, null'), rank,
      coalesce((select format('array[%s, %s], num_nulls(new.%3$I, old.%3$I) < 2', person_sql(s, 'new'), person_sql(s, 'old'), name)
        from columns_in(s) where person), 'null, null'),
      ${2 * SHORT_BYTES} * (s->>'top')::int)
  $$;

  -- "fits" is the condition under which the columns are those of the settings. A row that may be
  -- overtaken has an insert of its own, because PostgreSQL also prepares a call that it never makes.
  create function sealane_audit.small_rows_source(which int, s jsonb, fits text, secret text) returns text
  language sql stable as $$
    select string_agg(format($source$
        if tg_op = %L then
          begin
            small_tag := case when %s then case when %s < ${SMALL_BYTES_MAX} then %s end end;
            theirs := lastval();
          exception when others then null;
          end;
          if small_tag is not null %s
          end if;
        end if;$source$,
      op, fits,
      (select coalesce(string_agg(size_sql(format('%s.%I', side, name), type), ' + ' order by slot, side), '0')
       from columns_in(s), unnest(array[was, becomes]) as side where side is not null and (person or (not omit and virtual is not true))),
      small_tag_sql(s, secret, coalesce(becomes, was), coalesce(was, becomes)),
      format(case op when 'DELETE' then 'then %s' else $source$and new.xmax = '0' then %s
          elsif small_tag is not null then %s$source$ end,
        small_insert_sql(which, s, op, was, becomes, 'null'),
        small_insert_sql(which, s, op, was, becomes, 'case when is_overtaken(tg_relid, new.ctid) then -1 end'))
    ), '' order by op collate "C" desc)
    from (values ('UPDATE', 'old', 'new'), ('INSERT', null, 'new'), ('DELETE', 'old', null)) as ops (op, was, becomes)
    where (op <> 'UPDATE' or (key_in(s) <> '{}' and not exists (select from undecided_in(s)))) and (s->>'top')::int <= ${SLOTS_MAX}
  $$;`;
