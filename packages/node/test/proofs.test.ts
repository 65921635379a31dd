/** Past values, proofs and exports over an application's endpoints, and who gets them. */

import { pemEncode } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { map, utf8Text } from "@sealane/kv";
import { ExportCheck, verifyProof } from "@sealane/ledger/proof";
import { suiteCrypto } from "@sealane/ledger/receipt";
import { base64, fromUtf8, hex, utf8 } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import { authenticated, callerOfEntry, changes, defineApp, history, type Rule, write } from "../src/app/index.js";
import type { Output } from "../src/core/output.js";
import { THIS_RELEASE } from "../src/core/state/formats.js";
import { ALWAYS } from "../src/core/state/identity.js";
import { LoneCore } from "./lone-core.js";

const notes = map("notes", { key: utf8Text, value: utf8Text });
const banned = map("banned", { key: utf8Text, value: utf8Text });
const owner: Rule<{ readonly user: string }> = (state, { caller, params }) =>
  caller.id === params.user && !state.map(banned).has(caller.id);
const app = defineApp({
  name: "notes",
  authenticate: [
    {
      headers: ["user"],
      identify: ({ headers: { user } }) => (user === undefined ? undefined : { id: user, roles: [] }),
    },
  ],
  endpoints: {
    "POST /notes": write({
      allow: authenticated,
      body: z.record(z.string(), z.string().nullable()),
      handler(tx, { body }) {
        for (const [key, text] of Object.entries(body))
          if (text === null) tx.map(notes).delete(key);
          else tx.map(notes).put(key, text);
      },
    }),
    "PUT /banned/:user": write({
      allow: authenticated,
      handler: (tx, { params }) => tx.map(banned).put(params.user, ""),
    }),
    "GET /notes/:user/:id": history({ allow: owner, map: notes, key: ({ params }) => `${params.user}/${params.id}` }),
    "GET /notes/:user": changes({ allow: owner, map: notes, prefix: ({ params }) => `${params.user}/` }),
    "GET /own-names": changes({ allow: authenticated, map: notes, prefix: ({ query }) => query.since ?? "" }),
    "GET /callers": history({ allow: authenticated, map: callerOfEntry, key: () => 0 }),
  },
});

const noon = (day: number): string => `2026-03-0${day}T12:00:00.000Z`;
const MARCH = "since=2026-03-01T00:00:00Z&until=2026-03-05T00:00:00Z";

class Service {
  readonly node: LoneCore;
  #id = 0;

  constructor(formats = THIS_RELEASE.formats) {
    this.node = new LoneCore({}, undefined, ALWAYS, { app, release: { ...THIS_RELEASE, formats } });
    this.node.settle();
  }

  get options() {
    return { crypto: suiteCrypto(suite), serviceCertificate: pemEncode("CERTIFICATE", this.node.service.certificate) };
  }

  setDay(day: number): void {
    this.node.core.handle({ type: "clock", wallMs: Date.parse(noon(day)) }, 0);
  }

  send(user: string | undefined, method: string, path: string, body?: object): number {
    const id = this.#id++;
    const headers = user === undefined ? {} : { user };
    const request = { id, method, path, headers, body: utf8(body === undefined ? "" : JSON.stringify(body)) };
    this.node.core.handle({ type: "request", request }, 0);
    return id;
  }

  answerTo(id: number) {
    for (let turns = 0; turns < 1_000; turns++) {
      const answer = this.node.settle().find((output: Output) => output.type === "respond" && output.id === id);
      if (answer?.type !== "respond") continue;
      const text = fromUtf8(answer.body);
      return { status: answer.status, text, body: JSON.parse(text) };
    }
    throw new Error("no answer comes");
  }

  get(path: string, user = "ada") {
    return this.answerTo(this.send(user, "GET", path));
  }

  write(day: number, user: string, body: object): string {
    this.setDay(day);
    return this.answerTo(this.send(user, "POST", "/notes", body)).body.txId;
  }
}

const service = new Service();
const first = service.write(2, "ada", {
  "ada/a": "low tide",
  "ada/second": "own neighbour",
  "bob/hidden": "bob's secret",
});
const second = service.write(3, "evelyn", { "ada/a": "high tide", "bob/hidden": "bob's other secret" });
const removal = service.write(4, "ada", { "ada/a": null });
service.setDay(6);

