/**
 * Locks on a directory that need no file in it. Only one process can listen on a name, and the
 * system frees the name when that process ends.
 */
import { createHash } from "node:crypto";
import type { Stats } from "node:fs";
import { realpath } from "node:fs/promises";
import { createServer } from "node:net";
import { setImmediate as nextTurn } from "node:timers/promises";
import { errorCode } from "@sealane/wire";
import type { Found } from "./directory-lock.js";

/** Like `lockWithSocket`, for Windows. There Node.js has named pipes, and no Unix sockets. */
export async function lockWithPipe(directory: string): Promise<Found> {
  // The real path is the same for each spelling of the directory. Some RAM disks have none.
  const path = await realpath(directory).catch(() => undefined);
  if (path === undefined) return "unsupported";
  return lockWithName(`\\\\.\\pipe\\sealane-${createHash("sha256").update(path).digest("hex")}`);
}

/**
 * Like `lockWithSocket`, for an attested node on Linux. It must not connect to a socket in its
 * directory, because the host could make that a link to any socket of the machine.
 */
export function lockWithAbstractSocket({ dev, ino }: Pick<Stats, "dev" | "ino">): Promise<Found> {
  return lockWithName(`\0sealane-${dev}-${ino}`);
}

function lockWithName(name: string): Promise<Found> {
  const server = createServer((visitor) => visitor.destroy()).unref();
  // The callbacks of a server need `process.nextTick`, which the fake timers of Sinon stop. Its
  // handle is closed at the end of this turn.
  const release = (): Promise<void> => {
    server.close();
    return nextTurn().then(() => nextTurn());
  };
  return new Promise((resolve) => {
    server.on("error", (cause) => resolve(errorCode(cause) === "EADDRINUSE" ? "held" : "unsupported"));
    server.listen({ path: name, exclusive: true }, () => resolve({ release }));
    if (server.listening) resolve({ release });
  });
}
