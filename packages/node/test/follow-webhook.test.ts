/** A follower posts the changes of a real node to a receiver that uses `standardwebhooks`. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { inspect } from "node:util";
import { Decimal } from "@sealane/client";
import { followToWebhook, type WebhookOptions } from "@sealane/client/follow";
import { Webhook } from "standardwebhooks";
import { expect, test } from "vitest";
import { clientOf, receiver, SECRET } from "./follow-world.js";
import { found, sharedByTests, temporaryDir } from "./support.js";

const shared = sharedByTests(found);

/** Each test has records and a cursor of its own. */
async function following(prefix: string, url: string) {
  const { client, serviceCertificate } = clientOf(shared());
  const cursor = join(await temporaryDir(), "cursor");
  const options = { serviceCertificate, url, secret: SECRET, cursor, watch: false, retryForMs: 0 };
  return {
    client,
    cursor,
    follow({ prefix: own = prefix, ...more }: Partial<WebhookOptions> = {}) {
      const scope = own === "none" ? {} : { prefix: own };
      return followToWebhook(client, { ...options, ...scope, ...more });
    },
  };
}

/** Time passes only in `expireAll`, which ends every wait that is open. */
function clockByHand() {
  let nowMs = 0;
  const rings = new Set<() => void>();
  function after(_: number, ring: () => void) {
    rings.add(ring);
    return () => void rings.delete(ring);
  }
  function expireAll() {
    nowMs += 60_000;
    for (const ring of [...rings]) ring();
  }
  return { clock: { nowMs: () => nowMs, after }, expireAll };
}

test("the follower of a log gets only its events", async () => {
  const { url, messages } = await receiver();
  const { client, follow } = await following("none", url);
  await client.append("theirs", { prefix: "Zo%C3%AB/eu/" });
  await client.put("Zo%C3%AB/notes", "theirs");
  await client.log("Zoë").append("ours");
  await follow({ log: "Zoë" });
  expect(inspect(messages, { depth: 9 }).match(/ours|theirs/g)).toEqual(["ours"]);
});

test("writes and removals arrive whole and signed, and a second run sends only what is new", async () => {
  const { url, messages } = await receiver();
  const { client, follow } = await following("a/", url);
  const { txId } = await client.put("a/ü😀", [2n ** 64n, new Decimal("0.10000000000000001"), "\0\ud800é", null]);
  await client.put("other", 1);
  await follow();
  await client.remove("a/ü😀");
  const newSecret = `whsec_${Buffer.alloc(24, "n").toString("base64")}`;
  await follow({ secret: [newSecret, `${SECRET}\n`] });
  const [written, removed] = messages;
  expect(messages).toHaveLength(2);
  expect(written?.body.replace(/"20\d\d-.{18}Z"/, "TIME")).toBe(
    `{"type":"sealane.changes","timestamp":TIME,"data":{"txId":"${txId}",` +
      '"writes":[["a/ü😀",[18446744073709551616,0.10000000000000001,"\\u0000\\ud800é",null]]],"removes":[]}}',
  );
  expect(new Webhook(newSecret).verify(removed?.body ?? "", removed?.headers ?? {})).toMatchObject({
    data: { writes: [], removes: ["a/ü😀"] },
  });
});

test("it sends new changes as they come, until its signal ends it", async () => {
  const { url, messages } = await receiver();
  const { client, follow } = await following("b/", url);
  const stop = new AbortController();
  const running = follow({ watch: true, signal: stop.signal });
  for (const value of [1, 2, 3]) {
    const { txId } = await client.put("b/", value);
    await expect.poll(() => messages.at(-1)?.txId, { interval: 5 }).toBe(txId);
  }
  stop.abort();
  await running;
  expect(messages).toHaveLength(3);
});

