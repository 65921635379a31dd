/**
 * Real nodes on loopback for tests. They start in temporary directories, record their events, and
 * stop at the end of the test.
 */
import { cp, mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { request } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createSelfSigned, type KeyPair, parseCertificate, pemDecode, pemEncode, spkiHash } from "@sealane/crypto";
import { nativeSuite as suite, nativeKeyWrapping as wrapping } from "@sealane/crypto/native";
import { LedgerSecrets, verifyLedger, verifyStatements } from "@sealane/ledger";
import { ledgerDirectory, snapshotDirectory } from "@sealane/ledger/files";
import { base64, fieldsOf, fromBase64, type NodeId, parseAddress, seqno } from "@sealane/wire";
import { ballotBytes, type GovernanceAction } from "@sealane/wire/api";
import { Agent, fetch } from "undici";
import { beforeAll, expect, onTestFinished } from "vitest";
import { logApp } from "../src/app/log/log-app.js";
import { type NodeEvent, type NodeOptions, type RunningNode, startNode, type WebOptions } from "../src/index.js";

/**
 * So long that no node loses its role, and no write its commit, while a busy machine runs something
 * else. A test that stops the primary sets a shorter election timeout, because it has to wait for
 * it.
 */
const TIMING = { electionTimeoutMs: 60_000, heartbeatMs: 50, commitTimeoutMs: 30_000 };

/**
 * Where nodes listen. No other process uses this address, so nobody takes the port of a stopped
 * node before that node comes back. Only Linux has all of 127.0.0.0/8 without set-up.
 */
export const LISTEN = { host: process.platform === "linux" ? ownLoopback(process.pid) : "127.0.0.1", port: 0 };

function ownLoopback(pid: number): string {
  return `127.${(pid >> 16) & 255}.${(pid >> 8) & 255}.${pid & 255}`;
}

/**
 * Making an RSA key takes a quarter of a second, most of the time that a node needs to start. So
 * the nodes of one test process take turns with three keys.
 */
const encryptionKeys = Array.from({ length: 3 }, wrapping.generateKeyPair);
let nextKeys = 0;
Object.assign(wrapping, { generateKeyPair: () => encryptionKeys[nextKeys++ % encryptionKeys.length] });

/** The clean-ups of the world that `sharedByTests` is making, if it is making one. */
let sharedCleanUps: (() => unknown)[] | undefined;

/** Runs `cleanUp` after the current test, or after all tests that share what is being made. */
function atEnd(cleanUp: () => unknown): void {
  if (sharedCleanUps !== undefined) sharedCleanUps.push(cleanUp);
  else onTestFinished(async () => void (await cleanUp()));
}

/**
 * Makes something once for all tests of a file or group, before the first of them runs.
 * @returns a function that gives it to a test.
 */
export function sharedByTests<T>(make: () => Promise<T>): () => T {
  let made: { readonly world: T } | undefined;
  beforeAll(async () => {
    const cleanUps: (() => unknown)[] = [];
    sharedCleanUps = cleanUps;
    try {
      made = { world: await make() };
    } finally {
      sharedCleanUps = undefined;
    }
    return async () => {
      for (const cleanUp of cleanUps.reverse()) await cleanUp();
    };
  });
  return () => {
    if (made === undefined) throw new Error("call this inside a test");
    return made.world;
  };
}

export async function temporaryDir(): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), "sealane-node-"));
  atEnd(() => rm(path, { recursive: true, force: true }));
  return path;
}

/** Copies the directory of a stopped node, so that several tests can go on from the same state. */
export async function copyOf(dir: string): Promise<string> {
  const copy = await temporaryDir();
  await cp(dir, copy, { recursive: true });
  return copy;
}

/** A running node, its directory, and a record of its events. */
export class WatchedNode {
  readonly node: RunningNode;
  readonly dir: string;
  readonly #events: Events;

  private constructor(node: RunningNode, dir: string, events: Events) {
    this.node = node;
    this.dir = dir;
    this.#events = events;
  }

  static async start(options: Partial<NodeOptions> & Pick<NodeOptions, "service">): Promise<WatchedNode> {
    const dataDir = options.dataDir ?? (await temporaryDir());
    const events = new Events();
    const { type } = options.service;
    const comesBack = type === "resume" || type === "recover";
    const listen = comesBack ? {} : { node: LISTEN, api: LISTEN };
    const observer = (event: NodeEvent) => events.add(event);
    // Most tests call their service without a key.
    const isPublic = type === "new" && options.app !== logApp && (options.app?.authenticate.length ?? 0) === 0;
    const node = await startNode({ ...TIMING, ...listen, public: isPublic, ...options, dataDir, observer });
    node.closed.catch(() => {});
    atEnd(() => node.stop());
    return new WatchedNode(node, dataDir, events);
  }

