/**
 * A few connections to PostgreSQL. The pool of `pg` cannot try several ways to connect, and its end
 * waits for ever for a connection that has gone silent.
 */
import { Socket } from "node:net";
import { type Lent, queryUntil } from "@sealane/client/internal";
import { errorCode, errorMessage, fieldsOf } from "@sealane/wire";
import pg from "pg";
import { CliError } from "../cli-error.js";
import { connect, type Dialer } from "./connect.js";
import type { Settings } from "./files.js";

/** A relay sends, looks after the tables and answers a monitor at the same time. */
const CONNECTIONS_MAX = 4;
const WAITING_MAX = 10_000;
const GOODBYE_MS_MAX = 1_000;

export class Pool {
  readonly #dialer: Dialer;
  readonly #sockets = new Set<Socket>();
  readonly #idle = new Set<pg.Client>();
  readonly #waiting: (() => void)[] = [];
  #lentCount = 0;
  #isEnded = false;

  constructor(settings: Settings, timeoutMs: number) {
    this.#dialer = { ...settings, timeoutMs, newSocket: () => this.#newSocket() };
  }

  /** The libraries know a pool by this member. */
  get idleCount(): number {
    return this.#idle.size;
  }

  query(sql: string, values: unknown[] = []): Promise<{ readonly rows: unknown[] }> {
    return queryUntil(this, sql, values, AbortSignal.timeout(this.#dialer.timeoutMs));
  }

  async connect(): Promise<Lent<pg.QueryResult>> {
    if (this.#waiting.length >= WAITING_MAX) throw new CliError("too many statements wait for PostgreSQL");
    if (this.#lentCount < CONNECTIONS_MAX) this.#lentCount++;
    else await new Promise<void>((resolve) => this.#waiting.push(resolve));
    const client = [...this.#idle].at(-1) ?? (await this.#open());
    this.#idle.delete(client);
    return {
      processID: fieldsOf(client).processID,
      query: (sql, values) => client.query(sql, values).catch(explainLoss),
      release: (failure) => {
        if (failure === undefined && !this.#isEnded) this.#idle.add(client);
        else this.#close(client);
        // If one has gone silent, the others probably have too.
        if (failure !== undefined && !(failure instanceof pg.DatabaseError))
          for (const each of this.#idle) this.#close(each);
        this.#passOn();
      },
    };
  }

  /** Each statement that still runs fails within a second. */
  end(): void {
    this.#isEnded = true;
    for (const client of this.#idle) this.#close(client);
    for (const socket of this.#sockets) setTimeout(() => socket.destroy(), GOODBYE_MS_MAX).unref();
  }

  async #open(): Promise<pg.Client> {
    const client = await connect(this.#dialer).catch((error: unknown) => {
      this.#passOn();
      throw error;
    });
    return client.on("error", () => this.#close(client));
  }

  #close(client: pg.Client): void {
    this.#idle.delete(client);
    void client.end();
    setTimeout(() => client.connection.stream.destroy(), GOODBYE_MS_MAX).unref();
  }

  #passOn(): void {
    const next = this.#waiting.shift();
    if (next === undefined) this.#lentCount--;
    else next();
  }

  #newSocket(): Socket {
    if (this.#isEnded) throw new CliError("the command has closed its connections to PostgreSQL");
    const socket = new Socket();
    this.#sockets.add(socket);
    return socket.once("close", () => this.#sockets.delete(socket));
  }
}

function explainLoss(cause: unknown): never {
  if (cause instanceof pg.DatabaseError) throw cause;
  throw new CliError(`PostgreSQL has failed: ${errorMessage(cause) || errorCode(cause)}`, { cause });
}