test("after its signal, it returns only when the cursor is saved", async () => {
  const { client, follow } = await following("saving/", (await receiver()).url);
  await client.put("saving/", 1);
  const stop = new AbortController();
  let isSaved = false;
  async function save() {
    stop.abort();
    await new Promise(setImmediate);
    isSaved = true;
  }
  await follow({ watch: true, signal: stop.signal, cursor: { load: () => undefined, save } });
  expect(isSaved).toBe(true);
});

test("a save that outlasts its time limit is neither overtaken nor left behind", async () => {
  const { client, follow } = await following("slow/", (await receiver()).url);
  await client.put("slow/", 1);
  for (const isStopped of [false, true]) {
    const stop = new AbortController();
    const { clock, expireAll } = clockByHand();
    const events: string[] = [];
    let finish = (): void => {};
    async function save() {
      events.push("save");
      if (events.length > 1) return;
      setImmediate(expireAll);
      await new Promise<void>((resolve) => {
        finish = resolve;
      });
      events.push("saved");
    }
    const load = async () => void (events.length > 0 && events.push("load"));
    async function finishLater() {
      await new Promise(setImmediate);
      if (isStopped) stop.abort();
      else expireAll();
      await new Promise(setImmediate);
      finish();
    }
    const onRetry = () => void finishLater();
    await follow({ clock, cursor: { load, save }, signal: stop.signal, retryForMs: Infinity, onRetry });
    expect.soft(events.slice(0, 3)).toEqual(isStopped ? ["save", "saved"] : ["save", "saved", "load"]);
  }
});

test("a save that never ends makes the follower fail, also after its signal", async () => {
  const { client, follow } = await following("stuck/", (await receiver()).url);
  await client.put("stuck/", 1);
  const stop = new AbortController();
  const { clock, expireAll } = clockByHand();
  const cursor = { load: async () => null, save: () => new Promise(() => setImmediate(expireAll)) };
  function onRetry() {
    stop.abort();
    setImmediate(expireAll);
  }
  await expect(follow({ clock, cursor, signal: stop.signal, retryForMs: Infinity, onRetry })).rejects.toMatchObject({
    code: "timeout",
  });
});

test("a message that fails comes again with its id, before any later one, after longer and longer pauses", async () => {
  const statuses = [200, 500, 307, 429, 200, 503];
  const { url, messages } = await receiver((response) => {
    const status = statuses.shift() ?? 200;
    response.writeHead(status, { location: "/elsewhere", ...(status === 429 && { "retry-after": "120" }) }).end();
  });
  const { client, follow } = await following("c/", url);
  const txIds: string[] = [];
  for (const value of [1, 2, 3]) txIds.push((await client.put("c/", value)).txId);
  const pauses: number[] = [];
  let nowMs = 0;
  let isPausing = false;
  const clock = {
    nowMs: () => nowMs,
    after(ms: number, ring: () => void) {
      if (isPausing) setImmediate(ring);
      if (isPausing) [isPausing, nowMs] = [false, nowMs + ms];
      return () => {};
    },
  };
  const onRetry = (_: Error, ms: number): void => {
    isPausing = pauses.push(ms) > 0;
  };
  await follow({ retryForMs: 3_600_000, clock, onRetry });
  expect(messages.map(({ txId }) => txIds.indexOf(txId))).toEqual([0, 1, 1, 1, 1, 2, 2]);
  expect(new Set(messages.map(({ id }) => id)).size).toBe(3);
  const between = (min: number, max: number) => expect.toSatisfy((ms) => ms >= min && ms <= max);
  expect(pauses).toEqual([between(100, 200), between(200, 400), 120_000, between(100, 200)]);

  statuses.push(...Array(20).fill(500));
  await client.put("c/", 4);
  await expect(follow({ retryForMs: 1_000, clock, onRetry })).rejects.toMatchObject({ code: "refused" });
});

