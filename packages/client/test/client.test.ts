import { expect, onTestFinished, test, vi } from "vitest";
import { connect as connectPage } from "../src/browser.js";
import { type Client, ClientError, type ConnectOptions, connect } from "../src/index.js";
import { committed, refusal, Script, type Step } from "./scripted.js";

const A = "https://a.example:8001";
const B = "https://b.example:8001";
const NODE = "0".repeat(64);

function clientOf(script: Script, options: Partial<ConnectOptions> = {}): Client {
  const { fetch, clock } = script;
  return connect({ urls: [A, B], fetch, clock, random: () => 0.5, follow: false, ...options });
}

function systemError(code: string): Error {
  return Object.assign(new Error(code), { code });
}

async function failure(script: Script, work: Promise<unknown>): Promise<ClientError> {
  try {
    await script.clock.run(work);
  } catch (error) {
    if (error instanceof ClientError) return error;
    throw error;
  }
  throw new Error("expected a ClientError");
}

test("put sends the value and returns the transaction", async () => {
  const script = new Script(committed("2.7"));
  const answer = await script.clock.run(clientOf(script).put("ship-1", { name: "Vega" }));
  expect(answer).toEqual({ txId: "2.7", status: "committed", created: true });
  expect(script.seen).toEqual([
    { url: `${A}/records/ship-1`, method: "PUT", body: '{"value":{"name":"Vega"}}', atMs: 0 },
  ]);
  expect(script.clock.timers).toBe(0); // a timer would keep the process alive
});

test("get, status, state, network and ballot send the right requests", async () => {
  const script = new Script(
    { status: 200, json: { key: "k", value: [1], txId: "2.3" } },
    { status: 200, json: { txId: "2.3", status: "pending" } },
  );
  const client = clientOf(script);
  expect(await script.clock.run(client.get("k"))).toEqual({ key: "k", value: [1], txId: "2.3" });
  expect(await script.clock.run(client.status("2.3"))).toBe("pending");
  for (const ask of [() => client.state(), () => client.network()])
    expect((await failure(script, ask())).code).toBe("bad-answer");
  const action = { type: "remove-node", nodeId: NODE as never } as const;
  const ballot = { action, signedAtMs: 0, memberId: NODE, signature: "AA==" };
  expect((await failure(script, client.ballot(ballot))).code).toBe("undecided");
  expect(script.urls).toEqual(
    ["/records/k", "/tx/2.3", "/node/state", "/node/network", "/governance/ballots"].map((path) => A + path),
  );
  expect(script.seen.at(-1)?.body).toBe(JSON.stringify(ballot));
});

test("list asks for page after page, and remove and put name the version that they replace", async () => {
  const [a, b] = ["ship-a", "ship-b"].map((key) => ({ key, value: 1, txId: "2.3" }));
  const script = new Script(
    { status: 200, json: { records: [a], next: "ship-a" } },
    { status: 200, json: { records: [b], next: null } },
    { status: 200, json: { txId: "2.4", status: "committed", removed: true } },
    committed("2.5"),
  );
  const client = clientOf(script);
  const list = async () => {
    const found: unknown[] = [];
    for await (const record of client.list({ prefix: "ship-" })) found.push(record);
    return found;
  };
  expect(await script.clock.run(list())).toEqual([a, b]);
  expect(await script.clock.run(client.remove("ship-a", { if: "2.3" }))).toBe(true);
  await script.clock.run(client.put("ship-b", 2, { if: "2.3" }));
  expect(script.urls.map((url) => url.slice(A.length))).toEqual([
    "/records?prefix=ship-",
    "/records?prefix=ship-&after=ship-a",
    "/records/ship-a?if=2.3",
    "/records/ship-b?if=2.3",
  ]);
  expect((await failure(script, client.put("ship-b", 2, { if: "present" }))).code).toBe("malformed");
});

test("the client skips an unreachable node at once, and remembers it", async () => {
  const script = new Script(new TypeError("fetch failed"), committed("2.1"), committed("2.2"));
  const client = clientOf(script);
  await script.clock.run(client.put("a", 1));
  await script.clock.run(client.put("b", 1));
  expect(script.urls).toEqual([`${A}/records/a`, `${B}/records/a`, `${B}/records/b`]);
  expect(script.seen.map(({ atMs }) => atMs)).toEqual([0, 0, 0]);
});

