/** `sealane append`: writes the records of a JSON or CSV file. */
import { BATCH_RECORDS_MAX } from "@sealane/wire/api";
import type { Command } from "commander";
import type { AppendOptions } from "../append/append.js";
import type { Io } from "../io.js";
import { keyPrefix, wholeNumber } from "../values.js";
import { addReadOptions } from "./append-options.js";
import { addCommand } from "./command.js";
import { addUserOptions } from "./service-options.js";

/** While one batch waits for its commit, the nodes work on the others. */
const IN_FLIGHT_DEFAULT = 4;
const IN_FLIGHT_MAX = 1024;

export function addAppend(program: Command, io: Io): void {
  const command = addCommand(program, "append", {
    summary: "write records from a file",
    description:
      "Write the records of a file: JSON lines, indented JSON, a JSON array, CSV or TSV, also in gzip. Prints the transaction id and the key of each committed record, in the order of " +
      "the lines. The key is PREFIX-N, where N is the line, or the place in an array or a table. You can run the command again with the same prefix: it writes only the keys that are missing, and never replaces other data. " +
      "The records are not events, so `sealane events` does not list them.",
    example: "append records.ndjson --service-cert service.pem > transactions.txt",
  })
    .argument("[file]", "the file, or - for stdin", "-")
    .option(
      "--prefix <name>",
      "the start of each key (default: a hash of the file's content, or random for stdin)",
      keyPrefix,
    )
    .option(
      "--in-flight <n>",
      `how many requests run at the same time; each writes up to ${BATCH_RECORDS_MAX} records; with 1, the ledger has the order of the file`,
      wholeNumber(1, IN_FLIGHT_MAX),
      IN_FLIGHT_DEFAULT,
    );
  addReadOptions(command)
    .option("--dry-run", "print each key and value as JSON, and write nothing; this needs no service")
    .on("option:dry-run", () => {
      for (const option of command.options) option.makeOptionMandatory(false);
    });
  addUserOptions(command).action(async (file: string, options: AppendOptions) => {
    const { append, dryRun } = await import("../append/append.js");
    await (options.dryRun ? dryRun : append)(io, file, options);
  });
}
