import { describe, expect, test } from "vitest";
import { base64, hex, utf8 } from "../base/bytes.js";
import { WireError } from "../base/errors.js";
import { parseNodeId, seqno, view } from "../base/ids.js";
import {
  ERROR_CODES,
  parseErrorAnswer,
  parseRecordAnswer,
  parseTxStatusResponse,
  parseWriteAnswer,
} from "./answers.js";
import { parseJson } from "./document.js";
import { actionName, ballotBytes, parseActionName, parseBallot, parseBallotAnswer } from "./governance.js";
import { parseEntriesPage, parseHistoricalEntry, parseKeyHistoryPage, parseRecordsHistoryPage } from "./history.js";
import { parseJoinRequest, parseJoinResponse } from "./join.js";
import { parseNetworkState, parseNodeState } from "./state.js";

const ID = "0764351932f03b46bcfaf4eea8472f5fb828a4cd24c981b18ac60f82a037b6ea";
const PEM = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
const KEY_PEM = "-----BEGIN PRIVATE KEY-----\nAAAA\n-----END PRIVATE KEY-----\n";
const SECRET = base64(new Uint8Array(32).fill(7));
const NODE = { id: ID, status: "trusted", nodeAddress: "127.0.0.1:7001", apiAddress: "[::1]:8001" };
const CHANNEL = {
  peer: ID,
  state: "ESTABLISHED",
  open: true,
  version: 2,
  keyAgeMs: null,
  sent: 1,
  received: 0,
  recordsLeft: 23_726_565,
  lastError: null,
  exchanges: 1,
  silentMs: 80,
};

const JOIN_REQUEST = { publicKey: base64(new Uint8Array(120)), nodeAddress: "a:1", apiAddress: "b:2" };
const JOINED = {
  status: "trusted",
  nodeId: ID,
  network: {
    serviceCertificate: PEM,
    servicePrivateKey: KEY_PEM,
    endorsedCertificate: PEM,
    ledgerSecrets: [{ from: 1, key: SECRET }],
    nodes: [NODE],
    trustSeqno: 12,
    view: 3,
  },
};
const NODE_STATE = {
  nodeId: ID,
  phase: "active",
  role: "primary",
  view: 2,
  lastSeqno: 17,
  committed: "2.17",
  primary: null,
  channels: [CHANNEL],
  nodes: [NODE],
  snapshots: { last: 12, problem: "too-large" },
  uptimeMs: 5,
};
const NETWORK_STATE = {
  serviceCertificate: PEM,
  view: 2,
  primary: ID,
  primaryApi: "127.0.0.1:8001",
  ledgerSecretSeqno: 1,
  nodes: [NODE],
  members: [ID],
};
const BALLOT = {
  action: { type: "trust-node", nodeId: ID, host: "node0.example" },
  signedAtMs: 1_797_494_400_000,
  memberId: ID,
  signature: base64(new Uint8Array(96)),
};
const ERROR = { error: { code: "lost", message: "rolled back", retryable: true, txId: "2.3" } };

