/**
 * Joins a service (docs/spec/ledger.md §12). The node fetches the newest snapshot. Then it asks to
 * join until the members trust it, and gets the ledger secrets. With them it checks the snapshot.
 * If the snapshot has become too old or does not open, the node fetches a newer one.
 */
import { setTimeout as delay } from "node:timers/promises";
import { type CryptoSuite, pemDecode, pemEncode } from "@sealane/crypto";
import type { SnapshotName } from "@sealane/ledger/snapshot";
import { base64, parseAddress, type Seqno, seqno } from "@sealane/wire";
import type { NetworkNode } from "@sealane/wire/api";
import type { DataDir } from "../directory/data-dir.js";
import type { NodeRecord } from "../directory/node-record.js";
import { privateFile } from "../directory/private-file.js";
import type { SnapshotStore } from "../directory/snapshot-store.js";
import { nowMs } from "../shared/clock.js";
import { deadline } from "../shared/deadline.js";
import { NodeError } from "../shared/errors.js";
import {
  acceptMembership,
  joinerIdentity,
  type Membership,
  type NodeKeys,
  type TlsIdentity,
} from "../shared/membership.js";
import type { Problems } from "../shared/problems.js";
import { askNetwork } from "./ask-network.js";
import { fetchSnapshot } from "./fetch-snapshot.js";
import { joinService } from "./joiner-client.js";

/** The node gives up after this many snapshots that were too old or did not open. */
const TRIES_MAX = 5;
/**
 * After a snapshot that was too old, the node waits this many ms for the service to take another.
 */
const RETRY_MS = 500;
/**
 * The members may take days to vote. If the node fetched its snapshot longer ago than this, in ms,
 * it looks for a newer one.
 */
const STALE_MS = 300_000;

export interface JoinerOptions {
  readonly suite: CryptoSuite;
  readonly keys: NodeKeys;
  readonly dataDir: DataDir;
  readonly record: NodeRecord;
  /** Aborted when the node stops. */
  readonly signal: AbortSignal;
  readonly problems?: Problems;
}

export interface JoinTarget {
  /** PEM. */
  readonly serviceCertificate: string;
  /** `https://host:port` of any node of the service. */
  readonly url: string;
  /** Where to keep the snapshot. Undefined to replay the ledger from its beginning. */
  readonly snapshots: SnapshotStore | undefined;
  /** The oldest acceptable snapshot. */
  readonly since?: Seqno;
}

export interface AskAgainOptions {
  /** PEM. */
  readonly serviceCertificate: string;
  /** The nodes to ask. */
  readonly nodes: readonly NetworkNode[];
  /** The last entry that this node holds. */
  readonly lastSeqno: () => Seqno;
  /** The time before the first question and between two questions, in ms. */
  readonly patienceMs: number;
  /** Aborted when this node takes part or stops. */
  readonly signal: AbortSignal;
}

export class Joiner {
  readonly #options: JoinerOptions;

  constructor(options: JoinerOptions) {
    this.#options = options;
  }

  /**
   * Joins, and stores the membership in the directory. If the node joined from a snapshot,
   * `snapshots` then holds it, durable and verified.
   * @throws NodeError `snapshot-too-old`, `bad-snapshot`, and those of `joinService`,
   *   `fetchSnapshot` and `acceptMembership`.
   */
  async join(target: JoinTarget): Promise<Membership> {
    const { suite, keys, dataDir, record } = this.#options;
    const membership = await this.#enter(target);
    if (membership.view !== undefined) await dataDir.noteView(membership.view);
    // After a crash between these two writes, the node asks again and gets the same answer.
    await dataDir.writePrivate(privateFile(suite, keys, membership));
    await record.noteMember(membership);
    return membership;
  }

