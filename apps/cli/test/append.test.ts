/** `sealane append` against a real node. */
import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createServiceIdentity, endorse, pemEncode } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { type RunningNode, startNode } from "@sealane/node";
import { afterAll, beforeAll, expect, test } from "vitest";
import { run } from "../src/cli.js";
import { chunksOf, FakeIo, ONE_LINE } from "./fake-io.js";

let dir = "";
let node: RunningNode;
beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), "sealane-append-"));
  const anyPort = { host: "127.0.0.1", port: 0 };
  node = await startNode({ dataDir: dir, service: { type: "new" }, public: true, node: anyPort, api: anyPort });
});
afterAll(async () => {
  await node.stop();
  await rm(dir, { recursive: true });
});

interface Ended {
  readonly code: number;
  readonly out: readonly string[];
  readonly err: string;
}

async function command(args: readonly string[], input = ""): Promise<Ended> {
  const io = new FakeIo(chunksOf(input));
  const service = ["--url", node.apiUrl, "--service-cert", join(dir, "service.pem")];
  const code = await run([...args, ...service, "--timeout", "300000"], io);
  return { code, out: io.out, err: io.err.map((line) => `${line}\n`).join("") };
}

const append = (prefix: string, input: string): Promise<Ended> => command(["append", "--prefix", prefix], input);

async function records(prefix: string, lines: number): Promise<readonly string[]> {
  const keys = Array.from({ length: lines }, (_, index) => `${prefix}-${index + 1}`);
  return Promise.all(keys.map(async (key) => (await command(["get", key])).out.join("")));
}

test("other data under the same prefix is refused as a whole", async () => {
  const first = await append("ship", "1\n2\n");
  expect(first).toMatchObject({ code: 0, err: "" });
  const other = await append("ship", "3\n4\n5\n");
  expect(other).toMatchObject({ code: 1, out: [], err: expect.stringMatching(ONE_LINE) });
  expect(other.err).toContain("Choose another --prefix");
  expect(await records("ship", 3)).toEqual(["1", "2", ""]);
  // The same input with more lines continues after the last one.
  const longer = await append("ship", "1\n2\n6\n");
  expect(longer).toMatchObject({ code: 0, err: "" });
  expect(longer.out.slice(0, 2)).toEqual(first.out);
  expect(await records("ship", 3)).toEqual(["1", "2", "6"]);
});

test("lines that do not fit into a batch go alone, and the error names the one that is invalid", async () => {
  const nested = (depth: number): string => "[".repeat(depth) + "]".repeat(depth);
  const { code, out, err } = await append("deep", ["1", "2", nested(100), nested(101), "5"].join("\n"));
  expect({ code, keys: out.map((line) => line.split(" ")[1]) }).toEqual({
    code: 1,
    keys: ["deep-1", "deep-2", "deep-3"],
  });
  expect(err).toMatch(ONE_LINE);
  expect(err).toMatch(/line 4 cannot be stored .* --prefix deep;/);
  expect(await records("deep", 5)).toEqual(["1", "2", nested(100), "", ""]);
});

test("a file that is mended after a typo has each line in the ledger once", async () => {
  const file = join(dir, "typo.ndjson");
  const before = node.state().lastSeqno;
  await writeFile(file, '{"a":1}\n{"a":2}\n{a:3}\n');
  const err = expect.stringMatching(/line 3 is not JSON.* Nothing was written/);
  expect(await command(["append", file])).toEqual({ code: 1, out: [], err });
  expect(node.state().lastSeqno).toBe(before);
  await writeFile(file, '{"a":1}\n{"a":2}\n{"a":3}\n');
  expect(await command(["append", file])).toMatchObject({ code: 0, out: { length: 3 } });
});

