/**
 * The other nodes, with their addresses and channels. Only nodes that take part in the service have
 * a channel. `admit` lets in a few others for a short time. So strangers cannot fill this node's
 * memory.
 */
import { ChannelEnd, type ChannelOptions, type ChannelSelf, type FrameVerdict } from "@sealane/channel/internal";
import { EndorsementCache, type MlKem } from "@sealane/crypto";
import type { NodeId } from "@sealane/wire";
import type { NetworkNode, PeerState } from "@sealane/wire/api";
import { FRAME_CONSENSUS, type FRAME_FORWARDED, type FrameType } from "@sealane/wire/messages";
import type { Outputs } from "../../base/outputs.js";
import type { PeerStanding } from "../../base/rights.js";
import { type LogConfig, patienceOf } from "../state/config.js";
import { FORMATS_WITH_HYBRID_CHANNELS, type Release, THIS_RELEASE } from "../state/formats.js";
import { nodeCurves } from "../state/identity.js";
import type { CurrentService } from "../state/known-services.js";

/** A channel that is idle for this many `patienceMs` is closed (docs/spec/channel.md §6). */
const IDLE_PATIENCES = 4;
/**
 * A removed peer keeps its channel for this many `patienceMs`, so that the last messages
 * arrive. One tells a removed node that it may be switched off. With another, a removed primary
 * tells its successor to take over.
 */
const LEAVING_PATIENCES = 1;

/**
 * At most this many nodes without a record have a channel at the same time. Each of them can cause
 * as many signature checks as a trusted peer.
 */
const STRANGERS_MAX = 4;

/** The address of a peer that has no record. */
const STRANGER = "";

interface Peer {
  readonly channel: ChannelEnd;
  /** `STRANGER` for a peer that has no record. */
  address: string;
  /** Where the peer is now, while its record does not say so yet. */
  moved?: { readonly address: string; readonly isOwnWord: boolean } | undefined;
  /** When the channel needs a tick. */
  waitUntilMs: number;
  /** When the peer last sent something that passed the channel's tag. */
  heardMs: number;
  /** When the channel will be closed; undefined while the peer takes part. */
  leavesMs: number | undefined;
  /** The state that observers saw last. */
  shown: string;
  /** Whether observers have heard that the peer needs an upgrade, since its last key exchange. */
  isKnownOld?: boolean;
}

const NEW_PEER = { waitUntilMs: Number.POSITIVE_INFINITY, heardMs: Number.NEGATIVE_INFINITY, shown: "" } as const;

/** Send this frame to a node. Its payload is all parts, one after the other. */
export interface TransmitOutput {
  readonly type: "transmit";
  readonly to: NodeId;
  readonly frameType: FrameType;
  readonly parts: readonly Uint8Array[];
}

/** A peer has a new address. If the address is undefined, the node is no longer a peer. */
export interface PeerAddressOutput {
  readonly type: "peer";
  readonly id: NodeId;
  readonly address: string | undefined;
}

export type MovedNode = Pick<NetworkNode, "id" | "nodeAddress">;

type PeerOutput = TransmitOutput | PeerAddressOutput;
/** The channel now has keys, and has sealed a header that waited for them. */
type Sealed = (to: NodeId, header: Uint8Array, trailer: Uint8Array) => void;

/** Each of these may change while the node runs. */
export interface Identities {
  /** This node's certificate, DER. */
  readonly certificate: Uint8Array;
  readonly service: CurrentService;
  /** The formats that the service uses. */
  readonly formats: number;
}

export class Peers {
  readonly #config: LogConfig;
  readonly #self: ChannelSelf;
  readonly #peers = new Map<NodeId, Peer>();
  readonly #cache = new EndorsementCache();
  readonly #outputs: Outputs<PeerOutput>;
  readonly #onSealed: Sealed;
  readonly #identities: Identities;
  /** A core that runs as an earlier release has none, and speaks only version 2. */
  readonly #kem: MlKem | undefined;

