/** The limits of one channel: use of keys, time-outs, queues and rates. */
import { ANY, checkOptions } from "@sealane/wire/internal";

/**
 * After 2^24.5 records the security margin of one AES-256-GCM key is used up. No configuration may
 * exceed this number.
 */
export const RECORDS_MAX = 23_726_566;
/** After 2^20 forged records, the probability that a key has accepted one is 2^-108. */
export const FAILED_OPENS_MAX = 2 ** 20;

/** All limits are positive integers. */
export interface ChannelLimits {
  /** A new exchange starts after this many records under one key. */
  readonly rekeyAtRecords: number;
  /** A new exchange starts when the keys are this old, in milliseconds. */
  readonly rekeyAtAgeMs: number;
  /** A key is not used after this many records. At most `RECORDS_MAX`. */
  readonly recordsMax: number;
  /** A key is not used after this many records with a wrong tag. At most `FAILED_OPENS_MAX`. */
  readonly failedOpensMax: number;
  /** How many forwarded messages wait for keys. The channel refuses further ones. */
  readonly queuedForwardedMax: number;
  /** How long each side waits for the next message of an exchange, in milliseconds. */
  readonly handshakeTimeoutMs: number;
  /** How long an old receive key is kept after a switch, in milliseconds. */
  readonly oldReceiveKeyMs: number;
  /** How many answered handshakes are kept while they wait for the `final` message. */
  readonly pendingHandshakesMax: number;
  /** How many handshake messages per second may cost a signature check. */
  readonly attemptsPerSecond: number;
  /** How many of them may come at once. */
  readonly attemptsBurst: number;
  /** The shortest pause before a new attempt, in milliseconds. */
  readonly backoffMsMin: number;
  /** The longest pause before a new attempt, in milliseconds. */
  readonly backoffMsMax: number;
}

/** The defaults of docs/spec/channel.md §4 and §6. */
export const DEFAULT_LIMITS: ChannelLimits = {
  rekeyAtRecords: 2 ** 23,
  rekeyAtAgeMs: 3_600_000,
  recordsMax: RECORDS_MAX,
  failedOpensMax: FAILED_OPENS_MAX,
  queuedForwardedMax: 10,
  handshakeTimeoutMs: 2_000,
  oldReceiveKeyMs: 5_000,
  pendingHandshakesMax: 4,
  attemptsPerSecond: 10,
  attemptsBurst: 20,
  backoffMsMin: 100,
  backoffMsMax: 5_000,
};

const KNOWN = Object.fromEntries(Object.keys(DEFAULT_LIMITS).map((name) => [name, ANY]));

/**
 * Fills in the defaults.
 * @throws {RangeError} if a limit is not a positive integer, is too high, or contradicts another.
 */
export function resolveLimits(overrides: Partial<ChannelLimits> = {}): ChannelLimits {
  checkOptions('"limits"', overrides, KNOWN);
  const limits = { ...DEFAULT_LIMITS, ...overrides };
  for (const [name, value] of Object.entries(limits)) {
    if (!Number.isSafeInteger(value) || value < 1) throw new RangeError(`limit ${name} must be a positive integer`);
  }
  if (limits.recordsMax > RECORDS_MAX) throw new RangeError(`limit recordsMax must be at most ${RECORDS_MAX}`);
  if (limits.failedOpensMax > FAILED_OPENS_MAX) {
    throw new RangeError(`limit failedOpensMax must be at most ${FAILED_OPENS_MAX}`);
  }
  // A new exchange must be able to finish before the old key stops.
  if (limits.rekeyAtRecords >= limits.recordsMax) throw new RangeError("limit rekeyAtRecords must be below recordsMax");
  if (limits.backoffMsMin > limits.backoffMsMax)
    throw new RangeError("limit backoffMsMin must not exceed backoffMsMax");
  return limits;
}
