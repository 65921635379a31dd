/**
 * An attacker who has stolen the key of one node. The attacker also has the node's certificate, but
 * neither its ledger nor its secrets. The node is down. The attacker takes its place on the network
 * and opens a channel to every other node.
 *
 * The threat model allows data loss when an attacker lies about entries or votes. So this attacker
 * never claims to hold an entry, never grants a vote, never asks for a vote that it could win, and
 * never signs a root. All checks of the other nodes must still pass.
 */
import { Channel } from "@sealane/channel";
import type { Frame, FrameVerdict, Transport } from "@sealane/transport";
import { base64, fromUtf8, type NodeId, seqno, utf8, VIEW_MAX, type View, view, WireError } from "@sealane/wire";
import { parseJoinResponse } from "@sealane/wire/api";
import {
  type ConsensusMessage,
  decodeForwardedHeader,
  ELECTION_PRE_VOTE,
  ELECTION_REGULAR,
  encodeConsensus,
  encodeForwardedHeader,
  FORWARDED_HEADER_BYTES,
  FRAME_CHANNEL,
  FRAME_CONSENSUS,
  FRAME_FORWARDED,
} from "@sealane/wire/messages";
import { type Call, decodeReplies, encodeCalls } from "@sealane/wire/session";
import type { SimulatedNode } from "../cluster/simulated-node.js";
import { short, ViolationError } from "../violation.js";
import type { TheftFault } from "./fault.js";
import type { FaultyWorld } from "./faulty-world.js";

const NOTHING = seqno(0);
const OK = 200;

export class KeyThief {
  readonly #world: FaultyWorld;
  readonly #node: SimulatedNode;
  readonly #kind: TheftFault["kind"];
  readonly #transport: Transport;
  readonly #channels = new Map<NodeId, Channel>();
  #calls = 0;

