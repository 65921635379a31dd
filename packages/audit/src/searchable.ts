/** Prepares the index for the questions of `erase`, of `expire` and of holds. */
import { scopesOf } from "./claims.js";
import { indexAll } from "./indexer.js";
import { type Kinds, readKinds } from "./kinds.js";
import type { OpenLog } from "./log.js";

/** Reads the kinds, and indexes each numbered event by their columns. */
export async function readIndexedKinds(log: OpenLog): Promise<Kinds> {
  const kinds = await readKinds(log.query);
  await indexAll(log, scopesOf(kinds));
  return kinds;
}
