/** Open connections while their certificates change (docs/spec/connection.md §7). */
import { mkdirSync, mkdtempSync, renameSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { nativeSuite } from "@sealane/crypto/native";
import { expect, onTestFinished, test, vi } from "vitest";
import type { Connection, ConnectionEvent, CredentialParts } from "../../src/tcp.js";
import { catchWarnings, createAuthority, DAY_MS } from "./authority.js";
import { dial, errorOf, is, Log, pattern, same, startListener } from "./pair.js";

const PARTS = ["key", "certificate", "authority"] as const;
const { issue, authority } = createAuthority();
type Made = ReturnType<typeof issue>;

/** Files as Kubernetes mounts a secret: links into a folder, which one more link names. */
function mount(first: Made) {
  const root = mkdtempSync(join(tmpdir(), "sealane-renewal-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const swap = (made: Made) => {
    const folder = join(root, `${made.fingerprint}-${made.endMs}`);
    mkdirSync(folder);
    for (const part of PARTS) writeFileSync(join(folder, part), made[part]);
    symlinkSync(folder, join(root, "next"));
    renameSync(join(root, "next"), join(root, "data"));
  };
  swap(first);
  const [key = "", certificate = "", trusted = ""] = PARTS.map((part) => join(root, "data", part));
  const paths = { key, certificate, authority: trusted };
  const overwrite = (made: Made) => {
    for (const part of PARTS) writeFileSync(paths[part], made[part]);
  };
  return { paths, swap, overwrite };
}

/** Sends numbered messages until `stop`, and checks each one that arrives. */
function keepBusy(connection: Connection) {
  const counts = { sent: 0, received: 0 };
  const bulkOf = (number: number) => pattern(number, (number * 997) % 30_000);
  let isBusy = true;
  const sending = (async () => {
    while (isBusy) {
      await connection.sendBulk(String(counts.sent), bulkOf(counts.sent++));
      if (counts.sent % 16 === 0) await connection.flush();
    }
    await connection.send("end");
  })();
  const receiving = (async () => {
    for await (const { text, bulk } of connection) {
      if (text === "end") return;
      if (text !== String(counts.received) || !same(bulk, bulkOf(counts.received++)))
        expect.fail(`message ${text} is wrong`);
    }
  })();
  const done = Promise.all([sending, receiving]);
  const stop = () => {
    isBusy = false;
    return done;
  };
  return { counts, done, stop };
}

test("a busy connection outlives three renewals of each end's certificate, and loses no message", async () => {
  catchWarnings();
  let made = ["server", "client"].map((name) => issue(name, { forMs: 2500 })) as [Made, Made];
  const files = [mount(made[0]), mount(made[1])] as const;
  const options = { rekeyAfterMs: 200, timeoutMs: 9000 };
  const { port, accepted, events: serverEvents } = await startListener({ ...options, credentials: files[0].paths });
  const events = new Log<ConnectionEvent>();
  const client = await dial(port, { ...options, credentials: files[1].paths, onEvent: events.add });
  const server = await accepted.find();
  const [up, down] = [keepBusy(client), keepBusy(server)];
  const renewing = async () => {
    for (const round of [0, 1, 2]) {
      const before = [up.counts.received, down.counts.received];
      const oldEndMs = Math.max(...made.map(({ endMs }) => endMs));
      const forMs = round === 2 ? 60_000 : Math.max(0, oldEndMs - Date.now()) + 1500;
      // The second renewal keeps the keys.
      const next = (name: string, { keyPair }: Made) => issue(name, { forMs, ...(round === 1 && { keyPair }) });
      made = [next("server", made[0]), next("client", made[1])];
      files[0].swap(made[0]);
      files[1].overwrite(made[1]);
      for (const log of [events, serverEvents]) await log.find(is("renewed"), round);
      // Only a key exchange notices that a certificate has expired.
      const exchange = () => events.find(is("rekeyed"), events.all.filter(is("rekeyed")).length);
      while (Date.now() < oldEndMs) await exchange();
      await exchange();
      expect([client.peer, server.peer]).toEqual([
        { name: "server", hosts: [], fingerprint: made[0].fingerprint },
        { name: "client", hosts: [], fingerprint: made[1].fingerprint },
      ]);
      expect([up, down].map(({ counts }, at) => counts.received > (before[at] ?? 0))).toEqual([true, true]);
    }
  };
  await Promise.race([renewing(), up.done, down.done]);
  await Promise.all([up.stop(), down.stop()]);
  await client.close();
  expect([up.counts.received, down.counts.received]).toEqual([down.counts.sent, up.counts.sent]);
  expect(accepted.all).toHaveLength(1);
  expect([...events.all, ...serverEvents.all].filter(is("failed"))).toEqual([]);
});

/** The time of day stands still. So certificates never end, but are read again very often. */
const SOON = { forMs: 1000 };

async function startEnds(first: () => Record<"server" | "client", CredentialParts>, peers = ["server", "client"]) {
  vi.useFakeTimers({ toFake: ["Date"], now: Math.ceil(Date.now() / 1000) * 1000 });
  onTestFinished(() => void vi.useRealTimers());
  const warnings = catchWarnings();
  const current = first();
  const timeoutMs = 4500;
  const listening = await startListener({ timeoutMs, credentials: () => current.server, peer: peers[1] });
  const events = { server: listening.events, client: new Log<ConnectionEvent>() };
  const dialling = { timeoutMs, credentials: () => current.client, peer: peers[0], onEvent: events.client.add };
  const ends = { client: await dial(listening.port, dialling), server: await listening.accepted.find() };
  const talk = async () => {
    await Promise.all([ends.client.send("up"), ends.server.send("down")]);
    expect([(await ends.server.receive())?.text, (await ends.client.receive())?.text]).toEqual(["up", "down"]);
  };
  return { current, events, ends, talk, warnings, port: listening.port };
}

test.each([
  ["server", "client"],
  ["client", "server"],
] as const)("the %s keeps its old certificate while the %s refuses the new one", async (renewing, other) => {
  const make = (name: string) => issue(name, { ...SOON, hosts: [`${name}.example`] });
  const { current, events, ends, talk } = await startEnds(
    () => ({ server: make("server"), client: make("client") }),
    ["server.example", "client.example"],
  );
  const { peer } = ends[other];
  current[renewing] = issue(renewing, SOON);
  expect(await events[renewing].find(is("not-renewed"))).toMatchObject({
    peer: { name: other },
    error: { code: "refused", message: expect.stringMatching(/keeps the old certificate.*name is not allowed/) },
  });
  await talk();
  expect(ends[other].peer).toBe(peer);
});

test("both ends move to another authority in three steps", async () => {
  const next = createAuthority("next");
  const { current, events, ends, talk, warnings } = await startEnds(() => ({
    server: issue("server", SOON),
    client: issue("client", SOON),
  }));
  const made = { server: next.issue("server", SOON), client: next.issue("client", SOON) };
  const step = async (nth: number, from: typeof current, trusted: string) => {
    for (const name of ["server", "client"] as const) current[name] = { ...from[name], authority: trusted };
    for (const log of Object.values(events)) await log.find(is("renewed"), nth);
  };
  await step(0, current, authority + next.authority);
  await step(1, made, authority + next.authority);
  const hasKeyOf = (name: keyof typeof made) => (event: ConnectionEvent) =>
    event.type === "reconnected" && event.peer.fingerprint === made[name].fingerprint;
  await Promise.all([events.client.find(hasKeyOf("server")), events.server.find(hasKeyOf("client"))]);
  await step(2, made, next.authority);
  await talk();
  expect([ends.client.peer.fingerprint, ends.server.peer.fingerprint]).toEqual([
    made.server.fingerprint,
    made.client.fingerprint,
  ]);
  expect(warnings).toEqual([]);
});

test("an end warns of its peer's certificate, and of an authority that it has dropped", async () => {
  const other = createAuthority("other");
  const both = authority + other.authority;
  const { current, events, talk } = await startEnds(() => ({
    server: { ...issue("server", SOON), authority: both },
    client: { ...other.issue("client", { fromMs: -1_000_000, forMs: 1000 }), authority: both },
  }));
  expect(await events.server.find()).toMatchObject({ type: "expiring", peer: { name: "client" } });
  current.server = { ...current.server, authority };
  expect(await events.server.find(is("not-renewed"))).toMatchObject({
    peer: { name: "client" },
    error: { code: "untrusted" },
  });
  await talk();
});

test("without a renewal, both ends say that the certificate has expired", async () => {
  catchWarnings();
  const options = { rekeyAfterMs: 20, timeoutMs: 1000 };
  const { port, accepted } = await startListener({ ...options, credentials: issue("server") });
  const client = await dial(port, { ...options, credentials: issue("client", { forMs: DAY_MS }) });
  const server = await accepted.find();
  vi.useFakeTimers({ toFake: ["Date"], now: Date.now() + 2 * DAY_MS });
  onTestFinished(() => void vi.useRealTimers());
  const errors = await Promise.all([errorOf(client.receive()), errorOf(server.receive())]);
  expect(errors).toMatchObject([
    { code: "lost", message: expect.stringMatching(/has expired.*restart it with the new ones/) },
    { code: "lost", message: expect.stringContaining("has expired") },
  ]);
});

test("a program with another name cannot continue a connection, even with its id", async () => {
  const { port, accepted } = await startListener({ credentials: issue("server") });
  const { randomBytes } = nativeSuite;
  const spy = vi
    .spyOn(nativeSuite, "randomBytes")
    .mockImplementation((bytes) => (bytes === 16 ? new Uint8Array(16) : randomBytes(bytes)));
  onTestFinished(() => spy.mockRestore());
  const client = await dial(port, { credentials: issue("client") });
  await expect(dial(port, { credentials: issue("other"), connectTimeoutMs: 200 })).rejects.toMatchObject({
    code: "unreachable",
  });
  await client.send("mine");
  expect((await (await accepted.find()).receive())?.text).toBe("mine");
  expect(accepted.all).toHaveLength(1);
});
