/** `sealane audit acknowledge`, `erase`, `expire` and `hold`. */
import type { Acknowledgeable, EraseOptions } from "@sealane/audit";
import { counted, visibleText } from "@sealane/verify/parts";
import type { Command } from "commander";
import { CliError, usageError } from "../cli-error.js";
import type { Io } from "../io.js";
import { type AuditFlags, noteOf, withAudit } from "./open.js";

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

export async function erasePerson(
  io: Io,
  person: string,
  flags: AuditFlags & EraseOptions,
  command: Command,
): Promise<void> {
  requireTyped(command, "kind", "withoutKind");
  const { kind, withoutKind } = flags;
  const options = { ...noteOf(flags), ...(kind !== undefined && { kind }), ...(withoutKind && { withoutKind }) };
  const { erased, stillIn } = await withAudit(io, flags, async (audit) => ({
    erased: await audit.erase(person, options),
    stillIn: await audit.tablesWith(person, kind),
  }));
  if (flags.json === true) await io.printLine(JSON.stringify({ erased, stillIn }));
  if (stillIn.length > 0) {
    const what = `these tables still have rows of this person: ${visibleText(stillIn.join(", "))}`;
    io.warnLine(`sealane: ${what}. The log no longer proves those rows. If you delete them, erase again.`);
  }
  // A mistyped person must not look like an erasure.
  if (erased === 0)
    throw new CliError("no event names this person, so nothing was erased. Check the value and its kind");
  if (flags.json !== true) await io.printLine(`erased ${counted(erased, "event")}`);
}

export async function expireEvents(
  io: Io,
  flags: AuditFlags & { readonly before?: Date; readonly olderThan?: number },
  command: Command,
): Promise<void> {
  requireTyped(command, "before", "olderThan");
  const { olderThan } = flags;
  const before = olderThan === undefined ? flags.before : new Date(Date.now() - olderThan);
  if (before === undefined || (flags.before !== undefined && olderThan !== undefined))
    throw usageError("give either --before or --older-than");
  const { expired, held } = await withAudit(io, flags, (audit) => audit.expire({ before, ...noteOf(flags) }));
  const text = `${counted(expired, "event")} from before ${before.toISOString()} expired${held > 0 ? `, and holds keep ${held}` : ""}`;
  await io.printLine(flags.json === true ? JSON.stringify({ before, expired, held }) : text);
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
  await withAudit(io, flags, (audit) =>
    release ? audit.release(name, note) : audit.hold(name, { person, kind, table, ...note }),
  );
  await io.printLine(
    flags.json === true
      ? JSON.stringify({ hold: name, isHeld: !release })
      : `${release ? "released" : "holding"}: ${name}`,
  );
}

/** A forgotten variable must not choose what is deleted for ever. */
function requireTyped(command: Command, ...names: readonly string[]): void {
  const option = command.options.find(
    (each) => names.includes(each.attributeName()) && command.getOptionValueSource(each.attributeName()) === "config",
  );
  if (option !== undefined) throw usageError(`${option.long} comes from a variable. Type it, or remove that variable`);
}
