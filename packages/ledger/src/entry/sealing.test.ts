import { createDecipheriv, createHash, createHmac } from "node:crypto";
import { hex, seqno, utf8, view } from "@sealane/wire";
import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { secrets, suite } from "../../test/fixture.js";
import { MapsState } from "../../test/stamped.js";
import { flip } from "../../test/state.js";
import { Ledger } from "../log/ledger.js";
import { decodeSnapshot, readSnapshot } from "../snapshot/decode-snapshot.js";
import { encodeSnapshot } from "../snapshot/encode-snapshot.js";
import { StampAudit } from "../verify/stamp-audit.js";
import { addStamp, stampFor } from "./add-stamp.js";
import { decodeEntry } from "./decode-entry.js";
import { encodeEntry } from "./encode-entry.js";
import { commitEvidence } from "./ledger-secrets.js";
import { readStamp } from "./stamp.js";

const SECRET = secrets.keyFor(seqno(1)).key;
const sha256 = (...parts) => createHash("sha256").update(Buffer.concat(parts)).digest();
const hmac = (...parts) => createHmac("sha256", SECRET).update(Buffer.concat(parts)).digest();
const u64 = (value) => Buffer.from(new BigUint64Array([BigInt(value)]).buffer);
const blob = (bytes) => Buffer.concat([u64(bytes.length), bytes]);
const mapOf = (name, value) => ({ name, writes: [[utf8("key"), utf8(value)]], removes: [] });

function entryOf(writeSet, at = 5) {
  const txId = { view: view(3), seqno: seqno(at) };
  const stamped = stampFor(2, suite, secrets, new MapsState(), { ...txId, writeSet }, 1_000);
  return encodeEntry(suite, secrets, { ...txId, ...stamped });
}

/** Opens an entry or a snapshot with OpenSSL alone. */
function opened(file, key, nonceOf) {
  const bytes = Buffer.from(file);
  const end = 44 + Number(bytes.readBigUInt64LE(36));
  const cipher = createDecipheriv("aes-256-gcm", key, nonceOf(bytes, end));
  cipher.setAAD(bytes.subarray(44, end)).setAuthTag(bytes.subarray(8, 24));
  return Buffer.concat([cipher.update(bytes.subarray(end)), cipher.final()]);
}

const nonceOfEntry = (bytes, end = 44 + Number(Buffer.from(bytes).readBigUInt64LE(36))) =>
  sha256(bytes.subarray(24, end)).subarray(0, 12);

describe("an entry with version 2 of the sealing", () => {
  it.each([
    [5, 0],
    [2 ** 20 - 1, 0],
    [2 ** 20, 1],
    [2 ** 52, 2 ** 32],
  ])("opens as the specification says, at seqno %i with key %i", (at, number) => {
    const bytes = entryOf([mapOf("notes", "a secret")], at);
    expect(opened(bytes, hmac(utf8("sealane entries"), u64(number)), nonceOfEntry).includes("a secret")).toBe(true);
    expect(decodeEntry(suite, secrets, bytes).writeSet[0]).toEqual(mapOf("notes", "a secret"));
  });

  it("has the salt that the specification gives", () => {
    const entry = decodeEntry(suite, secrets, entryOf([mapOf("notes", "a secret")]));
    const bare = entry.writeSet.map(({ name, writes }) => {
      const cut = writes.map(([key, value]) => [
        key,
        name === "sealane.stamp" && !key[0] ? value.slice(0, -16) : value,
      ]);
      return Buffer.concat([blob(utf8(name)), u64(cut.length), ...cut.flat().map(blob), u64(0)]);
    });
    expect(hex(readStamp(entry).salt)).toBe(hex(sha256(hmac(utf8("sealane stamps")), ...bare).subarray(0, 16)));
  });

  it("has CCF's header, IV and public domain, apart from the reserved field", () => {
    const bytes = Buffer.from(entryOf([mapOf("notes", "a secret"), mapOf("public:notes", "open")]));
    expect([bytes[0], bytes.readBigUInt64LE(24), bytes.readUInt32LE(32), bytes[44]]).toEqual([1, 5n, 3, 4]);
    expect(bytes.toString("latin1", 117, 125)).toBe("seal 2\0\0");
    expect(decodeEntry(suite, undefined, new Uint8Array(bytes)).writeSet).toEqual([mapOf("public:notes", "open")]);
  });

  it.each([1, 9, 400])("passes the audit of stamps with %i changes", (count) => {
    const writes = Array.from({ length: count }, (_, at) => [utf8(`${1_000 + at}`), new Uint8Array(100)]);
    const entry = decodeEntry(suite, secrets, entryOf([{ name: "notes", writes, removes: [] }]));
    expect(() => new StampAudit(suite, secrets).check(entry)).not.toThrow();
  });

  it("does not open with any changed bit after its header", () => {
    const bytes = entryOf([mapOf("notes", "a secret")]);
    for (let bit = 64; bit < 8 * bytes.length; bit++)
      expect(() => decodeEntry(suite, secrets, flip(bytes, bit)), `bit ${bit}`).toThrow();
  });

  it("shares its nonce and its salts only with the very same entry", async () => {
    // The commitment does not cover "sealane.write", and the time and the transaction id are equal.
    const texts = fc.tuple(...Array(3).fill(fc.constantFrom("", "a", "b", "ab")));
    const made = (values) => {
      const bytes = entryOf(["notes", "public:notes", "sealane.write"].map((name, at) => mapOf(name, values[at])));
      const entry = decodeEntry(suite, secrets, bytes);
      const { caller, maps } = secrets.keysFor(suite, entry.seqno).committer.open(entry, readStamp(entry));
      return [nonceOfEntry(bytes), caller.salt, maps[0].changes[0].value.salt].map(hex);
    };
    await fc.assert(
      fc.property(texts, texts, (one, other) => {
        const [first, second] = [made(one), made(other)];
        expect(first.map((text, at) => text === second[at])).toEqual(Array(3).fill(`${one}` === `${other}`));
      }),
      { numRuns: 300 },
    );
  });
});

