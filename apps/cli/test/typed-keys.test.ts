/** The commands that read a map take a key or a prefix as `sealane verify` does. */
import { join } from "node:path";
import { integer, json, map, rawBytes, tuple, u64, utf8Text } from "@sealane/kv";
import { changes, defineApp, everyone, write } from "@sealane/node";
import { utf8 } from "@sealane/wire";
import { expect, test } from "vitest";
import { call, found } from "../../../packages/node/test/support.js";
import { command } from "./fake-io.js";
import { newDirectory } from "./service.js";

const value = json((each) => each);
const fees = map("fees", { key: tuple(utf8Text, integer), value });
const blobs = map("blobs", { key: rawBytes, value });
const words = map("words", { key: utf8Text, value: utf8Text });
const names = map("names", { key: value, value });
const ODD_WORDS = ['"only"', '"7"', "7"];
const ODD_NOTES = ["a\tb", "a\r", "é".repeat(300)];
const seats = map("seats", { key: u64, value });
const notes = map("notes", { key: utf8Text, value });
const padded = map("padded", { key: { encode: (id) => utf8(`0${id}`), decode: Number }, value });

async function shop() {
  const handler = (tx) => {
    tx.map(fees).put(["ada", 2026], 1);
    tx.map(fees).put(["adam", 2026], 2);
    tx.map(blobs).put(Uint8Array.of(255), 900);
    tx.map(blobs).put(utf8("abc"), 1);
    for (const seat of [7, 55]) tx.map(seats).put(seat, seat);
    tx.map(notes).put("ada/1", 1);
    for (const key of ODD_WORDS) tx.map(words).put(key, key);
    for (const key of ODD_NOTES) tx.map(notes).put(key, 1);
    tx.map(fees).put(["x\ty", 1], 1);
    tx.map(names).put("ada", 1);
    tx.map(padded).put(7, 1);
  };
  const endpoints = {
    "POST /": write({ allow: everyone, handler }),
    "GET /notes/:who": changes({ allow: everyone, map: notes, prefix: ({ params }) => params.who }),
  };
  const { node, dir } = await found({ app: defineApp({ name: "shop", browse: everyone, endpoints }) });
  await call(node, "POST", "/");
  const trust = ["--service-cert", join(dir, "service.pem")];
  const file = (await newDirectory())("file");
  const [list, verify] = [["--url", node.apiUrl], [file]];
  const flags = { list, history: list, verify, proof: [...list, "--out", file, "--force"] };
  return (line: string) => command([...line.split(" "), ...trust, ...flags[line.split(" ")[0]]]);
}

test("a list takes the first parts of a tuple, and a history takes bytes as a list shows them", async () => {
  const run = await shop();
  const listed = async (prefix) => (await run(`list --map fees --format json --prefix ${prefix}`)).out.length;
  expect([await listed('["ada"]'), await listed("ada"), await listed('["bob"]')]).toEqual([1, 2, 0]);
  expect((await run("list --map fees --prefix [ada]")).code).toBe(1);
  for (const key of ["ff", "0xFF", '{"base64":"/w=="}'])
    expect((await run(`history ${key} --map blobs`)).out.join()).toContain("900");
});

test("a list never takes digits for the bytes of a number, and says where it takes hex for text", async () => {
  const run = await shop();
  expect((await run("list --map seats --format json --prefix 7")).out).toEqual([expect.stringContaining('"key":7,')]);
  const { out, err } = await run("list --map blobs --format json --prefix ab");
  expect([out, err]).toEqual([[expect.stringContaining("abc")], expect.stringContaining("A proof would encode")]);
});

test.each(["get", "state --prefix"])("`proof %s` is whole under an own codec only for named bytes", async (kind) => {
  const run = await shop();
  for (const flag of ["", " --record"]) expect((await run(`proof ${kind} 08 --map padded${flag}`)).code).toBe(1);
  expect((await run(`proof ${kind} {"hex":"3038"} --map padded --record`)).code).toBe(0);
});

test("an endpoint that has another prefix of its own gives no file", async () => {
  const run = await shop();
  expect(`${(await run("proof state --endpoint /notes/ada --prefix bob")).err}`).toContain(
    'changes the parameter "prefix"',
  );
  expect(`${(await run("proof state --endpoint /notes/ada")).err}`).toBe("");
});

test("each key of a list gets its own proof, and quotes are never dropped in silence", async () => {
  const run = await shop();
  const [, ...rows] = (await run("list --map words")).out.map((line) => line.split(/ +/));
  expect(rows).toHaveLength(ODD_WORDS.length);
  for (const [typed, , stored] of rows) {
    await run(`proof get ${typed} --map words`);
    expect(JSON.parse((await run(`verify --map words --json --key ${typed}`)).out[0])).toMatchObject({
      ok: true,
      key: stored,
    });
  }
  for (const asked of ['state --prefix "only/"', 'get "only"'])
    expect(await run(`proof ${asked} --map words`)).toMatchObject({
      code: 1,
      err: expect.stringContaining("does not have the quotes"),
    });
  const [, advised] = /ask for a file about (".*")/.exec((await run('verify --map words --key "only"')).err);
  await run(`proof get ${advised} --map words`);
  expect((await run('verify --map words --key "only"')).code).toBe(0);
});

test("the key of an application need not be that of a record", async () => {
  const run = await shop();
  for (const key of ODD_NOTES) {
    expect((await run(`proof get ${key} --map notes`)).out.join()).toContain("Value: 1");
    expect((await run(`verify --map notes --key ${key}`)).code).toBe(0);
    expect([(await run(`proof get ${key}`)).code, (await run(`verify --key ${key}`)).code]).toEqual([2, 2]);
  }
});

test("a list in JSON writes no tab like the backslash of a name", async () => {
  const [line] = (await (await shop())("list --map fees --format json --prefix x")).out;
  expect(line).toContain(String.raw`"decoded":{"key":["x\u0009y",1]`);
});

test("the prefix in a headline asks the same question again", async () => {
  const run = await shop();
  expect((await run('proof state --map names --prefix "ad')).out.join()).toContain('1 key with the prefix "ad"');
  expect((await run('verify --map names --prefix "ad"')).code).toBe(0);
});

test("an empty history claims nothing about the time before a migration", async () => {
  const run = await shop();
  const err = expect.stringContaining("before a migration");
  expect(await run("history 8 --map seats")).toMatchObject({ code: 1, err });
  expect(await run("history 8 --map seats --to 3")).toMatchObject({ code: 0, err });
});