describe.each([
  ["join request", parseJoinRequest, JOIN_REQUEST],
  ["pending join response", parseJoinResponse, { status: "pending", nodeId: ID }],
  ["trusted join response", parseJoinResponse, JOINED],
  [
    "network state with a node that is gone",
    parseNetworkState,
    { ...NETWORK_STATE, nodes: [{ ...NODE, status: "retired", retiredCommitted: true }] },
  ],
  ["node state", parseNodeState, NODE_STATE],
  ["network state", parseNetworkState, NETWORK_STATE],
  ["ballot", parseBallot, BALLOT],
  ["ballot to remove", parseBallot, { ...BALLOT, action: { type: "remove-node", nodeId: ID } }],
  ["ballot to hand over", parseBallot, { ...BALLOT, action: { type: "transfer-primary", nodeId: ID, view: 3 } }],
  ["answer to a ballot", parseBallotAnswer, { txId: "2.3", status: "open" }],
  ["transaction status", parseTxStatusResponse, { txId: "2.3", status: "pending" }],
  ["answer to a read", parseRecordAnswer, { key: "a", value: { b: [1, null] }, txId: "2.3" }],
  ["error answer", parseErrorAnswer, ERROR],
] as const)("%s", (_, parse, document) => {
  test("is read back from its JSON text", () => {
    expect(parse(parseJson(JSON.stringify(document)))).toEqual(document);
    expect(parse(parseJson(utf8(JSON.stringify(document))))).toEqual(document);
  });

  test("is refused with an unknown field, even one named __proto__", () => {
    const text = JSON.stringify(document).slice(0, -1);
    for (const name of ["stowaway", "constructor", "__proto__"]) {
      expect(() => parse(parseJson(`${text},${JSON.stringify(name)}:1}`))).toThrow(
        expect.objectContaining({ code: "malformed" }),
      );
    }
  });

  test("is refused when a field is missing or has another type, and the message names the field", () => {
    for (const field of Object.keys(document)) {
      for (const value of [undefined, 1.5, true, {}, "\n"]) {
        if (field === "value") continue; // an application may add any JSON
        const message = refusal(() => parse({ ...document, [field]: value }));
        expect(message).toContain(field);
      }
    }
  });

  test("is refused when it is not an object", () => {
    for (const value of [undefined, null, 1, "text", [], () => 0]) {
      expect(() => parse(value)).toThrow(WireError);
    }
  });
});

function refusal(act: () => unknown): string {
  try {
    act();
  } catch (error) {
    if (error instanceof WireError && error.code === "malformed") return error.message;
    throw error;
  }
  throw new Error("accepted");
}

test("the message names a field inside a list", () => {
  const wrong = { ...NODE_STATE, nodes: [NODE, { ...NODE, nodeAddress: "nowhere" }] };
  expect(refusal(() => parseNodeState(wrong))).toBe(
    'the field "nodes[1].nodeAddress" of the node state is wrong: expected "host:port"',
  );
});

test("a value that is not an object is refused with the name of the document", () => {
  expect(refusal(() => parseNodeState(null))).toMatch(/^the node state is wrong: expected an object/);
});

test("the message names an unknown field", () => {
  expect(refusal(() => parseJoinRequest({ ...JOIN_REQUEST, extra: 1 }))).toBe(
    'the join request has an unknown field "extra"',
  );
  expect(refusal(() => parseBallot({ ...BALLOT, action: { ...BALLOT.action, extra: 1 } }))).toBe(
    'the ballot has an unknown field "action.extra"',
  );
});

test("a long unknown name is cut in the message, so that it cannot fill a log", () => {
  expect(refusal(() => parseJoinRequest({ ...JOIN_REQUEST, ["x".repeat(10_000)]: 1 })).length).toBeLessThan(120);
});

test("no message and no cause repeats a secret", () => {
  const network = { ...JOINED.network, ledgerSecrets: [{ from: 1, key: `${SECRET}secret` }] };
  for (const act of [() => parseJoinResponse({ ...JOINED, network }), () => parseJson(`{"key": "${SECRET}`)]) {
    try {
      act();
      expect.unreachable();
    } catch (error) {
      if (!(error instanceof WireError)) throw error;
      expect(error.message).not.toContain(SECRET.slice(0, 8));
      expect(error.cause).toBeUndefined();
    }
  }
});

test.each([
  ["a view above 2^31 - 1", { view: 2 ** 31 }],
  ["a seqno above 2^53 - 1", { lastSeqno: 2 ** 53 }],
  ["a negative seqno", { lastSeqno: -1 }],
  ["a transaction id with a leading zero", { committed: "02.1" }],
  ["an id in upper case", { nodeId: ID.toUpperCase() }],
  ["a role that does not exist", { role: "leader" }],
  ["more nodes than a service may have", { nodes: Array(1025).fill(NODE) }],
])("a node state with %s is refused", (_, change) => {
  expect(() => parseNodeState({ ...NODE_STATE, ...change })).toThrow(WireError);
});