test("a table is checked whole, gets its keys from a column, and is written once", async () => {
  const file = join(dir, "people.csv");
  const args = ["append", file, "--key-column", "mail", "--number-columns", "id"];
  const before = node.state().lastSeqno;
  const rows = "mail;id\r\nada@example.org;1234567890123456789\r\n";
  await writeFile(file, `${rows}ada@example.org;2\r\n`);
  expect(await command(args)).toMatchObject({ code: 1, err: expect.stringMatching(/line 3 repeats.* Nothing was/) });
  await writeFile(file, `${rows}Zoë;2\r\n`);
  const { out } = await command([...args, "--dry-run"]);
  expect(out[1]).toBe('{"key":"Zoë","value":{"mail":"Zoë","id":2}}');
  expect(node.state().lastSeqno).toBe(before);
  const first = await command(args);
  expect(first).toMatchObject({ code: 0, out: { length: 2 } });
  expect(await command(args)).toEqual(first);
  expect((await command(["get", "ada@example.org"])).out.join("")).toContain("1234567890123456789");
});

test.each([
  ["bytes", (more: number) => JSON.stringify("a".repeat(1024 * 1024 - 2 + more))],
  ["values", (more: number) => JSON.stringify(Array(131_069 + more).fill(0))],
])("nothing is sent after a line with more %s than a node takes", async (prefix, line) => {
  const { code, err } = await append(prefix, ["1", line(0), line(1), "4", "5"].join("\n"));
  expect({ code, err }).toEqual({ code: 1, err: expect.stringMatching(/line 3 .* before it: 2\./) });
  expect((await records(prefix, 5)).map((text) => text !== "")).toEqual([true, true, false, false, false]);
});

test("many lines share a transaction, and a second run prints the same", async () => {
  const lines = Array.from({ length: 2_500 }, (_, index) => `{"n":${index}}\n`).join("");
  const first = await append("many", lines);
  expect(first).toMatchObject({ code: 0, err: "" });
  expect(first.out.map((line) => line.split(" ")[1])).toEqual(first.out.map((_, index) => `many-${index + 1}`));
  expect(new Set(first.out.map((line) => line.split(" ")[0])).size).toBe(4);
  expect(await append("many", lines)).toEqual(first);
});

test("one of two simultaneous runs with other data is refused", async () => {
  const lines = (value: string): string => `${value}\n`.repeat(20);
  const both = await Promise.all([append("race", lines('"a"')), append("race", lines('"b"'))]);
  expect(both.map(({ code }) => code).sort()).toEqual([0, 1]);
  const winner = both[0].code === 0 ? '"a"' : '"b"';
  expect(new Set(await records("race", 20))).toEqual(new Set([winner]));
});

test("the message of an undecided write names its transaction", async () => {
  const times = { notBefore: new Date(Date.now() - 60_000), notAfter: new Date(Date.now() + 600_000) };
  const service = createServiceIdentity(suite, { name: "service", ...times });
  const { publicKey, privateKey } = suite.generateKeyPair("P-384");
  const certificate = endorse(suite, service, { name: "node", hosts: ["127.0.0.1"], publicKey, ...times });
  const tls = {
    key: pemEncode("PRIVATE KEY", suite.exportPrivateKey(privateKey)),
    cert: pemEncode("CERTIFICATE", certificate),
  };
  const error = { code: "undecided", message: "Ask for its status.", retryable: false, txId: "4.27" };
  const server = createServer(tls, ({ method }, response) => {
    response.writeHead(method === "PUT" ? 504 : 200);
    response.end(JSON.stringify(method === "PUT" ? { error } : { txId: "4.27", status: "pending" }));
  });
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  const address = server.address();
  const url = `https://127.0.0.1:${typeof address === "object" ? address?.port : ""}`;
  const path = join(dir, "other-service.pem");
  await writeFile(path, pemEncode("CERTIFICATE", service.certificate));
  const io = new FakeIo(chunksOf("1\n"));
  const args = ["append", "--prefix", "p", "--timeout", "5000", "--url", url, "--service-cert", path];
  expect(await run(args, io)).toBe(1);
  server.close();
  expect(io.err).toEqual([
    "sealane: line 1 of stdin is undecided: 4.27 may still commit. To continue, run the command again with --prefix p; no line is written twice.",
  ]);
});
