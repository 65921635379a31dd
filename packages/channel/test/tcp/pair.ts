/** Two ends of a connection in one process, with a relay between them. */
import { EventEmitter, once } from "node:events";
import { expect, onTestFinished } from "vitest";
import {
  type Connection,
  ConnectionError,
  type ConnectionEvent,
  type ConnectOptions,
  connect,
  createCredentials,
  type ListenOptions,
  listen,
} from "../../src/tcp.js";
import { startRelay } from "./relay.js";

export const MIB = 1024 * 1024;
export const PEMS = createCredentials("server", "client", "other");
/** No deadline ends before the test's own, unless the test asks for that. */
const PATIENT = { timeoutMs: 600_000 };
const LEDGER_WORDS = /\b(ledger|entry|entries|consensus|primary|view|node|service|member)s?\b/i;

/** Things that have happened, and a way to wait for more. */
export class Log<T> {
  readonly all: T[] = [];
  readonly #news = new EventEmitter();
  readonly add = (item: T): void => {
    this.all.push(item);
    this.#news.emit("news");
  };

  async find(matches: (item: T) => boolean = () => true, nth = 0): Promise<T> {
    for (;;) {
      const item = this.all.filter(matches)[nth];
      if (item !== undefined) return item;
      await once(this.#news, "news");
    }
  }
}

export const is =
  (type: ConnectionEvent["type"]) =>
  (event: ConnectionEvent): boolean =>
    event.type === type;

export async function startListener(options: Partial<ListenOptions> = {}, handler = (_: Connection): unknown => 0) {
  const events = new Log<ConnectionEvent>();
  const accepted = new Log<Connection>();
  const all = { ...PATIENT, port: 0, credentials: PEMS.server, onEvent: events.add, ...options };
  const listener = await listen(all, (connection) => {
    accepted.add(connection);
    return handler(connection);
  });
  onTestFinished(async () => {
    for (const connection of accepted.all) connection.abort();
    await listener.close().catch(() => undefined);
  });
  return { listener, port: listener.port, events, accepted };
}

export async function dial(port: number, options: Partial<ConnectOptions> = {}): Promise<Connection> {
  const defaults = { ...PATIENT, connectTimeoutMs: 600_000, credentials: PEMS.client, peer: "server" };
  const connection = await connect({ ...defaults, port, ...options });
  onTestFinished(() => connection.abort());
  return connection;
}

export async function startPair(options: Partial<ListenOptions> = {}) {
  const { listener, port, events: serverEvents, accepted } = await startListener(options);
  const relay = await startRelay(port);
  const events = new Log<ConnectionEvent>();
  const client = await dial(relay.port, { ...options, peer: "server", onEvent: events.add });
  return { client, server: await accepted.find(), relay, events, serverEvents, listener, accepted };
}

export async function errorOf(promise: Promise<unknown>): Promise<ConnectionError> {
  const error: unknown = await promise.then(
    () => expect.fail("it has not rejected"),
    (reason: unknown) => reason,
  );
  if (!(error instanceof ConnectionError)) throw error;
  // Paths and names stand in quotes.
  expect(error.message.replace(/"[^"]*"/g, "")).not.toMatch(LEDGER_WORDS);
  return error;
}

export async function textsOf(connection: Connection): Promise<string[]> {
  const texts: string[] = [];
  for await (const { text } of connection) texts.push(text);
  return texts;
}

/** Bytes that differ with the seed and with their place. */
export function pattern(seed: number, length: number): Uint8Array {
  const period = Uint8Array.from({ length: 251 }, (_, at) => at * 7 + seed);
  return new Uint8Array(Buffer.alloc(length, period));
}

export function same(a: Uint8Array | undefined, b: Uint8Array): boolean {
  return a !== undefined && Buffer.compare(a, b) === 0;
}
