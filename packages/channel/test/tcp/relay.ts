/** A relay on loopback between two programs. A test decides what becomes of each frame. */

import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import { fieldsOf } from "@sealane/wire";
import { onTestFinished } from "vitest";

export interface Passage {
  /** With its size and its header. The test may change it. */
  readonly frame: Buffer;
  readonly to: "listener" | "dialler";
  /** How many frames went this way on this TCP connection before. */
  readonly index: number;
  pass(bytes?: Uint8Array): void;
  cut(): void;
}

export interface Relay {
  readonly port: number;
  target: number;
  onFrame: (passage: Passage) => void;
  /** Cuts every TCP connection that exists. */
  cut(): void;
}

export const passAll = ({ pass }: Passage): void => pass();

export async function startRelay(target: number): Promise<Relay> {
  const sockets = new Set<Socket>();
  const server = createServer({ noDelay: true }, (dialler) => {
    const listener = connect({ host: "127.0.0.1", port: relay.target, noDelay: true });
    carry(dialler, listener, "listener");
    carry(listener, dialler, "dialler");
  });
  const carry = (source: Socket, sink: Socket, to: Passage["to"]): void => {
    let rest = Buffer.alloc(0);
    let index = 0;
    sockets.add(source);
    source.on("error", () => undefined);
    source.on("close", () => {
      sockets.delete(source);
      sink.end();
    });
    source.on("data", (chunk: Buffer) => {
      rest = Buffer.concat([rest, chunk]);
      while (rest.length >= 4 && rest.length >= 4 + rest.readUInt32LE() && !source.destroyed) {
        const frame = rest.subarray(0, 4 + rest.readUInt32LE());
        rest = rest.subarray(frame.length);
        const pass = (bytes: Uint8Array = frame) => void (sink.writable && sink.write(bytes));
        relay.onFrame({ frame, to, index: index++, pass, cut: () => void source.destroy() });
      }
    });
  };
  await once(server.listen(0, "127.0.0.1"), "listening");
  const cut = (): void => {
    for (const socket of sockets) socket.destroy();
  };
  const relay: Relay = { port: portOf(server), target, onFrame: passAll, cut };
  onTestFinished(() => {
    server.close();
    cut();
  });
  return relay;
}

export function portOf(server: { address(): unknown }): number {
  return Number(fieldsOf(server.address()).port);
}
