/**
 * Transports and plain sockets on loopback. Everything is closed after each test.
 */
import { connect, createServer, type Server, type Socket } from "node:net";
import { concatBytes, formatAddress, type NodeId } from "@sealane/wire";
import { encodeFrameHeader, type FrameType } from "@sealane/wire/messages";
import { afterEach } from "vitest";
import type { TcpOptions } from "../../src/tcp.js";
import { tcp } from "../../src/tcp.js";
import { TestNode, type TransportFixture } from "../../src/testing/test-node.js";

const { pid } = process;
/**
 * No other process uses this address, so nobody takes a port that was closed. Only Linux has all of
 * 127.0.0.0/8 without set-up.
 */
export const OWN_HOST =
  process.platform === "linux" ? `127.${(pid >> 16) & 255}.${(pid >> 8) & 255}.${pid & 255}` : "127.0.0.1";

export const turn = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

export const until = async (condition: () => boolean): Promise<void> => {
  while (!condition()) await turn();
};

export function frameBytes(type: FrameType, sender: NodeId, payload: Uint8Array): Uint8Array {
  return concatBytes(encodeFrameHeader(type, sender, payload.length), payload);
}

export class TcpWorld {
  readonly #nodes: TestNode[] = [];
  readonly #sockets: Socket[] = [];
  readonly #servers: Server[] = [];

  constructor() {
    afterEach(async () => {
      for (const socket of this.#sockets.splice(0)) socket.destroy();
      await Promise.all(this.#nodes.splice(0).map((node) => node.transport.close()));
      await Promise.all(this.#servers.splice(0).map((server) => new Promise((resolve) => server.close(resolve))));
    });
  }

  async node(id: NodeId, overrides: Partial<TcpOptions> = {}): Promise<TestNode> {
    const fixture: TransportFixture = {
      open: async (options) => {
        const listen = { host: "127.0.0.1", port: 0 };
        const transport = await tcp({ ...options, listen, dialBackoff: { minMs: 1, maxMs: 20 }, ...overrides });
        return { transport, address: formatAddress(transport.address) };
      },
      progress: turn,
    };
    const node = await new TestNode(id).open(fixture);
    this.#nodes.push(node);
    return node;
  }

  /** Connects a plain socket to a node. @param localAddress - Any address in 127.0.0.0/8. */
  async dial(node: TestNode, localAddress = "127.0.0.1"): Promise<RawPeer> {
    const port = Number(node.address.slice(node.address.lastIndexOf(":") + 1));
    const socket = connect({ host: "127.0.0.1", port, localAddress });
    const peer = this.#raw(socket);
    await new Promise((resolve) => socket.once("connect", resolve));
    return peer;
  }

  /** Listens with plain sockets. @returns its address, and the sockets that it accepts. */
  async listener(host = "127.0.0.1"): Promise<{ address: string; accepted: RawPeer[] }> {
    const accepted: RawPeer[] = [];
    const server = createServer((socket) => accepted.push(this.#raw(socket)));
    this.#servers.push(server);
    await new Promise<void>((resolve) => server.listen(0, host, resolve));
    const bound = server.address();
    if (typeof bound !== "object" || bound === null) throw new TypeError("a listening server has an address");
    return { address: `${host}:${bound.port}`, accepted };
  }

  /** An address where nobody listens. */
  async deadAddress(): Promise<string> {
    const { address } = await this.listener(OWN_HOST);
    const server = this.#servers.pop();
    await new Promise((resolve) => server?.close(resolve));
    return address;
  }

  #raw(socket: Socket): RawPeer {
    this.#sockets.push(socket);
    return new RawPeer(socket);
  }
}

/** A plain socket that records what it receives. */
export class RawPeer {
  readonly socket: Socket;
  received = new Uint8Array(0);
  closed = false;

  constructor(socket: Socket) {
    this.socket = socket;
    socket.on("data", (chunk) => {
      this.received = Uint8Array.from([...this.received, ...chunk]);
    });
    socket.on("error", () => undefined);
    socket.on("close", () => {
      this.closed = true;
    });
  }

  frame(type: FrameType, sender: NodeId, payload: Uint8Array): void {
    this.socket.write(frameBytes(type, sender, payload));
  }
}