test("the client retries with longer and longer pauses when all nodes fail", async () => {
  const noQuorum = refusal("no-quorum", 503, true);
  const script = new Script(noQuorum, noQuorum, noQuorum, noQuorum, noQuorum, noQuorum, committed("4.9"));
  await script.clock.run(clientOf(script).put("k", 1));
  expect(script.urls.map((url) => url.slice(0, A.length))).toEqual([A, B, A, B, A, B, A]);
  // Three quarters (random is 0.5) of 50, 100 and 200 ms.
  expect(script.seen.map(({ atMs }) => atMs)).toEqual([0, 0, 37.5, 37.5, 112.5, 112.5, 262.5]);
});

test("a node that cannot say what became of a write gets one more attempt", async () => {
  const script = new Script(undecided(), undecided(), committed("3.1"));
  await script.clock.run(clientOf(script).put("k", 1));
  expect(script.urls).toEqual([A, A, B].map((url) => `${url}/records/k`));
});

test("a retried put sends the same bytes", async () => {
  const script = new Script(new TypeError("reset"), refusal("no-primary", 503, true), committed("2.4", false));
  const answer = await script.clock.run(clientOf(script).put("k", { b: 1, a: 2 }));
  expect(answer).toEqual({ txId: "2.4", status: "committed", created: false });
  expect(new Set(script.seen.map(({ body }) => body))).toEqual(new Set(['{"value":{"b":1,"a":2}}']));
});

test.each([
  ["malformed", 400],
  ["not-found", 404],
  ["too-large", 413],
  ["forbidden", 403],
])("%s is final", async (code, status) => {
  const script = new Script(refusal(code, status, false));
  const error = await failure(script, clientOf(script).get("k"));
  expect(error).toMatchObject({ code, status, retryable: false, message: `scripted ${code}` });
  expect(script.seen.length).toBe(1);
});

test("at the deadline, the call fails with the last error", async () => {
  const script = new Script(refusal("no-quorum", 503, true));
  const error = await failure(script, clientOf(script).put("k", 1, { timeoutMs: 5_000 }));
  expect(error).toMatchObject({ code: "no-quorum", retryable: true, status: 503 });
  expect(script.clock.nowMs()).toBeLessThanOrEqual(5_000);
  expect(script.clock.nowMs()).toBeGreaterThan(3_000);
});

test("a timeout at the deadline does not hide an earlier error", async () => {
  const script = new Script(refusal("no-primary", 503, true), "hang");
  const error = await failure(script, clientOf(script, { timeoutMs: 1_000 }).get("k"));
  expect(error.code).toBe("no-primary");
  expect(script.clock.nowMs()).toBe(1_000);
});

test("the client tries the next node when one does not answer", async () => {
  const script = new Script("hang", committed("2.1"));
  await script.clock.run(clientOf(script, { attemptTimeoutMs: 2_000 }).put("k", 1));
  expect(script.seen.map(({ url, atMs }) => [url.slice(0, A.length), atMs])).toEqual([
    [A, 0],
    [B, 2_000],
  ]);
});

test("a call times out when no node answers", async () => {
  const script = new Script("hang");
  const error = await failure(script, clientOf(script, { timeoutMs: 3_000 }).get("k"));
  expect(error).toMatchObject({ code: "timeout", retryable: true });
  expect(script.clock.nowMs()).toBe(3_000);
});

test.each<[string, Step]>([
  ["during an attempt", "hang"],
  ["during a wait", refusal("overloaded", 503, true)],
])("the caller's signal ends a call %s", async (_when, step) => {
  const script = new Script(step);
  const controller = new AbortController();
  const work = clientOf(script).put("k", 1, { signal: controller.signal });
  script.clock.after(10, () => controller.abort("enough"));
  const error = await failure(script, work);
  expect(error).toMatchObject({ code: "aborted", retryable: false, cause: "enough" });
  expect(script.clock.nowMs()).toBe(10);
  expect(script.clock.timers).toBe(0);
});

test("a signal that is aborted already sends nothing", async () => {
  const script = new Script(committed("2.1"));
  const error = await failure(script, clientOf(script).get("k", { signal: AbortSignal.abort() }));
  expect([error.code, script.seen.length]).toEqual(["aborted", 0]);
});

