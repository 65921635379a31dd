/**
 * A TCP proxy between one node and the others. The node publishes the proxy's address, so the other
 * nodes dial the proxy. The demo can then cut the link between two nodes, and a test can record or
 * change the bytes on it.
 *
 * The proxy reads only what any eavesdropper can read: the first 84 bytes of a connection name the
 * node that dialled (docs/spec/channel-v1.md §2). It checks nothing and does not protect the nodes.
 */

import { createServer, Socket } from "node:net";
import { FRAME_HEADER_BYTES } from "@sealane/wire/messages";
import { LOOPBACK, listen } from "./ports.js";

/** The head of a frame: u32 size | u64 type | u64 length of the id | 64 characters of the id. */
const SENDER_OFFSET = 20;
/** The proxy closes a connection that has not named its dialler within this time. */
const HELLO_TIMEOUT_MS = 10_000;
/** Two connections for each other node, and room for those that are being replaced. */
const CONNECTIONS_MAX = 128;

/** One direction of one connection. */
export interface ProxiedStream {
  /** The id of the node that dialled: 64 hex digits. */
  readonly dialler: string;
  /** The index of the node behind the proxy. */
  readonly listener: number;
  readonly direction: "to-listener" | "to-dialler";
}

/** Gets the bytes of one stream in order, and returns what the proxy sends instead of them. */
export type Tap = (chunk: Uint8Array) => readonly Uint8Array[];

export interface LinkProxyOptions {
  /** The index of the node behind the proxy. */
  readonly listener: number;
  /** 0 takes any free port. */
  readonly port: number;
  readonly targetPort: number;
  /** Whether this dialler may connect now. The proxy asks once for each connection. */
  readonly admits?: (dialler: string) => boolean;
  /** For tests: called once for each stream. */
  readonly tap?: (stream: ProxiedStream) => Tap;
}

export class LinkProxy {
  readonly #options: LinkProxyOptions;
  readonly #server = createServer({ noDelay: true }, (socket) => this.#greet(socket));
  /** The socket of each dialler, with its id once that is known. */
  readonly #diallers = new Map<Socket, string | undefined>();
  #port = 0;

  private constructor(options: LinkProxyOptions) {
    this.#options = options;
    this.#server.maxConnections = CONNECTIONS_MAX;
  }

  /** @throws {DemoError} when the port is taken. */
  static async open(options: LinkProxyOptions): Promise<LinkProxy> {
    const proxy = new LinkProxy(options);
    proxy.#port = await listen(proxy.#server, options.port);
    return proxy;
  }

  /** `host:port` to publish. */
  get address(): string {
    return `${LOOPBACK}:${this.#port}`;
  }

  /** The number of connections whose dialler is known. */
  get connections(): number {
    return [...this.#diallers.values()].filter((dialler) => dialler !== undefined).length;
  }

  /**
   * Closes the connections that this node dialled. `admits` decides about new ones.
   * @param dialler - Undefined for a node that never ran, so it has none.
   */
  drop(dialler: string | undefined): void {
    for (const [socket, id] of this.#diallers) if (id !== undefined && id === dialler) socket.destroy();
  }

  async close(): Promise<void> {
    for (const socket of this.#diallers.keys()) socket.destroy();
    if (this.#server.listening) await new Promise<void>((resolve) => this.#server.close(() => resolve()));
  }

  /** Reads until the dialler has named itself. Holds at most 84 bytes and one more chunk. */
  #greet(dialling: Socket): void {
    this.#diallers.set(dialling, undefined);
    let head: Buffer = Buffer.alloc(0);
    const onData = (chunk: Buffer) => {
      head = head.length === 0 ? chunk : Buffer.concat([head, chunk]);
      if (head.length < FRAME_HEADER_BYTES) return;
      dialling.removeListener("data", onData).setTimeout(0).pause();
      const dialler = head.toString("latin1", SENDER_OFFSET, FRAME_HEADER_BYTES);
      if (this.#options.admits !== undefined && !this.#options.admits(dialler)) {
        dialling.destroy();
        return;
      }
      this.#join(dialler, dialling, head);
    };
    dialling.on("error", () => dialling.destroy()).on("close", () => this.#diallers.delete(dialling));
    dialling.on("data", onData).setTimeout(HELLO_TIMEOUT_MS, () => dialling.destroy());
  }

  #join(dialler: string, dialling: Socket, head: Uint8Array): void {
    const target = new Socket();
    this.#diallers.set(dialling, dialler);
    // When one end closes, the other one closes too: nodes do not use half-open connections.
    const end = () => {
      dialling.destroy();
      target.destroy();
    };
    for (const socket of [dialling, target]) socket.on("close", end).on("error", end);
    const forward = this.#pump(dialler, "to-listener", dialling, target);
    this.#pump(dialler, "to-dialler", target, dialling);
    target.setNoDelay(true);
    target.connect({ host: LOOPBACK, port: this.#options.targetPort }, () => {
      forward(head);
      dialling.resume();
    });
  }

  /** Carries bytes one way, as fast as the receiver takes them. */
  #pump(
    dialler: string,
    direction: ProxiedStream["direction"],
    source: Socket,
    sink: Socket,
  ): (chunk: Uint8Array) => void {
    const tap = this.#options.tap?.({ dialler, listener: this.#options.listener, direction });
    const forward = (chunk: Uint8Array) => {
      for (const bytes of tap?.(chunk) ?? [chunk]) if (!sink.write(bytes)) source.pause();
    };
    source.on("data", forward);
    sink.on("drain", () => source.resume());
    return forward;
  }
}
