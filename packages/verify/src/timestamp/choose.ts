/** Takes the time stamps for a file from a log, and says what they lack. It verifies nothing. */
import { EVENTS_FORMAT_3 } from "../audit-file/events.js";
import { readAuditLines } from "../audit-file/lines.js";
import { durationText } from "../describe/timestamps.js";
import type { FileContent } from "../kinds.js";
import { membersIn } from "../proof/document.js";
import { pagedEvidence } from "../witness/add-witnesses.js";
import { parseCheckpoint } from "../witness/checkpoint.js";
import { type LogSource, TileReader } from "../witness/tiles.js";
import { Choice } from "./choice.js";
import { DELAY_MS_MAX_DEFAULT } from "./dating.js";
import { type Span, spanOf } from "./span.js";
import { fileTimestampOf, type Logged, loggedTimestamps } from "./stamp-log.js";
import { type FileTimestamp, fileTimestamps } from "./stamps.js";
import { Timeline } from "./timeline.js";

/** They share one line, which may have 64 MiB. A real time stamp takes 3 to 10 kB there. */
const CHARS_MAX = 48 * 1024 * 1024;
const SLACK_MS_MIN = 60_000;

export interface ChosenTimestamps {
  readonly timestamps: FileTimestamp[];
  /** False if the next time stamp of the log would cover more of the file. */
  readonly isStamped: boolean;
  /** False if no entry says that nothing is missing, so that no time stamp can cover that. */
  readonly isBacked: boolean;
  /** Continues "the file …", if its delays will surprise its maker. */
  readonly lateness: string | undefined;
}

/**
 * Finds each authority's time stamps for the changes of a file, for its end and across its time.
 * @throws {WitnessError} `bad-tile`, `malformed`.
 */
export async function timestampsFor(file: FileContent, log: LogSource, note: string): Promise<FileTimestamp[]> {
  return (await chooseTimestamps(file, log, note)).timestamps;
}

/** Like `timestampsFor`, and also says what a verifier will miss. */
export async function chooseTimestamps(
  file: FileContent,
  log: LogSource,
  note: string,
  charsMax = CHARS_MAX,
): Promise<ChosenTimestamps> {
  const checkpoint = parseCheckpoint(note);
  const all = (await loggedTimestamps(log)).filter(({ size }) => size <= checkpoint.size);
  const timeline = new Timeline(all);
  const needs = all.length === 0 ? undefined : await needsOf(file, all, timeline);
  if (needs === undefined) return { timestamps: [], isStamped: false, isBacked: true, lateness: undefined };
  const { span, hasPrefix, choices, last } = needs;

  const tiles = new TileReader(log, checkpoint);
  let timestamps: FileTimestamp[] = [];
  let slackMs = 0;
  // Once the slack is as long as the file's time, each authority has only a few time stamps.
  for (let countMax = Number.POSITIVE_INFINITY; ; slackMs = Math.max(SLACK_MS_MIN, 2 * slackMs)) {
    if (!Number.isFinite(slackMs)) throw new RangeError("the bound leaves no room for the fewest time stamps");
    const chosen = choices.flatMap((choice) => [...choice.chosen(span, slackMs)]);
    if (chosen.length > countMax) continue;
    timestamps = [];
    let chars = 0;
    for (const logged of chosen) {
      const stamp = await fileTimestampOf(log, tiles, logged);
      chars += JSON.stringify(fileTimestamps.write([stamp])).length;
      if (chars > charsMax) break;
      timestamps.push(stamp);
    }
    if (timestamps.length === chosen.length) break;
    countMax = timestamps.length;
  }

  const end = timeline.endOf(span, span.statement ?? (hasPrefix ? undefined : span.next), last);
  return {
    timestamps,
    isStamped: timeline.firstOver(last) !== undefined && end.type !== "unstamped",
    isBacked: end.type !== "unrecorded",
    lateness: latenessOf(Math.max(needs.delayMs, end.type === "stamped" ? end.delayMs : 0), slackMs),
  };
}

interface Needs {
  span: Span;
  /** Links between entries show nothing about a part of a map. */
  readonly hasPrefix: boolean;
  readonly choices: readonly Choice<Logged>[];
  /** The seqno of the last change, and the longest delay of any. */
  last: number;
  delayMs: number;
}

async function needsOf(file: FileContent, all: readonly Logged[], timeline: Timeline<Logged>) {
  const evidence = await pagedEvidence(file);
  const authorities = [...new Set(all.map(({ authority }) => authority))];
  let needs: Needs | undefined;
  /** The events of a table or a row are in several exports, so their entries must be sorted. */
  let gathered: { readonly since: number; readonly until: number; entries: Span["inside"] } | undefined;
  const add = (own: Needs, entries: Span["inside"]): void => {
    for (const entry of entries) {
      for (const choice of own.choices) choice.add(entry);
      own.last = entry.seqno;
      own.delayMs = Math.max(own.delayMs, (timeline.firstOver(entry.seqno)?.timeMs ?? 0) - entry.time);
    }
  };
  for await (const line of evidence.kind === "proof" ? [evidence.content] : readAuditLines(evidence.content)) {
    const page = membersIn(line);
    if (page.format === EVENTS_FORMAT_3)
      gathered = { since: Number(page.since), until: Number(page.until), entries: [] };
    // The proof of a notice of erasure is the only page with a key in a report.
    if (!Array.isArray(page.transactions) || (evidence.kind !== "proof" && "key" in page)) continue;
    const span = spanOf(page);
    // Callers and notices come first. Only the last export of any other file has its changes.
    if (needs === undefined || page.cursor === undefined) {
      const choices = authorities.map((number) => new Choice(all.filter(({ authority }) => authority === number)));
      needs = { span, hasPrefix: Boolean(page.prefix), choices, last: 0, delayMs: 0 };
    }
    needs.span = span;
    if (gathered === undefined) add(needs, span.inside);
    else gathered.entries = gathered.entries.concat(span.inside);
  }
  const { since = 0, until = 0, entries = [] } = gathered ?? {};
  const inside = entries.filter(({ time }) => since <= time && time < until).sort((a, b) => a.seqno - b.seqno);
  if (needs !== undefined) add(needs, inside);
  return needs;
}

function latenessOf(delayMs: number, slackMs: number): string | undefined {
  if (slackMs > delayMs)
    return `has no room for all time stamps, so it shows delays of up to ${durationText(slackMs)}. A file with fewer changes shows the true ones`;
  if (delayMs <= DELAY_MS_MAX_DEFAULT) return undefined;
  return `has a time stamp that came ${durationText(delayMs)} late. It passes only if its reader allows that with --timestamp-within`;
}
