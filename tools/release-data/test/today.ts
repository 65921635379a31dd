/** Runs today's command in the test's process, which saves the start of a process for each call. */
import { expect } from "vitest";
import { command } from "../../../apps/cli/test/fake-io.js";
import { Command, type Verdict } from "../src/programs.js";
import { TODAY } from "./support.js";

/** The calls take turns, because each changes the working directory of the process. */
let lastCall: Promise<unknown> = Promise.resolve();

class CommandHere extends Command {
  override run(...args: readonly string[]): Promise<string> {
    const call = lastCall.then(() => this.#runAlone(args));
    lastCall = call.catch(() => {}); // Its caller gets the error.
    return call;
  }

  async #runAlone(args: readonly string[]): Promise<string> {
    const before = process.cwd();
    process.chdir(this.cwd);
    const { code, out, err } = await command(args).finally(() => process.chdir(before));
    const stdout = out.map((line) => `${line}\n`).join("");
    if (code !== 0) throw Object.assign(new Error(`sealane ${args.join(" ")}: ${err}`), { code, stdout });
    return stdout;
  }
}

export function todayIn(dir: string): Command {
  return new CommandHere(TODAY.main, dir);
}

export const HERE = todayIn(".");

/** Today's command gives each file the exit code and the facts that the release gave it. */
export async function expectVerdicts(dir: string, verdicts: readonly Verdict[] = []): Promise<void> {
  expect(verdicts).not.toEqual([]);
  for (const verdict of verdicts) {
    // A cosignature grows older.
    const lasting = JSON.parse(JSON.stringify(verdict, (name, value) => (name === "ageSeconds" ? undefined : value)));
    // A verdict may newly say what the file's format does not show.
    const isNew = ({ isLimit, text }) =>
      isLimit && text.includes("This file has an earlier format") && !JSON.stringify(verdict).includes(text);
    const today = JSON.stringify(await todayIn(dir).verdict(...verdict.args), (name, value) =>
      name === "parts" ? value.filter((part) => !isNew(part)) : value,
    );
    expect.soft(JSON.parse(today), verdict.args.join(" ")).toMatchObject(lasting);
  }
}
