/**
 * Compares the symbolic model with the real code. Two real channels make one exchange, and the
 * model makes the same exchange as terms. Turned into bytes, each term must be what the real code
 * has sent, signed, hashed or derived. So nobody can change a message, a label or the key schedule
 * without changing the model.
 */
import type { CryptoSuite, MlKem } from "@sealane/crypto";
import { mlKemOf } from "@sealane/crypto/ml-kem/internal";
import { nativeSuite } from "@sealane/crypto/native";
import { concatBytes, hex, nodeIdBytes, utf8 } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import { CONFIRM, establishedPair, FINAL, INIT, makeWorld, RESPONSE } from "../harness.js";
import { Knowledge } from "./knowledge.js";
import {
  FIRST_COUNTER,
  FRAME_TYPE_CHANNEL,
  fieldOf,
  KINDS,
  LABELS,
  MARK,
  type Message,
  makeNode,
  NO_MARK,
  VERSIONS,
} from "./messages.js";
import { type Field, PROTOCOL, type Release } from "./protocol.js";
import { begin, makeSession, type Session, type Step, steps } from "./session.js";
import { EMPTY, kemSecretOf, raise, type Term, xOf } from "./term.js";

const NO_BYTES = new Uint8Array(0);
/** A public key of ML-KEM-1024 has this length, and so has a ciphertext (FIPS 203, table 3). */
const ML_KEM_BYTES = 1568;
const SIGNATURE_BYTES = 96;

const u64 = (value: number): Uint8Array => Uint8Array.of(value, 0, 0, 0, 0, 0, 0, 0);

/** What the real code gave to the cryptographic functions, in order. */
interface Recorded {
  readonly signed: Uint8Array[];
  readonly agreed: Uint8Array[];
  /** The ML-KEM key, its ciphertext and their secret. */
  readonly encapsulated: Uint8Array[];
  readonly keys: Uint8Array[];
  readonly additionalData: Uint8Array[];
}

function recording(): Recorded & { readonly suite: CryptoSuite } {
  const recorded: Recorded = { signed: [], agreed: [], encapsulated: [], keys: [], additionalData: [] };
  const kem = mlKemOf(nativeSuite);
  const mlKem: MlKem = {
    generateKeyPair: () => kem.generateKeyPair(),
    encapsulate: (publicKey) => {
      const { ciphertext, secret } = kem.encapsulate(publicKey);
      recorded.encapsulated.push(publicKey.slice(), ciphertext.slice(), secret.slice());
      return { ciphertext, secret };
    },
  };
  const suite: CryptoSuite = {
    ...nativeSuite,
    mlKem,
    sign: (key, message, hash) => {
      recorded.signed.push(message.slice());
      return nativeSuite.sign(key, message, hash);
    },
    agree: (own, peer) => {
      const secret = nativeSuite.agree(own, peer);
      recorded.agreed.push(secret.slice());
      return secret;
    },
    aead: (key) => {
      recorded.keys.push(key.slice());
      const aead = nativeSuite.aead(key);
      return {
        seal: (nonce, aad, plaintext) => {
          recorded.additionalData.push(aad.slice());
          return aead.seal(nonce, aad, plaintext);
        },
        open: (nonce, aad, ciphertext, tag) => aead.open(nonce, aad, ciphertext, tag),
      };
    },
    // The keys of this suite are wrapped, so there is nothing to wipe.
    wipe: (secret) => {
      if (secret instanceof Uint8Array || "type" in secret) nativeSuite.wipe(secret);
    },
  };
  return { ...recorded, suite };
}

/** Returns the four steps of an exchange of the model. The attacker passes everything on. */
function exchangeOfTerms(ofInitiator: Release, ofResponder: Release): readonly [Step, Step, Step, Step] {
  const a = makeNode("A");
  const b = makeNode("B");
  const initiator = makeSession(PROTOCOL, { self: a, peer: b, role: "initiator", release: ofInitiator }, "1");
  const responder = makeSession(PROTOCOL, { self: b, peer: a, role: "responder", release: ofResponder }, "1");
  const offers = [initiator.own, responder.own];
  const choices = {
    offers,
    versions: [2, 3],
    encapsulates: false,
    certificates: [a, b],
    signatures: "seen",
    twins: false,
  } as const;
  const answer = (session: Session, progress: Step["progress"], { sent }: Step): Step => {
    const [step] = steps(PROTOCOL, session, progress, Knowledge.of(sent), choices);
    if (step === undefined) throw new Error("the model's exchange is stuck");
    return step;
  };
  const first = begin(PROTOCOL, initiator);
  const second = answer(responder, { at: "start" }, first);
  const third = answer(initiator, first.progress, second);
  return [first, second, third, answer(responder, second.progress, third)];
}

