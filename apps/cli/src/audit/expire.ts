/** `sealane audit expire`. */
import type { Audit, ExpiryReport, TableCount } from "@sealane/audit";
import { counted } from "@sealane/verify/parts";
import type { Command } from "commander";
import { CliError, usageError } from "../cli-error.js";
import type { Io } from "../io.js";
import { type Age, timeAgo } from "./age.js";
import { type AuditFlags, countLines, noteOf, requireTyped, withAudit } from "./open.js";

/** No month is shorter, so an age in months never needs a confirmation. */
const SHORT_DAYS = 28;
const DAY_MS = 86_400_000;
const ANSWER_MS_MAX = 300_000;
const ANSWER_CHARS_MAX = 100;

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
