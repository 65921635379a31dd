/** Sets the rights to what a migration adds. Its role and the default privileges do not count. */

/** A relay calls these to compare tables, and to keep the bookmark of `check`. */
export const COMPARING_CALLS = ["differences_step", "versions_step", "sweep_step", "move_bookmark"];

/**
 * A block that gives new objects to the owner of the log. Its relays may read the tables and call
 * the functions, and no others may. The tables refuse replicated rows.
 */
export function adoptSql(added: Readonly<Record<"tables" | "functions" | "types", readonly string[]>>): string {
  const { tables, functions, types } = added;
  const objects = [
    ...tables.map((name) => `table ${name}`),
    ...functions.map((name) => `function ${name}`),
    ...types.map((name) => `type ${name}`),
  ];
  const forFunctions = (verb: string, preposition: string): string =>
    functions.length === 0 ? "" : `${verb} on function ${functions} ${preposition} %1$s`;
  return `
  declare
    log_owner regrole := (select proowner from pg_proc where oid = 'take'::regproc);
  begin
    foreach own in array '{${objects}}'::text[] loop execute format('alter %s owner to %s', own, log_owner); end loop;
    foreach own in array '{${tables}}'::text[] loop
      execute format('create trigger own_log before insert or update or delete on %I for each row
                      when (current_query() is null and pg_trigger_depth() = 0) execute function skip_row()', own);
      execute format('alter table %I enable replica trigger own_log', own);
    end loop;
    for own in select 'public' union select grantee::regrole::text from (
      select relacl from pg_class where oid = any('{${tables}}'::regclass[])
      union all select proacl from pg_proc where oid = any('{${functions}}'::regproc[])
    ) as objects (acl), aclexplode(acl) where grantee not in (0, log_owner) loop
      execute format('revoke all on ${tables} from %1$s; ${forFunctions("revoke all", "from")}', own);
    end loop;
    for own in select grantee::regrole from pg_proc, aclexplode(proacl) where oid = 'take'::regproc and grantee <> 0 loop
      execute format('grant select on ${tables} to %1$s; ${forFunctions("grant execute", "to")}', own);
    end loop;
  end;`;
}
