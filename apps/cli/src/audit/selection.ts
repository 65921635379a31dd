/** Reads the flags `--select` and `--value`. */
import type { Selection } from "@sealane/audit";
import type { Command } from "commander";
import { usageError } from "../cli-error.js";
import { readText } from "../inputs.js";
import { requireTyped } from "./open.js";

export interface SelectionFlags {
  readonly select?: string;
  readonly value?: readonly string[];
}

/** @throws {CliError} */
export async function selectionOf({ select, value }: SelectionFlags, command: Command): Promise<Selection | undefined> {
  requireTyped(command, "select", "value");
  if (select === undefined && value !== undefined) throw usageError("--value goes only with --select");
  if (select === undefined) return undefined;
  const text = await readText(select, "the query");
  if (text.trim() === "") throw usageError("the file of --select is empty");
  return { select: text, values: value ?? [] };
}