test("a follower does not skip what another one with its cursor file has sent elsewhere", async () => {
  const other = await receiver();
  let otherRun: Promise<void> | undefined;
  // This webhook fails once, and the other follower runs meanwhile.
  const own = await receiver(async (response) => {
    if (otherRun !== undefined) return response.end();
    otherRun = follow({ url: other.url });
    await otherRun;
    return response.writeHead(503).end();
  });
  const { client, follow } = await following("shared/", own.url);
  for (const value of [1, 2]) await client.put("shared/", value);
  await expect(follow({ retryForMs: 60_000, onRetry() {} })).rejects.toMatchObject({ code: "bad-cursor" });
  expect(other.messages).toHaveLength(2);
});

test("a message comes again if the follower dies before its cursor is saved", async () => {
  const { url, messages } = await receiver();
  const { client, follow } = await following("d/", url);
  await client.put("d/", 1);
  const save = async () => (messages.length === 0 ? undefined : Promise.reject(new Error("the disk is full")));
  const cursor = { load: async () => null, save };
  await expect(follow({ cursor })).rejects.toThrow("the disk is full");
  await follow();
  expect(messages.map(({ id }) => id)).toEqual([messages[0]?.id, messages[0]?.id]);
});

test("errors say what is wrong, and show neither the secret nor the address", async () => {
  const silent = await receiver(() => {});
  const gone = await receiver((response) => response.writeHead(410).end());
  const closed = await receiver((response) => response.destroy());
  const { client, follow, cursor } = await following("e/", gone.url);
  await client.put("e/", 1);
  const kept = { load: async () => undefined, save: async () => {} };
  const cases: [Partial<WebhookOptions>, object][] = [
    [{ retryForMs: 60_000 }, { code: "refused", retryable: false }],
    [
      { url: silent.url, timeoutMs: 50, cursor: kept },
      { code: "timeout", retryable: true },
    ],
    [{ url: closed.url }, { code: "unreachable", retryable: true }],
    [{ url: gone.url.replace("//", "//ada:hush@") }, { code: "malformed" }],
    [{ url: "hush" }, { code: "malformed" }],
    [{ secret: "whsec_hush" }, { code: "malformed" }],
    [{ secret: "hush!".repeat(8) }, { code: "malformed" }],
    [{ secret: [] }, { code: "malformed" }],
    [{ from: 0 }, { code: "malformed" }],
    [{ endpoint: "/changes" }, { code: "malformed" }],
    [{ endpoint: "/records/a/history", prefix: "none", cursor: kept }, { code: "bad-answer" }],
    [{ cursor: join(`${cursor}-missing`, "cursor") }, { code: "ENOENT" }],
  ];
  for (const [options, expected] of cases) {
    const error: unknown = await follow(options).catch((thrown: unknown) => thrown);
    expect(error, inspect(options)).toMatchObject(expected);
    expect(inspect(error, { depth: 9 })).not.toMatch(/hush|c3Nz/);
  }
  await expect(follow({ prefix: "other" })).rejects.toThrow("is for another endpoint, log or prefix");
  await writeFile(cursor, "");
  await expect(follow()).rejects.toMatchObject({ code: "bad-cursor" });
  expect(gone.messages).toHaveLength(1);
});

test("a page is not delivered if the service is replaced right after it was read", async () => {
  const { url, messages } = await receiver();
  const before = clientOf(shared());
  const after = clientOf(await found());
  await before.client.put("g/", 1);
  let current = before;
  const client = {
    status: (txId: string) => current.client.status(txId),
    async call(endpoint: string, request: object) {
      const answer = await current.client.call(endpoint, request);
      if (endpoint.startsWith("GET /changes")) current = after;
      return answer;
    },
  };
  const { serviceCertificate } = before;
  const cursor = join(await temporaryDir(), "cursor");
  const options = { serviceCertificate, prefix: "g/", url, secret: SECRET, cursor, watch: false };
  await expect(followToWebhook(client as never, options)).rejects.toThrow("service.pem");
  expect(messages).toEqual([]);
});
