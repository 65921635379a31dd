/**
 * Step 2: the nodes exchange keys, and then authenticate each message (docs/spec/channel.md §5).
 * Entries are encrypted already. So they follow the header as they are, and it has their digest.
 *
 *     header | the channel's trailer | entry | entry | …
 */
import { Channel, type ChannelSelf, type FrameVerdict } from "@sealane/channel";
import { nativeSuite as suite } from "@sealane/crypto/native";
import type { Frame, Transport } from "@sealane/transport";
import { equalBytes, type NodeId } from "@sealane/wire";
import * as wire from "@sealane/wire/messages";
import { print } from "./print.js";

/** Both nodes are near each other, so they can try again soon. */
export const RETRY_MS = 250;

export class Link {
  readonly peer: NodeId;
  readonly #transport: Transport;
  readonly #channel: Channel;
  #timer: NodeJS.Timeout | undefined;

  constructor(transport: Transport, self: ChannelSelf, peer: NodeId, serviceCertificate: Uint8Array) {
    this.peer = peer;
    this.#transport = transport;
    const trust = { serviceCertificate, trusted: (id: NodeId) => id === peer };
    this.#channel = new Channel({ suite, self, peer, trust, limits: { backoffMsMax: RETRY_MS } });
  }

  initiate(): void {
    this.#channel.initiate(performance.now());
    this.#drain();
  }

  close(): void {
    this.#channel.close();
  }

  /** Drops the message if there are no keys or no connection. Consensus repeats what is lost. */
  send(message: wire.ConsensusMessage, entries: readonly Uint8Array[]): boolean {
    const header = wire.encodeConsensus(message, entries.length > 0 ? suite.sha256(...entries) : undefined);
    const trailer = this.#channel.isOpen ? this.#channel.seal(header, performance.now()) : undefined;
    const isSent = !!trailer && this.#transport.send(this.peer, wire.FRAME_CONSENSUS, [header, trailer, ...entries]);
    this.#drain();
    return isSent;
  }

  /** @param deliver - Gets an authentic message, and a copy of the entries that followed it. */
  handleFrame(frame: Frame, deliver: (message: wire.ConsensusMessage, entries: Uint8Array) => void): FrameVerdict {
    const { type, payload, stranger } = frame;
    if (type === wire.FRAME_CHANNEL) {
      const verdict = this.#channel.handleFrame(payload, performance.now(), stranger);
      this.#drain();
      return verdict;
    }
    const record = this.#channel.open(type, wire.consensusHeaderBytes(payload), payload, performance.now());
    this.#drain();
    if (record === undefined) return "unproven";
    const { message, entriesDigest } = wire.decodeConsensus(record.header);
    const hasEntries = message.type === "append-entries" && message.seqno > message.prevSeqno;
    if (!hasEntries) deliver(message, new Uint8Array(0));
    else if (entriesDigest && equalBytes(entriesDigest, suite.sha256(record.rest)))
      deliver(message, record.rest.slice());
    else print("channel: dropped entries that do not match their header");
    return "authentic";
  }

  #drain(): void {
    clearTimeout(this.#timer);
    for (let output = this.#channel.pollOutput(); output.type !== "idle"; output = this.#channel.pollOutput()) {
      if (output.type === "transmit") this.#transport.send(this.peer, output.frameType, output.parts);
      if (output.type === "exchange") print(`channel: ${output.step}`);
      if (output.type === "established") print("channel: both nodes have new keys");
      if (output.type === "rejected") print(`channel: a message was refused or did not come (${output.code})`);
      if (output.type !== "wait") continue;
      this.#timer = setTimeout(
        () => {
          this.#channel.handleTick(performance.now());
          this.#drain();
        },
        Math.max(0, output.untilMs - performance.now()),
      );
      return;
    }
  }
}
