/** A PostgreSQL server, nodes and a relay, each in a process of its own. */

import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { chownSync } from "node:fs";
import { mkdir } from "node:fs/promises";
import { dirname, join } from "node:path";
import { program } from "@sealane/test-support/programs";

/** The folder with the programs of PostgreSQL. */
export const POSTGRES = dirname(program("postgres"));

export interface Running {
  readonly child: ChildProcess;
  /** All that it has printed. */
  output: string;
  kill(signal?: NodeJS.Signals): Promise<unknown>;
}

/** Resolves once the program has printed `ready`. */
export async function launch(all: Running[], ready: RegExp, file: string, args: string[], options = {}) {
  const child = spawn(file, args, { stdio: ["ignore", "pipe", "pipe"], ...options });
  const ended = once(child, "exit");
  const running: Running = {
    child,
    output: "",
    async kill(signal = "SIGKILL") {
      child.kill(signal);
      await ended;
    },
  };
  all.push(running);
  await new Promise<void>((resolve, reject) => {
    for (const stream of [child.stdout, child.stderr]) {
      stream.on("data", (text) => {
        running.output += text;
        if (ready.test(running.output)) resolve();
      });
    }
    ended.then(() => reject(new Error(`${file} has ended: ${running.output}`)), reject);
  });
  return running;
}

/** By default it listens only on a socket in its directory. @returns That directory. */
export async function startPostgres(all: Running[], parent: string, settings: readonly string[] = []): Promise<string> {
  const dir = join(parent, "postgres");
  await mkdir(dir);
  // The server refuses to run as root.
  const id = (flag: string) => Number(execFileSync("id", [flag, "nobody"]).toString());
  const user = process.getuid?.() === 0 ? { uid: id("-u"), gid: id("-g") } : undefined;
  if (user !== undefined) chownSync(dir, user.uid, user.gid);
  const options = { ...user, cwd: dir };
  const init = ["-D", dir, "-U", "owner", "-A", "trust", "-E", "UTF8", "--no-locale", "--no-sync"];
  execFileSync(join(POSTGRES, "initdb"), init, options);
  const args = ["-D", dir, "-k", dir, "-c", "listen_addresses=", "-c", "wal_level=logical", "-c", "fsync=off"];
  args.push(...settings.flatMap((setting) => ["-c", setting]));
  await launch(all, /ready to accept/, join(POSTGRES, "postgres"), args, options);
  return dir;
}
