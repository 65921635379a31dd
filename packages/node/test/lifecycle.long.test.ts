import { X509Certificate } from "node:crypto";
import { readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { connect } from "node:tls";
import { fieldsOf } from "@sealane/wire";
import { standingOf } from "@sealane/wire/api";
import { describe, expect, it } from "vitest";
import { type NodeError, type RunningNode, startNode } from "../src/index.js";
import { withCopy } from "./kept-files.js";
import {
  call,
  copyOf,
  found,
  get,
  joining,
  joinPending,
  leaderOf,
  pair,
  put,
  refused,
  resume,
  resumeAll,
  sharedByTests,
  temporaryDir,
  trust,
  WatchedNode,
} from "./support.js";

/** The directory of a stopped node that leads a service of its own. */
const stoppedNode = sharedByTests(async () => {
  const { dir, node } = await found();
  await node.stop();
  return dir;
});
/** A node that runs during all tests. */
const runningNode = sharedByTests(found);

const undecided = { status: 504, body: { error: { code: "undecided", retryable: false, txId: expect.any(String) } } };

describe("a service of two nodes", () => {
  it("cannot decide a write while the backup is down, and commits it when the backup is back", async () => {
    const { primary, backup } = await pair({ commitTimeoutMs: 300 });
    await backup.node.stop();
    const answer = await call(primary.node, "PUT", "/records/a", { value: 1 });
    expect(answer).toMatchObject(undecided);
    await resume(backup.dir);
    const { txId } = fieldsOf(answer.body).error;
    const statusOf = async () => fieldsOf((await call(primary.node, "GET", `/tx/${txId}`)).body).status;
    await expect.poll(statusOf).toBe("committed");
  });

  it("refuses writes once the primary has given up, and takes them again when the backup is back", async () => {
    const { primary, backup } = await pair({ electionTimeoutMs: 1_000, commitTimeoutMs: 300 });
    await backup.node.stop();
    await primary.until(() => primary.node.state().role !== "primary");
    expect(await call(primary.node, "PUT", "/records/a", { value: 1 })).toMatchObject({
      status: 503,
      body: { error: { code: "no-quorum", retryable: true } },
    });
    const returned = await resume(backup.dir);
    expect(returned.node.nodeId).toBe(backup.node.nodeId);
    await put(await leaderOf([primary, returned]), "a");
  });

  it("comes back from its directories", async () => {
    const { primary, backup } = await pair();
    await put(backup, "kept");
    await Promise.all([primary.node.stop(), backup.node.stop()]);
    const back = await resumeAll([primary.dir, backup.dir]);
    for (const node of back.nodes) expect(await get(node, "kept")).toBe("kept");
    await put(back.primary, "new");
  });

  it("changes its primary without an election timeout before the old one stops", async () => {
    const { primary, backup } = await pair();
    // After a pause of this process, the primary first has to hear from the backup again.
    await primary.until(() => standingOf(primary.node.state()).canCommit);
    await primary.node.handOver();
    expect([primary, backup].map(({ node }) => node.state().role)).toEqual(["backup", "primary"]);
    await primary.node.handOver(); // a backup has nothing to hand over
    await put(primary, "after");
  });
});

it("a node that stops tells the client of an unfinished write which transaction to ask for", async () => {
  const { primary, backup } = await pair();
  await backup.node.stop();
  const { lastSeqno } = primary.node.state();
  const written = call(primary.node, "PUT", "/records/a", { value: 1 });
  await primary.until(() => primary.node.state().lastSeqno > lastSeqno);
  await primary.node.stop();
  expect(await written).toMatchObject(undecided);
});

it("secrets are only in private files, which only their owner can read", async () => {
  const dir = stoppedNode();
  const path = join(dir, "node.private.json");
  expect((await stat(path)).mode & 0o777).toBe(0o600);
  expect((await stat(join(dir, "node.copy.private.json"))).mode & 0o777).toBe(0o600);
  expect((await stat(join(dir, "member0.private.pem"))).mode & 0o777).toBe(0o600);
  const { ledgerSecrets } = JSON.parse(await readFile(path, "utf8")) as { ledgerSecrets: { key: string }[] };
  for (const name of ["node.json", "node.copy.json", "service.pem", "state.json", "state.copy.json"]) {
    const text = await readFile(join(dir, name), "utf8");
    expect(text).not.toContain("PRIVATE");
    expect(text).not.toContain(ledgerSecrets[0]?.key);
  }
});

/**
 * The certificate that a server shows, whoever endorsed it. Undefined if it takes no connection.
 */
function certificateAt({ apiAddress }: RunningNode): Promise<X509Certificate | undefined> {
  const [host = "", port] = apiAddress.split(":");
  return new Promise((resolve) => {
    const socket = connect({ host, port: Number(port), rejectUnauthorized: false }, () => {
      resolve(socket.getPeerX509Certificate());
      socket.destroy();
    });
    socket.on("error", () => resolve(undefined));
  });
}

describe("the certificate that clients see", () => {
  it.each(["resume", "recover"] as const)(
    "is endorsed by the service from the first connection on: %s",
    async (type) => {
      const dir = await copyOf(stoppedNode());
      const { apiAddress } = JSON.parse(await readFile(join(dir, "node.json"), "utf8"));
      const seen: (X509Certificate | undefined)[] = [];
      let isUp = false;
      const client = async (): Promise<void> => {
        while (!isUp) seen.push(await certificateAt({ apiAddress } as RunningNode));
      };
      const asking = client();
      const { node } = await WatchedNode.start({ dataDir: dir, service: { type } });
      isUp = true;
      await asking;
      seen.push(await certificateAt(node));
      const service = new X509Certificate(node.serviceCertificate ?? "");
      const shown = seen.flatMap((certificate) => (certificate === undefined ? [] : [certificate]));
      expect(new Set(shown.map((certificate) => certificate.verify(service.publicKey)))).toEqual(new Set([true]));
    },
  );

  it("does not exist before the node is trusted, so its port takes no clients", async () => {
    const first = await found();
    const joiner = await joinPending(first);
    expect(await certificateAt(joiner.node)).toBeUndefined();
    await trust(first, joiner.node.nodeId);
    await joiner.node.ready;
    expect(await certificateAt(joiner.node)).toBeDefined();
  });
});

it("a node stops writing once a node on another machine has taken over its directory", async () => {
  const watched = await resume(await copyOf(stoppedNode()));
  const { dir, node } = watched;
  const state = () => readFile(join(dir, "state.json"), "utf8");
  const held = async () => [await state(), await readFile(join(dir, "ledger", "ledger_1"))];
  // The node notes its last commit when it has nothing else to write.
  const isIdle = async () => JSON.parse(await state()).commitSeqno === node.state().lastSeqno;
  await put(watched, "before");
  await expect.poll(isIdle).toBe(true);
  await writeFile(join(dir, "occupant"), "another-boot\nanother-node\nmachine-b");
  const before = await held();
  await expect(node.closed).rejects.toEqual(refused("data-dir-taken"));
  expect(await held()).toEqual(before);
  expect(await readFile(join(dir, "occupant"), "utf8")).toContain("machine-b");
});

it("a node continues when it is started with the options of its first start", async () => {
  const dir = await copyOf(stoppedNode());
  const before = JSON.parse(await readFile(join(dir, "node.json"), "utf8")) as { nodeId: string };
  const { node } = await WatchedNode.start({ dataDir: dir, service: { type: "new" } });
  expect(node.nodeId).toBe(before.nodeId);
  expect(node.state().phase).toBe("active");
});

it("a node that was not trusted yet can ask at another address, with the same id", async () => {
  const first = await found();
  const { serviceCertificate = "" } = first.node;
  const wrong = await WatchedNode.start({ service: { type: "join", url: "https://127.0.0.1:1", serviceCertificate } });
  await wrong.node.stop();
  const joiner = await joinPending(first, { dataDir: wrong.dir });
  expect(joiner.node.nodeId).toBe(wrong.node.nodeId);
});

describe("a node does not start", () => {
  const resumeIn = (dataDir: string) => ({ dataDir, service: { type: "resume" } }) as const;

  it("as a new one in a directory that holds a node", async () => {
    const { dir } = runningNode();
    await expect(startNode({ dataDir: dir, service: { type: "new" } })).rejects.toEqual(refused("data-dir-in-use"));
  });

  it("in a directory where a node runs, even in the same process", async () => {
    const { dir, node } = runningNode();
    await expect(startNode(resumeIn(dir))).rejects.toEqual(refused("data-dir-in-use"));
    expect(await call(node, "PUT", "/records/k", { value: 1 })).toMatchObject({ status: 200 });
  });

  it("twice when two start in one directory at the same moment", async () => {
    const dataDir = await copyOf(stoppedNode());
    const both = await Promise.allSettled([startNode(resumeIn(dataDir)), startNode(resumeIn(dataDir))]);
    const [winner, ...more] = both.flatMap((result) => (result.status === "fulfilled" ? [result.value] : []));
    expect(more).toEqual([]);
    expect(both).toContainEqual({ status: "rejected", reason: refused("data-dir-in-use") });
    expect(winner?.state().phase).toBe("active");
    await winner?.stop();
  });

  it("from a directory without a node", async () => {
    await expect(startNode(resumeIn(await temporaryDir()))).rejects.toEqual(refused("data-dir-empty"));
  });

  it("in a directory that is a file", async () => {
    const dataDir = join(await temporaryDir(), "file");
    await writeFile(dataDir, "");
    await expect(startNode({ dataDir, service: { type: "new" } })).rejects.toEqual(refused("data-dir-damaged"));
  });

  it.skipIf(process.platform !== "linux")("in a directory that cannot be made", async () => {
    const dataDir = "/proc/nothing/node0";
    await expect(startNode({ dataDir, service: { type: "new" } })).rejects.toEqual(refused("data-dir-damaged"));
  });

  it("with a damaged private file, and does not quote it", async () => {
    const dir = await copyOf(stoppedNode());
    for (const path of withCopy(join(dir, "node.private.json"))) await writeFile(path, '{"nodeKey":"SECRET"');
    const error = await startNode(resumeIn(dir)).catch((cause: unknown) => cause);
    expect(error).toEqual(refused("data-dir-damaged"));
    expect(String(error) + String((error as NodeError).cause)).not.toContain("SECRET");
  });

  it("with a ledger that was changed", async () => {
    const dir = await copyOf(stoppedNode());
    const path = join(dir, "ledger", "ledger_1");
    const bytes = await readFile(path);
    bytes[100] = (bytes[100] ?? 0) ^ 1;
    await writeFile(path, bytes);
    const error = await startNode(resumeIn(dir)).catch((cause: unknown) => cause);
    expect(error).toEqual(refused("fault"));
    expect(String(error)).toContain("ledger_1 is damaged or missing after entry 0");
  });

  it("in a directory that needs a later release, and says which one", async () => {
    const dir = await copyOf(stoppedNode());
    const needs = { formats: 9, release: "0.9.0", hint: "a field of that release" };
    await writeFile(join(dir, "state.json"), JSON.stringify({ version: 3, needs, epoch: 7 }));
    const error = await startNode(resumeIn(dir)).catch((cause: unknown) => cause);
    expect(error).toEqual(refused("release-too-old"));
    expect(String(error)).toContain("Install Sealane 0.9.0 or later");
  });

  it("on ports that are taken", async () => {
    const [host = "", port] = runningNode().node.apiAddress.split(":");
    const taken = { host, port: Number(port) };
    for (const options of [{ api: taken }, { node: taken }]) {
      const started = startNode({ dataDir: await temporaryDir(), service: { type: "new" }, ...options });
      await expect(started).rejects.toEqual(refused("address-in-use"));
    }
  });

  it("with a service certificate that is not a certificate", async () => {
    const service = { type: "join", url: "https://127.0.0.1:9", serviceCertificate: "hello" } as const;
    await expect(startNode({ dataDir: await temporaryDir(), service })).rejects.toEqual(refused("wrong-service"));
  });
});

describe("a joiner ends", () => {
  it("when the server belongs to another service, which learns nothing", async () => {
    const { node } = runningNode();
    const serviceCertificate = await readFile(join(stoppedNode(), "service.pem"), "utf8");
    const joiner = await WatchedNode.start({ service: { type: "join", url: node.apiUrl, serviceCertificate } });
    await expect(joiner.node.closed).rejects.toEqual(refused("wrong-service"));
    expect(node.state().nodes).toHaveLength(1);
  });

  it("when its caller aborts it", async () => {
    const controller = new AbortController();
    const joiner = await WatchedNode.start({ ...joining(runningNode()), signal: controller.signal });
    controller.abort();
    await expect(joiner.node.ready).rejects.toEqual(refused("aborted"));
    await joiner.node.closed;
  });

  it("when its caller aborts it while it opens its ports", async () => {
    const controller = new AbortController();
    const node = {
      port: 0,
      get host() {
        setImmediate(() => controller.abort());
        return "localhost"; // Looking this name up takes longer.
      },
    };
    const options = {
      dataDir: await temporaryDir(),
      service: { type: "new" as const },
      node,
      signal: controller.signal,
    };
    await expect(startNode(options)).rejects.toEqual(refused("aborted"));
  });

  it("when its caller aborts it while it founds a service", async () => {
    const controller = new AbortController();
    const service = {
      type: "new" as const,
      get members() {
        controller.abort(); // the node leaves its directory while it still writes there
        return [];
      },
    };
    const options = { dataDir: await temporaryDir(), service, signal: controller.signal };
    await expect(startNode(options)).rejects.toEqual(refused("aborted"));
  });
});