  get events(): readonly NodeEvent[] {
    return this.#events.all;
  }

  /** Waits until `holds` returns true. It is called again after each event of this node. */
  until(holds: () => boolean): Promise<void> {
    return this.#events.until(holds);
  }
}

class Events {
  readonly all: NodeEvent[] = [];
  #waiting: { holds: () => boolean; resolve: () => void }[] = [];

  add(event: NodeEvent): void {
    this.all.push(event);
    // The node reports an event in the middle of a turn. Look at its state after that turn.
    setImmediate(() => {
      this.#waiting = this.#waiting.filter(({ holds, resolve }) => {
        if (!holds()) return true;
        resolve();
        return false;
      });
    });
  }

  until(holds: () => boolean): Promise<void> {
    if (holds()) return Promise.resolve();
    return new Promise((resolve) => this.#waiting.push({ holds, resolve }));
  }
}

/** Starts the first node of a new service. */
export function found(options: Partial<NodeOptions> = {}): Promise<WatchedNode> {
  return WatchedNode.start({ service: { type: "new" }, ...options });
}

/** Starts the node in a directory again. */
export function resume(dataDir: string, options: Partial<NodeOptions> = {}): Promise<WatchedNode> {
  return WatchedNode.start({ service: { type: "resume" }, dataDir, ...options });
}

/** Starts the nodes in several directories, and waits until one of them leads. */
export async function resumeAll(
  dirs: readonly string[],
  options: Partial<NodeOptions> = {},
): Promise<{ nodes: readonly WatchedNode[]; primary: WatchedNode }> {
  const nodes = await Promise.all(dirs.map((dir) => resume(dir, { electionTimeoutMs: 1_000, ...options })));
  return { nodes, primary: await leaderOf(nodes) };
}

/** Waits until one of the nodes is the primary. */
export async function leaderOf(nodes: readonly WatchedNode[]): Promise<WatchedNode> {
  const leads = ({ node }: WatchedNode): boolean => node.state().role === "primary";
  return Promise.race(nodes.map((node) => node.until(() => leads(node)).then(() => node)));
}

/** Options that make a node join the service of `first`. */
export function joining({ node }: WatchedNode, from?: "snapshot" | "beginning"): Pick<NodeOptions, "service"> {
  const { apiUrl: url, serviceCertificate = "" } = node;
  return { service: { type: "join", url, serviceCertificate, ...(from && { from }) } };
}

/** Starts a joiner and waits until the service has recorded it as pending. */
export async function joinPending(first: WatchedNode, options: Partial<NodeOptions> = {}): Promise<WatchedNode> {
  const joiner = await WatchedNode.start({ ...joining(first), ...options });
  await first.until(() => first.node.state().nodes.some(({ id }) => id === joiner.node.nodeId));
  return joiner;
}

/** Starts a joiner, votes to trust it, and waits until it takes part. */
export async function joined(first: WatchedNode, options: Partial<NodeOptions> = {}): Promise<WatchedNode> {
  const joiner = await joinPending(first, options);
  await trust(first, joiner.node.nodeId);
  await joiner.node.ready;
  return joiner;
}

export async function pair(options: Partial<NodeOptions> = {}): Promise<{ primary: WatchedNode; backup: WatchedNode }> {
  const primary = await found(options);
  return { primary, backup: await joined(primary, options) };
}

export interface Reply {
  readonly status: number;
  readonly body: unknown;
}

const JSON_BODY = { headers: { "content-type": "application/json" } };

/** What a client shows in TLS: a certificate and its key, both PEM. */
export interface Credential {
  readonly cert: string;
  readonly key: string;
}

/** What a client needs to know about a node. */
type Server = Pick<RunningNode, "apiUrl" | "serviceCertificate">;

/** Calls a node's API. The client trusts only the service certificate, and follows redirects. */
export async function call(
  node: Server,
  method: string,
  path: string,
  body?: unknown,
  credential?: Credential,
): Promise<Reply> {
  const dispatcher = new Agent({ connect: { ca: node.serviceCertificate ?? "", ...credential } });
  try {
    const text = typeof body === "string" ? body : JSON.stringify(body);
    const init = body === undefined ? {} : { ...JSON_BODY, body: text };
    const response = await fetch(node.apiUrl + path, { method, ...init, dispatcher });
    return { status: response.status, body: await response.json() };
  } finally {
    await dispatcher.close();
  }
}

