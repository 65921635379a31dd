/**
 * Decides how a node continues with what its disk has: from its checkpoint, from which snapshot, or
 * not at all (docs/spec/node.md §4.1). The host reads the files, and changes none but the page file
 * before `finish` returns.
 */
import { Store } from "@sealane/kv";
import type { Checkpoint, IndexWork } from "@sealane/kv/internal";
import { decodeEntry, LedgerError, LedgerSecrets } from "@sealane/ledger";
import { type LedgerEnd, mayLackEntries } from "@sealane/ledger/internal";
import { equalBytes, type NodeId, seqno, view } from "@sealane/wire";
import { FaultError, unlessThrown } from "../../base/errors.js";
import { decodeCarried } from "./carried.js";
import { THIS_RELEASE } from "./formats.js";
import { doubtError, lossError, lossIn, withGap } from "./loss.js";
import { type HardState, REPAIR_ADVICE, Replay, type ReplayKeys } from "./replay.js";
import type { StartSnapshot } from "./snapshot-state.js";

/** The hard state of a node that has stored nothing yet. */
export const NOTHING_YET: HardState = { view: view(0), votedFor: undefined, commitSeqno: seqno(0) };

/** In a service of at most this many nodes, every majority has all of them. */
const UNANIMOUS_NODES_MAX = 2;

/** A snapshot that has its receipt. */
export interface StoredSnapshot {
  readonly name: string;
  readonly seqno: number;
}

/** What the disk of a node has. */
export interface StoredNode<Snapshot extends StoredSnapshot> {
  /** Undefined if the file is missing. */
  readonly hardState: HardState | undefined;
  /** The first and the last whole entry. The ledger is empty if the last is before the first. */
  readonly firstSeqno: number;
  readonly lastSeqno: number;
  /** Oldest first. */
  readonly snapshots: readonly Snapshot[];
  /** @internal What the scan says of the ledger's end. */
  readonly end?: LedgerEnd;
  /**
   * @internal The host stores the hard state of the replay before it cuts the ledger. Only then can
   * the node continue with a gap.
   */
  readonly keepsGap?: boolean;
  /** @internal Whether the node came to its service by a join. */
  readonly hasJoined?: boolean;
}

/**
 * @example
 * const restart = new Restart(keys, stored, "resume");
 * for (const file of restart.candidates) if (restart.handleSnapshot(file, open(file))) break;
 * const replay = restart.begin();
 * for (const bytes of entriesAfter(replay.state.ledger.lastSeqno)) replay.handleEntry(bytes);
 * for (const file of restart.finish()) setAside(file);
 */
export class Restart<Snapshot extends StoredSnapshot> {
  readonly #keys: ReplayKeys;
  readonly #stored: StoredNode<Snapshot>;
  readonly #purpose: "resume" | "recover";
  readonly #hardState: HardState;
  readonly #isEmpty: boolean;
  /** One sentence for each snapshot that was skipped. */
  readonly #skipped: string[] = [];
  #replay: Replay | undefined;

  constructor(keys: ReplayKeys, stored: StoredNode<Snapshot>, purpose: "resume" | "recover") {
    this.#keys = keys;
    this.#stored = stored;
    this.#purpose = purpose;
    this.#hardState = stored.hardState ?? NOTHING_YET;
    this.#isEmpty = stored.lastSeqno < stored.firstSeqno;
  }

