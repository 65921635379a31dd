/** Reads the text of a scenario file as commands (docs/spec/scenarios.md §1). */

export interface Command {
  /** Starts at 1. The final synchronization has no line in the file, so its line is 0. */
  readonly line: number;
  readonly name: string;
  readonly fields: readonly string[];
}

/** A scenario cannot be read, or one of its assertions failed. */
export class ScenarioError extends Error {
  override readonly name = "ScenarioError";
  /** 0 for the final synchronization. */
  readonly line: number;
  constructor(line: number, message: string, options?: ErrorOptions) {
    super(line === 0 ? `at the end: ${message}` : `line ${line}: ${message}`, options);
    this.line = line;
  }
}

/** Drops comments, blank lines, trailing white space, and everything from a line of `====` on. */
export function parseScenario(text: string): readonly Command[] {
  const commands: Command[] = [];
  for (const [index, raw] of text.split("\n").entries()) {
    const [name = "", ...fields] = raw.replace(/#.*/, "").trimEnd().split(",");
    if (name.startsWith("====")) break;
    if (name !== "" || fields.length > 0) commands.push({ line: index + 1, name, fields });
  }
  return commands;
}

export function commandText({ name, fields }: Command): string {
  return [name, ...fields].join();
}
