/** Answers what clients ask about the log of a service (docs/spec/witnesses.md §13). */
import { open } from "node:fs/promises";
import { join } from "node:path";
import { base64, errorCode } from "@sealane/wire";
import { inTime } from "../in-time.js";

/** A backup forwards the answer, which must not hold up the entries behind it. */
const PIECE_BYTES = 192 * 1024;
/** The node waits three seconds for an answer. */
const HOLD_MS = 1_000;
const ROUNDS_MAX = 4_096;
const ABSENT: readonly unknown[] = ["ENOENT", "ENOTDIR", "EISDIR"];

/** @param path - The node has checked that it stays inside the log. */
export async function pieceOfLog(folder: string, path: string, offset: number): Promise<object> {
  try {
    const file = await open(join(folder, "log", path));
    try {
      const length = Math.max(0, (await file.stat()).size - offset);
      const { buffer, bytesRead } = await file.read(new Uint8Array(Math.min(length, PIECE_BYTES)), {
        position: offset,
      });
      return { base64: base64(buffer.subarray(0, bytesRead)), hasMore: bytesRead < length };
    } finally {
      await file.close();
    }
  } catch (error) {
    if (ABSENT.includes(errorCode(error))) return { hasMore: false };
    throw error;
  }
}

/** A round may take longer than a request. So a client names it, and asks until it is done. */
export class AskedRounds {
  readonly #rounds = new Map<string, Promise<string | undefined>>();

  /** @param begin - Its promise never rejects. */
  async answer(id: string, begin: () => Promise<string | undefined>): Promise<object> {
    const round = this.#rounds.get(id) ?? begin();
    this.#rounds.set(id, round);
    // A client whose round is forgotten gets a new one.
    for (const [oldest] of this.#rounds) {
      if (this.#rounds.size <= ROUNDS_MAX) break;
      this.#rounds.delete(oldest);
    }
    return inTime(round, HOLD_MS, () => new Error()).then(
      (problem) => {
        this.#rounds.delete(id);
        return { isDone: true, problem };
      },
      () => ({ isDone: false }),
    );
  }
}
