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
    tx.map(padded).put(7, 1);
  };
  const endpoints = {
    "POST /": write({ allow: everyone, handler }),
    "GET /notes/:who": changes({ allow: everyone, map: notes, prefix: ({ params }) => params.who }),
  };
  const { node, dir } = await found({ app: defineApp({ name: "shop", browse: everyone, endpoints }) });
  await call(node, "POST", "/");
  const service = ["--url", node.apiUrl, "--service-cert", join(dir, "service.pem")];
  const out = ["--out", (await newDirectory())("file"), "--force"];
  return (line: string) => command([...line.split(" "), ...service, ...(line.startsWith("proof") ? out : [])]);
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
  expect((await run(`proof ${kind} 08 --map padded --record`)).code).toBe(1);
  expect((await run(`proof ${kind} {"hex":"3038"} --map padded --record`)).code).toBe(0);
});

test("the maker hears of an endpoint that has a prefix of its own", async () => {
  const run = await shop();
  expect(`${(await run("proof state --endpoint /notes/ada --prefix bob")).err}`).toContain("ignored --prefix");
  expect(`${(await run("proof state --endpoint /notes/ada")).err}`).toBe("");
});