test.each([
  ["too short", base64(new Uint8Array(31))],
  ["too long", base64(new Uint8Array(33))],
  ["not base64", "!".repeat(44)],
])("a ledger secret that is %s is refused", (_, key) => {
  const network = { ...JOINED.network, ledgerSecrets: [{ from: 1, key }] };
  expect(refusal(() => parseJoinResponse({ ...JOINED, network }))).toContain("network.ledgerSecrets[0].key");
});

test.each(["", "AAAA", PEM.slice(1), KEY_PEM, PEM + PEM, `${PEM}#`, PEM.replace("AAAA", "A A")])(
  "%j is not a certificate",
  (pem) => {
    expect(() => parseNetworkState({ ...NETWORK_STATE, serviceCertificate: pem })).toThrow(WireError);
  },
);

test("the answer to a write keeps the fields that an application adds", () => {
  const answer = { txId: "2.3", status: "committed", created: true };
  expect(parseWriteAnswer(answer)).toEqual(answer);
  expect(refusal(() => parseWriteAnswer({ ...answer, status: "maybe" }))).toContain("status");
});

test("a deeply nested value is accepted", () => {
  const depth = 50_000;
  const text = `{"key":"a","txId":"2.3","value":${"[".repeat(depth)}${"]".repeat(depth)}}`;
  expect(parseRecordAnswer(parseJson(text)).key).toBe("a");
  expect(refusal(() => parseRecordAnswer({ key: "a", txId: "2.3" }))).toContain("value");
  expect(refusal(() => parseRecordAnswer({ key: "a", txId: "2.3", value: undefined }))).toContain("value");
});

test("only known error codes are accepted, with or without a txId", () => {
  for (const code of ERROR_CODES) {
    const answer = { error: { code, message: "", retryable: false } };
    expect(parseErrorAnswer(answer)).toEqual(answer);
  }
  expect(() => parseErrorAnswer({ error: { ...ERROR.error, code: "other" } })).toThrow(WireError);
});

test("text that is not JSON is malformed, bytes that are not text are utf8", () => {
  expect(() => parseJson("{")).toThrow(expect.objectContaining({ code: "malformed" }));
  expect(() => parseJson(Uint8Array.of(0xff))).toThrow(expect.objectContaining({ code: "utf8" }));
});

test("a member signs the service, the time and the action", () => {
  const nodeId = parseNodeId("22".repeat(32));
  const remove = { action: { type: "remove-node", nodeId }, signedAtMs: 258 } as const;
  const name = `remove-node:${nodeId}`;
  const signed = (withdrawn: string): string =>
    `${hex(utf8("sealane/governance/ballot/2"))}00${"11".repeat(32)}0201000000000000${withdrawn}4c000000${hex(utf8(name))}`;
  expect(hex(ballotBytes("11".repeat(32), remove))).toBe(signed("00"));
  expect(hex(ballotBytes("11".repeat(32), { ...remove, withdrawn: true }))).toBe(signed("01"));
  expect(() => ballotBytes("11", remove)).toThrow(RangeError);
});

test("each action has its own name", () => {
  const nodeId = parseNodeId(ID);
  for (const type of ["trust-node", "trust-spare"] as const) {
    const action = { type, nodeId, host: "::1" };
    expect(actionName(action)).toBe(`${type}:${ID}:::1`);
    expect(parseActionName(actionName(action))).toEqual(action);
  }
  expect(actionName({ type: "transfer-primary", nodeId, view: view(3) })).toBe(`transfer-primary:${ID}:3`);
  expect(actionName({ type: "rotate-ledger-secret", current: seqno(258) })).toBe("rotate-ledger-secret:258");
});