test("the client tries other nodes after a refused certificate, and retries until the deadline", async () => {
  const certificate = new TypeError("certificate", { cause: systemError("DEPTH_ZERO_SELF_SIGNED_CERT") });
  const script = new Script(certificate, certificate, certificate, committed("2.1"));
  expect(await script.clock.run(clientOf(script).put("k", 1))).toMatchObject({ txId: "2.1" });
  expect(script.urls).toEqual([A, B, A, B].map((url) => `${url}/records/k`));

  script.continueWith(certificate);
  const startMs = script.clock.nowMs();
  const error = await failure(script, clientOf(script).get("k"));
  expect(error).toMatchObject({ code: "untrusted", retryable: true, cause: certificate });
  expect(script.clock.nowMs() - startMs).toBeGreaterThan(25_000); // of 30,000
});

test("a call fails early only when all nodes belong to another service", async () => {
  const foreign = new TypeError("certificate", { cause: systemError("SELF_SIGNED_CERT_IN_CHAIN") });
  const gone = new TypeError("refused", { cause: systemError("ECONNREFUSED") });
  const script = new Script(foreign, gone, foreign, committed("2.1"));
  expect(await script.clock.run(clientOf(script).put("k", 1))).toMatchObject({ txId: "2.1" });
  script.continueWith(foreign);
  const error = await failure(script, clientOf(script).get("k"));
  expect(error).toMatchObject({ code: "untrusted", retryable: false });
  expect(script.urls.slice(4)).toEqual([`${A}/records/k`, `${B}/records/k`]);
});

test("an invalid answer is an error, and the client retries it only with status 500 or more", async () => {
  const wrong: Step[] = [
    { status: 200, text: "<html>" },
    { status: 200, json: { txId: "2.1", status: "committed" } },
    { status: 200, json: { txId: "x", status: "committed", created: true } },
    { status: 404, text: "no such page" },
    { status: 302, text: "" },
  ];
  for (const step of wrong) {
    const script = new Script(step);
    const error = await failure(script, clientOf(script).put("k", 1));
    expect(error).toMatchObject({ code: "undecided", retryable: false, cause: { code: "bad-answer" } });
    expect(script.seen.length).toBe(1);
  }
  const script = new Script({ status: 502, text: "bad gateway" }, committed("2.1"));
  await script.clock.run(clientOf(script).put("k", 1));
  expect(script.seen.length).toBe(2);
});

test("put waits for the commit when the node did not", async () => {
  const pending = { status: 202, json: { txId: "2.5", status: "pending", created: true } };
  const script = new Script(
    pending,
    { status: 200, json: { txId: "2.5", status: "pending" } },
    { status: 200, json: { txId: "2.5", status: "committed" } },
  );
  expect(await script.clock.run(clientOf(script).put("k", 1))).toEqual({
    txId: "2.5",
    status: "committed",
    created: true,
  });
  expect(script.urls.map((url) => url.slice(A.length))).toEqual(["/records/k", "/tx/2.5", "/tx/2.5"]);
});

const undecided = (txId?: string): Step => refusal("undecided", 504, false, txId);
const status = (txId: string, text: string): Step => ({ status: 200, json: { txId, status: text } });
const pathsOf = (script: Script): string[] => script.urls.map((url) => url.slice(A.length));

test("after `undecided`, put asks for the transaction's status before it writes again", async () => {
  const script = new Script(undecided("2.5"), status("2.5", "unknown"), status("2.5", "committed"));
  const answer = await script.clock.run(clientOf(script).put("k", 1));
  expect(answer).toEqual({ txId: "2.5", status: "committed", created: false });
  expect(pathsOf(script)).toEqual(["/records/k", "/tx/2.5", "/tx/2.5"]);
});

test("after `undecided`, put writes again when the transaction was rolled back", async () => {
  const script = new Script(undecided("2.5"), status("2.5", "invalid"), committed("3.7"));
  expect(await script.clock.run(clientOf(script).put("k", 1))).toMatchObject({ txId: "3.7", created: true });
  expect(pathsOf(script)).toEqual(["/records/k", "/tx/2.5", "/records/k"]);
});

test("put repeats an undecided write without a transaction id, and `undecided` hides later errors", async () => {
  const again = new Script(undecided(), committed("3.7", false));
  expect(await again.clock.run(clientOf(again).put("k", 1))).toMatchObject({ txId: "3.7", status: "committed" });
  const script = new Script(undecided(), refusal("no-quorum", 503, true));
  const error = await failure(script, clientOf(script).put("k", 1, { timeoutMs: 1_000 }));
  expect(error).toMatchObject({ code: "undecided", retryable: true, status: 504, txId: undefined });
});

