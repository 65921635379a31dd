/**
 * Erasure, expiry, holds and acknowledgements. Only the owner of the log has the rights for them.
 *
 * Invariant: a hold without `person` and `table_name` covers all events for each release that does
 * not know its other columns. So a new sort of hold must leave both null, and what the hold of a
 * person or a table covers must never grow. Otherwise an earlier program destroys held events.
 */
import { BY_INDEX } from "./settings.js";

/** The SQLSTATE with which a database says that it has a hold that its caller has not seen. */
export const NEW_HOLD = "SL002";

/** It is on in a transaction whose caller has seen each hold. */
const KNOWS_HOLDS = "sealane_audit.knows_holds";

/** What a user has decided of the hold `h`. The rest changes each time that its query runs. */
export const DECIDED = "to_jsonb(h) - '{selected,shapes}'::text[]";

export const FORGETTING = String.raw`
  create function sealane_audit.require_owner() returns void language sql as $$ update holds set name = name where false $$;

  -- An event of release 0.3.0 has no kind, but it names its table or partition.
  create function sealane_audit.table_of(e events) returns int language sql stable as $$
    select coalesce(e.table_id, (
      select max(id) from tables as t,
        (select substring(coalesce(e.event, e.data) from E'^\\{(?:"at" : .*?"what" : "[a-z]+", )?"table" : ("(?:[^"\\\\]|\\\\.)*")')::json #>> '{}') as own (name)
      where name = any(names) or (name is not null and is_below(table_named(name), relation_of(t)))))
  $$;

  -- A condition that each row of the person $1 meets, and that an index of the application can serve.
  create function sealane_audit.typed_sql(s jsonb, given text) returns text language plpgsql as $$
  declare
    own record;
  begin
    select name, format_type(builtin(type), -1) as base into own from columns_in(s) join pg_type on oid = type
    where person and typcategory <> 'A' and builtin(type) = any('{int2,int4,int8,numeric,uuid,bpchar}'::regtype[]);
    if not found then return 'true'; end if;
    execute format('select $1::%s', own.base) using given;
    return format('r.%I = $1::%s', own.name, own.base);
  exception when data_exception then return 'false'; -- No value of that type has this text.
  end $$;

  -- The tables that still have a row of this person.
  create function sealane_audit.tables_with(given text, given_kind text) returns setof text
  language plpgsql set enable_seqscan = off as $$
  declare
    s jsonb; rel regclass; has_row boolean;
  begin
    for rel, s in select relation_of(t), settings from tables as t
      where ended is null and settings->>'kind' = coalesce(given_kind, settings->>'kind') and relation_of(t) is not null
    loop
      s := resolve(rel, s);
      execute format('select exists (select from %s as r where %s = $1 and %s)', rel, person_sql(s, 'r'), typed_sql(s, given)) into has_row using given;
      if has_row then return next rel::text; end if;
    end loop;
  end $$;

  -- No hold can begin until this transaction ends.
  create function sealane_audit.require_holds(known jsonb) returns void language plpgsql as $$
  begin
    lock table holds in share mode;
    if exists (select from holds as h where not known @> jsonb_build_array(${DECIDED})) then raise sqlstate '${NEW_HOLD}'; end if;
    perform set_config('${KNOWS_HOLDS}', 'on', true);
  end $$;

  -- Takes the inner layers off events. The seed is the digest of what goes, so the rest stays proven.
  -- Without an action, it repeats a decision that the ledger has already.
  create function sealane_audit.strip(stripped json, action text, facts jsonb, actor text, more text) returns void
  language plpgsql ${BY_INDEX} set enable_hashjoin = off set enable_mergejoin = off as $$
  declare
    terms bigint[];
  begin
    if action is not null and current_setting('${KNOWS_HOLDS}', true) is distinct from 'on' then perform require_no_hold(); end if;
    terms := begin_unindexing(stripped);
    update events as e set salt = decode(given.seed, 'hex'), depth = given.depth,
      event = null, who = null, login = null, role = null, tx = null, before = null, data = null,
      persons = case given.depth when 4 then persons[:1] end, kind = case given.depth when 4 then kind end,
      after = case given.depth when 4 then after end, layout = case given.depth when 4 then layout end,
      bytes = case given.depth when 4 then bytes end
    from json_to_recordset(stripped) as given (id bigint, seed text, depth int)
    where e.id = given.id and coalesce(e.depth, 5) > given.depth;
    perform end_unindexing(stripped, terms);
    if action is not null then perform announce(action, facts, actor => actor, more => more); end if;
  end $$;

  create function sealane_audit.strip_all(groups json, actor text, more text, known jsonb) returns void language plpgsql as $$
  begin
    perform require_holds(known);
    perform strip(stripped, what, facts, actor, more) from json_to_recordset(groups) as own (stripped json, what text, facts jsonb);
  end $$;

  -- The notice names no person, because it stays for ever.
  create function sealane_audit.hold(given text, held_table text, held_kind text, held_person text, actor text, more text)
  returns void language plpgsql as $$
  begin
    insert into holds values (given, held_table, held_kind, held_person) on conflict do nothing;
    if found then
      perform announce('hold', jsonb_build_object('hold', given), name => held_table, actor => actor, more => more);
    elsif not exists (
      select from holds where (name, table_name, kind, person, selection) is not distinct from (given, held_table, held_kind, held_person, null)
    ) then
      raise exception 'the hold "%" exists, and covers something else. Choose another name', given;
    end if;
  end $$;
  create function sealane_audit.release(given text, actor text, more text) returns void language plpgsql as $$
  begin
    delete from holds where name = given;
    if not found then raise exception 'there is no hold "%"', given; end if;
    perform announce('release', jsonb_build_object('hold', given), actor => actor, more => more);
  end $$;

  -- After a restore, the database may have another hold of that name than the ledger, or none.
  create function sealane_audit.hold_again(given text, held_table text, held_kind text, held_person text, actor text, more text)
  returns void language sql as $$
    delete from holds where name = given;
    select hold(given, held_table, held_kind, held_person, actor, more);
  $$;

  -- It replaces a hold of that name in the same transaction, so no moment is without one.
  create function sealane_audit.hold_selected(
    given text, its_selection text, its_selected int8multirange, its_shapes jsonb, actor text, more text, known jsonb
  ) returns void language plpgsql as $$
  begin
    lock table holds in share row exclusive mode;
    if exists (select from holds as h where name = given and ${DECIDED} is distinct from known) then
      raise exception 'somebody has changed the hold "%" meanwhile. Run this again', given;
    end if;
    perform hold_again(given, null, null, null, actor, more);
    update holds set selection = its_selection, selected = its_selected, shapes = its_shapes where name = given;
  end $$;
  create function sealane_audit.remember_selected(given text, its_selection text, its_selected int8multirange, its_shapes jsonb)
  returns void language sql as $$
    update holds set selected = selected + its_selected, shapes = its_shapes where name = given and selection = its_selection
  $$;

  -- The next step of settle then records how the table differs from the log.
  create function sealane_audit.accept(which int) returns void language sql as $$
    update tables set has_gap = false, revision = revision + 1 where id = which
  $$;`;
