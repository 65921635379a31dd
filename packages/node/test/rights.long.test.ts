/**
 * Checks the table of rights against a real service. For each key that a thief may hold, it sends
 * every request in every way, and every message between nodes, and compares the outcome with the
 * table. `rights-costs.test.ts` checks the column of costs.
 */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { virtualQuote } from "@sealane/attestation/policy";
import { type KeyPair, pemDecode } from "@sealane/crypto";
import { nativeSuite as suite, nativeKeyWrapping as wrapping } from "@sealane/crypto/native";
import { map, utf8Text } from "@sealane/kv";
import { type TcpTransport, tcp } from "@sealane/transport/tcp";
import { base64, equalBytes, type NodeId, seqno, view } from "@sealane/wire";
import { givenShareBytes, parseAttestationState } from "@sealane/wire/api";
import {
  type ConsensusMessage,
  ELECTION_REGULAR,
  encodeConsensus,
  encodeForwardedHeader,
  type ForwardedHeader,
  FRAME_CONSENSUS,
  FRAME_FORWARDED,
} from "@sealane/wire/messages";
import { encodeCalls, encodeReplies, SESSION_PATH } from "@sealane/wire/session";
import { Agent, fetch } from "undici";
import { expect, it, onTestFinished } from "vitest";
import {
  ENDPOINTS,
  HOST_ROUTES,
  MESSAGES,
  type PeerStanding,
  PREFLIGHT,
  type Right,
  SERVICE_ROUTES,
  type Sender,
  type Way,
} from "../src/base/rights.js";
import { nodeIdOf } from "../src/core/state/identity.js";
import { authenticated, changes, defineApp, everyone, history, type RunningNode, read, write } from "../src/index.js";
import { BareNode, request } from "./bare-node.js";
import { bytesOf, callOf, SessionClient } from "./session-client.js";
import {
  type Credential,
  call,
  copyOf,
  joinAs,
  joined,
  memberKey,
  remove,
  selfSigned,
  signedBy,
  trust,
  WatchedNode,
  webPort,
} from "./support.js";

/** An application that recognizes its users by their certificates. */
const user = suite.generateKeyPair("P-384");
const userTls = selfSigned(user);
const notes = map("notes", { key: utf8Text, value: utf8Text });
const NOTES = {
  name: "notes",
  authenticate: [
    {
      identify({ callerCertificate = new Uint8Array(0) }) {
        const isUser = equalBytes(callerCertificate, pemDecode("CERTIFICATE", userTls.cert));
        return isUser ? { id: "ada", roles: [] } : undefined;
      },
    },
  ],
  endpoints: {
    "GET /notes/:id": read({ allow: authenticated, handler: () => ({}) }),
    "PUT /notes/:id": write({ allow: authenticated, handler: (tx) => tx.map(notes).put("a", "b") }),
    "GET /notes/:id/history": history({ allow: authenticated, map: notes, key: () => "a" }),
    "GET /notes": changes({ allow: authenticated, map: notes, prefix: () => "" }),
  },
} as const;
const app = defineApp({ ...NOTES, inspect: everyone }); // `callers.test.ts` checks services that show less

/** Only an attested node answers these. The second test tries them. */
const ATTESTED = /^\w+ \/(node\/quotes|node\/recovery|governance\/(attestation|remedies))/;
const RIGHTS: Readonly<Record<string, Right>> = {
  ...Object.fromEntries(Object.entries({ ...HOST_ROUTES, ...SERVICE_ROUTES }).filter(([name]) => !ATTESTED.test(name))),
  "GET /notes/:id": ENDPOINTS.read,
  "PUT /notes/:id": ENDPOINTS.write,
  "GET /notes/:id/history": ENDPOINTS.history,
  "GET /notes/:id/history?at": ENDPOINTS.history,
  "GET /notes/:id/history?proof": ENDPOINTS.history,
  "GET /notes?proof": ENDPOINTS.history,
};

