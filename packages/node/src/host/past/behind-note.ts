/**
 * Notes in `behind.json` that the node lacks committed entries (docs/spec/node.md §4). A backup
 * reads only the node's files, and could not tell that otherwise.
 */
import type { NodeCore } from "../../core/node-core.js";
import { type Committed, NOT_BEHIND } from "../directory/behind-file.js";
import type { PastSite } from "./held-files.js";

const NOTE = "write behind.json";

type Watched = Pick<NodeCore, "replication" | "vitals">;

export class BehindNote {
  readonly #site: Pick<PastSite, "dataDir" | "problems">;
  /** What the file should say. Undefined leaves what an earlier process has noted. */
  #wanted: Committed | undefined;
  #written: Committed | undefined;
  #writing: Promise<unknown> | undefined;

  constructor(site: Pick<PastSite, "dataDir" | "problems">) {
    this.#site = site;
  }

  /** A note that stays after a crash does no harm, because the ledger grows beyond its seqno. */
  look(core: Watched): void {
    // While a write waits for room, the log is longer than the files.
    const { lastSeqno, durableSeqno } = core.replication;
    this.#note(core, this.#site.dataDir.room.state === "full" ? durableSeqno : lastSeqno);
  }

  /** Notes what the node knows as it stops. Its disk may have failed since the last look. */
  async stop(core: Watched): Promise<void> {
    await this.settled();
    this.#note(core, core.replication.durableSeqno);
    await this.settled();
  }

  /** Ends when no write is under way. */
  async settled(): Promise<void> {
    await this.#writing;
  }

  /** @param held - The last entry that the node's files have, or will have in a moment. */
  #note(core: Watched, held: number): void {
    const { behind } = this.#site.dataDir;
    if (behind.state === "unused") return;
    const wanted = this.#next(core, held);
    this.#wanted = wanted;
    if (wanted === undefined || this.#writing !== undefined) return;
    if (wanted === this.#written && behind.state === "written") return;
    const written = behind.write(wanted).then(() => {
      this.#written = wanted;
    });
    this.#writing = this.#site.problems.watch(NOTE, written).finally(() => {
      this.#writing = undefined;
    });
  }

  #next({ replication, vitals }: Watched, held: number): Committed | undefined {
    const { behind } = this.#site.dataDir;
    const { view, role, commitSeqno } = replication;
    const { primaryCommit = 0 } = vitals;
    // The others can commit what this node has not stored, also if it is their primary.
    const seqno = Math.max(primaryCommit, commitSeqno);
    const wanted = this.#wanted;
    // The thief of a node's key can claim any seqno. That must not hide those of later views.
    if (seqno > Math.max(held, wanted?.view === view ? wanted.seqno : 0)) return { view, seqno };
    if (wanted !== undefined) return held >= Math.max(seqno, wanted.seqno) ? NOT_BEHIND : wanted;
    // Only a primary knows what a note that was lost should have said.
    return behind.state === "lost" && (role === "primary" || primaryCommit > 0) ? NOT_BEHIND : undefined;
  }
}
