/** Which version two ends speak, and what version 3 adds (docs/spec/channel.md §2 to §4). */

import { mlKemOf } from "@sealane/crypto/ml-kem/internal";
import { nativeSuite } from "@sealane/crypto/native";
import { concatBytes, hex, utf8 } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import { Channel } from "../src/index.js";
import { ChannelV1 } from "../src/v1.js";
import { forgeFinal, forgeInit, forgeResponse } from "./forge.js";
import { establishedPair, FINAL, flip, INIT, losing, makeWorld, other, Pair, RESPONSE } from "./harness.js";

const world = makeWorld();
const SIDES = ["low", "high"] as const;
const trust = { serviceCertificate: world.service.certificate, trusted: () => true };
const options = { suite: nativeSuite, self: world.low, peer: world.high.id, trust };
const offer = (version: number) => concatBytes(utf8("sealane"), Uint8Array.of(version), nativeSuite.randomBytes(24));
const withOld = (old) => ({ [old]: 2, [other(old)]: 3 });

/** A suite that counts the work of ML-KEM, and knows which of its secrets are not wiped. */
function watchedKem() {
  const kem = mlKemOf(nativeSuite);
  const seen = { calls: 0, keyPairs: new Set(), secrets: [] };
  const counted = (value, secret?) => {
    seen.calls += 1;
    if (secret) seen.secrets.push(secret);
    return value;
  };
  const mlKem = {
    generateKeyPair() {
      const pair = counted(kem.generateKeyPair());
      seen.keyPairs.add(pair);
      const decapsulate = (ciphertext) => ((secret) => counted(secret, secret))(pair.decapsulate(ciphertext));
      return { ...pair, decapsulate, wipe: () => seen.keyPairs.delete(pair) };
    },
    encapsulate: (key) => ((made) => counted(made, made.secret))(kem.encapsulate(key)),
  };
  const agree = (own, peer) => {
    const secret = nativeSuite.agree(own, peer);
    seen.secrets.push(secret);
    return secret;
  };
  return { suite: { ...nativeSuite, mlKem, agree }, seen };
}

describe("two new ends", () => {
  it("send their first message under version 3, after one exchange", () => {
    const pair = new Pair({ world });
    expect(pair.sendEncrypted("low", "first", "secret")).toBe("queued");
    pair.run(100);
    expect(pair.logs.high.received).toMatchObject([{ plaintext: "secret" }]);
    expect(pair.sent.flatMap(({ kind, payload }) => (kind ? `${kind} ${payload[8]}` : []))).toEqual([
      "16 2",
      "17 3",
      "18 3",
      "19 3",
    ]);
  });

  it("stay with version 3, however many attempts fail", () => {
    const pair = new Pair({ world, network: losing(({ kind, payload }) => kind !== INIT && payload[8] === 3) });
    for (const side of SIDES) pair.sendEncrypted(side, "first", "secret");
    pair.run(120_000);
    const keys = pair.handshake(RESPONSE).map((response) => hex(response.subarray(153, 153 + 1568)));
    expect(new Set(keys).size).toBe(keys.length);
    expect(keys.length).toBeGreaterThan(10);
    expect([pair.low.exchanges, pair.high.exchanges]).toEqual([0, 0]);
  });

  it("use version 3 for each change of keys", () => {
    const pair = establishedPair({ world, limits: { rekeyAtAgeMs: 10_000 } }).run(45_000);
    expect(pair.handshake(FINAL).map((final) => final[8])).toEqual([3, 3, 3, 3, 3]);
  });

  it("do no work of ML-KEM before a signature is verified", () => {
    const { suite, seen } = watchedKem();
    const pair = new Pair({ world, suite, network: () => [] });
    pair.initiate("low");
    for (const [kind, to] of [
      [INIT, "high"],
      [RESPONSE, "low"],
      [FINAL, "high"],
    ]) {
      const [[genuine], before] = [pair.handshake(kind), seen.calls];
      expect(pair.handle(to, flip(genuine, 8 * genuine.length - 1))).toEqual(["bad-signature"]);
      expect(seen.calls).toBe(before);
      expect(pair.handle(to, genuine)).toEqual([]);
      expect(seen.calls).toBe(before + 1);
    }
  });

  it.each([false, true])("wipe both halves, also if finals are lost: %s", (isLost) => {
    const { suite, seen } = watchedKem();
    const pair = new Pair({ world, suite, network: losing(({ kind }, nth) => isLost && kind === FINAL && nth < 9) });
    pair.initiate("low");
    pair.run(60_000);
    expect(pair.talks()).toBe(true);
    expect(seen.keyPairs.size).toBe(0);
    expect(seen.secrets.length).toBeGreaterThanOrEqual(4);
    expect(seen.secrets.filter((secret) => secret.some((byte) => byte !== 0))).toEqual([]);
  });

  it("refuse an invalid ML-KEM key, and continue the attempt", () => {
    const pair = new Pair({ world });
    pair.initiate("low");
    const invalid = forgeResponse(world, "high", pair.handshake(INIT)[0], { kemKey: new Uint8Array(1568).fill(0xff) });
    expect(pair.handle("low", invalid)).toEqual(["bad-share"]);
    expect(pair.run(100).talks()).toBe(true);
  });

  it.each([
    [0, 2],
    [2, 2],
    [3, 3],
    [4, 3],
  ])("answer an offer of %i with version %i, and take no final of another", (offered, version) => {
    const pair = new Pair({ world, network: () => [] });
    const init = forgeInit(world, "low", { nonce: offer(offered) });
    pair.handle("high", init);
    const [response] = pair.handshake(RESPONSE);
    expect(response[8]).toBe(version);
    const final = forgeFinal(world, "low", init, response, { version: 5 - version });
    expect(pair.handle("high", final)).toEqual(["wrong-version"]);
  });

  it("speak version 3 with a suite that is a class, and has no ML-KEM", () => {
    const suite = Object.create({ ...nativeSuite, mlKem: undefined });
    expect(establishedPair({ world, suite }).low.version).toBe(3);
  });
});