  /** @param node - The owner of the key. It is down. */
  constructor(world: FaultyWorld, node: SimulatedNode, kind: TheftFault["kind"]) {
    this.#world = world;
    this.#node = node;
    this.#kind = kind;
    this.#transport = world.network.transport({ self: node.id, onFrame: (frame) => this.#handleFrame(frame) });
    // Whoever asks this node hears that the service has removed all others.
    node.impostor = () =>
      this.#others.map(({ id, config: { nodeAddress, apiAddress } }) => {
        return { id, status: "retired", retiredCommitted: true, nodeAddress, apiAddress };
      });
  }

  /**
   * Sends a message to each node that is up.
   * @param onReached - Called for each message that the attacker seals with the stolen key.
   */
  act(onReached: () => void): void {
    const { nowMs } = this.#world;
    for (const target of this.#others) {
      const channel = this.#channelTo(target.id);
      channel.handleTick(nowMs);
      channel.initiate(nowMs);
      if (channel.isOpen) {
        if (this.#kind === "stolen-key-views") this.#sendView(channel, target);
        else this.#forward(channel, target);
        onReached();
      }
      this.#drain(channel);
    }
  }

  /**
   * @throws {ViolationError} `impersonated` when the attacker has changed another node's record.
   */
  end(): void {
    this.#node.impostor = undefined;
    void this.#transport.close(); // the simulated network closes at once
    for (const witness of this.#others) {
      for (const { id, apiAddress } of witness.state(this.#world.nowMs)?.nodes ?? []) {
        const node = this.#others.find((other) => other.id === id);
        if (node === undefined || node.config.apiAddress === apiAddress) continue;
        throw new ViolationError(
          "impersonated",
          `${short(this.#node.id)} changed the address of ${short(id)} to ${apiAddress}`,
        );
      }
    }
  }

  get #others(): readonly SimulatedNode[] {
    return this.#world.places.filter((node) => node !== this.#node && node.isUp);
  }

  /** Sends a message from a later view. It claims nothing about a log. */
  #sendView(channel: Channel, { replication }: SimulatedNode): void {
    const { random, nowMs } = this.#world;
    const current = replication?.view ?? 0; // any client can ask for the view
    const later = view(Math.min(current + 2 ** random.below(32), VIEW_MAX));
    const header = encodeConsensus(random.pick(messagesIn(later)));
    const trailer = channel.seal(header, nowMs);
    if (trailer !== undefined) this.#transport.send(channel.peer, FRAME_CONSENSUS, [header, trailer]);
  }

  /** Forwards a request: one from a client, or one that only another node may make. */
  #forward(channel: Channel, { replication }: SimulatedNode): void {
    const { random, nowMs, roster } = this.#world;
    const { nodeAddress, apiAddress, encryption } = this.#node.config;
    const own = { nodeAddress, apiAddress };
    const joins = roster.newcomers.map((publicKey) =>
      requestOf("POST", "/node/join", { publicKey: base64(publicKey), encryptionKey: encryption?.publicKey, ...own }),
    );
    const request = random.pick([
      ...joins,
      requestOf("PUT", "/node/addresses", own),
      // Applications without this path answer "not found".
      requestOf("PUT", `/registers/thief?value=${random.u32()}&operation=${random.u32()}`),
    ]);
    const header = encodeForwardedHeader({ type: "calls", view: replication?.view ?? view(1) });
    const record = channel.sealEncrypted(header, encodeCalls([{ ...request, id: this.#calls++ }]), nowMs);
    if (typeof record === "object") this.#transport.send(channel.peer, FRAME_FORWARDED, [header, record]);
  }

  #handleFrame({ from, type, payload }: Frame): FrameVerdict {
    const channel = this.#channelTo(from);
    let verdict: FrameVerdict = "unproven";
    if (type === FRAME_CHANNEL) verdict = channel.handleFrame(payload, this.#world.network.nowMs);
    else if (type === FRAME_FORWARDED && this.#openAnswer(channel, payload)) verdict = "authentic";
    this.#drain(channel);
    return verdict;
  }

  #openAnswer(channel: Channel, payload: Uint8Array): boolean {
    try {
      const opened = channel.open(FRAME_FORWARDED, FORWARDED_HEADER_BYTES, payload, this.#world.network.nowMs);
      if (opened === undefined) return false;
      this.#readAnswer(opened.header, opened.plaintext);
      return true;
    } catch (error) {
      if (error instanceof WireError) return false; // an attacker on the network invented the frame
      throw error;
    }
  }

  /** @throws {ViolationError} `impersonated` for the answer to another node that joins. */
  #readAnswer(header: Uint8Array, plaintext: Uint8Array): void {
    if (decodeForwardedHeader(header).type !== "replies") return;
    for (const { status, body } of decodeReplies(plaintext)) {
      if (status !== OK || !fromUtf8(body).includes('"trusted"')) continue;
      const { nodeId } = parseJoinResponse(JSON.parse(fromUtf8(body)));
      throw new ViolationError("impersonated", `${short(this.#node.id)} got the join answer for ${short(nodeId)}`);
    }
  }

  #drain(channel: Channel): void {
    for (let output = channel.pollOutput(); output.type !== "wait" && output.type !== "idle";) {
      if (output.type === "transmit") this.#transport.send(channel.peer, output.frameType, output.parts);
      output = channel.pollOutput();
    }
  }

  #channelTo(peer: NodeId): Channel {
    const known = this.#channels.get(peer);
    if (known !== undefined) return known;
    const { suite, id, keyPair, certificate, service } = this.#node.config;
    const trust = { serviceCertificate: service.certificate, trusted: () => true, ignoresTime: true };
    const channel = new Channel({ suite, self: { id, keyPair, certificate }, peer, trust });
    this.#channels.set(peer, channel);
    return channel;
  }
}

/** One message of each type that tells a replica about a view. */
function messagesIn(later: View): readonly ConsensusMessage[] {
  const log = { lastCommittableSeqno: NOTHING, viewOfLastCommittableSeqno: view(0) };
  const none = { seqno: NOTHING, prevSeqno: NOTHING, commitSeqno: NOTHING, prevView: view(0), viewOfSeqno: view(0) };
  return [
    { type: "request-vote", view: later, ...log, election: ELECTION_REGULAR },
    { type: "request-vote", view: later, ...log, election: ELECTION_PRE_VOTE },
    { type: "request-vote-response", view: later, granted: false, election: ELECTION_REGULAR },
    { type: "append-entries", view: later, ...none },
    { type: "append-entries-response", view: later, lastSeqno: NOTHING, success: false },
  ];
}

function requestOf(method: string, path: string, body?: object): Omit<Call, "id"> {
  return { method, path, headers: {}, body: body === undefined ? new Uint8Array(0) : utf8(JSON.stringify(body)) };
}
