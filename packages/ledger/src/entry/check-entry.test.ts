/**
 * `checkEntry` creates fewer objects than `decodeEntry`, but must refuse exactly the same bytes.
 */
import { concatBytes, seqno, utf8, view, type WriteSet } from "@sealane/wire";
import { describe, expect, test } from "vitest";
import { createLedger, genesis, node, put, secrets, serviceSigner, suite, V2 } from "../../test/fixture.js";
import { flip } from "../../test/state.js";
import { LedgerError } from "../errors.js";
import { CHANGES_MAX, NAME_BYTES_MAX } from "../limits.js";
import { checkEntry, decodeEntry, type FollowedEntry } from "./decode-entry.js";
import { encodeEntry } from "./encode-entry.js";

const [V, S] = [view(3), seqno(7)];
const keys = (...names: string[]) => names.map((name) => utf8(name));
const encode = (writeSet: WriteSet) => encodeEntry(suite, secrets, { view: V, seqno: S, writeSet });

const ledger = createLedger();
const first = ledger.append({ view: V2, writeSet: genesis() });
const entries: readonly (readonly [string, Uint8Array])[] = [
  ["only private maps", encode([{ name: "a", writes: [[utf8("k"), utf8("v")]], removes: keys("l", "m") }])],
  ["a map name that is not ASCII", encode(put("schlüssel", "v", "märz"))],
  ["maps of both domains", encode([...put("k", "v", "public:a"), ...put("k", "v", "z")])],
  ["the first entry of a service", first.bytes],
  ["a signature", ledger.appendSignature({ view: V2, ...node, service: serviceSigner() }).bytes],
];

type Verdict = Omit<FollowedEntry, "bytes"> | string;

function verdict(read: () => FollowedEntry): Verdict {
  try {
    const { seqno, view, flags, publicMaps, leaf, isSignature, signature } = read();
    return { seqno, view, flags, publicMaps, leaf, isSignature, signature };
  } catch (error) {
    if (error instanceof LedgerError) return `${error.code}: ${error.message}`;
    throw error;
  }
}

function expectSame(bytes: Uint8Array): Verdict {
  expect(verdict(() => checkEntry(suite, bytes))).toEqual(verdict(() => decodeEntry(suite, undefined, bytes)));
  return verdict(() => decodeEntry(suite, secrets, bytes));
}

describe.each(entries)("%s", (_, bytes) => {
  test("both accept it, with the same position and leaf", () => {
    expect(expectSame(bytes)).toHaveProperty("leaf");
  });

  test("both refuse it in the same way if a bit is changed or the end is missing", () => {
    const step = bytes.length < 400 ? 7 : 1_009; // 7 visits each byte
    for (let bit = 0; bit < 8 * bytes.length; bit += step) expectSame(flip(bytes, bit));
    for (let length = 0; length < bytes.length; length += step) expectSame(bytes.subarray(0, length));
    expectSame(concatBytes(bytes, Uint8Array.of(0)));
  });
});

/**
 * Encrypts a handmade private domain with the right key. Only somebody who has the secret can do
 * this.
 */
function sealed(...fields: readonly (number | string)[]): Uint8Array {
  const u64 = (value: number) => {
    const bytes = new Uint8Array(8);
    new DataView(bytes.buffer).setBigUint64(0, BigInt(value), true);
    return bytes;
  };
  const plaintext = concatBytes(
    ...fields.flatMap((field) => (typeof field === "number" ? [u64(field)] : [u64(utf8(field).length), utf8(field)])),
  );
  const [domain, iv] = [concatBytes(Uint8Array.of(0), u64(S), u64(0)), new Uint8Array(12)];
  new DataView(iv.buffer).setBigUint64(0, BigInt(S), true);
  const { ciphertext, tag } = secrets.keysFor(suite, S).aead.seal(iv, domain, plaintext);
  const rest = concatBytes(tag, iv, u64(domain.length), domain, ciphertext);
  return concatBytes(Uint8Array.of(1, 0), u64(rest.length).subarray(0, 6), rest);
}

const ok = "accepted";
/** The fields of each map: name, read version, read count, writes, removes. */
test.each<readonly [string, string, ...(number | string)[]]>([
  ["one map", ok, "a", 0, 0, 1, "k", "v", 0],
  ["different keys written and removed", ok, "a", 0, 0, 2, "a", "v", "c", "v", 2, "b", "d"],
  ["a key both written and removed", "bad-map", "a", 0, 0, 2, "a", "v", "c", "v", 2, "b", "c"],
  ["the first key both written and removed", "bad-map", "a", 0, 0, 2, "a", "v", "c", "v", 2, "a", "d"],
  ["keys out of order", "bad-map", "a", 0, 0, 2, "l", "v", "k", "v", 0],
  ["a repeated key", "bad-map", "a", 0, 0, 2, "k", "v", "k", "v", 0],
  ["a longer key before its prefix", "bad-map", "a", 0, 0, 2, "kk", "v", "k", "v", 0],
  ["removes out of order", "bad-map", "a", 0, 0, 0, 2, "l", "k"],
  ["maps out of order", "bad-map", "b", 0, 0, 0, 1, "k", "a", 0, 0, 0, 1, "k"],
  ["a repeated map", "bad-map", "a", 0, 0, 0, 1, "k", "a", 0, 0, 0, 1, "k"],
  ["a map without changes", "bad-map", "a", 0, 0, 0, 0],
  ["a public map", "bad-map", "public:a", 0, 0, 0, 1, "k"],
  ["a read version", "bad-map", "a", 1, 0, 0, 1, "k"],
  ["a read count", "bad-map", "a", 0, 1, 0, 1, "k"],
  ["more writes than the bytes contain", "truncated", "a", 0, 0, 5, "k", "v", 0],
  ["more writes than allowed", "too-large", "a", 0, 0, CHANGES_MAX + 1, "k", "v", 0],
  ["a count above 2^53", "too-large", "a", 0, 0, Number.MAX_SAFE_INTEGER + 1],
  ["a name that is too long", "too-large", "n".repeat(NAME_BYTES_MAX + 1), 0, 0, 0, 1, "k"],
  ["no removes", "truncated", "a", 0, 0, 1, "k", "v"],
])("a private domain of %s: %s", (_, expected, ...fields) => {
  const found = expectSame(sealed(...fields));
  expect(typeof found === "string" ? found.split(":")[0] : ok).toBe(expected);
});
