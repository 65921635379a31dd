/**
 * One end of the channel as an automaton. A `Channel` cannot be copied. But it does no I/O, so the
 * same inputs at the same times always lead to the same state. So a state is the list of its
 * inputs, without those that changed nothing. Each step from it is made once on the real channel,
 * and remembered.
 */
import { EndorsementCache } from "@sealane/crypto";
import { concatBytes } from "@sealane/wire";
import { FRAME_CHANNEL, FRAME_CONSENSUS, type FrameType } from "@sealane/wire/messages";
import { type Channel, DEFAULT_LIMITS } from "../../src/index.js";
import { channelOf, HEADER_BYTES, header, makeWorld, other, type Side } from "../harness.js";
import { type Flaw, withFlaw } from "./forgeries.js";
import { type Half, type RecordingSuite, recordingSuite } from "./recording-suite.js";

/** A frame that a channel has sent. */
export interface Frame {
  /** The same for the same bytes from one sender, and different for all others. */
  readonly name: string;
  readonly to: Side;
  readonly frameType: FrameType;
  readonly payload: Uint8Array;
}

export type Input =
  | { readonly type: "initiate" }
  | { readonly type: "seal" }
  | { readonly type: "tick" }
  | { readonly type: "frame"; readonly frame: Frame };

/** The program at one end. */
export interface Program {
  readonly side: Side;
  /** The newest version that it knows. */
  readonly version: 2 | 3;
  readonly flaw?: Flaw | undefined;
}

/** What can be seen of a state from outside. */
export interface Seen {
  /** The version of the last exchange. */
  readonly version: number;
  /** Whether any exchange has ended with version 2. */
  readonly hadVersion2: boolean;
  /** If one of these is broken afterwards, keys that this end has made are known. */
  readonly fallsWith: readonly Half[];
  readonly state: Channel["state"];
  readonly isOpen: boolean;
  readonly isInExchange: boolean;
  /** When the channel wants to be woken; `Infinity` if no timer runs. */
  readonly untilMs: number;
  readonly liveKeys: ReadonlySet<string>;
  /** The live keys that this end seals with. */
  readonly sendKeys: readonly string[];
  readonly liveShares: number;
  readonly repeatedNonces: number;
  readonly recordsOpened: number;
}

export interface Taken {
  readonly end: End;
  readonly sent: readonly Frame[];
}

/**
 * The default limits, except for the age of keys. Its timer must differ from all others by its
 * length.
 */
export const REKEY_AT_AGE_MS = 1_000_000;
/** No allowance runs out here. The rate limiter has its own tests. */
const LIMITS = { rekeyAtAgeMs: REKEY_AT_AGE_MS, attemptsPerSecond: 1_000, attemptsBurst: 1_000 };
export const HANDSHAKE_TIMEOUT_MS = DEFAULT_LIMITS.handshakeTimeoutMs;

const SEEDS: Readonly<Record<Side, number>> = { low: 1, high: 2 };
const world = makeWorld(recordingSuite(3).suite);
const cache = new EndorsementCache();
const frameNames = new Map<string, string>();

interface Step {
  readonly input: Input;
  readonly atMs: number;
}

/** A real channel in some state. */
interface Live {
  readonly channel: Channel;
  readonly recorded: RecordingSuite;
  recordsOpened: number;
  hadVersion2: boolean;
  untilMs: number;
}

export class End {
  readonly program: Program;
  readonly seen: Seen;
  /** Names the state. Two ends with one id are the same object. */
  readonly id: number;
  readonly #history: readonly Step[];
  readonly #taken = new Map<string, Taken>();
  /** A channel in this state, until the first step changes it. */
  #live: Live | undefined;
  static #count = 0;

  private constructor(program: Program, history: readonly Step[], live: Live) {
    this.program = program;
    this.id = End.#count++;
    this.#history = history;
    this.#live = live;
    this.seen = look(program.side, live);
  }

  static fresh(program: Program): End {
    return new End(program, [], makeLive(program));
  }

  get side(): Side {
    return this.program.side;
  }

  /** Whether the application has asked for the channel, or had something to send. */
  get isWanted(): boolean {
    return this.#history.some(({ input }) => input.type === "initiate" || input.type === "seal");
  }

