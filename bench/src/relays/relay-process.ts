/**
 * Relays on loopback, which stand before the ports of servers. They delay what passes, and count
 * the bytes that each server gets, whichever end has opened the connection.
 */
import { once } from "node:events";
import { connect, createServer, type Socket } from "node:net";
import { serve } from "../measure/worker.js";
import { dialerOf } from "./dialer.js";

const HOST = "127.0.0.1";
/**
 * A relay stops reading while so many bytes wait for a slow receiver. Bytes that wait for their
 * delay do not count, so the relay does not limit how many can be in flight.
 */
const UNREAD_BYTES_MAX = 1024 * 1024;

/** Both are by the index of a server. */
const pids: number[] = [];
const received: number[] = [];

const functions = {
  /** Passes connections from the port `from` to the port `to` of a server. */
  async open(server: number, from: number, to: number, delayMs: number): Promise<void> {
    const options = { host: HOST, noDelay: true, allowHalfOpen: true };
    const listener = createServer(options, (near) => {
      const dialer = dialerOf(near.remotePort ?? 0, from, pids);
      const far = connect({ ...options, port: to });
      pass(near, far, server, delayMs);
      pass(far, near, dialer, delayMs);
    });
    await once(listener.listen({ host: HOST, port: from }), "listening");
  },
  /** Says which process a server has now. */
  assign(server: number, pid: number): void {
    pids[server] = pid;
  },
  /** @returns the bytes of TCP's payload that the relays have given to a server. */
  received: (server: number): number => received[server] ?? 0,
};
export type RelayFunctions = typeof functions;

serve(functions);

/** @param receiver - The server that has the other end of `target`, if a server has it. */
function pass(source: Socket, target: Socket, receiver: number | undefined, delayMs: number): void {
  // Timers with the same delay run in the order in which they were set.
  const later = (work: () => unknown): unknown => (delayMs === 0 ? work() : setTimeout(work, delayMs));
  source.on("data", (chunk: Uint8Array) =>
    later(() => {
      if (!target.writable) return;
      target.write(chunk, (error) => {
        if (!error && receiver !== undefined) received[receiver] = (received[receiver] ?? 0) + chunk.length;
      });
      if (target.writableLength > UNREAD_BYTES_MAX) source.pause();
    }),
  );
  target.on("drain", () => source.resume());
  source.on("end", () => later(() => target.end()));
  source.on("error", () => later(() => target.destroy()));
}