test("put fails with `undecided` and the transaction id when no node knows the status in time", async () => {
  for (const step of [status("2.5", "pending"), refusal("stopping", 503, true)]) {
    const script = new Script(undecided("2.5"), step);
    const error = await failure(script, clientOf(script).put("k", 1, { timeoutMs: 1_000 }));
    expect(error).toMatchObject({ code: "undecided", retryable: true, txId: "2.5" });
  }
});

test.each([
  ["put", (client) => client.put("k", 1, { timeoutMs: 1_000 })],
  ["putMany", (client) => client.putMany([["k", 1]], { timeoutMs: 1_000 })],
  ["remove", (client) => client.remove("k", { timeoutMs: 1_000 })],
  ["call", (client) => client.call("POST /pay", { timeoutMs: 1_000 })],
])("%s keeps its id after a roll-back, and never says that a write in doubt had no effect", async (_, write) => {
  const steps = [new Error("reset"), undecided("2.5"), status("2.5", "invalid"), refusal("no-quorum", 503, true)];
  const script = new Script(...steps);
  const ids = new Set();
  const fetch = (url, init) => {
    if (init.method !== "GET") ids.add(init.headers["write-id"] ?? init.headers["call-id"]);
    return script.fetch(url, init);
  };
  const error = await failure(script, write(clientOf(script, { fetch })));
  expect(error).toMatchObject({ code: "undecided", txId: undefined, cause: { code: "no-quorum" } });
  expect([...ids]).toEqual([expect.any(String)]);

  script.continueWith(...steps.slice(1));
  expect(await failure(script, write(clientOf(script)))).toMatchObject({ code: "no-quorum" });
  script.continueWith(new Error("fetch failed", { cause: { code: "ECONNREFUSED" } }));
  expect(await failure(script, write(clientOf(script)))).toMatchObject({ code: "unreachable" });
});

test("the client repeats an undecided ballot", async () => {
  const answer = { status: 200, json: { txId: "3.7", status: "committed" } };
  const script = new Script(undecided("2.5"), status("2.5", "committed"), answer);
  const action = { type: "remove-node", nodeId: NODE as never } as const;
  const ballot = { action, signedAtMs: 0, memberId: NODE, signature: "AA==" };
  await failure(script, clientOf(script).ballot(ballot)); // the answer is not valid for a ballot
  expect(pathsOf(script)).toEqual(["/governance/ballots", "/tx/2.5", "/governance/ballots"]);
});

const sentTo = (location: string): Step => ({ status: 307, json: {}, location });

test("the client follows a redirect to the primary, and uses the primary first after that", async () => {
  const script = new Script(sentTo(`${B}/records/k`), committed("2.1"), committed("2.2"));
  const client = clientOf(script);
  await script.clock.run(client.put("k", 1));
  await script.clock.run(client.put("l", 1));
  expect(script.urls).toEqual([`${A}/records/k`, `${B}/records/k`, `${B}/records/l`]);
  expect(script.seen[1]?.body).toBe(script.seen[0]?.body);
});

test.each([
  `http://b.example:8001/records/k`,
  `${B}/records/other`,
  `https://user@b.example:8001/records/k`,
  "/records/k",
  "nonsense",
])("a client does not follow a redirect to %s", async (location) => {
  const script = new Script(sentTo(location), committed("2.1"));
  await script.clock.run(clientOf(script).put("k", 1));
  expect(script.urls).toEqual([`${A}/records/k`, `${B}/records/k`]); // the next configured node
});

test("redirects in a circle end at the deadline", async () => {
  const script = new Script(sentTo(`${B}/records/k`));
  const error = await failure(script, clientOf(script).put("k", 1, { timeoutMs: 1_000 }));
  expect(error).toMatchObject({ code: "no-primary", retryable: true, status: 307 });
});

type Results = readonly { readonly result: string; readonly txId?: string }[];
const batch = (txId: string, results: Results): Step => ({ status: 200, json: { txId, status: "committed", results } });
const PAIRS = [
  ["a", { n: 1 }],
  ["b", null],
  ["c", "x"],
] as const;
const ONE_OF_EACH = [{ result: "written" }, { result: "unchanged", txId: "2.3" }, { result: "conflict" }];

test("putMany sends all records in one request and says what became of each", async () => {
  const script = new Script(batch("2.7", ONE_OF_EACH));
  expect(await script.clock.run(clientOf(script).putMany(PAIRS, { if: "absent" }))).toEqual([
    { result: "written", txId: "2.7" },
    { result: "unchanged", txId: "2.3" },
    { result: "conflict" },
  ]);
  const body = '{"records":[["a",{"n":1}],["b",null],["c","x"]]}';
  expect(script.seen).toEqual([{ url: `${A}/records?if=absent`, method: "POST", body, atMs: 0 }]);
});

