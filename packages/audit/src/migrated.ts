/** A log of release 0.4.0 lacks the newer tables and functions until its owner migrates it. */
import type { Query } from "./database.js";
import { SCHEMA_VERSION } from "./sql/tables.js";

export async function isMigrated(query: Query): Promise<boolean> {
  return (await query<{ version: number }>("select schema_version() as version"))[0]?.version === SCHEMA_VERSION;
}
