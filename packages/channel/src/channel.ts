/** The public classes of this package. `channel-end.ts` implements their methods. */
import { mlKemOf } from "@sealane/crypto/ml-kem/internal";
import { ANY, checkOptions, FLAG, type Known } from "@sealane/wire/internal";
import {
  ChannelEnd,
  type ChannelOptions,
  type ChannelParts,
  type FrameVerdict,
  type OpenedRecord,
} from "./channel-end.js";
import { withBooleanVerdict } from "./deprecated/verdict.js";
import { RECORDS_MAX } from "./limits.js";
import type { ChannelTrust } from "./party.js";
import { ExchangeV1 } from "./v1/exchange.js";
import { RecordLayerV1 } from "./v1/record-layer.js";

/**
 * One end of a channel. After each call with a `nowMs`, call `pollOutput` until it returns `wait`
 * or `idle`, and send its frames before anything that you seal later. Times are milliseconds
 * of one clock that does not step back, such as `performance.now()`.
 *
 * It speaks version 3, which adds ML-KEM-1024 to the curve, and refuses a peer without that.
 *
 * Bytes from the peer never make a method throw. Mistakes of the caller throw a `RangeError`.
 *
 * @example
 * const channel = new Channel({ suite, self, peer, trust });
 * channel.initiate(nowMs);
 * for (;;) {
 *   const output = channel.pollOutput();
 *   if (output.type === "wait" || output.type === "idle") break;
 *   if (output.type === "transmit") transport.send(peer, output.frameType, output.parts);
 * }
 */
export class Channel extends ChannelEnd {
  /**
   * @throws {RangeError} for limits out of bounds and wrong ids. `TypeError` for a wrong option.
   */
  constructor(options: ChannelOptions, parts?: ChannelParts) {
    super(checked(options), parts ?? { kem: options.version === undefined ? mlKemOf(options.suite) : undefined });
    if (options.version === undefined || parts !== undefined) return;
    if (options.version === 1 && new.target !== Channel) throw new RangeError("for version 1, extend ChannelV1");
    // biome-ignore lint/correctness/noConstructorReturn: the deprecated option chooses the class
    return withBooleanVerdict(options.version === 1 ? new ChannelV1(options) : this);
  }
}

/**
 * A channel that existing CCF nodes understand (docs/spec/channel-v1.md). Use it only to talk to
 * them, because much in its messages is not signed. It also accepts node keys on P-256.
 */
export class ChannelV1 extends Channel {
  // The constructor gives `Channel` these two classes.
  declare protected readonly exchange: ExchangeV1;
  declare protected readonly records: RecordLayerV1;

  constructor(options: ChannelOptions) {
    // Both ends start a new exchange at half of the message limit (docs/spec/channel-v1.md §6).
    const rekeyAtRecords = Math.floor((options.limits?.recordsMax ?? RECORDS_MAX) / 2);
    const limits = { rekeyAtRecords, ...options.limits };
    super({ ...options, limits }, { Exchange: ExchangeV1, RecordLayer: RecordLayerV1 });
  }

  override get version(): 1 {
    return 1;
  }

  /**
   * Never returns "forged". A message does not name its exchange, so a delayed message looks like a
   * forged one.
   */
  override handleFrame(payload: Uint8Array, nowMs: number, stranger?: string): FrameVerdict {
    const verdict = super.handleFrame(payload, nowMs, stranger);
    return verdict === "forged" ? "unproven" : verdict;
  }

  override open(frameType: 1 | 2, headerBytes: number, payload: Uint8Array, nowMs: number): OpenedRecord | undefined {
    const opened = super.open(frameType, headerBytes, payload, nowMs);
    // Received records count towards the limit too.
    if (opened !== undefined) this.requestIfDue(nowMs);
    else if (this.lastError === "bad-tag") this.exchange.handleDoubt(nowMs);
    this.arm();
    return opened;
  }

  /** Also sends the records that waited for a final, once they no longer have to wait. */
  override pollOutput(): ReturnType<Channel["pollOutput"]> {
    if (!this.exchange.holdsRecords) {
      this.records.isHeld = false;
      this.sendQueued();
    }
    return super.pollOutput();
  }
}

const KNOWN: Known<ChannelOptions> = {
  suite: ANY,
  self: ANY,
  peer: ANY,
  trust: ANY,
  limits: ANY,
  cache: ANY,
  version: [1, 2],
};
const OF_TRUST: Known<ChannelTrust> = {
  ...{ serviceCertificate: ANY, previous: ANY, trusted: ANY, curves: ANY },
  ...{ nowMs: ANY, ignoresTime: FLAG, requirePostQuantum: FLAG },
};

function checked(options: ChannelOptions): ChannelOptions {
  checkOptions("Channel", options, KNOWN);
  checkOptions('"trust"', options.trust, OF_TRUST);
  const { nowMs, ignoresTime } = options.trust;
  if (nowMs !== undefined && (ignoresTime || typeof nowMs !== "function"))
    throw new TypeError('the option "nowMs" of "trust" must be a function, and cannot be used with "ignoresTime"');
  return options;
}
