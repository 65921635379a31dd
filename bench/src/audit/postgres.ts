/** A PostgreSQL server that listens only on a socket in its directory. */
import { execFile, execFileSync } from "node:child_process";
import { chownSync, existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";

const DEBIAN = "/usr/lib/postgresql";
/** Linux counts processor time in hundredths of a second. */
const TICK_MS = 10;
/** A vacuum or a checkpoint of one database would count for whichever contestant runs then. */
const QUIET = "-c autovacuum=off -c checkpoint_timeout=1h";

export interface Postgres {
  readonly connection: { readonly host: string; readonly user: string };
  run(program: string, ...args: string[]): Promise<string>;
  /** The processor time of all its processes so far, also of those that have ended. */
  cpuMs(): number;
  /** The most private memory that one of its processes has now. */
  privateBytes(): number;
  stop(): Promise<unknown>;
}

export async function startPostgres(host: string): Promise<Postgres> {
  const bin = (existsSync(DEBIAN) ? readdirSync(DEBIAN) : []).map((version) => join(DEBIAN, version, "bin")).at(-1);
  if (bin === undefined) throw new Error("this needs Debian's package postgresql");
  // The server refuses to run as root.
  const id = (flag: string) => Number(execFileSync("id", [flag, "nobody"]).toString());
  const user = process.getuid?.() === 0 ? { uid: id("-u"), gid: id("-g") } : undefined;
  if (user !== undefined) chownSync(host, user.uid, user.gid);
  const options = { ...user, cwd: host, env: { PATH: process.env.PATH, PGHOST: host, PGUSER: "owner", PGDATA: host } };
  const run = async (program: string, ...args: string[]) =>
    (await promisify(execFile)(join(bin, program), args, options)).stdout;
  await run("initdb", "-U", "owner", "-A", "trust", "-E", "UTF8", "--no-locale", "--no-sync");
  await run("pg_ctl", "start", "-w", "-l", "log", "-o", `-k ${host} -c listen_addresses= ${QUIET}`);
  const [pid] = readFileSync(join(host, "postmaster.pid"), "utf8").split("\n");
  const read = (path: string): string => {
    try {
      return readFileSync(`/proc/${path}`, "utf8");
    } catch {
      return ""; // The process has ended.
    }
  };
  const family = () => [pid, ...read(`${pid}/task/${pid}/children`).split(" ").filter(Boolean)];
  const ticks = (each?: string) => read(`${each}/stat`).replace(/.*\) /, "").split(" ").slice(11, 15).map(Number);
  function cpuMs(): number {
    const before = family();
    const total = before.flatMap(ticks).reduce((sum, count) => sum + count, 0);
    // The time of a process that ends meanwhile moves to its parent.
    return `${family()}` === `${before}` ? TICK_MS * total : cpuMs();
  }
  return {
    connection: { host, user: "owner" },
    run,
    cpuMs,
    privateBytes: () =>
      1_024 * Math.max(...family().map((each) => Number(/RssAnon:\s*(\d+)/.exec(read(`${each}/status`))?.[1] ?? 0))),
    stop: () => run("pg_ctl", "stop", "-m", "immediate"),
  };
}
