/** Reads back the log of a node that restarts. */
import { type Gap, LogReplay, type RestoredState } from "@sealane/consensus";
import type { Reader } from "@sealane/kv";
import { LedgerError } from "@sealane/ledger";
import { errorMessage, type NodeId, parseNodeId, type Seqno, type TxId, type View } from "@sealane/wire";
import { FaultError, unlessThrown } from "../../base/errors.js";
import type { Formats } from "../../base/tables.js";
import { SINGLE } from "../../base/tables.js";
import { assertKnown, THIS_RELEASE } from "./formats.js";
import { type KeptSecret, KnownSecrets } from "./known-secrets.js";
import { type LogKeys, LogState, logEntry } from "./log-state.js";
import { type StartSnapshot, viewStarts } from "./snapshot-state.js";
import { configuration, endorsedCertificates, nodeInfos, participationOf } from "./tables.js";

/** For a node that has no other node to ask. */
export const REPAIR_ADVICE = "If you have a backup, run `sealane ledger repair DIR --from BACKUP`.";

/** What a node must remember besides its ledger. */
export interface HardState {
  readonly view: View;
  readonly votedFor: NodeId | undefined;
  /** At least the entries up to here are committed. */
  readonly commitSeqno: Seqno;
  /** After a restart the node refuses votes for this long, because a lease may rest on that. */
  readonly promisedMs?: number;
  /** No release that does not know these formats may start in the node's directory. */
  readonly needs?: Formats;
  /**
   * The node may have acknowledged entries that its disk has lost. The host sets it at a start. A
   * `persist` whose hard state has none ends it.
   */
  readonly gap?: Gap | undefined;
  /** @internal A signature that was durable on this node when the host stored this state. */
  readonly durable?: TxId | undefined;
  /** @internal Whether the service had another voter then. A lost ledger can no longer tell. */
  readonly hasPeers?: boolean | undefined;
  /** @internal The earliest entry that the ledger of this node has ever had. */
  readonly first?: Seqno | undefined;
  /** @internal The node has stopped in order, so its ledger has no signature after `durable`. */
  readonly isClosed?: boolean | undefined;
  /** @internal A committed signature entry, with the SHA-256 of its bytes in hex. */
  readonly signed?: { readonly seqno: Seqno; readonly digest: string } | undefined;
}

export type ReplayKeys = Omit<LogKeys, "ledgerSecrets"> & { readonly ledgerSecrets: readonly KeptSecret[] };

/**
 * Takes the entries of a node's ledger in order, and makes the same checks as a backup.
 * @example
 * const replay = new Replay({ suite, id, ledgerSecrets }, hardState);
 * for await (const bytes of storedEntries) replay.handleEntry(bytes);
 * const core = new NodeCore({ ...config, start: { type: "resume", replay, nodes } }, nowMs);
 */
export class Replay {
  readonly state: LogState;
  #hardState: HardState;
  /** What consensus has to know of the entries. */
  readonly #log: LogReplay;
  /** Holds all secrets, also those from entries that are not read back yet. */
  readonly #kept: KnownSecrets;
  readonly #keptSeqnos: readonly Seqno[];
  /** The seqno of the snapshot or checkpoint; undefined without one. */
  readonly startedAt: Seqno | undefined;
  /** @internal The newest snapshot that the node can use, as far as it knows. */
  snapshotSeqno: Seqno | undefined;

  /**
   * @param keys.ledgerSecrets - All secrets that the host kept. If a replayed entry brings one of
   * them, the node learns it again from that entry.
   * @param snapshot - The first entry to replay comes after this snapshot. Without a snapshot it is
   * the first entry of the ledger.
   * @throws LedgerError `bad-snapshot` when this node cannot continue from the snapshot.
   * @throws FaultError `release-too-old`.
   */
  constructor(keys: ReplayKeys, hardState: HardState, snapshot?: StartSnapshot) {
    assertKnown(keys.release ?? THIS_RELEASE, hardState.needs);
    // Secrets from before the snapshot stay, because the node does not read their entries again.
    const learnedTo = snapshot === undefined ? 0 : snapshot.base.seqno + 1;
    const given = keys.ledgerSecrets.filter(({ from, isLearned }) => !isLearned || from <= learnedTo);
    this.state = new LogState({ ...keys, ledgerSecrets: given }, snapshot);
    this.#kept = new KnownSecrets(keys.suite, keys.ledgerSecrets, { id: keys.id, key: keys.encryption });
    this.#keptSeqnos = keys.ledgerSecrets.map(({ from }) => from);
    this.#hardState = hardState;
    this.startedAt = snapshot?.base.seqno;
    this.snapshotSeqno = this.startedAt;
    this.#log = new LogReplay(keys.id, snapshot && consensusBase(snapshot, keys.id));
  }

