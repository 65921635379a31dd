/**
 * Checks in the background what a start from a checkpoint has not read: the newest snapshot, and
 * the entries from there to the checkpoint. The page file would otherwise hide damage in them until
 * the day on which it has to be built again.
 *
 * A node that finds damage says so and continues, because its state may be the last good copy.
 */
import { performance } from "node:perf_hooks";
import { setTimeout as delay } from "node:timers/promises";
import { type CryptoSuite, pemEncode } from "@sealane/crypto";
import { LedgerError, type LedgerFile, LedgerSecrets } from "@sealane/ledger";
import type { Leaf } from "@sealane/ledger/backup";
import { type FileLedger, SnapshotDirectory } from "@sealane/ledger/files";
import { EarlierChunk } from "@sealane/ledger/internal";
import type { SnapshotName } from "@sealane/ledger/snapshot";
import { errorMessage, seqno } from "@sealane/wire";
import type { ReadingKeys } from "../shared/keyring.js";
import type { DataDir } from "./data-dir.js";

/** A node that starts has more urgent work, and a short program has ended by then. */
const FIRST_PAUSE_MS = 1_000;
/** Each pause is this many times as long as the work before it. */
const PAUSE_FACTOR = 30;
/** The check of this many bytes takes some milliseconds at most. */
const READ_BYTES = 128 * 1024;

/** What a start has skipped. */
export interface Unread {
  /** Undefined if the state rests on the ledger from its first entry. */
  readonly snapshot: SnapshotName | undefined;
  /** The signature entry of the checkpoint. It vouches for all entries before it. */
  readonly last: Leaf;
}

export interface Scrubbed {
  readonly suite: CryptoSuite;
  readonly dataDir: Pick<DataDir, "snapshotsPath" | "disk">;
  readonly keyring: ReadingKeys;
  readonly ledger: FileLedger;
}

/** Runs a read, after a pause for the work since the last one. */
type Paced = <T>(read: () => Promise<T>) => Promise<T>;

/**
 * It keeps no process alive.
 * @param random - Returns a number from 0 to 1. It chooses what is checked first, so that processes
 * which never run for long still cover all entries between them.
 * @throws an error that names the damaged file, or any error after an abort.
 */
export async function scrub(
  files: Scrubbed,
  { snapshot, last }: Unread,
  random: () => number,
  signal: AbortSignal,
): Promise<void> {
  let resumedMs: number | undefined;
  const paced: Paced = async (read) => {
    const pauseMs = resumedMs === undefined ? FIRST_PAUSE_MS : PAUSE_FACTOR * (performance.now() - resumedMs);
    await delay(Math.min(pauseMs, FIRST_PAUSE_MS), undefined, { signal, ref: false });
    const result = await read();
    resumedMs = performance.now();
    return result;
  };
  const isSnapshotFirst = random() < 0.5;
  if (snapshot !== undefined && isSnapshotFirst) await checkSnapshot(files, snapshot, paced);
  const first = (snapshot?.seqno ?? 0) + 1;
  if (first <= last.seqno) {
    const middle = await checkEntries(files, first + Math.floor(random() * (last.seqno - first)), last, paced);
    if (middle !== undefined) await checkEntries(files, first, middle, paced);
  }
  if (snapshot !== undefined && !isSnapshotFirst) await checkSnapshot(files, snapshot, paced);
}

/** @returns the first signature among them, or undefined if they were archived meanwhile. */
async function checkEntries(
  { suite, ledger }: Scrubbed,
  first: number,
  last: Leaf,
  paced: Paced,
): Promise<Leaf | undefined> {
  const chain = new EarlierChunk(suite, first, last);
  let signature: Leaf | undefined;
  let next = first;
  try {
    while (next <= last.seqno) {
      for (const bytes of await paced(() => ledger.read(seqno(next), seqno(last.seqno), READ_BYTES))) {
        const entry = chain.add(bytes);
        if (entry.signature !== undefined) signature ??= { seqno: next, hash: entry.leaf };
        next += 1;
      }
    }
    chain.end();
    return signature;
  } catch (error) {
    if (next < ledger.firstSeqno) return undefined;
    throw damaged(ledger.filesAfter(Math.min(next, last.seqno) - 1)[0]?.path ?? "its ledger", error);
  }
}

async function checkSnapshot({ suite, dataDir, keyring }: Scrubbed, name: SnapshotName, paced: Paced): Promise<void> {
  const directory = SnapshotDirectory.inspect(dataDir.snapshotsPath, dataDir.disk);
  const services = [keyring.service.certificate, ...(keyring.formerServices ?? [])];
  try {
    const file = await paced(() => directory.file(name.name));
    const { takeNothing, verifySnapshotFile } = await import("./verifiers.js");
    const read: LedgerFile["read"] = (...range) => paced(() => file.read(...range));
    await verifySnapshotFile(
      name,
      { size: file.size, read },
      {
        suite,
        secrets: new LedgerSecrets(keyring.ledgerSecrets),
        serviceCertificates: services.map((der) => pemEncode("CERTIFICATE", der)),
        take: takeNothing,
      },
    );
  } catch (error) {
    // A newer snapshot may have replaced it.
    if ((await directory.list()).some(({ committed, seqno: at }) => committed && at > name.seqno)) return;
    throw damaged(`${dataDir.snapshotsPath}/${name.name}`, error);
  }
}

function damaged(path: string, error: unknown): unknown {
  if (!(error instanceof LedgerError) || error.code === "storage-failed") return error;
  const advice = "Keep pages.cache, and put the damaged file back from a backup or another node";
  return new LedgerError("corrupt", `${path} is damaged (${errorMessage(error)}). ${advice}`);
}
