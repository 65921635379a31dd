/**
 * One end of a channel: the loop that passes frames and the time to a `Channel`, and sends its
 * output. The same code runs in a worker, in the page and in Node. Each message of a `MessagePort`
 * or WebSocket is one frame, in the same format as between nodes.
 */
import { Channel, type ExchangeStep } from "@sealane/channel";
import type { CryptoSuite, KeyPair } from "@sealane/crypto";
import { concatBytes, fromUtf8, hex, type NodeId, utf8, view, WireError } from "@sealane/wire";
import type { ChannelState } from "@sealane/wire/api";
import { RECORD_TRAILER_BYTES } from "@sealane/wire/channel";
import { Reader, Writer } from "@sealane/wire/codec";
import {
  decodeForwardedHeader,
  encodeForwardedHeader,
  encodeFrameHeader,
  FORWARDED_HEADER_BYTES,
  FRAME_CHANNEL,
  FRAME_FORWARDED,
  type FrameType,
  parseFrameHead,
} from "@sealane/wire/messages";
import { type Endorsement, nodeIdOf } from "./identity.js";

/** The frames of this example are much smaller. */
export const FRAME_BYTES_MAX = 64 * 1024;
export const TEXT_CHARS_MAX = 500;
/** The default is 2^23. With this limit, users can see how keys change. */
const REKEY_AT_RECORDS = 12;

/** The other end answers a ping with a pong, which has the same number and text. */
export type MessageKind = "ping" | "pong";

/** An event at one end, as plain data. */
export type EndEvent =
  | { readonly type: "state"; readonly state: ChannelState }
  /** A message of the key exchange. `bytes` is its length if this end sent it. */
  | { readonly type: "exchange"; readonly step: ExchangeStep; readonly bytes: number | null }
  /** This end sent a message. `ciphertext` is its encrypted text in hex. */
  | {
      readonly type: "sealed";
      readonly kind: MessageKind;
      readonly number: number;
      readonly ciphertext: string;
    }
  | { readonly type: "opened"; readonly kind: MessageKind; readonly number: number; readonly text: string }
  | { readonly type: "refused"; readonly code: string };

export interface ChannelEndOptions {
  readonly suite: CryptoSuite;
  readonly keyPair: KeyPair;
  readonly endorsement: Endorsement;
  /** Sends a frame. It may transfer the bytes to another thread. */
  readonly send: (frame: Uint8Array<ArrayBuffer>) => void;
  readonly observe: (event: EndEvent) => void;
}

export class ChannelEnd {
  readonly id: NodeId;
  readonly #channel: Channel;
  readonly #send: ChannelEndOptions["send"];
  readonly #observe: ChannelEndOptions["observe"];
  #pings = 0;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor({ suite, keyPair, endorsement, send, observe }: ChannelEndOptions) {
    const { certificate, serviceCertificate, peer } = endorsement;
    this.id = nodeIdOf(suite, keyPair);
    this.#send = send;
    this.#observe = observe;
    this.#channel = new Channel({
      suite,
      self: { id: this.id, keyPair, certificate },
      peer,
      trust: { serviceCertificate, trusted: (id) => id === peer },
      limits: { rekeyAtRecords: REKEY_AT_RECORDS },
    });
    this.#drain();
  }

  initiate(): void {
    this.#channel.initiate(nowMs());
    this.#drain();
  }

  /** @param text - Only the first `TEXT_CHARS_MAX` characters are sent. */
  ping(text: string): void {
    this.#pings += 1;
    this.#sendText("ping", this.#pings, text.slice(0, TEXT_CHARS_MAX));
  }

  /** Handles a frame from the network. An invalid frame changes nothing. */
  receive(frame: Uint8Array): void {
    try {
      const head = parseFrameHead(frame, 0, frame.length, FRAME_BYTES_MAX);
      if (head?.frameEnd !== frame.length) throw new WireError("truncated", "a message is not one whole frame");
      const payload = frame.subarray(head.payloadOffset);
      if (head.type === FRAME_CHANNEL) this.#channel.handleFrame(payload, nowMs());
      else if (head.type === FRAME_FORWARDED) this.#open(payload);
      else throw new WireError("unknown-kind", "there is no consensus in this example");
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      this.#observe({ type: "refused", code: error.code });
    }
    this.#drain();
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#channel.close();
  }

  #open(payload: Uint8Array): void {
    const opened = this.#channel.open(FRAME_FORWARDED, FORWARDED_HEADER_BYTES, payload, nowMs());
    if (opened === undefined) return; // `pollOutput` reports the reason
    const kind = decodeForwardedHeader(opened.header).type === "calls" ? "ping" : "pong";
    const reader = new Reader(opened.plaintext);
    const number = reader.u64();
    const text = fromUtf8(reader.rest());
    this.#drain(); // the first record with new keys ends the exchange, so report that first
    this.#observe({ type: "opened", kind, number, text });
    if (kind === "ping") this.#sendText("pong", number, text);
  }

  #sendText(kind: MessageKind, number: number, text: string): void {
    const header = encodeForwardedHeader({ type: kind === "ping" ? "calls" : "replies", view: view(0) });
    const message = new Writer().u64(number).bytes(utf8(text)).done();
    const sealed = this.#channel.sealEncrypted(header, message, nowMs());
    this.#drain(); // sends older output before the new record
    if (sealed === "refused") {
      this.#observe({ type: "refused", code: "queue-full" });
    } else if (sealed !== "queued") {
      this.#transmit(FRAME_FORWARDED, [header, sealed]);
      const ciphertext = hex(sealed.subarray(RECORD_TRAILER_BYTES));
      this.#observe({ type: "sealed", kind, number, ciphertext });
    }
    this.#observeState();
  }

  /** Carries out the output of the channel until it waits. */
  #drain(): void {
    let bytes: number | null = null;
    for (;;) {
      const output = this.#channel.pollOutput();
      switch (output.type) {
        case "transmit":
          this.#transmit(output.frameType, output.parts);
          bytes = byteCount(output.parts);
          break;
        case "exchange":
          this.#observe({ type: "exchange", step: output.step, bytes: output.step.endsWith("-sent") ? bytes : null });
          break;
        case "rejected":
          this.#observe({ type: "refused", code: output.code });
          break;
        case "established":
          break; // the state shows it
        case "wait":
          this.#wake(output.untilMs);
          this.#observeState();
          return;
        case "idle":
          clearTimeout(this.#timer);
          this.#observeState();
          return;
        default:
          output satisfies never;
      }
    }
  }

  #wake(atMs: number): void {
    clearTimeout(this.#timer);
    this.#timer = setTimeout(
      () => {
        this.#channel.handleTick(nowMs());
        this.#drain();
      },
      Math.max(0, Math.ceil(atMs - nowMs())),
    );
  }

  #transmit(type: FrameType, parts: readonly Uint8Array[]): void {
    this.#send(Uint8Array.from(concatBytes(encodeFrameHeader(type, this.id, byteCount(parts)), ...parts)));
  }

  #observeState(): void {
    this.#observe({ type: "state", state: this.#channel.describe(nowMs()) });
  }
}

function byteCount(parts: readonly Uint8Array[]): number {
  return parts.reduce((sum, part) => sum + part.length, 0);
}

/** A time in milliseconds that never goes back. */
function nowMs(): number {
  return performance.now();
}
