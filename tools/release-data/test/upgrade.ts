import { connect } from "@sealane/client";
import { expect, onTestFinished } from "vitest";
import { contentAt } from "../src/ask.js";
import { type Command, type NodeProcess, PATIENCE_MS, until } from "../src/programs.js";
import { LISTEN, programsOf, serviceIn, TODAY, temporaryDir } from "./support.js";

/** After each step of an upgrade, each client must complete this many writes. */
const WRITES_PER_STEP = 5;

/** A service of the release is upgraded node by node under load, and no call fails. */
export async function expectRollingUpgrade(release: string): Promise<void> {
  const { command: earlier, library } = await programsOf(release);
  const service = serviceIn(await temporaryDir(), "--snapshot-every", "200");
  const [first, second, third] = service.nodes;
  await service.found(earlier, () => LISTEN);

  // A joiner does not take this release for 0.1.0, although 0.2.0 calls itself so.
  const [joiner] = serviceIn(await temporaryDir()).nodes;
  await joiner.start(TODAY, ...service.joining, ...LISTEN);
  await until(async () => JSON.stringify(await contentAt(service.server(), "/node/network")).includes(joiner.nodeId));
  expect(await joiner.stop()).toBe(0);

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
  const replace = async (node: NodeProcess, command: Command): Promise<void> => {
    expect(await node.stop()).toBe(0);
    await service.resume(command, [node]);
    const goals = written.map((count) => count + WRITES_PER_STEP);
    await until(() => failures.length > 0 || written.every((count, number) => count >= (goals[number] ?? 0)));
    expect(failures).toEqual([]);
    for (const { log } of service.nodes) expect(log).not.toContain("Stop all nodes");
  };

  await replace(second, TODAY); // a backup of an earlier primary
  await replace(first, TODAY); // the primary
  // No node takes what 0.2.0 could not read.
  for (const client of release === "0.2.0" ? clients.slice(urls.length) : []) {
    await expect(client.put("Zoë", 1)).rejects.toMatchObject({ code: "malformed" });
    await expect(client.put("id", 2n ** 63n)).rejects.toMatchObject({ code: "malformed" });
  }
  // The third node would not protect an event.
  for (const client of clients.slice(urls.length)) await expect(client.append(1)).rejects.toThrow(/formats 4|0\.5\.0/);
  await replace(second, earlier); // a node can go back
  await replace(third, TODAY);
  await replace(second, TODAY);

  isOver = true;
  await Promise.all(load);
  // Every write is in the ledger once, and in its order.
  for (const [number, count] of written.entries()) {
    const history = await contentAt(service.server(), `/records/client-${number}/history?limit=1000`);
    expect(history).toMatchObject(Array.from({ length: count }, (_, at) => ({ value: at + 1 })));
  }
}