/** Like `call`, for an answer that is not JSON. */
export async function callBytes(node: RunningNode, path: string) {
  const dispatcher = new Agent({ connect: { ca: node.serviceCertificate ?? "" } });
  try {
    const response = await fetch(node.apiUrl + path, { dispatcher });
    const body = new Uint8Array(await response.arrayBuffer());
    return { status: response.status, type: response.headers.get("content-type"), body };
  } finally {
    await dispatcher.close();
  }
}

/**
 * Writes a record. While there is no primary, or when the primary changes, it tries again.
 * @returns the id of the transaction.
 */
export async function put({ node }: WatchedNode, key: string, value: unknown = key): Promise<string> {
  for (;;) {
    const { status, body } = await call(node, "PUT", `/records/${key}`, { value });
    if (status === 200) return (body as { txId: string }).txId;
    expect([503, 504], JSON.stringify(body)).toContain(status);
  }
}

/**
 * Reads a record. While there is no primary, it tries again.
 * @param query - `?consistency=serializable` reads what this node itself knows.
 * @returns undefined when there is no such record.
 */
export async function get({ node }: WatchedNode, key: string, query = ""): Promise<unknown> {
  for (;;) {
    const { value, error } = fieldsOf((await call(node, "GET", `/records/${key}${query}`)).body);
    if (!fieldsOf(error).retryable) return value;
  }
}

/** The seqno of the current ledger secret. A ballot to replace it names this seqno. */
export async function ledgerSecretSeqno({ node }: WatchedNode): Promise<number> {
  return Number(fieldsOf((await call(node, "GET", "/node/network")).body).ledgerSecretSeqno);
}

/** The key pair of a node, as its directory holds it. */
export async function keyPairOf({ dir }: WatchedNode): Promise<KeyPair> {
  const { nodeKey } = JSON.parse(await readFile(join(dir, "node.private.json"), "utf8"));
  return suite.importPrivateKey(pemDecode("PRIVATE KEY", nodeKey));
}

/** The ledger secrets that a node keeps in its directory. */
export async function secretsIn(dir: string) {
  const { ledgerSecrets } = JSON.parse(await readFile(join(dir, "node.private.json"), "utf8"));
  const secrets = ledgerSecrets as { from: number; key: string }[];
  return secrets.map(({ from, key }) => ({ from: seqno(from), key: fromBase64(key) }));
}

/** Verifies the whole ledger of a stopped node, as an auditor who has the ledger secrets does. */
export async function verifyDirectory(dir: string, serviceCertificate?: string) {
  const ledger = ledgerDirectory(join(dir, "ledger"));
  const keys = { suite, secrets: new LedgerSecrets(await secretsIn(dir)) };
  const verified = await verifyLedger(ledger, {
    ...keys,
    snapshots: snapshotDirectory(join(dir, "snapshots")),
    ...(serviceCertificate !== undefined && { serviceCertificate }),
  });
  const audit = verified.ok ? await verifyStatements(ledger, keys, verified) : verified;
  return audit.ok ? { ...verified, statements: audit.checked } : audit;
}

/**
 * Sends a body piece by piece. It sends the next piece when the last one has gone out, even if the
 * node has already answered.
 */
export function upload(
  node: RunningNode,
  path: string,
  bytes: number,
  form: "announced" | "in chunks",
): Promise<Reply> {
  return new Promise((resolve, reject) => {
    const headers = form === "announced" ? { "content-length": bytes } : {};
    const outgoing = request(node.apiUrl + path, { method: "PUT", ca: node.serviceCertificate, headers });
    outgoing.on("error", reject);
    outgoing.on("response", (response) => {
      let text = "";
      response.on("data", (chunk: Uint8Array) => {
        text += Buffer.from(chunk).toString();
      });
      response.on("end", () => {
        outgoing.destroy();
        resolve({ status: response.statusCode ?? 0, body: JSON.parse(text) });
      });
    });
    const send = (left: number): void => {
      const piece = new Uint8Array(Math.min(left, 65_536)).fill(97);
      if (piece.length === 0) outgoing.end();
      else outgoing.write(piece, () => send(left - piece.length));
    };
    send(bytes);
  });
}

/** A port for web pages, and the certificate that it shows. */
export interface WebPort {
  readonly web: WebOptions;
  readonly certificate: string;
}

