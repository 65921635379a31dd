/** Recorded proofs, exports and states, as a client gets them from a node. */
import { map, utf8Text } from "@sealane/kv";
import { ExportCheck, StateCheck, verifyProof } from "@sealane/ledger/proof";
import { fromUtf8, utf8 } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import { z } from "zod";
import { callerOfEntry, changes, everyone, history, write } from "../src/app/index.js";
import { STATEMENTS_BURST } from "../src/core/features/proofs/statement-desk.js";
import { THIS_RELEASE } from "../src/core/state/formats.js";
import { appWith, minute, Service } from "./maps-world.js";
import { call, pair, put } from "./support.js";

const RECORD = "proof=true&proofVersion=2&record=true";
const STATE = "proof=true&proofVersion=2&at=";
const claimOf = ({ statement }) => JSON.parse(statement.text);
const shownIn = (pages) =>
  pages.flatMap(({ transactions }) => transactions.flatMap(({ stamp }) => stamp.changes.shown));
const valuesIn = (pages) => Object.fromEntries(shownIn(pages).map(({ key, value }) => [key, value.is]));
const batch = (count: number, value: string | null) =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`k${index}`, value]));

function office(rights = {}, more = {}) {
  const service = new Service(appWith({ browse: everyone, ...rights }), more);
  const setClock = (time: string, laterMs = 0) =>
    service.node.core.handle({ type: "clock", wallMs: Date.parse(time) + laterMs }, 0);
  function pages(path: string, between = () => {}) {
    const all = [];
    for (let more = ""; ; between()) {
      const { status, text, body } = service.get(path + more);
      expect(status, text).toBe(200);
      all.push(body);
      if (body.next === undefined) return all;
      more = `&cursor=${body.next}`;
    }
  }
  /** Runs turns at a later time of the timers' clock. */
  function answerAt(nowMs: number, id: number) {
    service.node.nowMs = nowMs;
    service.node.core.handle({ type: "tick" }, nowMs);
    return service.answerTo(id);
  }
  const isOpen = (id: number) =>
    [1, 2, 3].every(() => !service.node.settle().some((output) => output.type === "respond" && output.id === id));
  return Object.assign(service, { setClock, pages, answerAt, isOpen });
}

