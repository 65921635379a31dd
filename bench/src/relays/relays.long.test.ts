import { once } from "node:events";
import { connect, createServer } from "node:net";
import { freePorts } from "@sealane/node/testing";
import { expect, onTestFinished, test } from "vitest";
import { Worker } from "../measure/worker.js";

test.runIf(process.platform === "linux").each([0, 40])(
  "relays with a delay of %i ms keep every byte in order, and count it for the end that gets it",
  async (delayMs) => {
    const answer = Uint8Array.from({ length: 8 * 1024 * 1024 }, (_, index) => index % 251);
    const server = createServer({ allowHalfOpen: true }, (socket) =>
      socket.resume().on("end", () => socket.end(answer)),
    );
    await once(server.listen({ host: "127.0.0.1", port: 0 }), "listening");
    const relays = new Worker(new URL("../../dist/relays/relay-process.js", import.meta.url));
    onTestFinished(() => relays.stop().then(() => void server.close()));
    await relays.call("assign", 2, process.pid);
    const [port] = await freePorts(1);
    await relays.call("open", 0, port, server.address().port, delayMs);
    const socket = connect({ host: "127.0.0.1", port });
    socket.end("question");
    expect(Buffer.concat(await socket.toArray()).equals(answer)).toBe(true);
    expect(await Promise.all([0, 1, 2].map((index) => relays.call("received", index)))).toEqual([8, 0, answer.length]);
  },
);
