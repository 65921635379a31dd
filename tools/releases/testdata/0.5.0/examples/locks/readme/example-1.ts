import { connect } from "@sealane/client";
import { type Locks, lead, type locksApp, withLock } from "@sealane/example-locks";

const locks: Locks = connect<typeof locksApp>({ urls: ["https://127.0.0.1:8001", "https://127.0.0.1:8002"] });

/** Only one machine sends invoices at a time. */
export const sendInvoices = (send: (token: number, signal: AbortSignal) => Promise<void>) =>
  withLock(locks, "invoices", ({ token, signal }) => send(token, signal));

/** One machine runs the scheduler. When it dies, another one takes over. */
export const runScheduler = (schedule: (signal: AbortSignal) => Promise<void>, signal: AbortSignal) =>
  lead(locks, "scheduler", (term) => schedule(term.signal), { signal });
