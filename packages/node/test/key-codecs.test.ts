/** The codecs that a proof names, where they are hard to know. */
import { formOf, integer, json, map, rawBytes, tuple, u64, utf8Text } from "@sealane/kv";
import { utf8 } from "@sealane/wire";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { verify } from "../../verify/src/index.js";
import { typedBytes, typedText } from "../../verify/src/keys/typed-key.js";
import { everyone, write } from "../src/app/index.js";
import { THIS_RELEASE } from "../src/core/state/formats.js";
import { migration } from "../src/index.js";
import { appWith, minute, Service } from "./maps-world.js";
import { call, found, resume, verifyDirectory } from "./support.js";

const value = json((each) => each);
const orders = (key) => map("orders", { key, value });
const PROOF = "/orders/history?proof=true&proofVersion=3";

function shop(more = {}) {
  const changes = [];
  const endpoints = { "POST /": write({ allow: everyone, handler: (tx) => void changes.shift()(tx) }) };
  const service = new Service(appWith({ browse: everyone, endpoints }), more);
  let minutes = 0;
  const tick = () => service.node.core.handle({ type: "clock", wallMs: Date.parse(minute(++minutes)) }, 0);
  const send = (change) => {
    changes.push(change);
    const id = service.send(undefined, "POST", "/");
    tick();
    return id;
  };
  const change = (work) => service.answerTo(send(work)).body.txId;
  const check = (query, asked?) => verify(service.get(`${PROOF}&${query}`).text, { ...service.trust, asked });
  return { service, send, change, check };
}

