/**
 * The file `behind.json`, which tells a backup that the node lacks committed entries.
 *
 * A node often falls behind because it cannot write, and then it cannot write this file either. A
 * backup does not see a quota or a limit of another process. So the note counts only beside the
 * empty file `behind.valid`, which the node removes when a write fails. A removal needs no room and
 * no file descriptor. Renaming or emptying the note would not do: Btrfs refuses both over a quota.
 *
 * The empty file `behind.kept` stays for ever. It tells a note that somebody has removed from one
 * that never existed, as before 0.5.0.
 */
import { join } from "node:path";
import { type Disk, unlessMissing, writeAtomically } from "@sealane/ledger/files";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import { errorCode } from "@sealane/wire";
import { shape } from "@sealane/wire/internal";
import { NodeError } from "../shared/errors.js";
import { cannotUse, type SmallFiles } from "./small-files.js";

const Committed = shape.knownFields({ view: shape.number, seqno: shape.number });
/** What the primary of a view has committed. */
export type Committed = Readonly<shape.TypeOf<typeof Committed>>;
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
   * Makes the files if there has never been a note. What an earlier process has noted stays.
   * @throws NodeError `data-dir-damaged`.
   */
  async open(): Promise<void> {
    const names = await this.#files.names();
    const isFirst = !names.includes(NODE_FILES.behind) && !names.includes(NODE_FILES.behindKept);
    const note = isFirst ? NOT_BEHIND : await this.#files.readJson(NODE_FILES.behind, Committed).catch(() => undefined);
    try {
      // In this order, a first start that is interrupted leaves no note that seems lost.
      if (isFirst) await this.#mark(NODE_FILES.behindValid).then(() => this.#replace(NOT_BEHIND));
      await this.#mark(NODE_FILES.behindKept);
    } catch (cause) {
      throw cannotUse(join(this.#directory, NODE_FILES.behind), "written", cause);
    }
    this.state = note !== undefined && (isFirst || names.includes(NODE_FILES.behindValid)) ? "written" : "lost";
  }

  /**
   * Reads the note from outside, while the node may run.
   * @returns `isCurrent` is false if the primary may have committed more.
   */
  async read(): Promise<Committed & { readonly isCurrent: boolean }> {
    // The node may remove `behind.valid`, or make it again, at any moment.
    const names = (): Promise<string[]> => this.#files.names().catch(() => []);
    const before = await names();
    try {
      const note = await this.#files.readJson(NODE_FILES.behind, Committed);
      return {
        ...note,
        isCurrent: before.includes(NODE_FILES.behindValid) && (await names()).includes(NODE_FILES.behindValid),
      };
    } catch (error) {
      // An embedded ledger has no note, and neither has a node of an earlier release.
      return {
        ...NOT_BEHIND,
        isCurrent: errorCode(error) === "data-dir-empty" && !before.includes(NODE_FILES.behindKept),
      };
    }
  }

  /** Unlike the node's other files, this one does not wait for room on a full disk. */
  async write(committed: Committed): Promise<void> {
    try {
      await this.#checkOwner();
      await this.#replace(committed);
      await this.#mark(NODE_FILES.behindValid);
      this.state = "written";
    } catch (cause) {
      // In a directory that another node has taken, the files belong to that node.
      if (cause instanceof NodeError) throw cause;
      this.state = "lost";
      await this.#disk.remove(join(this.#directory, NODE_FILES.behindValid)).catch(unlessMissing);
      throw cause;
    }
  }

  async #mark(name: string): Promise<void> {
    if ((await this.#disk.list(this.#directory)).includes(name)) return;
    await (await this.#disk.open(join(this.#directory, name), "create")).close();
  }

  #replace(committed: Committed): Promise<void> {
    const text = `${JSON.stringify({ version: 1, ...committed })}\n`;
    return writeAtomically(join(this.#directory, NODE_FILES.behind), text, { disk: this.#disk });
  }
}
