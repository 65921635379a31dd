/** Keeps the keys of a folder out of git. Programs put that folder into their projects. */
import type { SmallFiles } from "./small-files.js";

const FILE = ".gitignore";
const RULE = "# This folder holds the private keys of a ledger. Never commit it.\n*\n";

/**
 * @param isNew - The keys are not written yet. A file that is there was made for an empty folder
 * then, and gets the rule too. Later, such a file is its owner's choice.
 */
export async function keepOutOfGit(files: SmallFiles, isNew: boolean): Promise<void> {
  const before = await files.readText(FILE);
  if (before !== undefined && (!isNew || /^\/?\*\r?$/m.test(before))) return;
  await files.writeText(FILE, before ? `${before.trimEnd()}\n\n${RULE}` : RULE);
}