interface Thief {
  readonly has: string;
  /** The senders of the table that the thief can act as. */
  readonly is: readonly Sender[];
  readonly tls?: Credential;
  /** Signs the ballots that the thief casts in a member's name. */
  readonly signer?: KeyPair;
  /** Speaks the channel with a stolen node key. */
  readonly node?: BareNode;
  /** What that node is to the service. */
  readonly standing?: PeerStanding;
}

/**
 * The service closes its channel to a removed node after this time. The test needs the channel
 * until its end, even on a busy machine.
 */
const ELECTION_TIMEOUT_MS = 120_000;

/** The origin of the pages that may use the port for web pages. */
const PAGE = "https://app.example.com";

/** A service of two real nodes, and everyone else who has a key in it. */
async function world() {
  const { web, certificate: webCertificate } = await webPort(PAGE);
  const options = { app, snapshotEvery: 5, electionTimeoutMs: ELECTION_TIMEOUT_MS, web };
  const primary = await WatchedNode.start({ ...options, readLease: { clockDriftMax: 0.01 }, service: { type: "new" } });
  const backup = await joined(primary, options);
  const trusted = await BareNode.join(primary);
  const removed = await BareNode.join(primary);
  expect(await remove(primary, removed.id)).toMatchObject({ status: 200 });
  await primary.until(() =>
    primary.node.state().nodes.some(({ id, retiredCommitted }) => id === removed.id && retiredCommitted),
  );
  const pending = suite.generateKeyPair("P-384");
  expect(await joinAs(primary, pending, "127.0.0.1:3")).toMatchObject({ status: 200 });
  const absent = suite.generateKeyPair("P-384");
  await joinAs(primary, absent);
  await trust(primary, nodeIdOf(suite, absent.publicKey));
  return { primary, backup, trusted, removed, pending, absent, member: await memberKey(primary), webCertificate };
}
type World = Awaited<ReturnType<typeof world>>;

const NOBODY: Thief = { has: "nothing", is: ["anybody", "inspector", "recorded"] };

function thievesIn({ trusted, removed, pending, member }: World): readonly Thief[] {
  return [
    NOBODY,
    {
      has: "a pending node's key",
      is: ["anybody", "inspector", "recorded", "joiner"],
      tls: selfSigned(pending),
      signer: pending,
    },
    {
      has: "a trusted node's key",
      is: ["anybody", "inspector", "recorded", "node"],
      tls: selfSigned(trusted.keyPair),
      signer: trusted.keyPair,
      node: trusted,
      standing: "trusted",
    },
    {
      has: "a removed node's key",
      is: ["anybody", "inspector", "recorded"],
      tls: selfSigned(removed.keyPair),
      signer: removed.keyPair,
      node: removed,
      standing: "removed",
    },
    {
      has: "a member's key",
      is: ["anybody", "inspector", "recorded", "member"],
      tls: selfSigned(member),
      signer: member,
    },
    { has: "a user's key", is: ["anybody", "inspector", "recorded", "user"], tls: userTls, signer: user },
  ];
}

interface Request {
  readonly path: string;
  readonly body?: unknown;
}

