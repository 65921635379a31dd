/**
 * Notices within a second that a node has gone silent, so that the client can use another one. A
 * reply may take long for good reasons. So the client sends a ping, which a running node answers at
 * once.
 *
 * It counts ticks and not time, so a client that was suspended does not blame the node.
 */
import { clearInterval, setInterval } from "node:timers";

export const TICK_MS = 100;
/** After this many ticks without a byte from the node, the client sends a ping. */
const PING_TICKS = 3;
/** The node is silent after this many. By then its backups are about to elect another primary. */
const SILENT_TICKS = 9;
/** A ping waits behind other messages. The slowest link that is expected carries 1 Mbit/s. */
const BYTES_PER_TICK = 12_500;

export interface WatchedSocket {
  /** All bytes so far, also those of a message that is not complete. */
  bytesRead(): number;
  ping(): void;
  /** Called once. The watch has stopped then. */
  onSilent(): void;
}

export class SilenceWatch {
  readonly #socket: WatchedSocket;
  readonly #distanceTicks: number;
  /** Runs from a message until a pong, so an idle session costs nothing. */
  #timer: NodeJS.Timeout | undefined;
  #bytesRead = 0;
  #quietTicks = 0;
  /** The longest message that the node may not have read yet. */
  #longestBytes = 0;
  #sentSincePing = false;

  /** @param openingMs - How long the connection took to open. A distant node gets more time. */
  constructor(socket: WatchedSocket, openingMs: number) {
    this.#socket = socket;
    this.#distanceTicks = Math.floor(openingMs / TICK_MS);
  }

  handleSent(bytes: number): void {
    this.#longestBytes = Math.max(this.#longestBytes, bytes);
    this.#sentSincePing = true;
    this.#timer ??= setInterval(() => this.#tick(), TICK_MS).unref();
  }

  /** The node has read all that was sent before the ping. */
  handlePong(): void {
    if (!this.#sentSincePing) this.stop();
  }

  stop(): void {
    clearInterval(this.#timer);
    this.#timer = undefined;
    this.#quietTicks = 0;
    this.#longestBytes = 0;
  }

  #tick(): void {
    const bytesRead = this.#socket.bytesRead();
    this.#quietTicks = bytesRead === this.#bytesRead ? this.#quietTicks + 1 : 0;
    this.#bytesRead = bytesRead;
    if (this.#quietTicks === PING_TICKS) {
      this.#sentSincePing = false;
      this.#socket.ping();
    }
    if (this.#quietTicks < SILENT_TICKS + this.#distanceTicks + Math.floor(this.#longestBytes / BYTES_PER_TICK)) return;
    this.stop();
    this.#socket.onSilent();
  }
}
