import { createServiceIdentity, pemEncode } from "@sealane/crypto";
import { concatBytes, seqno, utf8, view, type WriteSet } from "@sealane/wire";
import { describe, expect, test } from "vitest";
import {
  at,
  createLedger,
  createNode,
  createService,
  decode,
  fill,
  genesis,
  node,
  put,
  secrets,
  service,
  servicePem,
  sign,
  suite,
  V2,
} from "../../test/fixture.js";
import { memorySource } from "../chunks/ledger-source.js";
import { encodeEntry } from "../entry/encode-entry.js";
import { ENDORSED_CERTIFICATES_TABLE, NODES_INFO_TABLE, SERVICE_INFO_TABLE } from "../entry/service-tables.js";
import { SINGLE_KEY, signatureWriteSet } from "../entry/signature-record.js";
import { openLedger } from "../files/node-ledger.js";
import { FLAG_CHUNK_ENDS_AFTER, FLAG_CHUNK_ENDS_BEFORE } from "../limits.js";
import type { LedgerEntry } from "../log/ledger.js";
import { MemoryDisk } from "../testing/memory-disk.js";
import type { VerifyOptions } from "./verification.js";
import { verifyLedger } from "./verify-ledger.js";

type Files = Map<string, Uint8Array>;
type Entry = Pick<LedgerEntry, "seqno" | "flags" | "isSignature" | "bytes">;

async function write(entries: readonly Entry[], commit = 0): Promise<Files> {
  const disk = new MemoryDisk();
  const { storage } = await openLedger("dir", { disk });
  storage.append(entries);
  storage.commit(seqno(commit));
  await storage.close();
  return disk.contents();
}

const verify = (files: Files, options: Partial<VerifyOptions> = {}) =>
  verifyLedger(memorySource(files), { suite, secrets, ...options });

/** A committed chunk, and an open one that ends with a signature. */
const entries = fill(createLedger({ chunkBytes: 1_000 }), 3, 2);
entries.push(
  ...((ledger) => {
    for (const entry of entries) ledger.appendReplicated(decode(entry));
    return [sign(ledger)];
  })(createLedger({ chunkBytes: 1_000_000 })),
);
const files = await write(entries, 4);

/** Makes a ledger of these transactions, with a signature after each group. */
async function writeSets(...groups: readonly (readonly WriteSet[])[]): Promise<Files> {
  const ledger = createLedger();
  const made: LedgerEntry[] = [];
  for (const group of groups) {
    for (const writeSet of group) made.push(ledger.append({ view: V2, writeSet }));
    made.push(sign(ledger));
  }
  return write(made);
}

/** Puts entries into one open chunk without checking them. */
const openChunk = (...parts: readonly Uint8Array[]): Files =>
  new Map([["ledger_1", concatBytes(new Uint8Array(8), ...parts)]]);

describe("a valid ledger", () => {
  test("verifies, and the result names the last signature", async () => {
    expect([...files.keys()]).toEqual(["ledger_5", "ledger_1-4.committed"]);
    const expected = {
      ok: true,
      entries: 6,
      signatures: 2,
      lastSigned: { view: 2, seqno: 6 },
      unsigned: 0,
      serviceIdentities: 1,
    };
    expect(await verify(files, { serviceCertificate: servicePem })).toMatchObject({
      ...expected,
      serviceCertificate: servicePem,
    });
    expect(await verifyLedger(memorySource(files), { suite })).toMatchObject(expected);
  });

  test("reports entries after the last signature as unsigned, and accepts an empty directory", async () => {
    const tail = await write([...entries.slice(0, 4), at(entries, 4)]);
    expect(await verify(tail)).toMatchObject({ ok: true, entries: 5, lastSigned: { seqno: 4 }, unsigned: 1 });
    expect(await verify(await write(entries.slice(0, 2)))).toMatchObject({ ok: true, signatures: 0, unsigned: 2 });
    expect(await verify(new Map())).toMatchObject({ ok: true, entries: 0, unsigned: 0 });
  });

  test("skips files that were set aside and files of others", async () => {
    const more = new Map([
      ...files,
      ["ledger_7.ignored", utf8("x")],
      ["ledger_7-9.committed.recovery", utf8("x")],
      ["notes", utf8("x")],
    ]);
    expect(await verify(more)).toMatchObject({ ok: true, entries: 6 });
  });
});

