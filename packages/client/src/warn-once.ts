/** Tells the program's user of something that many calls may notice. */

/** A text may name a time, so their number has no other bound. */
const WARNINGS_MAX = 1_000;

/** The warnings that this process has had. */
export const warned: Set<string> = new Set();

export function warnOnce(text: string): void {
  if (warned.has(text)) return;
  if (warned.size >= WARNINGS_MAX) warned.clear();
  warned.add(text);
  if (typeof globalThis.process?.emitWarning === "function") globalThis.process.emitWarning(text, "Sealane");
  // biome-ignore lint/suspicious/noConsole: a browser has no other place for a warning
  else console.warn(`Sealane: ${text}`);
}