test("a verifier encodes a typed key as the codec itself does", async () => {
  const leaf = fc.oneof(
    fc.tuple(fc.constant(utf8Text), fc.oneof(fc.string({ unit: "binary" }), fc.constantFrom('"a"', '""', "a\0"))),
    fc.tuple(fc.constant(integer), fc.maxSafeInteger()),
    fc.tuple(fc.constant(u64), fc.maxSafeNat()),
    fc.tuple(fc.constant(rawBytes), fc.uint8Array()),
    fc.tuple(fc.constant(value), fc.jsonValue({ maxDepth: 2 })),
  );
  const joined = (parts) => [tuple(...parts.map(([codec]) => codec)), parts.map(([, key]) => key)];
  const tuples = (part) => fc.array(part, { minLength: 1, maxLength: 3 }).map(joined);
  const property = fc.property(fc.oneof(leaf, tuples(fc.oneof(leaf, tuples(leaf)))), ([codec, key]) => {
    const [form, bytes] = [formOf(codec), codec.encode(key)];
    expect(typedBytes(typedText(bytes, form, "key"), form, "key")).toEqual(bytes);
    if (form === "json") expect(typedBytes(JSON.stringify(key, null, 1), form, "key")).toEqual(bytes);
    if (Array.isArray(form)) expect(typedText(codec.encodePrefix(key.slice(0, 1)), form, "prefix")).toMatch(/^\[/);
  });
  await fc.assert(property, { numRuns: 1_000 });
});

test.each(["2026", '{"id":7', '["ada"]'])("%s is no prefix of JSON, because it would miss keys", (text) => {
  expect(typedBytes(text, "json", "prefix")).toBeUndefined();
});

test("a whole text is a prefix of longer ones in JSON, and bytes may be typed as a list shows them", () => {
  expect(typedBytes('"ab"', "json", "prefix")).toEqual(utf8('"ab'));
  expect(typedBytes('{"base64":"MDc="}', "bytes", "key")).toEqual(utf8("07"));
});

test("version 1 is refused for bytes that it would show as other ones", () => {
  const { service, change } = shop();
  change((tx) => tx.map(orders(rawBytes)).put(utf8("07"), 1));
  expect(["07", "zz"].map((key) => service.get(`/orders/history?proof=true&proofVersion=1&key=${key}`).status)).toEqual(
    [400, 200],
  );
});

test("a key in today's form is not absent at a time when it had another one", async () => {
  const { change, check } = shop();
  const at = change((tx) => tx.map(orders(utf8Text)).put("abc", 1));
  change((tx) => tx.map(orders(value)).put("x", 1));
  const asked = { map: "orders", key: '"abc"' };
  expect((await check(`key=%22abc%22&at=${at}`, asked)).result).toBe("limited");
  expect((await check("key=%22abc%22", asked)).title).toContain("for as long as the keys had the codec json");
});

test.each([
  ["a\u200bb", String.raw`a\u200bb`],
  ["C:\\x", String.raw`C:\\x`],
  ['a"b', String.raw`a\"b`],
  ["a\r", String.raw`a\r`],
  ["a", "a\r"],
  ["a", "\ufeffa"],
  ["+49", "'+49"],
  ['a"b', '"a""b"'],
  ["a b", '"a b"'],
  ["7", '{"hex":"37"}'],
])("the key %j does not pass as absent in the spelling %s", async (key, spelling) => {
  const { change, check } = shop();
  change((tx) => tx.map(orders(utf8Text)).put(key, 1));
  const verdict = (made, key) => check(`key=${encodeURIComponent(made)}&record=true`, { map: "orders", key });
  const [, advised] = /give the key as (.*)/.exec((await verdict(spelling, spelling)).reason);
  expect((await verdict(spelling, advised)).result).toBe("proven");
  expect((await verdict(advised, advised)).result).toBe("refused");
  change((tx) => tx.map(orders(utf8Text)).put(spelling, 1));
  for (const typed of [spelling, advised]) expect((await verdict(spelling, typed)).result).toBe("proven");
});

test("the names of Windows pass as absent, and a verdict spells no other key like them", async () => {
  const { change, check } = shop();
  change((tx) => tx.map(orders(utf8Text)).put("CORP\tom", 1));
  const verdict = (key) => check(`key=${encodeURIComponent(key)}&record=true`, { map: "orders", key });
  for (const key of [String.raw`CORP\tom`, String.raw`C:\new\x`, String.raw`\\host\share`, '15"', '"Ada" King'])
    expect((await verdict(key)).result).toBe("proven");
  expect((await verdict("CORP\tom")).fields.map(({ text }) => text)).toContain(String.raw`"CORP\u0009om"`);
});

test("the text of a list is no prefix of a tuple", () => {
  expect(typedText(utf8('["ada"]'), ["text", "integer"], "prefix")).toBeUndefined();
});

test("a map that never had an entry says so, and needs its name", async () => {
  const { check } = shop();
  expect((await check("key=7", { key: "7" })).reason).toContain("name it too");
  expect((await check("key=7", { map: "orders", key: "8" })).result).toBe("refused");
  const title = expect.stringContaining('"orders", which never had an entry');
  expect(await check("key=7&record=true", { map: "orders", key: "7" })).toMatchObject({ result: "proven", title });
});

const padded = { encode: (id) => utf8(`00${id}`), decode: Number };
test.each([
  ["a codec of the application", (tx) => tx.map(orders(padded)).put(7, 1)],
  ["no named codec, as in release 0.3.0", (tx) => tx.put("orders", integer.encode(7), utf8("1"))],
])("an empty answer for %s passes only for its bytes", async (_, put) => {
  const { change, check } = shop();
  change(put);
  expect((await check("key=7&record=true", { map: "orders", key: "7" })).result).toBe("limited");
  expect((await check("key=7&record=true", { map: "orders", key: '{"hex":"37"}' })).result).toBe("proven");
});

test.each([true, false])("a statement has the codec of a write that was under way (first: %s)", (isFirst) => {
  const { service, change, send } = shop();
  if (!isFirst) change((tx) => tx.map(orders(utf8Text)).put("1", 1));
  send((tx) => tx.map(orders(integer)).put(7, 1));
  expect(service.get(`${PROOF}&key=7&record=true&consistency=serializable`).body.keyCodecs).toEqual(["integer"]);
});

test("the codec of the past is found beyond removals and many later writes", () => {
  const { service, change } = shop();
  change((tx) => tx.map(orders(integer)).put(7, 1));
  const at = change((tx) => tx.clear("orders"));
  for (let id = 0; id < 40; id++) change((tx) => tx.map(orders(id < 39 ? u64 : value)).put(id, 1));
  expect(service.get(`${PROOF}&key=7&at=${at}`).body.keyCodecs).toEqual(["integer"]);
});

test("a prefix across a change of the codec is not given without both codecs", () => {
  const { service, change } = shop();
  change((tx) => tx.map(orders(utf8Text)).put("7", 1));
  change((tx) => tx.map(orders(integer)).put(7, 1));
  const path = `/orders/changes?proof=true&prefix=7&since=${minute(1)}&until=${minute(2)}&proofVersion=`;
  expect(service.get(`${path}3`).body.keyCodecs).toEqual(["plain", "integer"]);
  expect(service.get(`${path}2`).body.error.message).toContain("another codec");
});

test("a service that release 0.4.0 may still run records only statements that it reads", () => {
  const { service, change } = shop({ release: { ...THIS_RELEASE, formats: 3 } });
  change((tx) => tx.map(orders(integer)).put(7, 1));
  expect(service.get(`${PROOF}&key=7&record=true`).body.statement.text).toContain("sealane/statement/1");
});

test("in the middle of a migration, a key that it has not reached does not pass as absent", async () => {
  const fill = (tx) => void Array.from({ length: 1_001 }, (_, id) => tx.map(orders(utf8Text)).put(`${id}`, 1));
  const each = (tx, id) => void [tx.map(orders(utf8Text)).delete(id), tx.map(orders(integer)).put(+id, 1)];
  const migrations = [migration("fill", fill), migration("count", { map: orders(utf8Text), each })];
  const first = await found({ app: appWith() });
  await first.node.stop();
  const running = await resume(first.dir, { app: appWith({ browse: everyone, migrations }) });
  const { node } = running;
  await running.until(() => running.events.some(({ name }) => name === "count"));
  await call(node, "POST", "/maps/other", [["a", "1"]]);
  const check = async (key, more = "") => {
    const { body } = await call(node, "GET", `/node/maps${PROOF}&codecs=true&record=true&key=${key}${more}`);
    return verify(JSON.stringify(body), { serviceCertificate: node.serviceCertificate, asked: { map: "orders", key } });
  };
  const { view, seqno } = (await check("0")).facts.change.txId;
  expect((await check("0", `&at=${view}.${seqno}`)).result).toBe("proven");
  expect((await check("999", `&at=${view}.${seqno}`)).result).toBe("limited");
  await node.stop();
  expect(await verifyDirectory(first.dir)).toMatchObject({ ok: true, statements: 3 });
});
