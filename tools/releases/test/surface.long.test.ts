/** Today's code offers everything that each release offered, apart from the listed exceptions. */
import { readFileSync } from "node:fs";
import path from "node:path";
import { describe, expect, test } from "vitest";
import { exportsOf, exportsOfFile, resolved } from "../src/compiler.js";
import { findBreaks, openSurface } from "../src/find-breaks.js";
import { RANKS } from "../src/ranks.js";
import { KINDS, REPOSITORY, readExceptions, TODAY } from "../src/release.js";

/** A user can learn this many. Nobody needs to learn a deprecated one. */
const CORE_NAMES_MAX = 322;

const surface = openSurface(REPOSITORY);
const breaksByVersion = await findBreaks(TODAY, surface);
const guide = readFileSync(path.join(REPOSITORY, "docs/reference/releases.md"), "utf8");

test("the first five releases are recorded", () => {
  expect([...breaksByVersion.keys()].slice(0, 5)).toEqual(["0.1.0", "0.2.0", "0.3.0", "0.4.0", "0.5.0"]);
});

test("the core stays small", () => {
  const checker = surface.program.getTypeChecker();
  // The program skips comments, so this reads the text before each declaration.
  const isDeprecated = (symbol) =>
    resolved(checker, symbol).declarations.every((node) =>
      node.getSourceFile().text.slice(node.pos, node.getStart()).includes("@deprecated"),
    );
  const current = RANKS.core.flatMap((entry) =>
    [...exportsIn(entry)].flatMap(([name, symbol]) => (isDeprecated(symbol) ? [] : name)),
  );
  expect(new Set(current).size).toBeLessThanOrEqual(CORE_NAMES_MAX);
});

test("no entry point of the rank internal has gained a name since the last release", () => {
  const { program, records } = surface;
  const released = exportsOfFile(program, [...records.values()].at(-1) ?? "");
  // Only the workspace's pages import this one, from its sources. So no release has recorded it.
  const gained = RANKS.internal
    .filter((entry) => entry !== "@sealane/console/ui")
    .flatMap((entry) => {
      const module = released.get(entry);
      const old = module && exportsOf(program.getTypeChecker(), module);
      return [...exportsIn(entry).keys()].flatMap((name) => (old?.has(name) ? [] : `${entry} ${name}`));
    });
  expect(gained, "Export these from an /internal path. See docs/architecture.md").toEqual([]);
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
    expect(stale, `Remove these from tools/releases/testdata/${version}/exceptions.json`).toEqual([]);
  });

  test("docs/reference/releases.md names every exception, in a row with its kind", () => {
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

/** What an entry point exports today. A plain file, such as a page, exports nothing. */
function exportsIn(entry: string) {
  const source = surface.sources.get(entry);
  return source === undefined ? new Map() : exportsOfFile(surface.program, source);
}

/** The export, flag or command of a place: `Store` for `@sealane/kv Store.install()`. */
function nameOf(place: string): string {
  return /[\w:-]+/.exec(place.slice(place.lastIndexOf(" ") + 1))?.[0] ?? place;
}
