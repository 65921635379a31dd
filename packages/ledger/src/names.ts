/**
 * The names of all files: those of a ledger and its snapshots (docs/spec/ledger.md §1.1 and §10.1),
 * of a backup (docs/spec/ledger.md §1.5), and of a node's directory (docs/spec/node.md §4).
 *
 * Sibling packages import it as `@sealane/ledger/names/internal`, which is not promised.
 */
import { LedgerError, type LedgerErrorCode } from "./errors.js";

/** A backup has the same two folders. */
export const NODE_FILES = {
  ledger: "ledger",
  snapshots: "snapshots",
  node: "node.json",
  keys: "node.private.json",
  state: "state.json",
  lease: "lease.json",
  embedded: "embedded.json",
  guests: "guests",
  service: "service.pem",
  memberKey: "member0.private.pem",
  memberEncryptionKey: "member0.encryption.private.pem",
  recoveryKey: "recovery-key.pem",
  /** The first node of a served log keeps the setting with the first API key here. */
  setting: "setting.txt",
  /** The folder in which the programs of an embedded ledger note how far its backup is. */
  backingUp: "backing-up",
  archives: "archives.json",
  pages: "pages.cache",
  oldPages: "pages.cache.old",
  backedUp: "backed-up",
  behind: "behind.json",
  behindValid: "behind.valid",
  behindKept: "behind.kept",
  scrub: "scrub.json",
  /** Release 0.5.0 left this empty file when it had found damage. */
  damaged: "damaged",
  occupant: "occupant",
  occupantLock: "occupant.lock",
} as const;

export const LEDGER_FOLDER = `${NODE_FILES.ledger}/`;
export const SNAPSHOTS_FOLDER = `${NODE_FILES.snapshots}/`;

/** Each file of a kind begins like this, also if it is a draft or was set aside. */
export const PREFIX = {
  chunk: "ledger_",
  snapshot: "snapshot_",
  tail: "tail_",
  checkpoint: "checkpoint_",
  /** This kind is the draft of a file with any name. */
  draft: "part-",
} as const;

/** A snapshot has this suffix while it is written. */
export const SNAPSHOT_DRAFT_SUFFIX = ".part";
/** A node removes a file with this suffix when its ledger has those entries again. */
export const ASIDE_SUFFIX = ".aside.ignored";

const CHUNK_NAME = /^ledger_([1-9][0-9]{0,15})(?:-([1-9][0-9]{0,15})(\.committed)?)?$/;
/** Files that were set aside, or that an unfinished recovery left. Readers skip them. */
const SET_ASIDE = /^ledger_.*\.(?:ignored|recovery)$/;
/** CCF 1.x also wrote an underscore and digits after `.committed`. */
const SNAPSHOT_NAME = /^snapshot_([1-9][0-9]{0,15})_([1-9][0-9]{0,15})(\.committed(?:_[0-9]+)?)?$/;
const PIECE_NAME = /^ledger\/tail_([1-9][0-9]{0,15})-([1-9][0-9]{0,15})(?:_([1-9][0-9]{0,15}))?$/;
const CHECKPOINT_NAME = /^checkpoint_([0-9]{1,16})\.(json|end)$/;
const COPY_NAME = /(?:^|\/)(?:ledger|tail)_([1-9][0-9]{0,14})(?:-([1-9][0-9]{0,14}))?(?:\.[^/]*)?$/;

export interface ChunkName {
  readonly name: string;
  readonly first: number;
  /** `undefined` for an open chunk, and for a finished one that is not committed yet. */
  readonly last: number | undefined;
  readonly committed: boolean;
}

export interface SnapshotName {
  readonly name: string;
  readonly seqno: number;
  /** The seqno of the evidence transaction. */
  readonly evidenceSeqno: number;
  readonly committed: boolean;
}

/**
 * Parses a file name. Returns `"other"` for a file that does not belong to the ledger, and
 * `undefined` for an invalid name that starts with `ledger_`.
 */
export function parseChunkName(name: string): ChunkName | "other" | undefined {
  if (!name.startsWith(PREFIX.chunk) || SET_ASIDE.test(name)) return "other";
  const [, firstText, lastText, suffix] = CHUNK_NAME.exec(name) ?? [];
  if (firstText === undefined) return undefined;
  const first = Number(firstText);
  const last = lastText === undefined ? undefined : Number(lastText);
  if (!Number.isSafeInteger(first) || (last !== undefined && (!Number.isSafeInteger(last) || last < first)))
    return undefined;
  return { name, first, last, committed: suffix !== undefined };
}

/** @returns undefined unless this is the name of a chunk. */
export function chunkNamed(name: string): ChunkName | undefined {
  const parsed = parseChunkName(name);
  return typeof parsed === "object" ? parsed : undefined;
}

/**
 * Parses the names in a ledger directory. Skips other files and sorts the chunks by their entries.
 * @throws {LedgerError} with this code for an invalid name.
 */
export function parseChunkNames(names: readonly string[], code: LedgerErrorCode = "corrupt"): ChunkName[] {
  const chunks: ChunkName[] = [];
  for (const name of names) {
    const parsed = parseChunkName(name);
    if (parsed === undefined) throw new LedgerError(code, `${name} is not a valid name of a chunk file`);
    if (parsed !== "other") chunks.push(parsed);
  }
  return chunks.sort((a, b) => a.first - b.first);
}

