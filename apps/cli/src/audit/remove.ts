/** `sealane audit erase` and `expire`. */
import type { Audit, EraseOptions, Erasure, ExpiryReport, Left, TableCount } from "@sealane/audit";
import { counted, visibleText } from "@sealane/verify/parts";
import { errorCode, errorMessage } from "@sealane/wire";
import type { Command } from "commander";
import { CliError, usageError } from "../cli-error.js";
import type { Io } from "../io.js";
import { type Age, timeAgo } from "./age.js";
import { KEEPABLE } from "./keepable.js";
import { type AuditFlags, countLines, noteOf, requireTyped, withAudit } from "./open.js";

/** No month is shorter, so an age in months never needs a confirmation. */
const SHORT_DAYS = 28;
const DAY_MS = 86_400_000;
const SILENCE_MS_MAX = 10_000;
const ANSWER_MS_MAX = 300_000;
const ANSWER_CHARS_MAX = 100;
/** For these reasons, an erasure keeps events of the person for the next call. */
const LEADING: readonly Left["why"][] = ["lead", "ownerless", "undeleted", "lost-link"];

export async function erasePerson(
  io: Io,
  person: string,
  flags: AuditFlags & Pick<EraseOptions, "kind" | "withoutKind" | "withoutPerson" | "keep">,
  command: Command,
): Promise<void> {
  requireTyped(command, "kind", "withoutKind", "withoutPerson", "keep");
  const { kind, withoutKind, withoutPerson, keep, dryRun = false } = flags;
  const options = {
    ...noteOf(flags),
    ...(kind !== undefined && { kind }),
    ...(withoutKind && { withoutKind }),
    ...(withoutPerson && { withoutPerson }),
    ...(keep && { keep }),
    dryRun,
  };
  const { erasure, stillIn } = await withAudit(io, flags, async (audit) => {
    const reports: Erasure[] = [];
    await audit.erase(person, { ...options, onReport: (report) => reports.push(report) }).catch((error: unknown) => {
      if (errorCode(error) === "ambiguous")
        throw new CliError(`${errorMessage(error)}. See --kind and --without-kind`, { cause: error });
      if (errorCode(error) !== "incomplete") throw error;
    });
    const [erasure] = reports;
    if (erasure === undefined) throw new TypeError("each erasure has a report");
    // Somebody may hold a table for long, and the result must not be lost if the user gives up.
    const lines = erasureLines(erasure, dryRun);
    if (flags.json !== true && (erasure.erased > 0 || erasure.left.length > 0)) await io.printLine(lines.join("\n"));
    const note = `sealane: ${lines[0]}. It still searches your tables for this person. One may be large or locked.`;
    const timer = setTimeout(() => io.warnLine(note), SILENCE_MS_MAX);
    return { erasure, stillIn: await audit.tablesWith(person, kind).finally(() => clearTimeout(timer)) };
  });
  const { erased, isComplete } = erasure;
  const json = { ok: isComplete && erased > 0, ...(dryRun && { dryRun }), ...erasure, stillIn };
  if (flags.json === true) await io.printLine(JSON.stringify(json));
  if (stillIn.length > 0) {
    const what = `these tables still have rows of this person: ${visibleText(stillIn.join(", "))}`;
    const how = dryRun
      ? "Delete them first"
      : "The log no longer proves those rows. Each update or delete logs their values again, so erase again after that";
    io.warnLine(`sealane: ${what}. ${how}.`);
  }
  if (!isComplete)
    throw new CliError(`the erasure ${dryRun ? "would not be" : "is not"} complete: other events may be this person's`);
  // A mistyped person must not look like an erasure.
  if (erased === 0) {
    const how = "Check the value and its kind, unless an earlier call has erased this person";
    throw new CliError(`no event names this person, so nothing was erased. ${how}`);
  }
}

