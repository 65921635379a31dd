/** Keys and numbers on their way through the commands, against a real node. */
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type RunningNode, startNode } from "@sealane/node";
import { afterAll, beforeAll, expect, test } from "vitest";
import { run } from "../src/cli.js";
import { chunksOf, FakeIo } from "./fake-io.js";

const NUMBERS = "[1234567890123456789,1700000000000000000,99999999999999.99,0.10000000000000001,-0]";

let dir = "";
let node: RunningNode;
beforeAll(async () => {
  dir = await mkdtemp(join(tmpdir(), "sealane-values-"));
  const anyPort = { host: "127.0.0.1", port: 0 };
  node = await startNode({ dataDir: dir, service: { type: "new" }, public: true, node: anyPort, api: anyPort });
});
afterAll(async () => {
  await node.stop();
  await rm(dir, { recursive: true });
});

async function output(args: readonly string[], input = ""): Promise<string> {
  const io = new FakeIo(chunksOf(input));
  const service = args[0] === "ledger" ? [] : ["--url", node.apiUrl, "--service-cert", join(dir, "service.pem")];
  expect(await run([...args, ...service], io), io.err.join()).toBe(0);
  return io.out.join("\n");
}

test("the commands print numbers as they came", async () => {
  await output(["put", "orders/2024/Zoë", NUMBERS]);
  await output(["append", "--prefix", "ada@example.org"], `${NUMBERS}\n`.repeat(3));
  for (const key of ["orders/2024/Zoë", "ada@example.org-1", "ada@example.org-3"]) {
    expect(await output(["get", key])).toBe(NUMBERS);
    expect(await output(["get", key, "--json"])).toContain(`{"key":"${key}","value":${NUMBERS},`);
    expect(await output(["history", key])).toContain(`  ${NUMBERS}`);
    expect(await output(["history", key, "--json"])).toContain(`"value":${NUMBERS}`);
  }
  const secrets = join(dir, "secrets.json");
  const key = join(dir, "member0.encryption.private.pem");
  await output(["ledger", "recover-secrets", join(dir, "ledger"), "--encryption-key", key, "--out", secrets]);
  expect(await output(["ledger", "show", join(dir, "ledger"), "--secrets", secrets])).toContain(`Zoë = ${NUMBERS}`);
});

test("`get` and `history` print characters that steer a terminal as escapes", async () => {
  const value = '{"\\u202e":"\\u001b\\u007f\\u009b"}';
  await output(["put", "k", value]);
  for (const args of [["get"], ["get", "--json"], ["history"], ["history", "--json"]]) {
    expect(await output([...args, "k"])).toContain(value);
  }
});
