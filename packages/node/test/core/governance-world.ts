/** The tables of a service for tests of its governance, and ballots of its members. */
import { verifyVirtualQuote } from "@sealane/attestation/policy";
import { createSelfSigned, type KeyPair, parseCertificate, pemDecode, pemEncode } from "@sealane/crypto";
import { nativeSuite } from "@sealane/crypto/native";
import { simulatedKeyWrapping, simulatedSuite } from "@sealane/crypto/simulated";
import { Store, type Transaction } from "@sealane/kv";
import type { LedgerSecret } from "@sealane/ledger";
import { base64, fromBase64, type NodeId, seqno, view, type WriteSet } from "@sealane/wire";
import { type BallotAnswer, ballotBytes, type GovernanceAction } from "@sealane/wire/api";
import { SINGLE } from "../../src/base/tables.js";
import { JoinerQuotes } from "../../src/core/features/attestation/joiner-quotes.js";
import { ruleActions } from "../../src/core/features/attestation/rules.js";
import { governanceActions } from "../../src/core/features/governance/actions.js";
import { type BallotContext, castBallot } from "../../src/core/features/governance/cast-ballot.js";
import { genesisOf } from "../../src/core/features/governance/genesis.js";
import type { Liveness } from "../../src/core/features/membership/living-majority.js";
import { nodeActions } from "../../src/core/features/membership/node-actions.js";
import { admitNode, assertMayAsk, recordAddresses } from "../../src/core/features/membership/node-records.js";
import { WaitingJoiners } from "../../src/core/features/membership/waiting-joiners.js";
import {
  ALWAYS,
  endorseNode,
  type Member,
  newServiceKeys,
  nodeIdOf,
  readMember,
} from "../../src/core/state/identity.js";
import {
  configuration,
  endorsedCertificates,
  networkNodes,
  nodeInfos,
  wrappedSecretsIn,
} from "../../src/core/state/tables.js";

/** These tests sign hundreds of ballots, so they use signatures that cost nothing. */
export const suite = simulatedSuite(nativeSuite.randomBytes);
export const wrapping = simulatedKeyWrapping(nativeSuite.randomBytes);
export const service = newServiceKeys(suite);

export interface TestMember extends Member {
  readonly keyPair: KeyPair;
}

/** @param hasShare - Whether it has an encryption key. */
export function newMember(hasShare = false): TestMember {
  const keyPair = suite.generateKeyPair("P-384");
  const der = createSelfSigned(suite, keyPair, { name: "member", hosts: [], ...ALWAYS });
  const encryption = hasShare ? { encryptionKey: wrapping.generateKeyPair().publicKey } : {};
  return { keyPair, ...readMember(suite, pemEncode("CERTIFICATE", der)), ...encryption };
}

/** The members of every service that is founded without others. */
export const members = Array.from({ length: 3 }, () => newMember());

export function newNode(): { id: NodeId; keyPair: KeyPair } {
  const keyPair = suite.generateKeyPair("P-384");
  return { id: nodeIdOf(suite, keyPair.publicKey), keyPair };
}

/** The tables of a service with one node. Transactions change them one by one. */
export class World {
  readonly store = new Store();
  readonly first = newNode();
  readonly joiners = new WaitingJoiners();
  readonly #admit = new JoinerQuotes({ attested: { verifyQuote: verifyVirtualQuote } });
  readonly #encryption = wrapping.generateKeyPair();
  secret: LedgerSecret = { from: seqno(1), key: suite.randomBytes(32) };
  /** Nodes that are not named here answer. */
  readonly liveness = new Map<NodeId, Liveness>();
  nowMs = 0;
  #seqno = 0;

