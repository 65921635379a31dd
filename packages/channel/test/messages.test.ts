/**
 * The messages of the key exchange, and the checks that refuse wrong ones (docs/spec/channel.md §1
 * to §3).
 */
import { nativeSuite } from "@sealane/crypto/native";
import { concatBytes, nodeIdBytes, utf8 } from "@sealane/wire";
import { describe, expect, it, vi } from "vitest";
import { forgeFinal, forgeInit, forgeResponse } from "./forge.js";
import { CONFIRM, establishedPair, FINAL, flip, INIT, makeWorld, Pair, RESPONSE } from "./harness.js";

const world = makeWorld();
const P384_ORDER = 0xffffffffffffffffffffffffffffffffffffffffffffffffc7634d81f4372ddf581a0db248b0a77aecec196accc52973n;

/** The four messages of one exchange that the lower end starts. */
function messages(pair = establishedPair({ world })): Record<"init" | "response" | "final" | "confirm", Uint8Array> {
  const one = (kind: number): Uint8Array => {
    const [message, ...more] = pair.handshake(kind);
    if (message === undefined || more.length > 0) throw new Error(`expected one message of kind ${kind}`);
    return message;
  };
  return { init: one(INIT), response: one(RESPONSE), final: one(FINAL), confirm: one(CONFIRM) };
}

const u64 = (bytes: Uint8Array, offset: number): bigint =>
  new DataView(bytes.buffer, bytes.byteOffset).getBigUint64(offset, true);
const hash = (...parts: Uint8Array[]): Uint8Array => nativeSuite.sha384(...parts);
const above = (message: Uint8Array, signatureBytes = 96): Uint8Array => message.subarray(0, -signatureBytes);
const verifies = (side: "low" | "high", purpose: string, transcriptHash: Uint8Array, message: Uint8Array): boolean =>
  nativeSuite.verify(
    world[side].keyPair.publicKey,
    concatBytes(utf8(`sealane/channel/${purpose}`), Uint8Array.of(0), transcriptHash),
    message.subarray(-96),
  );

describe("signatures", () => {
  it("may use P-256 where the service allows it, while key shares stay on P-384", () => {
    const p256 = makeWorld(nativeSuite, "P-256");
    const pair = establishedPair({ world: p256, trust: { curves: ["P-384", "P-256"] } });
    const { init, final } = messages(pair);
    const certificate = p256.low.certificate;
    expect(init.length).toBe(16 + 64 + 32 + 97 + 4 + certificate.length + 64);
    expect(final.length).toBe(24 + 1568 + 64);
    expect(pair.talks()).toBe(true);
  });

  it("may have a low or a high s", () => {
    const init = forgeInit(world, "low");
    const s = init.subarray(-48);
    const value = BigInt(`0x${Buffer.from(s).toString("hex")}`);
    const mirrored = Buffer.from((P384_ORDER - value).toString(16).padStart(96, "0"), "hex");
    expect(new Pair({ world }).handle("high", init)).toEqual([]);
    expect(new Pair({ world }).handle("high", concatBytes(init.subarray(0, -48), mirrored))).toEqual([]);
  });

  it.each([
    ["another role", "sealane/channel/2/response\0"],
    ["no role", "sealane/channel/2/\0"],
    ["another version", "sealane/channel/1/init\0"],
    ["no zero byte", "sealane/channel/2/init"],
  ])("with %s in front of the hash are refused", (_, label) => {
    expect(new Pair({ world }).handle("high", forgeInit(world, "low", {}, { label }))).toEqual(["bad-signature"]);
  });

  it("a message of the other version is refused", () => {
    for (const kind of [0, 1, 2]) {
      const versionOne = concatBytes(
        Uint8Array.of(kind, 0, 0, 0, 0, 0, 0, 0),
        Uint8Array.of(1, 0, 0, 0, 0, 0, 0, 0),
        new Uint8Array(900),
      );
      expect(new Pair({ world }).handle("high", versionOne)).toEqual(["unknown-kind"]);
    }
  });
});

