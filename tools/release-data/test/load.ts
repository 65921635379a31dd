/** Clients that write and read without a pause, while a test changes their service. */
import { connect } from "@sealane/client";
import { expect, onTestFinished } from "vitest";
import { contentAt } from "../src/ask.js";
import { type Library, PATIENCE_MS, until } from "../src/programs.js";
import type { Service } from "../src/service.js";

/** After each step of an upgrade, each client must complete this many writes. */
const WRITES_PER_STEP = 5;

/** @param library - The libraries of the earlier release. */
export function startLoad(service: Service, library: Library) {
  // Each node is the first choice of two clients: one of that release, and one of today.
  const urls = service.nodes.map(({ apiUrl }) => apiUrl);
  const options = { serviceCertificate: service.server().serviceCertificate, timeoutMs: PATIENCE_MS };
  const clients = [library.client.connect, connect].flatMap((each) =>
    urls.map((_, at) => each({ ...options, urls: [...urls.slice(at), ...urls.slice(0, at)] })),
  );
  let isOver = false;
  onTestFinished(() => {
    isOver = true;
    for (const client of clients) client.close();
  });
  const failures: unknown[] = [];
  const written = clients.map(() => 0);
  const load = clients.map(async (client, number) => {
    for (let value = 1; !isOver; value++) {
      await client.put(`client-${number}`, value);
      written[number] = value;
      expect(await client.get(`client-${number}`)).toMatchObject({ value });
    }
  });
  for (const each of load) each.catch((error: unknown) => failures.push(error));

  async function expectProgress(): Promise<void> {
    const goals = written.map((count) => count + WRITES_PER_STEP);
    await until(() => failures.length > 0 || written.every((count, number) => count >= (goals[number] ?? 0)));
    expect(failures).toEqual([]);
  }

  async function finish(): Promise<void> {
    isOver = true;
    await Promise.all(load);
    // Every write is in the ledger once, and in its order.
    for (const [number, count] of written.entries()) {
      const history = await contentAt(service.server(), `/records/client-${number}/history?limit=1000`);
      expect(history).toMatchObject(Array.from({ length: count }, (_, at) => ({ value: at + 1 })));
    }
  }

  return { clients, expectProgress, finish };
}
