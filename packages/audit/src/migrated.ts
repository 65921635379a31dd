/** A log of release 0.4.0 lacks the newer tables and functions until its owner migrates it. */
import { errorCode } from "@sealane/wire";
import type { Query } from "./database.js";
import { INSTALL, VERSION_FOUND } from "./sql/install.js";
import { TABLES_VERSION } from "./sql/tables.js";

/** With an older snapshot, the loser of two installations gets one of these. */
const RACE_CODES = ["40001", "40P01", "23505", "42P06", "42P07", "42723"];

export async function isMigrated(query: Query): Promise<boolean> {
  const [row] = await query<{ version: number }>("select schema_version() as version");
  return row !== undefined && row.version >= TABLES_VERSION;
}

/** It is 0 if the database has no log. */
export async function versionOf(query: Query): Promise<number> {
  const [row] = await query<{ found: string }>(`select ${VERSION_FOUND} as found`);
  return Number(/\d+/.exec(row?.found ?? ""));
}

/** Makes the log, or migrates it to this release. */
export async function migrate(plainQuery: Query): Promise<void> {
  await plainQuery(INSTALL).catch((error: unknown) => {
    if (!RACE_CODES.includes(errorCode(error) ?? "")) throw error;
    return plainQuery(INSTALL);
  });
}