describe("with its defaults, a ledger that was put back to an older copy", () => {
  const TEXTS = ["AAAAAAAAAAAA", "salary=91000"];
  const txId = { view: view(3), seqno: seqno(1) };
  const append = (entry) => new Ledger({ suite, secrets }).append({ view: txId.view, ...entry }).bytes;
  /** What somebody learns who has both files, and knows the first text. */
  const reveals = ([first, second]) =>
    Buffer.from(first.map((byte, at) => byte ^ second[at] ^ 0x41)).includes(TEXTS[1]);
  const snapshotOf = (text, more) => {
    const maps = [{ name: "notes", changedAt: 1, entries: [{ key: utf8("key"), value: utf8(text), writtenAt: 1 }] }];
    return encodeSnapshot(suite, secrets, {
      seqno: seqno(2),
      leaf: sha256(utf8(text)),
      viewHistory: [1],
      maps,
      ...more,
    }).bytes;
  };

  it.each([
    ["an entry", (text, more) => append({ writeSet: [mapOf("notes", text)], ...more })],
    [
      "an entry with a stamp",
      (text, more) => {
        const entry = { ...txId, writeSet: [mapOf("notes", text)] };
        return append({ ...addStamp(suite, secrets, new MapsState(), entry, 1_000), ...more });
      },
    ],
    ["a snapshot", snapshotOf],
  ])("reveals nothing of %s, which it would with CCF's sealing", (_, seal) => {
    expect(reveals(TEXTS.map((text) => seal(text)))).toBe(false);
    expect(reveals(TEXTS.map((text) => seal(text, { sealing: 1 })))).toBe(true);
  });

  it("opens as the specification says, and has commit evidence that fits", () => {
    const map = mapOf("notes", TEXTS[1]);
    const bytes = append({ writeSet: [map] });
    expect(opened(bytes, hmac(utf8("sealane entries"), u64(0)), nonceOfEntry).includes(TEXTS[1])).toBe(true);
    const bare = [blob(utf8("notes")), u64(1), ...map.writes[0].map(blob), u64(0)];
    const salt = sha256(hmac(utf8("sealane stamps")), ...bare).subarray(0, 16);
    const evidence = `ce:3.1:${createHmac("sha256", salt).update("3.1").digest("hex")}`;
    const entry = decodeEntry(suite, secrets, bytes);
    expect(commitEvidence(suite, secrets, entry)).toBe(evidence);
    expect(hex(entry.commitEvidenceDigest)).toBe(hex(sha256(utf8(evidence))));
  });

  it("refuses a stamp without a salt", () => {
    const { writeSet } = stampFor(1, suite, secrets, new MapsState(), { ...txId, writeSet: [mapOf("notes", "")] }, 1);
    expect(() => append({ writeSet })).toThrow("no salt");
  });
});

describe("a snapshot with version 2 of the sealing", () => {
  const leaf = new Uint8Array(32).fill(9);
  const entries = [{ key: utf8("key"), value: utf8("a secret"), writtenAt: 1 }];
  const maps = [{ name: "notes", changedAt: 1, entries }];
  const { bytes } = encodeSnapshot(suite, secrets, { seqno: seqno(7), leaf, viewHistory: [1], maps, sealing: 2 });

  it("opens with a key that belongs to its history", () => {
    const key = hmac(utf8("sealane snapshots"), leaf);
    expect(opened(bytes, key, (file) => file.subarray(24, 36)).includes("a secret")).toBe(true);
    expect(decodeSnapshot(suite, secrets, bytes).privateMaps).toEqual(maps);
    expect(decodeSnapshot(suite, undefined, bytes)).toMatchObject({ seqno: 7, leaf });
  });

  it.each([1, 7, 44, 100])("can be read in pieces of %i bytes", async (size) => {
    const file = { size: bytes.length, read: async (offset) => bytes.slice(offset, offset + size) };
    expect((await readSnapshot(suite, secrets, file)).privateMaps).toEqual(maps);
  });
});
