/** `sealane audit status`, `check`, `history` and `export`. */
import type { Audit, Finding, Report, Status, TableStatus } from "@sealane/audit";
import { actorText, counted, keyText, nameText, showEvent, visibleText } from "@sealane/verify/parts";
import type { Command } from "commander";
import { CliError, usageError } from "../cli-error.js";
import { whyLimited } from "../evidence/limits.js";
import type { Io } from "../io.js";
import { requireFree } from "../proof/new-file.js";
import { recordFlagsOf } from "../proof/record-options.js";
import { descriptionLines, factsJson } from "../proof/render.js";
import { writeVerifiedFile } from "../proof/verified-file.js";
import { firstTarget, openWitnessing, witnessFile } from "../proof/witnessing.js";
import { type AuditFlags, withAudit } from "./open.js";

/** A relay that runs sends each event within a second. */
const BACKLOG_MS_MAX = 60_000;
const ADVICE: Partial<Record<TableStatus["state"], string>> = {
  gap: "has a gap. See `sealane audit check`, and then `sealane audit acknowledge gap`",
  unwatched: "is not watched. A running relay fixes that, unless a transaction holds the table",
  baseline:
    "has no baseline yet. A running relay makes it, unless row-level security hides rows from the owner of the log",
};
const ROW_WORDS = {
  changed: "differs from the log",
  added: "is not in the log",
  removed: "is in the log, but not in the table",
};

export async function printStatus(io: Io, flags: AuditFlags): Promise<void> {
  const status = await withAudit(io, flags, (audit) => audit.status());
  await io.printLine(flags.json === true ? JSON.stringify(status) : statusLines(status).join("\n"));
  requireWell(status);
  const [stale] = status.staleHolds ?? [];
  if (stale === undefined) return;
  const how = "Nothing is erased or expires until you check its query, and give it again with `sealane audit hold`";
  throw new CliError(`the hold ${JSON.stringify(stale)} is stale, because a migration has altered its tables. ${how}`);
}

export function statusLines({ log, recorded, waiting, oldest, isGuarded, tables, holds }: Status): string[] {
  const tableLines = tables.map(({ table, state, logged, omit, undecided, omitsKey, person, kind, kindBy }) => {
    // A guessed kind matters only to `erase PERSON`, which says what to set.
    const ofKind = kindBy === "guess" ? "" : ` of the kind ${nameText(kind ?? "")}`;
    const ofPerson = person === null ? [] : [`person ${nameText(person)}${ofKind}`];
    const columns = Object.entries({
      logs: logged,
      'despite "omit" logs as the person': omit.filter((name) => name === person),
      omits: omit.filter((name) => name !== person),
      "needs a decision on": undecided,
    }).flatMap(([what, names]) => (names.length > 0 ? [`${what} ${names.map(nameText).join(" ")}`] : []));
    const ofKey = omitsKey ? ["no history of single rows without its key"] : [];
    return `  ${table}: ${[state, ...ofPerson, ...columns, ...ofKey].join(", ")}`;
  });
  return [
    `log:      ${log}`,
    `recorded: ${recorded === undefined ? "unknown" : counted(recorded, "event")}`,
    `waiting:  ${counted(waiting, "event")}${oldest === undefined ? "" : `, the oldest from ${oldest}`}`,
    `guard:    ${isGuarded ? "an event trigger keeps the triggers on" : "none, so the owner of a table can switch its triggers off"}`,
    ...(holds.length > 0 ? [`holds:    ${holds.map(nameText).join(", ")}`] : []),
    "tables:",
    ...tableLines,
  ].map(visibleText);
}

/** @throws {CliError} with the first thing that needs a person. */
export function requireWell({ problem, oldest, oldestAgeMs, isOutdated, tables }: Status): void {
  if (problem !== undefined) throw new CliError(`no event can reach the ledger: ${problem}`);
  for (const { table, state } of tables) if (state in ADVICE) throw new CliError(`${table} ${ADVICE[state]}`);
  const open = tables.find(({ undecided }) => undecided.length > 0);
  if (open !== undefined) {
    const what = `${open.table} has new columns whose values are not logged: ${open.undecided.map(nameText).join(", ")}`;
    const how = 'Add each to "omit" or "reveal" in the settings, and run `sealane audit attach`';
    const again = 'If "reveal" has had that name for an earlier column, attach with it in "omit" first';
    throw new CliError(`${what}. ${how}. ${again}`);
  }
  if (isOutdated)
    throw new CliError("this log is of an earlier release, and logs each new column. Run `sealane audit attach`");
  if (oldestAgeMs > BACKLOG_MS_MAX)
    throw new CliError(`events have waited since ${oldest}. Start \`sealane audit run\``);
}

export async function printCheck(
  io: Io,
  flags: AuditFlags & { readonly from?: Date; readonly late?: number; readonly quick?: boolean },
): Promise<void> {
  const { from: since, late: lateMs, quick } = flags;
  const { report, waiting } = await withAudit(io, flags, async (audit) => ({
    report: await audit.check({ since, lateMs, quick }),
    waiting: quick === true ? (await audit.status()).waiting : 0,
  }));
  const { problems } = report;
  const lines = checkLines(report, since);
  if (waiting > 0) lines.push(`not checked: ${counted(waiting, "event")} that no relay has sent to the ledger yet`);
  await io.printLine(
    flags.json === true
      ? JSON.stringify({ ok: problems === 0, ...report, ...(waiting > 0 && { waiting }) })
      : lines.join("\n"),
  );
  if (problems > 0)
    throw new CliError(
      "the check has found problems. If you know their cause, `sealane audit acknowledge` records that",
    );
}

