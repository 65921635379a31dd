/** `sealane ledger verify` on well signed ledgers that a dishonest primary could write. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { allowancesOf, policyOf, type Quote, remedyRow, tableRow, virtualQuote } from "@sealane/attestation";
import { createServiceIdentity, endorse, pemEncode, spkiHash } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { decodeEntry, LedgerSecrets, receiptOf } from "@sealane/ledger";
import {
  addStamp,
  ENDORSED_CERTIFICATES_TABLE,
  Ledger,
  type LedgerEntry,
  NODES_INFO_TABLE,
  SERVICE_INFO_TABLE,
  SINGLE_KEY,
} from "@sealane/ledger/append";
import { openLedger, SnapshotDirectory } from "@sealane/ledger/files";
import { encodeSnapshot, type SnapshotEntry, snapshotEvidence } from "@sealane/ledger/snapshot";
import { hex, parseNodeId, type Seqno, seqno, utf8, view, type WriteSet } from "@sealane/wire";
import { expect, onTestFinished, test } from "vitest";
import { command, ONE_LINE } from "./fake-io.js";
import { amd, commandOnMadeUpAmd } from "./made-up-amd.js";

const V2 = view(2);
const TIMES = { notBefore: new Date("2025-01-01"), notAfter: new Date("2099-01-01") };
const identity = createServiceIdentity(suite, { name: "service", ...TIMES });
const keyPair = suite.generateKeyPair("P-256");
const FIRST = parseNodeId(spkiHash(suite, keyPair.publicKey.spki));
const JOINER = "12".repeat(32);
const certificatePem = pemEncode(
  "CERTIFICATE",
  endorse(suite, identity, { publicKey: keyPair.publicKey, name: "node", hosts: [], ...TIMES }),
);
const SECRET = new Uint8Array(32).fill(7);
const secrets = new LedgerSecrets([{ from: seqno(1), key: SECRET }]);
const old = amd.machine();
const next = amd.machine({ measurement: "cc".repeat(48) });

/** A row without a value is removed. */
interface Row {
  readonly table: string;
  readonly key: Uint8Array;
  readonly value?: Uint8Array | undefined;
}

const json = (value: unknown) => utf8(JSON.stringify(value));
const mode = (format: string): Row => ({
  table: "public:sealane.attestation",
  key: utf8("mode"),
  value: json({ format, returns: true }),
});
const record = (id: string, quote: unknown, status = "Trusted"): Row => ({
  table: NODES_INFO_TABLE,
  key: utf8(id),
  value: json({ status, quote_info: quote }),
});
const removed = (row: Row): Row => ({ ...row, value: undefined });
const allow = (byte: string) => tableRow("AMD_SEV_SNP_v1", { kind: "measurement", value: byte.repeat(48) });

function founding(quote: Quote | undefined): Row[] {
  const policy = quote && policyOf(amd.verifyQuote(quote, 0));
  return [
    { table: ENDORSED_CERTIFICATES_TABLE, key: utf8(FIRST), value: utf8(certificatePem) },
    {
      table: SERVICE_INFO_TABLE,
      key: SINGLE_KEY,
      value: json({ cert: pemEncode("CERTIFICATE", identity.certificate), status: "Opening" }),
    },
    record(FIRST, quote),
    ...(policy ? [mode(policy.format), ...allowancesOf(policy).map((each) => tableRow(policy.format, each))] : []),
  ];
}
const FOUNDED = founding(old.quote(FIRST));

function writeSetOf(rows: readonly Row[]): WriteSet {
  return [...new Set(rows.map(({ table }) => table))].sort().map((name) => {
    const own = rows.filter(({ table }) => table === name).sort((a, b) => Buffer.compare(a.key, b.key));
    return {
      name,
      writes: own.flatMap(({ key, value }) => (value ? [[key, value] as const] : [])),
      removes: own.flatMap(({ key, value }) => (value ? [] : [key])),
    };
  });
}

