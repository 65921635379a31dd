/** Keeps a file that has to be read several times. A large one waits in a private file. */
import { randomUUID } from "node:crypto";
import { type FileHandle, open, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { errorMessage } from "@sealane/wire";
import { ClientError } from "../errors.js";
import { throwIfAborted } from "../waits.js";

const MEMORY_BYTES_MAX = 8 * 1_048_576;
const READ_BYTES = 262_144;

/** A reader may drop its stream without a word. Node.js fails if it has to close such a file. */
const dropped = new FinalizationRegistry<FileHandle>((file) => void file.close().catch(() => {}));

export class Spool {
  readonly #signal: AbortSignal | undefined;
  /** The first parts. The file has the rest. */
  #parts: Uint8Array[] = [];
  #file: FileHandle | undefined;

  constructor(signal: AbortSignal | undefined) {
    this.#signal = signal;
  }

  /** Call it once. @throws {ClientError} `storage-failed`, and what `parts` throws. */
  async fill(parts: AsyncIterable<Uint8Array | string>): Promise<void> {
    let total = 0;
    for await (const part of parts) {
      const bytes = typeof part === "string" ? new TextEncoder().encode(part) : part;
      total += bytes.length;
      if (total <= MEMORY_BYTES_MAX) this.#parts.push(bytes);
      else await this.#write(bytes).catch(explain);
    }
  }

  async *read(): AsyncGenerator<Uint8Array, void> {
    throwIfAborted(this.#signal);
    yield* this.#parts;
    for (let at = 0; this.#file !== undefined;) {
      throwIfAborted(this.#signal);
      const { buffer, bytesRead } = await this.#file.read(new Uint8Array(READ_BYTES), 0, READ_BYTES, at).catch(explain);
      if (bytesRead === 0) return;
      at += bytesRead;
      yield buffer.subarray(0, bytesRead);
    }
  }

  async close(): Promise<void> {
    this.#parts = [];
    await this.#file?.close();
  }

  async #write(bytes: Uint8Array): Promise<void> {
    if (this.#file === undefined) {
      const path = join(tmpdir(), `sealane-report-${randomUUID()}`);
      this.#file = await open(path, "wx+", 0o600);
      dropped.register(this, this.#file);
      // Without a name, the values vanish also when the process is killed.
      await rm(path);
    }
    await this.#file.appendFile(bytes);
  }
}

function explain(cause: unknown): never {
  const message = `a large report with time stamps or witnesses needs room in ${tmpdir()}: ${errorMessage(cause)}`;
  throw new ClientError("storage-failed", message, { retryable: false, cause });
}
