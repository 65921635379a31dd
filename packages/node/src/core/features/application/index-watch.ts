/**
 * Tells the operator about entries that an index leaves out. A transaction cannot write such an
 * entry. But a new index, or a new codec, also meets the entries that were written before it.
 */
import type { NodeParts } from "../../requests/node-parts.js";

/** @returns what to call at the end of each turn. */
export function indexWatch({ config: { app }, log, execution }: NodeParts): () => void {
  const reported = new Set<string>();
  return () => {
    for (const { name } of app.indexedMaps) {
      const left = reported.has(name) ? undefined : log.store.leftOut(name);
      // Entries have another form until the migrations have run, also on a node that catches up.
      if (left === undefined || execution.fitness.in(log.store.read("committed")) !== "fits") continue;
      reported.add(name);
      const what = `they leave out ${left.count} of its entries, so searches by them fail until a migration changes those`;
      execution.report(`the indexes of the map "${name}"`, new Error(what, { cause: left.error }));
    }
  };
}
