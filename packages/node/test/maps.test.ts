import { ExportCheck, verifyProof } from "@sealane/ledger/proof";
import { utf8 } from "@sealane/wire";
import { describe, expect, it } from "vitest";
import { type App, callerOfEntry, everyone, type Rule, recordsApp } from "../src/app/index.js";
import type { CoreConfig } from "../src/core/config.js";
import { VALUE_SHOWN_BYTES_MAX } from "../src/core/features/maps/map-keys.js";
import { THIS_RELEASE } from "../src/core/state/formats.js";
import { appWith, compareWithModel, memberCertificate, minute, Service, salaries } from "./maps-world.js";

describe("a private map", () => {
  const PERIOD = `since=${minute(0)}&until=${minute(2)}`;
  /** Each of these shows the secret to someone who may see it. */
  const questions = (name: string): string[] =>
    [
      ...["", "?prefix=a", "?prefix64=YQ==&order=descending", `?at=${minute(1)}`, "?consistency=serializable"],
      ...["", "&times=true", `&at=${minute(1)}`, "&proof=true", "&watch=true"].map((each) => `/history?key=ada${each}`),
      ...["", "?prefix=a", `?${PERIOD}`, "?caller=boss", `?proof=true&${PERIOD}`].map((each) => `/changes${each}`),
    ].map((rest) => `/${encodeURIComponent(name)}${rest}`);

  function office(app: App, more: Partial<CoreConfig> = {}): Service {
    const service = new Service(app, more);
    service.write("salaries", { ada: "top secret" }, "boss");
    service.write("public:menu", { ada: "soup" }, "boss");
    return service;
  }

  function expectHidden(service: Service, who?: string | Uint8Array): void {
    const list = service.get("", who);
    expect([list.status, list.body.hidden]).toEqual([200, 1]);
    expect(list.text).not.toContain("salaries");
    const others = questions("no such map");
    for (const [index, path] of questions("salaries").entries()) {
      const { status, text } = service.get(path, who);
      expect([401, 403], path).toContain(status);
      expect(service.get(others[index] ?? "", who).text, "a guess of the name").toBe(text);
    }
  }

  function expectShown(service: Service, who?: string): void {
    expect(service.get("", who).body.maps).toContainEqual({
      name: "salaries",
      size: 1,
      isPublic: false,
      indexes: ["amount"],
    });
    for (const path of questions("salaries")) expect(service.get(path, who).text, path).toContain("top secret");
  }

  it("shows to nobody by default: not to users, members or trusted nodes", () => {
    const service = office(appWith());
    for (const who of [undefined, "boss", memberCertificate, service.node.config.certificate])
      expectHidden(service, who);
  });

  it("shows only to callers whom `browse` allows, and who may inspect", () => {
    const browse: Rule<{ map: string }> = (_, { caller, params }) => caller.id !== "eve" && params.map === "salaries";
    const service = office(appWith({ browse, inspect: (_, { caller }) => caller.id !== "outsider" }));
    expectShown(service, "boss");
    for (const who of ["eve", memberCertificate, service.node.config.certificate]) expectHidden(service, who);
    for (const path of ["", ...questions("salaries"), ...questions("public:menu")])
      expect([undefined, "forger", "outsider"].map((who) => service.get(path, who).status)).toEqual([401, 401, 403]);
    expectHidden(office(appWith({ browse })), "forger");
  });

  it("shows to every inspector with `everyone`, and in development", () => {
    expectShown(office(appWith({ browse: everyone })));
    expectShown(office(appWith(), { development: true }));
    expectHidden(office(appWith(), { development: false }));
  });

  it("of another application stays hidden at a node that runs the records application", () => {
    const service = office({ ...recordsApp, routes: appWith().routes, indexedMaps: [salaries] });
    service.write("records", { ship: "1" });
    expectHidden(service);
    expect(service.get("/records").body.entries).toMatchObject([{ key: "ship", value: "1" }]);
  });

  it("stays hidden if the rule fails or waits", () => {
    const fails = (): boolean => {
      throw new Error("top secret");
    };
    for (const browse of [fails, (async () => true) as unknown as Rule]) {
      const service = office(appWith({ browse }));
      for (const path of ["", "/salaries"]) {
        const { status, text } = service.get(path, "boss");
        expect([status, text.includes("secret")]).toEqual([500, false]);
      }
    }
  });

  it.each(["salaries", "public:menu"])("%s gives no news to a watcher who has lost the right", (name) => {
    const service = office(appWith({ browse: (state) => !state.has(name, utf8("closed")) }));
    const from = service.node.core.state(0).lastSeqno + 1;
    const watch = service.send("boss", "GET", `/node/maps/${name}/changes?watch=true&from=${from}`);
    service.node.settle();
    service.send("boss", "POST", `/maps/${name}`, [["closed", "news"]]);
    expect(service.answerTo(watch).status).toBe(403);
  });

  it("does not open the bookkeeping or an index", () => {
    const service = office(appWith({ browse: everyone, shownMaps: [callerOfEntry] }), { development: true });
    expect(service.get("").text).not.toMatch(/"sealane\.|\\namount|sealane:/);
    for (const path of questions("sealane.caller")) expect(service.get(path).status).toBe(403);
    for (const path of questions("salaries\namount")) expect(service.get(path).status).toBe(400);
  });

  it("of callers is not revealed by a map that every inspector sees", () => {
    const service = office(appWith({ shownMaps: [salaries], browse: (_, { caller }) => caller.id === "boss" }));
    for (const path of [...questions("public:menu"), ...questions("salaries")]) {
      const { status, text } = service.get(path, "eve");
      expect([path, status]).toEqual([path, /proof|caller/.test(path) ? 403 : 200]);
      expect(text).not.toContain("boss");
    }
    const path = "/public:menu/history?key=ada";
    expect(service.get(path, "boss").body.changes).toMatchObject([{ caller: "boss" }]);
    expect(office(appWith({ shownMaps: [callerOfEntry] })).get(path).body.changes).toMatchObject([{ caller: "boss" }]);
    const withoutCallers = new Service(appWith());
    withoutCallers.write("public:menu", { ada: "soup" });
    expect(withoutCallers.get(`${path}&proof=true`).text).toContain("soup");
  });
});

describe("pages", () => {
  const open = appWith({ browse: everyone });

  it("agree with a model, at every moment and in every period", () => compareWithModel(5));

  it("of the past have nothing of the very next entry", () => {
    const service = new Service(open);
    const [first = 0] = ["old", "new"].map((value) => service.send("ada", "POST", "/maps/notes", [["a", value]]));
    const { txId } = service.answerTo(first).body;
    expect(service.get(`/notes?at=${txId}`).body.entries).toEqual([{ key: "a", value: "old", txId, bytes: 3 }]);
    expect(service.get("/notes").body.entries).toMatchObject([{ value: "new" }]);
  });

  it("of the past work in a ledger without stamps, which refuses times", () => {
    const service = new Service(open, { release: { ...THIS_RELEASE, formats: 2 } });
    const { txId, time } = service.write("notes", { a: "1", b: "1" });
    service.write("notes", { a: null, b: null });
    expect(service.get(`/notes?at=${txId}`).body.entries).toMatchObject([{ key: "a" }, { key: "b" }]);
    expect(service.get("/notes/changes").body.transactions).toHaveLength(2);
    for (const rest of ["?at", "/changes?since", "/changes?until"])
      expect(service.get(`/notes${rest}=${time}`).text).toContain("no times before formats 3");
  });

  it("cut a long value between two characters, and its history has all of it", () => {
    const service = new Service(open);
    const fits = "x".repeat(VALUE_SHOWN_BYTES_MAX);
    const long = `x${"😀".repeat(2_000)}`;
    const { txId } = service.write("notes", { fits, long });
    expect(service.get("/notes").body.entries).toEqual([
      { key: "fits", value: fits, txId, bytes: VALUE_SHOWN_BYTES_MAX },
      { key: "long", value: `x${"😀".repeat(1_023)}`, txId, bytes: 8_001, isCut: true },
    ]);
    expect(service.get("/notes/history?key=long").body.changes).toEqual([{ txId, value: long }]);
  });

  it("show bytes as base64, and take them so, also for proofs", async () => {
    const service = new Service(open);
    service.write("notes", { a: "" });
    const { txId } = service.answerTo(service.send("ada", "PUT", "/binary")).body;
    service.write("notes", { a: "later" });
    const [first, second, value] = ["+wA=", "+wE=", "/w=="].map((base64) => ({ base64 }));
    expect(service.get("/binary?limit=1").body).toEqual({
      entries: [{ key: first, value, txId, bytes: 1, codecs: { key: "bytes", value: "bytes" } }],
      next: first,
    });
    expect(service.get("/binary?after64=+wA=").body).toMatchObject({ entries: [{ key: second }], next: null });
    expect(service.get("/binary/changes?prefix64=%2BwE%3D").body.transactions).toEqual([
      { txId, writes: [[second, value]], removes: [], caller: "ada" },
    ]);
    const facts = await verifyProof(service.get("/binary/history?key64=+wA=&proof=true").text, service.trust);
    expect(facts).toMatchObject({ map: "binary", key: Uint8Array.of(0xfb, 0) });
    const check = new ExportCheck(service.trust);
    const period = `since=${minute(1)}&until=${minute(2)}`;
    expect(await check.add(service.get(`/binary/changes?proof=true&${period}`).text)).toHaveLength(2);
    expect(await check.end()).toMatchObject({ map: "binary" });
  });

  const service = new Service(open);
  it.each([
    ["/notes?limit=0", "from 1 to 1000"],
    ["/notes?from=1", 'no parameter \\"from'],
    ["/notes?after=a&after64=YQ==", "Leave one out"],
    ["/notes?prefix64=YQ", "must be base64"],
    ["/notes?at=2.99", "is not committed"],
    ["/notes?at=2999-01-01T00:00:00Z", "in the future"],
    ["/notes/history", "needs the parameter"],
    ["/notes/changes?since=yesterday", "must be a time"],
    ["/notes/changes?cursor=0-1-0", "belongs to an export"],
    [`/notes/changes?since=${minute(1)}&until=${minute(1)}`, "an earlier time"],
    ["/notes/changes?proof=true&caller=ada", "does not go with"],
    ["/", "printable ASCII"],
  ])("refuse %s", (path, why) => {
    expect(service.get(path).text).toContain(why);
  });
});

it("pages have each key once that exists during the whole listing, whatever is written between them", () => {
  const service = new Service(appWith({ browse: everyone }));
  const lasting = ["b", "d", "f", "h"];
  service.write("notes", Object.fromEntries([..."abcdefgh"].map((key) => [key, "0"])));
  const listed: string[] = [];
  for (let after = ""; after !== null;) {
    const { entries, next } = service.get(`/notes?limit=1&after=${after}`).body;
    const [{ key }] = entries;
    listed.push(key);
    const rewritten = Object.fromEntries(lasting.map((each) => [each, key]));
    service.write("notes", { [key]: null, [`A${key}`]: "before the page", e: null, ...rewritten });
    after = next;
  }
  expect(listed).toEqual([..."abcdfgh"]);
});
