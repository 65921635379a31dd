import { nativeSuite as suite } from "@sealane/crypto/native";
import { parseNodeId, seqno, utf8, view } from "@sealane/wire";
import { parseJson, parseNodeState } from "@sealane/wire/api";
import { FRAME_FORWARDED } from "@sealane/wire/messages";
import { decodeReplies } from "@sealane/wire/session";
import { describe, expect, it } from "vitest";
import { recordsApp } from "../../app/records-app.js";
import { genesisOf } from "../features/governance/genesis.js";
import { Releases } from "../features/upgrades/releases.js";
import { EntryReads } from "../log/entry-reads.js";
import { ReplicatedLog } from "../log/replicated-log.js";
import { Peers } from "../peers/peers.js";
import type { CoreConfig, Start } from "../state/config.js";
import { SIGNING_DEFAULTS } from "../state/config.js";
import { endorseNode, newServiceKeys, nodeIdOf } from "../state/identity.js";
import { ClientRequests } from "./dispatch.js";

const peer = parseNodeId("ab".repeat(32));
const keyPair = suite.generateKeyPair("P-256");
const service = newServiceKeys(suite);
const id = nodeIdOf(suite, keyPair.publicKey);
const TIMEOUT_MS = 3_000;

/** Records forwarded messages before they are encrypted. */
class SentPeers extends Peers {
  readonly sent: Uint8Array[] = [];

  override sendEncrypted(_to: unknown, frameType: number, _header: unknown, plaintext: Uint8Array): boolean {
    expect(frameType).toBe(FRAME_FORWARDED);
    this.sent.push(plaintext);
    return true;
  }
}

class World {
  readonly peers: SentPeers;
  readonly requests: ClientRequests;
  readonly log: ReplicatedLog;

  constructor(start: Start) {
    const config: CoreConfig = {
      ...{ suite, app: recordsApp, id, keyPair, service },
      certificate: endorseNode(suite, service, { id, publicKey: keyPair.publicKey, hosts: [] }),
      ledgerSecrets: [{ from: seqno(1), key: suite.randomBytes(32) }],
      nodeAddress: "127.0.0.1:1",
      apiAddress: "127.0.0.1:2",
      start,
      timing: { electionTimeoutMs: 5_000, heartbeatMs: 100, commitTimeoutMs: TIMEOUT_MS },
      signing: SIGNING_DEFAULTS,
      observe: false,
    };
    const log = new ReplicatedLog(config, 0);
    this.log = log;
    if (start.type === "new") log.append(genesisOf(config, start, log.store), 0);
    this.peers = new SentPeers(config, log);
    this.requests = new ClientRequests(
      config,
      { log, peers: this.peers, entryReads: new EntryReads(), releases: new Releases(config, log) },
      () => parseNodeState({}),
    );
  }

  ask(requestId: number, path: string): void {
    this.requests.handleRequest({ id: requestId, method: "GET", path, body: new Uint8Array(0) }, 0);
  }

  /** Another node in this node's view forwards requests, given as method, path and body. */
  forwarded(requests: readonly (readonly [method: string, path: string, body?: string])[], behind = 0): void {
    const calls = requests.map(([method, path, body = ""], id) => ({
      ...{ id, method, path, headers: {} },
      body: utf8(body),
    }));
    this.requests.handleCalls(peer, view(this.log.replica.view - behind), calls, 0);
    this.requests.handleFlush(0);
  }

  /** The answers to the other node, as status or error code, for each record. */
  get records(): unknown[][] {
    return this.peers.sent.map((record) =>
      decodeReplies(record).map(({ status, body }) => Object(parseJson(body)).error?.code ?? status),
    );
  }
}

describe("a request that another node has forwarded", () => {
  it("is not forwarded again", () => {
    const backup = new World({ type: "join", nodes: [] });
    backup.forwarded([
      ["PUT", "/records/a", '{"value":1}'],
      ["GET", "/records/a"],
    ]);
    expect(backup.records).toEqual([["no-primary", "no-primary"]]);
  });

  it("is refused like a client's own when it is invalid", () => {
    const primary = new World({ type: "new", members: [] });
    primary.forwarded([
      ["GET", "/nothing"],
      ["PUT", "/records/a", "{"],
    ]);
    expect(primary.records).toEqual([["not-found", "malformed"]]);
  });

  it("is refused on routes that need the client itself", () => {
    const node = new World({ type: "new", members: [] });
    node.forwarded([
      ["GET", "/tx?from=1000&to=1000"],
      ["POST", "/node/join", "{}"],
      ["GET", "/records/a/history"],
    ]);
    expect(node.records).toEqual([["forbidden", "forbidden", "forbidden"]]);
  });

  it("has no effect if it comes from an earlier view", () => {
    const primary = new World({ type: "new", members: [] });
    const write = ["PUT", "/records/a?commit=async", '{"value":1}'] as const;
    const before = primary.log.lastTxId;
    primary.forwarded([write], 1);
    expect([primary.records, primary.log.lastTxId]).toEqual([[["no-primary"]], before]);
    primary.forwarded([write]);
    expect(primary.records[1]).toEqual([200]);
  });
});
