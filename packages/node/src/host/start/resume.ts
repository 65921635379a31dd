/** Starts a node again with the ledger in its directory. */
import { readBack } from "../directory/read-back.js";
import type { Keyring } from "../shared/keyring.js";
import { type Beginning, begin, type Site } from "./beginning.js";

/**
 * @param staleMap - The indexes of this map are derived again.
 * @throws NodeError `fault` if the ledger does not verify, `data-dir-damaged`.
 */
export async function resume(site: Site, keyring: Keyring, staleMap?: string): Promise<Beginning> {
  const { settings, keys, dataDir, pages, signal } = site;
  const owner = { ...settings, keys, keyring, pages, signal, staleMap, hasJoined: keyring.nodes.length > 0 };
  const { replay, ...files } = await readBack(dataDir, owner, "resume");
  return begin(site, { ...files, keyring, start: { type: "resume", replay, nodes: keyring.nodes } });
}
