/** Compares a checkout with every recorded release. */
import { readFileSync } from "node:fs";
import { type Checkout, entryPoints } from "./checkout.js";
import { compareExports } from "./compare-exports.js";
import { openProgram } from "./compiler.js";
import { compareLists, parseLists, readLists } from "./lists.js";
import { type Break, recordPath, versionsWith } from "./release.js";

/** @returns the breaks of each version, the allowed ones too. */
export async function findBreaks(checkout: Checkout): Promise<ReadonlyMap<string, readonly Break[]>> {
  const versions = versionsWith("commit.txt");
  const lists = await readLists(checkout);
  const sources = new Map(entryPoints(checkout.root).flatMap(({ name, source }) => (source ? [[name, source]] : [])));
  const typesOf = (version: string): string => recordPath(version, "exports.d.ts");
  const program = openProgram([...sources.values(), ...versions.map(typesOf)], ["source"]);
  return new Map(
    versions.map((version) => {
      const breaks = [
        ...compareLists(parseLists(readFileSync(recordPath(version, "lists.txt"), "utf8")), lists),
        ...compareExports(program, typesOf(version), sources),
      ];
      return [version, breaks.sort((a, b) => (a.place < b.place ? -1 : 1))];
    }),
  );
}
