/** The flags of `sealane append` that say how to read the input. */
import { type Command, InvalidArgumentError, Option } from "commander";
import { FORMATS } from "../append/reader.js";
import { wholeNumber } from "../values.js";

const HEADER_ROW_MAX = 1000;

export function addReadOptions(command: Command): Command {
  return command
    .addOption(
      new Option(
        "--format <format>",
        "json: a record for each document; array: for each item (default: by the content)",
      ).choices(FORMATS),
    )
    .option("--encoding <name>", "the encoding, such as windows-1252 (default: UTF-8 or UTF-16)", encoding)
    .option("--key-column <name>", "the column or field that has the key; a --prefix is put before it")
    .option("--value-column <name>", "the column or field that has the value (default: the whole row or object)")
    .option("--delimiter <character>", 'what separates the cells of a table, such as ";" or tab', delimiter)
    .option("--header-row <line>", "the line that has the names of the columns", wholeNumber(1, HEADER_ROW_MAX))
    .addOption(
      new Option("--columns <names>", "the names of the columns, for a table without a header")
        .argParser(names)
        .conflicts("headerRow"),
    )
    .option(
      "--number-columns <names>",
      "columns to store as numbers, such as price,count (default: all cells are text)",
      names,
    )
    .option("--json-columns <names>", "columns whose cells are JSON", names)
    .addOption(new Option("--decimal <mark>", "the decimal mark in --number-columns").choices(["point", "comma"]))
    .addOption(new Option("--totals <action>", "what to do with a row of totals").choices(["keep", "skip"]))
    .hook("preAction", () => {
      const { decimal, numberColumns } = command.opts();
      if (decimal !== undefined && numberColumns === undefined) command.error("--decimal needs --number-columns");
    });
}

function encoding(text: string): string {
  try {
    return new TextDecoder(text).encoding;
  } catch {
    throw new InvalidArgumentError("Expected an encoding, such as windows-1252 or shift_jis.");
  }
}

function delimiter(text: string): string {
  if (text === "tab" || text === "\\t") return "\t";
  if (text.length === 1 && !'"\r\n'.includes(text)) return text;
  throw new InvalidArgumentError('Expected one character, such as ";", or the word tab.');
}

function names(text: string, earlier: readonly string[] = []): readonly string[] {
  return [...earlier, ...text.split(",").map((name) => name.trim())];
}