test("putMany sends a batch again that was rolled back or not executed", async () => {
  const all = PAIRS.map(() => ({ result: "written" }));
  const script = new Script(
    undecided("2.5"),
    status("2.5", "invalid"),
    refusal("no-primary", 503, true),
    batch("3.7", all),
  );
  const results = await script.clock.run(clientOf(script).putMany(PAIRS));
  expect(results).toEqual(PAIRS.map(() => ({ result: "written", txId: "3.7" })));
  expect(pathsOf(script)).toEqual(["/records", "/tx/2.5", "/records", "/records"]);
});

test("putMany refuses an answer for another number of records, and too many records", async () => {
  const script = new Script(batch("2.7", ONE_OF_EACH));
  expect(await failure(script, clientOf(script).putMany([["a", 1]]))).toMatchObject({ cause: { code: "bad-answer" } });
  const many = Array.from({ length: 1_001 }, (_, index) => [`k${index}`, index] as const);
  expect(await failure(script, clientOf(script).putMany(many))).toMatchObject({ code: "malformed" });
  expect(await failure(script, clientOf(script).putMany([["a\nb", 1]]))).toMatchObject({ code: "malformed" });
  expect(script.seen.length).toBe(1);
});

test("put with commit async does not wait", async () => {
  const script = new Script({ status: 202, json: { txId: "2.5", status: "pending", created: true } });
  const answer = await script.clock.run(clientOf(script).put("k", 1, { commit: "async" }));
  expect(answer.status).toBe("pending");
  expect(script.urls).toEqual([`${A}/records/k?commit=async`]);
});

test("get is linearizable unless the caller asks for a serializable read", async () => {
  const record = { status: 200, json: { key: "k", value: 1, txId: "2.5" } };
  const script = new Script(record, record);
  await script.clock.run(clientOf(script).get("k"));
  await script.clock.run(clientOf(script).get("k", { consistency: "serializable" }));
  expect(script.urls).toEqual([`${A}/records/k`, `${A}/records/k?consistency=serializable`]);
});

test("put writes again after a rollback", async () => {
  const script = new Script(
    { status: 202, json: { txId: "2.5", status: "pending", created: true } },
    { status: 200, json: { txId: "2.5", status: "invalid" } },
    committed("4.5"),
  );
  expect(await script.clock.run(clientOf(script).put("k", 1))).toEqual({
    txId: "4.5",
    status: "committed",
    created: true,
  });
});

test("waitForCommit ends in committed, lost or timeout", async () => {
  const status = (text: string): Step => ({ status: 200, json: { txId: "2.5", status: text } });
  const good = new Script(status("unknown"), status("pending"), status("committed"));
  await good.clock.run(clientOf(good).waitForCommit("2.5"));
  const lost = new Script(status("pending"), status("invalid"));
  expect(await failure(lost, clientOf(lost).waitForCommit("2.5"))).toMatchObject({ code: "lost", txId: "2.5" });
  const slow = new Script(status("pending"));
  const error = await failure(slow, clientOf(slow).waitForCommit("2.5", { timeoutMs: 4_000 }));
  expect(error).toMatchObject({ code: "timeout", retryable: true, txId: "2.5" });
  const gone = new Script(new TypeError("reset"));
  expect(await failure(gone, clientOf(gone).waitForCommit("2.5"))).toMatchObject({ code: "unreachable", txId: "2.5" });
});

test("the client rejects invalid arguments before it sends anything", async () => {
  const script = new Script(committed("2.1"));
  const client = clientOf(script);
  const loop: unknown[] = [];
  loop.push(loop);
  const calls = [
    ...["", "a\nb", "a ", "\ud800", "x".repeat(257)].map((key) => () => client.get(key)),
    ...[".", ".."].map((key) => () => client.put(key, 1)),
    ...[undefined, loop, () => 1].map((value) => () => client.put("k", value)),
    ...["", "2", "2.x", "-1.2", "2.1/../x"].map((txId) => () => client.status(txId)),
    () => client.get("k", { timeoutMs: 0 }),
    () => client.get("k", { timeoutMs: Number.NaN }),
  ];
  for (const call of calls)
    expect(await failure(script, call())).toMatchObject({ code: "malformed", retryable: false });
  expect(script.seen).toEqual([]);
});

