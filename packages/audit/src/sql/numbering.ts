/**
 * Gives events their numbers. An event gets one only after its transaction has committed. So
 * transactions may commit in any order, and no number is ever skipped.
 *
 * A batch takes the visible events by their ids. The ids that it skips are a _hole_, which later
 * batches look into. A hole is closed when each transaction that could fill it has ended.
 */
import { BATCH_EVENTS_MAX, BATCH_NOTICE_BYTES_MAX } from "../limits.js";
import { BY_INDEX, ONE_PLAN, OWN_PATH } from "./settings.js";

/** The SQLSTATE with which a database says that the ledger has another history of its log. */
export const NOT_THE_LOG = "SL001";

const NOTICE_BYTES = "octet_length(notice) + 1000";

/** The first events without a number. The first of the columns must be `id`. */
function waitingSql(columns: string, most: string | number): string {
  return `(select e.* from holes, unnest(ids) as span,
      lateral (select ${columns} from events where id >= lower(span) and id < upper(span) order by id limit ${most}) as e)
    union all (select ${columns} from events where id > (select high from state) order by id limit ${most})
    order by 1 limit ${most}`;
}

export const NUMBERING = `
  -- Without "offset 0", PostgreSQL would decompress the whole batch once for each of its events.
  create function sealane_audit.numbered(low bigint, high bigint) returns table (number bigint, id bigint)
  language sql stable as $$
    select base + n, id from (
      select last - cardinality(ids) as base, ids from batches where last between low and high + ${BATCH_EVENTS_MAX - 1} offset 0
    ) as b, unnest(ids) with ordinality as one (id, n) where base + n between low and high
  $$;

  -- The ids of the first events without a number. The statistics of that table are often outdated,
  -- so the planner gets no choice.
  create function sealane_audit.waiting(most bigint) returns setof bigint language plpgsql stable ${ONE_PLAN} as $$
  begin
    return query ${waitingSql("id", "most")};
  end $$;

  -- The ids must ascend.
  create function sealane_audit.id_spans(ids bigint[]) returns int8multirange language plpgsql immutable as $$
  begin
    if ids[cardinality(ids)] - ids[1] < cardinality(ids) then return int8multirange(int8range(ids[1], ids[cardinality(ids)] + 1)); end if;
    return (select range_agg(span) from (
      select int8range(min(id), max(id) + 1) from unnest(ids) with ordinality as one (id, n) group by id - n) as runs (span));
  end $$;

  -- Returns the batch after the ledger's last event. It is durable before anybody sends it, so every
  -- relay sends the same.
  create function sealane_audit.take(recorded bigint, recorded_mark uuid, may_number boolean)
  returns table (last bigint, mark uuid, is_last boolean)
  language plpgsql security definer ${OWN_PATH} ${ONE_PLAN} as $$
  declare
    own state; fresh bigint[]; oldest xid8; found_ids bigint[]; notice_bytes bigint;
    cut bigint; taken bigint[]; spans int8multirange;
  begin
    select * into own from state;
    if own.place is distinct from place() or recorded > own.numbered or (recorded_mark is not null
      and not exists (select from batches as b where b.last = recorded and b.mark = recorded_mark)) then
      raise sqlstate '${NOT_THE_LOG}';
    end if;
    -- This transaction gets its id after these holes were made. So all their writers have lower ids.
    fresh := array(select batch from holes where horizon is null);
    if may_number and recorded = own.numbered and (exists (select from holes) or exists (select from waiting(1))) then
      set local synchronous_commit = on;
      select * into own from state for update;
    end if;
    if recorded = own.numbered and pg_current_xact_id_if_assigned() is not null then
      update holes set horizon = pg_current_xact_id() where batch = any(fresh) and horizon is null;
      oldest := pg_snapshot_xmin(pg_current_snapshot());
      select coalesce(array_agg(id), '{}'), sum(size) into found_ids, notice_bytes
      from (${waitingSql(`id, ${NOTICE_BYTES} as size`, BATCH_EVENTS_MAX)}) as sized;
      if notice_bytes >= ${BATCH_NOTICE_BYTES_MAX} then
        cut := (select min(id) from (
          select id, sum((select ${NOTICE_BYTES} from events where id = one.id)) over (order by id) as size from unnest(found_ids) as one (id)
        ) as sized where size >= ${BATCH_NOTICE_BYTES_MAX});
      end if;
      taken := coalesce(found_ids[:array_position(found_ids, cut)], found_ids);
      if taken <> '{}' then
        spans := id_spans(taken);
        update holes set ids = ids - spans where ids && spans;
        update state set numbered = numbered + cardinality(taken), high = greatest(high, upper(spans) - 1);
        insert into batches (last, ids) values (recorded + cardinality(taken), taken);
        insert into holes (batch, ids) select recorded + cardinality(taken), skipped
          from (select int8multirange(int8range(own.high + 1, greatest(own.high + 1, upper(spans)))) - spans) as s (skipped)
          where not isempty(skipped);
      end if;
      is_last := taken = found_ids and cardinality(taken) < ${BATCH_EVENTS_MAX};
      delete from holes where isempty(ids) or (horizon < oldest and is_last);
    end if;
    return query select b.last, b.mark, is_last is true from batches as b where b.last > recorded order by b.last limit 1;
  end $$;

  -- After a migration or a loss of batches, each event that is in no batch waits. It reads all batches.
  create function sealane_audit.renumbered() returns void language sql as $$
    update state set numbered = (select coalesce(max(last), 0) from batches),
      high = (select coalesce(max(id), 0) from batches, unnest(ids) as id);
    delete from holes;
    insert into holes (batch, ids)
      select 0, range_agg(int8range(earlier + 1, id)) from (
        select id, lag(id, 1, 0::bigint) over (order by id) as earlier from batches, unnest(ids) as id where id > 0
      ) as pairs where id > earlier + 1 having count(*) > 0;
  $$;

  -- The ledger's events up to "agreed" are this database's too. Its later ones are the given events
  -- of this database, or are lost. They are given in runs, or by release 0.4.0 as an object.
  create function sealane_audit.restore(
    agreed bigint, recorded bigint, recorded_mark uuid, matched jsonb, lost jsonb, actor text, more text
  ) returns void language plpgsql ${BY_INDEX} as $$
  declare
    straddling bigint[]; free int8multirange; is_sound boolean; top bigint;
  begin
    perform from state for update;
    perform drop_parts(first, first) from index_parts; -- Another server may also hash differently.
    select unnumbered_ids() + coalesce(range_agg(int8range(id, id + 1)) filter (where id > 0), '{}'),
        agreed + count(*) = (select numbered from state)
      into free, is_sound from numbered(agreed + 1, (select numbered from state));
    straddling := array(select id from numbered((select coalesce(max(last), 0) + 1 from batches where last <= agreed), agreed) order by number);
    delete from batches where last > agreed;
    if straddling <> '{}' then insert into batches (last, ids) values (agreed, straddling); end if;
    insert into batches (last, ids) select max(n), array_agg(id order by n) from (
      select n, max(id) as id from (
        select n, (matched->>n::text)::bigint from generate_series(agreed + 1, recorded) as n
        union all select number + step, id + step
        from jsonb_to_recordset(case jsonb_typeof(matched) when 'array' then matched end) as run (number bigint, id bigint, count int),
          generate_series(0, count - 1) as step where number + step <= recorded
      ) as pairs (n, id) group by n
    ) as own group by (n - 1) / ${BATCH_EVENTS_MAX};
    update batches set mark = coalesce(recorded_mark, mark) where last = recorded;
    update state set place = place();
    if is_sound then
      select free - coalesce(range_agg(int8range(id, id + 1)), '{}'), max(id) into free, top from numbered(agreed + 1, recorded) where id > 0;
      update state set numbered = recorded, high = greatest(high, top) returning free * int8multirange(int8range(1, high + 1)) into free;
      delete from holes;
      insert into holes (batch, ids) select 0, free where not isempty(free);
    else
      perform renumbered();
    end if;
    perform unpack_unnumbered();
    perform announce('restore', jsonb_build_object('events', spans), actor => actor, more => more)
      from jsonb_array_elements(lost) as spans;
  end $$;`;
