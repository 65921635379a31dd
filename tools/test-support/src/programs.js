/**
 * The one list of the programs that the long and the deep tests need. `.ci/run` installs them from
 * here. A test that lacks one fails, and says how to get it. The quick tests need none.
 */
import { spawnSync } from "node:child_process";
import { existsSync, readdirSync } from "node:fs";
import { delimiter, join } from "node:path";
import { fileURLToPath } from "node:url";

/**
 * @typedef {object} Program
 * @property {readonly string[]} [debian] - The packages of Debian that bring it.
 * @property {string} [conda] - Its package at conda-forge, if Debian has none.
 * @property {string} [npm] - The package of its own makers at npm, if that of conda-forge is too old.
 * @property {readonly string[]} [probe] - With these arguments it ends with 0 if it can do its job.
 * @property {() => readonly string[]} [places] - Where it may be, instead of the PATH.
 * @property {boolean} [isDeep] - It is large, and only the deep run needs it.
 * @property {string} [variable] - The environment variable that can name its place.
 */

/** The programs from conda-forge and from npm are installed in these folders. */
export const PREFIXES = {
  conda: fileURLToPath(new URL("../../../.sealane/programs/conda", import.meta.url)),
  npm: fileURLToPath(new URL("../../../.sealane/programs/npm", import.meta.url)),
};
/** The command `sealane`, bundled as in the package. `pnpm build` makes it. */
export const SEALANE = fileURLToPath(new URL("../../pack/dist/dist/cli/dist/main.js", import.meta.url));
/** Debian keeps the sources of Go's libraries here. */
export const GOPATH = "/usr/share/gocode";
const POSTGRES_VERSIONS = "/usr/lib/postgresql";

/** @type {Readonly<Record<string, Program>>} */
export const PROGRAMS = {
  bun: { npm: "bun@1.5.0", probe: ["-e", "process.exit(+!Bun.semver.satisfies(Bun.version, '>=1.5'))"] },
  chromium: {
    debian: ["chromium"],
    variable: "CHROMIUM_PATH",
    places: () =>
      process.env.CHROMIUM_PATH
        ? [process.env.CHROMIUM_PATH]
        : ["chromium", "chromium-browser", "google-chrome"].flatMap(onPath),
  },
  curl: { debian: ["curl"] },
  deno: { conda: "deno" },
  "docker-compose": { conda: "docker-compose", probe: ["config", "--help"], isDeep: true },
  flock: { debian: ["util-linux"] },
  git: { debian: ["git"] },
  go: {
    debian: ["golang-go", "golang-golang-x-mod-dev"],
    probe: ["list", "golang.org/x/mod/sumdb/note"],
  },
  ip: { debian: ["iproute2"] },
  openssl: { debian: ["openssl"], probe: ["list", "-providers"] }, // only OpenSSL 3 has providers
  pdftotext: { debian: ["poppler-utils"] },
  "pkcs11-tool": { debian: ["opensc"] },
  // The other programs of PostgreSQL are beside it. SEALANE_POSTGRES names another such folder.
  postgres: {
    debian: ["postgresql"],
    variable: "SEALANE_POSTGRES",
    places: () => postgresFolders().map((folder) => join(folder, "postgres")),
  },
  prlimit: { debian: ["util-linux"] },
  prometheus: { debian: ["prometheus"] },
  promtool: { debian: ["prometheus"] },
  ps: { debian: ["procps"] },
  // Debian installs `cryptography` only for its own Python.
  python3: {
    debian: ["python3", "python3-cryptography"],
    probe: ["-c", "import cryptography"],
    places: () => [...onPath("python3"), "/usr/bin/python3"],
  },
  script: { debian: ["bsdutils"] },
  "softhsm2-util": { debian: ["softhsm2"] },
  "systemd-analyze": { debian: ["systemd"] },
  // The system must also let this user make namespaces. A container needs `--privileged` for that.
  unshare: { debian: ["util-linux"], probe: ["--map-root-user", "--net", "--mount", "true"] },
  weed: { conda: "seaweedfs", isDeep: true },
  wine: { debian: ["wine", "wine64"], isDeep: true },
};

/** @type {Map<string, string>} */
const found = new Map();

/**
 * @param {string} name - A key of `PROGRAMS`.
 * @returns {string} The path of the program.
 * @throws {Error} if it is missing.
 */
export function program(name) {
  const path = found.get(name) ?? findProgram(name);
  if (path === undefined)
    throw new Error(`${missing(name)} "node .ci/install.js --deep" installs all that tests need.`);
  found.set(name, path);
  return path;
}

/**
 * Fails the test file that calls it, unless all these programs are there.
 * @param {...string} names
 */
export function need(...names) {
  for (const name of names) program(name);
}

/**
 * @param {string} name
 * @returns {string | undefined}
 */
export function findProgram(name) {
  const { probe, places = () => onPath(name) } = entryOf(name);
  const env = { ...process.env, GOPATH, GO111MODULE: "off" };
  const works = (/** @type {string} */ path) =>
    probe === undefined || spawnSync(path, probe, { env, timeout: 60_000 }).status === 0;
  return places().find((path) => existsSync(path) && works(path));
}

/**
 * @param {string} name
 * @returns {string} Says that the program is missing, and where it comes from.
 */
export function missing(name) {
  const { debian, conda, npm, probe, variable } = entryOf(name);
  if (variable !== undefined && process.env[variable]) return `The program ${name} is not where ${variable} says.`;
  const what = probe === undefined ? "" : `, or "${name} ${probe.join(" ")}" fails`;
  const source = debian ? `${debian.join(" and ")} of Debian` : conda ? `${conda} of conda-forge` : `${npm} of npm`;
  return `The program ${name} is missing${what}. It comes with ${source}.`;
}

/** @param {string} name */
function entryOf(name) {
  const entry = PROGRAMS[name];
  if (entry === undefined) throw new RangeError(`Add ${name} to the list in tools/test-support/src/programs.js.`);
  return entry;
}

/** @param {string} name */
function onPath(name) {
  const own = Object.values(PREFIXES).map((prefix) => join(prefix, "bin"));
  return [...(process.env.PATH ?? "").split(delimiter), ...own].map((folder) => join(folder, name));
}

/** The newest version comes first. */
function postgresFolders() {
  if (process.env.SEALANE_POSTGRES) return [process.env.SEALANE_POSTGRES];
  const versions = existsSync(POSTGRES_VERSIONS) ? readdirSync(POSTGRES_VERSIONS) : [];
  return versions.sort((a, b) => Number(b) - Number(a)).map((version) => join(POSTGRES_VERSIONS, version, "bin"));
}