test("URLs must be https origins, at most 64", () => {
  const wrong = [
    [],
    ["http://a"],
    ["a:8001"],
    ["https://a/path"],
    ["https://a?x"],
    ["https://u:p@a"],
    Array(65).fill(A),
  ];
  for (const urls of wrong) {
    expect(() => connect({ urls, fetch: new Script().fetch })).toThrow(expect.objectContaining({ code: "malformed" }));
  }
  connect({ urls: Array(64).fill(`${A}/`), fetch: new Script().fetch });
});

test("a page may call the server that it comes from without TLS", async () => {
  const page = "http://localhost:5173";
  vi.stubGlobal("location", { origin: page });
  onTestFinished(() => {
    vi.unstubAllGlobals();
  });
  const script = new Script({ status: 200, json: "Hello" });
  const { fetch, clock } = script;
  expect(await clock.run(connectPage({ urls: [page], fetch, clock }).call("GET /hello"))).toBe("Hello");
  for (const urls of [["http://localhost:5174"], [`${page}/path`]]) {
    expect(() => connectPage({ urls, fetch })).toThrow(expect.objectContaining({ code: "malformed" }));
  }
  expect(() => connect({ urls: [page], fetch })).toThrow(expect.objectContaining({ code: "malformed" }));
});

test("a late failure does not change the preferred node again", async () => {
  const C = "https://c.example:8001";
  const reset = new TypeError("reset");
  const script = new Script("hang", reset, reset, committed("2.1"));
  const client = clientOf(script, { urls: [A, B, C], attemptTimeoutMs: 2_000 });
  await script.clock.run(Promise.all([client.put("late", 1), client.put("k", 1)]));
  expect(script.urls).toEqual([
    `${A}/records/late`,
    `${A}/records/k`,
    `${B}/records/k`,
    `${C}/records/k`,
    `${C}/records/late`,
  ]);
});

const C = "https://c.example:8001";

function network(...nodes: readonly [address: string, status: "trusted" | "retired"][]): Step {
  const certificate = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
  const records = nodes.map(([address, status], index) => ({
    id: `${index}`.repeat(64),
    status,
    nodeAddress: "n.example:7001",
    apiAddress: address,
  }));
  const json = {
    serviceCertificate: certificate,
    view: 2,
    primary: null,
    primaryApi: null,
    nodes: records,
    members: [],
    ledgerSecretSeqno: 1,
  };
  return { status: 200, json };
}

test("with `follow`, the client uses nodes that joined later", async () => {
  const gone = new TypeError("refused");
  const script = new Script(committed("2.1"), network(["a.example:8001", "retired"], ["c.example:8001", "trusted"]));
  const client = clientOf(script, { urls: [A], follow: true });
  await script.clock.run(client.put("a", 1));
  await script.clock.run(Promise.resolve()); // the client now knows the new node
  script.continueWith(gone, committed("3.1"), network(["c.example:8001", "trusted"]));
  await script.clock.run(client.put("b", 1));
  expect(script.urls).toEqual([
    `${A}/records/a`,
    `${A}/node/network`,
    `${A}/records/b`,
    `${C}/records/b`,
    `${C}/node/network`,
  ]);
});

test("with `follow`, a wrong certificate of a learned node does not end a call", async () => {
  const untrusted = systemError("UNABLE_TO_VERIFY_LEAF_SIGNATURE");
  const script = new Script(committed("2.1"), network(["c.example:8001", "trusted"]));
  const client = clientOf(script, { urls: [A], follow: true });
  await script.clock.run(client.put("a", 1));
  script.continueWith(new TypeError("refused"), untrusted, committed("3.1"), network());
  await script.clock.run(client.put("b", 1));
  expect(script.urls.slice(2)).toEqual([`${A}/records/b`, `${C}/records/b`, `${A}/records/b`, `${A}/node/network`]);
  script.continueWith(untrusted);
  expect((await failure(script, client.put("c", 1))).code).toBe("untrusted");
});

test("a write takes a newer seqno from a node that has forgotten ids", async () => {
  const script = new Script(committed("2.5"), refusal("not-held", 404, true, "3.90"), committed("3.91"));
  const since = [];
  const fetch = (url, init) => {
    if (init.method === "PUT") since.push(init.headers["write-since"]);
    return script.fetch(url, init);
  };
  const client = clientOf(script, { fetch, follow: false });
  await script.clock.run(client.put("k", 1));
  expect(await script.clock.run(client.put("k", 2))).toMatchObject({ txId: "3.91" });
  expect(since).toEqual(["1", "5", "90"]);
});
