/** What each way to start gets, and what it returns. */
import { pemEncode } from "@sealane/crypto";
import { type FileLedger, inspectLedger } from "@sealane/ledger/files";
import type { NodeState } from "@sealane/wire/api";
import { NodeCore } from "../../core/node-core.js";
import type { Start } from "../../core/state/config.js";
import type { ShareDesk } from "../api/share-desk.js";
import type { DataDir } from "../directory/data-dir.js";
import type { Lack } from "../directory/lack.js";
import type { NodeRecord } from "../directory/node-record.js";
import type { NodePages } from "../directory/page-storage.js";
import { diskWith } from "../directory/room.js";
import type { SnapshotStore } from "../directory/snapshot-store.js";
import type { Asker } from "../joining/node-client.js";
import { NodeError } from "../shared/errors.js";
import { type Keyring, type NodeKeys, tlsIdentity } from "../shared/keyring.js";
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
  /** An attested node has none, because its host would see which pages it reads. */
  readonly pages: NodePages | undefined;
  /** Aborted when the node begins to stop. */
  readonly signal: AbortSignal;
  /**
   * Repairs what a start lacks, and reads the files again. It may wait for other nodes for days.
   */
  readRepaired<T>(keyring: Keyring, lack: Lack, read: (continues: boolean) => Promise<T>): Promise<T>;
}

/** What a node needs to take part. The core has accepted `start`, and has done nothing else. */
export interface Beginning {
  readonly keyring: Keyring;
  readonly start: Start;
  readonly ledger: FileLedger;
  readonly snapshots: SnapshotStore;
  readonly isAtCheckpoint?: boolean;
  readonly core: NodeCore;
  readonly state: NodeState;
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

/** A trusted node, as it asks other nodes. */
export function askerFor(
  { settings, keys, problems }: Pick<Site, "settings" | "keys" | "problems">,
  keyring: Keyring,
  signal: AbortSignal,
): Asker {
  const { suite, standIns, environment } = settings;
  const serviceCertificate = pemEncode("CERTIFICATE", keyring.service.certificate);
  const identity = tlsIdentity(suite, keys, keyring.certificate);
  return { serviceCertificate, identity, signal, problems, standIns, environment };
}

/** Makes the core. Closes the ledger if the core refuses to start from it. */
export async function begin(site: Site, parts: Omit<Beginning, "core" | "state">): Promise<Beginning> {
  const { settings, keys, record, pages } = site;
  const { keyring, start, ledger } = parts;
  const { nowMs } = settings.environment.clock;
  try {
    const time = settings.clock && { timeOfDayMs: settings.clock() };
    const file = pages?.fileFor(keyring.ledgerSecrets);
    const config = { ...settings, ...keyring, ...keys, ...record.whereabouts, ...time, start, pages: file };
    const core = new NodeCore(config, nowMs());
    return { ...parts, core, state: core.state(nowMs()) };
  } catch (cause) {
    await ledger.close();
    throw cause;
  }
}

/** Begins with an empty ledger. @throws NodeError `data-dir-in-use` if there are entries. */
export async function beginEmpty(site: Site, keyring: Keyring, start: Start): Promise<Beginning> {
  const { dataDir } = site;
  const snapshots = await dataDir.openSnapshots();
  await dataDir.disk.makeDirectory(dataDir.ledgerPath);
  const found = await inspectLedger(diskWith(dataDir), dataDir.ledgerPath, { tailBytesMax: 0 });
  // A joiner may have waited for days since it looked at the directory.
  if (found.lastSeqno > 0) {
    const what = `${dataDir.ledgerPath} has entries that this node has not written. Nothing of them was changed`;
    throw new NodeError("data-dir-in-use", `${what}. Move them elsewhere, or choose another directory.`);
  }
  site.pages?.discardFrom(0);
  site.pages?.removeIfDiscarded();
  return begin(site, { keyring, start, ledger: (await found.open()).storage, snapshots });
}
