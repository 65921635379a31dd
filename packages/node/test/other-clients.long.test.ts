/**
 * Programs that share no code with Sealane use the HTTP API: Python's standard library and curl.
 * They ask a backup, so most requests are forwarded too.
 */

import { execFile } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { map, utf8Text } from "@sealane/kv";
import { need } from "@sealane/test-support/programs";
import { expect, onTestFinished, test } from "vitest";
import { z } from "zod";
import { apiKey, authenticated, defineApp, detailed, read, write } from "../src/index.js";
import { type ClusterOptions, startCluster } from "../src/testing.js";
import { selfSigned, temporaryDir } from "./support.js";

need("curl", "python3");

const run = promisify(execFile);
const carts = map("carts", { key: utf8Text, value: utf8Text });
const shop = defineApp({
  name: "shop",
  authenticate: [apiKey()],
  endpoints: {
    "GET /search": read({
      allow: authenticated,
      query: z.strictObject({ owner: z.string().optional(), tag: z.array(z.string()).optional() }),
      handler: (_state, { query }) => query,
    }),
    "GET /teams/:team/carts/:id": read({ allow: authenticated, handler: (_state, { params }) => params }),
    "DELETE /carts/:id": write({
      allow: authenticated,
      handler(tx, { params }) {
        tx.map(carts).put(params.id, "empty");
        return detailed({}, { status: 204 });
      },
    }),
  },
});
const SHOP = { app: shop, users: { ada: { apiKey: "key-of-ada", roles: [] } } };

/** @returns the file of the service certificate, and the URL of a backup. */
async function backupOf(options: ClusterOptions): Promise<[string, string]> {
  const cluster = await startCluster({
    public: options.app === undefined,
    ...options,
    nodes: 2,
    electionTimeoutMs: 30_000,
  });
  onTestFinished(() => cluster.stop());
  const file = join(await temporaryDir(), "service.pem");
  await writeFile(file, cluster.serviceCertificate);
  return [file, cluster.nodes.find((node) => node.state().role !== "primary")?.apiUrl ?? ""];
}

function curlFor(certificate: string) {
  return async (...args: string[]) => {
    const { stdout } = await run("curl", [
      "-qsS",
      "--noproxy",
      "*",
      "--cacert",
      certificate,
      "-w",
      "\n%{http_code}",
      ...args,
    ]);
    return { status: Number(stdout.slice(-3)), text: stdout.slice(0, -4) };
  };
}

test("Python's standard library uses records and an application", async () => {
  const script = fileURLToPath(new URL("other-clients/drive.py", import.meta.url));
  const { stdout } = await run("python3", ["-B", script, ...(await backupOf({})), ...(await backupOf(SHOP))]);
  expect(stdout.trim().split("\n")).toHaveLength(7);
});

test("curl writes, reads and proves records", async () => {
  const [certificate, url] = await backupOf({});
  const curl = curlFor(certificate);
  const written = await curl("-X", "PUT", "-d", '{"value":9007199254740993}', `${url}/records/Zoë`);
  const { txId } = JSON.parse(written.text);
  const record = `{"key":"Zoë","value":9007199254740993,"txId":"${txId}"}`;
  expect(await curl("--compressed", `${url}/records/Zoë`)).toEqual({ status: 200, text: record });
  expect((await curl("-G", "--data-urlencode", "prefix=Zoë", `${url}/records`)).text).toContain(record);
  expect(await curl("--request-target", "/records?prefix=Zoë", url)).toEqual({
    status: 400,
    text: expect.stringContaining("escapes"),
  });
  expect((await curl("--head", `${url}/records/Zoë`)).text).toMatch(`content-length: ${Buffer.byteLength(record)}`);

  const dir = await temporaryDir();
  await curl("--etag-save", join(dir, "etag"), `${url}/records/Zoë`);
  expect(await curl("--etag-compare", join(dir, "etag"), `${url}/records/Zoë`)).toEqual({ status: 304, text: "" });
  await writeFile(join(dir, "long"), `\uFEFF{"value":"${"x".repeat(900_000)}"}`);
  const chunked = ["-H", "transfer-encoding: chunked", "-H", "expect: 100-continue"];
  expect(await curl("-T", join(dir, "long"), ...chunked, `${url}/records/long`)).toMatchObject({ status: 200 });
  expect(JSON.parse((await curl(`${url}/tx/${txId}/receipt`)).text)).toHaveProperty("proof");
});

test("curl is never led to another endpoint, and sends one proof", async () => {
  const [certificate, url] = await backupOf(SHOP);
  const curl = curlFor(certificate);
  const dir = await temporaryDir();
  const { cert, key } = selfSigned(suite.generateKeyPair("P-256"));
  await writeFile(join(dir, "client.pem"), cert + key);
  // A backup redirects a client that shows a certificate.
  const redirected = ["-L", "--path-as-is", "--cert", join(dir, "client.pem"), "-H", "x-api-key: key-of-ada"];
  expect(await curl(...redirected, `${url}/teams/a/carts/b`)).toEqual({ status: 200, text: '{"team":"a","id":"b"}' });
  expect(await curl(...redirected, `${url}/teams/../carts/b`)).toEqual({
    status: 400,
    text: expect.stringContaining("cannot be redirected"),
  });
  const twice = await curl("-H", "authorization: Bearer a", "-H", "Authorization: Bearer b", `${url}/search`);
  expect(twice).toEqual({ status: 400, text: expect.stringContaining("more than once") });
});