export function openChunkName(first: number): string {
  return `ledger_${first}`;
}

export function committedChunkName(first: number, last: number): string {
  return `ledger_${first}-${last}.committed`;
}

/** Parses a file name. `undefined` for a file that is not a snapshot. */
export function parseSnapshotName(name: string): SnapshotName | undefined {
  const [, seqnoText, evidenceText, suffix] = SNAPSHOT_NAME.exec(name) ?? [];
  const seqno = Number(seqnoText);
  const evidenceSeqno = Number(evidenceText);
  if (!Number.isSafeInteger(seqno) || !Number.isSafeInteger(evidenceSeqno) || evidenceSeqno <= seqno) return undefined;
  return { name, seqno, evidenceSeqno, committed: suffix !== undefined };
}

export function provisionalSnapshotName(seqno: number, evidenceSeqno: number): string {
  return `snapshot_${seqno}_${evidenceSeqno}`;
}

export function committedSnapshotName(seqno: number, evidenceSeqno: number): string {
  return `${provisionalSnapshotName(seqno, evidenceSeqno)}.committed`;
}

export function snapshotDraftName(seqno: number): string {
  return `${PREFIX.snapshot}${seqno}${SNAPSHOT_DRAFT_SUFFIX}`;
}

/** Whether this is a chunk or a snapshot that never changes again. */
export function isCommittedName(name: string): boolean {
  return (chunkNamed(name) ?? parseSnapshotName(name))?.committed === true;
}

/** Whether a name begins like that of one of these kinds. */
export function isOfKind(name: string, ...kinds: readonly (keyof typeof PREFIX)[]): boolean {
  return kinds.some((kind) => name.startsWith(PREFIX[kind]));
}

/** Like `isOfKind`, but a seqno must follow. */
export function isNumbered(name: string, ...kinds: readonly (keyof typeof PREFIX)[]): boolean {
  return kinds.some((kind) => name.startsWith(PREFIX[kind]) && /[0-9]/.test(name.charAt(PREFIX[kind].length)));
}

/** The name has its folder. */
export function tailName({ first, last }: { readonly first: number; readonly last: number }): string {
  return `${LEDGER_FOLDER}${PREFIX.tail}${first}-${last}`;
}

/** A piece has the bytes of the tail `first` to `last`, from `offset` on. */
export interface PieceName {
  readonly first: number;
  readonly last: number;
  readonly offset: number;
}

/** The name has its folder. With the offset 0, it is that of the whole tail. */
export function pieceName(piece: PieceName): string {
  return piece.offset === 0 ? tailName(piece) : `${tailName(piece)}_${piece.offset}`;
}

export function parsePieceName(name: string): PieceName | undefined {
  const [, first, last, offset = 0] = PIECE_NAME.exec(name) ?? [];
  return first === undefined ? undefined : { first: Number(first), last: Number(last), offset: Number(offset) };
}

export function checkpointName(seqno: number): string {
  return `${PREFIX.checkpoint}${seqno}.json`;
}

/** An empty file. Without it, a backup that has lost its tail would look whole. */
export function endName(seqno: number): string {
  return `${PREFIX.checkpoint}${seqno}.end`;
}

/** Parses what `checkpointName` or `endName` has made. */
export function parseCheckpointName(name: string): { readonly seqno: number; readonly isEnd: boolean } | undefined {
  const [, seqno, suffix] = CHECKPOINT_NAME.exec(name) ?? [];
  return seqno === undefined ? undefined : { seqno: Number(seqno), isEnd: suffix === "end" };
}

/** Whether a process has made this file to claim its directory. */
export function isLockName(name: string): boolean {
  return name === NODE_FILES.occupant || name === NODE_FILES.occupantLock || name.startsWith("lock.");
}

/** The second copy of `node.json` is `node.copy.json`. */
export function copyOf(name: string): string {
  return name.replace(".", ".copy.");
}

/** No reader takes a file with this name, and nobody removes it. */
export function ignoredName(name: string, label: number | string): string {
  return `${name}.${label}.ignored`;
}

/** The first of `NAME.1.ignored`, `NAME.2.ignored` and so on that is not among `taken`. */
export function freeIgnoredName(name: string, taken: readonly string[]): string {
  let number = 1;
  while (taken.includes(ignoredName(name, number))) number++;
  return ignoredName(name, number);
}

/** A node has a chunk under this name until it has checked it. */
export function fetchedName(owner: string): string {
  return `fetched-${owner}.ignored`;
}

/** The first free name under which a node keeps a chunk only as a source for repairs. */
export function asideName(name: string, taken: readonly string[]): string {
  let aside = name + ASIDE_SUFFIX;
  for (let number = 2; taken.includes(aside); number++) aside = `${name}.${number}${ASIDE_SUFFIX}`;
  return aside;
}

/** The entries that a chunk or a tail may have, also if it was set aside or is in a folder. */
export function copyNamed(name: string): Pick<ChunkName, "first" | "last"> | undefined {
  const [, first, last] = COPY_NAME.exec(name) ?? [];
  return first === undefined
    ? undefined
    : { first: Number(first), last: last === undefined ? undefined : Number(last) };
}