export function checkLines(report: Report, since?: Date): string[] {
  const { events, problems, findings, partial, uncompared = [], ...others } = report;
  const isPart = partial !== undefined || uncompared.length > 0;
  const headline = `${counted(problems, "problem")}${isPart ? " in the part that was checked" : ""}`;
  const counts = Object.entries(others).flatMap(([what, count]) => (count > 0 ? [`${count} ${what}`] : []));
  const all = `${counted(events, "event")} in the ledger${since ? ` since ${since.toISOString()}` : ""}`;
  const summary =
    partial === undefined
      ? [[headline, all, ...counts].join(", ")]
      : [
          headline,
          `checked now: ${[`${partial.events.toLocaleString("en-US")} of ${all}`, `${partial.newEvents} new`, ...counts].join(", ")}`,
          ...(partial.tables.length > 0 ? [`not compared whole: ${partial.tables.join(", ")}`] : []),
          `The database says that the rest was checked at ${partial.restCheckedSince} or later.`,
        ];
  return [
    ...findings.map((finding) => `${finding.problem}: ${findingText(finding)}`),
    ...(problems > findings.length ? [`and ${problems - findings.length} more`] : []),
    ...summary,
    ...uncompared.map(
      ({ table, rows }) => `not compared: ${counted(rows, "row")} of ${table}, whose values are erased in the log`,
    ),
  ].map(visibleText);
}

function findingText(finding: Finding): string {
  switch (finding.problem) {
    case "changed":
      return `event ${finding.number} does not fit the ledger`;
    case "removed":
      return `event ${finding.number} is gone, and the ledger has no record of that`;
    case "added":
      return `the event with the id ${finding.id} was put among those that were already sent`;
    case "late":
      return `event ${finding.number} reached the ledger long after the time that it names`;
    case "unerased":
      return `event ${finding.number} was erased, and is back. \`sealane audit attach --restored\` erases it again`;
    case "gap":
      return `${finding.table} was not watched at some time after ${finding.since}`;
    case "differs":
      return `${finding.key === "null" ? "an erased row" : `the row ${keyText(finding.key)}`} of ${finding.table} ${ROW_WORDS[finding.how]}`;
    case "unwatched":
      return `${finding.table} has no working trigger`;
    case "unread":
      return `${finding.table} was not compared, because a lock or row-level security keeps the log from reading it`;
    case "unerasable":
      return `${finding.table} has no stored column for its person. Name another one in the settings, or null`;
    case "hold":
    case "undone":
      return finding.advice;
    case "waiting":
      return `events have waited for a relay since ${finding.since}. Start \`sealane audit run\``;
  }
}

export async function printHistory(io: Io, table: string, key: readonly string[], flags: AuditFlags): Promise<void> {
  async function print(audit: Audit): Promise<void> {
    let hasRow = false;
    for await (const { text, hasContent } of audit.history(table, key)) {
      const event = showEvent(text);
      hasRow ||= event.what !== "truncate";
      const absence = event.lines.length > 0 ? "(erased or expired, apart from its new row)" : "(erased or expired)";
      const head = `${event.at}  ${event.what}  ${hasContent ? `by ${actorText(event, nameText)}` : absence}`;
      const lines = [head, ...event.lines.map((line) => `  ${line}`)];
      // A value of the type json may have line ends between its tokens.
      const shown = flags.json === true ? [text.replace(/[\r\n]/g, " ")] : lines;
      if (hasRow && !(await io.printLine(shown.map(visibleText).join("\n")))) return;
    }
    if (!hasRow) throw new CliError("the log has no event of this row. Check the key");
  }
  await withAudit(io, flags, print);
}

interface ExportFlags extends AuditFlags {
  readonly out: string;
  readonly from?: Date;
  readonly to?: Date;
  readonly table?: string;
  readonly key?: readonly string[];
  readonly at?: Date | "now";
  readonly force?: boolean;
  readonly hiddenValues?: boolean;
}

/** @throws {CliError} also if the file is written, but does not show that it is complete. */
export async function exportLog(io: Io, flags: ExportFlags, command: Command): Promise<void> {
  const { out, force = false, from: since, to, table, key, hiddenValues, serviceCert } = flags;
  const { record, witnesses } = recordFlagsOf(command, io);
  if (table === undefined && (key ?? flags.at) !== undefined) throw usageError("--key and --at need --table");
  if (flags.at !== undefined && (key ?? since ?? to) !== undefined) throw usageError("--at goes only with --table");
  const now = new Date();
  if (since !== undefined && since >= (to !== undefined && to < now ? to : now))
    throw usageError("--from must be before --to, and in the past");
  const isAhead = [to, flags.at].some((time) => time instanceof Date && time > now);
  if (isAhead) io.warnLine("sealane: that time is in the future, so the file ends now.");
  const [until, at] = isAhead ? [undefined, flags.at && ("now" as const)] : [to, flags.at];
  await requireFree({ out, force });
  const stamping = await openWitnessing(witnesses);
  const plain = firstTarget({ out, force }, stamping);
  const write = async (audit: Audit) => {
    await audit.baseline();
    await audit.flush();
    const subject = { ...(table !== undefined && { table }), ...(key !== undefined && { key }) };
    return writeVerifiedFile(plain, audit.export({ since, until, ...subject, at, record, hiddenValues }), {
      serviceCert,
    });
  };
  const alone = await withAudit(io, flags, write);
  const verdict = stamping === undefined ? alone : await witnessFile(io, plain, { out, force }, stamping);
  const { result, level } = verdict;
  const json = JSON.stringify({ ok: result === "proven", level, ...factsJson(verdict), out });
  const lines = flags.json === true ? [json] : [...descriptionLines(verdict), `written to ${out}`];
  await io.printLine(lines.map(visibleText).join("\n"));
  if (result !== "proven") throw new CliError(`the file is written. Mind that ${whyLimited(verdict)}`);
}
