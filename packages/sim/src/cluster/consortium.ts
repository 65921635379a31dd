/** The consortium of a simulated service. It has one member, who votes for everything. */
import {
  type CryptoSuite,
  createSelfSigned,
  type KeyPair,
  type KeyWrapping,
  parseCertificate,
  pemDecode,
  pemEncode,
  spkiHash,
} from "@sealane/crypto";
import { simulatedKeyWrapping } from "@sealane/crypto/simulated";
import {
  ALWAYS,
  type EncryptionKey,
  endorseNode,
  type Member,
  newServiceKeys,
  nodeIdOf,
  readMember,
  type ServiceKeys,
  serviceKeys,
} from "@sealane/node/core";
import { base64, fromBase64, type NodeId, parseAddress, type Seqno, seqno, utf8 } from "@sealane/wire";
import { ballotBytes, type GovernanceAction, type JoinedNetwork } from "@sealane/wire/api";
import { trueTimeOfDay } from "./node-clock.js";
import type { SimulatedConfig, SimulatedRequest } from "./simulated-node.js";

export interface NodeIdentity {
  readonly keyPair: KeyPair;
  readonly id: NodeId;
  readonly encryption: EncryptionKey;
}

/** The part of a node's configuration that does not come from the service. */
export type OwnConfig = Omit<SimulatedConfig, "certificate" | "ledgerSecrets" | "service">;

export class Consortium {
  readonly #suite: CryptoSuite;
  readonly #member: KeyPair;
  readonly #memberCertificate: string;
  /** The identity with which the service is founded. */
  readonly #service: ServiceKeys;
  /** The id of the identity that the service has now. Ballots name it. */
  #serviceId: string;
  readonly #wrapping: KeyWrapping;

  constructor(suite: CryptoSuite) {
    this.#suite = suite;
    this.#wrapping = simulatedKeyWrapping((length) => suite.randomBytes(length));
    this.#member = suite.generateKeyPair("P-384");
    const der = createSelfSigned(suite, this.#member, { name: "member0", hosts: [], ...ALWAYS });
    this.#memberCertificate = pemEncode("CERTIFICATE", der);
    this.#service = newServiceKeys(suite);
    this.#serviceId = this.#service.id;
  }

  /** Follows a change of the service key. @param serviceCertificate - PEM. */
  follow(serviceCertificate: string): void {
    const { publicKey } = parseCertificate(this.#suite, pemDecode("CERTIFICATE", serviceCertificate));
    this.#serviceId = spkiHash(this.#suite, publicKey.spki);
  }

  /** The member's ballot for a new service key. It replaces the one that the service has now. */
  serviceBallot(nowMs: number): SimulatedRequest {
    return this.ballot({ type: "rotate-service-key", current: this.#serviceId }, nowMs);
  }

  get members(): readonly Member[] {
    return [readMember(this.#suite, this.#memberCertificate)];
  }

  newIdentity(): NodeIdentity {
    const keyPair = this.#suite.generateKeyPair("P-384");
    const encryption = { wrapping: this.#wrapping, ...this.#wrapping.generateKeyPair() };
    return { keyPair, id: nodeIdOf(this.#suite, keyPair.publicKey), encryption };
  }

  founderConfig(own: OwnConfig): SimulatedConfig {
    const { id, keyPair, attested, apiAddress } = own;
    // The successor of an attested node gets a certificate only for the same host.
    const hosts = attested === undefined ? [] : [parseAddress(apiAddress).host];
    const certificate = endorseNode(this.#suite, this.#service, { id, publicKey: keyPair.publicKey, hosts });
    const key = this.#suite.randomBytes(32);
    return { ...own, service: this.#service, certificate, ledgerSecrets: [{ from: seqno(1), key }] };
  }

  /** @param network - The service's answer to the node. */
  joinerConfig(own: OwnConfig, network: JoinedNetwork): SimulatedConfig {
    const key = this.#suite.importPrivateKey(pemDecode("PRIVATE KEY", network.servicePrivateKey));
    return {
      ...own,
      service: serviceKeys(this.#suite, key, pemDecode("CERTIFICATE", network.serviceCertificate)),
      certificate: pemDecode("CERTIFICATE", network.endorsedCertificate),
      ledgerSecrets: network.ledgerSecrets.map(({ from, key }) => ({ from, key: fromBase64(key) })),
    };
  }

  /** @param startupSeqno - The seqno of the snapshot that the node starts from; 0 without one. */
  joinRequest(
    { keyPair, id, encryption, nodeAddress, apiAddress, release, attested }: OwnConfig,
    startupSeqno: Seqno,
  ): SimulatedRequest {
    const callerCertificate = createSelfSigned(this.#suite, keyPair, { name: id, hosts: [], ...ALWAYS });
    const publicKey = base64(keyPair.publicKey.spki);
    const own = { publicKey, encryptionKey: encryption?.publicKey, nodeAddress, apiAddress };
    const body = utf8(JSON.stringify({ ...own, startupSeqno, quoteInfo: attested?.quote }));
    return { method: "POST", path: `/node/join?formats=${release?.formats}`, body, callerCertificate };
  }

  /** The member's ballot, which decides alone. @param nowMs - When the member signs it. */
  ballot(action: GovernanceAction, nowMs: number): SimulatedRequest {
    const vote = { action, signedAtMs: trueTimeOfDay(nowMs) };
    const signature = this.#suite.sign(this.#member.privateKey, ballotBytes(this.#serviceId, vote));
    const [member] = this.members;
    const body = utf8(JSON.stringify({ ...vote, memberId: member?.id, signature: base64(signature) }));
    return { method: "POST", path: "/governance/ballots", body };
  }
}
