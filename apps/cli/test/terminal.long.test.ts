/** `list`, `delete` and `call` against real nodes. */

import { spawnSync } from "node:child_process";
import { rm, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { program } from "@sealane/test-support/programs";
import { expect, onTestFinished, test } from "vitest";
import { finished, launch, sealane } from "./command.js";
import { command, moduleDirectory } from "./fake-io.js";
import { LISTEN } from "./listen.js";
import { fails, newDirectory, ok, run } from "./service.js";

const READ_CSV = `import csv, io, json, sys
print(json.dumps(list(csv.reader(io.TextIOWrapper(sys.stdin.buffer, "utf-8", newline=""), strict=True))))`;

const RECORDS = [
  [" =1+1", '"=cmd|x"'],
  ["'quoted", "-12345678901234567890.123456789012345678901"],
  ["=SUM(A1)", '{"a":"x;=1","b":[18446744073709551615]}'],
  ['@a,"b"', '"\\u001b[2J\\u009b\\n\\u202e"'],
  ["long", `"${"é".repeat(5_000)}"`],
].map(([key = "", value = ""]) => [key.trim(), value] as const);

const APP = `import { map, rawBytes, utf8Text } from "@sealane/kv";
import { apiKey, defineApp, RequestError, read, role, write } from "@sealane/node";
import { createRequire } from "node:module";
const { z } = createRequire(import.meta.resolve("@sealane/node"))("zod");
const notes = map("notes", { key: rawBytes, value: utf8Text });
const counts = map("counts", { key: utf8Text, value: utf8Text });
const allow = role("clerk");
export default defineApp({
  name: "notes",
  authenticate: [apiKey()],
  inspect: allow,
  browse: allow,
  endpoints: {
    "POST /counts/:name": write({ allow, body: z.object({ text: z.string() }), handler(tx, { params, body }) {
      const count = Number(tx.map(counts).get(params.name) ?? 0) + 1;
      tx.map(counts).put(params.name, String(count));
      tx.map(notes).put(Uint8Array.of(255, count), body.text);
      return { name: params.name, count };
    } }),
    "GET /counts/:name": read({ allow, handler(state, { params }) {
      const count = state.map(counts).get(params.name);
      if (count === undefined) throw new RequestError("not-found", "Nobody has counted that.");
      return count;
    } }),
  },
});`;

function readCsv(text: string): string[][] {
  return JSON.parse(spawnSync(program("python3"), ["-c", READ_CSV], { input: text, encoding: "utf8" }).stdout);
}

test("records are listed in three formats, go back in, and are deleted", async () => {
  const at = await newDirectory();
  const [one, two] = await Promise.all([run(at("one"), "start", ...LISTEN), run(at("two"), "start", ...LISTEN)]);
  expect(await command(["list", ...one.service])).toEqual({
    code: 0,
    out: [],
    err: "sealane: there is nothing to list.\n",
  });
  for (const [key, value] of RECORDS) await ok("put", ...one.service, "--", key, value);
  const many = Array.from({ length: 2_500 }, (_, index) => `${index}\n`).join("");
  expect((await command(["append", "--prefix", "n", ...one.service], many)).code).toBe(0);

  const json = await ok("list", "--format", "json", ...one.service);
  expect(json).toHaveLength(2_505);
  expect(json[0]).toContain(`"value":${RECORDS[1]?.[1]},`);
  const back = ["append", "--key-column", "key", "--value-column", "value", ...two.service];
  expect(await command(back, json.join("\n"))).toMatchObject({ code: 0, err: "" });
  const withoutTx = (lines: readonly string[]) => lines.map((line) => line.replace(/,"txId":"[\d.]+"}$/, ""));
  expect(withoutTx(await ok("list", "--format", "json", ...two.service))).toEqual(withoutTx(json));
  expect(await command(back, '{"key":"a"}\n')).toMatchObject(fails(/line 1 has no "value"/));

  const csv = await sealane(["list", "--format", "csv", "--limit", "5", ...one.service]);
  expect(csv.stderr).toMatch(/^sealane: cells with an added ', .*: 4\. /);
  expect(readCsv(csv.stdout).map((row) => row.slice(0, 2))).toEqual([
    ["key", "value"],
    ["''quoted", RECORDS[1]?.[1]],
    ["'=1+1", '"=cmd|x"'],
    ["'=SUM(A1)", '{"a":"x\\u003b=1","b":[18446744073709551615]}'],
    ['\'@a,"b"', RECORDS[3]?.[1]],
    RECORDS[4],
  ]);
  const table = await ok("list", "--prefix", "@", ...one.service);
  expect(table.map((line) => line.split(/ {2,}/))).toEqual([
    ["KEY", "TXID", "VALUE"],
    ['@a,"b"', expect.stringMatching(/^\d+\.\d+$/), RECORDS[3]?.[1]],
  ]);
  expect(await ok("list", ...one.service)).toHaveLength(2_506);
  expect(await sealane(["list", ...one.service], { closeStdout: true })).toMatchObject({ code: 0, stderr: "" });

  const stored = (await ok("list", "--map", "records", "--format", "json", ...one.service)).map((line) =>
    JSON.parse(line),
  );
  expect(stored).toHaveLength(2_505);
  expect(stored[4]).toMatchObject({ key: "long", value: RECORDS[4]?.[1] });

  const [txId = ""] = (await ok("put", "a/b", "1", "--if", "absent", ...one.service)).join().split(" ");
  expect((await command(["put", "a/b", "2", "--if", "absent", ...one.service])).code).toBe(1);
  expect((await command(["delete", "a/b", "--if", "1.1", ...one.service])).code).toBe(1);
  expect(await ok("delete", "a/b", "--if", txId, ...one.service)).toEqual([expect.stringMatching(/^\d+\.\d+ a\/b$/)]);
  expect(await command(["delete", "a/b", ...one.service])).toMatchObject(fails(/nothing was removed/));
});

test("an application's endpoints are called, and its maps are listed", async () => {
  const [at, modules] = await Promise.all([newDirectory(), moduleDirectory()]);
  onTestFinished(() => rm(modules, { recursive: true }));
  await writeFile(join(modules, "app.mjs"), APP);
  const node = await run(at("node"), "start", ...LISTEN, "--app", join(modules, "app.mjs"));
  const member = [...node.service, "--member-key", at("node/member0.private.pem")];
  await ok("user", "add", "ada", "--role", "clerk", "--api-key", at("ada.key"), ...member);
  const ada = [...node.service, "--user-api-key", at("ada.key")];
  const post = async (body: string, input = "", ...flags: string[]) =>
    JSON.parse((await command(["call", "post", "/counts/:é #1", body, ...ada, ...flags], input)).out.join());

  await writeFile(at("body.json"), '\ufeff{"text":"\\t=2"}');
  expect(await post('{"text":"  =1"}')).toMatchObject({ name: ":é #1", count: 1, status: "committed" });
  expect(await post(`@${at("body.json")}`)).toMatchObject({ count: 2 });
  const once = ["-", '{"text":"a\\n-3"}', "--header", "Idempotency-Key: 0123456789abcdef0123456789abcdef"] as const;
  expect([await post(...once), await post(...once)]).toMatchObject([{ count: 3 }, { count: 3 }]);
  expect(await ok("call", "GET", "/counts/:é #1", ...ada)).toEqual(['"3"']);

  expect(await command(["call", "GET", "/counts/b", ...ada])).toEqual(fails(/^sealane: nobody has counted that.\n$/));
  expect(await command(["call", "GET", "/nothing", ...member])).toEqual(
    fails(/POST +\/counts\/{name}\n.*no endpoint/s),
  );
  expect(await command(["call", "GET", "/nothing", ...node.service])).toEqual(
    fails(/^sealane: this service has no endpoint/),
  );
  expect(await command(["call", "POST", "/counts/a", "{}", ...ada])).toEqual(fails(/text/));
  for (const wrong of [
    ["POST", "/counts/a", "{a}"],
    ["GET", "/a", "1"],
    ["GET", "/a/../b"],
    ["GET", "a"],
    ["GOT", "/a"],
  ]) {
    expect((await command(["call", ...wrong, ...ada])).code).toBe(2);
  }

  expect(await command(["list", ...ada])).toEqual(fails(/--map\. You may list counts, notes/));
  expect(await command(["list", "--map", "note", ...ada])).toEqual(fails(/You may list counts, notes/));
  expect(await command(["list", "--map", "notes", "--format", "csv", ...member])).toMatchObject({ code: 1, out: [] });
  const csv = await ok("list", "--map", "notes", "--format", "csv", ...ada);
  expect(
    readCsv(csv.join("\n"))
      .slice(1)
      .map((row) => row.slice(0, 2)),
  ).toEqual([
    ['{"base64":"/wE="}', "'  =1"],
    ['{"base64":"/wI="}', "'\t'=2"],
    ['{"base64":"/wM="}', "a\n'-3"],
  ]);

  await node.stop();
  const gone = await finished(launch(["call", "POST", "/counts/a", '{"text":""}', "--timeout", "4s", ...ada]));
  expect(gone).toMatchObject({ code: 4, stdout: "" });
  expect(gone.stderr).toMatch(/^sealane: waiting for a node to answer at https:.*connection refused/);
});
