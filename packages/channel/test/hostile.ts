/**
 * Scenes for hostile input. In each one a genuine message is about to arrive. The channel must
 * refuse anything else without any effect, and must still accept the genuine message after that.
 */
import { nativeSuite } from "@sealane/crypto/native";
import { FRAME_CHANNEL } from "@sealane/wire/messages";
import { HEADER_BYTES, makeWorld, Pair, type Side, type Version } from "./harness.js";

// Certificates, shares and signatures must be like real ones, so node keys are on P-384.
const world = makeWorld(nativeSuite);
/** The rate limiter has its own tests, so nothing runs out here. */
const LIMITS = { attemptsPerSecond: 1_000_000, attemptsBurst: 1_000_000, failedOpensMax: 2 ** 20 };

export interface Scene {
  readonly name: string;
  readonly genuine: Uint8Array;
  /** Ranges of bytes that no signature protects. The channel may accept changes there. */
  readonly openBytes: readonly (readonly [number, number])[];
  /**
   * Delivers these bytes.
   * @returns True if they were refused without any effect.
   */
  refuses(bytes: Uint8Array): boolean;
  /**
   * Delivers the genuine message.
   * @returns True if it was accepted.
   */
  takesGenuine(): boolean;
}

const KINDS = { 1: [0, 1, 2], 2: [16, 17, 18, 19], 3: [16, 17, 18, 19] } as const;
const NAMES = ["init", "response", "final", "confirm"] as const;
const SALT_BYTES = 32;

/**
 * Returns a scene for every handshake message of a version, and one for a record of each frame
 * type.
 */
export function scenes(version: Version): readonly Scene[] {
  const handshake = KINDS[version].map((kind, at) => handshakeScene(version, kind, NAMES[at] ?? "init"));
  return [...handshake, recordScene(version, 1), recordScene(version, 2)];
}

function handshakeScene(version: Version, kind: number, name: string): Scene {
  // All earlier messages arrive, and this one is held back.
  const pair = new Pair({ world, version, limits: LIMITS });
  pair.network = (frame) => (frame.kind === kind ? [] : [1]);
  pair.initiate("low");
  pair.run(10);
  const frame = pair.sent.find((sent) => sent.kind === kind);
  if (frame === undefined) throw new Error(`no ${name}`);
  pair.network = () => [];
  const to: Side = frame.from === "low" ? "high" : "low";
  const genuine = frame.payload;
  const isOpenInit = version === 1 && name === "init";
  return {
    name,
    genuine,
    openBytes: isOpenInit ? openBytesOfInitV1(genuine) : version === 1 && name === "response" ? pemOf(genuine) : [],
    refuses: (bytes) => {
      const before = factsOf(pair, to);
      return pair.handle(to, bytes).length === 1 && factsOf(pair, to) === before;
    },
    takesGenuine: () => pair.handle(to, genuine).length === 0,
  };
}

function recordScene(version: Version, frameType: 1 | 2): Scene {
  const pair = new Pair({ world, version, limits: LIMITS });
  pair.initiate("low");
  pair.run(10);
  pair.network = () => [];
  if (frameType === 1) pair.send("low", "header");
  else pair.sendEncrypted("low", "header", "a plaintext");
  const genuine = pair.sent.at(-1)?.payload ?? new Uint8Array(0);
  return {
    name: frameType === 1 ? "consensus record" : "forwarded record",
    genuine,
    openBytes: [],
    refuses: (bytes) => {
      const before = factsOf(pair, "high");
      return pair.open("high", frameType, bytes, HEADER_BYTES) === undefined && factsOf(pair, "high") === before;
    },
    takesGenuine: () => pair.open("high", frameType, genuine, HEADER_BYTES) !== undefined,
  };
}

/** Returns everything that a refused message must not change. */
function factsOf(pair: Pair, side: Side): string {
  const { lastError: _, ...facts } = pair.channel(side).describe(pair.nowMs);
  const { received, steps, established } = pair.logs[side];
  const frames = pair.sent.filter(({ frameType }) => frameType === FRAME_CHANNEL).length;
  return JSON.stringify([facts, received.length, steps.length, established, frames]);
}

/** In version 1 the salt and the text around the certificate are not signed. */
function openBytesOfInitV1(init: Uint8Array): readonly (readonly [number, number])[] {
  return [...pemOf(init), [init.length - SALT_BYTES, init.length]];
}

/** Returns the last byte of the certificate field, a line end that does not matter. */
function pemOf(message: Uint8Array): readonly (readonly [number, number])[] {
  const signatureBytes = message[122] ?? 0;
  const start = 130 + signatureBytes + 8;
  const length = (message[start - 8] ?? 0) + 256 * (message[start - 7] ?? 0);
  return [[start + length - 1, start + length]];
}

/** Says whether the channel may accept a change of this byte. */
export const isOpen = ({ openBytes }: Scene, at: number): boolean =>
  openBytes.some(([start, end]) => at >= start && at < end);
