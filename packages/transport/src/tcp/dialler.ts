/** Keeps a connection to one peer: dials its address, and dials again when the connection ends. */
import { performance } from "node:perf_hooks";
import { clearTimeout, setTimeout } from "node:timers";
import { type Address, backoffMs, errorCode, formatAddress, type NodeId } from "@sealane/wire";
import type { CloseReason, DialState, LinkObserver } from "../transport.js";
import { Connection, type ConnectionOwner } from "./connection.js";
import type { TcpSettings } from "./settings.js";

/**
 * A connection that lasted this long shows that the address is good, so the next pause is short.
 */
const GOOD_CONNECTION_MS = 5000;
/**
 * The pauses in ms after a connection has ended, until the peer proves that it runs. They are
 * short, because a refusal shows that its process has ended. There are several, because a process
 * that is ending may still accept a connection.
 */
const PROBE_PAUSES_MS = [0, 5, 20];

/** What peers need from the transport. */
export interface PeerHost extends ConnectionOwner {
  readonly settings: TcpSettings;
  readonly notify: LinkObserver;
  notifyDown(peer: NodeId): void;
  nextNumber(): number;
  /** Tells the transport about a new connection that this side has dialled. */
  register(connection: Connection): void;
}

export class Dialler {
  readonly #peer: NodeId;
  readonly #host: PeerHost;
  readonly #onDial: () => void;
  /** Without an address, the dialler does nothing. */
  #address: Address | undefined;
  /** Invariant: while there is an address, either a connection exists or the timer runs. */
  #connection: Connection | undefined;
  #timer: NodeJS.Timeout | undefined;
  #failures = 0;
  /** How many of `PROBE_PAUSES_MS` are used up. */
  #probes = 0;
  /** Whether the address has accepted a connection, and has refused none since. */
  #wasListening = false;
  /** When the current connection was established, or 0 before that. */
  #connectedAtMs = 0;
  /** The remote network (`remoteNetwork`) of the last connection to the address. */
  #network: string | undefined;

  /** @param onDial - Called at the start of each attempt. */
  constructor(peer: NodeId, host: PeerHost, onDial: () => void) {
    this.#peer = peer;
    this.#host = host;
    this.#onDial = onDial;
  }

  get address(): string | undefined {
    return this.#address && formatAddress(this.#address);
  }

  /** The current connection, even if it is not established yet. */
  get connection(): Connection | undefined {
    return this.#connection;
  }

  get state(): DialState {
    if (this.#connection === undefined) return this.#timer === undefined ? "none" : "waiting";
    if (!this.#connection.connected) return "dialling";
    return this.#connection.authentic ? "authentic" : "connected";
  }

  /** Whether the last connection to the peer's address reached this network. */
  isFrom(network: string): boolean {
    return network === this.#network;
  }

  setAddress(address: Address): void {
    if (this.address === formatAddress(address)) return;
    this.#address = address;
    this.#network = undefined;
    this.#wasListening = false;
    this.#forgetFailures();
    this.#disconnect("removed");
    this.#dial();
  }

  /** Forgets the address and closes the connection. */
  stop(reason: CloseReason): void {
    this.#address = undefined;
    this.#disconnect(reason);
  }

  #disconnect(reason: CloseReason): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const connection = this.#connection;
    // Clear the field first, so that the end of this connection does not start another one.
    this.#connection = undefined;
    connection?.close(reason);
  }

  handleConnected(network: string): void {
    this.#network = network;
    this.#wasListening = true;
    this.#connectedAtMs = performance.now();
  }

  /** The peer has proven that it is running. If this side is waiting, it connects now. */
  handleAlive(): void {
    this.#forgetFailures();
    if (this.#timer !== undefined) this.#dial();
  }

  /**
   * The current connection has ended. The next one starts after a pause.
   * @returns `ended` if it was established. `stopped-listening` for the first refusal after that.
   */
  handleClosed(cause: unknown): "ended" | "stopped-listening" | "failed" {
    this.#connection = undefined;
    const wasConnected = this.#connectedAtMs > 0;
    if (wasConnected && performance.now() - this.#connectedAtMs >= GOOD_CONNECTION_MS) this.#forgetFailures();
    const hasStopped = this.#wasListening && !wasConnected && isRefusal(cause);
    if (hasStopped) this.#wasListening = false;
    if (this.#address !== undefined) this.#timer = setTimeout(() => this.#dial(), this.#nextPauseMs());
    if (wasConnected) return "ended";
    return hasStopped ? "stopped-listening" : "failed";
  }

  #nextPauseMs(): number {
    const { dialBackoff, random } = this.#host.settings;
    const probeMs = this.#wasListening ? PROBE_PAUSES_MS[this.#probes++] : undefined;
    return probeMs ?? backoffMs(this.#failures++, dialBackoff, random());
  }

  #forgetFailures(): void {
    this.#failures = 0;
    this.#probes = 0;
  }

  #dial(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    const address = this.#address;
    if (address === undefined) return;
    const number = this.#host.nextNumber();
    this.#host.notify({ type: "dialling", peer: this.#peer, connection: number, address: formatAddress(address) });
    this.#connectedAtMs = 0;
    this.#onDial();
    this.#connection = Connection.dial(number, this.#peer, address, this.#host);
    this.#host.register(this.#connection);
  }
}

/** Whether nothing listens at the address. A name with several addresses has an error for each. */
function isRefusal(cause: unknown): boolean {
  return cause instanceof AggregateError ? cause.errors.some(isRefusal) : errorCode(cause) === "ECONNREFUSED";
}
