/** Runs the command and the library of a release. */
import { type ChildProcess, execFile, spawn } from "node:child_process";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { setTimeout as delay } from "node:timers/promises";
import { pathToFileURL } from "node:url";
import { promisify } from "node:util";
import { fieldsOf } from "@sealane/wire";
import { ask, type Server } from "./ask.js";

/** The release without users, expiry, backups and rolling upgrades. */
export const FIRST_RELEASE = "0.1.0";
/** All waits end on events. This limit is for a machine that has much else to do. */
export const PATIENCE_MS = 120_000;
const POLL_MS = 50;
const OUTPUT_BYTES_MAX = 64 * 1024 * 1024;

/** Whether a release has proofs, witnesses and audit logs. */
export function hasProofs(release: string): boolean {
  return release !== FIRST_RELEASE && release !== "0.2.0";
}

/** Whether a release has `open`, gathered writes, time stamps and the audit log's second schema. */
export function hasEmbedded(release: string): boolean {
  return hasProofs(release) && release !== "0.3.0";
}

/** Whether a release has appended events, a page file, and packs in an audit log. */
export function hasEvents(release: string): boolean {
  return hasEmbedded(release) && release !== "0.4.0";
}

/** Whether a release has named logs, ids, details, a folder's own backup, and holds of a query. */
export function hasLogs(release: string): boolean {
  return hasEvents(release) && release !== "0.5.0";
}

/** Today's types describe an earlier release too, as far as its programs still work. */
export interface Library {
  readonly client: typeof import("@sealane/client");
  readonly kv: typeof import("@sealane/kv");
  readonly node: typeof import("@sealane/node");
  /** Only a release that has proofs has these two. */
  readonly audit: typeof import("@sealane/audit");
  readonly auditApp: typeof import("@sealane/audit/app");
  /** Only a release for which `hasEmbedded` holds has this one. */
  readonly embedded: typeof import("@sealane/embedded");
}

/** What a command that verifies a file has said about it. */
export interface Verdict {
  readonly args: readonly string[];
  readonly exitCode: number;
  /** What it printed with `--json`. */
  readonly lines: readonly unknown[];
}

export class Command {
  readonly main: string;
  /** The directory in which it runs. */
  readonly cwd: string;

  constructor(main: string, cwd = ".") {
    this.main = main;
    this.cwd = cwd;
  }

  /** The same command, in another directory. */
  in(cwd: string): Command {
    return new Command(this.main, cwd);
  }

  /** @returns what it printed. @throws when it fails, with what it said. */
  async run(...args: readonly string[]): Promise<string> {
    const options = { cwd: this.cwd, maxBuffer: OUTPUT_BYTES_MAX };
    return (await promisify(execFile)(process.execPath, [this.main, ...args], options)).stdout;
  }

  /** Runs with `--json`. @returns the value of each line. */
  async json(...args: readonly string[]): Promise<unknown[]> {
    return jsonLines(await this.run(...args, "--json"));
  }

  /** Runs with `--json`, and takes a failure as a result. */
  async verdict(...args: readonly string[]): Promise<Verdict> {
    try {
      return { args, exitCode: 0, lines: await this.json(...args) };
    } catch (error) {
      const { code, stdout } = fieldsOf(error);
      if (typeof code !== "number") throw error;
      return { args, exitCode: code, lines: jsonLines(String(stdout)) };
    }
  }
}

function jsonLines(text: string): unknown[] {
  return text.split("\n").flatMap((line) => (line === "" ? [] : [JSON.parse(line)]));
}

export interface Programs {
  readonly name: string;
  readonly command: Command;
  readonly library: Library;
}

/** @param folder - Holds what `bundle` wrote. */
export async function loadPrograms(name: string, folder: string): Promise<Programs> {
  const library: Library = await import(pathToFileURL(join(folder, "library.mjs")).href);
  return { name, command: new Command(join(folder, "command.mjs")), library };
}

/** The directory of a node, and the process that runs it now. */
export class NodeProcess {
  readonly dir: string;
  apiUrl = "";
  nodeId = "";
  /** What the current process has written to stderr. */
  log = "";
  /** Resolves with the exit code of the current process. */
  ended: Promise<number | null> = Promise.resolve(0);
  #process: ChildProcess | undefined;

  constructor(dir: string) {
    this.dir = dir;
  }

  /** Resolves when the node listens. @throws when it ends before that, with what it said. */
  async start({ main, cwd }: Command, ...args: readonly string[]): Promise<void> {
    const child = spawn(process.execPath, [main, ...args, "--data-dir", this.dir, "--json"], { cwd });
    this.#process = child;
    this.log = "";
    this.ended = new Promise((resolve) => child.on("close", resolve));
    child.stderr.on("data", (chunk) => {
      this.log += String(chunk);
    });
    const line = await createInterface({ input: child.stdout })[Symbol.asyncIterator]().next();
    if (line.done === true) throw new Error(`the node ended with code ${await this.ended}: ${this.log}`);
    ({ apiUrl: this.apiUrl, nodeId: this.nodeId } = JSON.parse(line.value));
  }

  /** @returns the exit code. */
  stop(signal: "SIGTERM" | "SIGKILL" = "SIGTERM"): Promise<number | null> {
    this.#process?.kill(signal);
    return this.ended;
  }
}

/** The flags with which the first member of the service in `dir` votes at this node. */
export function voting(dir: string, { apiUrl }: Pick<Server, "apiUrl">): string[] {
  return [
    "--url",
    apiUrl,
    "--service-cert",
    join(dir, "service.pem"),
    "--member-key",
    join(dir, "member0.private.pem"),
  ];
}

/** Waits until a node takes part in its service, and knows the primary. */
export function untilActive(server: Server): Promise<void> {
  return until(async () => {
    const { phase, primary } = fieldsOf((await ask(server, "GET", "/node/state")).body);
    return phase === "active" && primary !== null;
  });
}

/** Calls `holds` until it neither throws nor returns false. */
export async function until(holds: () => unknown): Promise<void> {
  const endMs = performance.now() + PATIENCE_MS;
  for (let cause: unknown; ; await delay(POLL_MS)) {
    try {
      if ((await holds()) !== false) return;
    } catch (error) {
      cause = error;
    }
    if (performance.now() > endMs) throw new Error(`this never held: ${holds}`, { cause });
  }
}
