/** Reads history page by page, even from nodes that send wrong pages. */
import { base64, utf8 } from "@sealane/wire";
import { describe, expect, test } from "vitest";
import { ClientError, connect, type RangeOptions } from "../src/index.js";
import { refusal, Script, type Step } from "./scripted.js";

const URLS = ["https://a.example:8001", "https://b.example:8001"];

function clientOf(...steps: Step[]) {
  const script = new Script(...steps);
  const { fetch, clock } = script;
  const client = connect({ urls: URLS, fetch, clock, random: () => 0, timeoutMs: 1_000, follow: false });
  return { script, client };
}

function page(from: number, to: number, next: number | null, ...seqnos: number[]): Step {
  return { status: 200, json: { changes: seqnos.map((at) => ({ txId: `2.${at}`, value: at })), from, to, next } };
}

const entry = (at: number) => ({
  txId: `2.${at}`,
  bytes: 400,
  writeSetDigest: "ab".repeat(32),
  claimsDigest: "00".repeat(32),
  signature: null,
  publicMaps: [{ name: "public:notes", writes: [[base64(utf8("a")), base64(utf8("b"))]], removes: ["YQ=="] }],
  privateMaps: [],
  privateBytes: 12,
});

/** Reads all items, and returns them with the error code at the end. */
async function taken(steps: Step[], options: RangeOptions = {}) {
  const { script, client } = clientOf(...steps);
  const seqnos: number[] = [];
  const work = (async () => {
    try {
      for await (const { txId } of client.history("ship", options)) seqnos.push(Number(txId.slice(2)));
    } catch (error) {
      if (!(error instanceof ClientError)) throw error;
      return error.code;
    }
    return "done";
  })();
  const end = await script.clock.run(work);
  return { seqnos, end, paths: script.urls.map((url) => url.slice(URLS[0]?.length)) };
}

