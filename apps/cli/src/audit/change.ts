/** `sealane audit acknowledge` and `hold`. */
import type { Acknowledgeable, TableCount } from "@sealane/audit";
import { counted } from "@sealane/verify/parts";
import type { Command } from "commander";
import { usageError } from "../cli-error.js";
import type { Io } from "../io.js";
import { type AuditFlags, countLines, noteOf, requireTyped, withAudit } from "./open.js";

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

interface HoldFlags extends AuditFlags {
  readonly person?: string;
  readonly kind?: string;
  readonly table?: string;
  readonly release?: boolean;
}

export async function holdEvents(io: Io, name: string, flags: HoldFlags, command: Command): Promise<void> {
  requireTyped(command, "person", "kind", "table");
  const { person, kind, table, release = false } = flags;
  const note = noteOf(flags);
  if (flags.dryRun === true) {
    if (!release) throw usageError("--dry-run goes only with --release. A new hold destroys nothing");
    const tables: TableCount[] = [];
    const onReport = (counts: readonly TableCount[]) => tables.push(...counts);
    await withAudit(io, flags, (audit) => audit.release(name, { dryRun: true, onReport }));
    const sum = tables.reduce((all, { events }) => all + events, 0);
    const lines = [`would release: ${name}. Only this hold keeps ${counted(sum, "event")}`, ...countLines(tables)];
    const json = { dryRun: true, hold: name, tables };
    return void (await io.printLine(flags.json === true ? JSON.stringify(json) : lines.join("\n")));
  }
  await withAudit(io, flags, (audit) =>
    release ? audit.release(name, note) : audit.hold(name, { person, kind, table, ...note }),
  );
  await io.printLine(
    flags.json === true
      ? JSON.stringify({ hold: name, isHeld: !release })
      : `${release ? "released" : "holding"}: ${name}`,
  );
}
