/** The publisher and the witness in the folder `evidence`. */
import { type ChildProcess, spawn } from "node:child_process";
import { createInterface } from "node:readline";
import type { Command } from "./programs.js";

/** The arguments that publish the log once. */
export const PUBLISH = ["checkpoint", "publish", "log", "--ledger", "node0", "--state-dir", "publisher"] as const;

export class Witness {
  readonly #command: Command;
  #process: ChildProcess | undefined;
  #ended: Promise<unknown> = Promise.resolve();

  constructor(command: Command) {
    this.#command = command;
  }

  /** Resolves when the witness listens. @returns its address, and a policy that demands it. */
  async start(logKey: string, ...flags: readonly string[]): Promise<{ readonly url: string; readonly policy: string }> {
    const { main, cwd } = this.#command;
    const args = ["witness", "--state-dir", "witness", "--log", logKey, "--listen", "127.0.0.1:0", "--json", ...flags];
    const child = spawn(process.execPath, [main, ...args], { cwd, stdio: ["ignore", "pipe", "inherit"] });
    this.#process = child;
    this.#ended = new Promise((resolve) => child.on("close", resolve));
    const line = await createInterface({ input: child.stdout })[Symbol.asyncIterator]().next();
    if (line.done === true) throw new Error(`the witness ended with code ${await this.#ended}`);
    const { key, url } = JSON.parse(line.value);
    return { url, policy: `log ${logKey}\nwitness auditor ${key} ${url}\nquorum auditor\n` };
  }

  async stop(): Promise<void> {
    this.#process?.kill();
    await this.#ended;
  }
}