describe("client.history", () => {
  test("requests the next page only when it is needed", async () => {
    const { script, client } = clientOf(page(1, 50, 10, 3, 9), page(10, 50, 30), page(30, 50, null, 31));
    const iterator = client.history("ship");
    expect(script.seen).toEqual([]);
    expect((await script.clock.run(iterator.next())).value).toEqual({ txId: "2.3", value: 3 });
    await iterator.next();
    expect(script.seen).toHaveLength(1);
    expect((await script.clock.run(iterator.next())).value).toMatchObject({ txId: "2.31" });
    expect((await iterator.next()).done).toBe(true);
    expect(script.urls).toEqual([
      `${URLS[0]}/records/ship/history?from=1`,
      `${URLS[0]}/records/ship/history?from=10&to=50`,
      `${URLS[0]}/records/ship/history?from=30&to=50`,
    ]);
  });

  test("names the position that it has reached in each request", async () => {
    const position = `2.9-${"ab".repeat(8)}`;
    const first = { status: 200, json: { changes: [], from: 4, to: 50, next: 10, position } };
    const { fetch, clock } = new Script(first, refusal("conflict", 409, false, "2.5"));
    const sent: unknown[] = [];
    const noting = (url, init) => sent.push(init.headers["read-after"]) && fetch(url, init);
    const client = connect({ urls: URLS, fetch: noting, clock, follow: false });
    const reading = clock.run(client.history("ship", { after: "2.3" }).next());
    await expect(reading).rejects.toMatchObject({ code: "conflict", txId: "2.5" });
    expect(sent).toEqual(["2.3", position]);
  });

  test.each([
    ["committed", [9], "done"],
    ["invalid", [], "conflict"],
    ["unknown", [], "conflict"],
  ])("asks a node of 0.3.0 for the status of its position, which is %s", async (status, seqnos, end) => {
    const steps = [page(4, 50, null, 9), { status: 200, json: { txId: "2.3", status } }];
    expect(await taken(steps, { after: "2.3" })).toMatchObject({ seqnos, end });
  });

  test("starts with the newest item on request", async () => {
    const steps = [page(5, 50, 20, 40, 21), page(5, 20, null, 6)];
    const { seqnos, end, paths } = await taken(steps, { from: 5, newestFirst: true, pageSize: 2 });
    expect({ seqnos, end }).toEqual({ seqnos: [40, 21, 6], end: "done" });
    expect(paths).toEqual([
      "/records/ship/history?from=5&limit=2&order=descending",
      "/records/ship/history?from=5&to=20&limit=2&order=descending",
    ]);
  });

  test("needs no quorum on request", async () => {
    const { end, paths } = await taken([page(1, 9, 4), page(4, 9, null)], { consistency: "serializable" });
    expect({ end, paths }).toEqual({
      end: "done",
      paths: [
        "/records/ship/history?from=1&consistency=serializable",
        "/records/ship/history?from=4&to=9&consistency=serializable",
      ],
    });
  });

  test("continues at another node", async () => {
    const removal = { changes: [{ txId: "3.9", removed: true }], from: 4, to: 9, next: null };
    const { seqnos, end } = await taken([page(1, 9, 4, 2), new Error("gone"), { status: 200, json: removal }]);
    expect({ seqnos, end }).toEqual({ seqnos: [2, 9], end: "done" });
  });

  test("gives the reason of the node that has answered, and not that of a dead one", async () => {
    expect(await taken([refusal("not-held", 404, true), new Error("gone")])).toMatchObject({ end: "not-held" });
  });

  test("fails at once when no node has the entries", async () => {
    const held = await taken([refusal("not-held", 404, true)]);
    expect(held).toMatchObject({ seqnos: [], end: "not-held", paths: { length: 2 } });
    const other = await taken([refusal("not-held", 404, true), page(1, 2, null, 1)]);
    expect(other).toMatchObject({ seqnos: [1], end: "done" });
    const late = await taken([page(1, 9, 4), refusal("timeout", 503, true)], { to: 9 });
    expect(late).toMatchObject({ end: "timeout" });
  });

  test.each([
    ["another range", page(2, 9, null, 3)],
    ["another end", page(1, 8, null)],
    ["no way forward", page(1, 9, 1)],
    ["a next page behind the end", page(1, 9, 10, 3)],
    ["an item out of the range", page(1, 9, 5, 7)],
    ["an item behind the end", page(1, 9, null, 10)],
    ["items out of order", page(1, 9, null, 4, 3)],
    ["an item twice", page(1, 9, null, 4, 4)],
    ["no change at all", { status: 200, json: { changes: [{ txId: "2.3" }], from: 1, to: 9, next: null } }],
    ["more than a page", page(1, 9, null, ...Array(1_001).fill(3))],
    ["no page", { status: 200, json: [] }],
  ] as const)("rejects %s", async (_, step) => {
    expect(await taken([step], { to: 9 })).toMatchObject({ seqnos: [], end: "bad-answer" });
  });

  test("rejects pages in the wrong order when the newest item is first", async () => {
    for (const step of [page(1, 9, 9), page(1, 9, 0), page(1, 9, null, 3, 4)])
      expect((await taken([step], { to: 9, newestFirst: true })).end).toBe("bad-answer");
  });

  test.each([{ from: 0 }, { from: 1.5 }, { to: -1 }, { from: 3, to: 2 }, { pageSize: 0 }, { to: Number.NaN }])(
    "sends nothing for %j",
    async (options) => {
      expect(await taken([page(1, 9, null)], options)).toMatchObject({ end: "malformed", paths: [] });
    },
  );

  test("watches: it reads all entries, then what is written later", async () => {
    const { script, client } = clientOf(
      page(1, 3, 4, 2),
      page(4, 9, 10, 9),
      page(10, 9, 10), // nothing new yet
      page(10, 30, 31, 12, 30),
      refusal("timeout", 503, true),
    );
    const stop = new AbortController();
    const iterator = client.history("ship", { watch: true, signal: stop.signal, timeoutMs: 500 });
    const next = async () => (await script.clock.run(iterator.next())).value?.txId;
    expect([await next(), await next(), await next(), await next()]).toEqual(["2.2", "2.9", "2.12", "2.30"]);
    const last = iterator.next();
    const over = script.clock.after(10_000, () => script.continueWith(page(31, 31, 32, 31)));
    expect((await script.clock.run(last)).value).toMatchObject({ txId: "2.31" });
    over();
    script.continueWith("hang");
    const aborted = script.clock.run(iterator.next());
    while (!script.urls.at(-1)?.endsWith("from=32")) await new Promise(setImmediate);
    stop.abort();
    await expect(aborted).rejects.toMatchObject({ code: "aborted" });
    const asked = script.urls.map((url) => url.slice(url.indexOf("?") + 1));
    expect([...new Set(asked)]).toEqual([1, 4, 10, 31, 32].map((from) => `watch=true&from=${from}`));
  });

  test.each([
    ["a gap", page(2, 3, 4, 2)],
    ["no next page", page(1, 3, null, 2)],
    ["a next page before this one", page(1, -1, 0)],
  ])("a watch refuses a page with %s", async (_, wrong) => {
    expect(await taken([wrong], { watch: true })).toMatchObject({ end: "bad-answer" });
  });

  test.each([{ to: 9 }, { newestFirst: true }])("cannot watch with %j", async (more) => {
    expect(await taken([page(1, 9, null)], { watch: true, ...more })).toMatchObject({ end: "malformed", paths: [] });
  });

  test("ends when the signal aborts, even within a page", async () => {
    const { script, client } = clientOf(page(1, 9, 4, 1, 2), "hang");
    const stop = new AbortController();
    const iterator = client.history("ship", { signal: stop.signal });
    await script.clock.run(iterator.next());
    stop.abort("enough");
    await expect(iterator.next()).rejects.toMatchObject({ code: "aborted", cause: "enough" });
    expect((await iterator.next()).done).toBe(true);
    const hanging = clientOf("hang");
    const waiting = hanging.client.history("ship", { signal: AbortSignal.any([stop.signal]) }).next();
    await expect(hanging.script.clock.run(waiting)).rejects.toMatchObject({ code: "aborted" });
  });

  test("leaves no timer when the caller stops early", async () => {
    const { script, client } = clientOf(page(1, 9, 4, 1, 2));
    for await (const _ of client.history("ship")) break;
    expect(script.clock.timers).toBe(0);
    expect(script.seen).toHaveLength(1);
  });

  test("rejects an invalid key", () => {
    expect(() => clientOf("hang").client.history("a\nb")).toThrow(expect.objectContaining({ code: "malformed" }));
  });
});

