/** `sealane list`: prints the records of a service, or the entries of a map. */
import { type Command, Option } from "commander";
import type { Io } from "../io.js";
import { scopeText, wholeNumber } from "../values.js";
import { addCommand } from "./command.js";
import { addServiceOptions, type ServiceOptions, withService } from "./service-options.js";

interface ListFlags extends ServiceOptions {
  readonly prefix?: string;
  readonly map?: string;
  readonly limit?: number;
  readonly format: "table" | "json" | "csv";
}

export function addList(program: Command, io: Io): void {
  const command = addCommand(program, "list", {
    summary: "print records as a table, JSON or CSV",
    description:
      "Print the records, or a map of your application, in the order of the keys. The command reads page by page, so it can see what is written " +
      "meanwhile. A key that exists all the time appears exactly once. In CSV, a ' is put before text that a spreadsheet would run as a formula.",
    example: "list --prefix ship- --format csv --service-cert service.pem",
  })
    .option("--prefix <text>", "only keys that begin with this text, or with these parts of a tuple", scopeText)
    .option("--map <name>", "a map of your application; the rule `browse` must allow it")
    .addOption(
      new Option("--format <format>", "json has one line for each key")
        .choices(["table", "json", "csv"])
        .default("table"),
    )
    .option("--limit <n>", "stop after this many", wholeNumber(1, Number.MAX_SAFE_INTEGER));
  addServiceOptions(command).action(async (flags: ListFlags) => {
    const { prefix, map, limit, format } = flags;
    const { mapRows, recordRows, upTo } = await import("../list/rows.js");
    const { printRows } = await import("../list/print.js");
    await withService(flags, (client) => {
      const rows = map === undefined ? recordRows(client, prefix) : mapRows(io, client, map, prefix);
      return printRows(io, upTo(rows, limit), format, map === undefined);
    });
  });
}
