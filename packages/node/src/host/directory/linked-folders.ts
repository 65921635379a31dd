/** A node that is not attested may keep its ledger and its snapshots behind links. */
import { readdir, realpath, stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { NODE_FILES, PREFIX } from "@sealane/ledger/names/internal";
import { NodeError } from "../shared/errors.js";
import { cannotUse } from "./small-files.js";

/**
 * Refuses a link to a folder of another node or of a backup. The lock does not reach there.
 * @param names - What the directory of the node has.
 * @throws NodeError `data-dir-in-use`, `data-dir-damaged`.
 */
export async function checkLinkedFolders(path: string, names: readonly string[]): Promise<void> {
  for (const folder of [NODE_FILES.ledger, NODE_FILES.snapshots].filter((name) => names.includes(name))) {
    const link = join(path, folder);
    const real = await realpath(link).catch((cause: unknown) => {
      throw cannotUse(link, "read", cause);
    });
    const own = await stat(path, { bigint: true });
    const parent = await stat(dirname(real), { bigint: true });
    if (own.dev === parent.dev && own.ino === parent.ino) continue;
    const beside = await readdir(dirname(real)).catch(() => []);
    if (!beside.some((name) => name === NODE_FILES.node || name.startsWith(PREFIX.checkpoint))) continue;
    const what = `${link} leads to ${real}, which belongs to another node or to a backup`;
    throw new NodeError("data-dir-in-use", `${what}. Give this node a folder of its own.`);
  }
}
