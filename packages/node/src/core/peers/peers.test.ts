import { Channel } from "@sealane/channel";
import type { KeyPair } from "@sealane/crypto";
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
function peersAfterRotation(nodes): Peers {
  const certificate = own.certificateFrom(service);
  const addresses = { nodeAddress: "127.0.0.1:1", apiAddress: "127.0.0.1:2" };
  const timing = { electionTimeoutMs: 5_000, heartbeatMs: 100, commitTimeoutMs: 3_000 };
  const config = {
    ...{ suite, app: recordsApp, ...own, certificate, service, ledgerSecrets: [], ...addresses, timing },
    ...{ start: { type: "join", nodes: [] } as const, signing: SIGNING_DEFAULTS, observe: true },
  };
  const previous = {
    serviceCertificate: old.certificate,
    certificate: own.certificateFrom(old),
    nodes,
  };
  outputs = new OutputQueue();
  return new Peers(config, { certificate, service: { ...service, previous } }, outputs, () => {});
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
