/** A TCP proxy between a client and a node. It counts round trips, and can lose connections. */
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { onTestFinished } from "vitest";

/** An answer waits this long, so that all which the client sends before it is one flight. */
const DELAY_MS = 50;

export async function linkTo(address: string) {
  const connections = [];
  const server = createServer((client) => {
    const node = connect(Number(address.split(":")[1]), "127.0.0.1");
    const connection = { client, node, flights: 0, lostBytes: 0, isDropped: false, isEndedByNode: false };
    let isClientsTurn = true;
    connections.push(connection);
    client.on("data", (bytes) => {
      if (isClientsTurn) connection.flights += 1;
      isClientsTurn = false;
      if (connection.isDropped) connection.lostBytes += bytes.length;
      else link.toNode(() => node.write(bytes));
    });
    const later = (pass: () => void) => setTimeout(() => connection.isDropped || pass(), DELAY_MS);
    node.on("data", (bytes) =>
      later(() => {
        isClientsTurn = true;
        link.toClient(() => client.write(bytes));
      }),
    );
    node
      .on("error", () => {})
      .on("close", () => {
        connection.isEndedByNode = true;
        later(() => client.end());
      });
    client.on("error", () => {}).on("close", () => node.destroy());
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => {
    for (const { client } of connections) client.destroy();
    server.close();
  });
  const link = {
    address: `127.0.0.1:${server.address().port}`,
    connections,
    toNode: (pass: () => void) => pass(),
    toClient: (pass: () => void) => pass(),
    /** Holds back the next bytes in one direction. @returns a function that lets them go on. */
    async hold(way: "toNode" | "toClient"): Promise<() => void> {
      const held = [];
      await new Promise((resolve) => {
        link[way] = (pass) => resolve(held.push(pass));
      });
      return () => {
        link[way] = (pass) => pass();
        for (const pass of held) if (!connections.at(-1).isDropped) pass();
      };
    },
    /** From now on the open connections carry nothing, and neither end is told. */
    drop(): void {
      for (const connection of connections) connection.isDropped = true;
    },
  };
  return link;
}
