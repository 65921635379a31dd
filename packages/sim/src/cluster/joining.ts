/**
 * A node on its way into the service. It asks to join, the consortium votes for it, it starts, and
 * it catches up.
 */
import { THIS_RELEASE } from "@sealane/node/core";
import { fromUtf8, parseAddress, type Seqno, seqno } from "@sealane/wire";
import { type JoinedNetwork, parseErrorAnswer, parseJoinResponse } from "@sealane/wire/api";
import type { OwnConfig } from "./consortium.js";
import { RETRY_MS, RepeatedRequest, type RequestWorld } from "./repeated-request.js";
import type { Answer, SimulatedNode, SimulatedRequest } from "./simulated-node.js";
import type { SnapshotFile } from "./simulated-snapshots.js";

export interface JoiningWorld extends RequestWorld {
  /** A valid snapshot of some node, at `since` or later; undefined when no node has one now. */
  snapshotSince(since: Seqno): SnapshotFile | undefined;
  /**
   * Starts the node after the service has trusted it.
   * @param node - The node, if it runs already. It then starts again.
   * @returns undefined when the secrets that the service sent do not decrypt the snapshot.
   */
  start(
    own: OwnConfig,
    network: JoinedNetwork,
    snapshot: SnapshotFile | undefined,
    node: SimulatedNode | undefined,
  ): SimulatedNode | undefined;
}

/** The ballot that lets a node in, to count for majorities or as a spare. */
export type Trust = "trust-node" | "trust-spare";

/** How often to check whether the node is active. */
const POLL_MS = 10;
/**
 * The delay before following a redirect. Without it, two nodes could redirect to each other for
 * ever while the virtual time stands still.
 */
const REDIRECTED_MS = 20;
/**
 * If a trusted node is not active after this time, it asks again. A new primary may have rolled
 * back the entry that trusted it (docs/spec/ledger.md §12).
 */
const TRUST_LOST_MS = 5_000;

export class Joining {
  readonly #world: JoiningWorld;
  #own: OwnConfig;
  readonly #requests: RepeatedRequest;
  #joinRequest: { readonly startupSeqno: Seqno; readonly request: SimulatedRequest } | undefined;
  /** The snapshot to start from. */
  #snapshot: SnapshotFile | undefined;
  #node: SimulatedNode | undefined;
  #isActive = false;
  readonly #whenActive: ((node: SimulatedNode) => void)[] = [];
  readonly #way: Trust | SimulatedNode;

  /**
   * @param way - The ballot that lets the node in, or the attested node whose files and place it
   * takes without a vote.
   * @param via - The node to ask first.
   */
  constructor(world: JoiningWorld, own: OwnConfig, way: Trust | SimulatedNode, via?: SimulatedNode) {
    this.#world = world;
    this.#own = own;
    this.#way = way;
    this.#requests = new RepeatedRequest(world, via);
    this.#snapshot = typeof way === "string" ? world.snapshotSince(seqno(0)) : undefined;
    this.#ask();
  }

  /** DER. */
  get publicKey(): Uint8Array {
    return this.#own.keyPair.publicKey.spki;
  }

  /** The node, once it is active. */
  get active(): SimulatedNode | undefined {
    return this.#isActive ? this.#node : undefined;
  }

  /** Calls back once the node is active. */
  whenActive(callback: (node: SimulatedNode) => void): void {
    this.#whenActive.push(callback);
  }

  #ask(): void {
    if (this.#checkActive()) return;
    this.#requests.send(
      this.#currentRequest(),
      (answer) => this.#handleAnswer(answer),
      () => this.#ask(),
    );
  }

  /** The node needs all entries after this seqno. */
  get #startupSeqno(): Seqno {
    const inherited = typeof this.#way === "string" ? seqno(0) : this.#way.disk.hardState.commitSeqno;
    return this.#snapshot?.seqno ?? this.#node?.disk.ledger.lastSeqno ?? inherited;
  }

  #currentRequest(): SimulatedRequest {
    const startupSeqno = this.#startupSeqno;
    if (this.#joinRequest?.startupSeqno !== startupSeqno) {
      this.#joinRequest = { startupSeqno, request: this.#world.consortium.joinRequest(this.#own, startupSeqno) };
    }
    return this.#joinRequest.request;
  }

  #handleAnswer({ status, body, location }: Answer): void {
    const again = (): void => this.#ask();
    if (status === 409 && parseErrorAnswer(JSON.parse(fromUtf8(body))).error.code === "startup-seqno-old") {
      this.#snapshot = this.#world.snapshotSince(seqno(this.#startupSeqno + 1)) ?? this.#snapshot;
      this.#requests.later(RETRY_MS, again);
      return;
    }
    if (status === 409) {
      // The service no longer takes the joiner's release, so its operator installs the new one.
      this.#own = { ...this.#own, release: THIS_RELEASE };
      this.#joinRequest = undefined;
    }
    const answer = status === 200 ? parseJoinResponse(JSON.parse(fromUtf8(body))) : undefined;
    if (answer?.status === "trusted") {
      if (this.#start(answer.network)) this.#requests.later(0, () => this.#waitUntilActive());
      else this.#requests.later(RETRY_MS, again);
    } else if (answer?.status === "pending") {
      this.#vote(again);
    } else {
      this.#requests.turnTo(location?.split("/")[2]);
      this.#requests.later(status === 308 ? REDIRECTED_MS : RETRY_MS, again);
    }
  }

  /** @returns false when the node cannot start yet. */
  #start(network: JoinedNetwork): boolean {
    // A node that runs already starts again only if it needs a newer snapshot.
    if (this.#node !== undefined && this.#snapshot === undefined) return true;
    const started = this.#world.start(this.#own, network, this.#snapshot, this.#node);
    this.#snapshot = undefined;
    this.#node = started ?? this.#node;
    return started !== undefined;
  }

  #vote(again: () => void): void {
    if (typeof this.#way !== "string") {
      this.#requests.later(RETRY_MS, again);
      return;
    }
    const { id: nodeId, apiAddress } = this.#own;
    const action = { type: this.#way, nodeId, host: parseAddress(apiAddress).host };
    const ballot = this.#world.consortium.ballot(action, this.#world.nowMs);
    // A primary whose time of day is wrong refuses ballots until its clock is right again.
    const counted = ({ status }: Answer): void => this.#requests.later(status === 200 ? 0 : RETRY_MS, again);
    this.#requests.send(ballot, counted, again);
  }

  #waitUntilActive(askAgainMs = this.#world.nowMs + TRUST_LOST_MS): void {
    if (this.#world.nowMs >= askAgainMs) this.#ask();
    else if (!this.#checkActive()) this.#requests.later(POLL_MS, () => this.#waitUntilActive(askAgainMs));
  }

  #checkActive(): boolean {
    const node = this.#node;
    const phase = node?.state(this.#world.nowMs)?.phase;
    if (node === undefined || (phase !== "active" && (phase !== "spare" || this.#way === "trust-node"))) return false;
    this.#isActive = true;
    for (const callback of this.#whenActive) callback(node);
    return true;
  }
}
