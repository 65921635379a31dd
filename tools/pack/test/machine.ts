/** A machine with only Node.js, npm and git, and a repository of this working tree. */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { cp, mkdir, symlink } from "node:fs/promises";
import { delimiter, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { onTestFinished } from "vitest";

export const ROOT = fileURLToPath(new URL("../../..", import.meta.url));
const OUTPUT_BYTES_MAX = 16 * 1024 * 1024;

/** What the package manager and the test runner have added must not reach the programs. */
const OURS =
  /^(npm_(?!config_(registry|userconfig|cafile|(https_|no)?proxy)$)|pnpm_|VITEST|SEALANE_|NODE_(OPTIONS|PATH|ENV)$|INIT_CWD$)/;
const ENV = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !OURS.test(name))),
  PATH: (process.env.PATH ?? "")
    .split(delimiter)
    .filter((folder) => !folder.endsWith(join("node_modules", ".bin")))
    .join(delimiter),
  NO_COLOR: "1",
  ...(process.env.DOWNLOAD_CA_CERTS && { NODE_EXTRA_CA_CERTS: process.env.DOWNLOAD_CA_CERTS }),
  ...{ npm_config_yes: "true", npm_config_audit: "false", npm_config_fund: "false" },
  // A stalled download must be tried again long before its test ends.
  ...{ npm_config_fetch_retries: "5", npm_config_fetch_timeout: "90000", npm_config_update_notifier: "false" },
  npm_config_allow_git: "all", // for npm 12
};

export interface Shell {
  readonly cwd: string;
  readonly env?: NodeJS.ProcessEnv;
  readonly uid?: number;
  readonly gid?: number;
  /** After this many ms, the line fails with what it has printed. */
  readonly timeout?: number;
}

/** Runs a line of the shell, and returns what it prints. */
export async function sh(line: string, { env, ...shell }: Shell): Promise<string> {
  const options = { ...shell, env: { ...ENV, ...env }, maxBuffer: OUTPUT_BYTES_MAX };
  const { stdout } = await promisify(execFile)("sh", ["-ec", line], options).catch(({ message, stdout }) => {
    throw new Error(`${message}\n${stdout}`);
  });
  return stdout;
}

/** Among many files npm can hang, because none of several threads wakes for a request. */
export function npmInstall(packages: string, shell: Shell): Promise<string> {
  return sh(`UV_THREADPOOL_SIZE=1 npm install ${packages}`, shell);
}

/**
 * Starts a line that runs until the test ends.
 * @returns a function that waits for a match in its output.
 */
export function start(line: string, { env, ...shell }: Shell): (expected: RegExp) => Promise<RegExpExecArray> {
  // A group of processes can be ended together.
  const child = spawn("sh", ["-ec", line], { ...shell, env: { ...ENV, ...env }, detached: true });
  onTestFinished(() => endGroup(child));
  let output = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.on("data", (chunk) => {
      output += String(chunk);
      child.emit("news");
    });
  }
  let ended = false;
  child.on("close", () => {
    ended = true;
    child.emit("news");
  });
  return async (expected) => {
    for (;;) {
      const match = expected.exec(output);
      if (match !== null) return match;
      if (ended) throw new Error(`${line} has ended:\n${output}`);
      await once(child, "news");
    }
  };
}

async function endGroup(child: ChildProcess): Promise<void> {
  if (child.pid === undefined || child.exitCode !== null || child.signalCode !== null) return;
  const closed = once(child, "close"); // when no process of the group has its output any more
  process.kill(-child.pid, "SIGTERM");
  await closed;
}

/** Commits the files of this working tree to a new repository. */
export async function makeRepository(folder: string): Promise<void> {
  const listed = await sh('git -c safe.directory="$PWD" ls-files -z -co --exclude-standard', { cwd: ROOT });
  for (const file of listed.split("\0")) {
    if (file !== "" && existsSync(join(ROOT, file))) await cp(join(ROOT, file), join(folder, file));
  }
  await sh("git init -q && git add -A && git -c user.name=a -c user.email=a@example.org commit -qm all", {
    cwd: folder,
  });
}

/**
 * Settings for an npm whose global folder is `prefix`. It remembers no program that an earlier test
 * has run. Only the downloads are safe to share, because it knows them by their hashes.
 */
export async function ownNpm(prefix: string): Promise<NodeJS.ProcessEnv> {
  const cache = join(prefix, "cache");
  const downloads = join((await sh("npm config get cache", { cwd: ROOT })).trim(), "_cacache");
  await Promise.all([cache, downloads, join(prefix, "lib")].map((folder) => mkdir(folder, { recursive: true })));
  await symlink(downloads, join(cache, "_cacache"));
  // The machine's own settings, such as its registry, are found by the prefix.
  const npm_config_globalconfig = (await sh("npm config get globalconfig", { cwd: ROOT })).trim();
  const PATH = join(prefix, "bin") + delimiter + ENV.PATH;
  return { npm_config_prefix: prefix, npm_config_cache: cache, npm_config_globalconfig, PATH };
}
