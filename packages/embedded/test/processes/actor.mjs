/**
 * A program that does what a test says. They talk over a port, because Windows' Node.js under Wine
 * cannot use a pipe of Linux.
 */
import { once } from "node:events";
import { connect, createServer } from "node:net";
import { createInterface } from "node:readline";

const [port, entry] = process.argv.slice(2);
const heard = [];
let ledger;

const steps = {
  async open(folder, options) {
    const module = await import(entry);
    ledger = await (module.embedded ?? module).open(folder, options);
  },
  put: async (key, value, options) => (await ledger.put(key, value, options)).status,
  get: async (key) => (await ledger.get(key)).value,
  close: () => ledger.close(),
  /** Blocks the event loop, as a breakpoint does. */
  block: () => void setImmediate(() => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0)),

  // A stranger knows an address, and never reads the folder. Bytes are latin1.
  async listen(path, { answer, relayTo }) {
    const server = createServer((socket) => {
      socket.on("error", () => {}).on("data", (bytes) => heard.push(bytes.toString("latin1")));
      if (answer) socket.write(answer, "latin1");
      if (!relayTo) return;
      const holder = connect(relayTo).on("error", () => socket.destroy());
      socket.pipe(holder).pipe(socket);
      holder.on("data", (bytes) => heard.push(`<${bytes.toString("latin1")}`));
    });
    await once(server.listen(path), "listening");
  },
  heard: () => heard,
  /** @returns all that comes back until the other side closes. */
  async send(path, bytes) {
    const chunks = [];
    const socket = connect(path).on("data", (chunk) => chunks.push(chunk));
    socket.write(bytes, "latin1");
    await new Promise((resolve) => socket.on("error", () => {}).on("close", resolve));
    return Buffer.concat(chunks).toString("latin1");
  },
};

const test = connect(Number(port), "127.0.0.1");
for await (const line of createInterface({ input: test })) {
  const [name, ...args] = JSON.parse(line);
  const outcome = await (async () => steps[name](...args))().then(
    (result) => ({ result }),
    ({ code, message }) => ({ error: { code, message } }),
  );
  test.write(`${JSON.stringify(outcome)}\n`);
}
process.exit();
