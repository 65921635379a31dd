/** A real S3 server, a proxy, and a way to the server that breaks. All listen on loopback. */

import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { createServer, type IncomingMessage, type RequestListener, request, type ServerResponse } from "node:http";
import { type AddressInfo, connect } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CreateBucketCommand, DeleteObjectCommand, PutObjectCommand, S3Client } from "@aws-sdk/client-s3";
import { onTestFinished, vi } from "vitest";
import { program } from "./programs.js";

const credentials = { accessKeyId: "backup", secretAccessKey: "the secret of the test" };

export interface Weed {
  readonly endpoint: string;
  /** These variables name no region, and let a client of AWS find nothing but this server. */
  readonly settings: Readonly<Record<string, string>>;
  /** Puts the settings into this process, in place of all others of AWS and of proxies. */
  useSettings(): void;
  readonly admin: S3Client;
  stop(): Promise<void>;
}

/**
 * Starts SeaweedFS with the empty bucket `backups`. That takes some seconds.
 * @param freePorts - That of `@sealane/node/testing`, on which this tool cannot depend.
 */
export async function startWeed(freePorts: (count: number) => Promise<number[]>): Promise<Weed> {
  const dir = await mkdtemp(join(tmpdir(), "sealane-weed-"));
  const keys = { accessKey: credentials.accessKeyId, secretKey: credentials.secretAccessKey };
  const identity = { name: "test", credentials: [keys], actions: ["Admin", "Read", "List", "Tagging", "Write"] };
  await writeFile(join(dir, "s3.json"), JSON.stringify({ identities: [identity] }));
  const names = ["s3", "master", "volume", "filer"].flatMap((part) => [`${part}.port`, `${part}.port.grpc`]);
  const ports = await freePorts(names.length);
  const flags = [
    ...["ip=127.0.0.1", "ip.bind=127.0.0.1", "s3.ip.bind=127.0.0.1", "master.telemetry=false"],
    ...["s3", "s3.config=s3.json", "s3.port.iceberg=0", "dir=.", "master.volumeSizeLimitMB=64", "volume.max=100"],
    ...["filer.localSocket=filer.sock", "s3.localSocket=s3.sock", "volume.minFreeSpace=0"],
    ...["master.raftHashicorp", "master.electionTimeout=1s"],
    ...names.map((name, index) => `${name}=${ports[index]}`),
  ];
  const options = { cwd: dir, env: { PATH: process.env.PATH, HOME: dir }, stdio: "ignore" } as const;
  const weed = spawn(program("weed"), ["server", ...flags.map((flag) => `-${flag}`)], options);
  const ended = once(weed, "exit");
  const endpoint = `http://127.0.0.1:${ports[0]}`;
  const settings = {
    AWS_EC2_METADATA_DISABLED: "true",
    AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED: "true",
    AWS_ENDPOINT_URL: endpoint,
    AWS_ACCESS_KEY_ID: credentials.accessKeyId,
    AWS_SECRET_ACCESS_KEY: credentials.secretAccessKey,
    AWS_CONFIG_FILE: join(dir, "absent"),
    AWS_SHARED_CREDENTIALS_FILE: join(dir, "absent"),
  };
  function useSettings(): void {
    for (const name of Object.keys(process.env)) if (/^aws_|_proxy$/i.test(name)) vi.stubEnv(name, undefined);
    for (const [name, value] of Object.entries(settings)) vi.stubEnv(name, value);
  }
  useSettings();
  const admin = new S3Client({ endpoint, region: "us-east-1", credentials, forcePathStyle: true });
  const running: Weed = {
    endpoint,
    settings,
    useSettings,
    admin,
    async stop() {
      weed.kill("SIGKILL");
      await ended;
      await rm(dir, { recursive: true, force: true });
      // It also makes sockets that no flag moves.
      for (const [index, name] of names.entries()) {
        await rm(`/tmp/seaweedfs-${name.replace(".port.", "-")}-${ports[index]}.sock`, { force: true });
      }
    },
  };
  try {
    const object = { Bucket: "backups", Key: "first" };
    const patiently = { timeout: 180_000, interval: 250 };
    await vi.waitFor(() => admin.send(new CreateBucketCommand({ Bucket: object.Bucket })), patiently);
    // A short object would be stored without the volume server, which starts last.
    await vi.waitFor(() => admin.send(new PutObjectCommand({ ...object, Body: new Uint8Array(2 ** 20) })), patiently);
    await admin.send(new DeleteObjectCommand(object));
  } catch (error) {
    await running.stop();
    throw error;
  } finally {
    vi.unstubAllEnvs();
  }
  return running;
}

