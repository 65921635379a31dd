/** `sealane audit`: an audit log for PostgreSQL, without a program of your own. */
import { type Command, InvalidArgumentError, Option } from "commander";
import { age } from "../audit/age.js";
import { keepable } from "../audit/keepable.js";
import { duration } from "../durations.js";
import type { Io } from "../io.js";
import { CHECKPOINTS, waitOption } from "../proof/record-options.js";
import { instant, since, until } from "../times.js";
import { collect, listenAddress, once } from "../values.js";
import { addCommand, onDemand } from "./command.js";
import { databaseOption } from "./database-options.js";
import { addUserOptions } from "./service-options.js";

const CENTURY_MS = 36_500 * 86_400_000;
const PROBLEMS = ["changed", "removed", "added", "late", "gap", "differs", "undone"];
const ANSWERS = ["erase", "keep"];
const SERVICE =
  "--database postgresql://admin@localhost/shop \\\n      --service-cert service.pem --user-api-key shop.key";

export function addAudit(program: Command, io: Io): void {
  const audit = program
    .command("audit")
    .summary("keep an audit log of PostgreSQL tables, and prove it")
    .description(
      "Keep an audit log of PostgreSQL tables. The nodes run with --app sealane/audit/app, and the user has the role recorder.",
    )
    .helpCommand(false);
  const add = (name: string, summary: string, description: string, example: string): Command => {
    const command = addCommand(audit, name, { summary, description, example: `audit ${name} ${example}${SERVICE}` });
    return addUserOptions(command.addOption(databaseOption())).option("--json", "print JSON lines");
  };
  const setUp = () => import("../audit/set-up.js");
  const read = () => import("../audit/read.js");
  const change = () => import("../audit/change.js");

  const attach = add(
    "attach",
    "install the log, and watch tables",
    "Install the log, watch the tables of the settings, and record the rows that they have. Run it as an administrator, and again after " +
      'you change the settings. Each new table needs "omit", which may be empty. It blocks writers for a tenth of a second at a time, and gives up after half a minute.',
    "--settings audit.yaml ",
  )
    .option("--settings <file>", "the tables, the roles and the name of the log, in YAML")
    .option("--print-sql", "only print the SQL, for a migration tool; this needs no database and no service")
    .option("--restored", "declare that this database is a restored copy, and replaces the original")
    .option("--dry-run", "with --restored: show what is lost and what would be erased again, and change nothing");
  for (const option of attach.options) option.mandatory = false; // `--print-sql` needs no service.
  withNote(attach).action(onDemand(io, async () => (await setUp()).attachLog));

  add(
    "run",
    "send events to the ledger until you stop it",
    "Send new events to the ledger, and follow migrations. Several may run at once.",
    "",
  )
    .option("--monitor <host:port>", "where to answer /live and /metrics, over plain HTTP", listenAddress)
    .action(onDemand(io, async () => (await setUp()).runRelay));

  add(
    "status",
    "show the backlog and the watched tables",
    "Show what waits for the ledger, and how each table is watched. The exit code is 1 if something needs you, such as a new column. It compares no row.",
    "",
  ).action(onDemand(io, async () => (await read()).printStatus));

  add(
    "check",
    "compare the tables with the log, and the log with the ledger",
    "Name each row that differs from the log, each event that differs from the ledger, and each gap. The exit code is 1 if there is one, " +
      "or if no relay sends the events that wait.",
    "",
  )
    .option("--from <time>", "skip the events that reached the ledger before this day or time", since)
    .addOption(
      new Option(
        "--quick",
        "in a large log, check only what is new, each open finding, and a slice of the rest",
      ).conflicts(["from", "full"]),
    )
    .addOption(new Option("--full", "the default").hideHelp())
    .addOption(lateOption())
    .action(onDemand(io, async () => (await read()).printCheck));

  withNote(
    add(
      "acknowledge",
      "record that you have seen findings of the check",
      "Record in the ledger that you have seen the current findings of these problems. They stay visible to auditors. After a gap or a " +
        "difference, the log takes the rows as they are, with an event for each difference.",
      'gap differs --reason "ticket 512" ',
    ),
  )
    .argument("<problem...>", `one or more of ${PROBLEMS.join(", ")}`, collect(problem))
    .addOption(lateOption())
    .action(onDemand(io, async () => (await change()).acknowledgeFindings));

  add(
    "history",
    "print the changes of one row",
    "Print the changes of one row, as the database has them. The exit code is 1 if some may be missing. `export` proves them.",
    "invoices 17 ",
  )
    .argument("<table>", "the table, named as in SQL")
    .argument("<key...>", "the value of each column of its primary key")
    .action(onDemand(io, async () => (await read()).printHistory));

  add(
    "export",
    "write a report for an auditor",
    "Write a report, which is one HTML file. It proves the events of a period, those of one table or row, or a table at a date. " +
      "A date means that whole day in UTC.",
    "--table invoices --at 2025-12-31 --out audit.html ",
  )
    .requiredOption("--out <file>", "the file to write")
    .option("--from <time>", "the first day or time (default: the beginning)", since)
    .option("--to <time>", "the last day, or the first time after the period (default: now)", until)
    .option("--table <name>", "only this table")
    .option("--key <value>", "with --table: only this row; repeat it for each column of the key", collect(String))
    .option("--at <time>", 'with --table: its rows at the end of this day, at this time, or "now"', (text) =>
      text === "now" ? text : instant(text),
    )
    .option("--checkpoints <place>", CHECKPOINTS)
    .addOption(waitOption("record, and wait up to this long for a time stamp that covers the end"))
    .option("--record", "have the service write into its ledger that nothing is missing")
    .option("--hidden-values", "let the file have values that are omitted today, or that its page does not show")
    .option("--force", "replace the file if it exists")
    .action(onDemand(io, async () => (await read()).exportLog));

  withSelection(
    withNote(
      add(
        "erase",
        "delete the events that a query selects, for ever",
        "Delete the content of exactly the events that your query selects. All other events stay proven. First delete or overwrite the " +
          "rows, because a version that its table still has stays. The exit code is 1 if the query selects nothing, or if something that " +
          "it selects stays.",
        "--select customer.sql --value 17 ",
      ),
    ),
  )
    .option("--dry-run", "list the selected events, and erase nothing")
    .argument("[person]", "deprecated: guess the events of the person with this value, in the place of a query")
    .addOption(withPerson(new Option("--kind <kind>", "what the person is").argParser(once(String))))
    .addOption(
      withPerson(new Option("--without-kind <what>", "what to do with events that have no kind").choices(ANSWERS)),
    )
    .addOption(
      withPerson(new Option("--without-person <what>", "what to do with events that have no person").choices(ANSWERS)),
    )
    .addOption(
      withPerson(
        new Option("--keep <reason>", "leave the events that it names for this reason").argParser(collect(keepable)),
      ),
    )
    .action(onDemand(io, async () => (await import("../audit/erase.js")).eraseEvents));

  withNote(
    add(
      "expire",
      "delete old events for ever",
      "Enforce a retention period. Delete the content of old events, unless a hold covers them. The rows that the tables had at that " +
        "time stay in the log. At a terminal, the command asks before it deletes events that are younger than 28 days.",
      "--older-than 7y ",
    ),
  )
    .option("--before <time>", "events that reached the ledger before this day or time", once(since))
    .option(
      "--older-than <duration>",
      "events that reached the ledger longer ago than this, such as 90d or 1y6mo; the units are y, mo, w, d, h, min and s",
      once(age),
    )
    .option("--dry-run", "show what would expire in each table, and delete nothing")
    .action(onDemand(io, async () => (await import("../audit/expire.js")).expireEvents));

  withSelection(
    withNote(
      add(
        "hold",
        "put a legal hold on events, so that nothing deletes them",
        "Keep the events that a query selects, those of a table, or all events, until you release the hold. Its name stays in the ledger " +
          "for ever. The query runs before each erasure and expiry. Give it again after a migration of its tables.",
        "case-12 --select customer.sql --value 17 ",
      ),
    ),
  )
    .argument("<name>", "the name of the hold")
    .addOption(
      new Option("--table <name>", "only the events of this table").argParser(once(String)).conflicts("select"),
    )
    .addOption(
      new Option("--person <person>", "deprecated: guess the events of this person")
        .argParser(once(String))
        .conflicts("select"),
    )
    .addOption(withPerson(new Option("--kind <kind>", "what the person is").argParser(once(String))))
    .addOption(new Option("--release", "end the hold").conflicts(["select", "person", "kind", "table"]))
    .option("--dry-run", "with --release: count the events that only this hold keeps, and keep the hold")
    .action(onDemand(io, async () => (await change()).holdEvents));

  add(
    "detach",
    "stop watching tables",
    "Remove the triggers of tables. Their events stay, and auditors see when the watch has ended.",
    "invoices ",
  )
    .argument("[table...]", "the tables, named as in SQL")
    .option("--all", "all tables")
    .option("--dry-run", "name the tables, and keep watching them")
    .action(onDemand(io, async () => (await setUp()).detachTables));
}

