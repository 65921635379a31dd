/** What processes do with locks: work while they hold one, and lead while they are the leader. */
import { randomUUID } from "node:crypto";
import { hostname } from "node:os";
import { setTimeout as delay } from "node:timers/promises";
import type { ApplicationClient } from "@sealane/client";
import type { locksApp } from "./app.js";

export type Locks = ApplicationClient<typeof locksApp>;

export interface LockOptions {
  /** How long others wait when this process dies. Default 10,000. */
  readonly forMs?: number;
  /** Ends the wait for the lock, and the work. */
  readonly signal?: AbortSignal;
}

export interface Held {
  /**
   * Show it to everything that the lock protects. A process that was paused for too long may still
   * believe that it holds the lock. So a database or a device must refuse a token that is lower
   * than one that it has seen.
   */
  readonly token: number;
  /** Aborts as soon as somebody else may have the lock. */
  readonly signal: AbortSignal;
}

/** How often a process asks for a lock that another one holds. */
const RETRY_MS = 250;

/**
 * Waits for a lock, and works while it holds it.
 * @throws whatever `work` throws, and what ends the wait.
 * @example
 * await withLock(locks, "invoices", async ({ token, signal }) => sendInvoices(token, signal));
 */
export async function withLock<T>(
  locks: Locks,
  name: string,
  work: (held: Held) => Promise<T>,
  { forMs = 10_000, signal = new AbortController().signal }: LockOptions = {},
): Promise<T> {
  const params = { name };
  const holder = `${hostname()} ${randomUUID()}`;
  const done = new AbortController();
  const lost = new AbortController();
  /** @returns the token if this process holds the lock, and by when it must have asked again. */
  const ask = async (timeoutMs?: number) => {
    // The time begins here at the latest. So this process never believes for too long that it holds
    // the lock.
    const endsAt = performance.now() + forMs;
    const lock = await locks.call("PUT /locks/:name", { params, body: { holder, forMs }, timeoutMs, signal });
    return { endsAt, token: lock.holder === holder ? lock.token : undefined };
  };

  try {
    let held = await ask();
    for (; held.token === undefined; held = await ask()) await delay(RETRY_MS, undefined, { signal });
    const { token } = held;
    const keep = async (): Promise<void> => {
      for (let { endsAt } = held; ; ) {
        await delay(forMs / 3, undefined, { signal: done.signal });
        const again = await ask(endsAt - performance.now());
        if (again.token !== token) throw new Error(`another process has the lock "${name}" now`);
        endsAt = again.endsAt;
      }
    };
    const keeping = keep().catch((error: unknown) => lost.abort(error));
    try {
      return await work({ token, signal: AbortSignal.any([lost.signal, signal]) });
    } finally {
      done.abort();
      await keeping; // A late request would take the lock again.
    }
  } finally {
    // If this fails, the lock ends by itself.
    await locks.call("DELETE /locks/:name", { params, query: { holder }, timeoutMs: forMs }).catch(() => {});
  }
}

/**
 * Takes part in an election until `signal` aborts. Of all processes that do, only one leads at a
 * time. When it dies, another one follows.
 * @param work - Runs whenever this process becomes the leader. If it returns, another one may lead.
 * @example
 * await lead(locks, "scheduler", async ({ token, signal }) => runScheduler(token, signal), { signal });
 */
export async function lead(
  locks: Locks,
  name: string,
  work: (held: Held) => Promise<void>,
  options: LockOptions & { readonly signal: AbortSignal },
): Promise<void> {
  while (!options.signal.aborted) {
    await withLock(locks, name, work, options).catch((error: unknown) => {
      if (!options.signal.aborted) throw error;
    });
  }
}