  /**
   * Asks the service again to trust this node. The service trusted it before, but this node does
   * not take part yet. A new primary may have rolled back the entry that trusted it
   * (`docs/decisions/0003-join-answer-before-commit.md`). Then the members must vote for it again.
   * If the service still knows this node, asking changes nothing.
   *
   * This asks one node after another. It ends when `signal` aborts, or when the service says that
   * this node has joined or was removed.
   * @returns the URL of a node that no longer has the entries that this node needs next. Then this
   *   node cannot catch up. Undefined in all other cases.
   */
  async askAgain({ serviceCertificate, nodes, lastSeqno, patienceMs, signal }: AskAgainOptions) {
    const others = nodes.filter(({ id, status }) => id !== this.#options.keys.id && status === "trusted");
    const identity = this.#identity();
    for (let turn = 0; others.length > 0; turn++) {
      await delay(patienceMs, undefined, { signal }).catch(() => {});
      if (signal.aborted) break;
      const url = `https://${others[turn % others.length]?.apiAddress}`;
      const request = { ...this.#request(), startupSeqno: lastSeqno() };
      const enough = deadline(signal, patienceMs);
      try {
        await joinService({
          url,
          serviceCertificate,
          identity,
          request,
          signal: enough,
          problems: this.#options.problems,
        });
      } catch (error) {
        if (!(error instanceof NodeError)) throw error;
        if (error.code === "join-refused") break;
        if (error.code === "snapshot-too-old") return url;
      }
    }
    return undefined;
  }

  async #enter({ serviceCertificate, url, snapshots, since = seqno(0) }: JoinTarget): Promise<Membership> {
    const { suite, keys, signal, problems } = this.#options;
    const identity = this.#identity();
    let oldest = since;
    for (let tries = 1; ; tries++) {
      const obtain = async (atLeast: Seqno) =>
        snapshots && this.#obtainSnapshot(snapshots, { serviceCertificate, url, since: atLeast });
      const snapshot = await obtain(oldest);
      const obtainedMs = nowMs();
      const request = { ...this.#request(), ...(snapshot && { startupSeqno: seqno(snapshot.seqno) }) };
      try {
        const network = await joinService({ url, serviceCertificate, identity, request, signal, problems });
        const membership = acceptMembership(suite, keys, pemDecode("CERTIFICATE", serviceCertificate), network);
        if (snapshots === undefined || snapshot === undefined) return membership;
        oldest = seqno(snapshot.seqno + 1);
        const isStale = nowMs() - obtainedMs > STALE_MS && tries < TRIES_MAX;
        // Ask again with a newer snapshot, because it may need a ledger secret that this answer
        // lacks.
        if (isStale && (await obtain(oldest)) !== undefined) continue;
        if (await this.#opens(snapshots, snapshot, membership)) return membership;
        if (tries >= TRIES_MAX) throw doesNotOpen(snapshot);
      } catch (cause) {
        const isTooOld = cause instanceof NodeError && cause.code === "snapshot-too-old";
        if (!isTooOld || snapshots === undefined || tries >= TRIES_MAX) throw cause;
        oldest = seqno((snapshot?.seqno ?? 0) + 1);
        await delay(RETRY_MS, undefined, { signal }).catch(() => {
          throw new NodeError("aborted", "The node was stopped before the service trusted it.");
        });
      }
    }
  }

  /** Finds the newest snapshot: one from the service, or one that this node fetched before. */
  async #obtainSnapshot(
    snapshots: SnapshotStore,
    { serviceCertificate, url, since }: { serviceCertificate: string; url: string; since: Seqno },
  ): Promise<SnapshotName | undefined> {
    const { suite, signal, problems } = this.#options;
    const anywhere = { first: 1, last: Number.MAX_SAFE_INTEGER };
    const { found } = await snapshots.newest({ ...anywhere, suite, serviceCertificates: [serviceCertificate] });
    const own = found !== undefined && found.seqno >= since ? found : undefined;
    const fetched = await fetchSnapshot({
      suite,
      urls: await nodesOf(url, serviceCertificate, this.#identity(), signal),
      serviceCertificate,
      identity: this.#identity(),
      since: own === undefined ? since : seqno(own.seqno + 1),
      signal,
      snapshots,
      problems,
    });
    if (fetched === undefined) return own;
    await snapshots.keep(fetched);
    return fetched.name;
  }

  /**
   * Verifies a snapshot with the ledger secrets, and removes it if that fails. The receipt alone
   * does not prove that a node of the service made the snapshot.
   */
  async #opens(snapshots: SnapshotStore, snapshot: SnapshotName, { service, ledgerSecrets }: Membership) {
    const { found } = await snapshots.newest({
      // Only this snapshot is in this range.
      first: snapshot.seqno + 1,
      last: snapshot.seqno,
      suite: this.#options.suite,
      secrets: ledgerSecrets,
      serviceCertificates: [pemEncode("CERTIFICATE", service.certificate)],
    });
    if (found === undefined) await snapshots.remove(snapshot);
    return found !== undefined;
  }

  #identity(): TlsIdentity {
    const { suite, keys, record } = this.#options;
    return joinerIdentity(suite, keys, parseAddress(record.whereabouts.apiAddress).host);
  }

  #request() {
    const { keys, record } = this.#options;
    const { nodeAddress, apiAddress } = record.whereabouts;
    const publicKey = base64(keys.keyPair.publicKey.spki);
    return { publicKey, encryptionKey: keys.encryption.publicKey, nodeAddress, apiAddress };
  }
}

/** The URL of the given node, and those of the other nodes that it names. */
async function nodesOf(
  url: string,
  serviceCertificate: string,
  identity: TlsIdentity,
  signal: AbortSignal,
): Promise<string[]> {
  const { host, origin } = new URL(url);
  const { nodes = [] } = (await askNetwork(host, serviceCertificate, identity, signal)) ?? {};
  const others = nodes.filter(({ status, apiAddress }) => status === "trusted" && apiAddress !== host);
  return [origin, ...others.map(({ apiAddress }) => `https://${apiAddress}`)];
}

function doesNotOpen({ name }: SnapshotName): NodeError {
  const what = `The ledger secrets of the service do not open the snapshot ${name}, so it was removed`;
  return new NodeError("bad-snapshot", `${what}. Start this node again, or join through another node.`);
}
