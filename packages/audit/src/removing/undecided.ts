/** An undecided foreign key may lead to a person, and the log cannot follow it. */
import { safeText } from "@sealane/wire";
import { AuditError } from "../errors.js";
import type { OpenLog } from "../log.js";

const FIRST_LINK = `select settings->>'table' as table, name from tables as t, columns_in(settings)
  where ended is null and settings->'undecided' ? slot::text
    and ($1::boolean or exists (select from holds where person is not null))
    and exists (select from parts_of(relation_of(t)) join pg_constraint on conrelid = part and contype = 'f'
      join pg_attribute as a on attrelid = part and a.attnum = any(conkey) where attname = name)
  order by id, slot limit 1`;

/**
 * The hold of a query needs no such check, because a new column makes it stale.
 * @param isOfPerson - Whether the call erases a person. Otherwise only a person's hold counts.
 * @throws {AuditError} `undecided`.
 */
export async function requireLinksDecided({ query }: OpenLog, isOfPerson: boolean): Promise<void> {
  const [link] = await query<{ table: string; name: string }>(FIRST_LINK, isOfPerson);
  if (link === undefined) return;
  const what = `the new column ${JSON.stringify(link.name)} of ${link.table} may say whose a row is`;
  const how = 'Add it to "omit" or "reveal" in the settings, and run `sealane audit attach`';
  throw new AuditError("undecided", `${safeText(what)}, so nothing was removed. ${how}`);
}
