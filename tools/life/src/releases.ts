/** The earlier releases, whose programs tools/release-data keeps. */
import { readdirSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { unpack } from "@sealane/release-data/archive";

const FOLDER = dirname(createRequire(import.meta.url).resolve("@sealane/release-data/package.json"));

/** Oldest first. */
export const RELEASES: readonly string[] = readdirSync(FOLDER)
  .filter((name) => /^\d+\.\d+\.\d+$/.test(name))
  .sort((a, b) => a.localeCompare(b, "en", { numeric: true }));

/** Writes `command.mjs` and `library.mjs` of a release to a folder. */
export function unpackPrograms(release: string, folder: string): Promise<void> {
  return unpack(join(FOLDER, release, "programs.json.br"), folder);
}
