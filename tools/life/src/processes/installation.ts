/** What is installed on the machines of a service: a release, and a version of the application. */
import { writeFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath, pathToFileURL } from "node:url";
import { Command, FIRST_RELEASE } from "@sealane/release-data/programs";
import { unpackPrograms } from "../releases.js";
import { SNAPSHOT_EVERY, TODAY } from "../world.js";

/** Other processes need built code. This relative path works from `src` and from `dist`. */
const BUILT = new URL("../../dist/", import.meta.url);
const CLI = join(dirname(createRequire(import.meta.url).resolve("@sealane/cli/package.json")), "dist/main.js");

export interface Installation {
  readonly release: string;
  readonly command: Command;
  /** Runs `start` and `join`. */
  readonly node: Command;
  /** For each start of a node. */
  readonly flags: readonly string[];
}

/** @param dir - Gets the files, and is where the commands run. */
export async function install(dir: string, release: string, version: number): Promise<Installation> {
  const folder = join(dir, release);
  if (release !== TODAY) await unpackPrograms(release, folder);
  const library = release === TODAY ? new URL("library.js", BUILT) : pathToFileURL(join(folder, "library.mjs"));
  const maker = release === FIRST_RELEASE ? "firstAccountsApp" : "accountsApp";
  const app = join(dir, `accounts-${release}-${version}.mjs`);
  const lines = [
    `import * as library from ${JSON.stringify(library)};`,
    `import { ${maker} } from ${JSON.stringify(new URL("app.js", BUILT))};`,
    "export { library };",
    `export default ${maker}(library, ${version});`,
  ];
  await writeFile(app, lines.join("\n"));

  const command = new Command(release === TODAY ? CLI : join(folder, "command.mjs"), dir);
  const flags = ["--app", app, "--snapshot-every", `${SNAPSHOT_EVERY}`];
  if (release === FIRST_RELEASE) {
    const node = new Command(fileURLToPath(new URL("processes/first-release.js", BUILT)), dir);
    return { release, command, flags, node };
  }
  // No client repeats the first writes, so a busy machine must not cause an election then.
  const today = ["--upgrade-after", "1s", "--replace-after", "3s", "--cache-mb", "1"];
  const own = release === TODAY ? today : ["--election-timeout", "5000"];
  return { release, command, flags: [...flags, ...own], node: command };
}