/** Makes a self-signed certificate for loopback in `dir`. A client must trust the file `path`. */
export async function makeCertificate(dir: string): Promise<{ key: Buffer; cert: Buffer; path: string }> {
  const make = "req -x509 -newkey rsa:2048 -nodes -keyout key.pem -out cert.pem -subj /CN=store -addext";
  execFileSync(program("openssl"), [...make.split(" "), "subjectAltName=IP:127.0.0.1"], { cwd: dir, stdio: "pipe" });
  const path = join(dir, "cert.pem");
  return { key: await readFile(join(dir, "key.pem")), cert: await readFile(path), path };
}

/** Serves until the test ends. */
export async function serve(listener: RequestListener, server = createServer()) {
  await once(server.on("request", listener).listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const { port } = server.address() as AddressInfo;
  return { server, port, host: `127.0.0.1:${port}` };
}

/**
 * Passes a request on to the S3 server.
 * @param send - Sends the body of the answer.
 */
export function forward(
  endpoint: string,
  from: IncomingMessage,
  to: ServerResponse,
  send: (body: Buffer) => void = (body) => to.end(body),
): void {
  const { method, headers, url = "" } = from;
  const path = url.replace(/^http:\/\/[^/]+/, "");
  const passed = request(endpoint, { method, headers, path }, (answer) => {
    to.writeHead(answer.statusCode ?? 502, answer.headers).flushHeaders();
    answer.toArray().then(
      (pieces) => send(Buffer.concat(pieces)),
      () => to.destroy(),
    );
  });
  from.pipe(passed).on("error", () => to.destroy());
}

/** From now on, each download gets only the bytes that `part` returns, and then ends badly. */
export async function breakDownloads(
  weed: Weed,
  how: "cut" | "stall",
  part: (body: Buffer) => Buffer,
): Promise<string> {
  const { host } = await serve((from, to) => {
    forward(weed.endpoint, from, to, (body) => {
      const sent = from.headers.range === undefined ? body : part(body);
      if (sent.length === body.length) to.end(body);
      else to.write(sent, () => how === "cut" && to.socket?.end());
    });
  });
  vi.stubEnv("AWS_ENDPOINT_URL", `http://${host}`);
  return host;
}

/** A proxy that wants the login `ada:p@ss`. It reaches only this machine. */
export async function startProxy(endpoint: string) {
  const seen: string[] = [];
  const isKnown = ({ headers }: IncomingMessage) => headers["proxy-authorization"] === `Basic ${btoa("ada:p@ss")}`;
  const { server, host } = await serve((from, to) => {
    if (!isKnown(from)) return void to.writeHead(407).end();
    seen.push(`${from.method}`);
    forward(endpoint, from, to);
  });
  server.on("connect", (from, socket) => {
    if (!isKnown(from)) return void socket.end("HTTP/1.1 407 Login\r\ncontent-length: 0\r\n\r\n");
    seen.push("CONNECT");
    const onward = connect(Number(from.url?.split(":")[1]), "127.0.0.1", () => socket.write("HTTP/1.1 200 OK\r\n\r\n"));
    socket.on("error", () => onward.destroy()).pipe(onward);
    onward.on("error", () => socket.destroy()).pipe(socket);
  });
  return { host, seen };
}
