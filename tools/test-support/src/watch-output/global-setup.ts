/** Makes sure that tests, and the programs that they start, never print a key that they use. */
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import path from "node:path";
import { KeySearch } from "./search.js";

const RECORD = new URL("./record.js", import.meta.url);
const QUICK_RSA = new URL("../quick-rsa.js", import.meta.url);

export default async function watchOutput(): Promise<(() => void) | undefined> {
  // In a run of several packages, only the first call starts to watch.
  if (process.env.SEALANE_WATCH !== undefined) return undefined;
  const folder = mkdtempSync(path.join(tmpdir(), "sealane-watch-"));
  process.env.SEALANE_WATCH = folder;
  process.env.NODE_OPTIONS =
    `${process.env.NODE_OPTIONS ?? ""} --import=${QUICK_RSA.href} --import=${RECORD.href}`.trim();
  await import(RECORD.href); // this process prints the output of the tests
  return () => {
    try {
      process.stdout.write(`${searchOutput(folder)}\n`);
    } catch (error) {
      process.exitCode = 1; // vitest prints an error from here, but does not fail
      throw error;
    } finally {
      // Windows keeps a folder in which this process has files open.
      if (process.platform !== "win32") rmSync(folder, { recursive: true, force: true });
    }
  };
}

/** @returns a summary of the search. @throws {Error} when a key was printed. */
export function searchOutput(folder: string): string {
  const read = (kind: string) =>
    readdirSync(folder)
      .filter((name) => name.startsWith(`${kind}-`))
      .map((name) => readFileSync(path.join(folder, name), "utf8"));
  const search = new KeySearch();
  for (const key of new Set(read("keys").flatMap((text) => text.split("\n")))) if (key !== "") search.add(key);
  const outputs = read("output");
  const lines = outputs.flatMap((text) => search.find(text).map(({ form, before }) => `as ${form}, after "${before}"`));
  if (lines.length > 0) throw new Error(`a key was printed:\n${lines.join("\n")}`);
  const characters = outputs.reduce((sum, text) => sum + text.length, 0);
  return `No key was printed: none of ${search.keys} keys in ${characters} characters printed by ${outputs.length} processes`;
}
