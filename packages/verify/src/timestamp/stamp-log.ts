/**
 * Reads and writes the time stamps beside a published log (docs/spec/witnesses.md §11). The times
 * in its list only help to choose time stamps. A verifier takes each time from its token.
 */
import { concatBytes, equalBytes, utf8 } from "@sealane/wire";
import { DIGEST_BYTES } from "../merkle/tree.js";
import { parseCheckpoint } from "../witness/checkpoint.js";
import { WitnessError } from "../witness/errors.js";
import type { TreeHead } from "../witness/log-proofs.js";
import { readNote } from "../witness/proof.js";
import { type LogPlace, type LogSource, TileReader } from "../witness/tiles.js";
import {
  type FileTimestamp,
  type Listed,
  listTimestamps,
  TIMESTAMP_INDEX,
  TOKEN_BYTES_MAX,
  timestampName,
  treeIn,
} from "./stamps.js";
import type { Point } from "./timeline.js";

/** Release 0.4.0 refuses an index with other lines than its own, so this is a second one. */
const TIMES_INDEX = "timestamps/v2/index";
/** That is one time stamp each minute for ten years. */
const TIMES_BYTES_MAX = 256 * 1024 * 1024;
const LINE = /^(([1-9]\d{0,14})(?:-\d{1,15})?(?:\.([2-9]))?\.tsr) (\d{1,15})( fork)?$/;
/** An idle ledger gets a time stamp each hour, even if the hourly round comes a little early. */
const REPEAT_MS = 55 * 60_000;

export interface Logged extends Listed, Point {}

/** What the log has of one time stamp. The root of a fork is the first of its hashes. */
export interface StampFiles {
  readonly text: Uint8Array;
  readonly token: Uint8Array;
  readonly fork: Uint8Array | undefined;
}

/** @returns them in the order of their times. @throws {WitnessError} `malformed`. */
export async function loggedTimestamps(log: LogSource): Promise<Logged[]> {
  const lines = new TextDecoder().decode(await log.read(TIMES_INDEX, TIMES_BYTES_MAX)).split(/\r?\n/);
  const all = new Map<string, Logged>();
  for (const line of lines.filter(Boolean)) {
    const [, name, size, authority = 1, time, fork] = LINE.exec(line) ?? [];
    if (name === undefined) throw new WitnessError("malformed", `the published file ${TIMES_INDEX} is damaged`);
    const isFork = fork !== undefined;
    all.set(name, { name, size: Number(size), authority: Number(authority), timeMs: Number(time), isFork });
  }
  let timeMs = 0;
  for (const listed of await listTimestamps(log)) {
    const { name } = listed;
    timeMs = all.get(name)?.timeMs ?? claimedTime(await log.read(`timestamps/${name}`, TOKEN_BYTES_MAX + 1)) ?? timeMs;
    all.set(name, { ...listed, timeMs, isFork: false });
  }
  return [...all.values()].sort((a, b) => a.timeMs - b.timeMs || a.size - b.size);
}

/** The first GeneralizedTime of a token is its `genTime`, because the certificates follow it. */
function claimedTime(token: Uint8Array | undefined): number | undefined {
  const [, year, month, day, hour, minute, second] =
    /(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d(?:\.\d+)?)Z/.exec(new TextDecoder().decode(token)) ?? [];
  const timeMs = Date.parse(`${year}-${month}-${day}T${hour}:${minute}:${second}Z`);
  return timeMs >= 0 ? timeMs : undefined;
}

/** Whether an authority is to be asked at `timeMs` for a log of this size. */
export function isTimestampDue(all: readonly Logged[], wanted: Omit<Logged, "name" | "isFork">): boolean {
  return !all.some(
    ({ size, authority, timeMs, isFork }) =>
      !isFork && size === wanted.size && authority === wanted.authority && wanted.timeMs - timeMs < REPEAT_MS,
  );
}

/**
 * Adds the answers of one round. The indexes come last, so that they name only whole files, and so
 * that a waiting reader finds all authorities at once.
 */
export async function keepTimestamps(
  place: LogPlace,
  before: readonly Logged[],
  answers: readonly (Omit<Logged, "name" | "isFork"> & Omit<StampFiles, "fork">)[],
): Promise<void> {
  if (answers.length === 0) return;
  const all = [...before];
  for (const { text, token, ...stamp } of answers) {
    const first = timestampName(stamp.size, stamp.authority);
    const name = before.some((each) => each.name === first) ? timedName(stamp) : first;
    await writeFiles(place, name, { text, token, fork: undefined });
    all.push({ ...stamp, name, isFork: false });
  }
  await writeIndexes(place, all);
}

/**
 * Gives a log the time stamps that it has lost, or that another copy of it has got.
 * @param before - Those that it has. A name that is among them keeps its files.
 * @returns those that were added.
 */
