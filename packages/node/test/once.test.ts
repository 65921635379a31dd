/** The real client and a real core, with a network between them that the test controls. */
import { connect } from "@sealane/client";
import { pemEncode, spkiHash } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { map, u64, utf8Text } from "@sealane/kv";
import { fromUtf8, utf8 } from "@sealane/wire";
import { describe, expect, test } from "vitest";
import { defineApp, everyone, expireAt, history, RequestError, read, recordsApp, write } from "../src/index.js";
import { LoneCore } from "./lone-core.js";
import { signedBy } from "./support.js";

const balances = map("balances", { key: utf8Text, value: u64 });
const owners = map("owners", { key: utf8Text, value: utf8Text });
const bank = defineApp({
  name: "bank",
  authenticate: [{ headers: ["user"], identify: ({ headers: { user } }) => user && { id: user, roles: [] } }],
  endpoints: {
    "GET /balance": read({ allow: everyone, handler: (state) => state.map(balances).get("ada") ?? 0 }),
    "GET /past": history({ allow: (state) => !state.map(owners).has("past"), map: balances, key: () => "ada" }),
    "POST /add/:amount": write({
      allow: everyone,
      handler(tx, { params }) {
        const balance = (tx.map(balances).get("ada") ?? 0) + Number(params.amount);
        if (balance < 0) throw new RequestError("conflict", "Ada has too little.");
        tx.map(balances).put("ada", balance);
        return { balance };
      },
    }),
    "POST /notes": write({ allow: everyone, handler: () => ({ note: "a".repeat(1_000_000) }) }),
    "PUT /owners/:thing/:owner": write({
      allow: (state, { caller, params: { thing } }) => (state.map(owners).get(thing) ?? caller.id) === caller.id,
      handler: (tx, { params }) => tx.map(owners).put(params.thing, params.owner),
    }),
    "POST /steps/:steps": write({
      allow: everyone,
      handler(tx, { params, now }) {
        for (const step of params.steps.split(",")) {
          if (step === "put") tx.map(balances).put("ada", 1);
          if (step === "delete") tx.map(balances).delete("ada");
          if (step === "clear") tx.map(balances).clear();
          if (step === "expire") expireAt(tx, balances, "ada", now + 3_000);
        }
      },
    }),
  },
});

/** What happens to one attempt. `send` gives it to the node, now or later. */
type Fate = (send: () => { status: number; text: string }) => Promise<unknown> | unknown;

function service(app = recordsApp, members = [], config = {}) {
  const lone = new LoneCore({}, { type: "new", members }, undefined, { app, ...config });
  lone.settle();
  let id = 0;
  const answers = new Map();
  const collect = (outputs) => {
    for (const each of outputs) {
      if (each.type === "respond") answers.set(each.id, { status: each.status, text: fromUtf8(each.body) });
    }
  };
  const begin = (method: string, path: string, headers = {}, body = "") => {
    const request = { id: id++, method, path, headers, body: utf8(body) };
    lone.core.handle({ type: "request", request }, lone.nowMs);
    return () => answers.get(request.id);
  };
  const settle = () => {
    for (let turn = 0; turn < 3; turn++) collect(lone.settle());
  };
  const ask = (...request: Parameters<typeof begin>) => {
    const answer = begin(...request);
    settle();
    return answer();
  };
  /** The first attempts meet these fates, and get no answer. */
  const client = (...fates: Fate[]) =>
    connect({
      urls: ["https://node.example"],
      headers: () => ({ user: "ada" }),
      timeoutMs: 600_000,
      random: () => 0,
      fetch: async (url, { method, headers, body }) => {
        const send = () => ask(method, url.replace("https://node.example", ""), headers, body);
        const fate = url.endsWith("/tx/1.1") ? undefined : fates.shift();
        if (fate !== undefined) {
          await fate(send);
          throw new Error("the connection broke");
        }
        const { status, text } = send();
        return new Response(text, { status });
      },
    });
  return { lone, client, ask, begin, settle, turn: () => collect(lone.turn()) };
}

/** The attempt is executed, its answer is lost, and then something happens. */
const executedAnd =
  (meanwhile: () => unknown = () => {}): Fate =>
  (send) => {
    send();
    return meanwhile();
  };

