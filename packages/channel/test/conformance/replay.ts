/**
 * Replays one side of a recorded case with a `ChannelV1`, and says what differs.
 *
 * Two things may happen at another time than in the recording. What a recorded responder sends
 * before the final, this end sends after it ("held"). And a new attempt comes after a time-out, not
 * with the next record ("retried"). The bytes must be the recorded ones in both cases, and if
 * something never comes, that is a difference.
 */

import type { ChannelErrorCode } from "@sealane/channel";
import { ChannelV1 } from "@sealane/channel/v1";
import { pemDecode } from "@sealane/crypto";
import { concatBytes, fromHex, hex, NodeId, WireError } from "@sealane/wire";
import {
  consensusHeaderBytes,
  encodeFrameHeader,
  FRAME_CHANNEL,
  FRAME_CONSENSUS,
  FRAME_FORWARDED,
} from "@sealane/wire/messages";
import { InjectedSuite, isObject, keyPairOf } from "./injected-suite.js";
import { compareMessage, nameOf, type Sent } from "./message-check.js";
import { type After, type Case, type Event, identityOf, type Message, type SideName, type Vectors } from "./vectors.js";

/** One difference between this end and the recording. */
export interface Difference {
  readonly event: number;
  readonly what: string;
}

export interface Replayed {
  readonly differences: readonly Difference[];
  readonly events: number;
  readonly messages: number;
  readonly held: number;
  readonly retried: number;
  readonly prefixes: number;
}

/** This case trusts another certificate than that of the service, as its description says. */
const ANCHORS: Readonly<Record<string, string>> = { trust_anchor_not_self_signed: "intermediate" };
/** How long a new attempt may take, in milliseconds of the replay's clock. */
const RETRY_MS_MAX = 1_000;

/** What to change in a case because this end has refused a message. */
export interface Course {
  /** Do not replay later events, because they depend on what was refused. */
  readonly lastEvent?: number;
  /** After this event, also deliver this message: the genuine one instead of the refused one. */
  readonly repair?: { readonly event: number; readonly wire: string };
}

export function replay(vectors: Vectors, recorded: Case, side: SideName, { lastEvent, repair }: Course = {}): Replayed {
  const run = new Replay(vectors, recorded, side);
  for (const [index, event] of recorded.events.entries()) {
    if (index > (lastEvent ?? index)) break;
    if (event.op === "wait" || event.at === side) run.step(index, event);
    if (index === repair?.event) run.repair(repair.wire);
  }
  if (lastEvent === undefined) run.finish();
  return run.result;
}

class Replay {
  readonly #recorded: Case;
  readonly #certificatePem: string;
  readonly #selfId: NodeId;
  readonly #injected: InjectedSuite;
  readonly #channel: ChannelV1;
  readonly #messages: ReadonlyMap<string, Message>;
  readonly #differences: Difference[] = [];
  /** Recorded messages that this end has not sent yet, and inits that it has sent too early. */
  #due: Message[] = [];
  #early: Sent[] = [];
  #expected: After | undefined;
  #index = 0;
  #nowMs = 0;
  #events = 0;
  #sent = 0;
  #held = 0;
  #retried = 0;
  #prefixes = 0;

