import { Channel } from "@sealane/channel";
import type { KeyPair } from "@sealane/crypto";
import { mlKemOf } from "@sealane/crypto/ml-kem/internal";
import { nativeSuite as suite } from "@sealane/crypto/native";
import type { NodeId } from "@sealane/wire";
import { expect, it } from "vitest";
import { recordsApp } from "../../app/records-app.js";
import { OutputQueue } from "../../base/outputs.js";
import type { Output } from "../output.js";
import { SIGNING_DEFAULTS } from "../state/config.js";
import { endorseNode, newServiceKeys, nodeIdOf, type ServiceKeys } from "../state/identity.js";
import { Peers } from "./peers.js";

const old = newServiceKeys(suite);
const service = newServiceKeys(suite);

function newNode(): { readonly id: NodeId; readonly keyPair: KeyPair; certificateFrom(by: ServiceKeys): Uint8Array } {
  const keyPair = suite.generateKeyPair("P-384");
  const id = nodeIdOf(suite, keyPair.publicKey);
  return {
    id,
    keyPair,
    certificateFrom: (by) => endorseNode(suite, by, { id, publicKey: keyPair.publicKey, hosts: [] }),
  };
}

/** This node, after the service got a new key. */
const own = newNode();
let outputs = new OutputQueue<Output>();
let formats = 3;
function peersAfterRotation(nodes): Peers {
  const certificate = own.certificateFrom(service);
  const addresses = { nodeAddress: "127.0.0.1:1", apiAddress: "127.0.0.1:2" };
  const timing = { electionTimeoutMs: 5_000, heartbeatMs: 100, commitTimeoutMs: 3_000 };
  const config = {
    ...{
      suite: { ...suite, mlKem: mlKemOf(suite) },
      app: recordsApp,
      ...own,
      certificate,
      service,
      ledgerSecrets: [],
      ...addresses,
      timing,
    },
    ...{ start: { type: "join", nodes: [] } as const, signing: SIGNING_DEFAULTS, observe: true },
  };
  const previous = {
    serviceCertificate: old.certificate,
    certificate: own.certificateFrom(old),
    nodes,
  };
  outputs = new OutputQueue();
  const identities = {
    certificate,
    service: { ...service, previous },
    get formats() {
      return formats;
    },
  };
  return new Peers(config, identities, outputs, () => {});
}

/**
 * A node that knows only the old service key begins a key exchange.
 * @returns whether it accepts the answer.
 */
function canTalk(peers: Peers, { id, keyPair, certificateFrom }: ReturnType<typeof newNode>): boolean {
  const channel = new Channel({
    suite,
    self: { id, keyPair, certificate: certificateFrom(old) },
    peer: own.id,
    trust: { serviceCertificate: old.certificate, trusted: () => true },
  });
  channel.initiate(0);
  const init = channel.pollOutput();
  if (init.type !== "transmit") throw new Error("an initiator sends an init first");
  peers.handleExchange(id, init.parts[0] ?? new Uint8Array(0), 0, undefined);
  for (let output = outputs.pollOutput(); output !== undefined; output = outputs.pollOutput()) {
    if (output.type !== "transmit") continue;
    channel.handleFrame(output.parts[0] ?? new Uint8Array(0), 0, undefined);
    return channel.describe(0).lastError === null;
  }
  return false;
}

it("after a change of the service key, nodes on record may still show the old one, and strangers may not", () => {
  const behind = newNode();
  const thief = newNode();
  const peers = peersAfterRotation([behind.id, thief.id]);
  const addresses = { nodeAddress: "127.0.0.1:3", apiAddress: "127.0.0.1:4" };
  peers.update([{ id: behind.id, status: "trusted", ...addresses }], 0);
  expect(canTalk(peers, behind)).toBe(true);
  // The thief of the old key makes a certificate, and this node knows no primary.
  expect(peers.admit(thief.id, 0)).toBe(true);
  expect(canTalk(peers, thief)).toBe(false);
});

it.each(["a tick", "a forwarded request"])("from formats 4 on, keys of version 2 end with %s", (cause) => {
  formats = 3;
  const { id, keyPair, certificateFrom } = newNode();
  const peers = peersAfterRotation([]);
  peers.update([{ id, status: "trusted", nodeAddress: "127.0.0.1:3", apiAddress: "127.0.0.1:4" }], 0);
  const trust = { serviceCertificate: service.certificate, trusted: () => true };
  const self = { id, keyPair, certificate: certificateFrom(service) };
  const oldPeer = new Channel({ suite, self, peer: own.id, trust, version: 2 });
  /** Carries all messages of key exchanges. @returns the other outputs of this node. */
  const carry = (): Output[] => {
    const others: Output[] = [];
    for (let output = outputs.pollOutput(); output !== undefined; output = outputs.pollOutput()) {
      if (output.type === "transmit" && output.frameType === 0) oldPeer.handleFrame(output.parts[0], 0);
      else others.push(output);
      for (
        let answer = oldPeer.pollOutput();
        answer.type !== "wait" && answer.type !== "idle";
        answer = oldPeer.pollOutput()
      ) {
        if (answer.type === "transmit") peers.handleExchange(id, answer.parts[0], 0, undefined);
      }
    }
    return others;
  };
  peers.initiateAll(0);
  carry();
  expect(peers.states(0)).toMatchObject([{ open: true, version: 2 }]);

  formats = 4;
  if (cause === "a tick") peers.handleTick(0);
  else peers.sendEncrypted(id, 2, Uint8Array.of(1), Uint8Array.of(2), 0);
  expect(carry().filter(({ type }) => type === "transmit")).toEqual([]);
  expect(peers.states(0)).toMatchObject([{ open: false, lastError: "not-post-quantum" }]);
});
