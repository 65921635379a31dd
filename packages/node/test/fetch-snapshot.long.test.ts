/** A joiner that fetches a snapshot from nodes that are honest, broken or hostile. */
import { mkdtemp, readdir, readFile, rm } from "node:fs/promises";
import type { IncomingMessage, ServerResponse } from "node:http";
import { createServer } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pemDecode, pemEncode } from "@sealane/crypto";
import { nativeSuite as suite, nativeKeyWrapping as wrapping } from "@sealane/crypto/native";
import { LedgerError } from "@sealane/ledger";
import { nodeDisk } from "@sealane/ledger/files";
import type { SnapshotName } from "@sealane/ledger/snapshot";
import { seqno } from "@sealane/wire";
import { Agent, request } from "undici";
import { beforeAll, describe, expect, it, onTestFinished } from "vitest";
import { endorseNode, type ServiceKeys, serviceKeys } from "../src/core/state/identity.js";
import { SnapshotStore } from "../src/host/directory/snapshot-store.js";
import { type FetchLimits, fetchSnapshot } from "../src/host/joining/fetch-snapshot.js";
import { NodeClient } from "../src/host/joining/node-client.js";
import { joinerIdentity, newNodeKeys } from "../src/host/shared/keyring.js";
import { startNode } from "../src/index.js";
import { call, found } from "./support.js";

interface Given {
  readonly name: string;
  readonly file: Uint8Array;
  readonly service: ServiceKeys;
  readonly serviceCertificate: string;
}

let given: Given;
let other: Given;
/** All servers and clients of this file use this key. */
const keys = newNodeKeys(suite, wrapping, "P-384");
const identity = joinerIdentity(suite, keys, "127.0.0.1");

/** Founds a service and takes a snapshot of it. @returns the snapshot and the service's keys. */
async function makeSnapshot(dataDir: string): Promise<Given> {
  const node = await startNode({ dataDir, service: { type: "new" }, public: true, snapshotEvery: 5 });
  const names = async () => (await readdir(join(dataDir, "snapshots"))).filter((name) => name.endsWith("committed"));
  for (let value = 0; (await names()).length === 0; value++) await call(node, "PUT", "/records/k", { value });
  await node.stop();
  const [name = ""] = await names();
  const { serviceKey } = JSON.parse(await readFile(join(dataDir, "node.private.json"), "utf8"));
  const serviceCertificate = await readFile(join(dataDir, "service.pem"), "utf8");
  const key = suite.importPrivateKey(pemDecode("PRIVATE KEY", serviceKey));
  const service = serviceKeys(suite, key, pemDecode("CERTIFICATE", serviceCertificate));
  return { name, file: new Uint8Array(await readFile(join(dataDir, "snapshots", name))), service, serviceCertificate };
}

beforeAll(async () => {
  const parent = await mkdtemp(join(tmpdir(), "sealane-given-"));
  given = await makeSnapshot(join(parent, "given"));
  other = await makeSnapshot(join(parent, "other"));
  await rm(parent, { recursive: true });
});

type Handler = (incoming: IncomingMessage, response: ServerResponse) => void;

/** Starts a server with a certificate that the service has endorsed. @returns its URL. */
async function serving(handler: Handler, { service }: Given = given): Promise<string> {
  const { keyPair, id } = keys;
  const cert = endorseNode(suite, service, { id, publicKey: keyPair.publicKey, hosts: ["127.0.0.1"] });
  const key = pemEncode("PRIVATE KEY", suite.exportPrivateKey(keyPair.privateKey));
  const server = createServer({ cert: pemEncode("CERTIFICATE", cert), key, minVersion: "TLSv1.3" }, handler);
  await new Promise<void>((resolve) => server.listen(0, "127.0.0.1", resolve));
  onTestFinished(() => {
    server.closeAllConnections();
    server.close();
  });
  const address = server.address();
  return `https://127.0.0.1:${typeof address === "object" ? address?.port : ""}`;
}

