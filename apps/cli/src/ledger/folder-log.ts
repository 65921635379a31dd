/** Keeps the log of a folder in its ledger, for commands that run without the folder's program. */
import type { RecordsClient } from "@sealane/client";
import type { Embedded } from "@sealane/embedded";
import { storedState } from "@sealane/node/files/internal";
import { isLogKept, keepLog } from "@sealane/operate/in-folder/internal";
import { errorMessage } from "@sealane/wire";

/** Release 0.6.0 brought these formats. */
const FORMATS_WITH_KEPT_LOG = 5;

/**
 * Lets the ledger take the time stamps that it lacks, so that a backup has them.
 * @returns why it still lacks some.
 */
export async function keepFolderLog(folder: string, dryRun = false): Promise<string | undefined> {
  const what = "the backup lacks the time stamps and checkpoints that the ledger has not taken from its folder yet";
  try {
    if (await isLogKept(folder)) return undefined;
    // A backup before an upgrade must leave a folder that the older release can open.
    if (((await storedState(folder))?.needs?.formats ?? 0) < FORMATS_WITH_KEPT_LOG)
      return `${what}. Run your program with this release, and back up again`;
    if (!dryRun) await asVisitor(folder, (ledger) => keepLog(folder, (...call) => ledger.call(...call)));
    return undefined;
  } catch (cause) {
    return `${what}: ${errorMessage(cause)}`;
  }
}

export async function asVisitor<T>(folder: string, work: (ledger: Embedded<RecordsClient>) => Promise<T>): Promise<T> {
  const ledger = await (await import("@sealane/embedded")).open(folder, { visit: true, create: false });
  try {
    return await work(ledger);
  } finally {
    await ledger.close();
  }
}
