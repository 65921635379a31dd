/**
 * The lock on a directory for Windows, where Node.js has named pipes and no Unix sockets. Only one
 * process can listen on a name, and Windows frees the name when that process ends.
 */
import { createHash } from "node:crypto";
import { realpath } from "node:fs/promises";
import { createServer } from "node:net";
import { errorCode } from "@sealane/wire";
import type { DirectoryLock } from "./directory-lock.js";

/** Like `lockWithSocket`. */
export async function lockWithPipe(directory: string): Promise<DirectoryLock | "held" | "unsupported"> {
  // The real path is the same for each spelling of the directory. Some RAM disks have none.
  const path = await realpath(directory).catch(() => undefined);
  if (path === undefined) return "unsupported";
  const name = `\\\\.\\pipe\\sealane-${createHash("sha256").update(path).digest("hex")}`;
  const server = createServer((visitor) => visitor.destroy()).unref();
  const release = () => new Promise<void>((resolve) => server.close(() => resolve()));
  return new Promise((resolve) => {
    server.on("error", (cause) => resolve(errorCode(cause) === "EADDRINUSE" ? "held" : "unsupported"));
    server.listen({ path: name, exclusive: true }, () => resolve({ release }));
  });
}
