/**
 * The receiving half of a connection (docs/spec/connection.md §4). It joins pieces, and holds whole
 * messages until the program takes them. The window bounds what it holds.
 */
import { fromUtf8 } from "@sealane/wire";
import { type ConnectionError, interrupted } from "./errors.js";
import { costOf, PIECE_BYTES, type Piece, type Progress, WINDOW_BYTES } from "./frames.js";

/** Smaller buffers are not reused, because allocating them is cheap. */
const SPARE_BYTES_MIN = 16 * 1024;
const EMPTY = new Uint8Array(0);

/** A message that has arrived whole and unchanged. Its bytes belong to the program. */
export interface Message {
  /** What travelled encrypted: the argument of `send`, or the header of `sendBulk`. */
  readonly data: Uint8Array;
  /** `data` as text. It throws if the bytes are not UTF-8. */
  readonly text: string;
  /** What travelled in clear. It is empty unless the peer has called `sendBulk`. */
  readonly bulk: Uint8Array;
  /**
   * Gives the memory of `bulk` back for later messages, which makes a stream much cheaper. Do not
   * use the bulk or any view of it afterwards. A program need not call this.
   */
  release(): void;
}

interface Reader {
  readonly resolve: (message: Message | undefined) => void;
  readonly reject: (error: ConnectionError) => void;
}

export class Inbox {
  readonly #onTaken: () => void;
  readonly #memory = new SpareMemory();
  // Invariant: one of these two is empty.
  readonly #messages: Message[] = [];
  readonly #readers: Reader[] = [];
  /** The message whose next piece begins at `at`. */
  #partial: { readonly data: Uint8Array; readonly bulk: Uint8Array; at: number } | undefined;
  #received = 0;
  #receivedCost = 0;
  #takenCost = 0;
  /** What readers get after the last message. Undefined while more may come. */
  #ending: ConnectionError | "closed" | undefined;

  constructor(onTaken: () => void) {
    this.#onTaken = onTaken;
  }

  get progress(): Progress {
    return { received: this.#received, taken: this.#takenCost };
  }

  /** Whether the peer's close has arrived. */
  get isClosed(): boolean {
    return this.#ending === "closed";
  }

  /** @param bulk - Borrowed. It has been verified. */
  handlePiece(piece: Piece, bulk: Uint8Array): void {
    const message = this.#partial ?? this.#begin(piece);
    const { at } = message;
    const fits = (whole: Uint8Array, wholeBytes: number, part: Uint8Array): boolean =>
      whole.length === wholeBytes && part.length === Math.max(0, Math.min(PIECE_BYTES, wholeBytes - at));
    if (!fits(message.data, piece.dataBytes, piece.data) || !fits(message.bulk, piece.bulkBytes, bulk)) {
      throw interrupted("the other program has sent a piece of a wrong length");
    }
    if (piece.data.length > 0 && piece.data !== message.data) message.data.set(piece.data, at);
    if (bulk.length > 0) message.bulk.set(bulk, at);
    message.at += PIECE_BYTES;
    this.#partial = message.at < piece.dataBytes || message.at < piece.bulkBytes ? message : undefined;
    if (this.#partial !== undefined) return;
    this.#received += 1;
    this.#receivedCost += costOf(piece.dataBytes + piece.bulkBytes);
    this.#messages.push(new ReceivedMessage(message.data, message.bulk, this.#memory));
    this.#readers.shift()?.resolve(this.#take());
  }

  handleClose(): void {
    if (this.#partial !== undefined || this.isClosed) throw interrupted("the other program has closed out of turn");
    this.#received += 1;
    this.end("closed");
  }

  /** A new TCP connection begins an incomplete message again. */
  dropPartial(): void {
    this.#partial = undefined;
  }

  /** No more messages come. Those that have arrived can still be taken. */
  end(ending: ConnectionError | "closed"): void {
    this.#ending ??= ending;
    for (const reader of this.#readers.splice(0)) this.#serve(reader);
  }

  next(): Promise<Message | undefined> {
    return new Promise((resolve, reject) => this.#serve({ resolve, reject }));
  }

  #serve(reader: Reader): void {
    if (this.#messages.length > 0 || this.#ending === "closed") reader.resolve(this.#take());
    else if (this.#ending === undefined) this.#readers.push(reader);
    else reader.reject(this.#ending);
  }

  #take(): Message | undefined {
    const message = this.#messages.shift();
    if (message === undefined) return undefined;
    this.#takenCost += costOf(message.data.length + message.bulk.length);
    this.#onTaken();
    return message;
  }

  #begin({ data, dataBytes, bulkBytes }: Piece) {
    if (this.isClosed || this.#receivedCost - this.#takenCost >= WINDOW_BYTES) {
      throw interrupted("the other program has sent more than it may");
    }
    // The memory of a decrypted piece is new, so a large one need not be copied.
    const isWhole = data.length === dataBytes && dataBytes >= SPARE_BYTES_MIN;
    return { data: isWhole ? data : allocate(dataBytes), bulk: this.#memory.take(bulkBytes), at: 0 };
  }
}

class ReceivedMessage implements Message {
  readonly data: Uint8Array;
  bulk: Uint8Array;
  readonly #memory: SpareMemory;

  constructor(data: Uint8Array, bulk: Uint8Array, memory: SpareMemory) {
    this.data = data;
    this.bulk = bulk;
    this.#memory = memory;
  }

  get text(): string {
    return fromUtf8(this.data);
  }

  release(): void {
    this.#memory.giveBack(this.bulk);
    this.bulk = EMPTY;
  }
}

/** The memory of released bulks. Allocating a buffer takes longer than verifying a bulk. */
class SpareMemory {
  // Invariant: together they have `#bytes` bytes, and less than a window without the newest.
  readonly #buffers: ArrayBufferLike[] = [];
  #bytes = 0;

  take(bytes: number): Uint8Array {
    if (bytes < SPARE_BYTES_MIN) return allocate(bytes);
    const buffer = this.#buffers.pop();
    this.#bytes -= buffer?.byteLength ?? 0;
    const fits = buffer !== undefined && buffer.byteLength >= bytes && buffer.byteLength <= 2 * bytes;
    return fits ? new Uint8Array(buffer, 0, bytes) : allocate(bytes);
  }

  giveBack({ buffer, length }: Uint8Array): void {
    if (length < SPARE_BYTES_MIN || this.#bytes >= WINDOW_BYTES) return;
    this.#buffers.push(buffer);
    this.#bytes += buffer.byteLength;
  }
}

/** Large memory is not filled with zeros, because the pieces overwrite all of it. */
function allocate(bytes: number): Uint8Array {
  if (bytes === 0) return EMPTY;
  return bytes < SPARE_BYTES_MIN ? new Uint8Array(bytes) : new Uint8Array(Buffer.allocUnsafeSlow(bytes).buffer);
}
