/** Compares a checkout with every recorded release. */
import { readFileSync } from "node:fs";
import type ts from "typescript-api";
import { type Checkout, entryPoints } from "./checkout.js";
import { compareExports } from "./compare-exports.js";
import { openProgram } from "./compiler.js";
import { compareLists, parseLists, readLists } from "./lists.js";
import { type Break, recordPath, versionsWith } from "./release.js";

/** The types of a checkout and of all releases. Opening them takes seconds. */
export interface Surface {
  readonly program: ts.Program;
  /** The source of each entry point of the checkout. */
  readonly sources: ReadonlyMap<string, string>;
  /** The recorded types of each version, the oldest first. */
  readonly records: ReadonlyMap<string, string>;
}

export function openSurface(root: string): Surface {
  const sources = new Map(entryPoints(root).flatMap(({ name, source }) => (source ? [[name, source]] : [])));
  const records = new Map(versionsWith("commit.txt").map((version) => [version, recordPath(version, "exports.d.ts")]));
  return { program: openProgram([...sources.values(), ...records.values()], ["source"]), sources, records };
}

/** @returns the breaks of each version, the allowed ones too. */
export async function findBreaks(
  checkout: Checkout,
  { program, sources, records }: Surface = openSurface(checkout.root),
): Promise<ReadonlyMap<string, readonly Break[]>> {
  const lists = await readLists(checkout);
  return new Map(
    [...records].map(([version, types]) => {
      const breaks = [
        ...compareLists(parseLists(readFileSync(recordPath(version, "lists.txt"), "utf8")), lists),
        ...compareExports(program, types, sources),
      ];
      return [version, breaks.sort((a, b) => (a.place < b.place ? -1 : 1))];
    }),
  );
}
