/** Today's code offers everything that each release offered, apart from the listed exceptions. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { findBreaks } from "../src/find-breaks.js";
import { KINDS, REPOSITORY, readExceptions } from "../src/release.js";

const breaksByVersion = await findBreaks({ root: REPOSITORY, modules: "src" });
const guide = readFileSync(path.join(REPOSITORY, "docs/upgrading.md"), "utf8");

test("the first three releases are recorded", () => {
  expect([...breaksByVersion.keys()].slice(0, 3)).toEqual(["0.1.0", "0.2.0", "0.3.0"]);
});

describe.each([...breaksByVersion])("%s", (version, breaks) => {
  const exceptions = readExceptions(version);
  const allowed = Object.values(exceptions).flat();

  test("nothing that it offered is broken", () => {
    const lines = breaks.filter(({ place }) => !allowed.includes(place)).map(({ place, what }) => `${place} ${what}`);
    expect(lines, `Programs for ${version} need these. Keep them, and mark them @deprecated`).toEqual([]);
  });

  test("every exception is still needed", () => {
    const stale = allowed.filter((place) => !breaks.some((each) => each.place === place));
    expect(stale, `Remove these from tools/releases/${version}/exceptions.json`).toEqual([]);
  });

  test("docs/upgrading.md names every exception, in a row with its kind", () => {
    expect(KINDS).toEqual(expect.arrayContaining(Object.keys(exceptions)));
    const section = guide.split(/^## /m).find((text) => text.startsWith(`Exceptions for ${version}\n`)) ?? "";
    const rows = section.split("\n").map((row) => row.split(/\s*(?<!\\)\|\s*/));
    const unnamed = KINDS.flatMap((kind) => {
      const cells = rows.filter(([, , cell]) => cell === kind).map(([, cell]) => cell);
      const names = new Set(
        cells
          .join()
          .match(/`[^`]+`/g)
          ?.join(" ")
          .match(/[\w:-]+/g),
      );
      return (exceptions[kind] ?? []).filter((place) => !names.has(nameOf(place))).map((place) => `${kind}: ${place}`);
    });
    expect(unnamed, `Add these to the section "Exceptions for ${version}"`).toEqual([]);
  });
});

/** The export, flag or command of a place: `Store` for `@sealane/kv Store.install()`. */
function nameOf(place: string): string {
  return /[\w:-]+/.exec(place.slice(place.lastIndexOf(" ") + 1))?.[0] ?? place;
}