/** Announces a snapshot and sends the ranges that the client asks for. */
function honest(file: Uint8Array, name = given.name): Handler {
  return ({ method, headers }, response) => {
    if (method === "HEAD") {
      response.writeHead(308, { location: `/node/snapshot/${name}` }).end();
      return;
    }
    const [, from = 0, to = 0] = (/^bytes=(\d+)-(\d+)$/.exec(headers.range ?? "") ?? []).map(Number);
    const part = file.subarray(from, to + 1);
    response.writeHead(206, {
      "content-range": `bytes ${from}-${from + part.length - 1}/${file.length}`,
      "content-length": part.length,
    });
    response.end(part);
  };
}

/** For fetches that must end before the first byte of a file. */
const nowhere = { receive: () => Promise.reject(new Error("a snapshot was fetched")) };

/**
 * Fetches a snapshot into an empty directory, and checks that no file is left there.
 * @returns the name and the contents of the snapshot.
 */
async function fetchFrom(urls: readonly string[], limits: Partial<FetchLimits> = {}, since = 0) {
  const dir = await mkdtemp(join(tmpdir(), "sealane-fetched-"));
  const snapshots = await SnapshotStore.open(dir, nodeDisk);
  try {
    const fetched = await fetchInto(snapshots, urls, limits, since);
    const file = await fetched?.file.read(0, fetched.file.size);
    await fetched?.file.discard();
    return fetched && { name: fetched.name, file };
  } finally {
    expect(await readdir(dir)).toEqual([]);
    await rm(dir, { recursive: true });
  }
}

function fetchInto(
  snapshots: Pick<SnapshotStore, "receive">,
  urls: readonly string[],
  limits: Partial<FetchLimits>,
  since: number,
): ReturnType<typeof fetchSnapshot> {
  const { serviceCertificate } = given;
  const quick = { rangeBytes: 1_000, rangeTimeoutMs: 60_000, triesMax: 1, retryMsMax: 1, ...limits };
  const { signal } = new AbortController();
  const asking = { urls, since: seqno(since), signal, limits: quick, snapshots };
  return fetchSnapshot({ suite, serviceCertificate, identity, ...asking });
}

const code = (fetching: Promise<unknown>) =>
  fetching.then(
    () => "none",
    (error: unknown) => (error as { code?: unknown }).code,
  );

