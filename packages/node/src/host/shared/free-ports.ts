/**
 * Finds ports that stay free while nobody listens on them. Port 0 is unfit for that: it gives a
 * port of the range from which the system also serves every outgoing connection.
 */
import { randomInt } from "node:crypto";
import { once } from "node:events";
import { createServer, type Server } from "node:net";
import { errorCode } from "@sealane/wire";

/** That range begins at 32,768 on Linux, and at 49,152 on macOS and Windows. */
const PORT_MIN = 10_000;
const PORT_END = 32_768;
const MISSES_MAX = 100;

/**
 * Returns different free ports of 127.0.0.1, for a server that listens later or starts again. Only
 * a program that asks for the same number can take one.
 * @throws the system's error if no port can be opened.
 */
export async function freePorts(count: number): Promise<number[]> {
  // Each port stays open until the end, so that none is found twice.
  const held = new Map<number, Server>();
  try {
    for (let misses = 0; held.size < count; ) {
      const port = randomInt(PORT_MIN, PORT_END);
      const server = createServer();
      try {
        await once(server.listen({ host: "127.0.0.1", port }), "listening");
        held.set(port, server);
      } catch (error) {
        // Windows answers EACCES for the ports that it reserves.
        const isTaken = errorCode(error) === "EADDRINUSE" || errorCode(error) === "EACCES";
        if (!isTaken || ++misses > MISSES_MAX) throw error;
      }
    }
    return [...held.keys()];
  } finally {
    await Promise.all([...held.values()].map((server) => once(server.close(), "close")));
  }
}
