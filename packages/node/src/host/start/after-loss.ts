/** Starts a node again within its process, after a chunk was removed or replaced under it. */
import { parseTxId } from "@sealane/wire";
import type { NodeState } from "@sealane/wire/api";
import type { LostChunkError } from "../directory/own-files.js";
import { survey } from "../directory/survey.js";
import { NodeError } from "../shared/errors.js";
import type { Keyring } from "../shared/keyring.js";
import type { Beginning, Site } from "./beginning.js";
import { resume } from "./resume.js";

/**
 * @param before - The node as it has stopped.
 * @throws the error again if more than chunks is gone, and the errors of `resume`.
 */
export async function resumeAfterLoss(
  site: Site,
  before: { readonly keyring: Keyring; readonly state: NodeState },
  error: LostChunkError,
): Promise<Beginning> {
  const { dataDir, keys } = site;
  const fail = (cause?: unknown): never => {
    throw new NodeError(error.code, error.message, { cause });
  };
  const held = await survey(dataDir).catch(fail);
  // An older copy of the whole directory has an older vote, and may lack a ledger secret.
  const secrets = held.type === "node" && held.keys.id === keys.id ? (held.keyring?.ledgerSecrets.length ?? 0) : 0;
  if (secrets < before.keyring.ledgerSecrets.length || !(await dataDir.hasOwnRecord().catch(fail))) fail();
  await dataDir.disk.makeDirectory(dataDir.ledgerPath);
  const begun = await resume(site, before.keyring);
  if (begun.state.gap || begun.state.lastSeqno >= parseTxId(before.state.committed).seqno) return begun;
  // The record of a node that is alone may not show the loss.
  await begun.ledger.close();
  return fail();
}
