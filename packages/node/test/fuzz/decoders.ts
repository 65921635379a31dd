/**
 * All functions of the lower packages that read bytes or text from outside, each with good inputs
 * to start from. `exportedDecoders` finds their names, so a test can tell when one is missing here.
 */
import { readFileSync } from "node:fs";
import { Readable } from "node:stream";
import { fileURLToPath } from "node:url";
import * as crypto from "@sealane/crypto";
import * as supplied from "@sealane/crypto/input";
import { nativeSuite as suite } from "@sealane/crypto/native";
import * as ledger from "@sealane/ledger";
import { parseEntryHeader, parseStatement, splitEntries, statementText } from "@sealane/ledger/append";
import * as names from "@sealane/ledger/names/internal";
import {
  ReceiptError,
  suiteCrypto,
  verifyConsistencyReceipt,
  verifyIdentities,
  verifyReceipt,
} from "@sealane/ledger/receipt";
import { decodeSnapshot, encodeSnapshot, parseSnapshotName } from "@sealane/ledger/snapshot";
import * as witness from "@sealane/ledger/witness";
import * as wireBasics from "@sealane/wire";
import { type NodeId, seqno, utf8, view } from "@sealane/wire";
import * as wireApi from "@sealane/wire/api";
import * as wireChannel from "@sealane/wire/channel";
import {
  erasureIn,
  erasureText,
  parseAppendAnswer,
  parseEventsPage,
  parseJoinerApp,
  parseSetting,
} from "@sealane/wire/internal";
import * as wireMessages from "@sealane/wire/messages";
import * as wireSession from "@sealane/wire/session";
import type { LoneCore } from "../lone-core.js";
import { answerOf } from "./routes.js";

const wire = { ...wireBasics, ...wireApi, ...wireChannel, ...wireMessages, ...wireSession };

/** Something that takes input from outside. */
export interface Target {
  readonly name: string;
  readonly form: "bytes" | "json";
  readonly samples: readonly Uint8Array[];
  /** Who can send the input: anyone who reaches a port, or only a node that has proven its key. */
  readonly sender: "anybody" | "node";
  /**
   * This target's share of all inputs, relative to the other targets. Reading a certificate takes a
   * hundred times as long as reading the head of a frame.
   */
  readonly share: number;
  /** Throws when it refuses the input. `isRefusal` tells such an error from a defect. */
  run(input: Uint8Array): unknown;
}

/** Whether an error is one of our typed errors. Anything else that a decoder throws is a defect. */
export function isRefusal(error: unknown): boolean {
  return (
    error instanceof wire.WireError ||
    error instanceof crypto.CertificateError ||
    error instanceof crypto.CryptoError ||
    error instanceof supplied.InputError ||
    error instanceof ledger.LedgerError ||
    error instanceof witness.WitnessError ||
    error instanceof ReceiptError
  );
}

/**
 * The names of all functions that decode something, from all entry points of the packages that read
 * what comes from outside.
 */
export async function exportedDecoders(): Promise<string[]> {
  const names: string[] = [];
  for (const folder of ["wire", "crypto", "ledger"]) {
    const root = new URL(`../../../${folder}/`, import.meta.url);
    const { exports } = JSON.parse(readFileSync(new URL("package.json", root), "utf8"));
    for (const { source } of Object.values<{ source?: string }>(exports)) {
      if (source === undefined || source.includes("testing")) continue;
      names.push(...Object.keys(await import(/* @vite-ignore */ fileURLToPath(new URL(source, root)))));
    }
  }
  return names.filter((name) => /^(decode|parse|split|from[BHU]|pemDecode|signatureFrom|consensusHeader)/.test(name));
}

const ID = wire.hex(suite.sha256(utf8("a node"))) as NodeId; // 64 lower-case hex digits
const some = (length: number): Uint8Array => new Uint8Array(length).fill(0x41);
/** @param share - See `Target`. */
function bytes(name: string, samples: readonly Uint8Array[], run: Target["run"], share = 8): Target {
  return { name, form: "bytes", sender: "anybody", samples, run, share };
}

function text(name: string, samples: readonly string[], read: (text: string) => unknown): Target {
  return bytes(name, samples.map(utf8), (input) => read(Buffer.from(input).toString("latin1")));
}

