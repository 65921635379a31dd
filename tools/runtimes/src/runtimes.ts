/** Finds programs that run JavaScript, and tries what the packages can do on each of them. */
import { execFile } from "node:child_process";
import { createRequire } from "node:module";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";

const execute = promisify(execFile);
const TASK_MS_MAX = 300_000;
const VERSION_MS_MAX = 60_000;

export interface Runtime {
  /** Such as "Node.js 26". */
  readonly name: string;
  readonly program: string;
  /** Come before the name of the file. */
  readonly args: readonly string[];
}

const task = (name: string) => [fileURLToPath(new URL(`../dist/tasks/${name}.js`, import.meta.url))];
const command = dirname(createRequire(import.meta.url).resolve("@sealane/cli/package.json"));

/**
 * What is tried, by the name of its column in `docs/reference/platforms.md`: a file and its
 * arguments.
 */
export const TASKS: Readonly<Record<string, readonly string[]>> = {
  "call a service": task("client"),
  "run nodes": task("node"),
  simulate: task("simulation"),
  "the command": [join(command, "dist", "main.js"), "status"],
};

/**
 * @param programs - Names on the path, or paths.
 * @returns those that exist.
 */
export async function findRuntimes(programs: readonly string[]): Promise<readonly Runtime[]> {
  const found = await Promise.all(programs.map(describe));
  return found.filter((runtime) => runtime !== undefined);
}

async function describe(program: string): Promise<Runtime | undefined> {
  let output: string;
  try {
    output = (await execute(program, ["--version"], { timeout: VERSION_MS_MAX })).stdout;
  } catch {
    return undefined;
  }
  const major = /\d+/.exec(output)?.[0];
  const file = basename(program);
  if (file.startsWith("deno")) return { name: `Deno ${major}`, program, args: ["run", "--allow-all"] };
  if (file.startsWith("bun")) return { name: `Bun ${/\d+\.\d+/.exec(output)?.[0]}`, program, args: [] };
  return { name: `Node.js ${major}`, program, args: [] };
}

/** The service that the tasks call. */
export interface Service {
  readonly url: string;
  /** The file with its certificate. */
  readonly certificate: string;
}

/** @returns why a task fails, by the name of the task; undefined if it works. */
export async function tryTasks(
  { program, args }: Runtime,
  { url, certificate }: Service,
): Promise<Readonly<Record<string, string | undefined>>> {
  const env = { ...process.env, SEALANE_URL: url, SEALANE_SERVICE_CERT: certificate };
  const results: Record<string, string | undefined> = {};
  for (const [name, file] of Object.entries(TASKS)) {
    // One after the other: some need the whole machine.
    results[name] = await execute(program, [...args, ...file], { env, timeout: TASK_MS_MAX }).then(
      () => undefined,
      ({ stderr, message }) => String(stderr).trim() || String(message),
    );
  }
  return results;
}
