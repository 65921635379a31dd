/**
 * Notices that somebody has removed or replaced the files of a running node. The system lets a
 * process write to a removed file, and reports success. So the node looks before each write, and
 * again before it confirms that write (docs/spec/node.md §4.2).
 *
 * A copy that overwrites a file keeps its inode, and a copy of the present file has its size. So
 * both count.
 */
import { basename, join, relative } from "node:path";
import { LedgerError } from "@sealane/ledger";
import { type FileLedger, unlessMissing } from "@sealane/ledger/files";
import { chunkNamed, isCommittedName, parseSnapshotName } from "@sealane/ledger/names/internal";
import { errorCode } from "@sealane/wire";
import { causesOf } from "../../base/errors.js";
import type { FileStatus } from "../shared/environment.js";
import { NodeError } from "../shared/errors.js";
import type { DataDir } from "./data-dir.js";
import { type KeyFiles, PRIVATE_FILE, PRIVATE_FILES } from "./key-files.js";

type OwnLedger = Pick<FileLedger, "filesAfter" | "firstSeqno" | "forgetArchived">;

const LOSS_CODES = ["ENOENT", "corrupt"];

/** A chunk is lost, but the keys are not. So a start may be able to repair the node. */
export class LostChunkError extends NodeError {}

export class OwnFiles {
  readonly #dataDir: DataDir;
  readonly #ledger: OwnLedger;
  readonly #hasPeers: () => boolean;
  readonly #paths: { readonly ledgerPath: string; readonly keyPaths: readonly string[] };
  /** When the folder of chunks and the files with the keys were last found right. */
  #chunksMark: string | undefined;
  #keysMark: string | undefined;
  #keys: string | undefined;
  /** The chunk that this process has open. Some file systems keep only the inodes of open files. */
  #open: { readonly path: string; readonly ino: number } | undefined;
  /** The first entry when the chunks were last found right, if there was a chunk. */
  #firstSeqno: number | undefined;
  #error: NodeError | undefined;

  /**
   * @param hasPeers - Other nodes have the committed chunks too, so the loss of one stops nothing.
   */
  constructor(dataDir: DataDir, ledger: OwnLedger, hasPeers = (): boolean => false) {
    this.#hasPeers = hasPeers;
    this.#dataDir = dataDir;
    this.#ledger = ledger;
    this.#paths = { ledgerPath: dataDir.ledgerPath, keyPaths: PRIVATE_FILES.map((name) => join(dataDir.path, name)) };
    this.#noteFirst();
  }

  get areLost(): boolean {
    return this.#error !== undefined;
  }

  get hasLostChunk(): boolean {
    return this.#error instanceof LostChunkError;
  }

