/** Runs a scenario file against the real consensus core. */
import { errorMessage } from "@sealane/wire";
import { SeededRandom } from "../random.js";
import { COMMANDS, type FieldCount } from "./command-table.js";
import { type Command, commandText, parseScenario, ScenarioError } from "./parse.js";
import { Scenario, type ScenarioObserver } from "./scenario.js";
import { World } from "./world.js";

export interface ScenarioOptions {
  /** Seeds the election timers and the `shuffle_*` commands. Default 1. */
  readonly seed?: number;
  /** Replaces the random election timers. Returns an integer from 0 to `max`. */
  readonly random?: (max: number) => number;
  /** Applies until the file has `pre_vote_enabled`. The driver of CCF 7 starts with true. */
  readonly preVote?: boolean;
  /** Applies until the file has `leader_stickiness`. */
  readonly leaderStickiness?: boolean;
  readonly observers?: readonly ScenarioObserver[];
}

/**
 * @returns the lines that the printing commands print.
 * @throws {ScenarioError} with the line that is invalid, fails, or breaks an invariant. A broken
 * invariant is its `cause`.
 */
export function runScenario(text: string, options: ScenarioOptions = {}): readonly string[] {
  const random = new SeededRandom(options.seed ?? 1);
  const observers = options.observers ?? [];
  const world = new World(options.random ?? ((max) => random.upTo(max)), observers);
  world.preVote = options.preVote ?? false;
  world.leaderStickiness = options.leaderStickiness ?? false;
  const scenario = new Scenario(world, random, observers);
  const final: Command = { line: 0, name: "loop_until_sync", fields: [] };
  for (const command of [...parseScenario(text), final]) {
    for (const observer of observers) observer.command(command);
    try {
      execute(scenario, command);
      scenario.check();
    } catch (cause) {
      const reason = errorMessage(cause);
      throw new ScenarioError(command.line, `${commandText(command)}: ${reason}`, { cause });
    }
  }
  return scenario.printed;
}

function execute(scenario: Scenario, { name, fields }: Command): void {
  const command = COMMANDS.get(name);
  if (command === undefined) throw new Error("unknown command");
  const [min, max] = command.fields;
  if (fields.length < min || fields.length > max) {
    throw new Error(`expected ${countText(command.fields)}, got ${fields.length}`);
  }
  command.run(scenario, ...fields);
}

function countText([min, max]: FieldCount): string {
  return min === max ? `${min} ${min === 1 ? "field" : "fields"}` : `at least ${min} fields`;
}