  constructor(
    config: LogConfig & { readonly release?: Release },
    identities: Identities,
    outputs: Outputs<PeerOutput>,
    onSealed: Sealed,
  ) {
    const { id, keyPair, suite, release = THIS_RELEASE } = config;
    this.#kem = release.formats >= FORMATS_WITH_HYBRID_CHANNELS ? suite.mlKem : undefined;
    this.#config = config;
    this.#identities = identities;
    this.#outputs = outputs;
    this.#onSealed = onSealed;
    this.#self = {
      id,
      keyPair,
      get certificate() {
        return identities.certificate;
      },
    };
  }

  /**
   * Follows the service's records: opens channels to new nodes, and later closes those of removed
   * nodes.
   */
  update(takingPart: readonly NetworkNode[], nowMs: number): void {
    const others = takingPart.filter(({ id }) => id !== this.#config.id);
    const kept = new Set(others.map(({ id }) => id));
    const leavesMs = nowMs + LEAVING_PATIENCES * patienceOf(this.#config.timing);
    for (const [id, peer] of this.#peers) peer.leavesMs = kept.has(id) ? undefined : (peer.leavesMs ?? leavesMs);
    for (const { id, nodeAddress } of others) {
      const known = this.#peers.get(id);
      if (known?.address === nodeAddress) continue;
      if (known === undefined) {
        const channel = this.#openChannel(id);
        this.#peers.set(id, { ...NEW_PEER, channel, address: nodeAddress, leavesMs: undefined });
      } else [known.address, known.moved] = [nodeAddress, undefined];
      this.#outputs.push({ type: "peer", id, address: nodeAddress });
    }
  }

  /**
   * Dials a peer at another address than its record has, until the record changes. A new address
   * cannot be committed while a majority is at new addresses. A lie does little harm, because the
   * peer dials this node too.
   * @param isOwnWord - Whether the peer itself has said so. What others say does not replace that.
   * @returns false unless this is a peer that takes part.
   */
  handleMoved(id: NodeId, address: string, isOwnWord: boolean): boolean {
    const peer = this.#peers.get(id);
    if (peer === undefined || peer.leavesMs !== undefined) return false;
    if (peer.moved?.isOwnWord === true && !isOwnWord) return true;
    peer.moved = { address, isOwnWord };
    this.#outputs.push({ type: "peer", id, address });
    return true;
  }

  /** This node's address, and those that peers have told it. */
  get moved(): readonly MovedNode[] {
    const { id, nodeAddress } = this.#config;
    const told = [...this.#peers].flatMap(([id, { moved }]) =>
      moved?.isOwnWord ? { id, nodeAddress: moved.address } : [],
    );
    return [{ id, nodeAddress }, ...told];
  }

  /**
   * Begins a key exchange with every peer. Call this when the node starts: its peers may still use
   * keys that it no longer has.
   */
  initiateAll(nowMs: number): void {
    for (const [id, { channel }] of this.#peers) {
      channel.initiate(nowMs);
      this.#drain(id);
    }
  }

  /**
   * Opens a channel for a while to a node that has no record here. This node may be behind and not
   * know newer nodes, and one of them may be the primary. The channel still demands a certificate
   * that the service has endorsed.
   * @returns false when too many such nodes have a channel.
   */
  admit(id: NodeId, nowMs: number): boolean {
    const strangers = [...this.#peers.values()].filter(({ address }) => address === STRANGER).length;
    if (strangers >= STRANGERS_MAX) return false;
    const channel = this.#openChannel(id);
    const leavesMs = nowMs + LEAVING_PATIENCES * patienceOf(this.#config.timing);
    this.#peers.set(id, { ...NEW_PEER, channel, address: STRANGER, leavesMs });
    return true;
  }

  has(id: NodeId): boolean {
    return this.#peers.has(id);
  }

  /** What another node is to this one; undefined when it has no channel. */
  standingOf(id: NodeId): PeerStanding | undefined {
    const peer = this.#peers.get(id);
    if (peer === undefined) return undefined;
    if (peer.leavesMs === undefined) return "trusted";
    return peer.address === STRANGER ? "unrecorded" : "removed";
  }

  /** When a node last sent something that passed its channel's tag. */
  heardMs(id: NodeId): number {
    return this.#peers.get(id)?.heardMs ?? Number.NEGATIVE_INFINITY;
  }

  /**
   * Seals a header.
   * @returns the trailer of the record; undefined when there is no such peer, or when the channel
   * has no keys yet and keeps the header.
   */
  seal(to: NodeId, header: Uint8Array, nowMs: number): Uint8Array | undefined {
    const trailer = this.#peers.get(to)?.channel.seal(header, nowMs);
    this.#drain(to);
    return trailer;
  }

  /**
   * Encrypts a forwarded message and sends it.
   * @returns false when there is no such peer, or too many messages wait for the channel's keys.
   */
  sendEncrypted(to: NodeId, frameType: FrameType, header: Uint8Array, plaintext: Uint8Array, nowMs: number): boolean {
    const channel = this.#peers.get(to)?.channel;
    if (channel !== undefined) this.#dropOldKeys(channel, nowMs);
    const record = channel?.sealEncrypted(header, plaintext, nowMs) ?? "refused";
    if (record !== "refused" && record !== "queued") {
      this.#outputs.push({ type: "transmit", to, frameType, parts: [header, record] });
    }
    this.#drain(to);
    return record !== "refused";
  }

  /**
   * @param stranger - The remote address, if nothing shows yet that the connection belongs to
   * `from`.
   */
  handleExchange(from: NodeId, payload: Uint8Array, nowMs: number, stranger: string | undefined): FrameVerdict {
    const verdict = this.#peers.get(from)?.channel.handleFrame(payload, nowMs, stranger) ?? "unproven";
    this.#drain(from);
    return verdict;
  }

  /** Opens a record. @returns undefined when the channel refuses it. */
  open(
    from: NodeId,
    frameType: typeof FRAME_CONSENSUS | typeof FRAME_FORWARDED,
    headerBytes: number,
    payload: Uint8Array,
    nowMs: number,
  ) {
    const peer = this.#peers.get(from);
    const opened = peer?.channel.open(frameType, headerBytes, payload, nowMs);
    if (peer !== undefined && opened !== undefined) peer.heardMs = nowMs;
    if (peer?.address === STRANGER && opened !== undefined) {
      // This node is still catching up, and needs the peer longer.
      peer.leavesMs = nowMs + LEAVING_PATIENCES * patienceOf(this.#config.timing);
    }
    this.#drain(from);
    return opened;
  }

  handleTick(nowMs: number): void {
    const idleMs = IDLE_PATIENCES * patienceOf(this.#config.timing);
    for (const [id, { channel, leavesMs }] of this.#peers) {
      if (leavesMs !== undefined && leavesMs <= nowMs) {
        channel.close();
        this.#peers.delete(id);
        this.#outputs.push({ type: "peer", id, address: undefined });
        continue;
      }
      channel.handleTick(nowMs);
      this.#dropOldKeys(channel, nowMs);
      if (nowMs - (channel.lastActivityMs ?? nowMs) > idleMs) channel.close();
      this.#drain(id);
    }
  }

  get waitUntilMs(): number {
    let untilMs = Number.POSITIVE_INFINITY;
    for (const { waitUntilMs, leavesMs } of this.#peers.values())
      untilMs = Math.min(untilMs, waitUntilMs, leavesMs ?? untilMs);
    return untilMs;
  }

  states(nowMs: number): PeerState[] {
    return [...this.#peers.values()].map(({ channel, heardMs }) => ({
      ...channel.describe(nowMs),
      silentMs: Number.isFinite(heardMs) ? Math.max(0, Math.floor(nowMs - heardMs)) : null,
    }));
  }

  /**
   * Until then, two upgraded nodes already speak version 3 with each other. So the switch disturbs
   * only the channel to a node that nobody has waited for, such as a spare that is off.
   */
  get #requiresHybrid(): boolean {
    return this.#kem !== undefined && this.#identities.formats >= FORMATS_WITH_HYBRID_CHANNELS;
  }

  #dropOldKeys(channel: ChannelEnd, nowMs: number): void {
    if (channel.version === 3 || !channel.isOpen || !this.#requiresHybrid) return;
    channel.close();
    channel.initiate(nowMs);
  }

  #openChannel(peer: NodeId): ChannelEnd {
    const identities = this.#identities;
    const isRecorded = (): boolean => this.#peers.get(peer)?.address !== STRANGER;
    const requiresHybrid = (): boolean => this.#requiresHybrid;
    const options: ChannelOptions = {
      suite: this.#config.suite,
      self: this.#self,
      peer,
      trust: {
        get serviceCertificate() {
          return identities.service.certificate;
        },
        // Anyone who has the previous service key can make a certificate for a stranger.
        get previous() {
          const { previous } = identities.service;
          return isRecorded() && previous?.nodes.includes(peer) === true ? previous : undefined;
        },
        trusted: (node) => this.#peers.has(node),
        ignoresTime: true, // The ledger decides who may act, so a wrong clock shuts no node out.
        curves: nodeCurves(identities.service.keyPair.publicKey.curve),
        get requirePostQuantum() {
          return requiresHybrid();
        },
      },
      cache: this.#cache,
    };
    return new ChannelEnd(options, { kem: this.#kem });
  }

  #drain(id: NodeId): void {
    const peer = this.#peers.get(id);
    if (peer === undefined) return;
    let output = peer.channel.pollOutput();
    for (; output.type !== "wait" && output.type !== "idle"; output = peer.channel.pollOutput()) {
      switch (output.type) {
        case "transmit":
          this.#transmit(id, output.frameType, output.parts);
          break;
        case "rejected":
          this.#observeRejected(id, peer, output.code);
          break;
        case "exchange": {
          const direction = output.step.endsWith("sent") ? "sent" : "received";
          this.#outputs.observe?.({ ...output, peer: id, direction });
          break;
        }
        case "established": // observers see it as a change of state
          peer.isKnownOld = false;
          break;
        default:
          output satisfies never;
      }
    }
    peer.waitUntilMs = output.type === "wait" ? output.untilMs : Number.POSITIVE_INFINITY;
    this.#observeState(id, peer);
  }

  #transmit(to: NodeId, frameType: FrameType, parts: readonly Uint8Array[]): void {
    const [header, trailer] = parts;
    if (frameType === FRAME_CONSENSUS && header !== undefined && trailer !== undefined) {
      this.#onSealed(to, header, trailer);
    } else {
      this.#outputs.push({ type: "transmit", to, frameType, parts });
    }
  }

  /** An old peer tries again and again, and the operator should read about it once. */
  #observeRejected(id: NodeId, peer: Peer, code: string): void {
    const isNews = code === "not-post-quantum" && peer.isKnownOld !== true;
    peer.isKnownOld ||= isNews;
    this.#outputs.observe?.({ type: "rejected", peer: id, code: isNews ? "release-before-0.5.0" : code });
  }

  #observeState(id: NodeId, peer: Peer): void {
    const { observe } = this.#outputs;
    if (observe === undefined) return;
    const { state, isOpen: open } = peer.channel;
    const shown = `${state} ${open}`;
    if (shown !== peer.shown) observe({ type: "channel", peer: id, state, open });
    peer.shown = shown;
  }
}
