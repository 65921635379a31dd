/** `@sealane/client` and real nodes, over connections that break. */
import { once } from "node:events";
import { connect as connectTcp, createServer, type Socket } from "node:net";
import { type Client, type ConnectOptions, connect } from "@sealane/client";
import { fieldsOf, parseAddress } from "@sealane/wire";
import { expect, onTestFinished, test } from "vitest";
import { found, joined, leaderOf, pair, resume, sharedByTests, type WatchedNode } from "./support.js";

const lone = sharedByTests(found);

/** Passes bytes on between clients and a node, until the test interferes. */
class Relay {
  url = "";
  /** Connections break when this many more bytes have come from the node. */
  bytesLeft = Number.POSITIVE_INFINITY;
  connections = 0;
  readonly #clients = new Set<Socket>();

  static async to({ node }: WatchedNode): Promise<Relay> {
    const relay = new Relay();
    const { host, port } = parseAddress(node.apiAddress);
    const server = createServer((client) => relay.#join(client, connectTcp(port, host)));
    server.listen(0, host);
    await once(server, "listening");
    onTestFinished(() => {
      server.close();
      relay.cut();
    });
    relay.url = node.apiUrl.replace(`:${port}`, `:${fieldsOf(server.address()).port}`);
    return relay;
  }

  /** Stops taking bytes from clients, or continues. */
  hold(isHeld: boolean): void {
    for (const client of this.#clients) isHeld ? client.pause() : client.resume();
  }

  cut(): void {
    for (const client of this.#clients) client.destroy();
  }

  #join(client: Socket, node: Socket): void {
    this.connections += 1;
    this.#clients.add(client);
    for (const [end, other] of [
      [client, node],
      [node, client],
    ] as const) {
      end.on("error", () => {}); // It also closes.
      end.on("close", () => other.destroy());
    }
    client.on("data", (bytes) => node.write(bytes));
    node.on("data", (bytes) => {
      this.bytesLeft -= bytes.length;
      if (this.bytesLeft > 0) client.write(bytes);
      else client.destroy();
    });
  }
}

function clientOf({ node }: WatchedNode, urls: readonly string[], options: Partial<ConnectOptions> = {}): Client {
  const { serviceCertificate } = node;
  const client = connect({ urls, serviceCertificate, timeoutMs: 120_000, ...options });
  onTestFinished(() => client.close());
  return client;
}

test("connections that break in the middle of a batch lose no write and repeat none", async () => {
  const node = lone();
  const relay = await Relay.to(node);
  const client = clientOf(node, [relay.url]);
  const keys = Array.from({ length: 100 }, (_, index) => `broken-${index}`);
  await client.get("nothing").catch(() => {});
  // Less than the replies have, so that some are lost.
  relay.bytesLeft = 5_000;
  const writes = Promise.all(keys.map((key) => client.put(key, { key })));
  const more = client.putMany(keys.map((key) => [`many-${key}`, key]));
  await expect.poll(() => relay.bytesLeft, { interval: 1 }).toBeLessThanOrEqual(0);
  relay.bytesLeft = Number.POSITIVE_INFINITY;

  const answers = [...(await writes), ...(await more)];
  expect(relay.connections).toBeGreaterThan(1);
  const direct = clientOf(node, [node.node.apiUrl]);
  const writersOf = async (key: string): Promise<readonly string[]> => {
    const writers: string[] = [];
    for await (const { txId } of direct.history(key)) writers.push(txId);
    return writers;
  };
  const all = [...keys, ...keys.map((key) => `many-${key}`)];
  expect(await Promise.all(all.map(writersOf))).toEqual(answers.map((answer) => [fieldsOf(answer).txId]));
});

test("a watch brings each change once, also when its connection breaks", async () => {
  const node = lone();
  const relay = await Relay.to(node);
  const writer = clientOf(node, [node.node.apiUrl]);
  const stop = new AbortController();
  const changes = clientOf(node, [relay.url]).history("watched", { watch: true, signal: stop.signal });
  const seen: unknown[] = [];
  for (let value = 0; value < 30; value += 1) {
    await writer.put("watched", value);
    if (value % 3 !== 2) continue;
    for (let count = 0; count < 3; count += 1) seen.push(fieldsOf((await changes.next()).value).value);
    if (value === 14) relay.cut();
  }
  expect(seen).toEqual(Array.from({ length: 30 }, (_, value) => value));
  const last = changes.next();
  stop.abort();
  await expect(last).rejects.toMatchObject({ code: "aborted" });
  expect(relay.connections).toBe(2);
});

test("a node that reads nothing holds the calls back, and none is lost", async () => {
  const node = lone();
  const relay = await Relay.to(node);
  const client = clientOf(node, [relay.url]);
  await client.put("held", 1);
  relay.hold(true);
  const caller = new AbortController();
  // More than a session may have under way, with those that nobody waits for.
  const given = Promise.allSettled(Array.from({ length: 900 }, () => client.get("held", { signal: caller.signal })));
  const kept = Array.from({ length: 900 }, () => client.get("held"));
  await new Promise((resolve) => setImmediate(() => setImmediate(resolve)));
  caller.abort();
  expect(new Set((await given).map(({ status }) => status))).toEqual(new Set(["rejected"]));
  relay.hold(false);
  expect((await Promise.all(kept)).every(({ value }) => value === 1)).toBe(true);
  expect(relay.connections).toBe(1);
});

test("a client watches all records whose keys begin alike, also through a backup", async () => {
  const { primary, backup } = await pair();
  const client = clientOf(backup, [backup.node.apiUrl]);
  await client.put("ship-1", "Vega");
  const stop = new AbortController();
  const seen: unknown[] = [];
  for await (const change of client.changes({ prefix: "ship-", watch: true, signal: stop.signal })) {
    const { writes, removes } = change;
    seen.push([writes, removes]);
    if (seen.length === 1) {
      await client.put("pier-1", "another prefix");
      await clientOf(primary, [primary.node.apiUrl]).putMany([
        ["ship-2", "Lyra"],
        ["pier-2", ""],
        ["ship-3", null],
      ]);
      await client.remove("ship-1");
    }
    if (seen.length === 3) break;
  }
  stop.abort();
  expect(seen).toEqual([
    [[["ship-1", "Vega"]], []],
    [
      [
        ["ship-2", "Lyra"],
        ["ship-3", null],
      ],
      [],
    ],
    [[], ["ship-1"]],
  ]);
});

test("writes continue while the primary changes and comes back", async () => {
  const first = await found({ electionTimeoutMs: 500 });
  const others = [await joined(first, { electionTimeoutMs: 500 }), await joined(first, { electionTimeoutMs: 500 })];
  const client = clientOf(
    first,
    [first, ...others].map(({ node }) => node.apiUrl),
  );
  const written: string[] = [];
  const write = async (worker: string, until: () => boolean): Promise<void> => {
    for (let index = 0; !until(); index += 1) {
      const key = `${worker}-${index}`;
      await client.put(key, key);
      written.push(key);
    }
  };
  let isOver = false;
  const workers = ["a", "b", "c", "d"].map((worker) => write(worker, () => isOver));
  await first.node.stop();
  await leaderOf(others);
  const back = await resume(first.dir);
  await back.node.ready;
  // A client that knows only this node.
  await clientOf(back, [back.node.apiUrl]).put("after", 1);
  isOver = true;
  await Promise.all(workers);
  const read = await Promise.all(written.map((key) => client.get(key)));
  expect(read.map(({ value }) => value)).toEqual(written);
});