  get hardState(): HardState {
    return this.#hardState;
  }

  /** @internal Continues with a state that knows what the ledger has lost. */
  handleLoss(hardState: HardState): void {
    this.#hardState = hardState;
  }

  /** What a replica has to know to continue. Use this after the last entry. */
  get restoredState(): RestoredState {
    const { view, votedFor, commitSeqno, promisedMs, gap } = this.hardState;
    const hardState = { view, votedFor, ...(promisedMs !== undefined && { promisedMs }), ...(gap && { gap }) };
    return this.#log.restoredState(hardState, commitSeqno);
  }

  /** @internal The last committed signature, and all later ones. Use this after the last entry. */
  get lastSignatures(): TxId[] {
    const { commitSeqno, signatures, viewHistory } = this.restoredState;
    const idOf = (at: Seqno): TxId[] => {
      const start = viewHistory.findLast(({ seqno }) => seqno <= at);
      return start === undefined ? [] : [{ view: start.view, seqno: at }];
    };
    return [commitSeqno, ...signatures].flatMap(idOf);
  }

  /**
   * Whether the host keeps a secret whose transaction was lost in a crash. The host must drop it,
   * because later entries may use another secret.
   */
  get secretsAreStale(): boolean {
    const known = this.state.secrets.kept.map(({ from }) => from);
    return known.join() !== [...this.#keptSeqnos].sort((a, b) => a - b).join();
  }

  /**
   * Whether an entry can be decrypted. After a crash the last entry may have its full length but
   * wrong content.
   */
  isIntact(bytes: Uint8Array): boolean {
    return unlessThrown(LedgerError, () => this.#kept.decode(bytes)) !== undefined;
  }

  /**
   * @param bytes - All bytes of the next entry.
   * @throws FaultError `ledger-damaged`, `release-too-old`.
   */
  handleEntry(bytes: Uint8Array): void {
    try {
      const entry = this.state.secrets.decode(bytes);
      this.state.append(entry);
      this.#log.handleEntry(logEntry(entry, entry.writeSet));
      // Committed entries are never rolled back, so their leaves need not stay in memory.
      if (entry.isSignature && entry.seqno <= this.hardState.commitSeqno) this.state.compact(entry.seqno);
    } catch (cause) {
      if (cause instanceof FaultError) throw cause;
      const at = this.state.ledger.lastSeqno + 1;
      const why = errorMessage(cause);
      throw new FaultError(
        "ledger-damaged",
        `The ledger of this node does not verify at seqno ${at}: ${why}. ${REPAIR_ADVICE}`,
        { cause },
      );
    }
  }
}

/** What consensus knows at a snapshot. */
function consensusBase({ base, store }: StartSnapshot, own: NodeId): Omit<RestoredState, "hardState"> {
  return {
    ...membershipIn(store.read("latest"), own),
    viewHistory: viewStarts(base.viewHistory),
    lastSeqno: base.seqno,
    commitSeqno: base.seqno,
    signatures: [],
  };
}

/**
 * Reads the configuration in force at a snapshot, and the removals that are not complete there
 * (docs/spec/consensus.md §11.3).
 * @throws LedgerError `bad-snapshot` when there is no configuration, or when this node is being
 * removed. Only earlier entries tell how far the removal is, and the node does not read them.
 */
function membershipIn(reader: Reader, own: NodeId): Pick<RestoredState, "configurations" | "removed"> {
  const nodes = reader.map(configuration).get(SINGLE)?.nodes;
  const written = reader.map(configuration).versionOf(SINGLE);
  const infos = [...reader.map(nodeInfos).entries()];
  const retired = infos.filter(([, { status }]) => status === "Retired");
  if (nodes === undefined || written === undefined || retired.some(([id]) => id === own)) {
    throw new LedgerError(
      "bad-snapshot",
      "this node cannot continue from the snapshot: it is not part of the service there",
    );
  }
  const removed = infos.filter(([id, info]) =>
    info.status === "Retired"
      ? !info.retired_committed && reader.map(endorsedCertificates).has(id)
      : participationOf(reader, id, info) === "leaving",
  );
  return {
    configurations: [{ seqno: written.seqno, nodes }],
    removed: removed.map(([id]) => parseNodeId(id)),
  };
}
