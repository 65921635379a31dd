/** Copies what a release shows to its users, word for word: its manual, READMEs and examples. */
import { execFileSync } from "node:child_process";
import { cp } from "node:fs/promises";
import { join } from "node:path";

const SHOWN = ["README.md", "docs/*.md", "docs/reference/*.md", "packages/*/README.md", "examples/**"];

export async function copyManual(checkout: string, folder: string): Promise<void> {
  const args = ["-C", checkout, "ls-files", "-z", "--", ...SHOWN.map((pattern) => `:(glob)${pattern}`)];
  for (const file of execFileSync("git", args, { encoding: "utf8" }).split("\0").filter(Boolean))
    await cp(join(checkout, file), join(folder, file));
}
