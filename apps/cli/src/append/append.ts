/** Reads a file, and writes or prints its records. */
import { errorCode, fieldsOf, safeText } from "@sealane/wire";
import { BATCH_RECORDS_MAX, writeJson } from "@sealane/wire/api";
import { CliError } from "../cli-error.js";
import { withRecords } from "../commands/records.js";
import type { ServiceOptions } from "../commands/service-options.js";
import { type Io, type StopSignal, signalExitCode } from "../io.js";
import { clauseOf } from "../sentence.js";
import { shell } from "../shell.js";
import { inBatches } from "./batches.js";
import { appendInOrder, type KeyedRecord, type Outcome, type Pipeline } from "./pipeline.js";
import { progress } from "./progress.js";
import { putBatch } from "./put-batch.js";
import type { ReadOptions } from "./reader.js";
import { openSource, type Source } from "./source.js";

export interface AppendOptions extends ServiceOptions, ReadOptions {
  readonly dryRun?: boolean;
  readonly inFlight: number;
}

/**
 * 64 KiB of JSON hold at most 32,768 values, so a node never refuses a batch for their number. It
 * also gives more room to requests that are not longer.
 */
const BATCH_BOUNDS = { recordsMax: BATCH_RECORDS_MAX, bytesMax: 65_000 };

export async function dryRun(io: Io, file: string, options: AppendOptions): Promise<void> {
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

export async function append(io: Io, file: string, options: AppendOptions): Promise<void> {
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
    const message = `${name}: ${reason}. Committed records before it: ${committed}. The later lines were not sent. Fix that line. ${advice.again}`;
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
  const how = keyColumn === undefined ? ` with --prefix ${shell.word(prefix)}` : "";
  return {
    again: `To continue, run the command again${how}; no line is written twice`,
    conflict:
      keyColumn === undefined ? "Choose another --prefix" : "Remove that line, or change the record with `sealane put`",
  };
}
