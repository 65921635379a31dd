/**
 * Measures how long it takes to read a ledger directory with every check, as `ledger verify` and a
 * restarting node do. The peer reads the same files and computes SHA-256 of each entry. Both take
 * turns on files in the cache of the operating system.
 */
import { generateKeyPairSync, hash, sign, verify as verifySignature } from "node:crypto";
import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { LedgerSecrets, verifyLedger } from "@sealane/ledger";
import { parseEntryHeader } from "@sealane/ledger/append";
import { ledgerDirectory, openLedger } from "@sealane/ledger/files";
import { Replay } from "@sealane/node/core";
import { parseNodeId, view } from "@sealane/wire";
import { collectGarbage } from "../measure/collect.js";
import { startCpu } from "../measure/cpu.js";
import { type Measure, type Section, type Verdict, verdict } from "../measure/report.js";
import { Rounds } from "../measure/rounds.js";
import { spreadOf } from "../measure/statistics.js";
import { ENTRY_BYTES, sizeName } from "./entries.js";
import { ENTRIES_PER_SIGNATURE, type MadeLedger, makeLedger } from "./made-ledger.js";

export interface VerifyEffort {
  readonly rounds: number;
  /** The size of the values in each ledger, for at most `entriesMax` entries. */
  readonly bytes: number;
  readonly entriesMax: number;
}

/** Each file starts with the offset of its table of positions. */
const CHUNK_HEADER_BYTES = 8;

const NAMES = ["verify", "verify with secrets", "restart", "read and hash", "its crypto calls"] as const;
type Name = (typeof NAMES)[number];

export async function benchVerify({ rounds, bytes, entriesMax }: VerifyEffort): Promise<Section> {
  const dir = await mkdtemp(join(tmpdir(), "sealane-bench-"));
  const measures: Measure[] = [];
  const verdicts: Verdict[] = [];
  try {
    for (const size of ENTRY_BYTES) {
      const count = Math.min(entriesMax, Math.ceil(bytes / size));
      const ledger = await makeLedger(join(dir, sizeName(size)), size, count);
      const result = await Rounds.run(NAMES, rounds, (name) => cpuOf(() => WORK[name](ledger)));
      const what = `${sizeName(size)} a record`;
      for (const contestant of NAMES) {
        const values = result.values(contestant);
        const rate = spreadOf(values.map((us) => ledger.bytes / us));
        measures.push({ what, contestant, unit: "MB/CPU-s", value: rate });
        const each = spreadOf(values.map((us) => us / ledger.lastSeqno));
        measures.push({ what, contestant, unit: "CPU us/entry", value: each });
      }
      for (const name of NAMES.slice(0, 2)) {
        verdicts.push(verdict(`${name}, ${what}`, "read and hash", result.ratio(name, "read and hash")));
      }
      const bare = result.ratio("verify", "its crypto calls");
      verdicts.push(verdict(`verify, ${what}`, "its crypto calls", bare));
    }
  } finally {
    await rm(dir, { recursive: true, force: true });
  }
  return {
    title: "Reading a ledger back",
    measures,
    verdicts,
    remarks: [`Two P-384 signatures to check every ${ENTRIES_PER_SIGNATURE.toLocaleString("en")} entries.`],
  };
}

async function cpuOf(work: () => Promise<void>): Promise<number> {
  collectGarbage();
  const spent = startCpu();
  await work();
  return spent();
}

const WORK: Readonly<Record<Name, (ledger: MadeLedger) => Promise<void>>> = {
  verify: (ledger) => verify(ledger, false),
  "verify with secrets": (ledger) => verify(ledger, true),
  restart,
  "read and hash": readAndHash,
  "its crypto calls": cryptoCalls,
};

async function verify({ directory, secrets, lastSeqno }: MadeLedger, withSecrets: boolean): Promise<void> {
  const options = { suite, ...(withSecrets ? { secrets: new LedgerSecrets(secrets) } : {}) };
  const result = await verifyLedger(ledgerDirectory(directory), options);
  if (!result.ok || result.entries !== lastSeqno) throw new Error("a good ledger verifies");
}

/** Reads the ledger as a restarting node does. */
async function restart({ directory, secrets, lastSeqno }: MadeLedger): Promise<void> {
  const hardState = { view: view(0), votedFor: undefined, commitSeqno: lastSeqno };
  const replay = new Replay({ suite, id: parseNodeId("00".repeat(32)), ledgerSecrets: secrets }, hardState);
  const { storage, entries } = await openLedger(directory, { durable: lastSeqno });
  for await (const entry of entries) replay.handleEntry(entry);
  await storage.close();
}

async function readAndHash({ directory }: MadeLedger): Promise<void> {
  await eachEntry(directory, (entry) => hash("sha256", entry, "buffer"));
}

/**
 * Makes the crypto calls for entries, leaves, tree nodes and signatures, each in the shortest form
 * that `node:crypto` has, on inputs of the same lengths.
 */
async function cryptoCalls({ directory }: MadeLedger): Promise<void> {
  const [leaf, node] = [new Uint8Array(96), new Uint8Array(64)];
  let entries = 0;
  await eachEntry(directory, (entry) => {
    for (const hashed of [entry, leaf, node]) hash("sha256", hashed, "binary");
    if (++entries % ENTRIES_PER_SIGNATURE > 0) return;
    for (const [digest, signature] of SIGNATURES) {
      if (!verifySignature(digest, node, { key: SIGNER.publicKey, ...RAW }, signature)) throw new Error("it verifies");
    }
  });
}

const SIGNER = generateKeyPairSync("ec", { namedCurve: "P-384" });
const RAW = { dsaEncoding: "ieee-p1363" } as const;
/** A signature entry holds these two kinds of signature. */
const SIGNATURES = ["sha256", "sha384"].map(
  (digest) => [digest, sign(digest, new Uint8Array(64), { key: SIGNER.privateKey, ...RAW })] as const,
);

async function eachEntry(directory: string, work: (entry: Uint8Array) => void): Promise<void> {
  for (const name of (await readdir(directory)).toSorted()) {
    const bytes = await readFile(join(directory, name)); // of 5 MiB
    const table = Number(bytes.readBigUInt64LE(0));
    const end = table === 0 ? bytes.length : table;
    for (let offset = CHUNK_HEADER_BYTES; offset < end;) {
      const { bytes: length } = parseEntryHeader(bytes, offset);
      work(bytes.subarray(offset, offset + length));
      offset += length;
    }
  }
}
