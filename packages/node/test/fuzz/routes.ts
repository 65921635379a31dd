/** Everything that a stranger can send to a running node: requests to every route, and frames. */
import { nativeSuite as suite } from "@sealane/crypto/native";
import { parseSnapshotName } from "@sealane/ledger/snapshot";
import { fromUtf8, utf8 } from "@sealane/wire";
import { FRAME_CHANNEL, FRAME_CONSENSUS, FRAME_FORWARDED } from "@sealane/wire/messages";
import { recordsApp } from "../../src/app/records-app.js";
import { RequestError } from "../../src/base/errors.js";
import type { HOST_ROUTES, SERVICE_ROUTES } from "../../src/base/rights.js";
import type { Output } from "../../src/core/output.js";
import { SIGNING_DEFAULTS } from "../../src/core/state/config.js";
import { nodeIdOf } from "../../src/core/state/identity.js";
import { hostRouteOf } from "../../src/host/api/host-routes.js";
import { snapshotEndpoint } from "../../src/host/api/snapshot-endpoint.js";
import { pastEndpoint } from "../../src/host/past/past-endpoint.js";
import { LoneCore } from "../lone-core.js";
import type { Target } from "./decoders.js";

type Answer = Extract<Output, { type: "respond" }>;

/** Longer than a node takes to answer any request. */
const ANSWER_MS_MAX = 5_000;

/**
 * Sends a request and turns the node until it has answered. There are no files, so the node gets no
 * old entries from them.
 */
export function answerOf(world: LoneCore, method: string, path: string, body: Uint8Array = new Uint8Array(0)): Answer {
  const request = { id: 0, method, path, body };
  world.core.handle({ type: "request", request }, world.nowMs);
  for (const endMs = world.nowMs + ANSWER_MS_MAX; world.nowMs <= endMs; world.nowMs += 1_000) {
    world.core.handle({ type: "tick" }, world.nowMs);
    const outputs = world.settle();
    const reads = outputs.filter((output) => output.type === "read");
    for (const { id } of reads) world.core.handle({ type: "entries", id, entries: [] }, world.nowMs);
    const answer = outputs.find((output) => output.type === "respond");
    if (answer !== undefined) return answer;
  }
  throw new Error(`${method} ${path} is not answered`);
}

type Requests = Readonly<Record<string, readonly [path: string, body?: object]>>;

/** A good request for each route. A route without one does not compile. */
const SERVICE_REQUESTS = {
  "GET /node/state": ["/node/state"],
  "GET /node/network": ["/node/network"],
  "GET /tx": ["/tx?from=1&to=9&limit=3"],
  "GET /tx/:txId": ["/tx/2.1"],
  "GET /tx/:txId/receipt": ["/tx/2.1/receipt?form=json"],
  "GET /tx/:txId/consistency": ["/tx/2.1/consistency?to=2.2&form=json"],
  "GET /node/root": ["/node/root?form=cose"],
  "GET /node/identities": ["/node/identities"],
  "GET /tx/:txId/entry": ["/tx/2.1/entry"],
  "GET /node/log": ["/node/log?after=key"],
  "POST /node/log": ["/node/log", [{ name: "key", text: "a" }]],
  "GET /node/checkpoints": ["/node/checkpoints"],
  "GET /node/checkpoints/file": ["/node/checkpoints/file?path=checkpoint"],
  "GET /node/checkpoints/round": ["/node/checkpoints/round?id=1"],
  "GET /node/backup": ["/node/backup"],
  "GET /node/maps": ["/node/maps?consistency=serializable"],
  "GET /node/maps/:map": ["/node/maps/records?prefix=s&after64=c2E%3D&limit=3&order=descending&at=2.2"],
  "GET /node/maps/:map/history": ["/node/maps/records/history?key=ship&proof=true&at=2.2"],
  "GET /node/maps/:map/changes": [
    "/node/maps/records/changes?prefix64=cw%3D%3D&caller=ada&since=1970-01-01T00:00:00Z&until=2026-01-01T00:00:00Z",
  ],
  "GET /openapi.json": ["/openapi.json"],
  "GET /node/quotes": ["/node/quotes"],
  "GET /node/quotes/self": ["/node/quotes/self"],
  "GET /governance/attestation": ["/governance/attestation?consistency=serializable"],
  "GET /governance/remedies": ["/governance/remedies?consistency=serializable"],
  "POST /node/join": ["/node/join", { publicKey: "AAAA", nodeAddress: "a:1", apiAddress: "b:2" }],
  "PUT /node/addresses": ["/node/addresses", { nodeAddress: "a:1", apiAddress: "b:2" }],
  "POST /node/moved": ["/node/moved", { nodeAddress: "a:1", apiAddress: "b:2" }],
  "PUT /node/release": ["/node/release", { release: "0.2.0", formats: 1, boundTo: 1, migrations: 0 }],
  "GET /node/past": ["/node/past"],
  "GET /node/time": ["/node/time"],
  "PUT /node/statement": ["/node/statement", { after: "2.1", time: 0, statement: { until: 0 } }],
  "PUT /node/past": ["/node/past", { first: 1, firstOnDisk: 1 }],
  "PUT /node/promise": ["/node/promise", { view: 2, round: 1, forMs: 1_000 }],
  "PUT /node/issuer": ["/node/issuer", { issuer: "https://login.example.com" }],
  "GET /node/commit": ["/node/commit"],
  "GET /node/upgrade": ["/node/upgrade?consistency=serializable"],
  "GET /governance": ["/governance?consistency=serializable"],
  "GET /governance/members": ["/governance/members?consistency=serializable"],
  "GET /governance/users": ["/governance/users?after=ada&consistency=serializable"],
  "POST /governance/ballots": ["/governance/ballots", { action: { type: "remove-node" }, signature: "AAAA" }],
} satisfies Record<keyof typeof SERVICE_ROUTES, readonly [path: string, body?: object]>;

