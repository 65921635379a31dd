/** Calls a service through several clients with their defaults, politely or far too often. */
import { setTimeout as sleep } from "node:timers/promises";
import { type Client, ClientError, connect } from "@sealane/client";
import { serve } from "../measure/worker.js";
import type { Target } from "../servers/servers.js";
import { SLOW_ENDPOINT } from "./slow-app.js";

const CLIENTS = 4;
const KEYS = 1_000;
const ARRIVALS_EVERY_MS = 10;
/** A client refuses further calls at once, and without a word to the service (docs/limits.md). */
const CLIENT_CALLS_MAX = 16_000;
const CLIENT_BYTES_MAX = 60 * 1024 * 1024;

export interface Work {
  readonly valueBytes: number;
  /** Whether it calls the slow application. Otherwise it writes records. */
  readonly isSlow: boolean;
}

/** How the calls have ended: with `ok`, or with the code of their error. */
export type Outcomes = Record<string, number>;

let written = 0;

const functions = {
  /** Each answer starts the next call. @returns the calls in a second. */
  async steady(target: Target, work: Work, inFlight: number, ms: number): Promise<number> {
    const clients = connectAll(target);
    const [firstMs, first] = [performance.now(), written];
    const loop = async (client: Client): Promise<void> => {
      while (performance.now() - firstMs < ms) await call(client, work);
    };
    await Promise.all(clients.flatMap((client) => Array.from({ length: inFlight / CLIENTS }, () => loop(client))));
    for (const client of clients) client.close();
    return (1000 * (written - first)) / (performance.now() - firstMs);
  },

  /**
   * Calls arrive at a fixed rate, whatever becomes of the earlier ones. Those that a client would
   * refuse are only counted. At the end the clients close, and their open calls do not count.
   */
  async flood(target: Target, work: Work, perSecond: number, ms: number): Promise<Outcomes> {
    const clients = connectAll(target);
    const outcomes: Outcomes = {};
    const note = (outcome: string, count = 1): void => {
      outcomes[outcome] = (outcomes[outcome] ?? 0) + count;
    };
    const openMax = Math.min(CLIENT_CALLS_MAX, Math.floor(CLIENT_BYTES_MAX / work.valueBytes));
    const firstMs = performance.now();
    const send = async (client: Client): Promise<void> => {
      let [arrived, open] = [0, 0];
      const end = (outcome: string): void => {
        open -= 1;
        note(outcome);
      };
      for (let passedMs = 0; passedMs < ms; passedMs = performance.now() - firstMs) {
        const due = Math.floor((passedMs * perSecond) / 1000 / CLIENTS) - arrived;
        const taken = Math.min(due, openMax - open);
        [arrived, open] = [arrived + due, open + taken];
        note("client full", due - taken);
        for (let index = 0; index < taken; index++) {
          call(client, work).then(
            () => end("ok"),
            (error: unknown) => end(error instanceof ClientError ? error.code : `${error}`),
          );
        }
        await sleep(ARRIVALS_EVERY_MS);
      }
    };
    await Promise.all(clients.map(send));
    const counted = { ...outcomes };
    for (const client of clients) client.close();
    return counted;
  },
};
export type FloodFunctions = typeof functions;

serve(functions, () => {});

/** Each client knows one node, so that its calls keep to the way that is measured. */
function connectAll({ urls, ca }: Target): Client[] {
  return Array.from({ length: CLIENTS }, (_, index) =>
    connect({ urls: urls.slice(index % urls.length).slice(0, 1), serviceCertificate: ca }),
  );
}

function call(client: Client, { valueBytes, isSlow }: Work): Promise<unknown> {
  const key = `key-${++written % KEYS}`;
  const value = String(written).padStart(valueBytes, "v");
  return isSlow ? client.call(SLOW_ENDPOINT, { params: { key }, query: { value } }) : client.put(key, value);
}