  /** The snapshots from which the ledger continues without a gap, newest first. */
  get candidates(): readonly Snapshot[] {
    const { snapshots, firstSeqno, lastSeqno } = this.#stored;
    return snapshots.filter(({ seqno: at }) => this.#isEmpty || (at >= firstSeqno - 1 && at <= lastSeqno)).reverse();
  }

  /** The number of snapshots that could not be used. */
  get skipped(): number {
    return this.#skipped.length;
  }

  /**
   * @internal Takes the checkpoint of the page file, before any snapshot. It yields at each pause,
   * while it makes the indexes fit the application.
   * @param bytes - The entry at the seqno of the checkpoint, if the ledger has it.
   * @returns why the node does not start from it. The page file must be emptied then.
   * @throws FaultError `release-too-old`, and `LostPageError`.
   */
  *handleCheckpoint(
    checkpoint: Checkpoint,
    bytes: Uint8Array | undefined,
  ): Generator<IndexWork, string | undefined, undefined> {
    const { suite, app, pages, ledgerSecrets } = this.#keys;
    const { firstSeqno, lastSeqno } = this.#stored;
    const [snapshot] = this.candidates;
    const at = checkpoint.seqno;
    if (at > lastSeqno) return `it is at entry ${at}, but the ledger ends with entry ${lastSeqno}`;
    if (at < firstSeqno) return `it is at entry ${at}, but the ledger begins with entry ${firstSeqno}`;
    // A cache must not hide that nothing could build it again. A host that repairs takes a
    // snapshot.
    if (firstSeqno > 1 && snapshot === undefined && this.#stored.keepsGap !== true)
      return "the ledger lacks its first entries";
    const carried = decodeCarried(checkpoint.owner);
    const entry = bytes && unlessThrown(LedgerError, () => decodeEntry(suite, new LedgerSecrets(ledgerSecrets), bytes));
    // The entry signs all that come before it, so one leaf stands for the whole history.
    if (entry?.signature === undefined || !equalBytes(entry.leaf, carried.leaf))
      return `the ledger does not have the entry ${at} that it was made from`;
    const store = new Store(app?.indexedMaps, pages, checkpoint);
    yield* store.paged?.adoptIndexes() ?? [];
    yield* store.paged?.shrink() ?? [];
    const { leaf, viewHistory } = carried;
    const base = { seqno: at, view: entry.view, tree: entry.signature.tree, leaf, viewHistory, bytes: carried.bytes };
    this.#replay = unlessThrown(LedgerError, () => new Replay(this.#keys, this.#hardState, { base, store, carried }));
    if (this.#replay === undefined) return `this node is not part of the service at entry ${at}`;
    this.#replay.snapshotSeqno = snapshot && seqno(snapshot.seqno);
    return undefined;
  }

  /**
   * Takes the next of the candidates.
   * @param content - Its verified state, or why it does not verify.
   * @returns whether the node starts from it.
   * @throws FaultError `release-too-old`.
   */
  handleSnapshot({ name }: Snapshot, content: StartSnapshot | LedgerError): boolean {
    try {
      if (content instanceof LedgerError) throw content;
      this.#replay = new Replay(this.#keys, this.#hardState, content);
      return true;
    } catch (error) {
      if (!(error instanceof LedgerError)) throw error;
      this.#skipped.push(` ${name}: ${error.message}.`);
      return false;
    }
  }

  /**
   * @returns the replay, which takes the entries after its last one.
   * @throws FaultError `ledger-damaged` if the first entries are missing, `release-too-old`.
   */
  begin(): Replay {
    this.#replay ??= new Replay(this.#keys, this.#hardState);
    const start = this.#replay.state.ledger.lastSeqno;
    const { firstSeqno } = this.#stored;
    if (!this.#isEmpty && start + 1 < firstSeqno) {
      const what = `The ledger of this node begins at entry ${firstSeqno}, and no snapshot replaces the earlier ones.`;
      throw damaged(`${what}${this.#skipped.join("")} Bring back the archived files. ${REPAIR_ADVICE}`);
    }
    return this.#replay;
  }

  /**
   * Judges the files together, after the last entry was replayed. If they have lost entries, the
   * replay has another hard state afterwards.
   * @returns the snapshots that are ahead of the ledger. The host sets them aside, because nothing
   * proves that the ledger will grow into them.
   * @throws FaultError `ledger-damaged`.
   */
  finish(): readonly Snapshot[] {
    const replay = this.begin();
    const { lastSeqno, configurations, signatures } = replay.restoredState;
    const voters = configurations.map(({ nodes }) => nodes);
    // A recovery leaves the service, so it does not matter for whom this node has voted there.
    if (this.#stored.hardState === undefined && this.#purpose === "resume") {
      this.#checkNeverVoted(voters, replay.startedAt === undefined && signatures.length <= 1);
    }
    const ahead = this.#stored.snapshots.filter(({ seqno: at }) => at > lastSeqno);
    const { hardState, end, keepsGap = false, hasJoined = false } = this.#stored;
    const { id, release = THIS_RELEASE } = this.#keys;
    const isRecovery = this.#purpose === "recover";
    // Other nodes can commit what this node has not stored yet. Then a crash leaves its snapshot
    // ahead of its ledger, and the others send the entries again.
    const isNeeded = (nodes: readonly NodeId[]): boolean => nodes.length <= UNANIMOUS_NODES_MAX && nodes.includes(id);
    const hadSnapshot = isRecovery || (voters.length > 0 && voters.every(isNeeded));
    const loss = lossIn(replay, end, hadSnapshot ? ahead.at(-1) : undefined, isRecovery);
    // The record of an earlier release does not say that, so what is left of the ledger must.
    const hasPeers =
      hardState?.hasPeers ?? (voters.length === 0 ? hasJoined : voters.flat().some((each) => each !== id));
    const isInDoubt = end !== undefined && mayLackEntries(end);
    if (keepsGap && hasPeers && hardState !== undefined && !isRecovery) {
      if (loss !== undefined || isInDoubt) replay.handleLoss(withGap(replay, loss, release.name));
    } else if (loss !== undefined) {
      throw lossError(replay, { ...loss, why: `${loss.why}.${this.#skipped.join("")}` }, this.#purpose, !this.#isEmpty);
    } else if (isRecovery && (isInDoubt || hardState?.gap !== undefined)) {
      throw doubtError(replay);
    }
    return ahead;
  }

  /**
   * A node stores its hard state before it takes any entry from others. Only the first node of a
   * service stores entries before that, up to its first signature.
   */
  #checkNeverVoted(voters: readonly (readonly NodeId[])[], isFirstWrite: boolean): void {
    const { id } = this.#keys;
    // A host that keeps gaps stores the view of a joiner before its secrets, so it has lost that.
    const isNew = this.#isEmpty
      ? this.#stored.keepsGap !== true && !voters.flat().includes(id)
      : isFirstWrite && voters.flat().every((voter) => voter === id);
    if (isNew) return;
    throw damaged(
      "The file state.json of this node is missing, so the node does not know for whom it has voted. Put the file back, or let a new node join in its place. If the service has no other nodes, recover it from this one.",
    );
  }
}

function damaged(message: string): FaultError {
  return new FaultError("ledger-damaged", message);
}
