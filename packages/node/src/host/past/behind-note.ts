/**
 * Notes in `behind.json` that the node lacks committed entries (docs/spec/node.md §4). A backup
 * reads only the node's files, and could not tell that otherwise.
 */
import type { NodeCore } from "../../core/node-core.js";
import type { PastSite } from "./held-files.js";

const NOTE = "note for its backups that it is behind";

export class BehindNote {
  readonly #site: Pick<PastSite, "dataDir" | "problems">;
  /** What this process has written to the file. */
  #noted: { readonly view: number; readonly seqno: number } | undefined;
  #writing: Promise<unknown> | undefined;

  constructor(site: Pick<PastSite, "dataDir" | "problems">) {
    this.#site = site;
  }

  /** A file that stays after a crash does no harm, because the ledger grows beyond its seqno. */
  look(core: Pick<NodeCore, "replication" | "vitals">): void {
    const { view } = core.replication;
    // While a write waits for room, the log is longer than the files. The note may still fit.
    const lastSeqno = this.#site.dataDir.room.state === "full" ? 0 : core.replication.lastSeqno;
    const { primaryCommit: seqno = 0 } = core.vitals;
    const noted = this.#noted;
    // The thief of a node's key can claim any seqno. That must not hide those of later views.
    const isBehind = seqno > Math.max(lastSeqno, noted?.view === view ? noted.seqno : 0);
    const isLevel = noted !== undefined && lastSeqno >= Math.max(seqno, noted.seqno);
    if (this.#writing !== undefined || !(isBehind || isLevel)) return;
    const next = isBehind ? { view, seqno } : undefined;
    const written = this.#site.dataDir.noteBehind(next).then(() => {
      this.#noted = next;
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