describe("a joiner fetches a snapshot", () => {
  it("in ranges, from a node that has one that is new enough", async () => {
    const url = await serving(honest(given.file));
    const fetched = await fetchFrom([url]);
    expect(fetched?.name.name).toBe(given.name);
    expect(fetched?.file).toEqual(given.file);
    const none = await serving((_, response) => response.writeHead(404).end());
    expect(await fetchFrom([none])).toBeUndefined();
    expect((await fetchFrom([none, url]))?.file).toEqual(given.file);
  });

  it("and continues at another node when one breaks off", async () => {
    const asked: string[] = [];
    const whole = honest(given.file);
    const breaks = await serving((incoming, response) => {
      if (incoming.method === "GET") asked.push(`first ${incoming.headers.range}`);
      if (asked.length <= 3) whole(incoming, response);
      else response.destroy();
    });
    const goesOn = await serving((incoming, response) => {
      if (incoming.method === "GET") asked.push(`second ${incoming.headers.range}`);
      whole(incoming, response);
    });
    expect((await fetchFrom([breaks, goesOn]))?.file).toEqual(given.file);
    expect(asked.slice(3, 5)).toEqual(["first bytes=3000-3999", "second bytes=3000-3999"]);
  });

  it("from a node that is busy or restarting at first", async () => {
    const whole = honest(given.file);
    let refusals = 0;
    const url = await serving((incoming, response) => {
      if (incoming.method === "HEAD" || refusals >= 8) whole(incoming, response);
      else if (refusals++ % 2 === 0) response.writeHead(503).end();
      else response.destroy();
    });
    expect((await fetchFrom([url], { triesMax: 3 }))?.file).toEqual(given.file);
    expect(refusals).toBe(8);
  });

  it("from an honest node after a node that sends a damaged one", async () => {
    const bad = await serving(honest(given.file.map((byte, index) => (index === 300 ? byte ^ 1 : byte))));
    expect((await fetchFrom([bad, await serving(honest(given.file))]))?.file).toEqual(given.file);
  });

  it("from an honest node after a node that fills the disk", async () => {
    const endless = await serving(honest(new Uint8Array(100 * given.file.length)));
    const dir = await mkdtemp(join(tmpdir(), "sealane-fetched-"));
    onTestFinished(() => rm(dir, { recursive: true }));
    const snapshots = await SnapshotStore.open(dir, nodeDisk);
    /** A disk with room for one snapshot. */
    const receive = async (name: SnapshotName): ReturnType<SnapshotStore["receive"]> => {
      const file = await snapshots.receive(name);
      const append = file.append.bind(file);
      file.append = async (bytes) => {
        if (file.size + bytes.length > given.file.length) throw new LedgerError("storage-failed", "no space is left");
        await append(bytes);
      };
      return file;
    };
    const good = await serving(honest(given.file));
    const fetched = await fetchInto({ receive }, [endless, good], {}, 0);
    expect(await fetched?.file.read(0, fetched.file.size)).toEqual(given.file);
    await fetched?.file.discard();
    expect(await code(fetchInto({ receive }, [endless], {}, 0))).toBe("storage-failed");
    expect(await readdir(dir)).toEqual([]);
  });

  it("and starts again at an honest node when another node sent a wrong beginning", async () => {
    const wrong = given.file.map((byte) => byte ^ 1);
    for (const file of [wrong, wrong.subarray(1), new Uint8Array(given.file.length + 1_000)]) {
      const poisons = await serving((incoming, response) => {
        const isLast = Number(/-(\d+)$/.exec(incoming.headers.range ?? "")?.[1]) >= file.length - 1;
        if (isLast) response.destroy();
        else honest(file)(incoming, response);
      });
      expect((await fetchFrom([poisons, await serving(honest(given.file))]))?.file).toEqual(given.file);
    }
  });
});

