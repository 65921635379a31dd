/**
 * Notes in `behind.json` that the node lacks committed entries (docs/spec/node.md §4). A backup
 * reads only the node's files, and could not tell that otherwise.
 */
import type { NodeCore } from "../../core/node-core.js";
import type { PastSite } from "./held-files.js";

const NOTE = "note for its backups that it is behind";

export class BehindNote {
  readonly #site: Pick<PastSite, "dataDir" | "problems">;
  /** The seqno in the file, or 0 if this process has not written one. */
  #noted = 0;
  #writing: Promise<unknown> | undefined;

  constructor(site: Pick<PastSite, "dataDir" | "problems">) {
    this.#site = site;
  }

  /** A file that stays after a crash does no harm, because the ledger grows beyond its seqno. */
  look(core: Pick<NodeCore, "replication" | "vitals">): void {
    const { view, lastSeqno } = core.replication;
    const { primaryCommit: seqno = 0 } = core.vitals;
    const isBehind = seqno > Math.max(lastSeqno, this.#noted);
    const isLevel = this.#noted > 0 && lastSeqno >= Math.max(seqno, this.#noted);
    if (this.#writing !== undefined || !(isBehind || isLevel)) return;
    const written = this.#site.dataDir.noteBehind(isBehind ? { view, seqno } : undefined).then(() => {
      this.#noted = isBehind ? seqno : 0;
    });
    this.#writing = this.#site.problems.watch(NOTE, written).finally(() => {
      this.#writing = undefined;
    });
  }

  /** Ends when no write is under way. */
  async settled(): Promise<void> {
    await this.#writing;
  }
}
