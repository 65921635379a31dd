/** `SnapshotDirectory` of 0.1.0 wrote and read whole files, and kept provisional ones by name. */
import { concatBytes, type Seqno } from "@sealane/wire";
import { LedgerError } from "../errors.js";
import { committedSnapshotName, provisionalSnapshotName } from "../names.js";

/** The part of `SnapshotDirectory` that these functions use. */
interface Snapshots {
  list(): Promise<readonly { readonly name: string }[]>;
  size(name: string): Promise<number>;
  pieces(name: string, position: number, length: number): AsyncIterable<Uint8Array>;
  remove(name: string): Promise<void>;
  create(at: Seqno): Promise<{
    append(bytes: Uint8Array): Promise<void>;
    keep(evidenceSeqno: Seqno): Promise<string>;
    discard(): Promise<void>;
  }>;
}

/** The limit of 0.1.0 for a snapshot of 1 GiB and its receipt. */
const WHOLE_FILE_BYTES_MAX = 1025 * 1024 * 1024;

export async function commitProvisional(
  snapshots: Snapshots,
  at: Seqno,
  evidenceSeqno: Seqno,
  receipt: Uint8Array,
): Promise<string> {
  const provisional = provisionalSnapshotName(at, evidenceSeqno);
  const committed = committedSnapshotName(at, evidenceSeqno);
  const names = (await snapshots.list()).map(({ name }) => name);
  if (!names.includes(committed))
    await storeWhole(snapshots, at, evidenceSeqno, [await readWhole(snapshots, provisional), receipt]);
  if (names.includes(provisional)) await snapshots.remove(provisional);
  return committed;
}

export async function storeWhole(
  snapshots: Snapshots,
  at: Seqno,
  evidenceSeqno: Seqno,
  parts: readonly Uint8Array[],
): Promise<string> {
  const name = committedSnapshotName(at, evidenceSeqno);
  if ((await snapshots.list()).some((known) => known.name === name)) return name;
  const file = await snapshots.create(at);
  try {
    for (const part of parts) await file.append(part);
    return await file.keep(evidenceSeqno);
  } catch (error) {
    await file.discard().catch(() => {}); // the first error matters, and `open` removes the file
    throw error;
  }
}

export async function readWhole(snapshots: Snapshots, name: string): Promise<Uint8Array> {
  const size = await snapshots.size(name);
  if (size > WHOLE_FILE_BYTES_MAX) throw new LedgerError("too-large", `${name} has ${size} bytes: read it in pieces`);
  const pieces: Uint8Array[] = [];
  for await (const piece of snapshots.pieces(name, 0, size)) pieces.push(piece);
  return concatBytes(...pieces);
}
