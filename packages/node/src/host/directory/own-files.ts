/**
 * Notices that somebody has removed or replaced the files of a running node. The system lets a
 * process write to a removed file, and reports success. So the node looks before each write, and a
 * write that begins after such a change is never confirmed (docs/spec/node.md §4.2).
 *
 * It compares sizes and not inodes, because a copy that is put back may keep the inode of its
 * target.
 */
import { type Stats, statSync } from "node:fs";
import { join, relative } from "node:path";
import { type FileLedger, unlessMissing } from "@sealane/ledger/files";
import { parseSnapshotName } from "@sealane/ledger/snapshot";
import { NodeError } from "../shared/errors.js";
import type { DataDir } from "./data-dir.js";
import { PRIVATE_FILE } from "./key-files.js";
import { readSmallFile } from "./small-files.js";

export class OwnFiles {
  readonly #dataDir: DataDir;
  readonly #ledger: Pick<FileLedger, "filesAfter">;
  /** When the folder of chunks and the file with the keys were last found right. */
  #chunksMark: string | undefined;
  #keysMark: string | undefined;
  #keys: string | undefined;
  #error: NodeError | undefined;

  constructor(dataDir: DataDir, ledger: Pick<FileLedger, "filesAfter">) {
    this.#dataDir = dataDir;
    this.#ledger = ledger;
  }

  get areLost(): boolean {
    return this.#error !== undefined;
  }

  /**
   * Call it only while the ledger has nothing to write.
   * @throws NodeError `data-dir-damaged`, also at each later call. Then write nothing.
   */
  async check(): Promise<void> {
    if (this.#error !== undefined) throw this.#error;
    const { path, ledgerPath, keyFiles, disk } = this.#dataDir;
    const chunksMark = markOf((await this.#status(ledgerPath)) ?? this.#fail(ledgerPath, "removed"));
    for (const last of this.#ledger.filesAfter(Number.POSITIVE_INFINITY)) {
      const { size } = (await this.#status(last.path)) ?? this.#fail(last.path, "removed");
      if (size !== last.bytes) this.#fail(last.path, "replaced or changed");
    }
    if (chunksMark !== this.#chunksMark) await this.#requireChunks();
    this.#chunksMark = chunksMark;

    if (keyFiles === undefined) return;
    const keysPath = join(path, PRIVATE_FILE);
    const keysMark = markOf(await this.#status(keysPath));
    if (keysMark === this.#keysMark) return;
    const keys = await readSmallFile(disk, keysPath);
    if (this.#keysMark !== undefined && keys !== this.#keys)
      this.#fail(keysPath, keys === undefined ? "removed" : "replaced or changed");
    [this.#keysMark, this.#keys] = [keysMark, keys];
  }

  /** The node itself has written its keys anew. */
  handleNewKeys(): void {
    this.#keysMark = undefined;
  }

  /** A restart needs the chunks after the newest snapshot. Earlier ones may move to an archive. */
  async #requireChunks(): Promise<void> {
    const after = await this.#newestSnapshot();
    for (const { path } of this.#ledger.filesAfter(after)) {
      if ((await this.#status(path)) !== undefined) continue;
      if ((await this.#newestSnapshot()) > after) return this.#requireChunks();
      this.#fail(path, "removed");
    }
  }

  async #newestSnapshot(): Promise<number> {
    const { disk, snapshotsPath } = this.#dataDir;
    const names = ((await disk.list(snapshotsPath).catch(unlessMissing)) ?? []).map(parseSnapshotName);
    return Math.max(0, ...names.map((name) => (name?.committed ? name.seqno : 0)));
  }

  /** A way through the thread pool would take longer than the call itself, on each write. */
  #status(path: string): Stats | undefined | Promise<Stats | undefined> {
    const { attestation, disk } = this.#dataDir;
    return attestation ? disk.status(path).catch(unlessMissing) : statSync(path, { throwIfNoEntry: false });
  }

  #fail(file: string, how: string): never {
    const { path } = this.#dataDir;
    const what = `In ${path}, ${relative(path, file)} was ${how} while the ledger was open`;
    this.#error = new NodeError("data-dir-damaged", `${what}. Nothing more is written. Put the files back.`);
    throw this.#error;
  }
}

function markOf(found: Stats | undefined): string {
  return found === undefined ? "" : `${found.ino} ${found.size} ${found.mtimeMs}`;
}
