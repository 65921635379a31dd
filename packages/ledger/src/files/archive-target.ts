/** Decides whether a directory can take the old chunks of a ledger. It changes nothing. */
import { isCopy } from "../backup/same-entries.js";
import { LedgerError } from "../errors.js";
import { type ChunkName, NODE_FILES, parseChunkNames } from "../names.js";
import { type Disk, locate, unless } from "./disk.js";
import { ledgerFile } from "./ledger-file.js";

export interface ArchivePaths {
  readonly ledger: string;
  readonly snapshots: string;
  readonly target: string;
}

/**
 * @param moving - The chunks that will move.
 * @throws {LedgerError} `corrupt`.
 */
export async function checkTarget(disk: Disk, paths: ArchivePaths, moving: readonly ChunkName[]): Promise<void> {
  const { ledger, snapshots, target } = paths;
  const places = await locate(disk, target);
  for (const own of [ledger, snapshots]) {
    const [place = ""] = await locate(disk, own);
    if (places.includes(place)) throw unfit(`${target} is ${own}, or inside of it`);
  }
  const list = (path: string): Promise<string[]> => disk.list(path).catch(unless("ENOENT", []));
  const names = await list(target);
  const there = parseChunkNames(names);
  // If two nodes archived into each other, both would remove their copy of a chunk.
  const isLedger = there.some(({ committed }) => !committed) || (await isLedgerOfNode(disk, target, list));
  if (isLedger || names.includes(NODE_FILES.node)) throw unfit(`${target} belongs to a node`);
  for (const { name, first, last = first } of moving) {
    for (const other of there.filter((chunk) => chunk.first <= last && (chunk.last ?? chunk.first) >= first)) {
      // An interrupted attempt may have left a copy.
      const own = await ledgerFile(disk, `${ledger}/${name}`, name);
      const copy = await ledgerFile(disk, `${target}/${other.name}`, name);
      if (other.name !== name || !(await isCopy(own, copy))) throw unfit(`${target} has a different ${other.name}`);
      const place = await own.locate?.();
      if (place !== undefined && place === (await copy.locate?.()))
        throw unfit(`${name} in ${target} and in ${ledger} are one file, through a link`);
    }
  }
}

async function isLedgerOfNode(disk: Disk, target: string, list: (path: string) => Promise<string[]>): Promise<boolean> {
  // The directory above the target may be one that this user cannot list.
  const beside = await list(`${target}/..`).catch((): string[] => []);
  if (!beside.includes(NODE_FILES.node)) return false;
  const [place] = await locate(disk, target);
  const folders = [
    await locate(disk, `${target}/../${NODE_FILES.ledger}`),
    await locate(disk, `${target}/../${NODE_FILES.snapshots}`),
  ];
  return folders.some(([folder]) => folder === place);
}

function unfit(what: string): LedgerError {
  return new LedgerError("corrupt", `${what}. Choose another directory for the archive`);
}