describe("a write whose answer is lost", () => {
  test("remove and put say that they changed nothing, even if the service has forgotten that", async () => {
    const { client } = service(recordsApp, [], { answersBytesMax: 1 });
    const other = client();
    const { txId } = await other.put("same", 1);
    const pushOut = () => other.call("PUT /records/other", { body: { value: 1 } });
    const repeating = () => client(() => {}, executedAnd(pushOut));
    expect(await repeating().remove("absent")).toBe(false);
    expect(await repeating().put("same", 1)).toMatchObject({ txId });
    expect(await client(executedAnd()).remove("same")).toBe(true);
  });

  test("putMany brings no removed record back, and says what it did", async () => {
    const { client } = service();
    const other = client();
    const same = await other.put("same", { a: 1, constructor: 2 });
    const changed = await other.put("changed", 1);
    await other.put("taken", 0);
    const meanwhile = () => Promise.all([other.remove("removed"), other.put("changed", 2), other.put("taken", 1)]);
    const records = Object.entries({ removed: 1, kept: 1, same: { constructor: 2, a: 1 }, changed: 1, taken: 1 });
    const results = await client(executedAnd(meanwhile)).putMany(records, { if: "absent" });
    const { txId } = await other.get("kept");
    expect(results).toEqual([
      { result: "written", txId },
      { result: "written", txId },
      { result: "unchanged", txId: same.txId },
      { result: "unchanged", txId: changed.txId },
      { result: "conflict" },
    ]);
    await expect(other.get("removed")).rejects.toMatchObject({ code: "not-found" });
  });

  test("remove does not claim a record that was never there", async () => {
    expect(await service().client(executedAnd(), executedAnd()).remove("none")).toBe(false);
  });

  test("call gets its first answer", async () => {
    const api = service(bank).client(executedAnd());
    expect(await api.call("POST /add/10")).toMatchObject({ balance: 10, status: "committed" });
    expect(await api.call("GET /balance")).toBe(10);
  });

  test("call does not pay again after another user's large writes", async () => {
    const { client, ask } = service(bank);
    const flood = () => {
      for (let key = 0; key < 70; key++) ask("POST", "/notes", { user: "eve", "idempotency-key": `${key}` });
    };
    const error = await client(executedAnd(flood))
      .call("POST /add/10")
      .catch((each) => each);
    expect(error).toMatchObject({
      code: "undecided",
      retryable: false,
      message: expect.stringMatching(/is committed/),
    });
    expect(await client().status(error.txId)).toBe("committed");
    expect(await client().call("GET /balance")).toBe(10);
  });

  test("call does not pay again after a jump of the clock", async () => {
    const { client, lone } = service(bank);
    const jump = () => lone.core.handle({ type: "clock", wallMs: 2 * 86_400_000 }, lone.nowMs);
    expect(await client(executedAnd(jump)).call("POST /add/10")).toMatchObject({ balance: 10 });
    expect(await client().call("GET /balance")).toBe(10);
  });

  test("a call that takes its caller's right away succeeds", async () => {
    const api = service(bank).client(executedAnd());
    expect(await api.call("PUT /owners/ship/bob")).toMatchObject({ status: "committed" });
    await expect(api.call("PUT /owners/ship/ada")).rejects.toMatchObject({ code: "forbidden" });
  });

  test("a refused call does not run later", async () => {
    const { client } = service(bank);
    let late: Parameters<Fate>[0];
    const api = client((send) => {
      late = send;
    });
    await expect(api.call("POST /add/-30")).rejects.toMatchObject({ code: "conflict" });
    await api.call("POST /add/100");
    expect(late().status).toBe(409);
    expect(await api.call("GET /balance")).toBe(100);
  });

  test("a call in doubt does not end with forbidden, because its late attempt may succeed", async () => {
    const { client, ask } = service(bank);
    const api = client(() => ask("PUT", "/owners/ship/bob", { user: "bob" }));
    const error = { code: "undecided", cause: { code: "forbidden" } };
    await expect(api.call("PUT /owners/ship/ada")).rejects.toMatchObject(error);
  });
});