  constructor(vectors: Vectors, recorded: Case, side: SideName) {
    const settings = recorded.channels[side];
    const identity = identityOf(vectors, settings.identity);
    const anchor = identityOf(vectors, ANCHORS[recorded.name] ?? "service");
    this.#recorded = recorded;
    this.#certificatePem = identity.certificate_pem;
    this.#selfId = NodeId.parse(settings.self_id);
    this.#injected = new InjectedSuite(recorded, side);
    this.#messages = new Map(messagesOf(recorded).map((message) => [message.id, message]));
    this.#channel = new ChannelV1({
      suite: this.#injected.suite,
      self: {
        id: this.#selfId,
        keyPair: keyPairOf(identity.private_key_pem),
        certificate: pemDecode("CERTIFICATE", identity.certificate_pem),
      },
      peer: NodeId.parse(settings.peer_id),
      trust: {
        serviceCertificate: pemDecode("CERTIFICATE", anchor.certificate_pem),
        trusted: () => true,
        ignoresTime: true,
      },
      limits: {
        recordsMax: settings.message_limit ?? recorded.message_limit,
        handshakeTimeoutMs: recorded.min_gap_ms,
        backoffMsMin: 1,
        backoffMsMax: 1,
        attemptsPerSecond: 10_000,
        attemptsBurst: 10_000,
      },
    });
  }

  get result(): Replayed {
    return {
      differences: this.#differences,
      events: this.#events,
      messages: this.#sent,
      held: this.#held,
      retried: this.#retried,
      prefixes: this.#prefixes,
    };
  }

  step(index: number, event: Event): void {
    this.#index = index;
    this.#events += 1;
    this.#injected.at(index);
    switch (event.op) {
      case "wait":
        this.#wait(event.ms ?? 0);
        return;
      case "close":
        this.#channel.close();
        break;
      case "send":
        this.#send(event);
        break;
      case "deliver":
        this.#deliver(event);
    }
    if (event.op !== "deliver" && isObject(event.after)) this.#expected = event.after;
    this.#compareState();
  }

  /**
   * Delivers a genuine message outside of the recorded order. The next event compares its effects.
   */
  repair(wire: string): void {
    this.#channel.handleFrame(fromHex(this.#messages.get(wire)?.payload ?? ""), this.#nowMs);
    if (this.#drain().codes.length > 0) this.#differ(`${wire} was refused`);
  }

  /** Reports what was recorded but never sent, and what was sent too much. */
  finish(): void {
    for (const { id } of this.#due) this.#differ(`${id} was not sent`);
    for (const sent of this.#early) this.#differ(`${nameOf(sent)} was sent besides`);
  }

  #send({ msg_type, aad = "", plain = "", result, emitted = [] }: Event): void {
    const header = fromHex(aad);
    let verdict: string;
    const sent: Sent[] = [];
    try {
      const sealed =
        msg_type === FRAME_CONSENSUS
          ? (this.#channel.seal(header, this.#nowMs) ?? "queued")
          : this.#channel.sealEncrypted(header, fromHex(plain), this.#nowMs);
      verdict = sealed === "refused" ? "false" : "true";
      if (typeof sealed !== "string") {
        sent.push({
          frameType: msg_type === FRAME_CONSENSUS ? FRAME_CONSENSUS : FRAME_FORWARDED,
          payload: concatBytes(header, sealed),
        });
      }
    } catch (error) {
      if (!(error instanceof RangeError)) throw error;
      verdict = "threw";
    }
    sent.push(...this.#drain().sent);
    this.#compareVerdict(verdict, result, []);
    this.#compareSent(sent, emitted, undefined);
  }

  #deliver(event: Event): void {
    const message = event.crafted ?? this.#messages.get(event.wire ?? "");
    if (message === undefined) throw new Error(`no message ${event.wire}`);
    const payload = concatBytes(fromHex(message.payload), fromHex(event.host_appended ?? ""));
    if (message.msg_type === FRAME_CHANNEL && payload[0] === 1) this.#awaitRetry();
    const isLastWhole = event.result === "true" && this.#recorded.observed?.truncations_tried !== undefined;
    if (isLastWhole && message.msg_type === FRAME_CHANNEL && this.#prefixes === 0) this.#refusesPrefixes(payload);
    const before = this.#facts();
    const opened =
      message.msg_type === FRAME_CHANNEL
        ? this.#channel.handleFrame(payload, this.#nowMs)
        : this.#open(event, message.msg_type === FRAME_CONSENSUS ? FRAME_CONSENSUS : FRAME_FORWARDED, payload);
    const { sent, codes } = this.#drain();
    // An existing node reports success for an init that it ignores in a collision.
    const refused = message.msg_type === FRAME_CHANNEL ? codes.filter((code) => code !== "collision") : codes;
    const isTaken = message.msg_type === FRAME_CHANNEL ? refused.length === 0 : opened;
    this.#compareVerdict(isTaken ? "true" : "false", event.result === "threw" ? "false" : event.result, refused);
    if (!isTaken && event.result === "true") {
      // This may be a declared difference. Then the message must have no effect, and the recorded
      // effects do not count.
      if (sent.length > 0 || this.#facts() !== before) this.#differ("the refused message changed something");
      this.#expected = undefined;
      return;
    }
    if (isObject(event.after)) this.#expected = event.after;
    this.#compareSent(sent, event.emitted ?? [], payload);
  }

  #open(event: Event, frameType: typeof FRAME_CONSENSUS | typeof FRAME_FORWARDED, payload: Uint8Array): boolean {
    const headerBytes = event.aad_size ?? headerBytesOf(payload);
    const opened = this.#channel.open(frameType, headerBytes, payload, this.#nowMs);
    if (opened === undefined) return false;
    if (frameType === FRAME_FORWARDED && event.plaintext !== undefined && hex(opened.plaintext) !== event.plaintext) {
      this.#differ("another plaintext came out");
    }
    if (frameType === FRAME_CONSENSUS && opened.rest.length !== (event.remaining_after_header ?? 0)) {
      this.#differ("another length is left behind the trailer");
    }
    return true;
  }

  /** Delivers every prefix of a message. All must be refused and change nothing. */
  #refusesPrefixes(payload: Uint8Array): void {
    for (let length = 0; length < payload.length; length++) {
      this.#channel.handleFrame(payload.slice(0, length), this.#nowMs);
      const { sent, codes } = this.#drain();
      if (sent.length > 0 || codes.length !== 1) this.#differ(`the first ${length} bytes were taken`);
      this.#prefixes += 1;
    }
  }

  #wait(ms: number): void {
    const endMs = this.#nowMs + ms;
    for (;;) {
      const { sent, wakeMs } = this.#drain();
      this.#compareSent(sent, [], undefined);
      if (wakeMs > endMs) break;
      this.#nowMs = Math.max(this.#nowMs, wakeMs);
      this.#channel.handleTick(this.#nowMs);
    }
    this.#nowMs = endMs;
  }

  /**
   * A response comes next, to an attempt that this end makes after a time-out. Lets time pass until
   * then.
   */
  #awaitRetry(): void {
    const isInitDue = (): boolean =>
      this.#due.some(({ msg_type, payload }) => msg_type === FRAME_CHANNEL && payload.startsWith("00"));
    for (let ms = 0; ms < RETRY_MS_MAX && isInitDue(); ms++) this.#wait(1);
  }

  #drain(): { readonly sent: Sent[]; readonly codes: readonly ChannelErrorCode[]; readonly wakeMs: number } {
    const sent: Sent[] = [];
    const codes: ChannelErrorCode[] = [];
    for (;;) {
      const output = this.#channel.pollOutput();
      if (output.type === "transmit") sent.push({ frameType: output.frameType, payload: concatBytes(...output.parts) });
      else if (output.type === "rejected" && !output.code.endsWith("-timeout")) codes.push(output.code);
      else if (output.type === "wait") return { sent, codes, wakeMs: output.untilMs };
      else if (output.type === "idle") return { sent, codes, wakeMs: Number.POSITIVE_INFINITY };
    }
  }

  #compareSent(ours: readonly Sent[], recorded: readonly Message[], received: Uint8Array | undefined): void {
    const late = new Set(this.#due.map(({ id }) => id));
    this.#due.push(...recorded);
    for (const sent of [...this.#early.splice(0), ...ours]) {
      const at = this.#due.findIndex((message) => isSameKind(sent, message));
      const [message] = at < 0 ? [] : this.#due.splice(at, 1);
      if (message === undefined) {
        if (sent.frameType === FRAME_CHANNEL && sent.payload[0] === 0) this.#early.push(sent);
        else this.#differ(`${nameOf(sent)} was sent besides`);
        continue;
      }
      this.#sent += 1;
      if (late.has(message.id) && sent.frameType !== FRAME_CHANNEL) this.#held += 1;
      if ((late.has(message.id) || !ours.includes(sent)) && sent.frameType === FRAME_CHANNEL) this.#retried += 1;
      const different = compareMessage(sent, message, this.#certificatePem, received);
      if (different !== undefined) this.#differ(different);
      const head = hex(encodeFrameHeader(sent.frameType, this.#selfId, sent.payload.length));
      // The header contains the size, which differs if a signature has another length.
      if (
        message.frame_header !== undefined &&
        sent.payload.length === message.payload.length / 2 &&
        head !== message.frame_header
      ) {
        this.#differ(`${message.id} has another frame head`);
      }
    }
    // Records that wait for a final, and attempts that wait for a time-out, may still come.
    const mayWait = ({ msg_type, payload }: Message): boolean =>
      msg_type === FRAME_CHANNEL ? payload.startsWith("00") : this.#channel.state === "WAITING_FOR_FINAL";
    for (const message of this.#due) if (!mayWait(message)) this.#differ(`${message.id} was not sent`);
    this.#due = this.#due.filter(mayWait);
  }

  #compareVerdict(ours: string, recorded: string | undefined, codes: readonly ChannelErrorCode[]): void {
    if (ours === recorded) return;
    this.#differ(codes.length > 0 ? `refused: ${codes.join(", ")}` : `the verdict is ${ours}, not ${recorded}`);
  }

  #facts(): string {
    return JSON.stringify({ ...this.#channel.describe(this.#nowMs), lastError: null });
  }

  #compareState(): void {
    const expected = this.#expected;
    if (expected === undefined) return;
    const { keys, secrets, opened } = this.#injected;
    if (this.#channel.state !== expected.status)
      this.#differ(`the state is ${this.#channel.state}, not ${expected.status}`);
    for (const key of [expected.send_key, expected.recv_key]) {
      if (key !== null && !keys.has(key)) this.#differ("a key is missing");
    }
    if (expected.shared_secret !== null && !secrets.has(expected.shared_secret))
      this.#differ("the shared secret is another");
    // Without keys there are no counters. Until the final, a responder's counters are those of the
    // old keys.
    if (expected.send_key === null || expected.recv_key === null) {
      if (this.#channel.isOpen) this.#differ("keys are in use");
      return;
    }
    if (!this.#channel.isOpen) {
      this.#differ("no keys are in use");
      return;
    }
    const received = opened.get(expected.recv_key) ?? 0;
    if (received !== expected.recv_nonce_last)
      this.#differ(`the last counter received is ${received}, not ${expected.recv_nonce_last}`);
    if (expected.status !== "WAITING_FOR_FINAL" && this.#channel.sent + 1 !== expected.send_nonce_next) {
      this.#differ(`the next counter is ${this.#channel.sent + 1}, not ${expected.send_nonce_next}`);
    }
  }

  #differ(what: string): void {
    this.#differences.push({ event: this.#index, what });
  }
}

function isSameKind({ frameType, payload }: Sent, { msg_type, payload: recorded }: Message): boolean {
  return (
    frameType === msg_type && (frameType !== FRAME_CHANNEL || hex(payload.subarray(0, 1)) === recorded.slice(0, 2))
  );
}

function messagesOf({ events }: Case): readonly Message[] {
  return events.flatMap(({ emitted = [], crafted }) => (crafted === undefined ? emitted : [...emitted, crafted]));
}

function headerBytesOf(payload: Uint8Array): number {
  try {
    return consensusHeaderBytes(payload, { version: 1 });
  } catch (error) {
    if (error instanceof WireError) return payload.length;
    throw error;
  }
}
