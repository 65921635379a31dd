/** A published log and its witnesses, with the commands of docs/witnesses.md. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { readFile, writeFile } from "node:fs/promises";
import { createInterface } from "node:readline";
import { unlessMissing } from "@sealane/ledger/files";
import type { LogSource } from "@sealane/ledger/witness";
import type { Command } from "@sealane/release-data/programs";
import { fieldsOf } from "@sealane/wire";
import { policyOf } from "../policy.js";
import { WITNESSES } from "../world.js";

export class WitnessedLog {
  policy = "";
  readonly log: LogSource;
  readonly #command: Command;
  /** All paths of this log begin so. */
  readonly #path: string;
  readonly #formerFlags: readonly string[];
  readonly #witnesses: { readonly process: ChildProcess; readonly ended: Promise<unknown> }[] = [];

  constructor(command: Command, path: string, former?: WitnessedLog) {
    this.#formerFlags = former === undefined ? [] : ["--former-log", former.#path];
    this.#command = command;
    this.#path = path;
    this.log = { read: (name) => readFile(`${path}/${name}`).catch(unlessMissing) };
  }

  /**
   * The first run makes the log's key, which the witnesses need.
   * @returns the time of the new time stamp, if there is one.
   */
  async publish(backup: string, certificate: string, authorityUrl: string): Promise<number[]> {
    const path = this.#path;
    const publishing = ["checkpoint", "publish", path, "--state-dir", `${path}.publisher`];
    const args = [...publishing, "--ledger", backup, "--service-cert", certificate];
    if (this.policy === "") {
      const [round] = await this.#command.json(...args, "--origin", "example.com/accounts", ...this.#formerFlags);
      const key = String(fieldsOf(round).key);
      this.policy = policyOf(key, await Promise.all(WITNESSES.map((name) => this.#startWitness(name, key))));
      await writeFile(`${path}.policy`, this.policy);
    }
    const [round] = await this.#command.json(...args, "--policy", `${path}.policy`, "--timestamp", authorityUrl);
    const { timeMs } = fieldsOf(fieldsOf(fieldsOf(round).timestamps)[0]);
    return typeof timeMs === "number" ? [timeMs] : [];
  }

  async close(): Promise<void> {
    for (const { process } of this.#witnesses) process.kill("SIGKILL");
    await Promise.all(this.#witnesses.map(({ ended }) => ended));
  }

  /** @returns its key and its address. */
  async #startWitness(name: string, logKey: string): Promise<string> {
    const args = ["witness", "--state-dir", `${this.#path}.${name}`, "--name", name, "--log", logKey];
    const child = spawn(process.execPath, [this.#command.main, ...args, "--listen", "127.0.0.1:0", "--json"], {
      stdio: ["ignore", "pipe", "inherit"],
    });
    this.#witnesses.push({ process: child, ended: once(child, "close") });
    const line = await createInterface({ input: child.stdout })[Symbol.asyncIterator]().next();
    if (line.done === true) throw new Error(`the witness ${name} has ended at its start`);
    const { key, url } = JSON.parse(line.value);
    return `${key} ${url}`;
  }
}