describe("a recorded proof", () => {
  it("has the statement of a present value, an absent key and a past moment", async () => {
    const service = office();
    const first = service.write("notes", { a: "1" });
    const second = service.write("notes", { a: "2" });
    const seqnoOf = ({ txId }) => Number(txId.split(".")[1]);
    for (const [query, claim] of [
      ["key=a", { change: seqnoOf(second), until: second.time }],
      ["key=b", { change: 0, until: second.time }],
      [`key=a&at=${first.txId}`, { change: seqnoOf(first), at: first.txId }],
      [`key=a&at=${first.time}`, { change: seqnoOf(first), until: first.time.replace("000Z", "001Z") }],
    ]) {
      const { text, body } = service.get(`/notes/history?${RECORD}&${query}`);
      expect(claimOf(body), text).toMatchObject({ type: "key", map: "notes", recoveries: [], ...claim });
      expect(await verifyProof(text, service.trust)).toMatchObject({ statement: { time: Date.parse(second.time) } });
    }
  });

  it("shows a write that came after the node's commit and before the statement", () => {
    const service = office();
    service.write("notes", { a: "1" });
    service.send(undefined, "POST", "/maps/notes", [["a", "2"]]);
    service.setClock(minute(2));
    const { body } = service.get(`/notes/history?${RECORD}&key=a&consistency=serializable`);
    expect(valuesIn([body])).toEqual({ a: "2" });
  });

  it("comes although every turn changes the key", () => {
    const service = office();
    service.write("notes", { a: "0" });
    service.setClock(minute(2));
    const id = service.send(undefined, "GET", `/node/maps/notes/history?${RECORD}&key=a&consistency=serializable`);
    const answers = [];
    for (let turn = 1; turn <= 20; turn++) {
      service.send(undefined, "POST", "/maps/notes", [["a", `${turn}`]]);
      answers.push(...service.node.turn().filter((output) => output.type === "respond" && output.id === id));
      service.node.persist();
    }
    expect(answers.map(({ body }) => claimOf(JSON.parse(fromUtf8(body))).type)).toEqual(["key"]);
  });

  it("waits for a time that is just ahead, and refuses a later one", () => {
    const service = office();
    service.write("notes", { a: "1" });
    service.setClock(minute(2), -500);
    const id = service.send(undefined, "GET", `/node/maps/notes/history?${RECORD}&key=a&at=${minute(2)}`);
    for (const path of [`history?key=a&at=`, `changes?since=${minute(0)}&until=`, "changes?at="])
      expect(service.get(`/notes/${path}${minute(3)}&${RECORD}`).body.error.message).toContain("is in the future");
    expect(service.isOpen(id)).toBe(true);
    expect(service.answerAt(501, id).body.statement.time).toBe(minute(2).replace("000Z", "001Z"));
  });

  it("is refused over the rate, until time has passed", () => {
    const service = office();
    const path = `/notes/history?${RECORD}&key=a`;
    for (let count = 0; count < STATEMENTS_BURST; count++) expect(service.get(path).status).toBe(200);
    expect(service.get(path).body.error).toMatchObject({ code: "overloaded", retryable: true });
    expect(service.answerAt(1_000, service.send(undefined, "GET", `/node/maps${path}`)).status).toBe(200);
    expect(service.get(path).status).toBe(503);
  });

  it("needs formats 3", () => {
    const service = office({}, { release: { ...THIS_RELEASE, formats: 2 } });
    expect(service.get(`/notes/history?${RECORD}&key=a`).body.error.message).toContain("which have no statements");
  });

  it.each([
    ["history?key=a&record=true", 'needs "proof=true"'],
    ["changes?record=true", 'needs "proof=true"'],
    [`changes?at=${minute(0)}`, 'needs "proof=true"'],
    ["history?key=a&proof=true&proofVersion=1&record=true", 'Leave out the parameter "proofVersion"'],
    ["history?key=a&proof=true&proofVersion=2&record=yes", 'must be "true" or "false"'],
    [`changes?${STATE}2.1`, "needs a time"],
    [`changes?${STATE}${minute(0)}&since=${minute(0)}`, 'does not go with "at"'],
    [`changes?${STATE}${minute(0)}&record=false`, "always recorded"],
    [`changes?${STATE}${minute(0)}&cursor=1-1-0`, "does not fit"],
  ])("refuses %s", (path, message) => {
    const service = office();
    service.write("notes", { a: "1" });
    expect(service.get(`/notes/${path}`).body.error).toMatchObject({
      code: "malformed",
      message: expect.stringContaining(message),
    });
  });
});

describe("pages", () => {
  const long = "x".repeat(20_000);

  it("of a recorded export count all changes, and take no other cursor", async () => {
    const service = office();
    for (const value of ["a", "b"]) service.write("notes", batch(40, long + value));
    service.setClock(minute(4));
    const path = `/notes/changes?${RECORD}&since=${minute(0)}&until=${minute(3)}`;
    const pages = service.pages(path);
    expect(claimOf(pages[1])).toMatchObject({ type: "period", changes: 80, hasOlder: false });
    const check = new ExportCheck(service.trust);
    for (const page of pages) await check.add(JSON.stringify(page));
    expect(await check.end()).toHaveProperty("statement.time", Date.parse(minute(4)));

    const parts = pages[0].next.split("-");
    for (const other of [`${path}&cursor=${parts.with(3, "1").join("-")}`, `${path}&prefix=k-&cursor=${pages[0].next}`])
      expect(service.get(other).body.error.message).toContain("does not fit");
  });

  it("of a state have the values of its time, whatever is written between them", async () => {
    const service = office();
    service.write("notes", batch(40, long));
    const { time } = service.write("notes", {
      ...batch(2, null),
      ...Object.fromEntries([..."abcdefghijklmnopqrst"].map((key) => [key, long + key])),
    });
    service.setClock(time, 1);
    const pages = service.pages(`/notes/changes?${STATE}${time}`, () => {
      service.write("notes", { s: null, t: null, k0: "new" });
      service.write("notes", { t: "again" });
    });
    expect(pages).toHaveLength(2);
    expect(claimOf(pages[1])).toMatchObject({ type: "state", keys: 58, older: 0 });
    const check = new StateCheck(service.trust);
    for (const page of pages) await check.add(JSON.stringify(page));
    expect(await check.end()).toMatchObject({ keys: 58 });
    expect(valuesIn(pages)).toMatchObject({ s: `${long}s`, t: `${long}t` });
  });
});