describe.each([
  { initiator: "new", responder: "new" },
  { initiator: "new", responder: "old" },
  { initiator: "old", responder: "new" },
  { initiator: "old", responder: "old" },
] as const)("the model has the bytes of a real exchange from $initiator to $responder", ({ initiator, responder }) => {
  const { suite, ...recorded } = recording();
  const world = makeWorld(suite);
  recorded.signed.length = 0; // The service's signatures on certificates do not count.
  const versions = { low: initiator === "new" ? 3 : 2, high: responder === "new" ? 3 : 2 } as const;
  const pair = establishedPair({ world, suite, versions });
  const wire = (kind: number): Uint8Array => pair.handshake(kind)[0] ?? NO_BYTES;
  const exchange = exchangeOfTerms(initiator, responder);
  const sent = exchange.map((step) => step.sent[0] ?? EMPTY);
  const signatures = sent.slice(0, 3).map(({ parts }) => parts.at(-1) ?? EMPTY);
  const { init, response, final, keys } = exchange[3].progress;
  if (init === undefined || response === undefined || final === undefined) throw new Error("the model has no final");
  const [kemKey = NO_BYTES, kemCiphertext = NO_BYTES, kemSecret = NO_BYTES] = recorded.encapsulated;
  const values = new Map<Term, Uint8Array>([
    ...[KINDS.init, KINDS.response, KINDS.final, KINDS.confirm].map(
      (kind, index) => [kind, u64(INIT + index)] as const,
    ),
    ...[...LABELS, MARK].map((label) => [label, utf8(label.text)] as const),
    ...signatures.map((signature, index) => [signature, wire(INIT + index).subarray(-SIGNATURE_BYTES)] as const),
    [VERSIONS[2], u64(2)],
    [VERSIONS[3], u64(3)],
    [FRAME_TYPE_CHANNEL, Uint8Array.of(0)],
    [FIRST_COUNTER, u64(1)],
    [fieldOf(init, "initiator"), nodeIdBytes(world.low.id)],
    [fieldOf(init, "responder"), nodeIdBytes(world.high.id)],
    [NO_MARK, wire(INIT).subarray(80, 88)],
    ...atomsOf(init, {
      nonce: wire(INIT).subarray(88, 112),
      share: wire(INIT).subarray(112, 209),
      certificate: blob(world.low.certificate),
    }),
    ...atomsOf(response, {
      nonce: wire(RESPONSE).subarray(24, 56),
      share: wire(RESPONSE).subarray(56, 153),
      kemKey,
      certificate: blob(world.high.certificate),
    }),
    ...atomsOf(final, { kemCiphertext }),
    [kemSecretOf(final.values.get("kemCiphertext") ?? EMPTY), kemSecret],
    [xOf(raise(fieldOf(response, "share"), fieldOf(init, "share").parts[0] ?? EMPTY)), recorded.agreed[0] ?? NO_BYTES],
  ]);
  const hexOf = (term: Term | undefined): string => hex(evaluate(term ?? EMPTY, values));

  it("in the version, and in the use of ML-KEM", () => {
    const isHybrid = initiator === "new" && responder === "new";
    expect([response.version, pair.low.version, pair.high.version]).toEqual(Array(3).fill(isHybrid ? 3 : 2));
    expect(recorded.encapsulated.map(({ length }) => length)).toEqual(isHybrid ? [ML_KEM_BYTES, ML_KEM_BYTES, 32] : []);
    expect(hexOf(NO_MARK) === hexOf(MARK)).toBe(initiator === "new");
  });

  it("in the init, the response and the final", () => {
    expect(sent.slice(0, 3).map(hexOf)).toEqual([INIT, RESPONSE, FINAL].map((kind) => hex(wire(kind))));
  });

  it("in all three signatures", () => {
    expect(signatures.map(({ parts: [, content] }) => hexOf(content))).toEqual(recorded.signed.map(hex));
  });

  it("in the keys of both directions", () => {
    expect(exchange[2].progress.keys).toEqual(keys);
    expect(new Set(recorded.keys.map(hex))).toEqual(new Set([keys?.initiator, keys?.responder].map(hexOf)));
  });

  it("in the confirm", () => {
    const fields = sent[3]?.parts ?? [];
    const [key, counter, additionalData, plaintext] = fields.at(-1)?.parts ?? [];
    expect([key, counter, plaintext]).toEqual([keys?.responder, FIRST_COUNTER, EMPTY]);
    expect(hexOf(additionalData)).toBe(hex(recorded.additionalData[0] ?? NO_BYTES));
    // The header has 24 bytes. The key id and the counter follow it.
    expect(hex(wire(CONFIRM).subarray(0, 24))).toBe(fields.slice(0, -1).map(hexOf).join(""));
    expect(hex(wire(CONFIRM).subarray(28, 36))).toBe(hexOf(FIRST_COUNTER));
  });
});

/** Gives these bytes to the fields that the message has. */
function atomsOf(
  message: Message,
  bytes: Partial<Record<Field, Uint8Array>>,
): readonly (readonly [Term, Uint8Array])[] {
  return [...message.values].flatMap(([field, term]) => {
    const value = bytes[field];
    return value === undefined ? [] : [[term, value] as const];
  });
}

/** Puts the length in front, as u32 little-endian. */
function blob(bytes: Uint8Array): Uint8Array {
  return concatBytes(Uint8Array.of(bytes.length & 0xff, bytes.length >> 8, 0, 0), bytes);
}

/** Returns the bytes of a term, from the bytes of some of its parts. */
function evaluate(term: Term, values: ReadonlyMap<Term, Uint8Array>): Uint8Array {
  const value = values.get(term);
  if (value !== undefined) return value;
  const parts = term.parts.map((part) => evaluate(part, values));
  const [first = new Uint8Array(0), second = new Uint8Array(0)] = parts;
  switch (term.made) {
    case "tuple":
      return concatBytes(...parts);
    case "hash":
      return nativeSuite.sha384(first);
    case "first8":
      return first.subarray(0, 8);
    case "extract":
      return nativeSuite.hkdfExtract("SHA-384", first, second);
    case "expand":
      return nativeSuite.hkdfExpand("SHA-384", first, second, 32);
    default:
      throw new Error(`no bytes for a ${term.made}: ${term.text}`);
  }
}
