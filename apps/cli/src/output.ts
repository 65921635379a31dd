/** Writes to stdout, and tells a reader that has left from output that is lost. */
import { fstatSync, writeFileSync } from "node:fs";
import type { Writable } from "node:stream";
import { errorCode, safeLines } from "@sealane/wire";
import { diskProblem } from "./sentence.js";

/** The codes for a pipe or socket that its reader has closed, on Linux, macOS and Windows. */
const CLOSED = new Set(["EPIPE", "ECONNRESET", "ENOTCONN", "EOF"]);

export interface Output {
  /**
   * Writes a line to stdout, or several, and waits while the reader is slow.
   * @returns false when nobody reads the output any more, as in `sealane ledger show | head`, or
   * when it cannot be written.
   */
  printLine(text: string): Promise<boolean>;
  /**
   * Waits until all lines are written.
   * @returns false if output was lost, as on a full disk. A reader that has left is no loss.
   */
  flush(): Promise<boolean>;
}

/**
 * After the first error, the output ends but the work continues. So a node does not die of a full
 * log disk, and no write is left half done.
 * @param warnLine - Gets one line as soon as output is lost.
 */
export function outputTo(stream: Writable & { readonly fd: number }, warnLine: (text: string) => void): Output {
  let state: "open" | "closed" | "failed" = "open";
  function end(error: unknown): void {
    if (state !== "open") return;
    const code = errorCode(error) ?? "unknown error";
    state = CLOSED.has(code) ? "closed" : "failed";
    if (state === "closed") return;
    const what = `the output is incomplete, because stdout cannot be written: ${diskProblem(error) ?? code}`;
    warnLine(`sealane: ${what}. Do not use that output. This does not undo what the command changes.`);
  }
  stream.on("error", end);
  const isFile = fstatSync(stream.fd).isFile();
  let written = Promise.resolve();

  return {
    async printLine(text) {
      if (state !== "open") return false;
      const line = `${safeLines(text)}\n`;
      if (isFile) {
        // The stream of Node.js does not notice when a file takes only a part of a write.
        try {
          writeFileSync(stream.fd, line);
        } catch (error) {
          end(error);
        }
        return state === "open";
      }
      let hasRoom = true;
      written = new Promise((resolve) => {
        hasRoom = stream.write(line, (error) => resolve(error ? end(error) : undefined));
      });
      if (!hasRoom) await written;
      return state === "open";
    },
    async flush() {
      await written;
      return state !== "failed";
    },
  };
}
