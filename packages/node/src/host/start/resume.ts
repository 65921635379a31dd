/** Starts a node again with the ledger in its directory. */
import { errorCode } from "@sealane/wire";
import { causesOf } from "../../base/errors.js";
import { type Lack, LackError } from "../directory/lack.js";
import { LostChunkError } from "../directory/own-files.js";
import { readBack } from "../directory/read-back.js";
import type { Keyring } from "../shared/keyring.js";
import { type Beginning, begin, type Site } from "./beginning.js";

const DOUBT: Lack = { from: Number.MAX_SAFE_INTEGER, through: Number.MAX_SAFE_INTEGER, isDoubt: true };

/**
 * Repairs what it needs for that. A node with peers may have to wait for them.
 * @param staleMap - The indexes of this map are derived again.
 * @throws NodeError `fault` if the ledger does not verify, `data-dir-damaged`.
 */
export async function resume(site: Site, keyring: Keyring, staleMap?: string): Promise<Beginning> {
  const { settings, keys, dataDir, pages, signal } = site;
  const hasJoined = keyring.nodes.some(({ id }) => id !== keys.id);
  const owner = { ...settings, keys, keyring, pages, signal, staleMap, hasJoined };
  // An attested node comes back as a new one, and sets a ledger aside that it cannot use.
  const readOnce = (continues: boolean) =>
    readBack(dataDir, { ...owner, repairs: dataDir.attestation ? undefined : { continues } }, "resume");
  // If a file vanishes after it was listed, the next reading finds it missing, and that is damage.
  const read = (continues: boolean) =>
    readOnce(continues).catch((error: unknown) => (hasVanished(error) ? readOnce(continues) : Promise.reject(error)));
  await dataDir.damage.sync();
  const repair = (error: unknown) => {
    if (!(error instanceof LackError)) throw error;
    return site.readRepaired(keyring, error.lack, read);
  };
  const { replay, ...files } = await ((await isAloneWithBackup(site))
    ? site.readRepaired(keyring, DOUBT, read)
    : read(false).catch(repair));
  return begin(site, { ...files, keyring, start: { type: "resume", replay, nodes: keyring.nodes } });
}

/** Whether a start may get back what the running node has lost with this error. */
export function isRepairable({ keys, settings }: Site, { nodes }: Keyring, error: unknown): error is LostChunkError {
  const hasSource = nodes.some(({ id }) => id !== keys.id) || (settings.archives ?? []).length > 0;
  return error instanceof LostChunkError && hasSource && keys.attested === undefined;
}

function hasVanished(error: unknown): boolean {
  return causesOf(error).some((cause) => errorCode(cause) === "ENOENT");
}

async function isAloneWithBackup({ settings, dataDir }: Site): Promise<boolean> {
  if ((settings.archives?.length ?? 0) === 0 || dataDir.attestation !== undefined) return false;
  // `open` has compared a folder with its backup, and must not wait for a store that is away.
  if (settings.isEmbedded === true) return false;
  // The start says what is wrong with a record that cannot be read.
  return (await dataDir.findHardState().catch(() => undefined))?.hasPeers === false;
}
