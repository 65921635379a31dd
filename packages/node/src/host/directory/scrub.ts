/**
 * Checks in the background what a start from a checkpoint has not read: the newest snapshot, and
 * the entries from there to the checkpoint. The page file would otherwise hide damage in them until
 * the day on which it has to be built again. Last come the older entries, which proofs and late
 * nodes need. After a start from a snapshot, only those are left to check.
 *
 * A node that finds damage says so and continues, because its state may be the last good copy.
 * If it is alone, it also takes a snapshot of that state.
 */
import { join } from "node:path";
import type { CryptoSuite } from "@sealane/crypto";
import type { Store } from "@sealane/kv";
import { LedgerError, type LedgerFile } from "@sealane/ledger";
import type { Leaf } from "@sealane/ledger/backup";
import { type FileLedger, SnapshotDirectory } from "@sealane/ledger/files";
import { EarlierChunk } from "@sealane/ledger/internal";
import type { SnapshotName } from "@sealane/ledger/snapshot";
import { errorCode, seqno } from "@sealane/wire";
import type { Clock } from "../shared/clock.js";
import { type ReadingKeys, snapshotKeysOf } from "../shared/keyring.js";
import type { DataDir } from "./data-dir.js";
import { lacksDescriptors, type Paced, pacer } from "./pace.js";
import { PAGES_FILE } from "./page-storage.js";

/** The check of this many bytes takes some milliseconds at most. */
const READ_BYTES = 128 * 1024;
/** Indexes are checked for this long at a time, because an entry may have any size. */
const INDEX_STEP_MS = 2;

/** It completes the sentence "This node cannot …". */
export const VERIFY_OLDER = "verify its older entries";

/** What a start has skipped. */
export interface Unread {
  /** Undefined if the state rests on the ledger from its first entry. */
  readonly snapshot: SnapshotName | undefined;
  /** The signature entry at which it began. It vouches for all entries before it. */
  readonly last: Leaf;
  /** False if the start has built the state, and so has skipped only the older entries. */
  readonly hasState: boolean;
}

export interface Scrubbed {
  readonly suite: CryptoSuite;
  readonly dataDir: Pick<DataDir, "snapshotsPath" | "disk" | "environment">;
  readonly keyring: ReadingKeys;
  readonly ledger: FileLedger;
}

export interface ScrubFailure {
  /** It completes the sentence "This node cannot …". */
  readonly what: string;
  /** It names the damaged file, unless the process only lacks file descriptors. */
  readonly cause: unknown;
  /** Whether the node needs that file to build its state again. */
  readonly isOfState: boolean;
}

/**
 * Yields at most one failure for the snapshot and one for all entries. It ends after an abort.
 * @param random - Returns a number from 0 to 1. It chooses what is checked first, so that processes
 * which never run for long still cover all entries between them.
 */
export async function* scrub(
  files: Scrubbed,
  { snapshot, last, hasState }: Unread,
  random: () => number,
  signal: AbortSignal,
): AsyncGenerator<ScrubFailure, void, undefined> {
  const paced = pacer(signal, files.dataDir.environment.clock);
  const first = (snapshot?.seqno ?? 0) + 1;
  /** The earliest signature that is known to be right. */
  let earliest: Leaf | undefined;
  async function checkRange(from: number, to: Leaf): Promise<Leaf | undefined> {
    if (from > to.seqno) return to;
    const middle = await checkEntries(files, from + Math.floor(random() * (to.seqno - from)), to, paced);
    return middle && checkEntries(files, from, middle, paced);
  }
  const checks = Object.entries({
    async snapshot(): Promise<void> {
      if (snapshot !== undefined && hasState) await checkSnapshot(files, snapshot, paced);
    },
    async entries(): Promise<void> {
      earliest = await checkRange(first, last);
    },
  });
  for (const [name, check] of random() < 0.5 ? checks : checks.reverse()) {
    try {
      await check();
    } catch (cause) {
      if (signal.aborted) return;
      yield { what: `verify the ${name} from which it would build ${PAGES_FILE} again`, cause, isOfState: true };
    }
  }
  try {
    const { firstSeqno } = files.ledger;
    if (earliest !== undefined && firstSeqno < first) await checkRange(firstSeqno, earliest);
  } catch (cause) {
    if (!signal.aborted) yield { what: VERIFY_OLDER, cause, isOfState: false };
  }
}

/**
 * A start takes only samples of an index that has a version. This checks the rest.
 * @returns a map whose indexes have changed behind their version.
 * @throws LostPageError, or any error after an abort.
 */
export async function scrubIndexes(store: Store, signal: AbortSignal, clock: Clock): Promise<string | undefined> {
  const paced = pacer(signal, clock);
  for (const steps = store.paged?.findStaleIndex(store.read("latest")); ; ) {
    await paced(async () => {});
    signal.throwIfAborted(); // Another core may have the page file by now.
    const endMs = clock.fineMs() + INDEX_STEP_MS;
    do {
      const step = steps?.next();
      if (step?.done !== false) return step?.value;
    } while (clock.fineMs() < endMs);
  }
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
  let lastSignature = first;
  const probe = (bytesMax: number) => ledger.probe(seqno(next), seqno(last.seqno), bytesMax);
  try {
    while (next <= last.seqno) {
      // A read can span several files. Single entries show which of them has failed.
      for (const bytes of await paced(() => probe(READ_BYTES).catch(() => probe(1)))) {
        const entry = chain.add(bytes);
        if (entry.signature !== undefined) {
          signature ??= { seqno: next, hash: entry.leaf };
          lastSignature = next;
        }
        next += 1;
      }
    }
    chain.end();
    return signature;
  } catch (error) {
    if (next < ledger.firstSeqno) return undefined;
    // A signature lists the one before it, which may end another file. Either can be the bad one.
    const suspects = [...(errorCode(error) === "bad-tree" ? [lastSignature] : []), Math.min(next, last.seqno)];
    const paths = new Set(suspects.map((at) => ledger.filesAfter(at - 1)[0]?.path ?? "its ledger"));
    throw damaged([...paths].join(" or "), error);
  }
}

async function checkSnapshot({ suite, dataDir, keyring }: Scrubbed, name: SnapshotName, paced: Paced): Promise<void> {
  const directory = SnapshotDirectory.inspect(dataDir.snapshotsPath, dataDir.disk);
  try {
    const file = await paced(() => directory.file(name.name));
    const { takeNothing, verifySnapshotFile } = await import("./verifiers.js");
    const read: LedgerFile["read"] = (...range) => paced(() => file.read(...range));
    await verifySnapshotFile(name, { size: file.size, read }, { suite, ...snapshotKeysOf(keyring), take: takeNothing });
  } catch (error) {
    // The node removes it when it has newer ones.
    const others = (await directory.list()).filter(({ committed }) => committed);
    if (others.length > 0 && others.every(({ seqno: at }) => at > name.seqno)) return;
    throw damaged(join(dataDir.snapshotsPath, name.name), error);
  }
}

function damaged(path: string, error: unknown): unknown {
  if (!(error instanceof LedgerError) || lacksDescriptors(error)) return error;
  if (error.code === "storage-failed") return new LedgerError(error.code, `${path} cannot be read: ${error.message}`);
  // The node still appends to its last chunk, so a copy of that lacks confirmed writes.
  const advice = `Copy the whole folder, with ${PAGES_FILE}, before you repair it from a backup. Never put a shorter file in its place`;
  return new LedgerError("corrupt", `${path} is damaged. ${advice}. The check says: ${error.message}`);
}
