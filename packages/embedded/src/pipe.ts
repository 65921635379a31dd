/**
 * The socket between a guest and the holder of a folder (docs/spec/node.md §6.2).
 *
 *     message = length: u32 BE | bytes
 *
 * The first message in each direction is JSON. All later ones are those of a session.
 */
import { createHash } from "node:crypto";
import { realpath } from "node:fs/promises";
import type { Socket } from "node:net";
import { join } from "node:path";
import type { App } from "@sealane/node";
import { recordsApp } from "@sealane/node/app";
import { withShortPath } from "@sealane/node/lock";

export const VERSION = 1;
/** Only the owner may enter it. That is the one proof which a guest gives. */
export const GUESTS = "guests";
export const SOCKET = "socket";
const LENGTH_BYTES = 4;
/** Enough for the proof of a value of 16 MiB. */
const MESSAGE_BYTES_MAX = 32 * 1024 * 1024;

/** Two programs may share a folder if this text is the same for their applications. */
export function versionOf(app: App | undefined): string {
  if (app === undefined || app === recordsApp) return "records";
  const endpoints = app.routes.map(({ method, segments }) => [method, ...segments].join("/")).sort();
  const parts = JSON.stringify([endpoints, app.migrations.map(({ name }) => name)]);
  return `${app.name} (${createHash("sha256").update(parts).digest("hex").slice(0, 8)})`;
}

/** Gives `use` a function that returns the address of a socket among those for guests. */
export async function withAddresses<T>(folder: string, use: (of: (name: string) => string) => Promise<T>): Promise<T> {
  if (process.platform !== "win32")
    return withShortPath(join(folder, GUESTS), (short) => use((name) => join(short, name)));
  const digest = createHash("sha256")
    .update(await realpath(folder))
    .digest("hex");
  return use(() => `\\\\.\\pipe\\sealane-guests-${digest}`);
}

export function send(socket: Socket, message: Uint8Array): void {
  const framed = Buffer.allocUnsafe(LENGTH_BYTES + message.length);
  framed.writeUInt32BE(message.length);
  framed.set(message, LENGTH_BYTES);
  socket.write(framed);
}

/** A message that is too long, or for which `onMessage` throws, ends the connection. */
export function receive(socket: Socket, onMessage: (message: Uint8Array) => void): void {
  let chunks: Buffer[] = [];
  let length = 0;
  let needed = LENGTH_BYTES;
  socket.on("data", (chunk: Buffer) => {
    chunks.push(chunk);
    length += chunk.length;
    if (length < needed) return;
    let rest = chunks.length === 1 ? chunk : Buffer.concat(chunks);
    try {
      while (!socket.destroyed) {
        needed = LENGTH_BYTES + (rest.length < LENGTH_BYTES ? 0 : rest.readUInt32BE());
        if (needed > MESSAGE_BYTES_MAX) throw new RangeError(`a message has ${needed} bytes`);
        if (rest.length < needed) break;
        onMessage(new Uint8Array(rest.buffer, rest.byteOffset + LENGTH_BYTES, needed - LENGTH_BYTES));
        rest = rest.subarray(needed);
      }
    } catch (cause) {
      socket.destroy(new Error("the other process has sent an invalid message", { cause }));
    }
    [chunks, length] = [rest.length === 0 ? [] : [rest], rest.length];
  });
}