test("names the first bad entry with its file and offset", async () => {
  const bad = (files.get("ledger_5") ?? new Uint8Array()).slice();
  bad[8 + 20] = (bad[8 + 20] ?? 0) ^ 1;
  const result = await verify(new Map([...files, ["ledger_5", bad]]));
  expect(result).toMatchObject({ ok: false, code: "bad-tag", at: { seqno: 5, file: "ledger_5", offset: 8 } });
});

describe("error codes", () => {
  const code = async (given: Files | Promise<Files>, options?: Partial<VerifyOptions>) => {
    const result = await verify(await given, options);
    return result.ok ? "ok" : result.code;
  };
  const bytes = entries.map((entry) => entry.bytes);
  const rename = (...names: [string, string][]) =>
    new Map([...files].map(([name, content]) => [new Map(names).get(name) ?? name, content]));
  const encode = (at: number, writeSet: WriteSet, more: { flags?: number; view?: number } = {}) =>
    encodeEntry(suite, secrets, { view: view(more.view ?? 2), seqno: seqno(at), writeSet, flags: more.flags ?? 0 });

  test("for wrong files in the directory", async () => {
    expect(await code(rename(["ledger_5", "ledger_x"]))).toBe("bad-file-name");
    expect(await code(rename(["ledger_1-4.committed", "ledger_1-5.committed"]))).toBe("bad-file-name");
    expect(await code(rename(["ledger_5", "ledger_5-6.committed"]))).toBe("bad-file-name");
    expect(await code(rename(["ledger_5", "ledger_6"]))).toBe("gap");
    expect(await code(new Map([...files].slice(0, 1)))).toBe("gap");
    expect(
      await code(
        new Map([...openChunk(...bytes.slice(0, 4)), ["ledger_5", files.get("ledger_5") ?? new Uint8Array()]]),
      ),
    ).toBe("gap");
    expect(await code(openChunk(...bytes.slice(0, 4)))).toBe("unfinished");
    expect(await code(openChunk(at(bytes, 0).subarray(0, -1)))).toBe("unfinished");
    expect(await code(openChunk())).toBe("unfinished");
    expect(await code(openChunk(...bytes.slice(0, 5)))).toBe("bad-chunk-end");
    // A crash came between the table and its offset, or within the table.
    const table = files.get("ledger_1-4.committed").slice(-16);
    for (const [rest, expected] of [
      [table, "unfinished"],
      [table.subarray(0, 1), "unfinished"],
      [table.subarray(1), "bad-chunk-end"],
      [concatBytes(table, table), "bad-chunk-end"],
    ])
      expect(await code(openChunk(...bytes.slice(0, 4), rest))).toBe(expected);
    expect(await code(openChunk(at(bytes, 0), encode(2, put("k", "v"), { flags: FLAG_CHUNK_ENDS_BEFORE })))).toBe(
      "bad-chunk-end",
    );
    const good = files.get("ledger_1-4.committed") ?? new Uint8Array();
    const far = good.slice();
    far.fill(0xff, 0, 8);
    expect(await code(new Map([...files, ["ledger_1-4.committed", far]]))).toBe("bad-positions");
    expect(await code(new Map([...files, ["ledger_1-4.committed", concatBytes(good, new Uint8Array(4))]]))).toBe(
      "bad-positions",
    );
    expect(await code(new Map([...files, ["ledger_1-4.committed", good.subarray(0, -4)]]))).toBe("bad-positions");
  });

  test("for a finished chunk without a signature or a flag at its end", async () => {
    const two = bytes.slice(0, 2);
    const unflagged = (() => {
      const ledger = createLedger();
      return fill(ledger, 2, 2).map((entry) => entry.bytes);
    })();
    const finished = (parts: readonly Uint8Array[]) => {
      const positions = new Uint8Array(4 * parts.length);
      const data = new DataView(positions.buffer);
      let end = 8;
      for (const [index, part] of parts.entries()) {
        data.setUint32(4 * index, end, true);
        end += part.length;
      }
      const header = new Uint8Array(8);
      new DataView(header.buffer).setUint32(0, end, true);
      return new Map([["ledger_1", concatBytes(header, ...parts, positions)]]);
    };
    expect(await code(finished(two))).toBe("bad-chunk-end");
    expect(await code(finished(unflagged))).toBe("bad-chunk-end");
    expect(await code(finished(bytes.slice(0, 4)))).toBe("ok");
  });

  test("for entries that do not follow each other", async () => {
    expect(await code(openChunk(at(bytes, 0), at(bytes, 2)))).toBe("bad-seqno");
    expect(await code(openChunk(at(bytes, 0), encode(2, put("k", "v"), { view: 1 })))).toBe("bad-view");
    expect(await code(openChunk(...bytes.slice(0, 2), encode(3, put("other", "entry")), at(bytes, 3)))).toBe(
      "root-mismatch",
    );
    const again = encodeEntry(suite, secrets, {
      view: V2,
      seqno: seqno(4),
      writeSet: decode(at(entries, 3)).writeSet,
      flags: FLAG_CHUNK_ENDS_BEFORE,
    });
    expect(
      await code(new Map([...(await write(entries.slice(0, 3))), ["ledger_4", concatBytes(new Uint8Array(8), again)]])),
    ).toBe("gap");
  });

  test("for a signature entry that ends the chunk before it", async () => {
    const chunk = await write(entries.slice(0, 4));
    const ledger = createLedger();
    for (const entry of entries.slice(0, 4)) ledger.appendReplicated(decode(entry));
    const { signature } = decode(sign(ledger));
    if (signature === undefined) throw new Error("it is a signature");
    const { flags: _, ...older } = signature; // newer entries contain a copy of their flags
    const bad = encode(5, signatureWriteSet(older), { flags: FLAG_CHUNK_ENDS_BEFORE });
    expect(await code(new Map([...chunk, ["ledger_5", concatBytes(new Uint8Array(8), bad)]]))).toBe("bad-chunk-end");
    const good = encode(5, signatureWriteSet(signature));
    expect(await code(new Map([...chunk, ["ledger_5", concatBytes(new Uint8Array(8), good)]]))).toBe("ok");
  });

  const other = createService();
  const otherPem = pemEncode("CERTIFICATE", other.certificate);
  const stranger = createNode(other);
  const nodeRecord = (id: string, text: string): WriteSet => [
    { name: NODES_INFO_TABLE, writes: [[utf8(id), utf8(text)]], removes: [] },
  ];
  const serviceRecord = (text: string, key: Uint8Array = SINGLE_KEY): WriteSet => [
    { name: SERVICE_INFO_TABLE, writes: [[key, utf8(text)]], removes: [] },
  ];
  const status = (text: string, cert = servicePem) => serviceRecord(JSON.stringify({ cert, status: text }));

  test("for signers that are not allowed to sign", async () => {
    expect(await code(writeSets([put("k", "v")]))).toBe("unknown-node");
    expect(await code(writeSets([genesis({ status: "Pending" })]))).toBe("pending-node");
    expect(await code(writeSets([genesis({ status: "Retired" })]))).toBe("ok");
    expect(await code(writeSets([genesis({ cert: otherPem })]))).toBe("not-endorsed");
    expect(await code(writeSets([genesis({ node: stranger })]))).toBe("not-endorsed");
    expect(await code(writeSets([genesis({ node: { ...node, nodeId: stranger.nodeId } })]))).toBe("bad-node-id");
    expect(await code(writeSets([genesis().slice(0, 2)]))).toBe("no-service");
    expect(await code(writeSets([genesis({ node: { ...node, certificatePem: "none" } })]))).toBe("bad-certificate");
    const gone: WriteSet = [{ name: NODES_INFO_TABLE, writes: [], removes: [utf8(node.nodeId)] }];
    expect(await code(writeSets([genesis(), gone]))).toBe("unknown-node");
    const noCertificate: WriteSet = [{ name: ENDORSED_CERTIFICATES_TABLE, writes: [], removes: [utf8(node.nodeId)] }];
    expect(await code(writeSets([genesis(), noCertificate]))).toBe("unknown-node");
  });

  test("for records that cannot be read", async () => {
    for (const text of [
      "",
      "null",
      "{}",
      '{"status":"Open"}',
      '{"status":"Trusted","cert":1}',
      '{"status":"Trusted"',
    ]) {
      expect(await code(writeSets([genesis(), nodeRecord(node.nodeId, text)]))).toBe("bad-table");
    }
    expect(await code(writeSets([genesis(), nodeRecord("node 1", '{"status":"Trusted"}')]))).toBe("bad-table");
    for (const text of ["[]", '{"status":"Open"}', JSON.stringify({ cert: servicePem, status: "toString" })]) {
      expect(await code(writeSets([genesis(), serviceRecord(text)]))).toBe("bad-table");
    }
    expect(await code(writeSets([genesis(), serviceRecord("{}", utf8("key"))]))).toBe("bad-table");
    const removed: WriteSet = [{ name: SERVICE_INFO_TABLE, writes: [], removes: [SINGLE_KEY] }];
    expect(await code(writeSets([genesis(), removed]))).toBe("bad-table");
    const binary: WriteSet = [
      { name: NODES_INFO_TABLE, writes: [[utf8(node.nodeId), Uint8Array.of(0xff)]], removes: [] },
    ];
    expect(await code(writeSets([genesis(), binary]))).toBe("bad-table");
  });

  test("for a wrong status or identity of the service", async () => {
    expect(
      await code(
        writeSets([
          genesis(),
          status("Open"),
          status("Recovering"),
          status("WaitingForRecoveryShares"),
          status("Open"),
        ]),
      ),
    ).toBe("ok");
    expect(await code(writeSets([genesis(), status("Recovering")]))).toBe("bad-service-status");
    expect(await code(writeSets([genesis(), status("Open"), status("WaitingForRecoveryShares")]))).toBe(
      "bad-service-status",
    );
    expect(await code(files, { serviceCertificate: otherPem })).toBe("other-service");
    // After a new identity alone, the old nodes must not sign any more.
    expect(await code(writeSets([genesis(), status("Open"), status("Recovering", otherPem)]))).toBe("not-endorsed");
  });

  test("accepts a recovery with a new identity and its first node", async () => {
    const ledger = createLedger();
    const made = [ledger.append({ view: V2, writeSet: genesis({ serviceStatus: "Open" }) }), sign(ledger)];
    const recovered = genesis({ node: stranger, cert: otherPem, serviceStatus: "Recovering" });
    made.push(
      ledger.append({ view: view(4), writeSet: recovered, flags: FLAG_CHUNK_ENDS_BEFORE }),
      sign(ledger, stranger, view(4)),
    );
    const recoveredFiles = await write(made);
    expect([...recoveredFiles.keys()]).toEqual(["ledger_1", "ledger_3"]);
    expect(await verify(recoveredFiles, { serviceCertificate: otherPem })).toMatchObject({
      ok: true,
      serviceIdentities: 2,
    });
    expect(await code(recoveredFiles, { serviceCertificate: servicePem })).toBe("other-service");
  });

  test("accepts a renewed service certificate with the same key", async () => {
    const times = { notBefore: new Date("2026-01-01T00:00:00Z"), notAfter: new Date("2036-01-01T00:00:00Z") };
    const renewed = createServiceIdentity(
      { ...suite, generateKeyPair: () => service.keyPair },
      { name: "test service", ...times },
    );
    const pem = pemEncode("CERTIFICATE", renewed.certificate);
    expect(pem).not.toBe(servicePem);
    const result = await verify(await writeSets([genesis()], [status("Open", pem), put("k", "v")]), {
      serviceCertificate: servicePem,
    });
    expect(result).toMatchObject({ ok: true, serviceIdentities: 1, serviceCertificate: pem });
  });

  test("throws if the source cannot be read", async () => {
    const broken = {
      files: async () => [{ name: "ledger_1", size: 100, read: () => Promise.reject(new Error("EIO")) }],
    };
    await expect(verifyLedger(broken, { suite })).rejects.toThrow("EIO");
    const shrinking = { files: async () => [{ name: "ledger_1", size: 100, read: async () => new Uint8Array() }] };
    expect(await verifyLedger(shrinking, { suite })).toMatchObject({ ok: false, code: "truncated" });
  });
});

test("the finished chunk of these tests ends with a flag", () => {
  expect(entries.map(({ flags }) => flags)).toEqual([0, 0, 0, FLAG_CHUNK_ENDS_AFTER, 0, 0]);
});