function withNote(command: Command): Command {
  return command
    .option("--who <name>", "who has decided this; it stays in the ledger for ever (default: the role)")
    .option("--reason <text>", "why; it stays in the log for ever, so name no person");
}

function withSelection(command: Command): Command {
  return command
    .option(
      "--select <file>",
      "a query in SQL that gives the column number of the view sealane_audit.versions",
      once(String),
    )
    .option("--value <text>", "the value of $1 in that query; repeat it for $2 and so on", collect(String));
}

function withPerson(option: Option): Option {
  option.description = `deprecated, with a person: ${option.description}`;
  return option.conflicts("select");
}

function lateOption(): Option {
  return new Option(
    "--late <duration>",
    "an event that took longer to reach the ledger is late (default: 1h)",
  ).argParser(delay);
}

/** Nobody means milliseconds here, so a number needs its unit. */
function delay(text: string): number {
  if (/^\d+$/.test(text)) throw new InvalidArgumentError("Expected a time with its unit, such as 12h or 365d.");
  return duration(1, CENTURY_MS)(text);
}

function problem(text: string): string {
  if (PROBLEMS.includes(text)) return text;
  throw new InvalidArgumentError(
    `Expected one of ${PROBLEMS.join(", ")}. Other problems end when you fix their cause.`,
  );
}
