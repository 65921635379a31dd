/** Runs today's command in the test's process, which saves the start of a process for each call. */
import { fieldsOf } from "@sealane/wire";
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

/**
 * Some verdicts are of the commands that `sealane verify` has replaced. Those let some files with
 * limits pass, and had other names for the facts of a receipt.
 */
function ofVerify(verdict: Verdict): Verdict {
  const [group, name, ...rest] = verdict.args;
  if (name !== "verify" || group === "ledger") return verdict;
  const args = [name, ...rest];
  const [first, ...rows] = verdict.lines;
  if (first === undefined) return { ...verdict, args, lines: [{ ok: false }] };
  const { hasOwnViewer: _, file: __, ...facts } = fieldsOf(first);
  const ok = verdict.exitCode === 0 && facts.ok !== false && facts.standing !== "former";
  const kept = group === "proof" ? facts : group === "receipt" ? { standing: facts.standing } : { leaf: facts.leaf };
  return { args, exitCode: ok ? 0 : 1, lines: [{ ...kept, ok }, ...rows] };
}

/**
 * Today's command gives each file the exit code and the facts that the release gave it.
 * @param newLimits - Returns a part of each limit that a verdict has gained since.
 */
export async function expectVerdicts(
  dir: string,
  verdicts: readonly Verdict[] = [],
  newLimits: (verdict: Verdict) => readonly string[] = () => [],
): Promise<void> {
  expect(verdicts).not.toEqual([]);
  for (const verdict of verdicts.map(ofVerify)) {
    // A cosignature grows older.
    const lasting = JSON.parse(JSON.stringify(verdict, (name, value) => (name === "ageSeconds" ? undefined : value)));
    // Releases up to 0.6.0 show a single log by the prefix of its keys.
    for (const line of lasting.lines.filter(({ title }) => typeof title === "string"))
      line.title = line.title.replace(
        /(?<!logs, without a gap, )under the prefix "([^"/]*)\/"/,
        (_, name) => `in the log "${decodeURIComponent(name)}"`,
      );
    const today = await todayIn(dir).verdict(...verdict.args);
    for (const limit of newLimits(verdict)) {
      const { parts } = today.lines[0];
      const at = parts.findIndex(({ isLimit, text }) => isLimit && text.includes(limit));
      expect.soft(at, `${verdict.args.join(" ")} says: ${limit}`).not.toBe(-1);
      parts.splice(at, 1);
    }
    expect.soft(today, verdict.args.join(" ")).toMatchObject(lasting);
  }
}