describe("a fence", () => {
  test.each([
    [recordsApp, "PUT /records/a", (value) => ({ body: { value }, headers: { "if-none-match": "*" } })],
    [bank, "PUT /owners/ship/bob", () => ({})],
  ])("shuts out the late attempt of a call that had its own credentials: %#", async (app, endpoint, requestOf) => {
    const { client } = service(app);
    const ending = new AbortController();
    let late: Parameters<Fate>[0];
    const api = client((send) => {
      late = send;
      ending.abort();
    });
    const [first, second] = [1, 2].map(requestOf).map((own) => ({ ...own, headers: { ...own.headers, user: "bob" } }));
    await expect(api.call(endpoint, { ...first, signal: ending.signal })).rejects.toMatchObject({ code: "aborted" });
    await api.call(endpoint, second);
    // With 412 or 200, its handler would have run.
    expect(late().status).toBe(422);
  });

  test("is sent again if its caller had lost the right for a while", async () => {
    const { client, ask } = service(bank);
    const ending = new AbortController();
    let late: Parameters<Fate>[0];
    const api = client((send) => {
      late = send;
      ending.abort();
    });
    const giveAway = api.call("PUT /owners/ship/eve", { signal: ending.signal });
    await expect(giveAway).rejects.toMatchObject({ code: "aborted" });
    ask("PUT", "/owners/ship/bob", { user: "bob" });
    await expect(api.call("PUT /owners/ship/eve")).rejects.toMatchObject({ code: "forbidden" });
    ask("PUT", "/owners/ship/ada", { user: "bob" });
    await api.call("PUT /owners/ship/eve");
    ask("PUT", "/owners/ship/ada", { user: "eve" });
    expect(late().status).toBe(422);
  });

  test("runs no handler, and leaves an entry only for a caller with the right", () => {
    const { lone, ask } = service(bank);
    ask("PUT", "/owners/ship/ada", { user: "ada" });
    const fence = (user, line) => {
      const { lastSeqno } = lone.core.state(0);
      const { status } = ask("POST", "/tx", { user, "write-id": line.length.toString(), "write-after": "0" }, line);
      return [status, lone.core.state(0).lastSeqno > lastSeqno];
    };
    expect(fence("bob", "PUT /owners/ship/bob fence\n")).toEqual([400, false]);
    expect(fence("bob", "POST /add/5 fence\n")).toEqual([200, true]);
    expect(ask("POST", "/add/5", { user: "bob" }, "fence").status).toBe(400);
    expect(ask("GET", "/balance").text).toBe("0");
  });
});

test.each([
  ["conflict", recordsApp, "/records/lock?if=absent", ['{"value":"ada"}', '{"value":"bob"}'], 409],
  ["forbidden", bank, "/owners/ship/ada", ["", ""], 403],
])("%s waits until what it rests on is committed", (_, app, path, [first, second], status) => {
  const { begin, turn, settle } = service(app);
  begin("PUT", path, { user: "ada" }, first);
  const answer = begin("PUT", path, { user: "bob" }, second);
  turn();
  turn();
  expect(answer()).toBeUndefined();
  settle();
  expect(answer().status).toBe(status);
});

test("a ballot from the ledger writes no entries, whatever ids come with it", () => {
  const member = suite.generateKeyPair("P-384");
  const { spki } = member.publicKey;
  const { lone, ask } = service(bank, [{ id: spkiHash(suite, spki), certificate: pemEncode("PUBLIC KEY", spki) }]);
  lone.core.handle({ type: "clock", wallMs: Date.now() }, lone.nowMs);
  const node = { serviceCertificate: pemEncode("CERTIFICATE", lone.service.certificate) };
  const ballot = JSON.stringify(
    signedBy(member, { type: "transfer-primary", nodeId: lone.id, view: lone.core.state(0).view }, { node }),
  );
  expect(ask("POST", "/governance/ballots", {}, ballot)).toMatchObject({
    status: 200,
    text: expect.stringContaining("txId"),
  });
  const { lastSeqno } = lone.core.state(0);
  expect(ask("POST", "/governance/ballots", { "write-id": "a", "write-after": "0" }, ballot).status).toBe(200);
  expect(lone.core.state(0).lastSeqno).toBe(lastSeqno);
});

test("a page that waits is not shown to a reader who has lost the right meanwhile", () => {
  const { begin, ask, settle, lone } = service(bank);
  const { lastSeqno } = lone.core.state(0);
  const page = begin("GET", `/past?from=${lastSeqno + 1}&to=${lastSeqno + 3}`, { user: "eve" });
  settle();
  expect(page()).toBeUndefined();
  ask("PUT", "/owners/past/ada", { user: "ada" });
  ask("POST", "/add/1");
  expect(page().status).toBe(403);
});

test.each([
  ["put,expire | put", 0],
  ["expire,put", 0],
  ["put,expire | delete,put,expire", 0],
  ["put,expire | delete | put", 1],
  ["put,expire | clear | put", 1],
  ["put,expire | delete,put", 1],
  ["put,expire,delete,put", 1],
  ["expire | put", 1],
])("an end belongs to its entry: after %s there are %d", (transactions, left) => {
  const { ask, lone, settle } = service(bank);
  for (const steps of transactions.split(" | ")) expect(ask("POST", `/steps/${steps}`).status).toBe(200);
  lone.nowMs += 4_000;
  lone.core.handle({ type: "tick" }, lone.nowMs);
  settle();
  expect(ask("GET", "/balance").text).toBe(`${left}`);
});
