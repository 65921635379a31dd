/** What all commands have in common: the parts of their help, and code that loads on demand. */
import type { Command, CommandOptions } from "commander";
import type { Io } from "../io.js";

interface Help extends CommandOptions {
  /** One line in the list of commands. */
  readonly summary: string;
  readonly description: string;
  /** What follows `sealane` in each command of the example. */
  readonly example: string | readonly string[];
}

export function addCommand(
  parent: Command,
  name: string,
  { summary, description, example, ...options }: Help,
): Command {
  const lines = [example].flat().map((line) => `\n  $ sealane ${line}`);
  const command = parent.command(name, options).summary(summary).description(description);
  return command.addHelpText("after", `\nExample:${lines.join("")}`);
}

/** An action that loads a function, and calls it with the command's arguments and flags. */
export function onDemand<Args extends unknown[]>(
  io: Io,
  load: () => Promise<(io: Io, ...args: Args) => Promise<void>>,
) {
  return async (...args: Args): Promise<void> => (await load())(io, ...args);
}
