/**
 * Lets a node that is very far behind continue from a snapshot of another node (docs/spec/node.md
 * §9). The node keeps its key, its vote and its old chunks.
 */
import { parseNetworkState } from "@sealane/wire/api";
import type { SkipAheadOutput } from "../../core/features/holdings/skip-ahead.js";
import { setChunksAside } from "../directory/aside-chunks.js";
import { checkStartsFrom } from "../directory/read-back.js";
import { hasRoomToSpare } from "../directory/room.js";
import type { SnapshotStore } from "../directory/snapshot-store.js";
import { type FetchedSnapshot, fetchSnapshot } from "../joining/fetch-snapshot.js";
import { type Asker, accepted, askNode } from "../joining/node-client.js";
import { every } from "../shared/clock.js";
import type { Keyring } from "../shared/keyring.js";
import type { Beginning, Site } from "./beginning.js";
import { resume } from "./resume.js";

const SKIP = "take a snapshot to catch up, so it gets every entry";
/** How often the node looks whether it still needs the snapshot that it fetches, in ms. */
const LOOK_MS = 1_000;

export interface LateNode {
  readonly asker: Asker;
  readonly keyring: Keyring;
  lastSeqno(): number;
}

/**
 * Fetches a snapshot while the node keeps running, and makes sure that it can start from it.
 * @returns undefined if no node has a usable snapshot. It reports a failure to the observer.
 */
export async function fetchAhead(
  site: Site,
  host: LateNode,
  snapshots: SnapshotStore,
  { apiAddresses, since, bytesMax }: Omit<SkipAheadOutput, "type">,
): Promise<FetchedSnapshot | undefined> {
  const { settings, keys, dataDir, problems } = site;
  const needless = new AbortController();
  const end = (): void => needless.abort();
  const isNeeded = (): boolean => host.lastSeqno() < since;
  const stopLooking = every(dataDir.environment.clock, LOOK_MS, () => isNeeded() || end());
  const { signal } = host.asker;
  signal.addEventListener("abort", end);
  const asker = { ...host.asker, signal: signal.aborted ? signal : needless.signal };
  let fetched: FetchedSnapshot | undefined;
  try {
    const urls = await withOwnSecret(apiAddresses, asker, host.keyring);
    if (urls.length === 0) return undefined;
    const isWanted = async (bytes: number): Promise<boolean> =>
      bytes <= bytesMax && (await hasRoomToSpare(dataDir.environment, dataDir.path, bytes)) && isNeeded();
    fetched = await fetchSnapshot({ ...asker, suite: settings.suite, urls, since, snapshots, isWanted });
    if (fetched !== undefined) await checkStartsFrom(fetched, { ...settings, keys, keyring: host.keyring });
    problems.worked(SKIP);
    return fetched;
  } catch (cause) {
    if (!asker.signal.aborted) problems.failed(SKIP, cause);
    await problems.watch("remove a snapshot", Promise.resolve(fetched?.file.discard()));
    return undefined;
  } finally {
    stopLooking();
    signal.removeEventListener("abort", end);
  }
}

/**
 * Stops the host, and resumes from the snapshot.
 * @param fetched - It must be ahead of the host's last entry.
 * @throws NodeError as `resume` does, and the errors of the disk.
 */
export async function resumeAhead(
  site: Site,
  host: Pick<LateNode, "keyring"> & { readonly state: { readonly lastSeqno: number }; stop(): Promise<void> },
  snapshots: SnapshotStore,
  fetched: FetchedSnapshot,
): Promise<Beginning> {
  const { lastSeqno } = host.state;
  await host.stop();
  await snapshots.keep(fetched);
  await setChunksAside(site.dataDir, ({ first }) => first <= fetched.name.seqno);
  const atMs = site.dataDir.environment.clock.nowMs();
  site.settings.observer?.({ type: "skipped-ahead", from: lastSeqno + 1, to: fetched.name.seqno, atMs });
  return resume(site, host.keyring);
}

/**
 * A node learns a ledger secret only from the entry that brings it. So it cannot open the snapshots
 * of nodes that have a newer one.
 */
async function withOwnSecret(addresses: readonly string[], asker: Asker, keyring: Keyring): Promise<string[]> {
  const own = Math.max(...keyring.ledgerSecrets.map(({ from }) => from));
  const urls = addresses.map((address) => `https://${address}`);
  const secretAt = (url: string): Promise<number | undefined> =>
    askNode(url, asker, { path: "/node/network" }, (answer) => parseNetworkState(accepted(answer)).ledgerSecretSeqno);
  const secrets = await Promise.all(urls.map(secretAt));
  return urls.filter((_, index) => secrets[index] === own);
}
