/**
 * The ways in which a node starts to take part in a service: as its first node, by joining, after a
 * restart, or by recovery.
 */
import { pemDecode } from "@sealane/crypto";
import { LedgerError, type LedgerSecret, LedgerSecrets } from "@sealane/ledger";
import { type BackupPlace, type RestorePlan, restoreLedger } from "@sealane/ledger/backup";
import { backupDirectory, openLedger } from "@sealane/ledger/files";
import { parseAddress, seqno } from "@sealane/wire";
import type { NetworkNode } from "@sealane/wire/api";
import type { Start } from "../core/state/config.js";
import { privateFile } from "./directory/private-file.js";
import { type ReadBack, readBack } from "./directory/read-back.js";
import { diskWith } from "./directory/room.js";
import { SnapshotStore } from "./directory/snapshot-store.js";
import { announceAddresses } from "./joining/announce-addresses.js";
import { Joiner } from "./joining/joiner.js";
import type { LocalNode } from "./local-node.js";
import { NodeError, retiredError } from "./shared/errors.js";
import { type Membership, type Readership, recoverService, tlsIdentity } from "./shared/membership.js";
import { Problems } from "./shared/problems.js";

/**
 * A trusted node that does not take part after this many election timeouts asks whether the service
 * still knows it.
 */
const PATIENCE_ELECTION_TIMEOUTS = 3;

/** How a node joins its service. */
export interface JoinWay {
  /** `https://host:port` of any node of the service. */
  readonly joinUrl: string;
  /** Replay the whole ledger instead of fetching a snapshot. */
  readonly fromBeginning?: true | undefined;
}

/**
 * Recovers a service from a backup, when all its nodes are lost or its data must go back in time.
 * The directory must be new, or hold a restore that was interrupted. As with `RecoverService`, the
 * service gets a new certificate.
 */
export interface RestoreService {
  readonly type: "restore";
  /** A backup, or the directory of a node that has lost its keys. */
  readonly backup: Pick<BackupPlace, "files">;
  /** Where the service continues, from `planRestore`. */
  readonly plan: RestorePlan;
  /** The certificate that the service had when it was backed up last, PEM. */
  readonly serviceCertificate: string;
  /** Members recover them from the backup with their shares (`recoverSecrets`). */
  readonly ledgerSecrets: readonly LedgerSecret[];
}

export class ServiceEntry {
  readonly #node: LocalNode;
  readonly #joiner: Joiner;
  readonly #problems: Problems;

  constructor(node: LocalNode) {
    const { suite, keys, dataDir, observer } = node.setup;
    const problems = new Problems(observer);
    this.#node = node;
    this.#problems = problems;
    this.#joiner = new Joiner({ suite, keys, dataDir, record: node.record, signal: node.stopping, problems });
    dataDir.observer = observer;
  }

  /** Starts with an empty ledger. */
  async begin(membership: Membership, start: Exclude<Start, { type: "resume" }>): Promise<void> {
    const { dataDir } = this.#node.setup;
    const { storage } = await openLedger(dataDir.ledgerPath, { disk: diskWith(dataDir.room), tailBytesMax: 0 });
    const snapshots = await SnapshotStore.open(dataDir.snapshotsPath);
    await this.#takePart(membership, start, { ledger: storage, snapshots });
  }

  /** Joins in the background. The node takes part once members trust it. */
  join(serviceCertificate: string, way: JoinWay): void {
    this.#node.serviceCertificate = serviceCertificate;
    this.#join(serviceCertificate, way).catch((cause: unknown) => this.#node.fail(cause));
  }

