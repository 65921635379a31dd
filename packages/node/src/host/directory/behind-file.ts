/**
 * The file `behind.json`, which tells a backup that the node lacks committed entries.
 *
 * A node often falls behind because it cannot write, and then it cannot write this file either. So
 * the file is always there, and the node renames it to `behind.lost` when a write fails. That needs
 * no block, inode or file descriptor. A backup could not see a quota or a limit of another process.
 */
import { join } from "node:path";
import { type Disk, unlessMissing, writeAtomically } from "@sealane/ledger/files";
import { z } from "zod";
import { NodeError } from "../shared/errors.js";
import { cannotUse, type SmallFiles } from "./small-files.js";

const NOTE = "behind.json";
const LOST = "behind.lost";

const Committed = z.object({ view: z.number(), seqno: z.number() });
/** What the primary of a view has committed. */
export type Committed = Readonly<z.infer<typeof Committed>>;
export const NOT_BEHIND: Committed = { view: 0, seqno: 0 };

export class BehindFile {
  /** `unused` until `open`. An embedded ledger has no other nodes, and needs no such file. */
  state: "unused" | "written" | "lost" = "unused";
  readonly #directory: string;
  readonly #disk: Disk;
  readonly #files: SmallFiles;
  readonly #checkOwner: () => Promise<void>;

  /** @param checkOwner - Throws if another node has taken over the directory. */
  constructor(directory: string, disk: Disk, files: SmallFiles, checkOwner: () => Promise<void>) {
    this.#directory = directory;
    this.#disk = disk;
    this.#files = files;
    this.#checkOwner = checkOwner;
  }

  /**
   * Makes the file if it is missing. What an earlier process has noted stays.
   * @throws NodeError `data-dir-damaged`.
   */
  async open(): Promise<void> {
    const names = await this.#files.names();
    if (names.includes(LOST)) this.state = "lost";
    else if (names.includes(NOTE)) {
      const note = await this.#files.readJson(NOTE, Committed).catch(() => undefined);
      this.state = note === undefined ? "lost" : "written";
    } else {
      await this.#replace(NOT_BEHIND).catch((cause: unknown) => {
        throw cannotUse(join(this.#directory, NOTE), "written", cause);
      });
      this.state = "written";
    }
  }

  /** Unlike the node's other files, this one does not wait for room on a full disk. */
  async write(committed: Committed): Promise<void> {
    const lost = join(this.#directory, LOST);
    try {
      await this.#checkOwner();
      await this.#replace(committed);
    } catch (cause) {
      // In a directory that another node has taken, the name belongs to that node.
      if (cause instanceof NodeError) throw cause;
      this.state = "lost";
      await this.#disk.rename(join(this.#directory, NOTE), lost).catch(unlessMissing);
      throw cause;
    }
    if (this.state === "lost") await this.#disk.remove(lost).catch(unlessMissing);
    this.state = "written";
  }

  #replace(committed: Committed): Promise<void> {
    const text = `${JSON.stringify({ version: 1, ...committed })}\n`;
    return writeAtomically(join(this.#directory, NOTE), text, { disk: this.#disk });
  }
}