it("a state skips the entries of other keys", () => {
  const service = office();
  service.write("notes", { a: "1", b: "1" });
  // A scan of all these entries would take two pages.
  for (let count = 0; count < 5; count++) service.write("notes", { z: "x".repeat(900_000) });
  service.write("other", { z: "x".repeat(900_000) });
  const { time } = service.write("other", { z: "" });
  service.write("notes", { a: "2", b: null });
  const pages = service.pages(`/notes/changes?${STATE}${time}&prefix64=YQ%3D%3D`);
  expect(pages).toHaveLength(1);
  expect(valuesIn(pages)).toEqual({ a: "1" });
});

describe("an application", () => {
  const notes = map("notes", { key: utf8Text, value: utf8Text });
  const forged = `statement\t${"0".repeat(64)}`;

  it("has no caller with the id of a statement, and cannot write one", () => {
    const service = office({
      endpoints: {
        "POST /:name": write({
          allow: everyone,
          body: z.string(),
          handler: (tx, { params, body }) => tx.put(params.name, new Uint8Array(8), utf8(body)),
        }),
      },
    });
    const post = (user, name, body) => service.answerTo(service.send(user, "POST", `/${name}`, body)).status;
    expect(post(forged, "notes", "")).toBe(401);
    expect(post(undefined, callerOfEntry.name, forged)).toBe(500);
    expect(post(undefined, "sealane.statement", "{}")).toBe(500);
    for (const user of [undefined, "eve"]) expect(post(user, callerOfEntry.name, "ada")).toBe(500);
    expect(post(undefined, "sealane.stamp", "")).toBe(500);
    expect(post(undefined, "notes", "ada")).toBe(200);
  });

  it("shows proofs of public maps to inspectors only while it has had no caller", () => {
    const service = office({ browse: undefined });
    const path = `/public:notes/history?${RECORD}&key=a`;
    service.write("public:notes", { a: "1" });
    expect([service.get(path).status, service.get(path).status]).toEqual([200, 200]);

    const other = office({ browse: (_, { caller }) => caller.id === "ada" });
    other.write("public:notes", { a: "1" }, "bob");
    expect([other.get(path, "ada").status, other.get(path, "ada").status]).toEqual([200, 200]);
    expect(other.get(path, "bob").status).toBe(403);
  });

  it("keeps its own parameters `record` and `at`", () => {
    const service = office({
      endpoints: {
        "GET /one": history({ allow: everyone, map: notes, key: ({ query }) => query.record ?? "" }),
        "GET /all": changes({ allow: everyone, map: notes, prefix: ({ query }) => query.at ?? "" }),
      },
    });
    service.setClock(minute(2));
    const get = (path) => service.answerTo(service.send(undefined, "GET", path)).body;
    expect(get("/one?record=true")).toMatchObject({ changes: [] });
    expect(get("/one?record=a&proof=true&proofVersion=2")).toMatchObject({ key: "a" });
    expect(get(`/all?at=a&proof=true&since=${minute(0)}&until=${minute(1)}`)).toMatchObject({ prefix: "a" });
  });
});

it("a backup has the primary record its statements", async () => {
  const { primary, backup } = await pair();
  await put(primary, "deed");
  const ask = async (path: string) => {
    const { status, body } = await call(backup.node, "GET", path);
    expect(status, JSON.stringify(body)).toBe(200);
    return body;
  };
  const proof = await ask(`/records/deed/history?${RECORD}`);
  expect(claimOf(proof).type).toBe("key");
  const { time } = proof.statement;
  expect(valuesIn([await ask(`/changes?${STATE}${time}`)])).toEqual({ deed: '"deed"' });
  const until = new Date(Date.parse(time) + 1).toISOString();
  expect(claimOf(await ask(`/changes?${RECORD}&since=1970-01-01T00:00:00Z&until=${until}`)).changes).toBe(1);
});