describe.each(SIDES)("an old %s end", (old) => {
  it.each(SIDES)("talks to a new one if the %s end begins, and the new one says so", (first) => {
    const pair = new Pair({ world, versions: withOld(old) });
    const [channel, outputs] = [pair.channel(other(old)), []];
    const poll = channel.pollOutput.bind(channel);
    channel.pollOutput = () => outputs[outputs.push(poll()) - 1];
    pair.initiate(first);
    expect(pair.run(100).talks()).toBe(true);
    expect(outputs).toContainEqual({ type: "established", rekeyed: false, version: 2 });
    expect(channel.describe(pair.nowMs).version).toBe(2);
  });

  it.each(SIDES)("gets no keys and no message by default, if the %s end begins", (first) => {
    const pair = new Pair({ world, versions: withOld(old), trust: { requirePostQuantum: undefined } });
    pair.sendEncrypted(first, "first", "secret");
    pair.run(20_000);
    expect(pair.logs[other(old)].rejected).toContain("not-post-quantum");
    expect(pair.sent.filter(({ kind }) => kind !== INIT && kind !== RESPONSE)).toEqual([]);
  });

  it("can be upgraded, go back, and be upgraded again", () => {
    const versions = withOld(old);
    const pair = establishedPair({ world, versions });
    for (const version of [3, 2, 3]) {
      versions[old] = version;
      pair.restart(old);
      pair.initiate(old);
      expect([pair.run(100).talks(), pair.low.version, pair.high.version]).toEqual([true, version, version]);
    }
  });
});

describe("`requirePostQuantum`", () => {
  it("refuses the final of an exchange that began before it was set", () => {
    const changing = { requirePostQuantum: false };
    const pair = new Pair({ world, versions: withOld("low"), trust: changing });
    pair.initiate("low");
    pair.run(2);
    changing.requirePostQuantum = true;
    expect([pair.run(100).logs.high.rejected, pair.high.isOpen]).toEqual([["not-post-quantum"], false]);
  });

  it.each([{ requirePostQuantum: true }, { trust: { ...trust, requirePostquantum: true } }, { version: 3 }])(
    "is not lost in silence by a mistake with the options: %#",
    (mistake) => {
      expect(() => new Channel({ ...options, ...mistake })).toThrow(TypeError);
    },
  );

  it("is an error in a channel that cannot have version 3", () => {
    const strict = { ...options, trust: { ...trust, requirePostQuantum: true } };
    expect(() => new Channel({ ...strict, version: 2 })).toThrow(RangeError);
    expect(() => new ChannelV1(strict)).toThrow(RangeError);
  });
});