describe("a past value", () => {
  const low = { txId: first, time: noon(2), value: "low tide", caller: "ada" };
  const high = { txId: second, time: noon(3), value: "high tide", caller: "evelyn" };
  const removed = { txId: removal, time: noon(4), removed: true, caller: "ada" };

  it.each([
    ["2.1", null],
    ["2026-03-02T11:59:59.9999Z", null],
    [first, low],
    [noon(2), low],
    ["2026-03-03T13:59:59%2B02:00", low],
    ["2026-03-03T14:00:00+02:00", high],
    ["2026-03-03t06:30:00-05:30", high],
    [second, high],
    [noon(6), removed],
  ])("at %s is the last change until then", (at, change) => {
    expect(service.get(`/notes/ada/a?at=${at}`).body).toEqual({ change });
  });

  it("has its time in a page only for a client that asks", () => {
    expect(service.get("/notes/ada/a?times=true").body.changes).toEqual([low, high, removed]);
    expect(service.get("/notes/ada?times=true").body.transactions).toMatchObject(
      [2, 3, 4].map((day) => ({ time: noon(day) })),
    );
    for (const path of ["/notes/ada/a", "/notes/ada"]) expect(service.get(path).text).not.toContain('"time');
  });
});

describe("a proof", () => {
  it("shows what, who and when, and that nothing came between", async () => {
    const facts = await verifyProof(
      service.get("/notes/ada/a?proof=true&at=2026-03-03T00:00:00Z").text,
      service.options,
    );
    expect(facts).toMatchObject({
      change: { key: utf8("ada/a"), value: utf8("low tide"), caller: "ada", time: Date.parse(noon(2)) },
      next: { time: Date.parse(noon(3)) },
      basis: "ledger",
    });
    const now = await verifyProof(service.get("/notes/ada/a?proof=true").text, service.options);
    expect(now).toMatchObject({ change: { value: undefined, time: Date.parse(noon(4)) }, next: undefined });
    const never = await verifyProof(service.get("/notes/ada/b?proof=true").text, service.options);
    expect(never).toMatchObject({ change: undefined, next: undefined, basis: "service" });
  });

  it("of a period has the changes of the endpoint's prefix", async () => {
    const check = new ExportCheck(service.options);
    const proven = await check.add(service.get(`/notes/ada?proof=true&${MARCH}`).text);
    expect(proven.map(({ key }) => fromUtf8(key))).toEqual(["ada/a", "ada/second", "ada/a", "ada/a"]);
    expect(await check.end()).toMatchObject({ changes: 4, isOver: true });
  });

  it("of a node that has not asked the others vouches only for the time of its last entry", async () => {
    const path = "/notes/ada/a?proof=true&consistency=serializable";
    expect(await verifyProof(service.get(path).text, service.options)).toMatchObject({ issuedAt: Date.parse(noon(4)) });
    expect(service.get(`${path}&at=${noon(5)}`).status).toBe(400);
  });

  it("of a time waits for the writes of that time that are under way", async () => {
    const own = new Service();
    own.write(2, "ada", { "ada/a": "low tide" });
    own.setDay(3);
    own.send("ada", "POST", "/notes", { "ada/a": "high tide" });
    own.setDay(4);
    const { text } = own.get(`/notes/ada/a?proof=true&at=${noon(3)}`);
    expect((await verifyProof(text, own.options)).change?.value).toEqual(utf8("high tide"));
  });

  it.each([
    [`/notes/ada/a?proof=true&at=${first}`, "low tide", ["ada/second", "own neighbour", "high tide", "evelyn"]],
    [`/notes/ada?proof=true&${MARCH}`, "own neighbour", []],
    // A cursor that a client has made up points at the change of another user.
    [`/notes/ada?proof=true&${MARCH}&cursor=0-${first.split(".")[1]}-2`, "high tide", []],
  ])("holds no other key or value of its batch: %s", (path, shown, hidden) => {
    const { text } = service.get(path);
    const has = (secret: string) =>
      [secret, hex(utf8(secret)), base64(utf8(secret))].some((form) => text.includes(form));
    expect([shown, ...hidden, "bob/hidden", "bob's secret", "bob's other secret"].filter(has)).toEqual([shown]);
  });
});

