/** `sealane append`: writes each line of an NDJSON file as one record. */
import { BATCH_RECORDS_MAX } from "@sealane/wire/api";
import type { Command } from "commander";
import { inBatches } from "../append/batches.js";
import { readLines } from "../append/lines.js";
import { appendInOrder, type KeyedRecord, type Outcome, type Pipeline } from "../append/pipeline.js";
import { progress } from "../append/progress.js";
import { putBatch } from "../append/put-batch.js";
import { openSource, type Source } from "../append/source.js";
import { CliError, errorCode } from "../cli-error.js";
import { type Io, type StopSignal, signalExitCode } from "../io.js";
import { sentenceOf } from "../sentence.js";
import { keyPrefix, wholeNumber } from "../values.js";
import { addServiceOptions, type ServiceOptions, withService } from "./service-options.js";

interface AppendOptions extends ServiceOptions {
  readonly prefix?: string;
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
  const command = program
    .command("append")
    .summary("write records from a file")
    .description(
      "Write each line of newline-delimited JSON as one record. Prints the transaction id and the key of each committed record, in the order of " +
        "the lines. The key is PREFIX-LINE. You can run the command again with the same prefix: it writes nothing twice, and never replaces other data.",
    )
    .argument("[file]", "the file, or - for stdin", "-")
    .option(
      "--prefix <name>",
      "the start of each key (default: a hash of the file's content, or random for stdin)",
      keyPrefix,
    )
    .option(
      "--in-flight <n>",
      `how many requests run at the same time; each writes up to ${BATCH_RECORDS_MAX} lines`,
      wholeNumber(1, IN_FLIGHT_MAX),
      IN_FLIGHT_DEFAULT,
    );
  addServiceOptions(command)
    .addHelpText("after", "\nExample:\n  $ sealane append records.ndjson --service-cert service.pem > transactions.txt")
    .action((file: string, options: AppendOptions) => append(io, file, options));
}

async function append(io: Io, file: string, options: AppendOptions): Promise<void> {
  const source = await openSource(file, io);
  const prefix = options.prefix ?? source.prefix;
  const stopping = new AbortController();
  let stoppedBy: StopSignal | undefined;
  const ignoreSignals = io.onStopSignal((signal) => {
    if (stoppedBy !== undefined) io.exit(signalExitCode(signal));
    stoppedBy = signal;
    stopping.abort();
  });
  try {
    const outcome = await withService(options, (client) => {
      const put = (batch: readonly KeyedRecord[]) => putBatch(client, batch, stopping.signal);
      return appendSource(io, source, { prefix, put, inFlightMax: options.inFlight, signal: stopping.signal });
    });
    if (stoppedBy !== undefined) {
      const message = `stopped. Committed records: ${outcome.committed}. ${again(prefix)}`;
      throw new CliError(message, { exitCode: signalExitCode(stoppedBy) });
    }
    throwFailure(outcome, source, prefix);
  } finally {
    ignoreSignals();
    await source.close();
  }
}

export interface AppendTask {
  readonly prefix: string;
  readonly put: Pipeline["put"];
  readonly inFlightMax: number;
  readonly signal?: AbortSignal;
}

/** Writes all records of a source. Tests replace `put` and need no service. */
export async function appendSource(io: Io, source: Source, task: AppendTask): Promise<Outcome> {
  const bar = progress(io, source.linesTotal);
  try {
    return await appendInOrder(inBatches(readLines(source.chunks), task.prefix, BATCH_BOUNDS), {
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

function throwFailure({ failed, inputError, committed }: Outcome, { name }: Source, prefix: string): void {
  if (failed !== undefined) {
    const { record, error } = failed;
    throw new CliError(`line ${record.line} of ${name} ${fateOf(record, error, prefix)}`, { cause: error });
  }
  if (inputError !== undefined) {
    const reason = withoutFullStop(sentenceOf(inputError));
    const message = `${name}: ${reason}. Committed records before it: ${committed}. The later lines were not sent. Mend that line. ${again(prefix)}`;
    throw new CliError(message, { cause: inputError });
  }
}

function fateOf({ key }: KeyedRecord, error: unknown, prefix: string): string {
  const txId: unknown = Reflect.get(Object(error), "txId");
  switch (errorCode(error)) {
    case "conflict":
      return `was not written, because the record ${key} already has another value. Choose another --prefix`;
    case "undecided":
      return `is undecided: ${typeof txId === "string" ? txId : "it"} may still commit. ${again(prefix)}`;
    default:
      return `was not written: ${withoutFullStop(sentenceOf(error))}. ${again(prefix)}`;
  }
}

function again(prefix: string): string {
  return `To continue, run the command again with --prefix ${prefix}; no line is written twice`;
}

function withoutFullStop(sentence: string): string {
  return sentence.replace(/\.$/, "");
}
