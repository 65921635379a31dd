/** Starts a node again with the ledger in its directory. */
import { readBack } from "../directory/read-back.js";
import type { Keyring } from "../shared/keyring.js";
import { type Beginning, begin, type Site } from "./beginning.js";

/** @throws NodeError `fault` if the ledger does not verify, `data-dir-damaged`. */
export async function resume(site: Site, keyring: Keyring): Promise<Beginning> {
  const { settings, keys, dataDir, pages, signal } = site;
  const { replay, ...files } = await readBack(dataDir, { ...settings, keys, keyring, pages, signal }, "resume");
  return begin(site, { ...files, keyring, start: { type: "resume", replay, nodes: keyring.nodes } });
}
