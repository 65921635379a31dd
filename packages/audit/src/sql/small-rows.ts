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

  -- With the side '' it takes the new row, or else the old one.
  create function sealane_audit.small_values(s jsonb, side text) returns table (slot int, type oid, ref text, value text)
  language sql stable as $$
    select n, type, ref, case when name is null then 'null' else json_sql(ref, type) end
    from generate_series(1, (s->>'top')::int) as n left join logged_in(s) on slot = n,
      format(case side when '' then 'coalesce(new.%2$s, old.%2$s)' else '%s.%s' end, side, quote_ident(name)) as ref
  $$;
  create function sealane_audit.small_row_sql(s jsonb, side text) returns text language sql stable strict as $$
    select format('array[%s]::text[]', string_agg(value, ', ' order by slot)) from small_values(s, side)
  $$;

  -- The tag of the row, or null if an update may have changed it.
  create function sealane_audit.small_tag_sql(s jsonb, secret text) returns text language sql stable as $$
    select case
      when count(*) = 0 then format($sql$case when tg_op <> 'UPDATE' then %s end$sql$, hash_sql(secret, small_row_sql(s, '')))
      when bool_and(either.type = any('{int2,int4,int8}'::regtype[])) then format(
        $sql$case when (%s or tg_op <> 'UPDATE') and %s then substr(sha256(concat(%s || '{', %s, '}')::bytea), 1, 12) end$sql$,
        string_agg(was.ref || ' = ' || becomes.ref, ' and ' order by n), string_agg(either.ref || ' is not null', ' and ' order by n),
        secret, string_agg(either.ref, $sql$, ',', $sql$ order by n))
      else format($sql$case when tg_op <> 'UPDATE' or %s then %s end$sql$,
        string_agg(format('%s = %s collate "C"', was.value, becomes.value), ' and ' order by n),
        hash_sql(secret, format('array[%s]', string_agg(either.value, ', ' order by n)))) end
    from unnest(key_in(s)) with ordinality as key (slot, n) join small_values(s, '') as either using (slot)
    join small_values(s, 'old') as was using (slot) join small_values(s, 'new') as becomes using (slot)
  $$;

  -- "fits" is the condition under which the columns are those of the settings. The column "bytes"
  -- is computed after the id, and gives lastval() its value back, as next_id does.
  create function sealane_audit.small_rows_source(which int, s jsonb, fits text, secret text) returns text
  language sql stable as $$
    select format($source$
        begin
          small_tag := case when %s then case when %s < ${SMALL_BYTES_MAX} then %s end end;
          theirs := lastval();
        exception when others then null;
        end;$source$, fits,
      (select coalesce(string_agg(size_sql(format('%s.%I', side, name), type), ' + ' order by slot, side), '0')
       from columns_in(s), unnest('{old,new}'::text[]) as side where person or (not omit and virtual is not true)),
      small_tag_sql(s, secret)
    ) || string_agg(format($source$
        if small_tag is not null and tg_op = %L then
          insert into events (table_id, table_name, layout, kind, what, before, from_tag, after, to_tag, rank, persons, is_erasable, bytes)
          values (%s, %L, %L, %L, %L, %s, %s, %s,
            case when theirs is null or setval('echo', theirs, nextval('echo') is not null) is not null then %s end);
          return null;
        end if;$source$,
      op, which, s->>'table', layout_of(s), s->>'kind', lower(op collate "C"),
      coalesce(small_row_sql(s, was) || ', small_tag', 'null, null'),
      coalesce(small_row_sql(s, becomes) || $sql$, small_tag, case when new.xmax <> '0' and is_overtaken(tg_relid, new.ctid) then -1 end$sql$,
        'null, null, null'),
      coalesce((select format('array[%s, %s], num_nulls(new.%3$I, old.%3$I) < 2', person_sql(s, 'new'), person_sql(s, 'old'), name)
        from columns_in(s) where person), 'null, null'),
      ${2 * SHORT_BYTES} * (s->>'top')::int), '' order by op collate "C" desc)
    from (values ('UPDATE', 'old', 'new'), ('INSERT', null, 'new'), ('DELETE', 'old', null)) as ops (op, was, becomes)
    where (op <> 'UPDATE' or key_in(s) <> '{}') and (s->>'top')::int <= ${SLOTS_MAX}
  $$;`;
