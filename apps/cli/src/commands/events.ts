/** `sealane events`: prints what programs have appended. */
import type { AppendedEvent, EventsOptions } from "@sealane/client";
import { fieldsOf, safeText } from "@sealane/wire";
import { writeJson } from "@sealane/wire/api";
import { NO_EVENTS } from "@sealane/wire/internal";
import type { Command } from "commander";
import { CliError, usageError } from "../cli-error.js";
import type { Io } from "../io.js";
import { since, until } from "../times.js";
import { prefixIn, scopeText, wholeNumber } from "../values.js";
import { addCommand } from "./command.js";
import { logIn, logOption } from "./log-option.js";
import { addServiceOptions, type ServiceOptions, withService } from "./service-options.js";

type EventsFlags = ServiceOptions &
  Pick<EventsOptions, "caller" | "tag" | "prefix" | "from" | "to" | "newestFirst" | "limit"> & {
    readonly log?: string;
  };

export function addEvents(program: Command, io: Io): void {
  const command = addCommand(program, "events", {
    summary: "print the events of a log, by tag, caller and period",
    description:
      "Print what programs have stored with `ledger.append`. A date means that whole day in UTC. A caller is unverified " +
      "if only the program has given that name. To prove the events, use `sealane proof export`.",
    example: "events --caller ada --newest-first --limit 50 --data-dir ledger",
  })
    .option("--caller <name>", "only the events of this caller")
    .option("--tag <text>", "only the events with this tag, such as invoice:17", oneTag)
    .addOption(logOption())
    .option("--prefix <text>", "only the log with exactly this stored prefix, such as acme/eu/", scopeText)
    .option("--from <time>", "the first day, such as 2025-01-01, or the time at which the period begins", since)
    .option("--to <time>", "the last day, or the time before which the period ends", until)
    .option("--newest-first", "start with the newest")
    .option("--limit <n>", "stop after this many", wholeNumber(1, Number.MAX_SAFE_INTEGER))
    .option("--json", "print each one as a JSON line");
  addServiceOptions(command).action(async (flags: EventsFlags) => {
    const { caller, tag, from, to, newestFirst, limit } = flags;
    if (from !== undefined && to !== undefined && to <= from) throw usageError("--from must be before --to");
    // It would look like a filter, and show the events of everybody.
    if (command.getOptionValueSource("as") === "cli" && caller === undefined)
      throw usageError("--as only says who asks. For the events of one caller, give --caller");
    await withService(flags, async (client) => {
      let isEmpty = true;
      // Programs read each line of stdout as an event.
      const onRestore: EventsOptions["onRestore"] = (lost) =>
        io.warnLine(
          safeText(`sealane: restored in ${lost.txId}. Events from ${lost.from} to ${lost.to} may be missing.`),
        );
      for await (const event of logIn(client, flags.log).events({
        caller,
        tag,
        from,
        to,
        newestFirst,
        limit,
        onRestore,
        ...prefixIn(flags),
      })) {
        isEmpty = false;
        if (!(await io.printLine(safeText(flags.json === true ? writeJson(event) : lineOf(event))))) return;
      }
      if (!isEmpty) return;
      const query = { log: flags.log, prefix: flags.prefix, limit: "1" };
      if (fieldsOf(await client.call("GET /events", { query })).isUnknownLog === true)
        throw new CliError(`this ${NO_EVENTS}. Check its name`);
      io.warnLine("sealane: there is no such event. `sealane list` shows all other records too.");
    });
  });
}

/** A second one would look like a further condition. */
function oneTag(tag: string, earlier: string | undefined): string {
  if (earlier !== undefined) throw usageError("give --tag only once");
  return tag;
}

function lineOf({ key, time, caller, isProgramsWord, via, isChanged, value }: AppendedEvent): string {
  const voucher = via === undefined ? "" : ` via ${JSON.stringify(via)}`;
  const marks = `${isProgramsWord ? " (unverified)" : ""}${voucher}`;
  const who = caller === undefined ? [] : [`by ${JSON.stringify(caller)}${marks}`];
  const what = value === undefined ? [] : [writeJson(value)];
  return [key, time, ...who, ...(isChanged ? ["(its record was changed later)"] : []), ...what].join("  ");
}
