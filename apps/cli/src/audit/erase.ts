/** `sealane audit erase`. */
import type { SelectionReport } from "@sealane/audit";
import { counted, keyText, visibleText } from "@sealane/verify/parts";
import { errorCode } from "@sealane/wire";
import type { Command } from "commander";
import { CliError, usageError } from "../cli-error.js";
import type { Io } from "../io.js";
import { erasePerson } from "./erase-person.js";
import { type AuditFlags, noteOf, withAudit } from "./open.js";
import { type SelectionFlags, selectionOf } from "./selection.js";

export async function eraseEvents(
  io: Io,
  person: string | undefined,
  flags: AuditFlags & SelectionFlags,
  command: Command,
): Promise<void> {
  const selection = await selectionOf(flags, command);
  if (selection === undefined && person !== undefined) return erasePerson(io, person, flags, command);
  if (selection === undefined) throw usageError("give --select, with a file whose query selects the events");
  if (person !== undefined) throw usageError("--select takes no person. Give each value of the query with --value");
  const { dryRun = false } = flags;
  const reports: SelectionReport[] = [];
  await withAudit(io, flags, (audit) =>
    audit
      .erase(selection, { ...noteOf(flags), dryRun, onReport: (own) => reports.push(own) })
      .catch((error: unknown) => {
        if (errorCode(error) !== "incomplete") throw error;
      }),
  );
  const [report] = reports;
  if (report === undefined) throw new TypeError("each erasure has a report");
  const problem = problemOf(report, dryRun);
  const json = { ok: problem === undefined, ...(dryRun && { dryRun }), ...report };
  await io.printLine(flags.json === true ? JSON.stringify(json) : reportLines(report, dryRun).join("\n"));
  if (problem !== undefined) throw new CliError(problem);
}

function problemOf({ erased, held, inTable }: SelectionReport, dryRun: boolean): string | undefined {
  // A mistyped value must not look like an erasure.
  if (erased + held + inTable === 0)
    return "the query selects no event. Check it and its values, unless an earlier call has erased those events";
  if (held + inTable === 0) return undefined;
  return [
    `${counted(held + inTable, "selected event")} ${dryRun ? "would stay" : "must stay"} in the log`,
    held > 0 && "Erase again once their holds are released",
    inTable > 0 &&
      "Delete or overwrite the rows that the tables still have, and erase again. If a row is anonymous already, let the query leave that version out. If it is gone already, see `sealane audit check`",
    erased > 0 &&
      `If the query finds these rows through others, it ${dryRun ? "would not find them again after this erasure" : "may not find them again. Then select them by `row`, as shown"}`,
  ]
    .filter(Boolean)
    .join(". ");
}

function reportLines(report: SelectionReport, dryRun: boolean): string[] {
  const { erased, held, inTable, tables, events } = report;
  const selected = counted(erased + held + inTable, "selected event");
  const headline = `${dryRun ? "would erase" : "erased"} ${held + inTable > 0 ? `${figure(erased)} of ${selected}` : selected}`;
  const tableLines = tables.map((own) => {
    const parts = [
      `${figure(own.erased)} erased${own.overwritten > 0 ? ` (${figure(own.overwritten)} apart from the new row)` : ""}`,
      own.inTable > 0 && `${figure(own.inTable)} STILL IN THE TABLE`,
      own.held > 0 && `${figure(own.held)} ON HOLD`,
      `${figure(own.notSelected)} not selected`,
    ];
    return `  ${own.table ?? "recorded by programs"}: ${parts.filter(Boolean).join(", ")}`;
  });
  const eventLines = events.map(({ number, at, what, table, key, row, result, hold }) => {
    const ofRow = result === "erased" || result === "overwritten" || row === null ? "" : ` (row ${row})`;
    const fate = {
      erased: "",
      overwritten: "its new row stays",
      "in-table": `STILL IN THE TABLE${ofRow}`,
      held: `ON HOLD ${JSON.stringify(hold)}${ofRow}`,
    }[result];
    return `  ${[number, at, what, table, key && keyText(key), fate].filter(Boolean).join("  ")}`;
  });
  return [
    headline,
    ...tableLines,
    ...(events.length > 0 ? [dryRun ? "the selected events:" : "the events that stay:", ...eventLines] : []),
    "Sealane does not know whether other events are about the same person.",
  ].map(visibleText);
}

function figure(count: number): string {
  return count.toLocaleString("en-US");
}