/** One request for each route, which `target` grants to anyone who may send it. */
async function requestsTo(
  target: WatchedNode,
  world: World,
  signer: KeyPair,
): Promise<Readonly<Record<string, Request>>> {
  const { primary, pending, member, trusted } = world;
  const { committed } = target.node.state();
  const snapshot = await latestSnapshot(target);
  const { nodeAddress = "", apiAddress = "" } = primary.node.state().nodes.find(({ id }) => id === trusted.id) ?? {};
  const spki = base64(pending.publicKey.spki);
  // The ballot counts but has no effect, because that node already leads.
  const action = { type: "transfer-primary", nodeId: primary.node.nodeId, view: view(2) } as const;
  return {
    "GET /health": { path: "/health" },
    "GET /node/session": { path: SESSION_PATH },
    "GET /node/snapshot": { path: "/node/snapshot" },
    "GET /node/snapshot/:name": { path: snapshot },
    "GET /node/entries/:seqno": { path: "/node/entries/1" },
    "GET /node/chunk/:seqno": { path: "/node/chunk/1" },
    "GET /node/past": { path: "/node/past" },
    "GET /node/time": { path: "/node/time" },
    "PUT /node/statement": { path: "/node/statement", body: { after: "2.1", time: 0, statement: { until: 9e15 } } },
    "PUT /node/past": { path: "/node/past", body: { first: 1, firstOnDisk: 1 } },
    "GET /node/state": { path: "/node/state" },
    "GET /node/network": { path: "/node/network" },
    "GET /tx": { path: "/tx" },
    "GET /tx/:txId": { path: `/tx/${committed}` },
    "GET /tx/:txId/receipt": { path: `/tx/${committed}/receipt` },
    "GET /tx/:txId/consistency": { path: `/tx/${committed}/consistency` },
    "GET /node/root": { path: "/node/root" },
    "GET /node/identities": { path: "/node/identities" },
    "GET /tx/:txId/entry": { path: `/tx/${committed}/entry` },
    "GET /node/log": { path: "/node/log" },
    "POST /node/log": { path: "/node/log", body: [] },
    "GET /node/checkpoints": { path: "/node/checkpoints" },
    "GET /node/checkpoints/file": { path: "/node/checkpoints/file?path=checkpoint" },
    "GET /node/checkpoints/round": { path: "/node/checkpoints/round?id=1" },
    "GET /node/backup": { path: "/node/backup" },
    "GET /node/maps": { path: "/node/maps" },
    // `maps.test.ts` checks private maps.
    "GET /node/maps/:map": { path: "/node/maps/public:a" },
    "GET /node/maps/:map/history": { path: "/node/maps/public:a/history?key=a" },
    "GET /node/maps/:map/changes": { path: "/node/maps/public:a/changes" },
    "GET /openapi.json": { path: "/openapi.json" },
    "POST /node/join": {
      path: "/node/join?formats=5",
      body: { publicKey: spki, nodeAddress: "127.0.0.1:3", apiAddress: "127.0.0.1:3" },
    },
    "PUT /node/addresses": { path: "/node/addresses", body: { nodeAddress, apiAddress } },
    "POST /node/moved": { path: "/node/moved", body: { nodeAddress, apiAddress } },
    "PUT /node/release": {
      path: "/node/release",
      body: { release: "0.2.0", formats: 1, boundTo: 1, migrations: 0 },
    },
    "PUT /node/promise": { path: "/node/promise", body: { view: 2, round: 1, forMs: 1_000 } },
    "PUT /node/issuer": { path: "/node/issuer", body: { issuer: "https://login.example.com" } },
    "GET /node/commit": { path: "/node/commit" },
    "GET /node/upgrade": { path: "/node/upgrade" },
    "GET /governance": { path: "/governance" },
    "GET /governance/members": { path: "/governance/members" },
    "GET /governance/users": { path: "/governance/users" },
    "POST /governance/ballots": {
      path: "/governance/ballots",
      body: signedBy(signer, action, primary, nodeIdOf(suite, member.publicKey)),
    },
    "POST /tx": { path: "/tx", body: Buffer.from("PUT /notes/a\n") },
    "GET /notes/:id": { path: "/notes/a" },
    "PUT /notes/:id": { path: "/notes/a" },
    "GET /notes/:id/history": { path: "/notes/a/history" },
    "GET /notes/:id/history?at": { path: `/notes/a/history?at=${committed}` },
    "GET /notes/:id/history?proof": { path: "/notes/a/history?proof=true" },
    "GET /notes?proof": { path: "/notes?proof=true&since=1970-01-01T00:00:00Z&until=1971-01-01T00:00:00Z" },
  };
}

/** Asks until the node has a snapshot. */
async function latestSnapshot({ node }: WatchedNode): Promise<string> {
  const dispatcher = new Agent({ connect: { ca: node.serviceCertificate ?? "" } });
  for (;;) {
    const { status, headers, body } = await fetch(`${node.apiUrl}/node/snapshot`, { dispatcher, redirect: "manual" });
    await body?.cancel();
    if (status === 308) return headers.get("location") ?? "";
  }
}

/** A port of a node. */
type Port = Pick<RunningNode, "apiUrl" | "apiAddress" | "serviceCertificate">;