  async #join(serviceCertificate: string, { joinUrl: url, fromBeginning }: JoinWay): Promise<void> {
    const { setup, stopping } = this.#node;
    const snapshots = fromBeginning ? undefined : await SnapshotStore.open(setup.dataDir.snapshotsPath);
    const membership = await this.#joiner.join({ serviceCertificate, url, snapshots });
    if (stopping.aborted) return;
    // A node that has a snapshot starts as it does after a restart.
    if ((await snapshots?.newestName()) !== undefined) return this.resume(membership);
    const { nodes, view } = membership;
    await this.begin(membership, { type: "join", nodes, ...(view !== undefined && { view }) });
  }

  /**
   * Takes part again with the ledger in the directory.
   * @throws NodeError `fault` if the ledger does not verify, `data-dir-damaged`, `retired`.
   */
  async resume(membership: Membership): Promise<void> {
    const node = this.#node;
    const { replay, ...files } = await this.#readBack(membership, "resume");
    await this.#takePart(membership, { type: "resume", replay, nodes: membership.nodes }, files);
    if (node.state().phase === "retired") throw retiredError(node.nodeId);
    await node.note(membership);
    this.#announceAddresses(membership.certificate);
  }

  /**
   * Continues the service with this node alone, under a new identity. The old identity stays in the
   * directory until the core has accepted the verified ledger. Then the node first writes
   * `recovering` to `node.json`, and after that its new keys to the private file. If it crashes
   * between the two, the operator must recover it again. So it never runs with a key that does not
   * fit its certificate.
   * @throws NodeError as `resume`. Also `fault` if the directory holds no signed entries.
   */
  async recover(before: Readership, fromBackup?: true): Promise<void> {
    const { setup, record, apiAddress, ready } = this.#node;
    const { suite, dataDir, keys } = setup;
    const { replay, ...files } = await this.#readBack(before, "recover");
    const membership = recoverService(suite, keys, before, parseAddress(apiAddress).host);
    const start = { type: "recover", replay, ...(fromBackup && { fromBackup }) } as const;
    await this.#takePart(membership, start, files, async () => {
      await record.noteMember(membership, () => "recovering");
      await dataDir.writePrivate(privateFile(suite, keys, membership));
    });
    await ready;
    await this.#node.note(membership);
  }

  /**
   * Copies a ledger out of a backup, and recovers the service from it.
   * @throws NodeError `bad-backup`, `aborted`, and the errors of `recover`.
   */
  async restore({ backup, plan, serviceCertificate, ledgerSecrets }: RestoreService): Promise<void> {
    const { setup, stopping: signal } = this.#node;
    const { suite, dataDir } = setup;
    const options = {
      suite,
      serviceCertificate,
      secrets: new LedgerSecrets(ledgerSecrets),
      signal,
      replacesCopies: true,
    };
    const copied = restoreLedger(backup, backupDirectory(dataDir.path), plan, options);
    const services = await this.#node.useDirectory(copied).catch((cause: unknown) => {
      if (signal.aborted) throw new NodeError("aborted", "The node was stopped while it read the backup.");
      if (!(cause instanceof LedgerError)) throw cause;
      throw new NodeError(cause.code === "committed" ? "data-dir-in-use" : "bad-backup", `${cause.message}.`, {
        cause,
      });
    });
    await dataDir.makeWay();
    // No transaction of the restored service may have the id of one that was lost.
    const { last, backedUp } = plan;
    await dataDir.writeHardState({ view: backedUp.view, votedFor: undefined, commitSeqno: last.seqno });
    const [certificate = new Uint8Array(), ...formerServices] = services
      .map((pem) => pemDecode("CERTIFICATE", pem))
      .reverse();
    const before = {
      service: { certificate },
      formerServices: formerServices.reverse(),
      ledgerSecrets: ledgerSecrets.filter(({ from }) => from <= last.seqno),
    };
    await this.recover(before, true);
  }

  #readBack(membership: Readership, purpose: "resume" | "recover"): Promise<ReadBack> {
    const { suite, app, dataDir, keys } = this.#node.setup;
    return this.#node.useDirectory(readBack(dataDir, { suite, app, keys, membership }, purpose));
  }

  async #takePart(...args: Parameters<LocalNode["takePart"]>): Promise<void> {
    await this.#node.takePart(...args);
    this.#askAgain(args[0].nodes);
  }

  /** Asks the service again to trust this node, until it takes part (`Joiner.askAgain`). */
  #askAgain(nodes: readonly NetworkNode[]): void {
    const node = this.#node;
    const { serviceCertificate = "" } = node;
    const settled = new AbortController();
    const end = (): void => settled.abort();
    node.ready.then(end, end);
    this.#joiner
      .askAgain({
        serviceCertificate,
        nodes,
        lastSeqno: () => node.state().lastSeqno,
        patienceMs: PATIENCE_ELECTION_TIMEOUTS * node.setup.timing.electionTimeoutMs,
        signal: settled.signal,
      })
      .then((url) => (url === undefined ? undefined : this.#startOver(serviceCertificate, url)))
      .catch((cause: unknown) => node.fail(cause));
  }

  /**
   * Starts again from a newer snapshot, because no node has the entries after this node's last one.
   * The node has never taken part, so nobody relies on its ledger (docs/spec/consensus.md §12). The
   * new snapshot is durable before the ledger is removed.
   */
  async #startOver(serviceCertificate: string, url: string): Promise<void> {
    const { setup, stopping } = this.#node;
    const { lastSeqno } = this.#node.state();
    await this.#node.pause();
    const snapshots = await SnapshotStore.open(setup.dataDir.snapshotsPath);
    const since = seqno(lastSeqno + 1);
    const membership = await this.#joiner.join({ serviceCertificate, url, snapshots, since });
    await setup.dataDir.clearLedger();
    if (!stopping.aborted) await this.resume(membership);
  }

  /** Tells the service the addresses of this node if they have changed. */
  #announceAddresses(certificate: Uint8Array): void {
    const { nodeId, nodeAddress, apiAddress, request, stopping, setup } = this.#node;
    const recorded = this.#node.state().nodes.find(({ id }) => id === nodeId);
    if (recorded === undefined) return;
    if (recorded.nodeAddress === nodeAddress && recorded.apiAddress === apiAddress) return;
    announceAddresses({
      addresses: { nodeAddress, apiAddress },
      certificate,
      ask: request,
      others: () => {
        const peers = this.#node.state().nodes.filter(({ id, status }) => id !== nodeId && status === "trusted");
        return [
          ...(setup.otherUrl === undefined ? [] : [setup.otherUrl]),
          ...peers.map((peer) => `https://${peer.apiAddress}`),
        ];
      },
      tls: {
        serviceCertificate: this.#node.serviceCertificate ?? "",
        identity: tlsIdentity(setup.suite, setup.keys, certificate),
      },
      problems: this.#problems,
      onMoved: this.#node.handleMoved,
      signal: stopping,
    }).catch((cause: unknown) => this.#node.fail(cause));
  }
}
