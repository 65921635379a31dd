/**
 * Reads a node's ledger directory for the web page, even while the node writes to it. Entries are
 * decrypted here, so the ledger secrets never leave this process.
 */
import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { nativeSuite } from "@sealane/crypto/native";
import {
  buildReceipt,
  decodeEntry,
  entriesFrom,
  LedgerError,
  LedgerSecrets,
  type PlacedEntry,
  shownMaps,
} from "@sealane/ledger";
import { ledgerDirectory } from "@sealane/ledger/files";
import { base64, type Seqno } from "@sealane/wire";
import { readSecrets } from "../cluster/secrets.js";
import { DemoError } from "../errors.js";
import type { LedgerPageView, OpenedEntryView, ReceiptView } from "./feed.js";

/** An answer larger than this gets no more entries. */
const PAGE_BYTES_MAX = 1024 * 1024;

/** @param count - At most `PAGE_ENTRIES_MAX`. */
export async function ledgerPage(dataDir: string, from: number, count: number): Promise<LedgerPageView> {
  return explained(async () => {
    const entries: LedgerPageView["entries"][number][] = [];
    let pageBytes = 0;
    for await (const { seqno, file, offset, bytes } of entriesFrom(source(dataDir), from)) {
      if (seqno >= from + count || pageBytes > PAGE_BYTES_MAX) break;
      entries.push({ seqno, file, offset, bytes: base64(bytes) });
      pageBytes += bytes.length;
    }
    return { entries };
  });
}

/** @throws {DemoError} when there is no such entry, or when it cannot be decrypted. */
export async function openedEntry(dataDir: string, at: Seqno): Promise<OpenedEntryView> {
  const { bytes } = await entryAt(dataDir, at);
  const { privateMaps = [] } = await explained(async () => decodeEntry(nativeSuite, await secretsOf(dataDir), bytes));
  return { maps: shownMaps(privateMaps) };
}

/**
 * @param committed - The last seqno that the node has committed.
 * @throws {DemoError} when there is no receipt yet.
 */
export async function receiptFor(dataDir: string, at: Seqno, committed: Seqno): Promise<ReceiptView> {
  const { bytes } = await entryAt(dataDir, at);
  const [secrets, serviceCertificate] = await Promise.all([
    secretsOf(dataDir),
    readFile(join(dataDir, "service.pem"), "utf8"),
  ]);
  return explained(async () => {
    const txId = decodeEntry(nativeSuite, undefined, bytes);
    const { json } = await buildReceipt(source(dataDir), txId, { suite: nativeSuite, secrets, committed });
    return { receipt: JSON.stringify(json), serviceCertificate };
  });
}

function source(dataDir: string) {
  return ledgerDirectory(join(dataDir, "ledger"));
}

async function secretsOf(dataDir: string): Promise<LedgerSecrets> {
  return new LedgerSecrets(await readSecrets(dataDir));
}

async function entryAt(dataDir: string, at: Seqno): Promise<PlacedEntry> {
  const found = await explained(async () => {
    for await (const entry of entriesFrom(source(dataDir), at)) return entry;
    return undefined;
  });
  if (found?.seqno !== at) throw new DemoError(`This node's ledger has no entry ${at}.`);
  return found;
}

async function explained<T>(work: () => Promise<T>): Promise<T> {
  try {
    return await work();
  } catch (cause) {
    if (!(cause instanceof LedgerError)) throw cause;
    throw new DemoError(cause.message, { cause });
  }
}
