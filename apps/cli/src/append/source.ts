/** Opens the input of `append`: a file or stdin. */
import { createHash, randomBytes } from "node:crypto";
import { type FileHandle, open } from "node:fs/promises";
import { errorCode } from "@sealane/wire";
import { CliError } from "../cli-error.js";
import type { Io } from "../io.js";
import type { InputRecord, ReadOptions } from "./reader.js";
import { type Reading, readRecords } from "./records.js";
import { unpacked } from "./text.js";

/** 64 bits in hex, so that two different files never get the same prefix by chance. */
const PREFIX_DIGITS = 16;
/** A batch does not wait for the next read. So one read should fill many batches. */
const CHUNK_BYTES = 1024 * 1024;

export interface Source {
  readonly records: AsyncIterable<Iterable<InputRecord>>;
  /** The name of the source in messages. */
  readonly name: string;
  /** The default prefix of keys: a hash of a file's content, or random for a stream. */
  readonly prefix: string;
  /** Undefined for a stream. */
  readonly linesTotal: number | undefined;
  close(): Promise<void>;
}

/**
 * @param path - A file, or "-" for stdin.
 * @throws {CliError} when the file cannot be read, or has an invalid line.
 */
export async function openSource(path: string, io: Io, options: ReadOptions = {}): Promise<Source> {
  const name = path === "-" ? "stdin" : `"${path}"`;
  const reading = { ...options, path, note: (message: string) => io.warnLine(`sealane: ${name}: ${message}.`) };
  if (path === "-") {
    if (io.stdinIsTerminal) io.warnLine("sealane: type one JSON value on each line, and press Ctrl-D at the end.");
    // A typo in the first line must not wait for the second row of a table.
    const typed = io.stdinIsTerminal ? { ...reading, path: "typed.json" } : reading;
    return { ...streamSource(io.stdin, typed), name, close: async () => {} };
  }
  let handle: FileHandle | undefined;
  try {
    handle = await open(path, "r");
    const stats = await handle.stat();
    if (stats.isDirectory()) throw new CliError(`"${path}" is a directory, not a file of records`);
    const close = handle.close.bind(handle);
    // A named pipe, such as a shell's <(…), can be read only once.
    if (!stats.isFile())
      return { ...streamSource(handle.createReadStream({ autoClose: false }), reading), name, close };
    const fromStart = { autoClose: false, start: 0, highWaterMark: CHUNK_BYTES };
    const { digest, lines } = await survey(name, handle.createReadStream(fromStart), reading);
    const records = readRecords(unpacked(handle.createReadStream(fromStart)), { ...reading, note() {} });
    return { records, name, prefix: digest.slice(0, PREFIX_DIGITS), linesTotal: lines, close };
  } catch (cause) {
    await handle?.close();
    if (cause instanceof CliError) throw cause;
    const reason = errorCode(cause) === "ENOENT" ? "there is no such file" : "check its permissions";
    throw new CliError(`"${path}" cannot be read: ${reason}`, { cause });
  }
}

function streamSource(
  chunks: AsyncIterable<Uint8Array>,
  reading: Reading,
): Pick<Source, "records" | "prefix" | "linesTotal"> {
  const records = readRecords(unpacked(chunks), { ...reading, isEndless: true });
  return { records, prefix: randomBytes(PREFIX_DIGITS / 2).toString("hex"), linesTotal: undefined };
}

/**
 * Returns the SHA-256 of the unpacked content in hex, and the last line that has a record. It
 * checks every record first. Otherwise somebody would fix one after a part is written, and the
 * fixed file would write that part again, under its new prefix.
 */
async function survey(
  name: string,
  chunks: AsyncIterable<Uint8Array>,
  reading: Reading,
): Promise<{ digest: string; lines: number }> {
  const hash = createHash("sha256");
  async function* hashed(): AsyncGenerator<Uint8Array, void, undefined> {
    for await (const chunk of unpacked(chunks)) {
      hash.update(chunk);
      yield chunk;
    }
  }
  let lines = 0;
  try {
    for await (const group of readRecords(hashed(), reading)) for (const { line } of group) lines = line;
  } catch (cause) {
    throw cause instanceof CliError ? new CliError(`${name}: ${cause.message}. Nothing was written`, { cause }) : cause;
  }
  return { digest: hash.digest("hex"), lines };
}
