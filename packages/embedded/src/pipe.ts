/**
 * The connection between a guest and the holder of a folder (docs/spec/node.md §6.2).
 *
 *     message = length: u32 BE | bytes
 *
 * The first message in each direction is `{"version":2,"nonce":…}`. Each later one is sealed with
 * AES-256-GCM, under a key for its direction that comes from both nonces and the folder's secret.
 *
 * On Windows any account can see the name of a pipe, and listen on it when its holder has ended.
 * Without the secret it can neither open nor make a message, also if it passes on those of others.
 */
import { createCipheriv, createDecipheriv, createHmac, randomBytes } from "node:crypto";
import type { Socket } from "node:net";
import { fieldsOf, fromUtf8, utf8 } from "@sealane/wire";

export const VERSION = 2;
const LENGTH_BYTES = 4;
const NONCE_BYTES = 16;
const IV_BYTES = 12;
const TAG_BYTES = 16;
/** Enough for the proof of a value of 16 MiB. */
const MESSAGE_BYTES_MAX = 32 * 1024 * 1024;
/** The limit until the other side has proven the secret. */
const GREETING_BYTES_MAX = 4 * 1024;

type Side = "guest" | "holder";

export interface PipeHandlers {
  /** From now on this side can send. The other one has proven nothing yet. */
  keyed?(): void;
  /** The other side knows the secret. If this throws, the connection ends. */
  received(message: Uint8Array): void;
}

export class Pipe {
  readonly #socket: Socket;
  readonly #nonce = randomBytes(NONCE_BYTES).toString("hex");
  #sending: Direction | undefined;
  #receiving: Direction | undefined;

  constructor(socket: Socket, secret: string, side: Side, handlers: PipeHandlers) {
    this.#socket = socket;
    const bytesMax = (): number => (this.#receiving?.isUsed ? MESSAGE_BYTES_MAX : GREETING_BYTES_MAX);
    receive(socket, bytesMax, (message) => {
      if (this.#receiving !== undefined) return handlers.received(this.#receiving.open(message));
      const { version, nonce } = fieldsOf(JSON.parse(fromUtf8(message)));
      if (side === "holder") this.#greet();
      // A guest of another release must still get the greeting, so that it can say what is wrong.
      if (version !== VERSION || typeof nonce !== "string") return void socket.destroySoon();
      const nonces = side === "guest" ? [this.#nonce, nonce] : [nonce, this.#nonce];
      this.#sending = new Direction(secret, side, nonces);
      this.#receiving = new Direction(secret, side === "guest" ? "holder" : "guest", nonces);
      handlers.keyed?.();
    });
    if (side === "guest") this.#greet();
  }

  send(message: Uint8Array): void {
    if (this.#sending === undefined) throw new TypeError("the pipe has no keys yet");
    send(this.#socket, this.#sending.seal(message));
  }

  #greet(): void {
    send(this.#socket, [utf8(JSON.stringify({ version: VERSION, nonce: this.#nonce }))]);
  }
}

/** Asks the listening process for its version. That process gets only this question. */
export function askVersion(socket: Socket, onAnswer: (version: unknown) => void): void {
  receive(
    socket,
    () => GREETING_BYTES_MAX,
    (message) => onAnswer(fieldsOf(JSON.parse(fromUtf8(message))).version),
  );
  send(socket, [utf8(JSON.stringify({ version: VERSION }))]);
}

/** The IV of a message is its number, so none can be left out, repeated or moved. */
class Direction {
  readonly #key: Uint8Array;
  #count = 0n;

  constructor(secret: string, sender: Side, nonces: readonly string[]) {
    this.#key = createHmac("sha256", secret)
      .update(JSON.stringify(["sealane guests", VERSION, sender, ...nonces]))
      .digest();
  }

  get isUsed(): boolean {
    return this.#count > 0n;
  }

  seal(message: Uint8Array): readonly Uint8Array[] {
    const cipher = createCipheriv("aes-256-gcm", this.#key, this.#nextIv());
    return [cipher.update(message), cipher.final(), cipher.getAuthTag()];
  }

  /** @throws unless the other side has sealed it. */
  open(sealed: Uint8Array): Uint8Array {
    const decipher = createDecipheriv("aes-256-gcm", this.#key, this.#nextIv(), { authTagLength: TAG_BYTES });
    decipher.setAuthTag(sealed.subarray(-TAG_BYTES));
    const { buffer, byteOffset, length } = decipher.update(sealed.subarray(0, -TAG_BYTES));
    decipher.final();
    return new Uint8Array(buffer, byteOffset, length);
  }

  #nextIv(): Uint8Array {
    const iv = Buffer.alloc(IV_BYTES);
    iv.writeBigUInt64BE(this.#count++, IV_BYTES - 8);
    return iv;
  }
}

function send(socket: Socket, parts: readonly Uint8Array[]): void {
  const framed = Buffer.concat([Buffer.alloc(LENGTH_BYTES), ...parts]);
  framed.writeUInt32BE(framed.length - LENGTH_BYTES);
  socket.write(framed);
}

/** A message that is too long, or for which `onMessage` throws, ends the connection. */
function receive(socket: Socket, bytesMax: () => number, onMessage: (message: Uint8Array) => void): void {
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
        if (needed > bytesMax()) throw new RangeError(`a message has ${needed} bytes`);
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
