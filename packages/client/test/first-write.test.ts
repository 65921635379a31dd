import { expect, onTestFinished, test } from "vitest";
import { connect } from "../src/index.js";
import { committed, refusal, Script } from "./scripted.js";
import { answering, fakeNode, serviceCertificate } from "./session-server.js";

function clientOf(script: Script) {
  const sent = [];
  const fetch = (url, init) => {
    if (init.method !== "GET") sent.push(init.headers);
    return script.fetch(url, init);
  };
  return { sent, client: connect({ urls: ["https://a.example"], fetch, clock: script.clock }) };
}

test("a client takes a lower seqno from a restored service, also for its later writes", async () => {
  const script = new Script(committed("2.900"), refusal("not-held", 503, true, "3.50"), committed("3.51"));
  const { client, sent } = clientOf(script);
  for (const value of [1, 2, 3]) await script.clock.run(client.put("a", value));
  expect(sent.map((headers) => headers["write-since"])).toEqual(["1", "900", "50", "51"]);
});

test("a client notes the commit that it has waited for", async () => {
  const pending = { status: 200, json: { txId: "2.40", status: "pending", created: true } };
  const script = new Script(pending, { status: 200, json: { txId: "2.40", status: "committed" } }, pending);
  const { client, sent } = clientOf(script);
  const put = () => script.clock.run(client.put("a", 1, { commit: "async" }));
  await script.clock.run(client.waitForCommit((await put()).txId));
  await put();
  expect(sent[1]["write-since"]).toBe("40");
});

const page = (status: number) => ({ status, text: "<html>Refused</html>" });

test.each([
  ["too-large", [page(413)]],
  ["too-large", [{ status: 413, json: { message: "Request Entity Too Large" } }]],
  ["too-large", [page(414)]],
  ["too-large", [page(431)]],
  ["unauthenticated", [page(401)]],
  ["method-not-allowed", [page(405)]],
  ["overloaded", [page(429)]],
  ["undecided", [page(403)]],
  ["undecided", [page(502)]],
  ["undecided", [page(504), page(413)]],
  ["undecided", [{ status: 413, json: { status: "committed", txId: "2.5" } }]],
])("a write ends with %s after the answers %j", async (code, steps) => {
  const script = new Script(...steps);
  await expect(script.clock.run(clientOf(script).client.put("a", 1))).rejects.toMatchObject({ code });
});

test("gathered writes are not sent again after an answer that cannot be read", async () => {
  const script = new Script({ status: 200, json: { txId: "2.5", status: "committed", outcomes: [], calls: [0] } });
  const client = connect({ urls: ["https://a.example"], fetch: script.fetch, clock: script.clock, gather: true });
  const results = await script.clock.run(Promise.allSettled([client.put("a", 1), client.put("b", 2)]));
  expect(results).toMatchObject([{ reason: { code: "undecided" } }, { reason: { code: "undecided" } }]);
  expect(script.urls).toEqual(["https://a.example/tx"]);
});

test("a first write takes its seqno from the opening of the session, and asks nothing", async () => {
  const node = await fakeNode({ session: answering(({ headers }) => headers) });
  const client = connect({ urls: [node.url], serviceCertificate });
  onTestFinished(() => client.close());
  expect(await client.call("POST /a")).toMatchObject({ "write-since": "2" });
  expect(node.requests).toEqual(["POST /a"]);
});