/** Writes each list of rows as one entry, and returns the directory. */
async function forge(steps: readonly (readonly Row[] | "snapshot")[], nowMs = Date.UTC(2027, 0, 1)): Promise<string> {
  const dir = await mkdtemp(join(tmpdir(), "sealane-quotes-"));
  onTestFinished(() => rm(dir, { recursive: true }));
  const ledger = new Ledger({ suite, secrets });
  const entries: LedgerEntry[] = [];
  const maps = new Map<string, { changedAt: Seqno; rows: Map<string, SnapshotEntry> }>();
  const rowOf = (map: string, key: Uint8Array) => maps.get(map)?.rows.get(hex(key));
  const state = {
    get: (map: string, key: Uint8Array) => rowOf(map, key)?.value,
    versionOf: (map: string, key: Uint8Array) => rowOf(map, key) && { seqno: rowOf(map, key)?.writtenAt ?? 0 },
    size: (map: string) => maps.get(map)?.rows.size ?? 0,
    changedAt: (map: string) => maps.get(map)?.changedAt ?? 0,
  };
  const keep = (written: LedgerEntry) => {
    entries.push(written);
    const entry = decodeEntry(suite, secrets, written.bytes);
    for (const { name, writes, removes } of entry.writeSet) {
      const rows = maps.get(name)?.rows ?? new Map<string, SnapshotEntry>();
      for (const [key, value] of writes) rows.set(hex(key), { key, value, writtenAt: entry.seqno });
      for (const key of removes) rows.delete(hex(key));
      maps.set(name, { changedAt: entry.seqno, rows });
    }
    return entry;
  };
  const append = (writeSet: WriteSet, claimsDigest?: Uint8Array) => {
    const stamped = addStamp(suite, secrets, state, { view: V2, seqno: seqno(ledger.lastSeqno + 1), writeSet }, nowMs);
    return keep(ledger.append({ view: V2, ...stamped, claimsDigest }));
  };
  const sign = () =>
    keep(ledger.appendSignature({ view: V2, nodeId: FIRST, keyPair, certificatePem, endsChunk: true }));

  for (const step of steps) {
    if (step !== "snapshot") {
      append(writeSetOf(step));
      continue;
    }
    const at = sign().seqno;
    const all = [...maps].map(([name, { changedAt, rows }]) => ({ name, changedAt, entries: [...rows.values()] }));
    const snapshot = encodeSnapshot(suite, secrets, {
      seqno: at,
      leaf: ledger.leaf(at),
      viewHistory: ledger.viewHistory(at),
      maps: all,
    });
    const evidence = snapshotEvidence(snapshot);
    const written = append(evidence.writeSet, evidence.claimsDigest);
    const file = await (await SnapshotDirectory.open(join(dir, "snapshots"))).create(at);
    await file.append(snapshot.bytes);
    await file.append(json(receiptOf(written, sign(), { suite, secrets }).json));
    await file.keep(written.seqno);
  }
  sign();
  const { storage } = await openLedger(join(dir, "ledger"));
  storage.append(entries);
  storage.commit(ledger.lastSeqno);
  await storage.close();
  await writeFile(join(dir, "secrets.json"), json([{ from_seqno: 1, key: hex(SECRET) }]));
  return dir;
}

const verify = (dir: string, ...flags: string[]) => commandOnMadeUpAmd(["ledger", "verify", dir, ...flags]);
const withSecrets = (dir: string) => ["--secrets", join(dir, "secrets.json")];

test("an upgrade verifies, although the first node's measurement is withdrawn later", async () => {
  const joiner = next.quote(JOINER);
  const dir = await forge([
    FOUNDED,
    [allow("cc")],
    [record(JOINER, joiner, "Pending")],
    [record(JOINER, joiner), removed(allow("aa"))],
    [record(FIRST, undefined, "Retired")],
  ]);
  const checked = "quotes checked: 2 of AMD SEV-SNP, each for its node's key and allowed when it joined";
  expect((await verify(dir, ...withSecrets(dir))).out.slice(3)).toEqual([checked]);
  expect((await verify(dir)).out.slice(3)).toEqual([
    checked,
    expect.stringContaining("dates of AMD's certificates were not checked"),
  ]);
  expect(JSON.parse((await verify(dir, "--json")).out.join(""))).toMatchObject({
    ok: true,
    quotes: { checked: 2, undated: 2 },
  });
  expect(await command(["ledger", "verify", dir])).toMatchObject({
    code: 1,
    err: expect.stringContaining("unknown-root"),
  });
});

