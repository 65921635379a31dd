import { once } from "node:events";
import { connect, createServer, type Server, type Socket } from "node:net";
import { afterEach, expect, test } from "vitest";
import { LinkProxy, type LinkProxyOptions } from "./link-proxy.js";

const ALICE = "a".repeat(64);
const BOB = "b".repeat(64);

const closers: (() => unknown)[] = [];
afterEach(async () => {
  for (const close of closers.splice(0).reverse()) await close();
});

/** u32 size | u64 type | u64 length of the id | id | payload. */
function frame(sender: string, payload: string): Buffer {
  const bytes = Buffer.alloc(84 + payload.length);
  bytes.writeUInt32LE(80 + payload.length, 0);
  bytes.writeBigUInt64LE(64n, 12);
  bytes.write(sender, 20, "latin1");
  bytes.write(payload, 84, "latin1");
  return bytes;
}

/** The shortest frame: a size of 1 and one byte. */
const ANSWER = "\x01\0\0\0!";

/** A node that answers every chunk with `ANSWER`. */
async function echoNode(): Promise<{ server: Server; port: number; received: () => string }> {
  let received = "";
  const server = createServer((socket) => {
    socket.on("error", () => socket.destroy());
    socket.on("data", (chunk) => {
      received += chunk.toString("latin1");
      socket.write(ANSWER, "latin1");
    });
    closers.push(() => socket.destroy());
  });
  server.listen(0, "127.0.0.1");
  await once(server, "listening");
  closers.push(() => server.close());
  const address = server.address();
  if (address === null || typeof address === "string") throw new Error("no port");
  return { server, port: address.port, received: () => received };
}

async function proxied(options: Partial<LinkProxyOptions>): Promise<LinkProxy> {
  const proxy = await LinkProxy.open({ listener: 1, port: 0, targetPort: 1, ...options });
  closers.push(() => proxy.close());
  return proxy;
}

async function dial(proxy: LinkProxy): Promise<Socket> {
  const [host, port] = proxy.address.split(":");
  const socket = connect({ host: String(host), port: Number(port) });
  socket.on("error", () => socket.destroy());
  closers.push(() => socket.destroy());
  await once(socket, "connect");
  return socket;
}

const closed = (socket: Socket) => (socket.destroyed ? Promise.resolve() : once(socket, "close"));

test("bytes pass both ways, however the first frame is split", async () => {
  const node = await echoNode();
  const proxy = await proxied({ targetPort: node.port });
  const socket = await dial(proxy);
  const bytes = frame(ALICE, "hello");
  socket.setNoDelay(true);
  socket.write(bytes.subarray(0, 50));
  socket.write(bytes.subarray(50));
  const [answer] = await once(socket, "data");
  expect(String(answer).startsWith(ANSWER)).toBe(true);
  expect(node.received()).toBe(bytes.toString("latin1"));
});

test("a tap gets every stream and decides what passes", async () => {
  const node = await echoNode();
  const seen = new Map<string, string>();
  const proxy = await proxied({
    targetPort: node.port,
    tap: ({ dialler, listener, direction }) => {
      const name = `${dialler.slice(0, 1)} ${listener} ${direction}`;
      return (chunk) => {
        seen.set(name, (seen.get(name) ?? "") + Buffer.from(chunk).toString("latin1"));
        return direction === "to-listener" ? [chunk, Buffer.from("more")] : [chunk];
      };
    },
  });
  const socket = await dial(proxy);
  const bytes = frame(ALICE, "hello");
  socket.write(bytes);
  await once(socket, "data");
  expect(seen.get("a 1 to-listener")).toBe(bytes.toString("latin1"));
  expect(seen.get("a 1 to-dialler")).toContain(ANSWER);
  await expect.poll(node.received).toBe(`${bytes.toString("latin1")}more`);
});

test("a cut link closes the connections of one dialler and refuses new ones", async () => {
  const node = await echoNode();
  const cut = new Set<string>();
  const proxy = await proxied({ targetPort: node.port, admits: (dialler) => !cut.has(dialler) });
  const alice = await dial(proxy);
  const bob = await dial(proxy);
  alice.write(frame(ALICE, "1"));
  await once(alice, "data");
  bob.write(frame(BOB, "2"));
  await once(bob, "data");
  expect(proxy.connections).toBe(2);

  cut.add(ALICE);
  proxy.drop(ALICE);
  await closed(alice);
  const again = await dial(proxy);
  again.write(frame(ALICE, "3"));
  await closed(again);
  bob.write("4");
  await once(bob, "data");
  expect(node.received()).not.toContain("3");

  cut.delete(ALICE);
  const healed = await dial(proxy);
  healed.write(frame(ALICE, "5"));
  await once(healed, "data");
});

test("the proxy closes a connection when the node behind it is down", async () => {
  const node = await echoNode();
  await new Promise((resolve) => node.server.close(resolve));
  const proxy = await proxied({ targetPort: node.port });
  const socket = await dial(proxy);
  socket.write(frame(ALICE, "x"));
  await closed(socket);
  await expect.poll(() => proxy.connections).toBe(0);
});

test("a port in use is an error with one sentence", async () => {
  const node = await echoNode();
  await expect(LinkProxy.open({ listener: 0, port: node.port, targetPort: 1 })).rejects.toThrow(
    `port ${node.port} is already in use`,
  );
});
