/** Checks what a request costs a node before its sender has proven anything. */
import { nativeSuite as suite } from "@sealane/crypto/native";
import { base64 } from "@sealane/wire";
import { expect, it } from "vitest";
import { ENDPOINTS, SERVICE_ROUTES } from "../src/base/rights.js";
import { readMember } from "../src/core/state/identity.js";
import { LoneCore } from "./lone-core.js";
import { selfSigned } from "./support.js";

const member = readMember(suite, selfSigned(suite.generateKeyPair("P-384")).cert);
const joiner = suite.generateKeyPair("P-384");
const addresses = { nodeAddress: "127.0.0.1:3", apiAddress: "127.0.0.1:4" };

type Requests<Route extends string> = Readonly<Record<Route, readonly [path: string, body?: unknown]>>;

/** A route without a request does not compile. */
const SERVICE_REQUESTS: Requests<keyof typeof SERVICE_ROUTES> = {
  "GET /node/state": ["/node/state"],
  "GET /node/network": ["/node/network"],
  "GET /tx": ["/tx"],
  "GET /tx/:txId": ["/tx/2.1"],
  "GET /tx/:txId/receipt": ["/tx/2.1/receipt"],
  "GET /tx/:txId/consistency": ["/tx/2.1/consistency?to=2.2"],
  "GET /node/root": ["/node/root?consistency=serializable"],
  "GET /node/identities": ["/node/identities"],
  "GET /tx/:txId/entry": ["/tx/2.1/entry"],
  "POST /tx": ["/tx", {}],
  "GET /node/log": ["/node/log"],
  "POST /node/log": ["/node/log", []],
  "GET /node/checkpoints": ["/node/checkpoints"],
  "GET /node/checkpoints/file": ["/node/checkpoints/file?path=checkpoint"],
  "GET /node/checkpoints/round": ["/node/checkpoints/round?id=1"],
  "GET /node/backup": ["/node/backup"],
  "GET /node/maps": ["/node/maps"],
  "GET /node/maps/:map": ["/node/maps/records"],
  "GET /node/maps/:map/history": ["/node/maps/records/history?key=a"],
  "GET /node/maps/:map/changes": ["/node/maps/records/changes"],
  "GET /openapi.json": ["/openapi.json"],
  "GET /node/quotes": ["/node/quotes"],
  "GET /node/quotes/self": ["/node/quotes/self"],
  "GET /governance/attestation": ["/governance/attestation?consistency=serializable"],
  "GET /governance/remedies": ["/governance/remedies?consistency=serializable"],
  "POST /node/join": ["/node/join", { publicKey: base64(joiner.publicKey.spki), ...addresses }],
  "PUT /node/addresses": ["/node/addresses", addresses],
  "POST /node/moved": ["/node/moved", addresses],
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
  "GET /governance/users": ["/governance/users?consistency=serializable"],
  "POST /governance/ballots": [
    "/governance/ballots",
    {
      action: { type: "remove-node", nodeId: "0a".repeat(32) },
      ...{ signedAtMs: 0, memberId: member.id, signature: base64(suite.sign(joiner.privateKey, new Uint8Array(1))) },
    },
  ],
};
const ENDPOINT_REQUESTS: Requests<keyof typeof ENDPOINTS> = {
  read: ["/records/a"],
  write: ["/records/a", { value: 1 }],
  history: ["/records/a/history"],
};

it("a request costs no more than the table says, until its sender has proven something", () => {
  const node = new LoneCore({}, { type: "new", members: [member] });
  node.settle();
  const requests = { ...SERVICE_REQUESTS, ...ENDPOINT_REQUESTS };
  for (const [name, { cost }] of Object.entries({ ...SERVICE_ROUTES, ...ENDPOINTS })) {
    const [path, body] = requests[name as keyof typeof requests]; // both have exactly these keys
    const method = name === "write" ? "PUT" : name.includes(" ") ? (name.split(" ")[0] ?? "") : "GET";
    node.request(method, path, body ?? {});
    const spent = new Set(node.settle().map(({ type }) => type));
    expect([name, spent.has("respond"), spent.has("append")]).toEqual([name, true, cost === "entry"]);
    if (cost === "memory" || cost === "signature") expect([name, spent.has("read")]).toEqual([name, false]);
  }
});
