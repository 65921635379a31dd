/**
 * The life of an attested service on real processes, with a made-up processor. Each node lies
 * behind relays, which keep all bytes that reach it or leave it.
 */
import { spawn } from "node:child_process";
import { generateKeyPairSync } from "node:crypto";
import { once } from "node:events";
import {
  appendFileSync,
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { request } from "node:https";
import { createServer, connect as dial } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { setTimeout as delay } from "node:timers/promises";
import { fileURLToPath } from "node:url";
import { madeUpAmd } from "@sealane/attestation/testing";
import { connect } from "@sealane/client";
import { createSelfSigned, pemEncode } from "@sealane/crypto";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { base64 } from "@sealane/wire";
import { afterAll, describe, expect, test } from "vitest";
import { run } from "../src/cli.js";
import { finished, type StartedNode, started } from "./command.js";
import { FakeIo } from "./fake-io.js";
import { HOST, LISTEN } from "./listen.js";

const MAIN = fileURLToPath(new URL("attested-main.js", import.meta.url));
const OLD = "aa".repeat(48);
const NEW = "cc".repeat(48);
const SNP = ["--attestation", "snp"];
const TEST_MS = 600_000;
const PRIVATE_TEXT = "a text that only the service may read";

const dir = mkdtempSync(join(tmpdir(), "sealane-attested-"));
const at = (...names: string[]) => join(dir, ...names);
const cleanUps: (() => unknown)[] = [];
const traffic: Buffer[][] = [];
afterAll(async () => {
  for (const cleanUp of cleanUps) await cleanUp();
  rmSync(dir, { recursive: true, force: true });
});
for (const folder of ["hosts", "keys", "members"]) mkdirSync(at(folder));

function member(name: string) {
  const write = (file: string, { publicKey, privateKey }) => {
    writeFileSync(at("members", `${file}.pub`), publicKey.export({ type: "spki", format: "pem" }));
    writeFileSync(at("members", file), privateKey.export({ type: "pkcs8", format: "pem" }));
    return at("members", file);
  };
  const key = write(name, generateKeyPairSync("ec", { namedCurve: "P-256" }));
  const encryption = write(`${name}.enc`, generateKeyPairSync("rsa", { modulusLength: 2048 }));
  return {
    founds: ["--member-cert", `${key}.pub`, "--member-encryption-key", `${encryption}.pub`],
    signs: ["--member-key", key],
    decrypts: ["--encryption-key", encryption],
  };
}
const [alice, bob, stranger] = ["alice", "bob", "stranger"].map(member);

function policy(measurement: string): string[] {
  const values = { measurements: [measurement], hostData: ["bb".repeat(32)] };
  const all = { format: "AMD_SEV_SNP_v1", ...values, minimumTcbs: { "00a10f11": "541700000000000a" } };
  writeFileSync(at("members", `${measurement}.json`), JSON.stringify(all));
  return ["--attested", at("members", `${measurement}.json`)];
}

/** A command of a member or a user, who trusts the made-up root. */
async function sealane(...args: string[]) {
  const { verifyQuote, machine } = madeUpAmd();
  const io = Object.assign(new FakeIo(), { attestation: { verifyQuote, files: machine().files } });
  return { code: await run(args, io), out: io.out.join("\n"), err: io.err.join("\n") };
}

async function eventually<T>(attempt: () => Promise<T>, fits: (result: T) => boolean): Promise<T> {
  for (const untilMs = performance.now() + TEST_MS / 3; ; await delay(100)) {
    const result = await attempt();
    if (fits(result)) return result;
    if (performance.now() > untilMs) throw new Error(`it never fitted: ${JSON.stringify(result)}`);
  }
}
const succeeds = (...args: string[]) =>
  eventually(
    () => sealane(...args),
    ({ code }) => code === 0,
  );

/** The nodes note each key that they give to `node:crypto` in the folder `keys`. */
function launch(args: string[], machine = {}) {
  const env = { ...process.env, SEALANE_WATCH: at("keys"), MACHINE: JSON.stringify(machine) };
  const child = spawn(process.execPath, [MAIN, ...args, "--json"], { env });
  cleanUps.push(() => child.kill("SIGKILL"));
  return child;
}

async function relay(target: () => { host: string; port: number }): Promise<string> {
  const server = createServer((near) => {
    near.on("error", () => {});
    try {
      const far = dial(target());
      for (const [from, to] of [
        [near, far],
        [far, near],
      ]) {
        const bytes: Buffer[] = [];
        traffic.push(bytes);
        from
          .setNoDelay()
          .on("data", (piece) => bytes.push(piece))
          .on("error", () => {})
          .on("close", () => to.destroy())
          .pipe(to);
      }
    } catch {
      near.destroy(); // The node has not written where it listens yet.
    }
  });
  await once(server.listen(0, HOST), "listening");
  cleanUps.push(() => server.close());
  return `${HOST}:${server.address().port}`;
}

class Machine {
  readonly path: string;
  readonly chipId: string;
  node: StartedNode;
  #listen: string[] | undefined;

  constructor(name: string, chip: string) {
    this.path = at("hosts", name);
    this.chipId = chip.repeat(64);
  }

  async start(args: string[], measurement = OLD) {
    const file = () => JSON.parse(readFileSync(join(this.path, "node.json"), "utf8"));
    const first = this.#listen === undefined;
    this.#listen ??= [
      "--published-node",
      await relay(() => file().node),
      "--published-api",
      await relay(() => file().api),
    ];
    const all = [
      ...args,
      "--data-dir",
      this.path,
      ...SNP,
      "--snapshot-every",
      "50",
      ...(first ? [...LISTEN, ...this.#listen] : []),
    ];
    this.node = await started(launch(all, { chipId: this.chipId, measurement }));
    return this.node;
  }

  async stop(signal: NodeJS.Signals) {
    this.node.process.kill(signal);
    return this.node.end;
  }

  get service(): string[] {
    return ["--url", this.node.apiUrl, "--service-cert", join(this.path, "service.pem")];
  }

  /** Waits until the node counts for majorities, and knows that this is committed. */
  async takesPart() {
    const { nodeId } = this.node;
    const { out } = await eventually(
      () => sealane("status", ...this.service, "--json", "--timeout", "2s"),
      ({ code, out }) => {
        const node = code === 0 ? JSON.parse(out).node : undefined;
        const isSettled = node?.nodes.every(({ status, retiredCommitted }) => status === "trusted" || retiredCommitted);
        return (
          node?.nodeId === nodeId &&
          node.phase === "active" &&
          isSettled &&
          node.committed.endsWith(`.${node.lastSeqno}`)
        );
      },
    );
    return JSON.parse(out).node;
  }
}

const machines = [new Machine("a", "0a"), new Machine("b", "0b"), new Machine("c", "0c")];
const [a, b, c] = machines;
const decide = async (...args: string[]) => {
  await succeeds(...args, ...a.service, ...alice.signs);
  await eventually(
    () => sealane(...args, ...a.service, ...bob.signs),
    ({ out }) => out.startsWith("accepted"),
  );
};
const trustedIds = ({ nodes }) => nodes.flatMap(({ id, status }) => (status === "trusted" ? id : [])).sort();
const runningIds = () => machines.map(({ node }) => node.nodeId).sort();
const written: string[] = [];

/** @param of - The directory with the certificate of the service that the member wants. */
async function giving({ signs, decrypts }, url: string, measurement: string, of: string): Promise<string[]> {
  const service = ["--url", url, "--service-cert", join(of, "service.pem")];
  const give = ["attestation", "give-share", ...service, ...policy(measurement)];
  // A node that shows no ledger must refuse the share before it compares the root.
  const [root = "0".repeat(64)] = /(?<=--root )\w{64}/.exec((await sealane(...give, "--preview")).out) ?? [];
  return [...give, "--root", root, ...signs, ...decrypts];
}

async function origin(machine: Machine, measurement: string) {
  const { out } = await succeeds("attestation", "show", ...machine.service, ...policy(measurement));
  return /^service key.*/m.exec(out)?.[0];
}

async function expectAllWritten(machine: Machine, measurement: string) {
  const { out } = await succeeds("list", ...machine.service, ...policy(measurement), "--format", "json");
  expect(written.filter((key) => !out.includes(`"${key}"`))).toEqual([]);
}

describe("an attested service", { timeout: TEST_MS }, () => {
  test("is not founded without members who can recover it", async () => {
    const { code, err } = await sealane("start", "--data-dir", at("hosts", "none"), ...SNP, ...LISTEN);
    expect([code, err]).toEqual([1, expect.stringContaining("needs members with encryption keys")]);
  });

  test("is founded, and a lone node that stops says how to recover", async () => {
    const lone = new Machine("lone", "01");
    await lone.start(["start", "--public", ...alice.founds]);
    await lone.stop("SIGKILL");
    await expect(lone.start(["start", "--public", ...alice.founds])).rejects.toThrow(
      "Recover the service here with the shares",
    );
    const plain = await sealane("start", "--data-dir", lone.path);
    expect(plain.err).toContain('ran with "snp" as its attestation');
  });

  test("lets in nodes that run what the first one runs", async () => {
    await a.start(["start", "--public", ...alice.founds, ...bob.founds]);
    expect(await origin(a, OLD)).toBe(`service key: made in the node ${a.node.nodeId}`);
    for (const machine of [b, c]) {
      await decide("trust", (await machine.start(["join", ...a.service])).nodeId);
      await machine.takesPart();
    }
    expect(trustedIds(await c.takesPart())).toEqual(runningIds());
    await succeeds("put", "first", JSON.stringify(PRIVATE_TEXT), ...b.service, ...policy(OLD));
    written.push("first");
    const refused = await sealane("get", "first", ...b.service, ...policy(NEW));
    expect([refused.code, refused.err]).toEqual([1, expect.stringContaining(`measurement ${OLD} is not allowed`)]);
  });

  test.each([
    ["another measurement", SNP, { measurement: NEW }, `The measurement ${NEW} is not allowed`],
    ["a virtual quote", ["--attestation", "virtual"], {}, "Join with --attestation snp"],
    ["no quote", [], {}, "Join with --attestation snp"],
  ])("refuses %s", async (name, flags, machine, reason) => {
    const args = ["join", ...b.service, "--data-dir", at("refused", name), ...LISTEN, ...flags];
    const { code, stderr } = await finished(launch(args, machine));
    expect([code, stderr]).toEqual([1, expect.stringContaining(reason)]);
  });

  test("refuses a stranger who shows the genuine quote of a node as its own", async () => {
    const keyPair = suite.generateKeyPair("P-256");
    const times = { notBefore: new Date(0), notAfter: new Date("9999-01-01") };
    const cert = pemEncode("CERTIFICATE", createSelfSigned(suite, keyPair, { name: "stranger", hosts: [], ...times }));
    const key = pemEncode("PRIVATE KEY", suite.exportPrivateKey(keyPair.privateKey));
    const ask = async (url: string, body?: object) => {
      const options = { ca: readFileSync(join(a.path, "service.pem")), cert, key, agent: false };
      const sent = request(url, {
        ...options,
        method: body ? "POST" : "GET",
        headers: { "content-type": "application/json" },
      });
      const [answer] = await once(sent.end(JSON.stringify(body)), "response");
      const { location } = answer.headers;
      const given = await json(answer);
      return location === undefined ? given : ask(location, body);
    };
    const { format, raw: quote, endorsements } = await ask(`${b.node.apiUrl}/node/quotes/self`);
    const own = { publicKey: base64(keyPair.publicKey.spki), nodeAddress: `${HOST}:1`, apiAddress: `${HOST}:2` };
    const { error } = await eventually(
      () => ask(`${b.node.apiUrl}/node/join?formats=5`, { ...own, quoteInfo: { format, quote, endorsements } }),
      ({ error }) => error?.retryable !== true,
    );
    expect(error.code).toBe("forbidden");
    expect(error.message).toContain(`The quote is for the key of node ${b.node.nodeId}`);
  });

  test("gives a node that was killed its place again, by a vote", async () => {
    const before = c.node.nodeId;
    await c.stop("SIGKILL");
    // The node misses a new secret and a new service key.
    const { serviceCertificate } = JSON.parse(readFileSync(join(a.path, "node.json"), "utf8"));
    writeFileSync(at("members", "first.pem"), serviceCertificate);
    const first = ["--url", a.node.apiUrl, "--service-cert", at("members", "first.pem")];
    await succeeds("rotate-service-key", ...first, ...alice.signs);
    await eventually(
      async () => {
        await sealane("rotate-service-key", ...first, ...bob.signs);
        return readFileSync(join(a.path, "service.pem"), "utf8");
      },
      (now) => now !== serviceCertificate,
    );
    // Its host lies about what is committed.
    const state = JSON.parse(readFileSync(join(c.path, "state.json"), "utf8"));
    writeFileSync(join(c.path, "state.json"), JSON.stringify({ ...state, commitSeqno: 1_000_000 }));
    const { nodeId } = await c.start(["start"]);
    const preview = await succeeds("trust", nodeId, ...a.service, "--preview");
    expect(preview.out).toContain(`removes:   the node ${before}`);
    await decide("trust", nodeId);
    expect(trustedIds(await c.takesPart())).toEqual(runningIds());
  });

  test("moves to a new measurement under load, and its nodes return without a vote", async () => {
    await decide("attestation", "allow", "returns");
    await decide("attestation", "allow", "measurement", NEW);
    const preview = await succeeds("attestation", "disallow", "measurement", OLD, ...a.service, "--preview");
    for (const id of runningIds()) expect(preview.out).toContain(`the node ${id} stays until it stops`);

    const serviceCertificate = readFileSync(join(a.path, "service.pem"), "utf8");
    const client = connect({ urls: machines.map(({ node }) => node.apiUrl), serviceCertificate, timeoutMs: TEST_MS });
    let isLoaded = true;
    const load = (async () => {
      for (let count = 0; isLoaded; count++, await delay(100)) {
        await client.put(`load-${count}`, PRIVATE_TEXT);
        written.push(`load-${count}`);
      }
    })();
    for (const [index, machine] of machines.entries()) {
      await machine.stop(index === 0 ? "SIGKILL" : "SIGTERM");
      await machine.start(["start"], NEW);
      await machine.takesPart();
      // A commit after this one shows that no majority needs the old node any longer.
      const known = written.length;
      await Promise.race([
        load,
        eventually(
          async () => written.length,
          (length) => length > known + 2,
        ),
      ]);
    }
    isLoaded = false;
    await load;
    client.close();

    await decide("attestation", "disallow", "measurement", OLD);
    expect(trustedIds(await a.takesPart())).toEqual(runningIds());
    const { out } = await succeeds("attestation", "show", ...a.service);
    expect(out).toContain(`measurement: ${NEW} (3 of 3 nodes)\nhost data:`);
    await expectAllWritten(c, NEW);
    expect(await origin(a, NEW)).toBe("service key: not made in the node that answers");
    // Each node has continued the ledger that it found.
    for (const { path } of machines) expect(readdirSync(join(path, "ledger")).join()).not.toContain("ignored");
  });

  test("is recovered by its members' shares after all nodes have stopped", async () => {
    const { txId } = JSON.parse((await succeeds("put", "last", "1", ...a.service, "--json")).out);
    written.push("last");
    await eventually(
      async () => JSON.parse(readFileSync(join(b.path, "state.json"), "utf8")),
      ({ commitSeqno }) => commitSeqno >= Number(txId.split(".")[1]),
    );
    await succeeds("backup", at("hosts", "backup"), "--data-dir", b.path);
    for (const machine of machines) await machine.stop("SIGKILL");
    const open = readdirSync(join(b.path, "ledger")).find((name) => /^ledger_\d+$/.test(name));
    if (open !== undefined) appendFileSync(join(b.path, "ledger", open), Buffer.from([1, 0, 200, 0, 0]));
    // A supervisor starts the node again. It waits in vain, and changes nothing.
    const before = filesIn(join(b.path, "ledger"));
    expect((await b.start(["start"], NEW)).phase).toBe("pending");
    await b.stop("SIGTERM");
    expect(filesIn(join(b.path, "ledger")).map((bytes) => bytes.toString("hex"))).toEqual(
      before.map((bytes) => bytes.toString("hex")),
    );

    const { nodeId, apiUrl } = await b.start(["recover", "--majority-is-lost"], NEW);
    const give = async (member, measurement = NEW, of = c.path) =>
      sealane(...(await giving(member, apiUrl, measurement, of)));
    expect((await give(alice, NEW, at("hosts", "lone"))).err).toContain("not that of --service-cert");
    expect((await give(alice, OLD)).err).toContain(`measurement ${NEW} is not allowed`);
    expect((await give(stranger)).err).toContain("has no share");
    expect((await give({ ...alice, decrypts: bob.decrypts })).err).toContain("does not decrypt");
    for (const _ of ["once", "twice"]) expect((await give(alice)).out).toContain(`${nodeId} has 1 share, and waits`);
    expect((await give(bob)).out).toContain(`${nodeId} has 2 shares, and recovers`);
    await b.takesPart();
    expect((await give(bob)).err).toContain("takes no share: this node does not wait for shares.");
    await expectAllWritten(b, NEW);
    expect(await origin(b, NEW)).toBe(`service key: made in the node ${nodeId}`);

    // The other nodes may have entries that the recovered service lacks.
    const joined = await a.start(["join", ...b.service], NEW);
    for (const { signs } of [alice, bob]) await succeeds("trust", joined.nodeId, ...b.service, ...signs);
    await a.takesPart();
    await expectAllWritten(a, NEW);
    expect(readdirSync(join(a.path, "ledger"))).toContain("earlier.1.ignored");
    for (const machine of [a, b]) await machine.stop("SIGTERM");
  });

  test("is not recovered from a ledger that a host passes off as this service's", async () => {
    const path = at("forged");
    cpSync(at("hosts", "lone"), path, { recursive: true, filter: (name) => !/lock\.|occupant/.test(name) });
    const { serviceCertificate } = JSON.parse(readFileSync(join(c.path, "node.json"), "utf8"));
    const file = JSON.parse(readFileSync(join(path, "node.json"), "utf8"));
    writeFileSync(join(path, "node.json"), JSON.stringify({ ...file, serviceCertificate }));
    const { code, stderr } = await finished(launch(["recover", "--majority-is-lost", "--data-dir", path, ...SNP]));
    expect([code, stderr]).toEqual([1, expect.stringContaining("cannot be recovered from these files")]);
  });

  test("is restored from a backup by the shares, also with a measurement that is new", async () => {
    const restored = new Machine("restored", "0d");
    const measurement = "dd".repeat(48);
    const from = ["restore", at("hosts", "backup"), "--service-cert", join(c.path, "service.pem")];
    // Its relays find it only when it has written where it listens.
    restored.node = await started(launch([...from, "--data-dir", restored.path, ...SNP, ...LISTEN], { measurement }));
    for (const member of [alice, bob])
      await succeeds(...(await giving(member, restored.node.apiUrl, measurement, c.path)));
    await restored.takesPart();
    await expectAllWritten(restored, measurement);
    await restored.stop("SIGTERM");
    const { code, out } = await sealane("ledger", "verify", restored.path);
    expect([code, out]).toEqual([0, expect.stringContaining("quotes checked: 8 of AMD SEV-SNP")]);
  });

  test("has left no private key and no secret in any file, or on any wire", async () => {
    const everything = Buffer.concat([...filesIn(at("hosts")), ...traffic.flat()]);
    expect(traffic.flat().length).toBeGreaterThan(100);
    expect(secretsIn(everything)).toEqual([]);

    // The keys that were searched for include the ledger secrets.
    const file = at("members", "secrets.json");
    await succeeds("ledger", "recover-secrets", b.path, ...alice.decrypts, ...bob.decrypts, "--out", file);
    for (const { key } of JSON.parse(readFileSync(file, "utf8"))) expect(usedKeys()).toContain(key);
    // Without attestation, the same search finds the node's key, the service's key and a secret.
    const plain = await started(launch(["start", "--public", "--data-dir", at("plain"), ...LISTEN, ...alice.founds]));
    plain.process.kill("SIGTERM");
    await plain.end;
    expect(
      secretsIn(Buffer.concat(filesIn(at("plain")))).filter((found) => found === "a key").length,
    ).toBeGreaterThanOrEqual(3);
  });
});

test("virtual quotes keep another build out, and are never shown as proof", { timeout: TEST_MS }, async () => {
  const virtual = (name: string) => ["--data-dir", at("virtual", name), ...LISTEN, "--attestation", "virtual"];
  const first = await started(launch(["start", "--public", ...virtual("a"), ...alice.founds]));
  const service = ["--url", first.apiUrl, "--service-cert", at("virtual", "a", "service.pem")];
  const app = ["--app", fileURLToPath(new URL("hello.js", import.meta.url))];
  const other = await finished(launch(["join", ...service, ...virtual("b"), ...app]));
  expect([other.code, other.stderr]).toEqual([1, expect.stringMatching(/The host data \w{64} is not allowed/)]);
  const same = await started(launch(["join", ...service, ...virtual("c")]));
  await succeeds("trust", same.nodeId, ...service, ...alice.signs);
  expect((await succeeds("attestation", "show", ...service)).out).toContain("prove nothing");
  expect((await sealane("attestation", "allow", "returns", ...service, ...alice.signs)).err).toContain("can make a");
  for (const { process, end } of [same, first]) {
    process.kill("SIGKILL");
    expect((await end).stderr).toContain("proves nothing");
  }
});

test("a node starts after a crash, in a bare environment", { timeout: TEST_MS }, async () => {
  const bare = { NODE_OPTIONS: "" };
  const flags = ["--data-dir", at("crashed"), ...LISTEN, "--attestation", "virtual"];
  for (const way of [
    ["start", "--public", ...alice.founds],
    ["recover", "--majority-is-lost"],
  ]) {
    const node = await started(launch([...way, ...flags], bare));
    expect(node.nodeId).toMatch(/^[0-9a-f]{64}$/);
    node.process.kill("SIGKILL");
    await node.end;
  }
});

function filesIn(path: string): Buffer[] {
  const entries = readdirSync(path, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile());
  return entries
    .map(({ parentPath, name }) => join(parentPath, name))
    .sort()
    .map((file) => readFileSync(file));
}

/** In hex: private keys on a curve, ledger secrets, and the keys of channels. */
function usedKeys(): string[] {
  const names = readdirSync(at("keys")).filter((name) => name.startsWith("keys-"));
  const keys = new Set(names.flatMap((name) => readFileSync(at("keys", name), "utf8").split("\n")));
  return [...keys].filter((key) => /[^0]/.test(key));
}

/** Searches bytes, hex, and base64 with any offset and any line breaks. */
function secretsIn(bytes: Buffer): string[] {
  const text = bytes.toString("latin1").replace(/\\n|\s/g, "");
  const has = (secret: Buffer) =>
    bytes.includes(secret) ||
    text.includes(secret.toString("hex")) ||
    [0, 1, 2].some((skip) => text.includes(secret.subarray(skip, skip + 15).toString("base64")));
  // Each RSA key in PKCS#8 begins so.
  const rsa = Buffer.from("020100300d06092a864886f70d0101010500", "hex");
  return [
    ...usedKeys().flatMap((key) => (has(Buffer.from(key, "hex")) ? "a key" : [])),
    ...(has(rsa) || text.includes("PRIVATEKEY") ? ["a private key"] : []),
    ...(has(Buffer.from(PRIVATE_TEXT)) ? ["a value"] : []),
  ];
}