/** @param origins - The sites whose pages may use the port. */
export async function webPort(...origins: readonly string[]): Promise<WebPort> {
  const dir = await temporaryDir();
  const files = { certificateFile: join(dir, "web.pem"), keyFile: join(dir, "web.key") };
  const certificate = await renewWebCertificate(files);
  return { web: { host: "127.0.0.1", port: 0, ...files, origins }, certificate };
}

/** Writes a new certificate and its key to the files. @returns the certificate. */
export async function renewWebCertificate({
  certificateFile,
  keyFile,
}: Pick<WebOptions, "certificateFile" | "keyFile">): Promise<string> {
  const { cert, key } = selfSigned(suite.generateKeyPair("P-256"), "127.0.0.1");
  await writeFile(certificateFile, cert);
  await writeFile(keyFile, key);
  return cert;
}

/** A self-signed certificate, with which a client proves in TLS that it holds a key. */
export function selfSigned(keyPair: KeyPair, ...hosts: readonly string[]): Credential {
  const times = { notBefore: new Date(Date.now() - 60_000), notAfter: new Date(Date.now() + 600_000) };
  const certificate = createSelfSigned(suite, keyPair, { name: "client", hosts, ...times });
  return {
    cert: pemEncode("CERTIFICATE", certificate),
    key: pemEncode("PRIVATE KEY", suite.exportPrivateKey(keyPair.privateKey)),
  };
}

/**
 * Sends the join request of a node that has this key.
 * @param quoteInfo - An attested service demands it.
 */
export function joinAs(
  { node }: WatchedNode,
  keyPair: KeyPair,
  nodeAddress = "127.0.0.1:1",
  quoteInfo?: object,
): Promise<Reply> {
  const body = { publicKey: base64(keyPair.publicKey.spki), nodeAddress, apiAddress: nodeAddress, quoteInfo };
  return call(node, "POST", "/node/join?formats=5", body, selfSigned(keyPair));
}

/** Votes to trust a node, as the member whose key is in the directory of `first`. */
export function trust(first: WatchedNode, nodeId: NodeId): Promise<Reply> {
  return cast(first, first, trustAction(first, nodeId));
}

/** Votes to remove a node. @param via - The node that receives the ballot. */
export function remove(first: WatchedNode, nodeId: NodeId, via: WatchedNode = first): Promise<Reply> {
  return cast(first, via, { type: "remove-node", nodeId });
}

/** Votes to replace the ledger secret. @param current - The seqno of the secret to replace. */
export function rotate(first: WatchedNode, current: number): Promise<Reply> {
  return cast(first, first, { type: "rotate-ledger-secret", current: seqno(current) });
}

/**
 * Casts a ballot of the member whose key is in the directory of `first`. It sends the ballot again
 * while the answer leaves open whether the ballot counts.
 */
export async function cast(first: WatchedNode, via: WatchedNode, action: GovernanceAction): Promise<Reply> {
  const body = signedBy(await memberKey(first), action, first);
  for (;;) {
    const reply = await call(via.node, "POST", "/governance/ballots", body);
    if (reply.status !== 503 && reply.status !== 504) return reply;
  }
}

/** The action that trusts a node at the host that `first` has on record for it. */
export function trustAction(first: WatchedNode, nodeId: NodeId): GovernanceAction {
  const { apiAddress = "127.0.0.1:1" } = first.node.state().nodes.find(({ id }) => id === nodeId) ?? {};
  return { type: "trust-node", nodeId, host: parseAddress(apiAddress).host };
}

/** The key of the member that a node generates when it founds a service without members. */
export async function memberKey({ dir }: Pick<WatchedNode, "dir">): Promise<KeyPair> {
  return suite.importPrivateKey(pemDecode("PRIVATE KEY", await readFile(join(dir, "member0.private.pem"), "utf8")));
}

/**
 * A signed ballot for the service of a node.
 * @param memberId - The member named in the ballot. Default: the owner of the key.
 */
export function signedBy(
  { privateKey, publicKey }: KeyPair,
  action: GovernanceAction,
  serviceOf: { readonly node: Pick<Server, "serviceCertificate"> },
  memberId: string = spkiHash(suite, publicKey.spki),
): object {
  const service = parseCertificate(suite, pemDecode("CERTIFICATE", serviceOf.node.serviceCertificate ?? ""));
  const vote = { action, signedAtMs: Date.now() };
  const bytes = ballotBytes(spkiHash(suite, service.publicKey.spki), vote);
  return { ...vote, memberId, signature: base64(suite.sign(privateKey, bytes)) };
}

/** Matches a `NodeError` with this code. */
export function refused(code: string): unknown {
  return expect.objectContaining({ name: "NodeError", code });
}
