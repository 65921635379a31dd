/** A store behind a proxy, with TLS to one of them. */
import { execFile } from "node:child_process";
import { mkdtemp, rm } from "node:fs/promises";
import { createServer } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { makeCertificate, serve, startProxy } from "@sealane/test-support/s3";
import { afterAll, expect, test } from "vitest";

const run = promisify(execFile);
const dir = await mkdtemp(join(tmpdir(), "sealane-s3-proxy-"));
afterAll(() => rm(dir, { recursive: true, force: true }));

const { path: CERTIFICATE, ...TLS } = await makeCertificate(dir);

/** As on a busy machine, the program gets no processor just after it has begun a handshake. */
const READER = `
  import { ClientRequest } from "node:http";
  import { s3Store } from ${JSON.stringify(new URL("../dist/store/s3-store.js", import.meta.url))};
  const { onSocket } = ClientRequest.prototype;
  ClientRequest.prototype.onSocket = function (...given) {
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 200);
    onSocket.apply(this, given);
  };
  const store = s3Store("s3://backups");
  for (const name of ["first", "second"]) console.log(Buffer.from(await store.read(name, 100)).toString());`;

const answer = (from, to) => to.end(/backups\/(\w+)/.exec(from.url)[1]);

async function read(settings, trusted = CERTIFICATE) {
  const env = {
    AWS_EC2_METADATA_DISABLED: "true",
    AWS_REGION: "here",
    AWS_ACCESS_KEY_ID: "backup",
    AWS_SECRET_ACCESS_KEY: "the secret of the test",
    HOME: dir,
    NODE_EXTRA_CA_CERTS: trusted,
    ...settings,
  };
  return (await run(process.execPath, ["--input-type=module", "-e", READER], { env })).stdout;
}

test("the store answers the handshake before the request has its socket", async () => {
  const store = await serve(answer, createServer(TLS));
  const proxy = await startProxy(`https://${store.host}`);
  const settings = { AWS_ENDPOINT_URL: `https://${store.host}`, HTTPS_PROXY: `http://ada:p%40ss@${proxy.host}` };
  expect(await read(settings)).toBe("first\nsecond\n");
  expect(proxy.seen).toContain("CONNECT");
  await expect(read(settings, "")).rejects.toThrow("cannot be used: self-signed certificate");
});

test("the proxy answers the handshake before the request has its socket", async () => {
  const store = await serve((_, to) => to.end("past the proxy"));
  const proxy = await serve(answer, createServer(TLS));
  const settings = { AWS_ENDPOINT_URL: `http://${store.host}`, HTTP_PROXY: `https://${proxy.host}` };
  expect(await read(settings)).toBe("first\nsecond\n");
});
