/**
 * A node that consists of a key and its certificate, like a thief of one node key. It speaks the
 * channel, acknowledges every entry without storing it, and sends any message that a test wants.
 */
import { Channel } from "@sealane/channel";
import { type KeyPair, pemDecode } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import type { Frame, FrameVerdict } from "@sealane/transport";
import { type TcpTransport, tcp } from "@sealane/transport/tcp";
import { fromBase64, type NodeId } from "@sealane/wire";
import { parseJoinResponse, parseJson } from "@sealane/wire/api";
import {
  type AppendEntries,
  type ConsensusMessage,
  consensusHeaderBytes,
  decodeConsensus,
  decodeForwardedHeader,
  encodeConsensus,
  encodeForwardedHeader,
  FORWARDED_HEADER_BYTES,
  FRAME_CHANNEL,
  FRAME_CONSENSUS,
  FRAME_FORWARDED,
} from "@sealane/wire/messages";
import { type Call, decodeReplies, encodeCalls, type Headers } from "@sealane/wire/session";
import { onTestFinished } from "vitest";
import { nodeIdOf } from "../src/core/state/identity.js";
import { bytesOf } from "./session-client.js";
import { joinAs, type Reply, trust, type WatchedNode } from "./support.js";

const RETRY_MS = 5_000;

export class BareNode {
  readonly keyPair: KeyPair = suite.generateKeyPair("P-384");
  readonly id: NodeId = nodeIdOf(suite, this.keyPair.publicKey);
  readonly #target: WatchedNode;
  readonly #answers = new Map<number, (reply: Reply) => void>();
  #transport: TcpTransport | undefined;
  #channel: Channel | undefined;
  #certificate: Uint8Array = new Uint8Array(0);
  #ledgerSecret: Uint8Array = new Uint8Array(0);
  #established: () => void = () => {};
  #nextCallId = 0;
  #heartbeat: AppendEntries | undefined;

  private constructor(target: WatchedNode) {
    this.#target = target;
  }

  /** Joins the service whose primary is `target`, and takes part. */
  static async join(target: WatchedNode, quoteOf?: (id: NodeId) => object): Promise<BareNode> {
    const node = new BareNode(target);
    const listen = { host: "127.0.0.1", port: 0 };
    node.#transport = await tcp({ self: node.id, listen, onFrame: (frame) => node.#handleFrame(frame) });
    onTestFinished(() => node.#transport?.close());
    const ask = (): Promise<Reply> =>
      joinAs(target, node.keyPair, `127.0.0.1:${node.#transport?.address.port}`, quoteOf?.(node.id));
    await ask();
    const accepted = trust(target, node.id); // This commits only with the help of this node.
    let answer = parseJoinResponse((await ask()).body);
    while (answer.status !== "trusted") answer = parseJoinResponse((await ask()).body);
    node.#certificate = pemDecode("CERTIFICATE", answer.network.endorsedCertificate);
    node.#ledgerSecret = fromBase64(answer.network.ledgerSecrets[0]?.key ?? "");
    await Promise.all([accepted, node.exchangeKeys()]);
    return node;
  }

  /** Makes new channel keys. After that, the other end has received everything sent before. */
  async exchangeKeys(): Promise<void> {
    const established = new Promise<void>((resolve) => {
      this.#established = resolve;
    });
    this.#open();
    // On a busy machine an exchange can take too long. Then the other end gives up, so begin again.
    const retry = setInterval(() => this.#open(), RETRY_MS);
    await established;
    clearInterval(retry);
  }

  /** The first ledger secret of the service, 32 bytes. */
  get ledgerSecret(): Uint8Array {
    return this.#ledgerSecret;
  }

  /** The last header from the primary. */
  get heartbeat(): AppendEntries {
    if (this.#heartbeat === undefined) throw new Error("this node has not heard from a primary");
    return this.#heartbeat;
  }

  /** Sends a request as a backup does for its client. The answer may never come. */
  forward(call: Omit<Call, "id">): Promise<Reply> {
    const id = this.#nextCallId++;
    const header = encodeForwardedHeader({ type: "calls", view: this.heartbeat.view });
    this.sendEncrypted(header, encodeCalls([{ ...call, id }]));
    return new Promise((resolve) => this.#answers.set(id, resolve));
  }

  /** Sends a forwarded message of any kind. */
  sendEncrypted(header: Uint8Array, plaintext: Uint8Array): void {
    const record = this.#channel?.sealEncrypted(header, plaintext, Date.now());
    if (record instanceof Uint8Array) this.#send(FRAME_FORWARDED, [header, record]);
    this.#drain();
  }

  send(message: ConsensusMessage): void {
    const header = encodeConsensus(message);
    const trailer = this.#channel?.seal(header, Date.now());
    if (trailer !== undefined) this.#send(FRAME_CONSENSUS, [header, trailer]);
    this.#drain();
  }

  #open(): void {
    const { nodeId, nodeAddress, serviceCertificate = "" } = this.#target.node;
    this.#transport?.setPeer(nodeId, nodeAddress);
    this.#channel = new Channel({
      suite,
      self: { id: this.id, keyPair: this.keyPair, certificate: this.#certificate },
      peer: nodeId,
      trust: { serviceCertificate: pemDecode("CERTIFICATE", serviceCertificate), trusted: () => true },
    });
    this.#channel.initiate(Date.now());
    this.#drain();
  }

  #handleFrame({ type, payload }: Frame): FrameVerdict {
    const channel = this.#channel;
    if (channel === undefined) return "unproven";
    const nowMs = Date.now();
    if (type === FRAME_CHANNEL) {
      const verdict = channel.handleFrame(payload, nowMs);
      this.#drain();
      return verdict;
    }
    const isConsensus = type === FRAME_CONSENSUS;
    const headerBytes = isConsensus ? consensusHeaderBytes(payload) : FORWARDED_HEADER_BYTES;
    const opened = channel.open(type, headerBytes, payload, nowMs);
    this.#drain();
    if (opened === undefined) return "unproven";
    if (isConsensus) this.#handleConsensus(decodeConsensus(opened.header).message);
    else this.#handleForwarded(opened.header, opened.plaintext);
    return "authentic";
  }

  #handleConsensus(message: ConsensusMessage): void {
    if (message.type !== "append-entries") return;
    this.#heartbeat = message;
    const { view, seqno: lastSeqno, round } = message;
    const returned = round === undefined ? {} : { round };
    this.send({ type: "append-entries-response", view, lastSeqno, success: true, ...returned });
  }

  #handleForwarded(bytes: Uint8Array, plaintext: Uint8Array): void {
    if (decodeForwardedHeader(bytes).type !== "replies") return;
    for (const { id, more, status, body } of decodeReplies(plaintext)) {
      if (more) continue;
      this.#answers.get(id)?.({ status, body: parseJson(body) });
      this.#answers.delete(id);
    }
  }

  #drain(): void {
    for (let output = this.#channel?.pollOutput(); output !== undefined; output = this.#channel?.pollOutput()) {
      if (output.type === "wait" || output.type === "idle") return;
      if (output.type === "transmit") this.#send(output.frameType, output.parts);
      if (output.type === "established") this.#established();
    }
  }

  #send(type: Frame["type"], parts: readonly Uint8Array[]): void {
    this.#transport?.send(this.#target.node.nodeId, type, parts);
  }
}

/** A client's request, as a backup forwards it. */
export function request(method: string, path: string, body?: unknown, headers: Headers = {}): Omit<Call, "id"> {
  return { method, path, headers, body: bytesOf(body) };
}
