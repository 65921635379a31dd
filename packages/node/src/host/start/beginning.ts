/** What each way to start gets, and what it returns. */
import { type FileLedger, openLedger } from "@sealane/ledger/files";
import { NodeCore } from "../../core/node-core.js";
import type { Start } from "../../core/state/config.js";
import type { ShareDesk } from "../api/share-desk.js";
import type { DataDir } from "../directory/data-dir.js";
import type { NodeRecord } from "../directory/node-record.js";
import { diskWith } from "../directory/room.js";
import { SnapshotStore } from "../directory/snapshot-store.js";
import { nowMs } from "../shared/clock.js";
import type { Keyring, NodeKeys } from "../shared/keyring.js";
import type { Problems } from "../shared/problems.js";
import type { Settings } from "./options.js";

/** A node that has its directory and its open ports, whether or not it takes part in a service. */
export interface Site {
  readonly settings: Settings;
  readonly keys: NodeKeys;
  readonly dataDir: DataDir;
  readonly record: NodeRecord;
  readonly problems: Problems;
  readonly desk: ShareDesk;
  /** Aborted when the node begins to stop. */
  readonly signal: AbortSignal;
}

/** What a node needs to take part. The core has accepted `start`, and has done nothing else. */
export interface Beginning {
  readonly keyring: Keyring;
  readonly start: Start;
  readonly ledger: FileLedger;
  readonly snapshots: SnapshotStore;
  readonly core: NodeCore;
}

/**
 * A node that waits until members trust it, or give it their shares. That may take days, so
 * `startNode` does not wait.
 */
export interface Untrusted {
  /** PEM. */
  readonly serviceCertificate: string;
  readonly trusted: Promise<Beginning>;
}

export type Starter = (site: Site) => Promise<Beginning | Untrusted>;

/** Makes the core. Closes the ledger if the core refuses to start from it. */
export async function begin({ settings, keys, record }: Site, parts: Omit<Beginning, "core">): Promise<Beginning> {
  const { keyring, start, ledger } = parts;
  try {
    const config = { ...settings, ...keyring, ...keys, ...record.whereabouts, start };
    return { ...parts, core: new NodeCore(config, nowMs()) };
  } catch (cause) {
    await ledger.close();
    throw cause;
  }
}

/** Begins with an empty ledger. */
export async function beginEmpty(site: Site, keyring: Keyring, start: Start): Promise<Beginning> {
  const { ledgerPath, snapshotsPath, room } = site.dataDir;
  const { storage: ledger } = await openLedger(ledgerPath, { disk: diskWith(room), tailBytesMax: 0 });
  return begin(site, { keyring, start, ledger, snapshots: await SnapshotStore.open(snapshotsPath) });
}