describe.each([2, 3] as const)("the messages of version %i", (version) => {
  const { init, response, final, confirm } = messages(establishedPair({ world, version }));
  const kemBytes = version === 3 ? 1568 : 0;
  const { low, high } = world;

  it("an init has the documented layout, and signs its own hash", () => {
    expect([u64(init, 0), u64(init, 8)]).toEqual([16n, 2n]);
    expect(init.subarray(16, 80)).toEqual(concatBytes(nodeIdBytes(low.id), nodeIdBytes(high.id)));
    expect(Buffer.from(init.subarray(80, 88)).toString("latin1") === "sealane\x03").toBe(version === 3);
    expect(init[112]).toBe(0x04);
    expect(init.subarray(213, -96)).toEqual(low.certificate);
    expect(init.length).toBe(16 + 64 + 32 + 97 + 4 + low.certificate.length + 96);
    expect(verifies("low", "2/init", hash(above(init)), init)).toBe(true);
  });

  it("a response names the init by its hash, and signs both messages", () => {
    expect([u64(response, 0), u64(response, 8)]).toEqual([17n, BigInt(version)]);
    expect(response.subarray(16, 24)).toEqual(hash(init).subarray(0, 8));
    expect(response.subarray(157 + kemBytes, -96)).toEqual(high.certificate);
    expect(response.length).toBe(24 + 32 + 97 + kemBytes + 4 + high.certificate.length + 96);
    expect(verifies("high", `${version}/response`, hash(init, above(response)), response)).toBe(true);
  });

  it("a final signs all three messages", () => {
    expect([u64(final, 0), u64(final, 8)]).toEqual([18n, BigInt(version)]);
    expect(final.subarray(16, 24)).toEqual(hash(init).subarray(0, 8));
    expect(final.length).toBe(24 + kemBytes + 96);
    expect(verifies("low", `${version}/final`, hash(init, response, above(final)), final)).toBe(true);
  });

  it("a confirm is a record with counter 1 and no plaintext", () => {
    expect([u64(confirm, 0), u64(confirm, 8)]).toEqual([19n, BigInt(version)]);
    expect(confirm.subarray(16, 24)).toEqual(hash(init).subarray(0, 8));
    expect(confirm.length).toBe(24 + 28);
    expect(u64(confirm, 28)).toBe(1n);
  });

  it("messages that other code makes from the specification are accepted", () => {
    const pair = new Pair({ world, network: () => [] });
    const ownInit = forgeInit(world, "low", version === 3 ? { nonce: init.slice(80, 112) } : {});
    const kem = version === 3 ? { kemKey: response.slice(153, 153 + kemBytes) } : {};
    expect(pair.handle("high", ownInit)).toEqual([]);
    const [answer = new Uint8Array(0)] = pair.handshake(RESPONSE);
    expect(pair.handle("high", forgeFinal(world, "low", ownInit, answer))).toEqual([]);
    expect(pair.high.state).toBe("ESTABLISHED");
    pair.initiate("low");
    expect(pair.handle("low", forgeResponse(world, "high", pair.handshake(INIT)[0] ?? ownInit, kem))).toEqual([]);
    expect([pair.low.state, pair.low.version, pair.high.version]).toEqual(["ESTABLISHED", version, version]);
  });
});

describe("refused without any effect", () => {
  it("messages of another exchange", () => {
    const old = messages(establishedPair({ world }));
    const pair = new Pair({ world, network: () => [] });
    pair.initiate("low");
    const genuine = pair.handshake(INIT)[0] ?? new Uint8Array(0);
    expect(pair.handle("low", old.response)).toEqual(["unknown-handshake"]);
    // These name the new handshake, and everything else is old.
    const renamed = (message: Uint8Array) =>
      concatBytes(message.subarray(0, 16), hash(genuine).subarray(0, 8), message.subarray(24));
    expect(pair.handle("low", renamed(old.response))).toEqual(["bad-signature"]);
    expect(pair.handle("high", genuine)).toEqual([]);
    expect(pair.handle("high", old.final)).toEqual(["unknown-handshake"]);
    expect(pair.handle("high", renamed(old.final))).toEqual(["bad-signature"]);
  });

  it("a message that comes back to its sender", () => {
    const pair = establishedPair({ world });
    const { init, response, final, confirm } = messages(pair);
    pair.network = () => [];
    expect(pair.handle("low", init)).toEqual(["wrong-receiver"]);
    expect(pair.handle("high", response)).toEqual(["no-attempt"]);
    expect(pair.handle("low", final)).toEqual(["unknown-handshake"]);
    expect(pair.handle("high", confirm)).toEqual(["unknown-key"]);
  });

  it("a refused message gets no answer", () => {
    const pair = new Pair({ world });
    pair.handle("high", flip(forgeInit(world, "low"), 800));
    expect(pair.sent).toEqual([]);
  });

  it("messages of a node that is retired during the exchange", () => {
    let isKnown = true;
    const pair = new Pair({ world, network: () => [], trust: { trusted: () => isKnown } });
    pair.initiate("low");
    pair.handle("high", pair.handshake(INIT)[0] ?? new Uint8Array(0));
    isKnown = false;
    expect(pair.handle("low", pair.handshake(RESPONSE)[0] ?? new Uint8Array(0))).toEqual(["untrusted"]);
    isKnown = true;
    expect(pair.handle("low", pair.handshake(RESPONSE)[0] ?? new Uint8Array(0))).toEqual([]);
    isKnown = false;
    expect(pair.handle("high", pair.handshake(FINAL)[0] ?? new Uint8Array(0))).toEqual(["untrusted"]);
  });

  it("an expired certificate, by the system's clock or by the owner's, unless the owner ignores the time", () => {
    const refusals = (trust) => new Pair({ world, trust }).handle("high", forgeInit(world, "low"));
    expect(refusals({})).toEqual([]);
    expect(refusals({ nowMs: () => Date.parse("2050-01-01") })).toEqual(["certificate-expired"]);
    using _ = vi.spyOn(Date, "now").mockReturnValue(Date.parse("2050-01-01"));
    expect([refusals({}), refusals({ ignoresTime: true })]).toEqual([["certificate-expired"], []]);
  });

  it("an endorsed node that acts as another node", () => {
    const pair = new Pair({ world, network: () => [] });
    // The thief of high's key claims to be low.
    const stolen = world.high;
    const init = forgeInit(world, "low", { certificate: stolen.certificate }, { signer: stolen.keyPair });
    expect(pair.handle("high", init)).toEqual(["identity-mismatch"]);
    // The thief shows low's certificate, but cannot sign for it.
    expect(pair.handle("high", forgeInit(world, "low", {}, { signer: stolen.keyPair }))).toEqual(["bad-signature"]);
  });
});
