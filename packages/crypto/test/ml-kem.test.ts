/** What each ML-KEM must do. `packages/channel` compares the library with that of Node.js. */
import { inspect } from "node:util";
import { describe, expect, it, onTestFinished, vi } from "vitest";
import { CryptoError, nobleSuite, withRandom } from "../src/index.js";
import { nativeSuite } from "../src/native.js";
import { mlKemOf } from "../src/portable-ml-kem.js";
import { simulatedSuite } from "../src/simulated.js";

describe.each([nobleSuite, nativeSuite, simulatedSuite(nativeSuite.randomBytes)])("with the $name suite", (suite) => {
  const kem = mlKemOf(suite);
  const pair = kem.generateKeyPair();
  const { ciphertext, secret } = kem.encapsulate(pair.publicKey);

  it("both ends get the same secret, and a new one each time", () => {
    expect([pair.publicKey.length, ciphertext.length, secret.length]).toEqual([1568, 1568, 32]);
    expect(pair.decapsulate(ciphertext)).toEqual(secret);
    expect(kem.encapsulate(pair.publicKey).secret).not.toEqual(secret);
    expect(kem.generateKeyPair().publicKey).not.toEqual(pair.publicKey);
  });

  it("a changed ciphertext gives another secret, and one of another length is refused", () => {
    expect(pair.decapsulate(ciphertext.with(0, ciphertext[0] ^ 1))).not.toEqual(secret);
    expect(() => pair.decapsulate(ciphertext.subarray(1))).toThrow(RangeError);
  });

  it.each([0, 1567, 1569])("a key of %i bytes is refused", (length) => {
    expect(() => kem.encapsulate(new Uint8Array(length))).toThrow(CryptoError);
  });

  it("a key pair shows only its public key, and refuses its use after `wipe`", () => {
    const own = kem.generateKeyPair();
    expect(inspect(own, { showHidden: true, depth: 0 }).match(/Uint8Array|KeyObject/g)).toEqual(["Uint8Array"]);
    own.wipe();
    expect(() => own.decapsulate(ciphertext)).toThrow(TypeError);
  });
});

it.each([nobleSuite, nativeSuite])("the $name suite refuses a key with a number from 3,329 on", (suite) => {
  const withLast = (value: number) => new Uint8Array(1568).with(1534, (value & 15) << 4).with(1535, value >> 4);
  expect(mlKemOf(suite).encapsulate(withLast(3328)).secret).toHaveLength(32);
  expect(() => mlKemOf(suite).encapsulate(withLast(3329))).toThrow(CryptoError);
});

it("equal random bytes give equal keys and ciphertexts, also with the native suite", () => {
  const [one, other] = [nobleSuite, nativeSuite].map((suite) => {
    const kem = mlKemOf(withRandom(suite, (length) => new Uint8Array(length).fill(7)));
    return kem.encapsulate(kem.generateKeyPair().publicKey);
  });
  expect(one).toEqual(other);
});

it("an OpenSSL that has the functions but not the algorithm leaves ML-KEM to the library", async () => {
  const unsupported = () => {
    throw new Error("error:0308010C:digital envelope routines::unsupported");
  };
  const functions = { generateKeyPairSync: unsupported, encapsulate: unsupported, decapsulate: unsupported };
  const versions = { ...process.versions, openssl: "3.5.4" };
  vi.stubGlobal(
    "process",
    Object.create(process, { versions: { value: versions }, getBuiltinModule: { value: () => functions } }),
  );
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.resetModules();
  const kem = mlKemOf((await import("../src/native.js")).nativeSuite);
  const pair = kem.generateKeyPair();
  const { ciphertext, secret } = kem.encapsulate(pair.publicKey);
  expect(pair.decapsulate(ciphertext)).toEqual(secret);
});

it("a failure of this machine is not blamed on the peer's key", () => {
  const { publicKey } = mlKemOf(nobleSuite).generateKeyPair();
  const broken = mlKemOf({ ...nobleSuite, randomBytes: () => new Uint8Array(1) });
  expect(() => broken.encapsulate(publicKey)).toThrow(expect.not.objectContaining({ code: "malformed" }));
});