test.each<[string, () => Row[][]]>([
  ["measurement-not-allowed", () => [[record(JOINER, next.quote(JOINER))]]],
  ["measurement-not-allowed", () => [[removed(allow("aa"))], [record(JOINER, old.quote(JOINER))]]],
  ["tcb-too-low", () => [[record(JOINER, amd.machine({ tcb: "5417000000000009" }).quote(JOINER))]]],
  [
    "remedy-missing",
    () => [
      [remedyRow("AMD_SEV_SNP_v1", "alias-check")],
      [record(JOINER, amd.machine({ isAliasChecked: false }).quote(JOINER))],
    ],
  ],
  ["wrong-key", () => [[record(JOINER, old.quote(FIRST))]]],
  ["debugging", () => [[record(JOINER, amd.machine({ debugging: true }).quote(JOINER))]]],
  ["wrong-format", () => [[record(JOINER, virtualQuote(JOINER, "bb".repeat(32)))]]],
  ["uvm-endorsements", () => [[record(JOINER, { ...old.quote(JOINER), uvm_endorsements: "AAAA" })]]],
  ["has no quote", () => [[record(JOINER, undefined)]]],
  ["has no quote", () => [[record(JOINER, undefined, "Retired")]]],
  ["has no quote", () => [[record(FIRST, undefined)]]],
  ["was replaced", () => [[allow("cc")], [record(FIRST, next.quote(FIRST))]]],
  ["only the first entry", () => [[mode("Insecure_Virtual")]]],
  ["only the first entry", () => [[removed(mode(""))]]],
])("forged ledger %# is refused at its last entry: %s", async (part, later) => {
  const steps = [FOUNDED, ...later()];
  const ended = await verify(await forge(steps));
  expect(ended).toMatchObject({ code: 1, out: [], err: expect.stringMatching(ONE_LINE) });
  expect(ended.err).toContain(`entry ${steps.length} (`);
  expect(ended.err).toContain(part);
});

test("with the secrets, a certificate must be valid at the time of the entry", async () => {
  const dir = await forge([FOUNDED], Date.UTC(2101, 0, 1));
  expect((await verify(dir, ...withSecrets(dir))).err).toContain("expired");
});

test("virtual quotes are said to prove nothing, and Milan gets its warning", async () => {
  const virtual = await verify(await forge([founding(virtualQuote(FIRST, "bb".repeat(32)))]));
  expect(virtual.out.slice(3)).toEqual(["quotes checked: 1 virtual, which prove nothing: anyone can write one"]);
  const milan = await verify(await forge([founding(amd.machine({ product: "Milan" }).quote(FIRST))]));
  expect(milan.out.at(-1)).toContain("forge reports of Milan");
});

test("a ledger that is not attested gets no word about quotes, and cannot become attested", async () => {
  const dir = await forge([founding(undefined), [record(JOINER, "anything")]]);
  expect((await verify(dir)).out).toHaveLength(3);
  expect(JSON.parse((await verify(dir, "--json")).out.join(""))).not.toHaveProperty("quotes");
  expect((await verify(await forge([founding(undefined), [mode("AMD_SEV_SNP_v1")]]))).err).toContain(
    "only the first entry",
  );
});

test.each([
  [old, { code: 0, out: expect.arrayContaining(["quotes not checked: 1 of nodes that joined in archived entries"]) }],
  [next, { code: 1, err: expect.stringContaining("measurement-not-allowed") }],
])("after archiving, the snapshot's policy judges joiner %#", async (machine, expected) => {
  const dir = await forge([
    FOUNDED,
    "snapshot",
    [record(FIRST, old.quote(FIRST)), record(JOINER, machine.quote(JOINER))],
  ]);
  expect(await command(["ledger", "archive", dir, join(dir, "archive")])).toMatchObject({ code: 0 });
  expect(await verify(dir, "--starts-at", "1000")).toMatchObject(expected);
});