  constructor(founders: readonly Member[] = members, threshold?: number) {
    const { id, keyPair } = this.first;
    const certificate = endorseNode(suite, service, { id, publicKey: keyPair.publicKey, hosts: [] });
    const addresses = { nodeAddress: "f:1", apiAddress: "f:2" };
    const encryption = { wrapping, ...this.#encryption };
    const config = { suite, id, keyPair, certificate, service, ...addresses, ledgerSecrets: [this.secret], encryption };
    const holding = { members: founders, ...(threshold === undefined ? {} : { threshold }) };
    this.apply(genesisOf(config, holding, this.store, new JoinerQuotes({ id, start: { type: "new", ...holding } })));
  }

  change<T>(run: (tx: Transaction) => T): T {
    const tx = this.store.begin();
    const result = run(tx);
    this.apply(tx.writeSet());
    return result;
  }

  apply(writeSet: WriteSet): void {
    this.#seqno += 1;
    this.store.apply(writeSet, { view: view(2), seqno: seqno(this.#seqno) });
    const wrapped = wrappedSecretsIn(writeSet)?.[this.first.id]?.[0]?.encrypted_secret;
    const key = wrapped && wrapping.unwrap(this.#encryption.privateKey, fromBase64(wrapped));
    if (key) this.secret = { from: seqno(this.#seqno + 1), key };
  }

  commit(): void {
    this.store.compact(seqno(this.#seqno));
  }

  join(name: string, node = newNode()): NodeId {
    const request = {
      publicKey: base64(node.keyPair.publicKey.spki),
      nodeAddress: `${name}:1`,
      apiAddress: `${name}:2`,
    };
    assertMayAsk(this.store.read("latest"), node.id, request, this.#admit);
    this.joiners.add(node.id, request, undefined, this.nowMs);
    return node.id;
  }

  get #context(): BallotContext {
    const secrets = { wrapping, current: this.secret, count: 1, isSettled: true };
    const lastSeqno = seqno(this.#seqno);
    const primary = {
      id: this.first.id,
      view: view(2),
      joiners: this.joiners,
      admit: this.#admit,
      isSecretSettled: true,
    };
    const livenessOf = (id: NodeId) => this.liveness.get(id) ?? "answers";
    const actions = {
      ...governanceActions(suite, () => ({ service, secrets, lastSeqno })),
      ...nodeActions((timeOfDay) => ({ suite, service, timeOfDay, ...primary, livenessOf, assertMayLeave() {} })),
      ...ruleActions(() => []),
    };
    return { suite, service, timeOfDay: this.nowMs, actions };
  }

  /**
   * Casts ballots of these members. One that trusts a node names the host that the node has
   * published.
   * @returns whether the last one was accepted.
   */
  vote(type: "trust-node" | "trust-spare" | "remove-node", nodeId: NodeId, ...voters: number[]): boolean {
    const { apiAddress = "x:1" } = this.joiners.shownWith(this.nodes()).find(({ id }) => id === nodeId) ?? {};
    const host = apiAddress.split(":")[0] ?? "";
    const action: GovernanceAction = type === "remove-node" ? { type, nodeId } : { type, nodeId, host };
    return voters.map((index) => this.cast(action, index)).at(-1) === "accepted";
  }

  /** Casts a ballot of one member. @param voter - A founder's index, or another member. */
  cast(action: GovernanceAction, voter: number | TestMember, vote: { signedAtMs?: number; withdrawn?: true } = {}) {
    const member = typeof voter === "number" ? members[voter] : voter;
    if (member === undefined) throw new Error("no such member");
    const signed = { action, signedAtMs: this.nowMs, ...vote };
    const signature = base64(suite.sign(member.keyPair.privateKey, ballotBytes(service.id, signed)));
    const ballot = { ...signed, memberId: member.id, signature };
    return this.change((tx): BallotAnswer["status"] => castBallot(tx, ballot, this.#context));
  }

  takesPart(id: NodeId): void {
    this.change((tx) => {
      const info = tx.map(nodeInfos).get(id);
      if (info !== undefined) admitNode(tx, id, info);
    });
  }

  nodes(): ReturnType<typeof networkNodes> {
    return networkNodes(this.store.read("latest"), this.store.read("committed"));
  }

  standing(id: NodeId): string {
    const node = this.nodes().find((record) => record.id === id);
    return `${node?.status}${node?.spare ? ", spare" : ""}${node?.retiredCommitted ? ", gone" : ""}`;
  }

  /** The node publishes new addresses. */
  moves(id: NodeId, name: string): void {
    this.change((tx) => recordAddresses(tx, id, { nodeAddress: `${name}:1`, apiAddress: `${name}:2` }));
  }

  hostsOf(id: NodeId): readonly string[] {
    const pem = this.store.read("latest").map(endorsedCertificates).get(id) ?? "";
    return parseCertificate(suite, pemDecode("CERTIFICATE", pem)).hosts;
  }

  get configured(): readonly NodeId[] {
    return this.store.read("latest").map(configuration).get(SINGLE)?.nodes ?? [];
  }
}

/** A service of two nodes, so that the first one can be removed. */
export function pairOf(): World {
  const world = new World();
  const id = world.join("a");
  world.vote("trust-node", id, 0, 1);
  world.takesPart(id);
  return world;
}
