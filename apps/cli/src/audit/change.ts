/** `sealane audit acknowledge` and `hold`. */
import type { Acknowledgeable, TableCount } from "@sealane/audit";
import { counted } from "@sealane/verify/parts";
import type { Command } from "commander";
import { usageError } from "../cli-error.js";
import type { Io } from "../io.js";
import { type AuditFlags, countLines, noteOf, requireTyped, withAudit } from "./open.js";
import { type SelectionFlags, selectionOf } from "./selection.js";

export async function acknowledgeFindings(
  io: Io,
  problems: readonly Acknowledgeable[],
  flags: AuditFlags & { readonly late?: number },
): Promise<void> {
  const acknowledged = await withAudit(io, flags, (audit) =>
    audit.acknowledge(problems, { ...noteOf(flags), lateMs: flags.late }),
  );
  await io.printLine(
    flags.json === true ? JSON.stringify({ acknowledged }) : `acknowledged ${counted(acknowledged, "finding")}`,
  );
}

interface HoldFlags extends AuditFlags, SelectionFlags {
  readonly person?: string;
  readonly kind?: string;
  readonly table?: string;
  readonly release?: boolean;
}

export async function holdEvents(io: Io, name: string, flags: HoldFlags, command: Command): Promise<void> {
  requireTyped(command, "person", "kind", "table");
  const { person, kind, table, release = false } = flags;
  const selection = await selectionOf(flags, command);
  const note = noteOf(flags);
  const tables: TableCount[] = [];
  const onReport = (counts: readonly TableCount[]) => tables.push(...counts);
  const sumOf = () =>
    counted(
      tables.reduce((all, { events }) => all + events, 0),
      "event",
    );
  if (flags.dryRun === true) {
    if (!release) throw usageError("--dry-run goes only with --release. A new hold destroys nothing");
    await withAudit(io, flags, (audit) => audit.release(name, { dryRun: true, onReport }));
    const lines = [`would release: ${name}. Only this hold keeps ${sumOf()}`, ...countLines(tables)];
    const json = { dryRun: true, hold: name, tables };
    return void (await io.printLine(flags.json === true ? JSON.stringify(json) : lines.join("\n")));
  }
  await withAudit(io, flags, (audit) =>
    release ? audit.release(name, note) : audit.hold(name, { ...selection, onReport, person, kind, table, ...note }),
  );
  const json = { hold: name, isHeld: !release, ...(selection && { tables }) };
  const headline = `${release ? "released" : "holding"}: ${name}${selection ? `. Its query selects ${sumOf()} now` : ""}`;
  await io.printLine(flags.json === true ? JSON.stringify(json) : [headline, ...countLines(tables)].join("\n"));
}