  /**
   * Call it only while the ledger has nothing to write.
   * @throws NodeError `data-dir-damaged`, also at each later call. Then write nothing.
   */
  async check(): Promise<void> {
    if (this.#error !== undefined) throw this.#error;
    const { keyFiles } = this.#dataDir;
    const { ledgerPath, keyPaths } = this.#paths;
    const chunksMark = markOf((await this.#status(ledgerPath)) ?? this.#fail(ledgerPath, "removed"));
    for (const last of this.#ledger.filesAfter(Number.POSITIVE_INFINITY))
      this.#require(last, await this.#status(last.path));
    if (chunksMark !== this.#chunksMark) await this.#requireChunks();
    this.#chunksMark = chunksMark;

    if (keyFiles === undefined) return;
    const keysMark = keyPaths.map((path) => markOf(this.#statusNow(path))).join();
    if (keysMark !== this.#keysMark) await this.#requireKeys(keyFiles);
    this.#keysMark = keysMark;
  }

  /**
   * Looks only at the last chunk, and does not wait. An attested node cannot look in this way. Call
   * it only while the ledger has nothing to write.
   * @throws NodeError `data-dir-damaged`, and the errors of the system.
   */
  glance(): void {
    if (this.#dataDir.attestation) return;
    for (const last of this.#ledger.filesAfter(Number.POSITIVE_INFINITY))
      this.#require(last, this.#statusNow(last.path));
  }

  /**
   * Makes sure that the last writes have reached the files that have these names now.
   * @param before - The last entry that those writes have left as it was.
   * @throws NodeError `data-dir-damaged`. Then confirm nothing.
   */
  async checkWritten(before: number): Promise<void> {
    this.#open = undefined;
    for (const file of this.#ledger.filesAfter(before)) {
      const { ino } = this.#require(file, await this.#status(file.path));
      this.#open = file.finished ? undefined : { path: file.path, ino };
    }
  }

  /**
   * The ledger itself can be the first to meet a chunk that is gone or damaged.
   * @returns undefined if it has failed for another reason.
   */
  handleFailure(cause: unknown): NodeError | undefined {
    const isLoss = causesOf(cause).some((each) => LOSS_CODES.includes(errorCode(each) ?? ""));
    if (!(cause instanceof LedgerError && isLoss)) return undefined;
    const what = `In ${this.#dataDir.path}, a chunk was removed or damaged while the ledger was open`;
    const message = `${what} (${cause.message}). Nothing more is written. Put the files back.`;
    this.#error ??= new LostChunkError("data-dir-damaged", message, { cause });
    return this.#error;
  }

  /** The node itself has written its keys anew. */
  handleNewKeys(): void {
    this.#keysMark = undefined;
  }

  #require(
    { path, bytes }: { readonly path: string; readonly bytes: number },
    found: FileStatus | undefined,
  ): FileStatus {
    if (found === undefined) this.#fail(path, "removed");
    if (path === this.#open?.path && found.ino !== this.#open.ino) this.#fail(path, "replaced");
    return found.size === bytes ? found : this.#fail(path, "replaced or changed");
  }

  /** One valid file is enough, because the next start repairs the other. */
  async #requireKeys({ kept }: KeyFiles): Promise<void> {
    const keys = await kept.find().catch((error: unknown) => {
      // Only a file that cannot be read just now gives an error with a cause.
      if (error instanceof Error && error.cause !== undefined) throw error.cause;
      return null;
    });
    const text = JSON.stringify(keys);
    if (this.#keysMark !== undefined && text !== this.#keys) {
      const how = keys === undefined ? "removed" : "replaced or changed";
      this.#fail(join(this.#dataDir.path, PRIVATE_FILE), how, `, and ${kept.names[1]} does not have its keys`);
    }
    this.#keys = text;
  }

  /** A restart needs the chunks after the newest snapshot. Earlier ones may move to an archive. */
  async #requireChunks(): Promise<void> {
    const after = await this.#newestSnapshot();
    // One call finds thousands of chunks.
    const names = new Set(await this.#dataDir.disk.list(this.#dataDir.ledgerPath).catch(unlessMissing));
    const isNeeded = (name: string): boolean => !names.has(name) && !(isCommittedName(name) && this.#hasPeers());
    const missing =
      (this.#hasPeers() ? undefined : this.#forgottenAfter(after)) ??
      this.#ledger.filesAfter(after).find(({ path }) => isNeeded(basename(path)))?.path;
    if (missing === undefined) return this.#noteRemoved(names);
    if ((await this.#newestSnapshot()) > after) return this.#requireChunks();
    this.#fail(missing, "removed");
  }

  /** The ledger begins after its first chunks if they are gone. Any other one is damage. */
  async #noteRemoved(names: ReadonlySet<string>): Promise<void> {
    const removed = () => this.#ledger.filesAfter(0).filter(({ path }) => !names.has(basename(path)));
    if (removed().length > 0) await this.#ledger.forgetArchived();
    for (const { path } of removed()) {
      const chunk = chunkNamed(basename(path));
      if (chunk?.committed) this.#dataDir.damage.suspect(chunk.first, chunk.last);
    }
    this.#noteFirst();
  }

  /**
   * The ledger knows no snapshots. So it takes a missing first chunk for an archived one, and
   * begins after it from then on.
   */
  #forgottenAfter(snapshot: number): string | undefined {
    const last = this.#ledger.firstSeqno - 1;
    if (this.#firstSeqno === undefined || last < this.#firstSeqno || last <= snapshot) return undefined;
    return join(this.#paths.ledgerPath, `ledger_*-${last}.committed`);
  }

  #noteFirst(): void {
    const hasChunk = this.#ledger.filesAfter(Number.POSITIVE_INFINITY).length > 0;
    this.#firstSeqno = hasChunk ? this.#ledger.firstSeqno : undefined;
  }

  async #newestSnapshot(): Promise<number> {
    const { disk, snapshotsPath } = this.#dataDir;
    const names = ((await disk.list(snapshotsPath).catch(unlessMissing)) ?? []).map(parseSnapshotName);
    return Math.max(0, ...names.map((name) => (name?.committed ? name.seqno : 0)));
  }

  /** A way through the thread pool would take longer than the call itself, on each write. */
  #status(path: string): FileStatus | undefined | Promise<FileStatus | undefined> {
    const { attestation, disk } = this.#dataDir;
    return attestation ? disk.status(path).catch(unlessMissing) : this.#statusNow(path);
  }

  #statusNow(path: string): FileStatus | undefined {
    return this.#dataDir.environment.blockingDisk.statSync(path, { throwIfNoEntry: false });
  }

  #fail(file: string, how: string, more = ""): never {
    const { path } = this.#dataDir;
    const what = `In ${path}, ${relative(path, file)} was ${how} while the ledger was open${more}`;
    const Failure = file.startsWith(this.#paths.ledgerPath) ? LostChunkError : NodeError;
    this.#error = new Failure("data-dir-damaged", `${what}. Nothing more is written. Put the files back.`);
    throw this.#error;
  }
}

export function markOf(found: FileStatus | undefined): string {
  return found === undefined ? "" : `${found.ino} ${found.size} ${found.mtimeMs}`;
}
