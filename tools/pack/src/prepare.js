/**
 * The scripts `prepack` and `prepare` of the package `sealane`. Package managers run them at many
 * moments. This file builds the package once, and only when somebody wants it.
 */
import { existsSync, lstatSync, mkdirSync, realpathSync, unlinkSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "./build.js";

const ROOT = fileURLToPath(new URL("../../..", import.meta.url));
const { npm_lifecycle_event: script, npm_command: command = "", npm_config_user_agent: manager = "" } = process.env;

if (script !== "prepare") {
  build(ROOT);
} else if (process.env._PACOTE_NO_PREPARE_ !== undefined && process.env.INIT_CWD === process.cwd()) {
  // To install from git, npm first runs `npm install` in a temporary clone. Then it runs this again.
  undoGlobalLink();
} else if (manager.startsWith("npm/") && !["pack", "publish"].includes(command)) {
  build(ROOT); // npm runs no `prepack` for git
}

/**
 * With `--global`, that first `npm install` is global too. It replaces the folder of the package by
 * a link to the temporary clone, and npm would report success but leave a dead link.
 *
 * Dependencies that npm unpacks meanwhile would be lost with the folder. That is why `sealane`
 * bundles one dependency: npm unpacks a package with a bundle before anything else. npm can lose
 * a bundle too, if its cache is behind a link. So it is one that only the built pages use.
 */
function undoGlobalLink() {
  const { npm_config_global_prefix: prefix } = process.env;
  if (prefix === undefined) return;
  const folder = join(prefix, process.platform === "win32" ? "" : "lib", "node_modules", "sealane");
  if (lstatSync(folder, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return;
  if (!existsSync(folder) || realpathSync(folder) !== realpathSync(ROOT)) return;
  unlinkSync(folder);
  mkdirSync(folder);
}
