/** Finds clocks and other side effects in pure code, and forgotten reminders. */
import { partsOfSources } from "./check-imports.js";
import { importGraph } from "./import-graph.js";
import type { Repository, Violation } from "./repository.js";
import { identifier, parse, type SyntaxNode, walk } from "./syntax.js";
import { IMPORT_TABLE } from "./table.js";

const OBJECTS = new Set(["console", "Buffer", "process", "performance"]);
const FUNCTIONS = new Set(["setTimeout", "setInterval", "setImmediate", "queueMicrotask"]);
const CALLS = new Set(["Date.now", "Math.random"]);
/** This file says why it may read the clock. */
const CLOCK = "packages/crypto/src/certificates/time-of-day.ts";

/** Finds uses of clocks, timers, random numbers, the console or Node's globals in pure parts. */
export function checkPurity(repository: Repository, table = IMPORT_TABLE): readonly Violation[] {
  const violations: Violation[] = [];
  for (const [file, parts] of partsOfSources(importGraph(repository), table)) {
    if (file === CLOCK || !parts.some((part) => part.pure)) continue;
    walk(parse(file, repository.get(file) ?? ""), (node) => {
      const use = impureUse(node);
      if (use !== undefined) violations.push(`${file}: ${use} in a pure part`);
    });
  }
  return violations;
}

function impureUse(node: SyntaxNode): string | undefined {
  switch (node.type) {
    case "MemberExpression": {
      const object = identifier(node.object) ?? "";
      const call = `${object}.${identifier(node.property) ?? ""}`;
      return OBJECTS.has(object) || CALLS.has(call) ? call : undefined;
    }
    case "CallExpression": {
      const callee = identifier(node.callee) ?? "";
      return FUNCTIONS.has(callee) ? callee : undefined;
    }
    case "NewExpression": {
      const callee = identifier(node.callee);
      const withoutArguments = Array.isArray(node.arguments) && node.arguments.length === 0;
      return callee === "Date" && withoutArguments ? "new Date()" : undefined;
    }
    case "TSTypeReference":
      return identifier(node.typeName) === "Buffer" ? "Buffer" : undefined;
    default:
      return undefined;
  }
}

const REMINDER = /\b(TODO|FIXME|XXX|HACK)\b(?!\(#\d+\)| #\d+)/;

/** Finds reminders without an issue number. */
export function checkReminders(repository: Repository): readonly Violation[] {
  const violations: Violation[] = [];
  for (const [file, text] of repository) {
    // This package is skipped, because it must contain the words.
    if (!/\.tsx?$/.test(file) || file.startsWith("tools/tidy/")) continue;
    for (const [index, line] of text.split("\n").entries()) {
      const word = REMINDER.exec(line)?.[1];
      if (word !== undefined) violations.push(`${file}:${index + 1}: ${word} without an issue number`);
    }
  }
  return violations;
}
