/**
 * Names a migration as the caller of its entries. So every page and proof that shows a caller also
 * shows a migration. No user's id has a tab, and a node refuses any other caller that begins so.
 */
const PREFIX = "migration\t";

/** The `caller` of the entries of a migration. */
export function migrationCaller(name: string): string {
  return PREFIX + name;
}

/**
 * Returns the name of the migration that made a change, or undefined if no migration made it.
 * @example
 * migrationOf("migration\tgive accounts a currency"); // => "give accounts a currency"
 */
export function migrationOf(caller: string | undefined): string | undefined {
  return caller?.startsWith(PREFIX) === true ? caller.slice(PREFIX.length) : undefined;
}

/** Names a caller for people: `the migration "…"`, or else the caller's id. */
export function callerText(caller: string): string {
  const name = migrationOf(caller);
  return name === undefined ? caller : `the migration ${JSON.stringify(name)}`;
}
