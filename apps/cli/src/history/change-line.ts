/** Shows one change of a key to people. */
import type { RecordChange } from "@sealane/client";
import { callerText, migrationOf, writeJson } from "@sealane/wire/api";

/** The line begins with the change's position, or else with its transaction. */
export function changeLine(change: RecordChange, hasTimes: boolean): string {
  const { txId, position = txId, time = "no time", caller } = change;
  const who = migrationOf(caller) === undefined ? JSON.stringify(caller) : callerText(caller ?? "");
  const about = hasTimes ? [time, ...(caller === undefined ? [] : [`by ${who}`])] : [];
  const form = formText(change);
  const what = "removed" in change ? "removed" : writeJson(change.value);
  return [position, ...about, what, ...(form === undefined ? [] : [`(${form})`])].join("  ");
}

/** Says why a value does not have today's form; undefined if it has. */
export function formText({ before, stored }: Pick<RecordChange, "before" | "stored">): string | undefined {
  const time = before === undefined ? [] : [`from before the migration ${JSON.stringify(before)}`];
  return [...(stored ? ["as stored"] : []), ...time].join(", ") || undefined;
}
