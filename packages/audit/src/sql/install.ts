/** The statements that make the schema `sealane_audit`, or migrate it from an earlier release. */

import { COLUMNS } from "./columns.js";
import { COMPARING, COMPARING_RIGHTS, COMPARING_TABLES } from "./comparing.js";
import { FINDING } from "./finding.js";
import { FORGETTING } from "./forgetting.js";
import { INDEX_RIGHTS, INDEX_TABLES, INDEXING } from "./indexing.js";
import { MASK_KEY } from "./masking.js";
import { MENDING } from "./mending.js";
import { NOTING } from "./noting.js";
import { NUMBERING } from "./numbering.js";
import { PACKING, PACKS_TABLE } from "./packing.js";
import { PERSONS } from "./persons.js";
import { RELEASE_040 } from "./release-040.js";
import { adoptSql } from "./rights.js";
import { HOLD_COLUMNS, SELECTING, VIEW, VIEW_RIGHTS } from "./selecting.js";
import { LOCK_BRIEFLY, SESSION } from "./session.js";
import { SUMMARIES, SUMMARIES_TABLES } from "./summaries.js";
import {
  FEW_STATISTICS,
  REFUSE_REPLICATED,
  SCHEMA_VERSION,
  TABLES_VERSION,
  TO_VERSION_2,
  VERSION_1,
} from "./tables.js";
import { WATCHING } from "./watching.js";

/** A replaced function keeps its rights. The functions of the triggers are not among these. */
const FUNCTIONS = [
  SESSION,
  COLUMNS,
  NOTING,
  MENDING,
  PERSONS,
  WATCHING,
  NUMBERING,
  COMPARING,
  INDEXING,
  FINDING,
  FORGETTING,
  SELECTING,
  PACKING,
  SUMMARIES,
  RELEASE_040,
]
  .join("\n")
  .replace(/^ {2}create (?=function|procedure)/gm, "  create or replace ");

/**
 * 0 if there is no log. It needs no rights, and no row, which a dump of the schema alone lacks.
 * `to_regclass` would not hear what another session did while this one waited.
 */
export const VERSION_FOUND = `coalesce(
    (select prosrc::text from pg_catalog.pg_proc join pg_catalog.pg_namespace as n on n.oid = pronamespace
     where nspname = 'sealane_audit' and proname in ('schema_version', 'log_version') order by proname limit 1),
    (select 'select 1' from pg_catalog.pg_tables where schemaname = 'sealane_audit' and tablename = 'state'),
    'select 0')`;

/** Default privileges of the database must not give the application a way into the log. */
const REVOKE = `
  for own in
    select format('revoke all on %s from %s', what, coalesce(nullif(grantee, 0)::regrole::text, 'public')) from (
      select 'schema sealane_audit', nspowner, nspacl from pg_namespace where nspname = 'sealane_audit'
      union all select 'table ' || oid::regclass, relowner, relacl from pg_class
      where relnamespace = 'sealane_audit'::regnamespace and oid not in ('echo'::regclass, 'events'::regclass)
      union all select 'table events', relowner, relacl from pg_class where oid = 'events'::regclass and is_new
      union all select 'function ' || oid::regprocedure, proowner, coalesce(proacl, acldefault('f', proowner)) from pg_proc
      where pronamespace = 'sealane_audit'::regnamespace and prosecdef and prorettype <> 'trigger'::regtype
    ) as objects (what, owner, acl), aclexplode(acl) where grantee <> owner and (is_new or what not like 'schema %')
  loop execute own; end loop;`;

/**
 * The other functions run with the rights of their caller. If a superuser adds one, the owner of
 * the log must still be able to replace it.
 */
const GRANT = `
  for own in select oid::regprocedure from pg_proc where pronamespace = 'sealane_audit'::regnamespace and not prosecdef loop
    execute format('grant execute on routine %s to public', own);
    execute format('alter routine %s owner to %s', own, (select proowner::regrole from pg_proc where oid = 'take'::regproc));
  end loop;`;

/** A role that could dump the log must still be able to. It could read each secret before. */
const KEEP_READERS = `
  for own in
    select format('grant select on %s to %s', added.oid::regclass, reader::regrole) from pg_class as added, (
      select grantee from pg_class, aclexplode(relacl)
      where oid in ('events'::regclass, 'tables'::regclass) and privilege_type = 'SELECT' and grantee <> 0
      group by grantee having count(distinct oid) = 2) as readers (reader)
    where relnamespace = 'sealane_audit'::regnamespace and relkind in ('r', 'S') and added.oid <> all(existing)
  loop execute own; end loop;`;

/** One statement, so it is atomic with a pool too. It does nothing if the log is up to date. */
export const INSTALL = `do $install$
declare
  names text[] := array['search_path', 'check_function_bodies', 'client_min_messages'];
  earlier text[] := array(select pg_catalog.current_setting(pg_catalog.unnest(names)));
  found_version text; is_new boolean; own text; existing oid[];
begin
  perform pg_catalog.pg_advisory_xact_lock(pg_catalog.hashtext('sealane_audit'));
  found_version := ${VERSION_FOUND};
  if found_version not in ('select 0', 'select 1', 'select 2', 'select 3', 'select 4', 'select 5', 'select 6') then return; end if;
  is_new := found_version = 'select 0';
  set local search_path = pg_catalog, sealane_audit, pg_temp;
  set local check_function_bodies = off;
  set local client_min_messages = warning;
  if is_new then ${VERSION_1}
  end if;
  if found_version < 'select 2' then ${[LOCK_BRIEFLY, TO_VERSION_2, REFUSE_REPLICATED].join("\n")}
  end if;
  existing := array(select oid from pg_class where relnamespace = 'sealane_audit'::regnamespace);
  if found_version < 'select 4' then ${[INDEX_TABLES, COMPARING_TABLES, PACKS_TABLE, SUMMARIES_TABLES].join("\n")}
  end if;
  ${FUNCTIONS}
  ${HOLD_COLUMNS}
  ${VIEW}
  create or replace function sealane_audit.schema_version() returns int language sql as 'select ${TABLES_VERSION}';
  create or replace function sealane_audit.log_version() returns int language sql as 'select ${SCHEMA_VERSION}';
  if found_version >= 'select 2' then
    update state set version = ${SCHEMA_VERSION};
  else
    insert into state (version) values (${SCHEMA_VERSION}); ${REVOKE}
  end if;
  ${GRANT}
  if found_version < 'select 4' then
    ${INDEX_RIGHTS}
    ${adoptSql({ tables: ["packs", "summaries", "summary_parts"], functions: [], types: [] })}
    ${FEW_STATISTICS}
    ${MASK_KEY}
    ${COMPARING_RIGHTS}
  end if;
  ${KEEP_READERS}
  ${VIEW_RIGHTS}
  perform set_config(name, value, true) from unnest(names, earlier) as setting (name, value);
end $install$`;