function erasureLines({ kind, erased, tables, left, isComplete }: Erasure, dryRun: boolean): string[] {
  const ofKind = dryRun && kind !== null ? ` of the kind ${JSON.stringify(kind)}` : "";
  const done = `${dryRun ? "would erase" : "erased"} ${counted(erased, "event")}${ofKind}`;
  const others = left.reduce((sum, { events }) => sum + events, 0);
  const amount = left.some(({ events }) => events === 0) ? "other events" : counted(others, "other event");
  const rest = left.length === 0 ? "" : `, and ${dryRun ? "leave" : "left"} ${amount}`;
  const hasMore = dryRun || left.some(({ why, events }) => LEADING.includes(why) && events > 0);
  const leftLines = left.flatMap((each) => {
    const [what] = each.events === 0 ? [`  ${each.table ?? "the log"}`] : countLines([each]);
    return [`${what} ${each.mayBeOwn ? "NOT ERASED" : "left"}`, `    ${each.advice}${hintFor(each.why, hasMore)}`];
  });
  const headline = isComplete ? `${done}${rest}` : `not complete: ${done}`;
  return [headline, ...(dryRun || left.length > 0 ? countLines(tables) : []), ...leftLines].map(visibleText);
}

/** @param hasMore - Whether another call would find events to erase. */
function hintFor(why: Left["why"], hasMore: boolean): string {
  if (why === "ownerless") return ". See --without-person";
  if (!KEEPABLE.includes(why)) return "";
  return `. To leave them, ${hasMore ? "say" : "you need not erase again. For the next person, say"} --keep ${why}`;
}

export async function expireEvents(
  io: Io,
  flags: AuditFlags & { readonly before?: Date; readonly olderThan?: Age },
  command: Command,
): Promise<void> {
  requireTyped(command, "before", "olderThan");
  const { olderThan, dryRun = false } = flags;
  const now = new Date();
  const before = olderThan === undefined ? flags.before : timeAgo(olderThan, now);
  if (before === undefined || (flags.before !== undefined && olderThan !== undefined))
    throw usageError("give either --before or --older-than");
  const isShort = now.getTime() - before.getTime() < SHORT_DAYS * DAY_MS;
  const run = async (audit: Audit, isTrial: boolean) => {
    let report: ExpiryReport = { tables: [], heldIn: [], rowsKeptIn: [] };
    const onReport = (own: ExpiryReport) => {
      report = own;
    };
    const { expired, held } = await audit.expire({ before, ...noteOf(flags), dryRun: isTrial, onReport });
    const done = `${counted(expired, "event")} from before ${before.toISOString()} ${isTrial ? "would expire" : "expired"}`;
    const lines = [`${done}${held > 0 ? `, and holds keep ${held}` : ""}`, ...expiryLines(report)];
    return { json: { ...(isTrial && { dryRun: true }), before, expired, held, ...report }, text: lines.join("\n") };
  };
  if (isShort && !dryRun && io.stdinIsTerminal && io.stderrIsTerminal) {
    // No connection and no folder stays open while a person thinks.
    io.warnLine((await withAudit(io, flags, (audit) => run(audit, true))).text);
    io.warnLine(`That is less than ${SHORT_DAYS} days ago, and it cannot be undone. Type "yes" to continue.`);
    if ((await answerOf(io)) !== "yes") throw new CliError("that was not confirmed, so nothing has expired");
  }
  const { json, text } = await withAudit(io, flags, (audit) => run(audit, dryRun));
  await io.printLine(flags.json === true ? JSON.stringify(json) : text);
}

function expiryLines({ tables, heldIn, rowsKeptIn }: ExpiryReport): string[] {
  const part = (title: string, counts: readonly TableCount[]) =>
    counts.length === 0 ? [] : [title, ...countLines(counts)];
  return [
    ...countLines(tables),
    ...part("on hold:", heldIn),
    ...part("with a row that stays, because the table had it at that time:", rowsKeptIn),
  ];
}

/** Reads one line. Without an answer in time, it is empty. */
async function answerOf({ stdin }: Io): Promise<string> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<string>((resolve) => {
    timer = setTimeout(() => {
      resolve("");
      // A terminal that is still being read would keep the process alive.
      if ("destroy" in stdin && typeof stdin.destroy === "function") stdin.destroy();
    }, ANSWER_MS_MAX);
  });
  async function read(): Promise<string> {
    let text = "";
    for await (const chunk of stdin) {
      text += new TextDecoder().decode(chunk);
      if (text.includes("\n") || text.length > ANSWER_CHARS_MAX) break;
    }
    return text.trim().toLowerCase();
  }
  return Promise.race([read(), late]).finally(() => clearTimeout(timer));
}