describe("a joiner refuses", () => {
  /** Offers damaged files one after another, and expects that the joiner keeps none. */
  async function refusesAll(files: readonly Uint8Array[]): Promise<void> {
    let file = given.file;
    const url = await serving((incoming, response) => honest(file)(incoming, response));
    for (const wrong of files) {
      file = wrong;
      const outcome = await code(fetchFrom([url], { rangeBytes: 100_000 }));
      expect(["bad-snapshot", "snapshot-unavailable"], `${wrong.length} bytes`).toContain(outcome);
    }
  }

  it("a file that was cut or changed", async () => {
    const { file } = given;
    const places = [0, 1, 8, 100, 1_000, file.length - 400, file.length - 1];
    await refusesAll(places.map((index) => file.subarray(0, index)));
    await refusesAll(places.map((place) => file.map((byte, index) => (index === place ? byte ^ 1 : byte))));
  });

  it("one of another service, one under another name, and one that is too old", async () => {
    expect(await code(fetchFrom([await serving(honest(other.file, other.name))]))).toBe("bad-snapshot");
    const [, at, evidence] = given.name.split(/[_.]/).map(Number);
    const later = `snapshot_${(at ?? 0) + 1}_${(evidence ?? 0) + 1}.committed`;
    expect(await code(fetchFrom([await serving(honest(given.file, later))]))).toBe("bad-snapshot");
    // This server always announces the same snapshot, which is too old here.
    const silent = await serving(honest(given.file));
    const limits = { retryMsMax: 1 };
    const stop = new AbortController();
    setImmediate(() => stop.abort());
    const { serviceCertificate } = given;
    const options = {
      suite,
      urls: [silent],
      serviceCertificate,
      identity,
      signal: stop.signal,
      limits,
      snapshots: nowhere,
    };
    expect(await code(fetchSnapshot({ ...options, since: seqno((at ?? 0) + 1) }))).toBe("aborted");
  });

  it("invalid names", async () => {
    for (const name of ["", "..", "snapshot_5_4.committed", "snapshot_5_6", "snapshot_5_6.committed%00"]) {
      const stop = new AbortController();
      let asked = 0;
      const url = await serving((incoming, response) => {
        asked += 1;
        if (asked === 3) stop.abort();
        honest(given.file, name)(incoming, response);
      });
      const { serviceCertificate } = given;
      const options = {
        suite,
        urls: [url],
        serviceCertificate,
        identity,
        signal: stop.signal,
        limits: { retryMsMax: 1 },
        snapshots: nowhere,
      };
      expect(await code(fetchSnapshot({ ...options, since: seqno(0) }))).toBe("aborted");
    }
  });

  it("one that is too large, before it arrives", async () => {
    const outcome = fetchFrom([await serving(honest(given.file))], { fileBytesMax: given.file.length - 1 });
    expect(await code(outcome)).toBe("bad-snapshot");
  });

  it("a body without an end, one that comes too slowly, and ranges that are not those asked for", async () => {
    const range = { "content-range": `bytes 0-999/${given.file.length}` };
    const bodies: Handler[] = [
      (_, response) => {
        response.writeHead(206, range);
        // After the client is gone, Node.js still says "writable" and calls back at once with an
        // error.
        const more = (error?: Error | null): void => {
          if (!error && response.writable) response.write(new Uint8Array(65_536), more);
        };
        more();
      },
      (_, response) => {
        response.writeHead(206, { ...range, "content-length": 1_000 });
        response.write(given.file.subarray(0, 1)); // The rest never comes.
      },
      (_, response) =>
        void response.writeHead(206, { "content-range": "bytes 1-1000/5000" }).end(new Uint8Array(1_000)),
      (_, response) => void response.writeHead(206, { "content-range": "bytes 0-0/5000" }).end(new Uint8Array(1)),
      (_, response) => void response.writeHead(206, { "content-range": "bytes 0-999/999" }).end(new Uint8Array(1_000)),
      (_, response) => void response.writeHead(206).end(new Uint8Array(1_000)),
      (_, response) => void response.writeHead(200).end(given.file),
      (_, response) => void response.writeHead(302, { location: "https://127.0.0.1:1/" }).end(),
    ];
    for (const [index, body] of bodies.entries()) {
      const url = await serving((incoming, response) =>
        incoming.method === "HEAD" ? honest(given.file)(incoming, response) : body(incoming, response),
      );
      expect(await code(fetchFrom([url], { rangeTimeoutMs: 300 })), `body ${index}`).toBe("snapshot-unavailable");
    }
  });

  it("a server of another service", async () => {
    expect(await code(fetchFrom([await serving(honest(given.file), other)]))).toBe("wrong-service");
    // The operator named only the first server, so a wrong second one is no reason to stop.
    const behind = await serving(honest(given.file), other);
    expect((await fetchFrom([await serving(honest(given.file)), behind]))?.name.name).toBe(given.name);
  });
});

