/** Reads the value that somebody has typed into the form. */
import { Decimal, exactNumber, parseExactJson, writeJson } from "@sealane/wire/api";

/**
 * Parses JSON, with all digits of its numbers. Takes anything else as text, so that nobody has to
 * type quotes.
 * @throws {WireError} for JSON that a node would refuse.
 */
export function typedValue(text: string): unknown {
  try {
    JSON.parse(text);
  } catch {
    return text;
  }
  return parseExactJson(text, exactNumber);
}

/** Writes such a value as a program would. */
export function typescriptOf(value: unknown): string {
  if (typeof value === "bigint") return `${value}n`;
  if (value instanceof Decimal) return `new (await import("@sealane/client")).Decimal("${value.text}")`;
  if (Array.isArray(value)) return `[${value.map(typescriptOf)}]`;
  if (typeof value !== "object" || value === null) return writeJson(value);
  return `{${Object.entries(value).map(([name, member]) => `${JSON.stringify(name)}:${typescriptOf(member)}`)}}`;
}
