/**
 * The lock on a directory for Windows, where Node.js has named pipes and no Unix sockets. Only one
 * process can listen on a name, and Windows frees the name when that process ends.
 */
import { createHash } from "node:crypto";
import { realpath } from "node:fs/promises";
import { createServer, type Server } from "node:net";
import { errorCode } from "@sealane/wire";

export class PipeLock {
  readonly #server: Server;

  private constructor(server: Server) {
    this.#server = server;
  }

  /** Like `DirectoryLock.take`. */
  static async take(directory: string): Promise<PipeLock | "held" | "unsupported"> {
    // The real path is the same for each spelling of the directory. Some RAM disks have none.
    const path = await realpath(directory).catch(() => undefined);
    if (path === undefined) return "unsupported";
    const name = `\\\\.\\pipe\\sealane-${createHash("sha256").update(path).digest("hex")}`;
    const server = createServer((visitor) => visitor.destroy()).unref();
    return new Promise((resolve) => {
      server.on("error", (cause) => resolve(errorCode(cause) === "EADDRINUSE" ? "held" : "unsupported"));
      server.listen({ path: name, exclusive: true }, () => resolve(new PipeLock(server)));
    });
  }

  /** Idempotent. */
  async release(): Promise<void> {
    await new Promise((resolve) => this.#server.close(resolve));
  }
}