describe("a node gives its snapshot", () => {
  it("by redirect, whole, in ranges, and as large as it is", async () => {
    const first = await found({ snapshotEvery: 5 });
    const dispatcher = new Agent({ connect: { ca: first.node.serviceCertificate ?? "" } });
    onTestFinished(() => dispatcher.destroy());
    const ask = async (method: "GET" | "HEAD" | "PUT", path: string, range?: string) => {
      const headers = range === undefined ? {} : { range };
      const answer = await request(first.node.apiUrl + path, { method, headers, dispatcher });
      return { ...answer, bytes: new Uint8Array(await answer.body.arrayBuffer()) };
    };
    expect((await ask("GET", "/node/snapshot")).statusCode).toBe(404); // There is none yet.
    let location = "";
    for (let value = 0; location === ""; value++) {
      await call(first.node, "PUT", "/records/k", { value });
      const { headers } = await ask("HEAD", "/node/snapshot");
      location = String(headers.location ?? "");
    }
    const file = new Uint8Array(await readFile(join(first.dir, "snapshots", location.split("/").at(-1) ?? "")));
    const whole = await ask("GET", location);
    expect([whole.statusCode, whole.headers["accept-ranges"], whole.bytes]).toEqual([200, "bytes", file]);
    expect(await ask("HEAD", location)).toMatchObject({
      statusCode: 200,
      headers: { "content-length": String(file.length) },
    });
    for (const [range, from, to] of [
      ["bytes=0-99", 0, 100],
      ["bytes=100-", 100, file.length],
      [`bytes=${file.length - 1}-${file.length + 9}`, file.length - 1, file.length],
    ] as const) {
      const { statusCode, headers, bytes } = await ask("GET", location, range);
      expect([statusCode, headers["content-range"]]).toEqual([206, `bytes ${from}-${to - 1}/${file.length}`]);
      expect(bytes).toEqual(file.subarray(from, to));
    }
    expect((await ask("GET", location, `bytes=${file.length}-`)).statusCode).toBe(416);
    for (const range of ["bytes=9-3", "bytes=-5", "lines=1-2", "bytes=0-1,3-4"]) {
      // The node ignores ranges in a form that it does not know.
      expect((await ask("GET", location, range)).statusCode).toBe(200);
    }
    const [, seqno = 0] = location.split("_").map(Number);
    expect((await ask("GET", `/node/snapshot?since=${seqno}`)).statusCode).toBe(308);
    expect((await ask("GET", `/node/snapshot?since=${seqno + 1_000}`)).statusCode).toBe(404);
    expect((await ask("GET", "/node/snapshot?since=x")).statusCode).toBe(400);
    expect((await ask("PUT", "/node/snapshot")).statusCode).toBe(405);
    for (const name of ["snapshot_1_2.committed", "snapshot_1_2", "..%2fnode.private.json", "node.json", ""]) {
      expect((await ask("GET", `/node/snapshot/${name}`)).statusCode).toBe(404);
    }
  });
});

describe("a node that asks another one", () => {
  function ask(url, { signal = new AbortController().signal, standIns } = {}) {
    const client = new NodeClient({ serviceCertificate: given.serviceCertificate, signal, standIns }, 100);
    onTestFinished(() => client.destroy());
    return client.ask(new URL(url), signal, { ship: "Vega" });
  }
  const echo: Handler = (incoming, response) => incoming.pipe(response);
  const redirecting = (location) => serving((_, response) => response.writeHead(308, { location }).end());

  it("follows a redirect with its body, but only within the service and not for ever", async () => {
    const own = await serving(echo);
    expect(await ask(await redirecting(own))).toMatchObject({
      json: { ship: "Vega" },
      certificate: expect.any(Uint8Array),
    });
    await expect(ask(await redirecting(own.replace("https", "http")))).rejects.toThrow("does not use HTTPS");
    await expect(ask(await redirecting(await serving(echo, other)))).rejects.toThrow(/certificate/);
    await expect(ask(await redirecting("/again"))).rejects.toThrow("redirect");
  });

  it("checks the name that it has asked for, and not that of a stand-in", async () => {
    const port = Number(new URL(await serving(echo)).port);
    const standIns = { of: () => ({ host: "127.0.0.1", port }) };
    expect((await ask("https://127.0.0.1:1", { standIns })).status).toBe(200);
    await expect(ask("https://127.0.0.2:1", { standIns })).rejects.toMatchObject({
      code: "ERR_TLS_CERT_ALTNAME_INVALID",
    });
  });

  it("gives up on an answer that is too long, or that never comes", async () => {
    await expect(ask(await serving((_, response) => response.write("1".repeat(101))))).rejects.toThrow("too long");
    const ending = new AbortController();
    const silent = await serving(() => ending.abort(new Error("late")));
    await expect(ask(silent, { signal: ending.signal })).rejects.toThrow("late");
  });
});