describe("the rule of the endpoint", () => {
  const PATHS = [
    `/notes/ada/a?at=${first}`,
    "/notes/ada/a?proof=true",
    `/notes/ada?proof=true&${MARCH}`,
    "/notes/ada?times=true",
  ];

  it.each(PATHS)("decides who gets %s", (path) => {
    const statuses = ["ada", "bob", undefined].map((user) => service.answerTo(service.send(user, "GET", path)).status);
    expect(statuses).toEqual([200, 403, 401]);
  });

  it.each(PATHS)("is checked again before the answer goes out: %s", (path) => {
    const own = new Service();
    own.write(2, "ada", { "ada/a": "low tide" });
    // Earlier questions of the same sender keep this one waiting for some turns.
    for (let count = path.includes("proof") ? 12 : 200; count > 0; count--)
      own.send("ada", "GET", `${path}&consistency=serializable`);
    const id = own.send("ada", "GET", `${path}&consistency=serializable`);
    own.send("bob", "PUT", "/banned/ada");
    expect(own.answerTo(id).status).toBe(403);
  });
});

it.each([
  ["/notes/ada/a?at=", 400, "must be a transaction"],
  ["/notes/ada/a?at=yesterday", 400, "must be a transaction"],
  ["/notes/ada/a?at=2026-03-03", 400, "with its zone"],
  ["/notes/ada/a?at=2026-03-03T12:00:00", 400, "with its zone"],
  ["/notes/ada/a?at=2026-02-30T12:00:00Z", 400, "must be"],
  ["/notes/ada/a?at=2026-03-03T12:00:61Z", 400, "must be"],
  ["/notes/ada/a?at=1969-12-31T23:59:59Z", 400, "from 1970"],
  ["/notes/ada/a?at=2026-03-06T12:00:10.001Z", 400, `in the future: this node knows the ledger until ${noon(6)}`],
  [`/notes/ada/a?at=${noon(7)}&proof=true`, 400, "in the future"],
  ["/notes/ada/a?at=2.9000", 404, "is not committed"],
  ["/notes/ada/a?at=2.0", 404, "is not committed"],
  ["/notes/ada/a?at=1.3&proof=true", 404, "has no transaction 1.3"],
  ["/notes/ada/a?at=2.1&limit=1", 400, 'does not go with "at"'],
  ["/notes/ada/a?at=2.1&at=2.2", 400, "more than once"],
  ["/notes/ada/a?proof=true&watch=true", 400, 'does not go with "proof"'],
  ["/notes/ada/a?proof=yes", 400, '"true" or "false"'],
  ["/notes/ada/a?times=1", 400, '"true" or "false"'],
  [`/notes/ada/a?proof=true&${MARCH}`, 400, "belongs to an export"],
  ["/notes/ada?at=2.1", 400, "history of one key"],
  [`/notes/ada?${MARCH}`, 400, 'needs "proof=true"'],
  [`/notes/ada?proof=true&since=${noon(1)}`, 400, 'needs the parameter "until"'],
  [`/notes/ada?proof=true&since=${noon(2)}&until=${noon(2)}`, 400, "earlier time"],
  [`/notes/ada?proof=true&since=${noon(7)}&until=${noon(8)}`, 400, "in the future"],
  [`/notes/ada?proof=true&${MARCH}&cursor=x`, 400, '"cursor"'],
  ["/callers?proof=true", 404, "has no proofs"],
])("%s is refused", (path, status, words) => {
  expect(service.get(path)).toMatchObject({ status, body: { error: { message: expect.stringContaining(words) } } });
});

it("an endpoint keeps a parameter of its own that has the name of one of the node's", () => {
  expect(service.get("/own-names?since=bob/").body.transactions).toHaveLength(2);
});

it("a ledger without stamps has past values by transaction, and says what it cannot show", async () => {
  const old = new Service(2);
  const txId = old.write(2, "ada", { "ada/a": "low tide" });
  old.write(3, "ada", { "ada/a": "high tide" });
  expect(old.get(`/notes/ada/a?at=${txId}`).body).toEqual({ change: { txId, value: "low tide", caller: "ada" } });
  expect(old.get(`/notes/ada/a?at=${noon(2)}`).body.error.message).toContain("no times");
  const facts = await verifyProof(old.get(`/notes/ada/a?proof=true&at=${txId}`).text, old.options);
  expect(facts).toMatchObject({ change: undefined, older: { seqno: Number(txId.split(".")[1]) } });
});
