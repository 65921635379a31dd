/**
 * Copies a folder's log into its ledger, and back after a restore (docs/spec/witnesses.md §12).
 * The ledger keeps the log's key, a checkpoint with its witnesses' signatures, and every time
 * stamp. The tiles follow from the entries.
 */
import { existsSync } from "node:fs";
import { mkdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { nativeSuite } from "@sealane/crypto/native";
import { directoryStore, ledgerWithArchives, unlessMissing } from "@sealane/ledger/files";
import { rebuildTiles } from "@sealane/ledger/internal";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import { holdDirectory } from "@sealane/node/lock";
import {
  type Logged,
  loggedTimestamps,
  putTimestampsBack,
  readStampFiles,
  type StampFiles,
} from "@sealane/verify/internal";
import { type LogPlace, parseCheckpoint } from "@sealane/verify/parts";
import { base64, errorCode, fieldsOf, fromBase64, fromUtf8, parseTxId, utf8 } from "@sealane/wire";
import { OperateError } from "../errors.js";
import type { Quiet } from "../publisher/round.js";
import { putLogKeyBack } from "../state-directory.js";
import { logPlace } from "../store/log-place.js";
import { notePath, readNote, writeNote } from "./notes.js";

const NOTE = "log.note";
/** The rows of time stamps follow all other rows, in the order of their times. */
const STAMP = "stamp/";
/** A request may have 1 MiB, and the last row of a batch may add a fifth of that. */
const BATCH_CHARS = 256 * 1024;

/**
 * A later row may have an earlier time, because the clocks of an authority and of a node may differ
 * by five minutes in each direction.
 */
const DISORDER_MS_MAX = 15 * 60_000;

/** `call` of a client of the folder, or a request of the node itself. */
export type AskNode = (
  endpoint: "GET /node/log" | "POST /node/log",
  request: { readonly query?: { readonly after: string }; readonly body?: unknown },
) => Promise<unknown>;

interface Row {
  readonly name: string;
  readonly text: string;
}

/** What the ledger has of the log. */
interface Kept {
  readonly origin: string;
  readonly size: number;
  readonly signatures: number;
  readonly stamps: number;
  readonly lastStamp: string;
  /** The size that the log has after the entry which keeps this, if nothing else lies between. */
  readonly quietSize?: number;
}

/** Whether the ledger has all that the folder's log would lose with its disk. It only reads. */
export async function isLogKept(folder: string): Promise<boolean> {
  return (await unkept(folder)) === undefined;
}

/** Without these, an idle ledger would get a time stamp for keeping its last one, for ever. */
export async function quietSizes(folder: string): Promise<Quiet | undefined> {
  const kept = await readNote<Kept>(notePath(folder, NOTE));
  return kept?.quietSize === undefined ? undefined : { from: kept.size, to: kept.quietSize };
}

/**
 * Writes into the ledger what it lacks of the log.
 * @param hasOwnKey - False for a node of a service, which takes its key from the ledger.
 */
export async function keepLog(folder: string, ask: AskNode, hasOwnKey = true): Promise<void> {
  const found = await unkept(folder);
  if (found === undefined) return;
  const { place, note, stamps, now, newer } = found;
  const has = new Set<string>();
  if (newer === undefined) for await (const { name } of rowsOf(ask)) has.add(name);
  const key = await readFile(join(folder, "publisher", "log.private.key"), "utf8").catch(unlessMissing);
  // The checkpoint comes first, so that each part of the ledger has a log that covers its stamps.
  let batch: Row[] = [{ name: "checkpoint", text: note }];
  if (key !== undefined && newer === undefined && hasOwnKey) batch.push({ name: "key", text: key });
  for (const stamp of newer ?? stamps.filter((each) => !has.has(rowName(each)))) {
    if (batch.reduce((chars, { text }) => chars + text.length, 0) > BATCH_CHARS) {
      await ask("POST /node/log", { body: batch });
      batch = [];
    }
    const { text, token, fork } = await readStampFiles(place, stamp);
    const files = { text: fromUtf8(text), token: base64(token), fork: fork && base64(fork) };
    batch.push({ name: rowName(stamp), text: JSON.stringify({ ...stamp, ...files }) });
  }
  const { seqno } = parseTxId(`${fieldsOf(await ask("POST /node/log", { body: batch })).txId}`);
  // A signature follows that entry.
  await writeNote(notePath(folder, NOTE), { ...now, ...(seqno === now.size && { quietSize: seqno + 2 }) });
}

/** @returns undefined if the ledger lacks nothing. Without a good note, `newer` is missing. */
async function unkept(folder: string) {
  const place = logIn(folder);
  const stamps = await loggedTimestamps(place);
  const file = await place.read("checkpoint");
  if (file === undefined) return undefined;
  const note = fromUtf8(file);
  const { origin, size } = parseCheckpoint(note);
  const lastStamp = stamps.map(rowName).sort().at(-1) ?? "";
  const now: Kept = { origin, size, signatures: signaturesOf(note), stamps: stamps.length, lastStamp };
  const kept = await readNote<Kept>(notePath(folder, NOTE));
  const later = stamps.filter((each) => rowName(each) > (kept?.lastStamp ?? ""));
  if (kept?.origin !== origin || kept.stamps + later.length !== stamps.length) return { place, note, stamps, now };
  const hasGrown = size !== kept.size && size !== kept.quietSize;
  // The first signature is that of the log, which can sign again.
  const hasNewWitnesses = now.signatures > (hasGrown ? 1 : kept.signatures);
  return later.length > 0 || hasNewWitnesses ? { place, note, stamps, now, newer: later } : undefined;
}

/**
 * Makes the log of a folder again, if the folder has lost it. A killed run can be repeated.
 * @param origin - With another name than that of the kept log, the program wants a new one.
 * @throws {OperateError} `in-use`.
 */
export async function bringLogBack(folder: string, ask: AskNode, origin?: string): Promise<void> {
  const [place, stateDir] = [logIn(folder), join(folder, "publisher")];
  const isWanted = (): boolean => ![join(stateDir, "log.private.key"), join(folder, "former-log")].some(existsSync);
  if (!isWanted()) return;
  const first = await pageAfter(ask, "");
  const [note, key] = ["checkpoint", "key"].map((wanted) => first.find(({ name }) => name === wanted)?.text);
  const checkpoint = note === undefined ? undefined : parseCheckpoint(note);
  if (note === undefined || checkpoint === undefined || (origin ?? checkpoint.origin) !== checkpoint.origin) return;
  await mkdir(stateDir, { recursive: true, mode: 0o700 });
  const held = await holdDirectory(stateDir).catch((cause: unknown) => {
    throw errorCode(cause) === "data-dir-in-use"
      ? new OperateError("in-use", `${stateDir} is in use`, { cause })
      : cause;
  });
  try {
    if (!isWanted()) return;
    const there = await place.read("checkpoint");
    if (there === undefined) {
      await rebuildTiles(ledgerWithArchives(join(folder, NODE_FILES.ledger)), place, checkpoint, nativeSuite);
      await putTimestampsBack(place, stampsOf(ask));
      await place.write("checkpoint", utf8(note));
    } else if (parseCheckpoint(fromUtf8(there)).origin !== checkpoint.origin) return;
    if (key !== undefined) await putLogKeyBack(stateDir, key);
    const found = there === undefined ? await unkept(folder) : undefined;
    if (found !== undefined) await writeNote(notePath(folder, NOTE), found.now);
  } finally {
    await held.release();
  }
}

/** Gives the log of a node the time stamps that other nodes have written into the ledger. */
export async function fetchTimestamps(folder: string, ask: AskNode, note: string): Promise<void> {
  const place = logIn(folder);
  const before = await loggedTimestamps(place);
  const timeMs = Math.max(0, (before.at(-1)?.timeMs ?? 0) - DISORDER_MS_MAX);
  const added = await putTimestampsBack(place, stampsOf(ask, rowName({ timeMs, name: "" })), before);
  if (added.length === 0) return;
  // Without this note, the next round of this node would write them all into the ledger again.
  const kept = before.length === 0 ? undefined : await readNote<Kept>(notePath(folder, NOTE));
  const lastStamp = [kept?.lastStamp ?? "", ...added.map(rowName)].sort().at(-1) ?? "";
  const { origin, size } = parseCheckpoint(note);
  const stamps = (kept?.stamps ?? 0) + added.length;
  await writeNote(notePath(folder, NOTE), { origin, size, signatures: signaturesOf(note), stamps, lastStamp });
}

function signaturesOf(note: string): number {
  return note.split("\n\u2014 ").length - 1;
}

export function logIn(folder: string): LogPlace {
  return logPlace(directoryStore(join(folder, "log")));
}

function rowName({ timeMs, name }: Pick<Logged, "timeMs" | "name">): string {
  return `${STAMP}${`${timeMs}`.padStart(15, "0")}/${name}`;
}

async function* stampsOf(ask: AskNode, after = STAMP): AsyncGenerator<Logged & StampFiles, void> {
  for await (const row of rowsOf(ask, after)) {
    // Only `keepLog` writes these rows.
    const { text, token, fork, ...stamp } = JSON.parse(row.text) as Logged & Record<keyof StampFiles, string>;
    yield { ...stamp, text: utf8(text), token: fromBase64(token), fork: stamp.isFork ? fromBase64(fork) : undefined };
  }
}

async function* rowsOf(ask: AskNode, after = STAMP): AsyncGenerator<Row, void> {
  for (let rows = await pageAfter(ask, after); rows.length > 0; rows = await pageAfter(ask, rows.at(-1)?.name ?? ""))
    yield* rows;
}

export async function pageAfter(ask: AskNode, after: string): Promise<readonly Row[]> {
  // The answer comes from the folder's own node.
  return fieldsOf(await ask("GET /node/log", { query: { after } })).rows as readonly Row[];
}