const RECORDS_REQUESTS: Requests = {
  "GET /records": ["/records?prefix=a&after=b&limit=3&order=descending&consistency=serializable"],
  "DELETE /records/:key": ["/records/a?if=2.1"],
  "GET /records/:key": ["/records/ship"],
  "GET /records/:key/history": ["/records/ship/history"],
  "GET /records/:key/history at a time": ["/records/ship/history?at=1970-01-01T01:00:00.000%2B01:00"],
  "GET /records/:key/history as a proof": ["/records/ship/history?proof=true&at=2.2"],
  "GET /changes": ["/changes?prefix=s&from=1&limit=3&times=true"],
  "GET /changes as an export": [
    "/changes?proof=true&prefix=s-&since=1970-01-01T00:00:00Z&until=2026-01-01T00:00:00Z&cursor=0-1-0",
  ],
  "POST /events": ["/events?prefix=a%2F", { value: { total: 900 } }],
  "GET /events": ["/events?prefix=a%2F&caller=ada&since=1970-01-01T00:00:00Z&limit=3&order=descending"],
  "GET /events/own/:txId": ["/events/own/2.1?prefix=a%2F"],
  "POST /records with conditions": ["/records?atomic=true", { records: [{ key: "none", remove: true, if: "absent" }] }],
  "POST /records": [
    "/records?if=absent",
    {
      records: [
        ["ship", { name: "Vega" }],
        ["berth", 4],
      ],
    },
  ],
  "PUT /records/:key": ["/records/ship?if=absent", { value: { name: "Vega", berth: 4 } }],
};

/**
 * One target for the address of each request, and one for its body.
 * @throws Error when a route of the records application has no good request here, or when a good
 * request does not reach its route.
 */
export function routes(world: LoneCore): Target[] {
  for (const { method, segments } of recordsApp.routes) {
    const name = `${method} /${segments.join("/")}`;
    if (RECORDS_REQUESTS[name] === undefined) throw new Error(`add a good request for ${name}`);
  }
  const requests: Requests = { ...SERVICE_REQUESTS, ...RECORDS_REQUESTS };
  return Object.entries(requests).flatMap(([route, [path, body]]) => {
    const method = route.slice(0, route.indexOf(" "));
    const good = body === undefined ? undefined : utf8(JSON.stringify(body));
    const send = (asked: string, sent: Uint8Array | undefined) => sendTo(world, method, asked, sent);
    const { status } = answerOf(world, method, `/${printable(utf8(path))}`, good);
    // This service is not attested, so it has no quotes and no rules. Nor has it an event yet.
    const isAbsent = /quotes|attestation|remedies|events\/own/.test(route);
    if ((status === 404 && !isAbsent) || status === 405) throw new Error(`${route} is not reached: ${status}`);
    const byPath: Target = {
      ...{ name: `${route}: address`, form: "bytes", sender: "anybody", samples: [utf8(path)], share: 0.2 },
      run: (input) => send(`/${printable(input)}`, good),
    };
    if (good === undefined) return [byPath];
    const byBody: Target = {
      ...{ name: `${route}: body`, form: "json", sender: "anybody", samples: [good], share: 0.2 },
      run: (input) => send(path, input),
    };
    return [byPath, byBody];
  });
}

