/**
 * Judges the entries after the commit that a node has noted. A node notes a commit up to a second
 * after it has confirmed the write, so a killed node leaves confirmed writes among them.
 */
import type { CryptoSuite } from "@sealane/crypto";
import {
  decodeEntry,
  entriesFrom,
  LedgerError,
  type LedgerSource,
  type TableWatcher,
  verifiedEntries,
} from "@sealane/ledger";
import { type BackupSource, finishedChunk } from "@sealane/ledger/backup";
import { parseSnapshotName } from "@sealane/ledger/snapshot";
import type { DataDir } from "@sealane/node/internal";
import { fieldsOf, fromUtf8, type WriteSet } from "@sealane/wire";
import { newestSnapshot } from "./known-commit.js";

const NODES_TABLE = "public:ccf.gov.nodes.info";

/**
 * Only an entry that a signature follows can be committed.
 * @returns the last entry from `first` to `last` that is a signature, or that may hide one because
 * it cannot be read. It returns undefined if no entry is like that.
 */
export async function lastSignature(
  suite: CryptoSuite,
  ledger: LedgerSource,
  first: number,
  last: number,
): Promise<number | undefined> {
  const files = await ledger.files();
  // A committed chunk ends with a signature.
  const sealed = files.reduce((end, file) => Math.max(end, finishedChunk(file)?.last ?? 0), 0);
  let signed = sealed >= first ? Math.min(sealed, last) : undefined;
  try {
    for await (const { seqno, bytes } of entriesFrom({ files: async () => files }, Math.max(first, sealed + 1))) {
      if (seqno > last) break;
      if (decodeEntry(suite, undefined, bytes).isSignature) signed = seqno;
      if (seqno === last) break;
    }
    return signed;
  } catch (error) {
    if (error instanceof LedgerError) return last;
    throw error;
  }
}

/**
 * The only node of a service needs no other to commit. It keeps each signature on its disk, also
 * after a restart.
 * @returns the last valid signature up to `last` that this node has made alone, or 0.
 */
export async function lastSignedAlone(dataDir: DataDir, source: BackupSource, last: number): Promise<number> {
  const own = (await dataDir.readNode().catch(() => undefined))?.nodeId;
  if (own === undefined) return 0;
  // The newest snapshot spares the walk through the whole ledger.
  const snapshots = await source.snapshots.files();
  const base = newestSnapshot(snapshots, last);
  const chunks = (await source.ledger.files()).filter((file) => (finishedChunk(file)?.last ?? base + 1) > base);
  // A retired node may still be needed for a commit, until its retirement is known to be committed.
  const members = new Set<string>();
  const handleRows = (rows: WriteSet): void => {
    for (const [id, value] of rows.find(({ name }) => name === NODES_TABLE)?.writes ?? []) {
      const { status, retired_committed: isGone } = fieldsOf(jsonIn(fromUtf8(value)));
      if (status === "Pending" || isGone === true) members.delete(fromUtf8(id));
      else members.add(fromUtf8(id));
    }
  };
  const watcher: TableWatcher = {
    tables: [NODES_TABLE],
    handleSnapshot: handleRows,
    handleEntry: async (_, changes) => handleRows(changes),
  };
  const used = snapshots.filter(({ name }) => parseSnapshotName(name)?.seqno === base);
  const checks = { suite: dataDir.environment.suite, watcher, snapshots: { files: async () => used } };
  let signed = 0;
  // The walk ends without an error at the first entry that a crash has torn.
  for await (const { entry } of verifiedEntries({ files: async () => chunks }, checks)) {
    if (entry.seqno > last) break;
    if (entry.signature?.node === own && members.size === 1 && members.has(own)) signed = entry.seqno;
  }
  return signed;
}

function jsonIn(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
