/** What a channel tells its owner, or asks it to do, in the order in which it happened. */
import type { ChannelState } from "@sealane/wire/api";
import type { FrameType } from "@sealane/wire/messages";
import type { ChannelErrorCode } from "./errors.js";

/**
 * The steps of a key exchange, for logs and traces. The word after the dash says whether this end
 * sent or received the message.
 */
export type ExchangeStep =
  | "init-sent"
  | "init-received"
  | "response-sent"
  | "response-received"
  | "final-sent"
  | "final-received"
  | "confirm-sent"
  | "confirm-received";

export type ChannelVersion = ChannelState["version"];

/** Each `version` is always set. It is optional because programs of 0.4.0 may make outputs too. */
export type ChannelOutput =
  /**
   * Send one frame to the peer. Its payload is the parts, joined. Send it before anything that you
   * seal later: the peer must see a final before it sees records under the new keys. A queued
   * consensus record comes as [header, trailer], and you append its entries, if any.
   */
  | { readonly type: "transmit"; readonly frameType: FrameType; readonly parts: readonly Uint8Array[] }
  /**
   * New keys are in use in both directions. `rekeyed` says that there were keys before. With a
   * `version` below 3, a later quantum computer could open what is recorded under these keys.
   */
  | { readonly type: "established"; readonly rekeyed: boolean; readonly version?: ChannelVersion }
  /** The channel refused a message, or did not get one in time. Log and count it. */
  | { readonly type: "rejected"; readonly code: ChannelErrorCode; readonly frameType: FrameType }
  /**
   * This end sent or received a genuine message of the key exchange. An init that it sends has the
   * `version` that it offers.
   */
  | { readonly type: "exchange"; readonly step: ExchangeStep; readonly version?: ChannelVersion }
  /** There is nothing more now. Call `handleTick` at `untilMs` or earlier. */
  | { readonly type: "wait"; readonly untilMs: number }
  /** There is nothing more now, and no timer runs. */
  | { readonly type: "idle" };

/** An output that waits to be polled. */
export type PendingOutput = Exclude<ChannelOutput, { readonly type: "wait" | "idle" }>;

/**
 * How many notices (all outputs except frames) are kept for an owner that does not poll. Frames
 * need no bound here: the rate limiter, the back-off and the send queue limit how many can be made
 * between two polls.
 */
const NOTICES_MAX = 256;

/**
 * First in, first out. Notices above the bound are dropped, so a flood of refused messages cannot
 * fill the memory. Frames are never dropped.
 */
export class OutputQueue {
  #outputs: PendingOutput[] = [];
  // Invariant: the number of notices in #outputs; at most NOTICES_MAX.
  #notices = 0;
  #lastError: ChannelErrorCode | undefined;

  /** The code of the newest `rejected` output, even if it was dropped. */
  get lastError(): ChannelErrorCode | undefined {
    return this.#lastError;
  }

  push(output: PendingOutput): void {
    if (output.type === "rejected") this.#lastError = output.code;
    if (output.type !== "transmit") {
      if (this.#notices >= NOTICES_MAX) return;
      this.#notices += 1;
    }
    this.#outputs.push(output);
  }

  shift(): PendingOutput | undefined {
    const output = this.#outputs.shift();
    if (output !== undefined && output.type !== "transmit") this.#notices -= 1;
    return output;
  }

  clear(): void {
    this.#outputs = [];
    this.#notices = 0;
  }
}
