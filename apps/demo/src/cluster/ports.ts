/** Ports for nodes, proxies and the page, on the loopback address. */
import { once } from "node:events";
import { type AddressInfo, createServer, type Server } from "node:net";
import { freePorts } from "@sealane/node/testing";
import { errorCode, errorMessage } from "@sealane/wire";
import { DemoError } from "../errors.js";

export const LOOPBACK = "127.0.0.1";

/**
 * @param port - 0 takes any free port.
 * @param advice - What to do if the port is taken.
 * @returns the port on which the server listens. @throws {DemoError}
 */
export async function listen(server: Server, port: number, advice = "Stop the program that has it"): Promise<number> {
  await once(server.listen({ host: LOOPBACK, port }), "listening").catch((cause: unknown) => {
    const isTaken = errorCode(cause) === "EADDRINUSE";
    const why = isTaken ? `is already in use. ${advice}` : `cannot be opened (${errorMessage(cause)})`;
    throw new DemoError(`port ${port} ${why}`, { cause });
  });
  return (server.address() as AddressInfo).port; // it listens on TCP
}

/**
 * Finds free ports that the system does not give to other programs by itself.
 * @param preferred - The ports to try. Another port replaces one that is undefined or taken.
 */
export async function choosePorts(preferred: readonly (number | undefined)[]): Promise<number[]> {
  // The preferred ports stay open meanwhile, so that none of them is found again.
  const held: Server[] = [];
  try {
    const ports: (number | undefined)[] = [];
    for (const port of preferred) {
      const server = createServer();
      held.push(server);
      ports.push(port === undefined ? undefined : await listen(server, port).catch(() => undefined));
    }
    const others = await freePorts(ports.filter((port) => port === undefined).length);
    return ports.map((port) => port ?? others.pop() ?? 0);
  } finally {
    await Promise.all(held.map((server) => new Promise((resolve) => server.close(resolve))));
  }
}
