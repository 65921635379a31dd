/** `sealane audit erase PERSON`, which is deprecated in favour of a query. */
import type { EraseOptions, Erasure, Left } from "@sealane/audit";
import { counted, visibleText } from "@sealane/verify/parts";
import { errorCode, errorMessage } from "@sealane/wire";
import type { Command } from "commander";
import { CliError } from "../cli-error.js";
import type { Io } from "../io.js";
import { KEEPABLE } from "./keepable.js";
import { type AuditFlags, countLines, noteOf, requireTyped, withAudit } from "./open.js";

const SILENCE_MS_MAX = 10_000;
const LIMIT = "Sealane does not know what else belongs to this person, so choose the events yourself with --select.";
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
  const json = { ok: isComplete && erased > 0, ...(dryRun && { dryRun }), ...erasure, stillIn, note: LIMIT };
  if (flags.json === true) await io.printLine(JSON.stringify(json));
  else io.warnLine(`sealane: ${LIMIT}`);
  if (stillIn.length > 0) {
    const what = `these tables still have rows of this person: ${visibleText(stillIn.join(", "))}`;
    const how = dryRun
      ? "Delete them first"
      : "The log no longer proves those rows. Each update or delete logs their values again, so erase again after that";
    io.warnLine(`sealane: ${what}. ${how}.`);
  }
  if (!isComplete)
    throw new CliError(`the erasure ${dryRun ? "would leave" : "has left"} events that may be this person's`);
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
  const amount = left.some(({ events }) => events === 0)
    ? "other events"
    : `at least ${counted(others, "other event")}`;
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
