/** Functions that keep the log out of the application's way. */
import { OWN_PATH, SCHEMAS, SHORT_WAITS } from "./settings.js";

export const LOCK_BRIEFLY = `
  -- Between two tries, the writers that have queued behind this one run.
  create function sealane_audit.lock_briefly(rel regclass, mode text, tries int) returns void
  language plpgsql ${OWN_PATH} ${SHORT_WAITS} as $$
  begin
    for try in 1 .. greatest(tries, 1) loop
      if try > 1 then perform pg_sleep(0.3); end if;
      begin
        execute format('lock table %s in %s mode', rel, mode);
        return;
      exception when lock_not_available then null;
      end;
    end loop;
    raise lock_not_available using message =
      format('an open transaction or a vacuum holds the table %s. Try again when it has ended', rel);
  end $$;`;

export const SESSION = String.raw`
  -- Runs a query of the library in a transaction of its own, which joins no serializable conflict.
  -- It answers null inside a transaction of the application. See database.ts.
  create procedure sealane_audit.alone(statement text, given text, inout answer text) language plpgsql as $$
  declare
    a text[];
  begin
    if pg_catalog.current_setting('sealane_audit.probe', true) = 'open' then return; end if;
    if pg_catalog.current_setting('transaction_isolation') <> 'read committed' then
      commit;
      set transaction isolation level read committed;
    end if;
    set local search_path = ${SCHEMAS};
    set local jit = off;
    set local audit.who = ''; -- The application may have named somebody for the whole session.
    a := array(select json_array_elements_text(given::json));
    execute format('select coalesce(json_agg(q), ''[]'')::text from (%s) as q', reading_packs(statement))
      into answer using a[1], a[2], a[3], a[4], a[5], a[6], a[7];
    if getdatabaseencoding() <> 'UTF8' then answer := encode(utf8_of(answer), 'base64'); end if;
  end $$;

  -- A database may hold bytes that have no character. Each becomes the character of its number.
  create function sealane_audit.utf8_of(json_text text) returns bytea language plpgsql as $$
  declare
    one text;
  begin
    if getdatabaseencoding() = 'SQL_ASCII' then return convert_to(json_text, 'SQL_ASCII'); end if;
    return convert_to(json_text, 'UTF8');
  exception when untranslatable_character then
    for one in select distinct hit[1] from regexp_matches(json_text, E'[^\\x01-\\x7f]', 'g') as hit loop
      begin
        perform convert_to(one, 'UTF8');
      exception when untranslatable_character then
        json_text := replace(json_text, one,
          regexp_replace(encode(convert_to(one, 'SQL_ASCII'), 'hex'), '..', E'\\\\u00\\&', 'g'));
      end;
    end loop;
    return convert_to(json_text, 'UTF8');
  end $$;

  -- Applications ask lastval() for the id of their new row. So another sequence repeats that value.
  create function sealane_audit.next_id() returns bigint language plpgsql as $$
  declare
    theirs bigint; ours bigint;
  begin
    begin
      theirs := lastval();
    exception when object_not_in_prerequisite_state or insufficient_privilege then null;
    end;
    -- The relay relies on the transaction having its id before its event has one.
    ours := case when pg_current_xact_id() is not null then nextval('sealane_audit.events_id_seq') end;
    theirs := case when theirs is null then null
      when nextval('sealane_audit.echo') is not null then setval('sealane_audit.echo', theirs) end;
    return ours;
  end $$;
  grant select on sequence echo to public;`;