export async function putTimestampsBack(
  place: LogPlace,
  stamps: AsyncIterable<Logged & StampFiles>,
  before: readonly Logged[] = [],
): Promise<Logged[]> {
  const names = new Set(before.map(({ name }) => name));
  const added: Logged[] = [];
  for await (const { text, token, fork, ...stamp } of stamps) {
    if (names.has(stamp.name)) continue;
    names.add(stamp.name);
    await writeFiles(place, stamp.name, { text, token, fork });
    added.push(stamp);
  }
  if (added.length > 0) await writeIndexes(place, [...before, ...added]);
  return added;
}

async function writeIndexes(place: LogPlace, all: readonly Logged[]): Promise<void> {
  const firsts = all.filter(({ name, size, authority }) => name === timestampName(size, authority));
  await place.write(TIMESTAMP_INDEX, utf8(firsts.map(({ name }) => `${name}\n`).join("")));
  await writeTimes(place, all);
}

/**
 * Copies the time stamps of the entries that a former log shares with this one. A second call
 * copies nothing again.
 * @throws {WitnessError} `fork` if they share no entry, `not-published`, `bad-tile`, `malformed`.
 */
export async function inheritTimestamps(place: LogPlace, tree: TreeHead, former: LogSource): Promise<void> {
  const formerTree = parseCheckpoint(await readNote(former));
  const [ours, theirs] = [new TileReader(place, tree), new TileReader(former, formerTree)];
  let shared = 1; // Leaf 0 is the same in every log.
  for (let most = Math.min(tree.size, formerTree.size); shared < most;) {
    const size = Math.ceil((shared + most) / 2);
    if (equalBytes(await ours.rootAt(size), await theirs.rootAt(size))) shared = size;
    else most = size - 1;
  }
  if (shared === 1) throw new WitnessError("fork", "it is the log of another ledger");

  const all = await loggedTimestamps(place);
  const known = new Set(all.map(({ name }) => name));
  /** These authorities have a time stamp for every shared entry. */
  const covering = new Set<number>();
  for (const old of await loggedTimestamps(former)) {
    const hasLost = old.size > shared;
    // Only the log in which a fork was stamped has the tiles for another path to it.
    if (hasLost && (old.isFork || covering.has(old.authority))) continue;
    if (old.size >= shared) covering.add(old.authority);
    const stamp = hasLost ? { ...old, size: shared, isFork: true } : old;
    const name = timedName(stamp);
    if (known.has(name)) continue;
    let files = await readStampFiles(former, old);
    if (hasLost) {
      const path = await new TileReader(former, treeIn(new TextDecoder().decode(files.text))).consistencyProof(shared);
      files = { ...files, fork: concatBytes(await ours.rootAt(shared), ...path) };
    }
    await writeFiles(place, name, files);
    all.push({ ...stamp, name });
  }
  if (all.length > known.size) await writeTimes(place, all);
}

/** Reads a time stamp in the form that a file carries. @throws {WitnessError} `bad-tile`. */
export async function fileTimestampOf(log: LogSource, tiles: TileReader, logged: Logged): Promise<FileTimestamp> {
  const { size } = logged;
  const { text, token, fork = new Uint8Array() } = await readStampFiles(log, logged);
  const [root, ...path] = Array.from({ length: fork.length / DIGEST_BYTES }, (_, at) =>
    fork.subarray(at * DIGEST_BYTES, (at + 1) * DIGEST_BYTES),
  );
  const stamp = { checkpoint: new TextDecoder().decode(text), token, path: await tiles.consistencyProof(size) };
  return root === undefined ? stamp : { ...stamp, shared: { size, root, path } };
}

export async function readStampFiles(log: LogSource, { name, isFork }: Logged): Promise<StampFiles> {
  const read = async (path: string): Promise<Uint8Array> => {
    const bytes = await log.read(path, TOKEN_BYTES_MAX + 1);
    if (bytes === undefined) throw new WitnessError("bad-tile", `the published file ${path} is missing`);
    return bytes;
  };
  const { text, token, fork } = pathsOf(name);
  return { text: await read(text), token: await read(token), fork: isFork ? await read(fork) : undefined };
}

async function writeFiles(place: LogPlace, name: string, { text, token, fork }: StampFiles): Promise<void> {
  const paths = pathsOf(name);
  await place.write(paths.text, text);
  await place.write(paths.token, token);
  if (fork !== undefined) await place.write(paths.fork, fork);
}

function writeTimes(place: LogPlace, all: readonly Logged[]): Promise<void> {
  const lines = all.map(({ name, timeMs, isFork }) => `${name} ${timeMs}${isFork ? " fork" : ""}\n`);
  return place.write(TIMES_INDEX, utf8(lines.join("")));
}

function pathsOf(name: string): Record<keyof StampFiles, string> {
  const stem = `timestamps/${name.slice(0, name.indexOf("."))}`;
  return { text: `${stem}.txt`, token: `timestamps/${name}`, fork: `${stem}.fork` };
}

function timedName({ size, authority, timeMs }: Omit<Logged, "name" | "isFork">): string {
  return timestampName(size, authority).replace(".", `-${timeMs}.`);
}
