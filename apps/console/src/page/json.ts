/** Lays out JSON for people. It works on the text, so it rounds no number and drops no member. */
const TOKEN = /"(?:[^"\\]|\\.)*"|\{\s*\}|\[\s*\]|[{}[\],:]|[^\s{}[\],:"]+/g;
/** The spaces of deeper values would grow with the square of the text. */
const DEPTH_MAX = 32;

/** Returns other text as it is. */
export function indented(text: string): string {
  try {
    JSON.parse(text);
  } catch {
    return text;
  }
  let depth = 0;
  const newLine = (step: number): string => {
    depth += step;
    return `\n${"  ".repeat(Math.min(depth, DEPTH_MAX))}`;
  };
  const tokens = text.match(TOKEN) ?? [];
  return tokens
    .map((token) => {
      if (token === "{" || token === "[") return token + newLine(1);
      if (token === "}" || token === "]") return newLine(-1) + token;
      if (token === ",") return token + newLine(0);
      return token === ":" ? ": " : token;
    })
    .join("");
}
