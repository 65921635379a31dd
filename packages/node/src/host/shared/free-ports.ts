/**
 * Finds ports that stay free while nobody listens on them. Port 0 is unfit for that: it gives a
 * port of the range from which the system also serves every outgoing connection.
 */
import { randomInt } from "node:crypto";
import { createSocket, type Socket } from "node:dgram";
import { once } from "node:events";
import { createServer } from "node:net";
import { errorCode } from "@sealane/wire";

const HOST = "127.0.0.1";
/** That range begins at 32,768 on Linux, and at 49,152 on macOS and Windows. */
const PORT_MIN = 10_000;
const PORT_END = 32_768;
const MISSES_MAX = 100;
const CLAIMS_MAX = 256;

/**
 * The UDP ports with the numbers that were returned last. They carry no data. They keep other
 * processes from finding the port of a server that is down, as tests that run side by side would.
 */
const claims: Socket[] = [];

/**
 * Returns different free ports of 127.0.0.1, for a server that listens later or starts again. No
 * other call, in any process, returns one of them until this process has ended or has asked for 256
 * more. Only a program that asks for the same number can take one.
 * @throws the system's error if no port can be opened.
 */
export async function freePorts(count: number): Promise<number[]> {
  const ports = new Set<number>();
  for (let misses = 0; ports.size < count;) {
    const port = randomInt(PORT_MIN, PORT_END);
    let claim: Socket | undefined;
    try {
      // The claim comes first, because even a short look would disturb a server that starts again.
      claim = await claimOf(port);
      const server = createServer();
      await once(server.listen({ host: HOST, port }), "listening");
      await once(server.close(), "close");
    } catch (error) {
      claim?.close();
      // Windows answers EACCES for the ports that it reserves.
      const isTaken = errorCode(error) === "EADDRINUSE" || errorCode(error) === "EACCES";
      if (!isTaken || ++misses > MISSES_MAX) throw error;
      continue;
    }
    ports.add(port);
    if (claim !== undefined && claims.push(claim) > CLAIMS_MAX) claims.shift()?.close();
  }
  return [...ports];
}

/**
 * @returns undefined where a program may not use UDP. The port is then still good for TCP.
 * @throws EADDRINUSE if the port is claimed already.
 */
async function claimOf(port: number): Promise<Socket | undefined> {
  let socket: Socket | undefined;
  try {
    socket = createSocket("udp4");
    socket.unref(); // Deno ignores this once the socket is bound.
    await once(socket.bind({ address: HOST, port, exclusive: true }), "listening");
    return socket;
  } catch (error) {
    socket?.close();
    if (errorCode(error) === "EADDRINUSE") throw error;
    return undefined;
  }
}