describe("entries", () => {
  test("contain bytes", async () => {
    const { client, script } = clientOf({ status: 200, json: { entries: [entry(7)], from: 7, to: 7, next: null } });
    const [first] = await script.clock.run(collect(client.entries({ from: 7, to: 7 })));
    expect(script.urls).toEqual([`${URLS[0]}/tx?from=7&to=7`]);
    expect(first?.publicMaps[0]).toEqual({
      name: "public:notes",
      writes: [[utf8("a"), utf8("b")]],
      removes: [utf8("a")],
    });
  });

  test("can be read by transaction id", async () => {
    const good = clientOf({ status: 200, json: entry(7) });
    expect(await good.script.clock.run(good.client.entry("2.7"))).toMatchObject({ txId: "2.7" });
    expect(good.script.urls).toEqual([`${URLS[0]}/tx/2.7/entry`]);
    const other = clientOf({ status: 200, json: entry(8) });
    await expect(other.script.clock.run(other.client.entry("2.7"))).rejects.toMatchObject({ code: "bad-answer" });
    await expect(other.client.entry("../x")).rejects.toMatchObject({ code: "malformed" });
  });

  test.each([
    ["text that is not base64", { publicMaps: [{ name: "a", writes: [["!", ""]], removes: [] }] }],
    ["a write without a value", { publicMaps: [{ name: "a", writes: [["YQ=="]], removes: [] }] }],
    ["too many bytes", { publicMaps: [{ name: "a", writes: [], removes: ["A".repeat(6 * 1024 * 1024)] }] }],
    ["a digest of another length", { writeSetDigest: "ab" }],
    ["a negative length", { privateBytes: -1 }],
  ])("with %s are rejected", async (_, change) => {
    const { client, script } = clientOf({ status: 200, json: { ...entry(7), ...change } });
    await expect(script.clock.run(client.entry("2.7"))).rejects.toMatchObject({ code: "bad-answer" });
  });
});

async function collect<T>(items: AsyncIterable<T>): Promise<T[]> {
  const all: T[] = [];
  for await (const item of items) all.push(item);
  return all;
}