/** A client that sends each request over HTTPS. */
class HttpsClient {
  readonly #port: Port;
  readonly #dispatcher: Agent;

  /** @param port - Without a certificate, the client takes any, as for a waiting node. */
  constructor(port: Port, tls: Credential | undefined) {
    this.#port = port;
    const { serviceCertificate: ca } = port;
    const trusts = ca === undefined ? { rejectUnauthorized: false } : { ca };
    this.#dispatcher = new Agent({ connect: { ...trusts, ...tls }, connections: 1 });
  }

  /** Follows redirects. */
  async isGranted(method: string, { path, body }: Request): Promise<boolean> {
    const init = {
      method,
      dispatcher: this.#dispatcher,
      headers: { "content-type": "application/json", ...(method === "OPTIONS" && { origin: PAGE }) },
      ...(body === undefined ? {} : { body: bytesOf(body) }),
    };
    const response = await fetch(this.#port.apiUrl + path, init);
    await response.arrayBuffer();
    return response.status < 400;
  }

  close(): Promise<void> {
    return this.#dispatcher.close();
  }
}

/** For each route, whether the request was granted. */
type Outcomes = Record<string, boolean>;

async function asClient(
  world: World,
  target: WatchedNode,
  { is, tls, signer = user }: Thief,
  way: Exclude<Way, "forwarded">,
) {
  const [granted, expected]: [Outcomes, Outcomes] = [{}, {}];
  const requests = await requestsTo(target, world, signer);
  const port = way === "client" ? target.node : webPortOf(target, world);
  const client = new HttpsClient(port, tls);
  const session = await SessionClient.open(port, tls);
  granted.preflight = await client.isGranted("OPTIONS", { path: "/notes/a" });
  expected.preflight = PREFLIGHT.ways.some((allowed) => allowed === way);
  for (const [route, { sender, ways }] of Object.entries(RIGHTS)) {
    const request = requests[route];
    if (request === undefined) throw new Error(`this test has no request for ${route}`);
    const [method = ""] = route.split(" ");
    // At the port for web pages, no key proves anything.
    const isExpected = ways.includes(way) && (way === "client" ? is : NOBODY.is).includes(sender);
    if (request.path !== SESSION_PATH) {
      granted[route] = await client.isGranted(method, request);
      expected[route] = isExpected;
    }
    granted[`${route} in a session`] = await isGrantedIn(session, world.primary, tls, method, request);
    expected[`${route} in a session`] = isExpected && !(route in HOST_ROUTES);
  }
  await client.close();
  return { granted, expected };
}

function webPortOf({ node }: WatchedNode, { webCertificate }: Pick<World, "webCertificate">): Port {
  const { webAddress = "" } = node;
  return { apiUrl: `https://${webAddress}`, apiAddress: webAddress, serviceCertificate: webCertificate };
}

/** Sends a request in a session. If the node redirects it, a session with the primary takes it. */
async function isGrantedIn(
  session: SessionClient,
  primary: WatchedNode,
  tls: Credential | undefined,
  method: string,
  { path, body }: Request,
): Promise<boolean> {
  const call = callOf(session.nextId(), method, path, body);
  const { status = 0, headers = {} } = (await session.ask(call)).get(call.id) ?? {};
  if (status !== 307) return status < 400;
  expect(headers.location).toBe(primary.node.apiUrl + path);
  return isGrantedIn(await SessionClient.open(primary.node, tls), primary, tls, method, { path, body });
}

/** Sends the requests as a backup that claims to forward them for a client. */
async function asBackup(world: World, { is, signer = user }: Thief, node: BareNode) {
  const [granted, expected]: [Outcomes, Outcomes] = [{}, {}];
  const requests = await requestsTo(world.primary, world, signer);
  for (const [route, { sender, ways }] of Object.entries(RIGHTS)) {
    const { path = "", body } = requests[route] ?? {};
    const { status } = await node.forward(request(route.split(" ")[0] ?? "", path, body));
    granted[route] = status < 400;
    expected[route] = ways.includes("forwarded") && is.includes(sender);
  }
  return { granted, expected };
}

/** One message of each kind. None of them harms the primary. */
const CONSENSUS: Readonly<Record<ConsensusMessage["type"], ConsensusMessage>> = {
  "append-entries": {
    ...{ type: "append-entries", seqno: seqno(0), prevSeqno: seqno(0), commitSeqno: seqno(0) },
    ...{ view: view(1), prevView: view(0), viewOfSeqno: view(0) },
  },
  "append-entries-response": { type: "append-entries-response", view: view(1), lastSeqno: seqno(0), success: true },
  "request-vote": {
    ...{ type: "request-vote", view: view(1), lastCommittableSeqno: seqno(0), viewOfLastCommittableSeqno: view(0) },
    election: ELECTION_REGULAR,
  },
  "request-vote-response": { type: "request-vote-response", view: view(1), granted: true, election: ELECTION_REGULAR },
  "propose-request-vote": { type: "propose-request-vote", view: view(1) },
};
const UNKNOWN = { id: 1_000_000, headers: {}, body: new Uint8Array(0) };
const FORWARDED: Readonly<Record<ForwardedHeader["type"], readonly [header: Uint8Array, body: Uint8Array]>> = {
  calls: [
    encodeForwardedHeader({ type: "calls", view: view(2) }),
    encodeCalls([{ ...UNKNOWN, method: "GET", path: "/health" }]),
  ],
  replies: [
    encodeForwardedHeader({ type: "replies", view: view(2) }),
    encodeReplies([{ ...UNKNOWN, more: false, status: 200 }]),
  ],
};

/** The kinds of messages from a node that the primary has accepted since event number `from`. */
function heardFrom({ events }: WatchedNode, id: NodeId, from: number): Set<string> {
  const heard = events.slice(from).flatMap((event) => {
    if (!("peer" in event) || event.peer !== id || !("direction" in event) || event.direction !== "received") return [];
    if (event.type === "header") return [event.kind];
    return event.type === "forwarded" ? [event.what] : [];
  });
  return new Set(heard);
}

/** The kinds of messages with which nodes have agreed on keys. Each end takes two of them. */
function exchangedBy(...nodes: readonly WatchedNode[]): Set<string> {
  const steps = nodes.flatMap(({ events }) => events.flatMap((event) => (event.type === "exchange" ? event.step : [])));
  return new Set(steps.filter((step) => step.endsWith("-received")).map((step) => step.replace("-received", "")));
}

/**
 * Sends a message of each kind in the name of a trusted node that has no channel yet. The messages
 * are encrypted with another key than the channel's. A thief of a ledger secret can try no more,
 * because no request uses such a secret.
 * @returns the kinds that the primary accepted.
 */
async function asNodeWithout(
  keys: "the ledger secret" | "any key",
  { primary, trusted, absent }: World,
): Promise<Set<string>> {
  const { nodeId, nodeAddress } = primary.node;
  const id = nodeIdOf(suite, absent.publicKey);
  const key = suite.aead(keys === "any key" ? suite.randomBytes(32) : trusted.ledgerSecret);
  const transport: TcpTransport = await tcp({
    self: id,
    listen: { host: "127.0.0.1", port: 0 },
    onFrame: () => "unproven",
  });
  onTestFinished(() => transport.close());
  transport.setPeer(nodeId, nodeAddress);
  const from = primary.events.length;
  const seal = (header: Uint8Array, plaintext: Uint8Array): Uint8Array[] => {
    // The key id, then the counter.
    const nonce = Uint8Array.of(0, 0, 0, 0, 1, 0, 0, 0, 0, 0, 0, 0);
    const { ciphertext, tag } = key.seal(nonce, header, plaintext);
    return [header, nonce, tag, ciphertext];
  };
  const frames = [
    ...Object.values(CONSENSUS).map(
      (message) => [FRAME_CONSENSUS, seal(encodeConsensus(message), new Uint8Array(0))] as const,
    ),
    ...Object.values(FORWARDED).map(([header, body]) => [FRAME_FORWARDED, seal(header, body)] as const),
  ];
  for (const [type, parts] of frames) transport.send(nodeId, type, parts);
  const refused = () => primary.events.slice(from).filter((event) => event.type === "rejected" && event.peer === id);
  await primary.until(() => refused().length >= frames.length);
  return heardFrom(primary, id, from);
}

it("each holder of a key can do what the table of rights says, and no more", async () => {
  const all = await world();
  const { primary, backup } = all;
  // Not the pending node: the service forgets it when it stops asking.
  const members = () => primary.node.state().nodes.filter(({ status }) => status !== "pending");
  const before = members();
  for (const thief of thievesIn(all)) {
    const { has, node, standing } = thief;
    for (const [target, way] of [
      [primary, "client"],
      [backup, "client"],
      [primary, "web"],
      [backup, "web"],
    ] as const) {
      const { granted, expected } = await asClient(all, target, thief, way);
      expect({ has, way, granted }).toEqual({ has, way, granted: expected });
    }
    if (node === undefined || standing === undefined) continue;
    if (standing === "trusted") {
      const { granted, expected } = await asBackup(all, thief, node);
      expect({ has, granted }).toEqual({ has, granted: expected });
    } // A removed node can forward nothing, as the kinds of messages below show.

    const from = primary.events.length;
    for (const message of Object.values(CONSENSUS)) node.send(message);
    for (const [header, body] of Object.values(FORWARDED)) node.sendEncrypted(header, body);
    await node.exchangeKeys();
    const kinds = Object.entries({ ...MESSAGES.consensus, ...MESSAGES.forwarded });
    const accepted = kinds.filter(([, senders]: [string, readonly PeerStanding[]]) => senders.includes(standing));
    expect([has, heardFrom(primary, node.id, from)]).toEqual([has, new Set(accepted.map(([kind]) => kind))]);
  }
  for (const keys of ["the ledger secret", "any key"] as const)
    expect(await asNodeWithout(keys, all)).toEqual(new Set());
  expect(exchangedBy(primary, backup)).toEqual(new Set(Object.keys(MESSAGES.channel)));
  expect([primary.node.state().role, members()]).toEqual(["primary", before]);
});

const ATTESTED_RIGHTS = Object.entries<Right>({ ...HOST_ROUTES, ...SERVICE_ROUTES }).filter(
  ([route]) => !(route in RIGHTS),
);

const ALL_BUT_SESSIONS = Object.entries<Right>({ ...HOST_ROUTES, ...SERVICE_ROUTES }).filter(
  ([route]) => route !== "GET /node/session",
);
/** A node that waits for shares serves nothing else. Its state is empty, so anybody may see it. */
const WHILE_WAITING = /^\w+ \/(health|node\/state|node\/recovery)/;

/** An attested service that hides from strangers, and a node that waits for shares. */
async function attestedWorld() {
  const { web, certificate: webCertificate } = await webPort(PAGE);
  const options = { app: defineApp(NOTES), web, attestation: { type: "virtual" } } as const;
  const [member, shareless] = [suite.generateKeyPair("P-384"), suite.generateKeyPair("P-384")];
  const { publicKey: encryptionKey } = wrapping.generateKeyPair();
  const holder = { certificate: selfSigned(member).cert, encryptionKey };
  const found = (...members: (string | typeof holder)[]) =>
    WatchedNode.start({ ...options, electionTimeoutMs: ELECTION_TIMEOUT_MS, service: { type: "new", members } });

  const stopped = await found(holder, selfSigned(shareless).cert);
  await stopped.node.stop();
  const dataDir = await copyOf(stopped.dir);
  const waiting = await WatchedNode.start({ ...options, dataDir, service: { type: "recover" } });

  const primary = await found(holder);
  await writeFile(join(primary.dir, "member0.private.pem"), selfSigned(member).key); // for `trust`
  const backup = await joined(primary, options);
  const { body } = await call(primary.node, "GET", "/governance/attestation", undefined, selfSigned(member));
  const quoteOf = (id: NodeId) => virtualQuote(id, parseAttestationState(body).hostData[0] ?? "");
  const trusted = await BareNode.join(primary, quoteOf);
  return { waiting, primary, backup, trusted, member, shareless, quoteOf, webCertificate };
}

/** A request that the route grants to anyone who may send it. A wrong share is taken too. */
function attestedRequest(route: string, { node }: WatchedNode, { publicKey, privateKey }: KeyPair): Request {
  const [method, path = ""] = route.replace(":seqno", "1").split(" ");
  if (method === "GET") return { path };
  const share = new Uint8Array(44).fill(7);
  const signature = base64(suite.sign(privateKey, givenShareBytes(node.nodeId, share)));
  return { path, body: { publicKey: base64(publicKey.spki), share: base64(share), signature } };
}

it("the routes of attestation grant what the table says, also to a stranger", async () => {
  const all = await attestedWorld();
  const { waiting, primary, backup, trusted, member, shareless, quoteOf } = all;
  const [stranger, pending] = [suite.generateKeyPair("P-384"), suite.generateKeyPair("P-384")];
  const quote = quoteOf(nodeIdOf(suite, pending.publicKey));
  expect(await joinAs(primary, pending, "127.0.0.1:3", quote)).toMatchObject({ status: 200 });
  for (const other of [undefined, quote])
    expect(await joinAs(primary, stranger, "127.0.0.1:4", other)).toMatchObject({ status: 403 });

  const thieves: readonly Thief[] = [
    { has: "nothing", is: ["anybody"] },
    { has: "a stranger's key", is: ["anybody"], tls: selfSigned(stranger), signer: stranger },
    { has: "a user's key", is: ["anybody"], tls: userTls, signer: user },
    { has: "a pending node's key", is: ["anybody"], tls: selfSigned(pending), signer: pending },
    { has: "a node's key", is: ["anybody", "inspector"], tls: selfSigned(trusted.keyPair), signer: trusted.keyPair },
    // That member is only in the ledger of the waiting node.
    { has: "the key of a member without a share", is: ["anybody"], tls: selfSigned(shareless), signer: shareless },
    { has: "a member's key", is: ["anybody", "inspector", "member"], tls: selfSigned(member), signer: member },
  ];
  const [granted, expected]: [Outcomes, Outcomes] = [{}, {}];
  for (const { has, is, tls, signer = stranger } of thieves) {
    for (const [name, target] of Object.entries({ primary, backup, waiting })) {
      const waits = target === waiting;
      const { apiUrl, apiAddress } = target.node;
      const own: Port = waits ? { apiUrl, apiAddress, serviceCertificate: undefined } : target.node;
      for (const way of ["client", "web"] as const) {
        const port = way === "client" ? own : webPortOf(target, all);
        const client = new HttpsClient(port, tls);
        const session = waits ? undefined : await SessionClient.open(port, tls);
        for (const [route, { sender, ways }] of waits ? ALL_BUT_SESSIONS : ATTESTED_RIGHTS) {
          const [method = ""] = route.split(" ");
          const request = attestedRequest(route, target, signer);
          const label = `${has}: ${route} at the ${name} node, by ${way}`;
          const isServed = waits ? WHILE_WAITING.test(route) : !(route in HOST_ROUTES);
          const mayAsk = (way === "client" ? is : ["anybody"]).includes(sender) || (waits && sender === "inspector");
          granted[label] = await client.isGranted(method, request);
          expected[label] = isServed && ways.includes(way) && mayAsk;
          if (session === undefined) continue;
          granted[`${label} in a session`] = await isGrantedIn(session, primary, tls, method, request);
          expected[`${label} in a session`] = expected[label];
        }
        await client.close();
      }
    }
  }
  // A forwarded request has the rights of a client without a key.
  for (const [route, { sender, ways }] of ATTESTED_RIGHTS) {
    const { path, body } = attestedRequest(route, primary, member);
    granted[`${route} forwarded`] =
      (await trusted.forward(request(route.split(" ")[0] ?? "", path, body))).status < 400;
    expected[`${route} forwarded`] = ways.includes("forwarded") && sender === "anybody";
  }
  expect(granted).toEqual(expected);
});
