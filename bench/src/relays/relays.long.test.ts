import { once } from "node:events";
import { connect, createServer } from "node:net";
import { expect, onTestFinished, test } from "vitest";
// The relays are a process, which needs the built files.
import { Relays } from "../../dist/relays/relays.js";

test.runIf(process.platform === "linux").each([0, 40])(
  "relays with a delay of %i ms keep every byte in order, and count it for the end that gets it",
  async (delayMs) => {
    const answer = Uint8Array.from({ length: 8 * 1024 * 1024 }, (_, index) => index % 251);
    const server = createServer({ allowHalfOpen: true }, (socket) =>
      socket.resume().on("end", () => socket.end(answer)),
    );
    await once(server.listen({ host: "127.0.0.1", port: 0 }), "listening");
    const relays = new Relays(delayMs);
    onTestFinished(() => relays.stop().then(() => void server.close()));
    await relays.assign(2, process.pid);
    const socket = connect({ host: "127.0.0.1", port: await relays.before(0, server.address().port) });
    socket.end("question");
    expect(Buffer.concat(await socket.toArray()).equals(answer)).toBe(true);
    expect(await Promise.all([0, 1, 2].map((index) => relays.received(index)))).toEqual([8, 0, answer.length]);
  },
);