  /** Returns what an input at this time leads to. Only this method runs the real code. */
  take(input: Input, atMs: number): Taken {
    const name = `${atMs} ${input.type === "frame" ? input.frame.name : input.type}`;
    const known = this.#taken.get(name);
    if (known !== undefined) return known;
    const live = this.#live ?? this.#replay();
    this.#live = undefined;
    const wasDue = live.untilMs <= atMs;
    const { isOpen: wasOpen } = live.channel;
    const { sent, isRefused, isSilent } = carryOut(this.side, live, input, atMs);
    // A refused frame has changed nothing if there was no output and no timer was due. But without
    // keys, it may have started an attempt.
    const isWithoutEffect = input.type === "frame" && isRefused && isSilent && !wasDue && wasOpen;
    if (isWithoutEffect) this.#live = live;
    const taken: Taken = {
      end: isWithoutEffect ? this : new End(this.program, [...this.#history, { input, atMs }], live),
      sent,
    };
    this.#taken.set(name, taken);
    return taken;
  }

  #replay(): Live {
    const live = makeLive(this.program);
    for (const { input, atMs } of this.#history) carryOut(this.side, live, input, atMs);
    return live;
  }
}

/** Gives a channel one input, and takes all its outputs. */
function carryOut(
  side: Side,
  live: Live,
  input: Input,
  atMs: number,
): { sent: readonly Frame[]; isRefused: boolean; isSilent: boolean } {
  const { channel } = live;
  const records: Uint8Array[] = [];
  switch (input.type) {
    case "initiate":
      channel.initiate(atMs);
      break;
    case "tick":
      channel.handleTick(atMs);
      break;
    case "seal": {
      const trailer = channel.seal(header("record"), atMs);
      if (trailer !== undefined) records.push(concatBytes(header("record"), trailer));
      break;
    }
    case "frame": {
      const { frameType, payload } = input.frame;
      if (frameType === FRAME_CHANNEL) channel.handleFrame(payload, atMs);
      else if (channel.open(FRAME_CONSENSUS, HEADER_BYTES, payload, atMs) !== undefined) live.recordsOpened += 1;
    }
  }
  const sent = records.map((payload) => makeFrame(side, FRAME_CONSENSUS, payload));
  let isRefused = false;
  let isSilent = true;
  for (;;) {
    const output = channel.pollOutput();
    if (output.type === "wait" || output.type === "idle") {
      live.untilMs = output.type === "wait" ? output.untilMs : Number.POSITIVE_INFINITY;
      return { sent, isRefused, isSilent };
    }
    if (output.type === "established" && output.version === 2) live.hadVersion2 = true;
    if (output.type === "rejected") isRefused = true;
    else isSilent = false;
    if (output.type === "transmit") sent.push(makeFrame(side, output.frameType, concatBytes(...output.parts)));
  }
}

export function makeFrame(from: Side, frameType: FrameType, payload: Uint8Array): Frame {
  const bytes = `${from} ${frameType} ${Buffer.from(payload).toString("latin1")}`;
  const name =
    frameNames.get(bytes) ?? `${from} ${frameType === FRAME_CHANNEL ? payload[0] : "record"} #${frameNames.size}`;
  frameNames.set(bytes, name);
  return { name, to: other(from), frameType, payload };
}

function look(side: Side, { channel, recorded, untilMs, recordsOpened, hadVersion2 }: Live): Seen {
  const halves: readonly Half[] = ["the curve", "ML-KEM"];
  return {
    version: channel.version,
    hadVersion2,
    fallsWith: halves.filter((broken) => recorded.secretHalves.some((left) => left.every((half) => half === broken))),
    ...{ state: channel.state, isOpen: channel.isOpen, isInExchange: channel.isInExchange, untilMs, recordsOpened },
    liveKeys: new Set(recorded.liveKeys),
    sendKeys: recorded.keysFrom(world[side].id),
    liveShares: recorded.liveShares.size,
    repeatedNonces: recorded.repeatedNonces.length,
  };
}

function makeLive({ side, version, flaw }: Program): Live {
  // An upgraded program must not draw the bytes of the one before it.
  const recorded = recordingSuite(SEEDS[side] + (version === 2 ? 4 : 0));
  const channel = channelOf(version, {
    suite: withFlaw(recorded.suite, flaw),
    self: world[side],
    peer: world[other(side)].id,
    trust: { serviceCertificate: world.service.certificate, trusted: () => true, requirePostQuantum: false },
    limits: LIMITS,
    cache,
  });
  return { channel, recorded, recordsOpened: 0, hadVersion2: false, untilMs: Number.POSITIVE_INFINITY };
}
