/** `sealane append`: writes the records of a JSON or CSV file. */
import { errorCode, fieldsOf, safeText, shellWord } from "@sealane/wire";
import { BATCH_RECORDS_MAX, writeJson } from "@sealane/wire/api";
import type { Command } from "commander";
import { inBatches } from "../append/batches.js";
import { appendInOrder, type KeyedRecord, type Outcome, type Pipeline } from "../append/pipeline.js";
import { progress } from "../append/progress.js";
import { putBatch } from "../append/put-batch.js";
import type { ReadOptions } from "../append/reader.js";
import { openSource, type Source } from "../append/source.js";
import { CliError } from "../cli-error.js";
import { type Io, type StopSignal, signalExitCode } from "../io.js";
import { clauseOf } from "../sentence.js";
import { keyPrefix, wholeNumber } from "../values.js";
import { addReadOptions } from "./append-options.js";
import { addCommand } from "./command.js";
import { withRecords } from "./records.js";
import { addUserOptions, type ServiceOptions } from "./service-options.js";

interface AppendOptions extends ServiceOptions, ReadOptions {
  readonly dryRun?: boolean;
  readonly inFlight: number;
}

/** While one batch waits for its commit, the nodes work on the others. */
const IN_FLIGHT_DEFAULT = 4;
const IN_FLIGHT_MAX = 1024;
/**
 * 64 KiB of JSON hold at most 32,768 values, so a node never refuses a batch for their number. It
 * also gives more room to requests that are not longer.
 */
const BATCH_BOUNDS = { recordsMax: BATCH_RECORDS_MAX, bytesMax: 65_000 };

export function addAppend(program: Command, io: Io): void {
  const command = addCommand(program, "append", {
    summary: "write records from a file",
    description:
      "Write the records of a file: JSON lines, indented JSON, a JSON array, CSV or TSV, also in gzip. Prints the transaction id and the key of each committed record, in the order of " +
      "the lines. The key is PREFIX-N, where N is the line, or the place in an array or a table. You can run the command again with the same prefix: it writes nothing twice, and never replaces other data.",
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
      `how many requests run at the same time; each writes up to ${BATCH_RECORDS_MAX} records`,
      wholeNumber(1, IN_FLIGHT_MAX),
      IN_FLIGHT_DEFAULT,
    );
  addReadOptions(command)
    .option("--dry-run", "print each key and value as JSON, and write nothing; this needs no service")
    .on("option:dry-run", () => {
      for (const option of command.options) option.makeOptionMandatory(false);
    });
  addUserOptions(command).action((file: string, options: AppendOptions) =>
    (options.dryRun ? dryRun : append)(io, file, options),
  );
}

async function dryRun(io: Io, file: string, options: AppendOptions): Promise<void> {
  const source = await openSource(file, io, options);
  const prefix = options.prefix ?? source.prefix;
  try {
    for await (const batch of inBatches(source.records, prefix, BATCH_BOUNDS)) {
      const lines = batch.map(({ key, value }) =>
        safeText(`{"key":${JSON.stringify(key)},"value":${writeJson(value)}}`),
      );
      if (!(await io.printLine(lines.join("\n")))) return;
    }
  } finally {
    await source.close();
  }
}

async function append(io: Io, file: string, options: AppendOptions): Promise<void> {
  const source = await openSource(file, io, options);
  const prefix = options.prefix ?? source.prefix;
  const advice = adviceFor(options, prefix);
  const stopping = new AbortController();
  let stoppedBy: StopSignal | undefined;
  const ignoreSignals = io.onStopSignal((signal) => {
    if (stoppedBy !== undefined) io.exit(signalExitCode(signal));
    stoppedBy = signal;
    stopping.abort();
  });
  try {
    const outcome = await withRecords(options, (client) => {
      const put = (batch: readonly KeyedRecord[]) => putBatch(client, batch, stopping.signal);
      return appendSource(io, source, { prefix, put, inFlightMax: options.inFlight, signal: stopping.signal });
    });
    if (stoppedBy !== undefined) {
      const message = `stopped. Committed records: ${outcome.committed}. ${advice.again}`;
      throw new CliError(message, { exitCode: signalExitCode(stoppedBy) });
    }
    throwFailure(outcome, source, advice);
  } finally {
    ignoreSignals();
    await source.close();
  }
}

export interface AppendTask extends Omit<Pipeline, "emit"> {
  readonly prefix: string;
}

/** Writes all records of a source. Tests replace `put` and need no service. */
export async function appendSource(io: Io, source: Source, task: AppendTask): Promise<Outcome> {
  const bar = progress(io, source.linesTotal);
  try {
    return await appendInOrder(inBatches(source.records, task.prefix, BATCH_BOUNDS), {
      ...task,
      put: firstAlone(task.put),
      async emit(committed) {
        bar.clear();
        // We continue even if the reader has closed the pipe.
        await io.printLine(committed.map(({ record, txId }) => `${txId} ${record.key}`).join("\n"));
        bar.advance(committed.at(-1)?.record.line ?? 0);
      },
    });
  } finally {
    bar.stop();
  }
}

/**
 * Sends the first batch alone. It has only one record. If its key has other data, the prefix is in
 * use and we stop.
 */
function firstAlone(put: AppendTask["put"]): AppendTask["put"] {
  let first: ReturnType<AppendTask["put"]> | undefined;
  return async (batch) => {
    if (first === undefined) {
      first = put(batch);
      return first;
    }
    const [fate] = await first;
    return fate !== undefined && "error" in fate ? [fate] : put(batch);
  };
}

function throwFailure({ failed, inputError, committed }: Outcome, { name }: Source, advice: Advice): void {
  if (failed !== undefined) {
    const { record, error } = failed;
    throw new CliError(`line ${record.line} of ${name} ${fateOf(record, error, advice)}`, { cause: error });
  }
  if (inputError !== undefined) {
    const reason = clauseOf(inputError);
    const message = `${name}: ${reason}. Committed records before it: ${committed}. The later lines were not sent. Mend that line. ${advice.again}`;
    throw new CliError(message, { cause: inputError });
  }
}

function fateOf({ key }: KeyedRecord, error: unknown, advice: Advice): string {
  const { txId } = fieldsOf(error);
  switch (errorCode(error)) {
    case "conflict":
      return `was not written, because the record ${key} already has another value. ${advice.conflict}`;
    case "undecided":
      return `is undecided: ${typeof txId === "string" ? txId : "it"} may still commit. ${advice.again}`;
    default:
      return `was not written: ${clauseOf(error)}. ${advice.again}`;
  }
}

interface Advice {
  readonly again: string;
  readonly conflict: string;
}

function adviceFor({ keyColumn }: AppendOptions, prefix: string): Advice {
  const how = keyColumn === undefined ? ` with --prefix ${shellWord(prefix)}` : "";
  return {
    again: `To continue, run the command again${how}; no line is written twice`,
    conflict:
      keyColumn === undefined ? "Choose another --prefix" : "Remove that line, or change the record with `sealane put`",
  };
}