test.each(["", "a:1", "[::1]", "a b", "1.2.3", "x".repeat(254)])("%j is not a host name", (host) => {
  expect(refusal(() => parseBallot({ ...BALLOT, action: { ...BALLOT.action, host } }))).toContain("action.host");
});

test("a ballot has withdrawn: true, or no such field", () => {
  expect(parseBallot({ ...BALLOT, withdrawn: true })).toEqual({ ...BALLOT, withdrawn: true });
  expect(refusal(() => parseBallot({ ...BALLOT, withdrawn: false }))).toContain("withdrawn");
});

test.each([-1, 0.5, 8_640_000_000_000_001])("a ballot cannot be signed at %d", (signedAtMs) => {
  expect(refusal(() => parseBallot({ ...BALLOT, signedAtMs }))).toContain("signedAtMs");
});

describe("pages of past changes", () => {
  const entry = {
    txId: "2.7",
    bytes: 400,
    writeSetDigest: ID,
    claimsDigest: null,
    signature: { node: ID, root: ID },
    publicMaps: [{ name: "public:a", writes: [["YQ==", ""]], removes: ["Yg=="] }],
    privateMaps: [],
    privateBytes: 0,
  };
  const range = { from: 1, to: 9, next: null };
  const changes = [
    { txId: "2.7", value: null },
    { txId: "2.8", removed: true },
  ];

  test("contain bytes after parsing, not base64", () => {
    const maps = [{ name: "public:a", writes: [[utf8("a"), utf8("")]], removes: [utf8("b")] }];
    expect(parseHistoricalEntry(entry)).toEqual({ ...entry, publicMaps: maps });
    expect(parseEntriesPage({ entries: [entry], ...range }).entries[0]?.publicMaps).toEqual(maps);
    expect(parseKeyHistoryPage({ changes, ...range })).toEqual({ changes, ...range });
  });

  test("list what a transaction did to several records", () => {
    const transactions = [{ txId: "2.7", writes: [["a", null]], removes: ["b"], caller: "ada" }];
    expect(parseRecordsHistoryPage({ transactions, ...range })).toEqual({ transactions, ...range });
    for (const write of [["a"], ["a", 1, 2], [1, 1]]) {
      const wrong = [{ txId: "2.7", writes: [write], removes: [] }];
      expect(refusal(() => parseRecordsHistoryPage({ transactions: wrong, ...range }))).toContain("writes[0]");
    }
  });

  test.each([
    ["a change with a value and a removal", { changes: [{ txId: "2.7", value: 1, removed: true }] }, "changes[0]"],
    ["a change without value or removal", { changes: [{ txId: "2.7" }] }, "changes[0]"],
    ["a removal that says false", { changes: [{ txId: "2.7", removed: false }] }, "changes[0]"],
    ["a next that is not a seqno", { next: 1.5 }, "next"],
    ["more changes than fit in a page", { changes: Array(1_001).fill(changes[0]) }, "changes"],
  ])("with %s is refused", (_, change, part) => {
    expect(refusal(() => parseKeyHistoryPage({ changes, ...range, ...change }))).toContain(part);
  });

  test.each([
    [
      "base64 with unused bits that are not zero",
      { publicMaps: [{ name: "a", writes: [["YR==", ""]], removes: [] }] },
      "writes",
    ],
    ["many mistakes", { publicMaps: [{ name: "a", writes: Array(130_000).fill(0), removes: [] }] }, "writes[0]"],
    ["three parts in a write", { publicMaps: [{ name: "a", writes: [["", "", ""]], removes: [] }] }, "writes"],
    ["a node id in upper case", { signature: { node: ID.toUpperCase(), root: ID } }, "signature.node"],
  ])("with %s is refused", (_, change, part) => {
    expect(refusal(() => parseHistoricalEntry({ ...entry, ...change }))).toContain(part);
  });
});
