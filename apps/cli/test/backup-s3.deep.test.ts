/** Backups to a real S3 server. The tests need `weed`, the program of SeaweedFS. */

import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { createServer } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CreateBucketCommand, GetObjectRetentionCommand, PutObjectLockConfigurationCommand } from "@aws-sdk/client-s3";
import { startNode } from "@sealane/node";
import { freePorts } from "@sealane/node/testing";
import { openStore } from "@sealane/operate/store";
import { need } from "@sealane/test-support/programs";
import {
  breakDownloads,
  forward,
  makeCertificate,
  serve,
  startProxy,
  startWeed,
  type Weed,
} from "@sealane/test-support/s3";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { run } from "../src/cli.js";
import { sealane } from "./command.js";
import { command, FakeIo, ONE_LINE } from "./fake-io.js";
import { HOST } from "./listen.js";

need("openssl");

const LONG = new Uint8Array(9 * 1024 * 1024).map((_, index) => index % 251); // two parts
const read = async (offset: number, length: number): Promise<Uint8Array> => LONG.subarray(offset, offset + length);
const upload = async (place: string, name: string, size: number) =>
  (await openStore(place)).write(name, { name, size, read });

describe("with SeaweedFS", () => {
  let weed: Weed;
  let dir = "";
  let data = "";

  const backUp = (place: string) => command(["backup", place, "--data-dir", data]);
  const verify = (place: string) => command(["ledger", "verify", place, "--service-cert", join(data, "service.pem")]);

  async function write(prefix: string, dataDir = data): Promise<void> {
    const own = { host: HOST, port: 0 };
    const start = { type: prefix === "first" ? "new" : "resume" } as const;
    const node = await startNode({ dataDir, service: start, public: true, node: own, api: own });
    await node.ready;
    const service = ["--url", node.apiUrl, "--service-cert", join(dataDir, "service.pem")];
    expect(await command(["append", "--prefix", prefix, ...service], "1\n2\n3\n")).toMatchObject({ code: 0 });
    await node.stop();
  }

  beforeAll(async () => {
    dir = await mkdtemp(join(tmpdir(), "sealane-s3-"));
    data = join(dir, "node0");
    weed = await startWeed(freePorts);
    await write("first");
  }, 400_000);
  beforeEach(() => weed.useSettings());
  afterEach(() => void vi.unstubAllEnvs());
  afterAll(async () => {
    await weed?.stop();
    await rm(dir, { recursive: true, force: true });
  });

  test("backs up with only an endpoint and keys, and reads the backup there", async () => {
    expect(await backUp("s3://backups/services/first")).toMatchObject({ code: 0, err: "" });
    expect(await verify("s3://backups/services/first")).toEqual(await command(["ledger", "verify", data]));
  });

  test("proves a value from a bucket, without a service", async () => {
    const place = "s3://backups/proofs";
    const secrets = join(dir, "proof-secrets.json");
    await backUp(place);
    const key = ["--encryption-key", join(data, "member0.encryption.private.pem")];
    await command(["ledger", "recover-secrets", place, ...key, "--out", secrets]);
    const from = ["--ledger", place, "--secrets", secrets, "--service-cert", join(data, "service.pem")];
    const { code, out } = await command(["proof", "get", "first-3", ...from, "--out", join(dir, "proof.json")]);
    // No service has signed that the value is still current.
    expect([code, out[2]]).toEqual([1, "Value: 3"]);
  });

  test("backs up again and again to a bucket with Object Lock", async () => {
    const Bucket = "locked";
    await weed.admin.send(new CreateBucketCommand({ Bucket, ObjectLockEnabledForBucket: true }));
    const Rule = { DefaultRetention: { Mode: "COMPLIANCE", Days: 1 } } as const;
    const ObjectLockConfiguration = { ObjectLockEnabled: "Enabled", Rule } as const;
    await weed.admin.send(new PutObjectLockConfigurationCommand({ Bucket, ObjectLockConfiguration }));
    // Amazon demands a checksum for such a bucket. SeaweedFS only verifies one that it gets.
    const sums = new Set<string>();
    const { host } = await serve((from, to) => {
      const sum = Object.keys(from.headers).filter((name) => /^(content-md5$|x-amz-checksum-crc)/.test(name));
      if (from.method === "PUT") sums.add(String(sum));
      if (from.method === "PUT" && sum.length === 0) to.writeHead(400).end();
      else forward(weed.endpoint, from, to);
    });
    vi.stubEnv("AWS_ENDPOINT_URL", `http://${host}`);
    for (const prefix of ["second", "third"]) {
      await write(prefix);
      expect(await backUp("s3://locked/b")).toMatchObject({ code: 0, err: "" });
    }
    expect(await verify("s3://locked/b")).toEqual(await command(["ledger", "verify", data]));
    await upload("s3://locked", "long", LONG.length);
    const { Retention } = await weed.admin.send(new GetObjectRetentionCommand({ Bucket, Key: "b/checkpoint_0.json" }));
    expect(Retention?.Mode).toBe("COMPLIANCE");
    expect([...sums]).toEqual(["content-md5"]);

    vi.stubEnv("AWS_REQUEST_CHECKSUM_CALCULATION", "WHEN_SUPPORTED");
    await upload("s3://locked", "short", 5);
    expect([...sums]).toEqual(["content-md5", "x-amz-checksum-crc32"]);
  });

  test("goes through HTTP_PROXY, unless NO_PROXY names the store", async () => {
    const { host, seen } = await startProxy(weed.endpoint);
    vi.stubEnv("HTTP_PROXY", `http://ada:p%40ss@${host}`);
    expect(await backUp("s3://backups/proxy")).toMatchObject({ code: 0, err: "" });
    await upload("s3://backups/proxy-long", "long", LONG.length);
    expect(new Set(seen.splice(0))).toEqual(new Set(["GET", "PUT", "POST"]));

    vi.stubEnv("HTTP_PROXY", `http://ada:wrong@${host}`);
    const { err } = await backUp("s3://backups/proxy");
    expect(err).toContain(`through the proxy ${host} cannot be used: the proxy wants a login`);
    expect(err).not.toContain("wrong");
    vi.stubEnv("HTTP_PROXY", `socks5://${host}`);
    expect((await backUp("s3://backups/proxy")).err).toContain("must be http://HOST:PORT");
    vi.stubEnv("NO_PROXY", "example.test,127.0.0.1");
    expect(await backUp("s3://backups/proxy")).toMatchObject({ code: 0, err: "" });
    expect(seen).toEqual([]);
  });

  test("reaches a store with TLS through HTTPS_PROXY, which has no scheme", async () => {
    const { path, ...tls } = await makeCertificate(dir);
    const store = await serve((from, to) => forward(weed.endpoint, from, to), createServer(tls));
    const { host, seen } = await startProxy(weed.endpoint);
    const env = {
      ...weed.settings,
      AWS_ENDPOINT_URL: `https://${store.host}`,
      HTTPS_PROXY: `ada:p%40ss@${host}`,
      NODE_EXTRA_CA_CERTS: path,
    };
    const done = await sealane(["backup", "s3://backups/tls", "--data-dir", data], { env });
    expect(done).toMatchObject({ code: 0, stderr: "" });
    expect(new Set(seen)).toEqual(new Set(["CONNECT"]));
  });

  test("a restore survives when every second download is cut", async () => {
    const place = "s3://backups/restore";
    const secrets = join(dir, "secrets.json");
    const restored = join(dir, "restored");
    await backUp(place);
    let count = 0;
    await breakDownloads(weed, "cut", (body) => (count++ % 2 === 0 ? body.subarray(0, body.length / 2) : body));
    const key = ["--encryption-key", join(data, "member0.encryption.private.pem")];
    expect(await command(["ledger", "recover-secrets", place, ...key, "--out", secrets])).toMatchObject({ code: 0 });
    const io = new FakeIo();
    const from = [place, "--secrets", secrets, "--service-cert", join(data, "service.pem")];
    const ended = run(
      ["restore", ...from, "--data-dir", restored, "--node=127.0.0.1:0", "--api=127.0.0.1:0", "--json"],
      io,
    );
    onTestFinished(async () => {
      io.signal("SIGTERM");
      await ended;
    });
    await expect.poll(() => io.out.length).toBe(1);
    const service = ["--url", JSON.parse(io.out[0] ?? "").apiUrl, "--service-cert", join(restored, "service.pem")];
    expect(await command(["get", "first-3", ...service])).toMatchObject({ out: ["3"] });
  });

  test("a restore that the store refuses at any point names the store", async () => {
    const place = "s3://backups/refused";
    await backUp(place);
    const secrets = join(dir, "refused.json");
    const key = ["--encryption-key", join(data, "member0.encryption.private.pem")];
    await command(["ledger", "recover-secrets", place, ...key, "--out", secrets]);
    let left = 0;
    const { host } = await serve((from, to) =>
      left-- > 0 ? forward(weed.endpoint, from, to) : to.writeHead(403).end(),
    );
    vi.stubEnv("AWS_ENDPOINT_URL", `http://${host}`);
    const from = [place, "--secrets", secrets, "--service-cert", join(data, "service.pem")];
    for (let answered = 0; ; answered++) {
      left = answered;
      const io = new FakeIo();
      const listen = ["--node=127.0.0.1:0", "--api=127.0.0.1:0", "--json"];
      io.printLine = async () => void io.signal("SIGTERM") ?? true; // The node runs.
      if ((await run(["restore", ...from, "--data-dir", join(dir, "refused"), ...listen], io)) === 0) break;
      expect(io.err.at(-1)).toMatch(new RegExp(`^sealane: the object store at ${host} cannot be used: .*403`));
    }
  });

  test("publishes checkpoints from a backup to a bucket, and proves a receipt from there", async () => {
    const cert = ["--service-cert", join(data, "service.pem")];
    expect(await backUp("s3://backups/for-log")).toMatchObject({ code: 0 });
    const flags = [
      "--ledger",
      "s3://backups/for-log",
      "--state-dir",
      join(dir, "publisher"),
      "--origin",
      "log",
      ...cert,
    ];
    for (const _ of [1, 2])
      expect(await command(["checkpoint", "publish", "s3://backups/log", ...flags])).toMatchObject({
        code: 0,
        err: "",
      });
    const node = await startNode({ dataDir: data, service: { type: "resume" } });
    onTestFinished(() => node.stop());
    await node.ready;
    const receipt = await command(["receipt", "get", node.apiUrl, "2.1", ...cert]);
    await writeFile(join(dir, "receipt.json"), receipt.out.join("\n"));
    const proof = await command(["checkpoint", "prove", "s3://backups/log", join(dir, "receipt.json"), ...cert]);
    expect(proof).toMatchObject({ code: 0, out: expect.arrayContaining(["index 1"]) });

    const inside = await command(["checkpoint", "publish", "s3://backups/", ...flags]);
    expect(inside).toMatchObject({ code: 1, err: expect.stringMatching(/--ledger: .* is meant to be public/) });
  });

  test("says what is wrong with the store", async () => {
    const failure = async (place: string) => {
      const { code, err } = await backUp(place);
      expect({ code, err }).toEqual({ code: 1, err: expect.stringMatching(ONE_LINE) });
      return err;
    };
    expect(await failure("s3://elsewhere")).toContain("NoSuchBucket");
    vi.stubEnv("AWS_SECRET_ACCESS_KEY", "another");
    expect(await failure("s3://backups")).toContain("SignatureDoesNotMatch");
    const { server, host } = await serve(() => {});
    server.close();
    vi.stubEnv("AWS_ENDPOINT_URL", `http://${host}`);
    expect(await failure("s3://backups")).toContain(`the object store at ${host} cannot be used: connection refused`);
  });
});
