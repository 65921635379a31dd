/**
 * Installs the programs that the tests need and that this machine lacks. It fails if one is still
 * missing afterwards. It needs `apt-get`, as root or through `sudo`, and `micromamba`.
 * With `--deep` it also installs those that only the deep run needs.
 */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { findProgram, missing, PREFIXES, PROGRAMS } from "../tools/test-support/src/programs.js";

const needed = Object.keys(PROGRAMS).filter((name) => process.argv.includes("--deep") || !PROGRAMS[name]?.isDeep);
const absent = () => needed.filter((name) => findProgram(name) === undefined);
const wanted = absent().map((name) => PROGRAMS[name]);
const debian = [...new Set(wanted.flatMap((entry) => entry?.debian ?? []))];
const conda = wanted.flatMap((entry) => entry?.conda ?? []);
const npm = wanted.flatMap((entry) => entry?.npm ?? []);

if (debian.length > 0) {
  const asRoot = process.getuid?.() === 0 ? [] : ["sudo"];
  const apt = [...asRoot, "env", "DEBIAN_FRONTEND=noninteractive", "apt-get", "-qq"];
  run(...apt, "update");
  run(...apt, "install", "-y", "--no-install-recommends", ...debian);
}
if (conda.length > 0) {
  const verb = existsSync(PREFIXES.conda) ? "install" : "create";
  run("micromamba", verb, "-q", "-y", "-p", PREFIXES.conda, "-c", "conda-forge", ...conda);
}
for (const wantedPackage of npm) {
  // Its script puts the program for this system in place.
  const allowed = `--allow-scripts=${wantedPackage.replace(/@[^@]*$/, "")}`;
  run("npm", "install", "--global", "--prefix", PREFIXES.npm, allowed, wantedPackage);
}

const left = absent();
for (const name of left) process.stderr.write(`${missing(name)}\n`);
if (left.length > 0) process.exitCode = 1;
else process.stdout.write(`All ${needed.length} programs are there.\n`);

/**
 * A failure does not end the script, which then names what is missing.
 * @param {...string} words
 */
function run(...words) {
  const [command = "", ...args] = words;
  process.stdout.write(`${words.join(" ")}\n`);
  const { error } = spawnSync(command, args, { stdio: "inherit", timeout: 15 * 60_000 });
  if (error !== undefined) process.stderr.write(`Could not run ${command}: ${error.message}\n`);
}
