/** Whatever a caller passes is sent as it was meant, or refused with a `ClientError`. */
import { encodeNodeMessage } from "@sealane/wire/session";
import { describe, expect, onTestFinished, test } from "vitest";
import { type Client, type ConnectOptions, connect, Decimal } from "../src/index.js";
import { committed, refusal, Script } from "./scripted.js";
import { answering, fakeNode, reply, serviceCertificate } from "./session-server.js";

const urls = ["https://a.example:8001"];
const malformed = { name: "ClientError", code: "malformed", retryable: false };

function clientOf(url: string, options: Partial<ConnectOptions> = {}): Client {
  const client = connect({ urls: [url], serviceCertificate, ...options });
  onTestFinished(() => client.close());
  return client;
}

describe.each([
  ["a session", { session: answering(() => ({})) }],
  ["fetch", { plain: () => ({}) }],
])("over %s", (_, behaviour) => {
  test("nothing that a caller passes reaches another endpoint, or ends the process", async () => {
    const node = await fakeNode(behaviour);
    const client = clientOf(node.url);
    const remove = (team: unknown) => client.call("DELETE /teams/:team/users", { params: { team: team as string } });
    const calls = [
      ...["", ".", "..", "\ud800", null, {}].map((team) => () => remove(team)),
      ...["GET /a/../b", "GET /a/%2E%2e", "GET /a\\b", "GET /a#b", "GET /a b", "GET /ä", ""].map(
        (name) => () => client.call(name),
      ),
      () => client.call("GET /a", { query: { a: "\ud800" } }),
      () => client.list({ prefix: "x".repeat(9_000) }).next(),
      () => client.changes({ prefix: "x".repeat(9_000) }).next(),
      () => client.putMany([1] as never),
      ...[
        { a: "x\ny" },
        { a: "ä" },
        { "a b": "c" },
        { a: "x".repeat(17_000) },
        { a: "1", A: "2" },
        Promise.resolve({}),
      ].map((headers) => () => clientOf(node.url, { headers: () => headers as never }).put("k", 1)),
    ];
    for (const call of calls) await expect(call()).rejects.toMatchObject(malformed);
    expect(node.requests).toEqual([]);

    await remove("../%2e%2e/?#\\");
    await client.call("GET /a", { query: { tag: ["a b", "c+d"], no: undefined } });
    expect(node.requests.slice(-2)).toEqual([
      "DELETE /teams/..%2F%252e%252e%2F%3F%23%5C/users",
      "GET /a?tag=a%20b&tag=c%2Bd",
    ]);
  });
});

test("a header may have capitals in its name, and the line end of a key file", async () => {
  const node = await fakeNode({ session: answering(({ headers }) => headers) });
  const client = clientOf(node.url, { headers: () => ({ "X-Api-Key": "secret\r\n" }) });
  expect(await client.call("GET /a")).toEqual({ "x-api-key": "secret" });
});

test("a key that TLS cannot use is refused at once", () => {
  const clientCertificate = { certificate: "a", privateKey: "b" };
  expect(() => connect({ urls, clientCertificate })).toThrow(expect.objectContaining(malformed));
});

test("a write that is answered with 204 has succeeded, and so has a read with 304", async () => {
  const fetch = async (_: string, { method }: { method: string }) =>
    new Response(null, { status: method === "GET" ? 304 : 204, headers: { "sealane-tx-id": "2.7" } });
  const client = connect({ urls, fetch });
  expect(await client.call("DELETE /a")).toEqual({ txId: "2.7", status: "committed" });
  expect(await client.call("DELETE /a", { query: { commit: "async" } })).toEqual({ txId: "2.7", status: "pending" });
  expect(await client.call("GET /a", { headers: { "If-None-Match": '"2.7"' } })).toBeUndefined();

  const body = { txId: "2.8", status: "committed", more: 1 };
  const node = await fakeNode({
    session(message, socket) {
      if (message.type === "calls")
        socket.send(encodeNodeMessage(message.calls.map((call) => reply(call, body, { status: 204 }))));
    },
  });
  expect(await clientOf(node.url).call("DELETE /a")).toEqual(body);
});

test("a value that JSON cannot keep is refused on every way to write", async () => {
  const script = new Script(committed("2.7"));
  const client = connect({ urls, fetch: script.fetch });
  const body = { tags: new Set(["a"]) };
  for (const call of [
    () => client.put("m", body),
    () => client.putMany([["m", body]]),
    () => client.call("POST /a", { body }),
  ]) {
    await expect(call()).rejects.toMatchObject({ ...malformed, message: expect.stringContaining('"tags"') });
  }
  expect(script.seen).toEqual([]);
});

test("long numbers are written and read with all their digits", async () => {
  const json = "[1234567890123456789,99999999999999.99,1700000000000000000,0.10000000000000001]";
  const value = [
    1234567890123456789n,
    new Decimal("99999999999999.99"),
    1700000000000000000n,
    new Decimal("0.10000000000000001"),
  ];
  const script = new Script(committed("2.7"), { status: 200, text: `{"key":"Zoë/1","value":${json},"txId":"2.7"}` });
  const client = connect({ urls, fetch: script.fetch });
  await client.put("Zoë/1", value);
  expect(script.seen).toMatchObject([{ url: `${urls}/records/Zo%C3%AB%2F1`, body: `{"value":${json}}` }]);
  expect((await client.get("Zoë/1")).value).toStrictEqual(value);
  expect((await connect({ urls, fetch: script.fetch, numbers: "exact" }).get("Zoë/1")).value).toStrictEqual(value);
});

test("after a lost answer, a batch tells values apart by their last digit", async () => {
  const script = new Script(
    refusal("undecided", 504, false, "2.7"),
    { status: 200, json: { txId: "2.7", status: "committed" } },
    { status: 200, json: { transactions: [], from: 7, to: 7, next: null } },
    { status: 200, text: '{"key":"a","value":9007199254740993,"txId":"2.3"}' },
  );
  const records = [
    ["a", 9007199254740993n],
    ["b", 9007199254740992n],
  ] as const;
  const results = await connect({ urls, fetch: script.fetch }).putMany(records, { if: "absent" });
  expect(results).toEqual([{ result: "unchanged", txId: "2.3" }, { result: "conflict" }]);
});