/** A document that a client sends to a node. */
function request(name: string, sample: unknown, parse: (value: unknown) => unknown): Target {
  const run = (input: Uint8Array): unknown => parse(wire.parseExactJson(input));
  return { name, form: "json", sender: "anybody", samples: [utf8(JSON.stringify(sample))], run, share: 4 };
}

/** A document that a node answers with. */
function answer(name: string, sample: unknown, parse: (value: unknown) => unknown): Target {
  const run = (input: Uint8Array): unknown => parse(wire.parseJson(input));
  return { ...request(name, sample, parse), sender: "node", run };
}

/** @param world - A service. Its answers and entries are the good inputs. */
export function decoders(world: LoneCore): Target[] {
  world.request("PUT", "/records/ship", { value: { name: "Vega", berths: [4, null, true] } });
  const entries = world.settle().flatMap((output) => (output.type === "append" ? output.entries : []));
  const record = entries.findLast((entry) => !entry.isSignature);
  if (record === undefined) throw new Error("the service wrote nothing");
  const txId = `${record.view}.${record.seqno}`;
  const ask = (path: string) => answerOf(world, "GET", path).body;
  const shown = (path: string): unknown => wire.parseJson(ask(path));
  const network = wire.parseNetworkState(shown("/node/network"));
  const { serviceCertificate } = network;
  const texts = (["utf8", "utf16le"] as const).map(
    (encoding) => new Uint8Array(Buffer.from('\uFEFF["Zoë"]\r\n', encoding)),
  );
  const certificate = crypto.pemDecode("CERTIFICATE", serviceCertificate);
  const { spki } = world.keyPair.publicKey;
  const release = { release: "0.2.0", formats: 2, boundTo: 1, migrations: 0 };
  const signature = suite.sign(world.keyPair.privateKey, some(4));
  const exchange = { nonce: some(32), share: spki.subarray(-97), certificate };
  const init = wire.encodeInitUnsigned({ initiator: ID, responder: ID, ...exchange });
  const response = wire.encodeResponseUnsigned({ handshakeId: some(8), ...exchange });
  const trailer = wire.encodeRecordTrailer({ keyId: some(4), counter: 7, tag: some(16) });
  const appendEntries: wireMessages.AppendEntries = {
    type: "append-entries",
    view: view(2),
    seqno: seqno(9),
    prevSeqno: seqno(8),
    prevView: view(2),
    commitSeqno: seqno(7),
    viewOfSeqno: view(2),
  };
  const consensus = [
    wire.encodeConsensus(appendEntries, some(32)),
    wire.encodeConsensus({ type: "request-vote-response", view: view(2), granted: true, election: 0 }),
  ];
  const headers = { authorization: "Bearer a" };
  const calls = [{ id: 3, method: "PUT", path: "/records/a", headers, body: utf8('{"value":1}') }];
  const replies = [{ id: 3, more: false, status: 200, headers, body: utf8("{}") }];
  const forwarded = [wire.encodeForwardedHeader({ type: "calls", view: view(2) })];
  const noSecrets = new ledger.LedgerSecrets([{ from: seqno(1), key: some(32) }]);
  const maps = [{ name: "public:a", changedAt: 2, entries: [{ key: some(3), value: some(5), writtenAt: 2 }] }];
  const state = { seqno: seqno(3), leaf: some(32), viewHistory: [1], maps };
  const snapshot = encodeSnapshot(suite, noSecrets, state).bytes;
  const addresses = { nodeAddress: "a:1", apiAddress: "b:2" };
  const ballot = { action: { type: "remove-node", nodeId: ID }, memberId: ID, signature: wire.base64(signature) };
  const joined = {
    ...{ serviceCertificate, endorsedCertificate: serviceCertificate, trustSeqno: 12, nodes: network.nodes },
    servicePrivateKey: crypto.pemEncode("PRIVATE KEY", some(185)),
    ledgerSecrets: [{ from: 1, key: wire.base64(some(32)) }],
  };
  const error = { code: "lost", message: "rolled back", retryable: true, txId: "2.3" };
  const results = [{ result: "written" }, { result: "unchanged", txId }, { result: "conflict" }];
  const anchor = { crypto: suiteCrypto(suite), serviceCertificate };

  const claim = { type: "key", map: "m", key: some(3), change: 2, until: 1_000, recoveries: [7] } as const;

  return [
    bytes("parseStatement", [utf8(statementText({ ...claim, salt: some(16) }))], (input) =>
      parseStatement(wire.fromUtf8(input)),
    ),
    bytes("parseFrameHead", [wire.encodeFrameHeader(1, ID, 90)], (input) =>
      wire.parseFrameHead(input, 0, input.length, 1 << 20),
    ),
    bytes("consensusHeaderBytes", consensus, (input) => wire.consensusHeaderBytes(input)),
    bytes("decodeConsensus", consensus, (input) => wire.decodeConsensus(input)),
    bytes("decodeForwardedHeader", forwarded, wire.decodeForwardedHeader),
    bytes("decodeCalls", [wire.encodeCalls(calls)], wire.decodeCalls),
    bytes("decodeGathered", [wire.encodeGathered(calls)], wire.decodeGathered),
    answer("parseGatheredAnswer", { txId: "2.5", outcomes: [[200, "{}", true]], calls: [0, -1] }, (value) =>
      wire.parseGatheredAnswer(value, 2),
    ),
    bytes("decodeReplies", [wire.encodeReplies(replies)], wire.decodeReplies),
    bytes(
      "decodeClientMessage",
      [wire.encodeClientMessage({ type: "calls", calls }), wire.encodeClientMessage({ type: "cancel", ids: [1, 2] })],
      wire.decodeClientMessage,
    ),
    bytes("decodeNodeMessage", [wire.encodeNodeMessage(replies)], wire.decodeNodeMessage),
    bytes(
      "decodeHandshake",
      [
        wire.concatBytes(init, signature),
        wire.concatBytes(response, signature),
        wire.concatBytes(wire.encodeFinalUnsigned(some(8)), signature),
        wire.concatBytes(wire.encodeConfirm(some(8)), trailer),
      ],
      wire.decodeHandshake,
    ),
    bytes("decodeHandshakeV1", [wire.encodeHandshakeV1({ kind: "final", signature })], wire.decodeHandshakeV1),
    bytes(
      "decodeForwardedRequest",
      [wire.encodeForwardedRequest({ ...calls[0], sessionId: 1, callerCertificate: spki })],
      wire.decodeForwardedRequest,
    ),
    bytes(
      "decodeForwardedResponse",
      [wire.encodeForwardedResponse({ ...replies[0], sessionId: 1 })],
      wire.decodeForwardedResponse,
    ),
    bytes("decodeRecordTrailer", [trailer], wire.decodeRecordTrailer),
    text("parseLedgerSecrets", [JSON.stringify([{ from_seqno: 1, key: ID }])], ledger.parseLedgerSecrets),
    text("parseNodeId", [ID], wire.parseNodeId),
    text("parseTxId", [txId], wire.parseTxId),
    text("parsePosition", [txId, `${txId}-${ID.slice(0, 16)}`], wire.parsePosition),
    text("parseAddress", ["node.example:7001", "[::1]:7001"], wire.parseAddress),
    text("parseSetting", [`sealane://${ID}@node.example:8001,[::1]:8001/${ID}`], parseSetting),
    text(
      "erasureIn",
      [erasureText({ digests: [ID, ID] }), erasureText({ before: "2026-01-01T00:00:00.000Z" })],
      erasureIn,
    ),
    text("fromHex", [ID], wire.fromHex),
    text("fromBase64", [wire.base64(some(90))], wire.fromBase64),
    bytes("fromUtf8", [utf8("Wega, Véga, 織女星")], wire.fromUtf8),
    request("parseExactJson", { a: [1, { b: null }] }, (value) => value),
    text("parseJsonNumbers", ['{"a":[9007199254740993,"1e5",0.10000000000000001e-3]}'], (json) =>
      wire.parseJsonNumbers(json, wire.exactNumber),
    ),
    answer("parseJson", { a: [1, { b: null }] }, (value) => value),
    answer("parseErrorAnswer", { error }, wire.parseErrorAnswer),
    answer("parseRecordAnswer", shown("/records/ship"), wire.parseRecordAnswer),
    answer("parseRecordsPage", shown("/records"), wire.parseRecordsPage),
    answer("parseAppendAnswer", { txId, status: "committed", key: "0000000001" }, parseAppendAnswer),
    answer(
      "parseEventsPage",
      { events: [{ key: "0000000001", value: 1, caller: "ada", time: "2026-01-01T00:00:00.000Z", txId }], next: null },
      parseEventsPage,
    ),
    answer("parseRemoveAnswer", { txId, status: "committed", removed: true }, wire.parseRemoveAnswer),
    answer("parseWriteAnswer", { status: "committed", txId, created: true }, wire.parseWriteAnswer),
    answer("parseBatchAnswer", { txId, status: "committed", results }, wire.parseBatchAnswer),
    answer("parseTxStatusResponse", shown(`/tx/${txId}`), wire.parseTxStatusResponse),
    request("parseBallot", ballot, wire.parseBallot),
    text("parseActionName", [`remove-node:${ID}`, `add-member:${wire.base64(spki)}::${ID}`], wire.parseActionName),
    answer("parseMemberKeys", shown("/governance/members"), wire.parseMemberKeys),
    answer("parseGovernanceState", shown("/governance"), wire.parseGovernanceState),
    answer(
      "parseAttestationState",
      {
        ...{ format: "AMD_SEV_SNP_v1", measurements: [ID], hostData: [ID], returns: true },
        ...{ firmware: [{ cpuid: "00a10f11", tcb: "54" }], nodes: [{ id: ID, measurement: ID, hostData: ID }] },
      },
      wire.parseAttestationState,
    ),
    answer("parseRemedyState", { demanded: ["alias-check"] }, wire.parseRemedyState),
    answer(
      "parseRecoveryState",
      { quoteInfo: {}, serviceId: ID, shares: [{ memberId: ID, encrypted: "AAAA" }] },
      wire.parseRecoveryState,
    ),
    request(
      "parseGivenShare",
      {
        publicKey: wire.base64(spki),
        share: wire.base64(new Uint8Array(44)),
        signature: wire.base64(new Uint8Array(64)),
      },
      wire.parseGivenShare,
    ),
    answer(
      "parseRecoveryLedger",
      {
        ...{ last: txId, root: ID, lastSigned: txId, firstSeqno: 1 },
        ...{ members: [{ id: ID, encryptionKey: ID }], recoveryThreshold: 1 },
        rules: {
          format: "Insecure_Virtual",
          measurements: [],
          hostData: [ID],
          firmware: [],
          remedies: [],
          returns: false,
        },
      },
      wire.parseRecoveryLedger,
    ),
    answer("parseRecoveryRoot", { signature: { seqno: 2, root: ID } }, wire.parseRecoveryRoot),
    answer("parseShareAnswer", { given: 1, isEnough: false }, wire.parseShareAnswer),
    answer("parseBallotAnswer", { txId, status: "open" }, wire.parseBallotAnswer),
    answer("parseEntriesPage", shown("/tx"), wire.parseEntriesPage),
    answer("parseHistoricalEntry", shown(`/tx/${txId}/entry`), wire.parseHistoricalEntry),
    answer("parseRecordsHistoryPage", shown("/changes?prefix=s"), wire.parseRecordsHistoryPage),
    answer("parseKeyHistoryPage", shown("/records/ship/history"), wire.parseKeyHistoryPage),
    request("parseJoinRequest", { publicKey: wire.base64(spki), ...addresses }, wire.parseJoinRequest),
    answer("parseJoinResponse", { status: "trusted", nodeId: ID, network: joined }, wire.parseJoinResponse),
    request("parseNodeAddresses", addresses, wire.parseNodeAddresses),
    answer("parseUser", { roles: ["admin"], credentials: [{ type: "api-key", digest: ID, until: 1 }] }, wire.parseUser),
    answer(
      "parseUsersPage",
      { users: [{ id: "ada", user: { roles: [], credentials: [] } }], next: "ada" },
      wire.parseUsersPage,
    ),
    answer("parseIssuerKeys", { keys: [{ kty: "EC", crv: "P-256", x: "AAAA", y: "AAAA" }] }, wire.parseIssuerKeys),
    answer("parseJoinerApp", { names: ["bank", "shop"], migrations: 2 }, parseJoinerApp),
    answer("parseNodeRelease", release, wire.parseNodeRelease),
    answer(
      "parseUpgradeState",
      {
        formats: 1,
        nodes: [{ id: ID, release }],
        next: { formats: 2, waitsFor: [ID], inMs: 5 },
        application: { migrations: 1, current: "move", failure: "no" },
      },
      wire.parseUpgradeState,
    ),
    answer("parseHolding", { first: 1, firstOnDisk: 9 }, wire.parseHolding),
    answer(
      "parsePastState",
      { nodes: [{ id: ID, holds: { first: 1, firstOnDisk: 9 }, answers: true }] },
      wire.parsePastState,
    ),
    answer("parseLedgerTime", { aheadMs: -5 }, wire.parseLedgerTime),
    answer("parseBinding", { bindTo: 2 }, wire.parseBinding),
    answer("parseNetworkState", network, wire.parseNetworkState),
    answer("parseNodeState", shown("/node/state"), wire.parseNodeState),
    bytes("parseCertificate", [certificate], (input) => crypto.parseCertificate(suite, input), 0.1),
    bytes("importPublicKey", [spki], suite.importPublicKey, 1),
    bytes("signatureFromDer", [crypto.signatureToDer(signature)], (input) => crypto.signatureFromDer(input, "P-384")),
    bytes("decodeAscii", texts, supplied.decodeAscii, 1),
    bytes("decodeText", texts, supplied.decodeText),
    bytes(
      "decodeTextStream",
      texts,
      async (input) => {
        for await (const _ of supplied.decodeTextStream(Readable.from([input.subarray(0, 3), input.subarray(3)])));
      },
      1,
    ),
    text("pemDecode", [serviceCertificate], (pem) => crypto.pemDecode("CERTIFICATE", pem)),
    bytes(
      "parseEntryHeader",
      entries.map((entry) => entry.bytes),
      (input) => parseEntryHeader(input),
    ),
    bytes("splitEntries", [wire.concatBytes(...entries.map((entry) => entry.bytes))], splitEntries),
    bytes(
      "decodeEntry",
      entries.map((entry) => entry.bytes),
      (input) => ledger.decodeEntry(suite, undefined, input),
      2,
    ),
    bytes("decodeSnapshot", [snapshot], (input) => decodeSnapshot(suite, undefined, input), 2),
    text("parseSnapshotName", ["snapshot_61_62.committed"], parseSnapshotName),
    text("parseChunkName", ["ledger_1-60.committed", "ledger_61"], names.parseChunkName),
    text("parseChunkNames", ["ledger_1-60.committed ledger_61"], (list) => names.parseChunkNames(list.split(" "))),
    text("parsePieceName", ["ledger/tail_61-70", "ledger/tail_61-72_4096"], names.parsePieceName),
    text("parseCheckpointName", ["checkpoint_70.json"], names.parseCheckpointName),
    bytes(
      "verifyReceipt",
      [ask(`/tx/${txId}/receipt`), ask(`/tx/${txId}/receipt?form=cose`)],
      (input) => verifyReceipt(input, anchor),
      0.5,
    ),
    bytes("verifyConsistencyReceipt", [ask("/node/root")], (input) => verifyConsistencyReceipt(input, anchor), 0.2),
    bytes("verifyIdentities", [ask("/node/identities")], (input) => verifyIdentities(input, anchor), 0.2),
    ...witnessDecoders(),
  ];
}

function witnessDecoders(): Target[] {
  const log = witness.createSigner("log", "example.com/log", some(32));
  const signer = witness.createSigner("witness", "auditor.example", new Uint8Array(32).fill(7));
  const logKey = witness.formatKey(log.key);
  const witnessKey = witness.formatKey(signer.key);
  const policy = `log ${logKey}\nwitness a ${witnessKey} https://auditor.example\ngroup g 1 a # one\nquorum g\n`;
  const asked = witness.formatCosignRequest(0, [], witness.signCheckpoint(log, { size: 3, root: some(32) }));
  const state = { signer, logs: [log.key], notes: new Map() };
  return [
    text("parseKey", [logKey], (key) => witness.parseKey("log", key)),
    text("parseSigner", [witness.formatSigner(log)], (key) => witness.parseSigner("log", key)),
    text("parsePolicy", [policy], witness.parsePolicy),
    text("decideCosigning", [asked], (body) => witness.decideCosigning(state, body, 1)),
  ].map((target) => ({ ...target, share: 0.2 }));
}
