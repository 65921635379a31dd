/**
 * Carries out the replica's decisions in memory: it appends, rolls back and commits entries. It
 * also tells storage to do so. Nothing here knows the node's role or the time.
 */
import { type DecodedEntry, LedgerError } from "@sealane/ledger";
import type { LedgerEntry } from "@sealane/ledger/append";
import type { NodeId, Seqno, WriteSet } from "@sealane/wire";
import { FaultError } from "../../base/errors.js";
import type { LogState } from "../state/log-state.js";
import { touchesNodes } from "../state/tables.js";
import type { LogListeners } from "./log-output.js";
import { Misfits } from "./misfits.js";
import type { PendingAppends } from "./pending-appends.js";
import { snapshotStepsAt } from "./snapshot-steps.js";
import type { Snapshots } from "./snapshots.js";
import { UncommittedBytes } from "./uncommitted-bytes.js";

export class LogChanges {
  readonly uncommitted = new UncommittedBytes();
  readonly #state: LogState;
  readonly #snapshots: Snapshots;
  readonly #pending: PendingAppends;
  readonly #misfits = new Misfits();
  readonly #outputs: LogListeners["outputs"];
  readonly #tell: LogListeners["tell"];

  constructor(state: LogState, snapshots: Snapshots, pending: PendingAppends, { outputs, tell }: LogListeners) {
    this.#state = state;
    this.#snapshots = snapshots;
    this.#pending = pending;
    this.#outputs = outputs;
    this.#tell = tell;
  }

  /** Applies an entry that this primary has just appended to the ledger. */
  handleOwn(entry: LedgerEntry, writeSet: WriteSet): void {
    const secretsChanged = this.#state.apply(entry, writeSet);
    this.#handleAppended(entry, secretsChanged, writeSet);
  }

  /**
   * Appends an entry from another node.
   * @returns false when the entry does not continue the ledger. Then nothing has changed.
   * @throws FaultError `primary-fault` when this node cannot continue: it cannot open a new ledger
   * secret, or its own ledger is wrong (`Misfits`).
   */
  handleReplicated(entry: DecodedEntry, from: NodeId): boolean {
    try {
      const { entry: appended, secretsChanged } = this.#state.append(entry);
      this.#misfits.handleFit(from, entry.isSignature);
      this.#handleAppended(appended, secretsChanged, entry.writeSet);
      return true;
    } catch (cause) {
      if (!(cause instanceof LedgerError)) throw cause;
      if (cause.code !== "no-secret" && !this.#misfits.handleMisfit(from)) {
        this.#outputs.observe?.({ type: "rejected", peer: from, code: cause.code });
        return false;
      }
      const which = `${entry.view}.${entry.seqno}`;
      throw new FaultError(
        "primary-fault",
        `This node cannot follow the primary after entry ${which}: ${cause.message}. Replace this node.`,
        { cause },
      );
    }
  }

  handleRollback(to: Seqno): void {
    const signedTo = this.uncommitted.lastSignature;
    this.store();
    if (this.#state.rollback(to)) this.#emitSecrets();
    this.uncommitted.handleRollback(to);
    this.#snapshots.handleRollback(to);
    this.#outputs.push({ type: "truncate", to });
    this.#tell({ type: "rolled-back", to, signedTo });
    this.#tell({ type: "membership" });
  }

  /** @param reconfigures - Whether this commit brings a configuration into force. */
  handleCommit(seqno: Seqno, reconfigures: boolean): void {
    if (this.#pending.reachBackTo(seqno)) this.store();
    this.#captureSnapshots(seqno);
    this.#state.compact(seqno);
    this.uncommitted.handleCommit(seqno);
    this.#outputs.push({ type: "commit", seqno, reconfigures });
    this.#tell({ type: "commit", seqno });
  }

  /** Gives storage the ledger secrets, before any entry that is encrypted with a new one. */
  keepSecrets(): void {
    this.store();
    this.#emitSecrets();
  }

  /** Gives storage all pending entries. */
  store(): void {
    const entries = this.#pending.take();
    if (entries.length > 0) this.#outputs.push({ type: "append", entries });
  }

  #handleAppended(entry: LedgerEntry, secretsChanged: boolean, writeSet: WriteSet): void {
    this.#snapshots.handleAppend(entry);
    this.#pending.add(entry);
    this.uncommitted.handleAppend(entry);
    if (secretsChanged) this.keepSecrets();
    if (touchesNodes(writeSet)) this.#tell({ type: "membership" });
  }

  #emitSecrets(): void {
    this.#outputs.push({ type: "secrets", secrets: this.#state.secrets.kept });
  }

  /** A snapshot needs the state right at the end of a chunk, so the commit stops there. */
  #captureSnapshots(to: Seqno): void {
    for (let end = this.#snapshots.takeChunkEnd(to); end !== undefined; end = this.#snapshots.takeChunkEnd(to)) {
      this.#state.compact(end.seqno);
      if (this.#snapshots.wantsState(end)) this.#snapshots.capture(end.seqno, snapshotStepsAt(this.#state, end.seqno));
    }
  }
}
