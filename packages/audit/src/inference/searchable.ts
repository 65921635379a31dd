/** Prepares the index for the queries of `erase`, of `expire` and of holds. */
import { safeText } from "@sealane/wire";
import { AuditError } from "../errors.js";
import { indexAll } from "../events/indexer.js";
import type { OpenLog } from "../log.js";
import { VIRTUAL_PERSON } from "../sql/mending.js";
import { scopesOf } from "./claims.js";
import { type Kinds, readKinds } from "./kinds.js";

/**
 * Reads the kinds, and indexes each numbered event by their columns.
 * @throws {AuditError} `ambiguous` if the events of a table lack their persons.
 */
export async function readIndexedKinds(log: OpenLog): Promise<Kinds> {
  const [virtual] = await log.query<{ table: string }>(
    "select settings->>'table' as table from tables, columns_in(settings) where ended is null and person and virtual",
  );
  if (virtual !== undefined)
    throw new AuditError("ambiguous", `the table ${safeText(virtual.table)} ${VIRTUAL_PERSON}`);
  const kinds = await readKinds(log.query);
  await indexAll(log, scopesOf(kinds));
  return kinds;
}