/** @throws Error when the node fails. A stranger must not make it fail. */
function sendTo(world: LoneCore, method: string, path: string, body?: Uint8Array): void {
  const answer = answerOf(world, method, path, body);
  if (answer.status === 500) throw new Error(`${method} ${path}: ${fromUtf8(answer.body)}`);
}

/**
 * Receipts of transactions whose signature covers as many entries as a primary leaves unsigned. The
 * node hashes all of them for each receipt.
 */
export function receiptsUnderLargeSignature(): Target {
  const world = new LoneCore();
  world.settle();
  const first = world.core.state(world.nowMs).lastSeqno + 1;
  for (let key = 1; key < SIGNING_DEFAULTS.entriesMax; key++) world.request("PUT", `/records/${key}`, { value: key });
  world.settle();
  const samples = ["json", "cose"].map((form) => utf8(`/tx/2.${first}/receipt?form=${form}`));
  return {
    ...{ name: "receipt under a large signature", form: "bytes", sender: "anybody", samples, share: 0.3 },
    run: (input) => sendTo(world, "GET", `/${printable(input)}`),
  };
}

const SNAPSHOT = "snapshot_61_62.committed";
const HOST_REQUESTS = {
  "GET /health": ["/health"],
  "GET /node/session": ["/node/session"],
  "GET /node/snapshot": ["/node/snapshot?since=5"],
  "GET /node/snapshot/:name": [`/node/snapshot/${SNAPSHOT}`],
  "GET /node/entries/:seqno": ["/node/entries/5?through=9&bytes=100"],
  "GET /node/chunk/:seqno": ["/node/chunk/5"],
} satisfies Record<keyof typeof HOST_ROUTES, readonly [path: string]>;

/** What the host answers without the core: one target for the address, and one for the range. */
export function hostRoutes(): Target[] {
  const store = {
    newestName: async () => parseSnapshotName(SNAPSHOT),
    size: async (name: string) => (name === SNAPSHOT ? 100 : undefined),
    pieces: async function* () {},
  };
  const endpoint = snapshotEndpoint(store, { serviceSince: 1, snapshotSender: () => "anybody" });
  const files = { readChecked: async () => [utf8("entry")], checkedChunk: async () => undefined };
  const past = pastEndpoint(files, { isTrustedNode: () => true }, { failed() {}, worked() {} });
  const send = async (path: string, range: string): Promise<void> => {
    const route = hostRouteOf(path);
    if (route === undefined || !/snapshot|:seqno/.test(route)) return; // These get to no endpoint.
    try {
      const answer = await (route.endsWith(":seqno") ? past : endpoint).handle({
        method: "GET",
        path,
        headers: { range },
      });
      if ("done" in answer) answer.done();
    } catch (error) {
      // The host would answer any other error with status 500.
      if (!(error instanceof RequestError)) throw new Error(`the host failed on ${path}`, { cause: error });
    }
  };
  const target = { form: "bytes", sender: "anybody", share: 0.2 } as const;
  const paths = Object.values(HOST_REQUESTS).map(([path]) => utf8(path));
  return [
    { ...target, name: "host: address", samples: paths, run: (input) => send(`/${printable(input)}`, "bytes=0-9") },
    {
      ...{ ...target, name: "host: range", samples: [utf8("bytes=0-9"), utf8("bytes=5-")] },
      run: (input) => send(`/node/snapshot/${SNAPSHOT}`, printable(input)),
    },
  ];
}

/** Frames of all types in the name of a peer, from a stranger without its keys. */
export function frames(samples: readonly Uint8Array[]): Target[] {
  const { publicKey } = suite.generateKeyPair("P-384");
  const peer = nodeIdOf(suite, publicKey);
  const addresses = { nodeAddress: "127.0.0.1:3", apiAddress: "127.0.0.1:4" };
  const { core } = new LoneCore({}, { type: "join", nodes: [{ id: peer, status: "trusted", ...addresses }] });
  return ([FRAME_CHANNEL, FRAME_CONSENSUS, FRAME_FORWARDED] as const).map(
    (type): Target => ({
      ...{ name: `frame of type ${type}`, form: "bytes", sender: "anybody", samples, share: 1 },
      run: (input) => core.handleFrame(peer, type, input, 0, "192.0.2.1"),
    }),
  );
}

/**
 * Makes an address of the only characters that the host lets through. These characters stay as they
 * are.
 */
function printable(input: Uint8Array): string {
  return Array.from(input.subarray(1, 4_096), (byte) => String.fromCharCode(0x21 + ((byte + 61) % 94))).join("");
}
