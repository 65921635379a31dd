/** The consortium of a simulated service. It has one member, who votes for everything. */
import {
  type CryptoSuite,
  type Curve,
  createSelfSigned,
  type KeyPair,
  type KeyWrapping,
  parseCertificate,
  pemDecode,
  pemEncode,
  spkiHash,
} from "@sealane/crypto";
import { simulatedKeyWrapping } from "@sealane/crypto/simulated";
import type { LedgerSecret } from "@sealane/ledger";
import { type RecoveryRecords, recoverSecrets } from "@sealane/ledger/recovery";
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

/** A member with its private keys. */
export interface MemberKeys extends Member {
  readonly keyPair: KeyPair;
  /** Opens the member's share, if it has one. */
  readonly decrypting?: Uint8Array;
}

export class Consortium {
  readonly #suite: CryptoSuite;
  readonly #curve: Curve;
  readonly #hasShares: boolean;
  #member: MemberKeys;
  /** The identity with which the service is founded. */
  readonly #service: ServiceKeys;
  /** The id of the identity that the service has now. Ballots name it. */
  #serviceId: string;
  readonly #laterIds = new Set<string>();
  readonly #wrapping: KeyWrapping;
  /** How far the calendar is ahead of the simulation's time. */
  skippedMs = 0;

  constructor(suite: CryptoSuite, hasShares = false, curve: Curve = "P-384") {
    this.#curve = curve;
    this.#suite = suite;
    this.#hasShares = hasShares;
    this.#wrapping = simulatedKeyWrapping((length) => suite.randomBytes(length));
    this.#member = this.newMember();
    this.#service = newServiceKeys(suite, { curve });
    this.#serviceId = this.#service.id;
  }

  newMember(): MemberKeys {
    const keyPair = this.#suite.generateKeyPair("P-384");
    const der = createSelfSigned(this.#suite, keyPair, { name: "member0", hosts: [], ...ALWAYS });
    const member = { ...readMember(this.#suite, pemEncode("CERTIFICATE", der)), keyPair };
    if (!this.#hasShares) return member;
    const { publicKey: encryptionKey, privateKey: decrypting } = this.#wrapping.generateKeyPair();
    return { ...member, encryptionKey, decrypting };
  }

  /** The ballots of the member and of its successor. The service needs both. */
  replacementBy(next: MemberKeys, nowMs: number): readonly SimulatedRequest[] {
    const { keyPair, encryptionKey } = next;
    const action = {
      type: "add-member",
      publicKey: base64(keyPair.publicKey.spki),
      ...(encryptionKey !== undefined && { encryptionKey: base64(pemDecode("PUBLIC KEY", encryptionKey)) }),
      replaces: this.#member.id,
    } as const;
    return [this.#member, next].map((member) => this.ballot(action, nowMs, member));
  }

  handOver(next: MemberKeys): void {
    this.#member = next;
  }

  /** @throws {Error} when the records have no share that the member can open. */
  secretsIn(records: RecoveryRecords): readonly LedgerSecret[] {
    const { id, decrypting } = this.#member;
    const encrypted = records.shares.encryptedShares.get(id);
    const share = decrypting && encrypted && this.#wrapping.unwrap(decrypting, encrypted);
    if (share === undefined) throw new Error("the ledger has no share that the member can open");
    return recoverSecrets(this.#suite, records, [share]).secrets;
  }

  /** Follows a change of the service key. @param serviceCertificate - PEM. */
  follow(serviceCertificate: string): void {
    const { publicKey } = parseCertificate(this.#suite, pemDecode("CERTIFICATE", serviceCertificate));
    this.#serviceId = spkiHash(this.#suite, publicKey.spki);
    this.#laterIds.add(this.#serviceId);
  }

  /** How many identities the service has had. */
  get identities(): number {
    return new Set([this.#service.id, ...this.#laterIds]).size;
  }

  /** The member's ballot for a new service key. It replaces the one that the service has now. */
  serviceBallot(nowMs: number): SimulatedRequest {
    return this.ballot({ type: "rotate-service-key", current: this.#serviceId }, nowMs);
  }

  get members(): readonly Member[] {
    const { id, certificate, encryptionKey } = this.#member;
    return [{ id, certificate, ...(encryptionKey !== undefined && { encryptionKey }) }];
  }

  newIdentity(): NodeIdentity {
    const keyPair = this.#suite.generateKeyPair(this.#curve);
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
    const says = attested && release ? `&release=${encodeURIComponent(release.name)}` : "";
    return { method: "POST", path: `/node/join?formats=${release?.formats}${says}`, body, callerCertificate };
  }

  /** The member's ballot, which decides alone. @param nowMs - When the member signs it. */
  ballot(action: GovernanceAction, nowMs: number, member = this.#member): SimulatedRequest {
    const vote = { action, signedAtMs: trueTimeOfDay(nowMs) + this.skippedMs };
    const signature = this.#suite.sign(member.keyPair.privateKey, ballotBytes(this.#serviceId, vote));
    const body = utf8(JSON.stringify({ ...vote, memberId: member.id, signature: base64(signature) }));
    return { method: "POST", path: "/governance/ballots", body };
  }
}
