/** Compares two values line by line. */
import { diffArrays } from "diff";
import { indented } from "./json.js";

/** This many equal lines stay on each side of a difference. */
const CONTEXT_LINES = 3;
/** The search costs the square of this. After it, all lines count as changed. */
const EDITS_MAX = 1_000;

export interface Run {
  /** The text of `skipped` says how many lines it stands for. */
  readonly type: "same" | "added" | "removed" | "skipped";
  readonly text: string;
}

export function differences(before: string, after: string): readonly Run[] {
  const old = indented(before).split("\n");
  const current = indented(after).split("\n");
  // A new last member gives the line before it a comma.
  const isJson = old.join("\n") !== before && current.join("\n") !== after;
  const bare = (line: string) => (isJson ? line.replace(/,$/, "") : line);
  const parts = diffArrays(old, current, { maxEditLength: EDITS_MAX, comparator: (a, b) => bare(a) === bare(b) });
  if (parts === undefined) return [run("removed", old), run("added", current)];
  return parts.flatMap(({ added, removed, value }, at) => {
    if (added || removed) return [run(added ? "added" : "removed", value)];
    const head = at === 0 ? 0 : CONTEXT_LINES;
    const tail = at === parts.length - 1 ? 0 : CONTEXT_LINES;
    const skipped = value.length - head - tail;
    if (skipped <= CONTEXT_LINES) return [run("same", value)];
    return [
      ...(head > 0 ? [run("same", value.slice(0, head))] : []),
      run("skipped", [`${skipped} equal lines`]),
      ...(tail > 0 ? [run("same", value.slice(-tail))] : []),
    ];
  });
}

function run(type: Run["type"], lines: readonly string[]): Run {
  return { type, text: lines.join("\n") };
}
