/**
 * A fast suite that repeats itself. It sees every key: whether it is alive, for which direction it
 * is, from which secrets it comes, and whether a nonce came twice.
 */
import type { AeadKey, CryptoSuite, MlKem } from "@sealane/crypto";
import { simulatedSuite } from "@sealane/crypto/simulated";
import { hex, type NodeId, nodeIdBytes, utf8 } from "@sealane/wire";
import { isForged } from "./forgeries.js";

/** The labels of a key, in front of the ids of its sender and its receiver. */
const KEY_LABELS = [2, 3].map((version) => hex(utf8(`sealane/channel/${version}/key`)));

export type Half = "the curve" | "ML-KEM";

export interface RecordingSuite {
  readonly suite: CryptoSuite;
  /** Keys that are not wiped yet, as hex. */
  readonly liveKeys: ReadonlySet<string>;
  /** Ephemeral private keys of either half that are not wiped yet. */
  readonly liveShares: ReadonlySet<object>;
  /** For each exchange that has made keys: the halves of its secret that no adversary knows yet. */
  readonly secretHalves: readonly (readonly Half[])[];
  /** The live keys that `from` seals with. */
  keysFrom(from: NodeId): readonly string[];
  /** Pairs of key and nonce that sealed more than once. */
  readonly repeatedNonces: readonly string[];
}

/** @param seed - Every random byte depends on this and on how many were drawn before. */
export function recordingSuite(seed: number): RecordingSuite {
  const base = simulatedSuite(countingBytes(seed));
  const liveKeys = new Set<string>();
  const liveShares = new Set<object>();
  const secrets = new Map<string, Half>();
  const secretHalves: Half[][] = [];
  const handles = new Map<unknown, string>();
  const infoOfKey = new Map<string, string>();
  const sealed = new Set<string>();
  const repeatedNonces: string[] = [];
  const noted = (half: Half, from: Uint8Array, secret: Uint8Array): Uint8Array => {
    if (!isForged(from)) secrets.set(hex(secret), half);
    return secret;
  };
  const kem = base.mlKem as MlKem; // The simulated suite has one.
  const suite: CryptoSuite = {
    ...base,
    agree: (own, peer) => noted("the curve", peer.point, base.agree(own, peer)),
    mlKem: {
      generateKeyPair: () => {
        const pair = kem.generateKeyPair();
        liveShares.add(pair);
        return {
          publicKey: pair.publicKey,
          decapsulate: (ciphertext) => noted("ML-KEM", ciphertext, pair.decapsulate(ciphertext)),
          wipe: () => {
            liveShares.delete(pair);
            pair.wipe();
          },
        };
      },
      encapsulate: (key) => {
        const { ciphertext, secret } = kem.encapsulate(key);
        return { ciphertext, secret: noted("ML-KEM", key, secret) };
      },
    },
    hkdfExtract: (hash, salt, input) => {
      const text = hex(input);
      secretHalves.push([...secrets].flatMap(([secret, half]) => (text.includes(secret) ? half : [])));
      return base.hkdfExtract(hash, salt, input);
    },
    generateKeyPair: (curve) => {
      const pair = base.generateKeyPair(curve);
      liveShares.add(pair.privateKey);
      return pair;
    },
    hkdfExpand: (hash, prk, info, length) => {
      const bytes = base.hkdfExpand(hash, prk, info, length);
      infoOfKey.set(hex(bytes), hex(info));
      return bytes;
    },
    aead: (key) => {
      const name = hex(key);
      const inner = base.aead(key);
      const handle: AeadKey = {
        seal: (nonce, aad, plaintext) => {
          const use = `${name}/${hex(nonce)}`;
          if (sealed.has(use)) repeatedNonces.push(use);
          sealed.add(use);
          return inner.seal(nonce, aad, plaintext);
        },
        open: (nonce, aad, ciphertext, tag) => inner.open(nonce, aad, ciphertext, tag),
      };
      handles.set(handle, name);
      liveKeys.add(name);
      return handle;
    },
    wipe: (secret) => {
      const name = handles.get(secret);
      if (name !== undefined) liveKeys.delete(name);
      else if (!(secret instanceof Uint8Array) && "type" in secret) liveShares.delete(secret);
      if (name === undefined) base.wipe(secret);
    },
  };
  const keysFrom = (from: NodeId): readonly string[] => {
    const infos = KEY_LABELS.map((label) => label + hex(nodeIdBytes(from)));
    return [...liveKeys].filter((key) => infos.some((info) => infoOfKey.get(key)?.startsWith(info)));
  };
  return { suite, liveKeys, liveShares, secretHalves, keysFrom, repeatedNonces };
}

/** Returns [seed, count, count, …], so no bytes ever repeat, in any suite. */
function countingBytes(seed: number): (length: number) => Uint8Array {
  let drawn = 0;
  return (length) => {
    drawn += 1;
    // The pause before a new attempt depends on these bytes, so the two ends have different pauses.
    return new Uint8Array(length)
      .fill(1)
      .map((one, index) => [seed, drawn & 0xff, drawn >> 8, seed << 6][index] ?? one);
  };
}
