/**
 * Follows the tables that say who may sign the ledger (docs/spec/ledger.md §8): the nodes, their
 * certificates, and the current service identity.
 */
import { CertificateError, CryptoError, type CryptoSuite, verifyEndorsement } from "@sealane/crypto";
import { equalBytes, fromUtf8, type NodeId, parseNodeId, utf8, type WriteSet } from "@sealane/wire";
import type { SignatureChecker } from "../entry/check-signature.js";
import {
  ENDORSED_CERTIFICATES_TABLE,
  FORMER_SERVICES_TABLE,
  NODES_INFO_TABLE,
  type NodeRecord,
  PREVIOUS_SERVICE_TABLE,
  parseNodeRecord,
  parseRecord,
  parseText,
  readTable,
  recordText,
  SERVICE_INFO_TABLE,
} from "../entry/service-tables.js";
import { SINGLE_KEY } from "../entry/signature-record.js";
import { LedgerError } from "../errors.js";
import type { SnapshotMap } from "../snapshot/layout.js";
import type { TrustState } from "./verification.js";

/** The most nodes at a time, including retired ones. */
const NODES_MAX = 10_000;
/**
 * Which status may follow which (docs/spec/ledger.md §8). A service may also keep its status, or
 * start again with `Opening`.
 */
const SERVICE_STEPS = {
  Opening: ["Open", "WaitingForRecoveryShares"],
  Recovering: ["WaitingForRecoveryShares"],
  WaitingForRecoveryShares: ["Open"],
  Open: ["Recovering"],
} as const satisfies Record<string, readonly string[]>;
type ServiceStatus = keyof typeof SERVICE_STEPS;

export class TrustTables {
  readonly #suite: CryptoSuite;
  readonly #checker: SignatureChecker;
  readonly #nodes = new Map<string, NodeRecord>();
  readonly #certificates = new Map<string, string>();
  readonly #identities = new Set<string>();
  readonly #serviceCertificates = new Set<string>();
  readonly #formerServices = new Set<string>();
  #service: { readonly cert: string; readonly status: ServiceStatus } | undefined;

  constructor(suite: CryptoSuite, checker: SignatureChecker) {
    this.#suite = suite;
    this.#checker = checker;
  }

  /** The certificate (PEM) of the current service identity. */
  get serviceCertificate(): string | undefined {
    return this.#service?.cert;
  }

  /** The certificates (PEM) of all service identities so far, in order, including renewed ones. */
  get serviceCertificates(): readonly string[] {
    return [...this.#serviceCertificates];
  }

  /** Whether the entries so far say that the service had this identity before a recovery. */
  isFormer(serviceId: string): boolean {
    return this.#formerServices.has(serviceId);
  }

  /** How many different service keys there were so far. */
  get serviceIdentities(): number {
    return this.#identities.size;
  }

  /**
   * Applies the changes of one transaction. The service identity after the transaction must have
   * endorsed each new node certificate. (A recovery writes its new identity and the first node it
   * endorses in one transaction.)
   * @throws {LedgerError} a `TrustErrorCode`, `bad-certificate`, `bad-node-id`. Do not use the
   * tables after an error.
   */
  apply(publicMaps: WriteSet): void {
    const endorsed: NodeId[] = [];
    for (const { name, writes, removes } of publicMaps) {
      switch (name) {
        case NODES_INFO_TABLE:
          for (const [key, value] of writes) this.#nodes.set(nodeKey(key), parseNodeRecord(value));
          for (const key of removes) this.#nodes.delete(nodeKey(key));
          break;
        case ENDORSED_CERTIFICATES_TABLE:
          for (const [key, value] of writes) {
            const node = nodeKey(key);
            this.#certificates.set(node, recordText(value));
            endorsed.push(node);
          }
          for (const key of removes) this.#certificates.delete(nodeKey(key));
          break;
        case FORMER_SERVICES_TABLE:
        case PREVIOUS_SERVICE_TABLE:
          for (const [key, value] of writes) this.#addFormer(name, key, value);
          break;
        case SERVICE_INFO_TABLE:
          for (const [key, value] of writes) this.#setService(key, value);
          if (removes.length > 0) throw new LedgerError("bad-table", "the service record was removed");
          break;
      }
    }
    this.#checkCounts();
    for (const node of endorsed) {
      const certificate = this.#certificates.get(node);
      if (certificate === undefined) continue;
      if (this.#checker.keyOf(certificate).id !== node) {
        throw new LedgerError("bad-node-id", `the certificate of node ${node} has another key`);
      }
      this.#checkEndorsed(node, certificate);
    }
  }

  /**
   * Loads the tables from a snapshot. An earlier service identity may have endorsed some
   * certificates in it. `certificateOf` checks them before a node may sign.
   * @throws {LedgerError} `bad-table`, `bad-certificate`.
   */
  install(maps: readonly SnapshotMap[]): void {
    for (const { name, entries } of maps) {
      for (const { key, value } of entries) {
        if (name === NODES_INFO_TABLE) this.#nodes.set(nodeKey(key), parseNodeRecord(value));
        else if (name === ENDORSED_CERTIFICATES_TABLE) this.#certificates.set(nodeKey(key), recordText(value));
        else if (name === SERVICE_INFO_TABLE) this.#setService(key, value);
      }
    }
    this.#checkCounts();
  }

  /**
   * Adds the former identities that a snapshot names. Call it only for a snapshot of this service.
   */
  installFormer(maps: readonly SnapshotMap[]): void {
    for (const { name, entries } of maps) {
      if (name !== FORMER_SERVICES_TABLE && name !== PREVIOUS_SERVICE_TABLE) continue;
      for (const { key, value } of entries) this.#addFormer(name, key, value);
    }
  }

  /** Everything that later entries build on, for `resume`. */
  get state(): TrustState {
    return {
      nodes: Object.fromEntries(this.#nodes),
      certificates: Object.fromEntries(this.#certificates),
      ...(this.#service === undefined ? {} : { service: this.#service }),
      services: this.serviceCertificates,
      former: [...this.#formerServices],
    };
  }

  /**
   * Continues from the `state` of earlier tables.
   * @throws {LedgerError} `bad-table`, `bad-certificate`.
   */
  resume({ nodes, certificates, service, services, former }: TrustState): void {
    for (const [id, record] of Object.entries(nodes))
      this.#nodes.set(nodeKey(utf8(id)), parseNodeRecord(utf8(JSON.stringify(record))));
    for (const [id, certificate] of Object.entries(certificates))
      this.#certificates.set(nodeKey(utf8(id)), certificate);
    for (const certificate of services) {
      this.#identities.add(this.#checker.keyOf(certificate).id);
      this.#serviceCertificates.add(certificate);
    }
    for (const id of former) this.#formerServices.add(id);
    if (service !== undefined) this.#setService(SINGLE_KEY, utf8(JSON.stringify(service)));
    this.#checkCounts();
  }

  /**
   * Returns the certificate with which a node may sign now.
   * @returns `undefined` for an unknown node.
   * @throws {LedgerError} `pending-node`, `not-endorsed`, `no-service`.
   */
  certificateOf(node: NodeId): string | undefined {
    const record = this.#nodes.get(node);
    const certificate = this.#certificates.get(node) ?? record?.cert;
    if (record === undefined || certificate === undefined) return undefined;
    if (record.status === "Pending") throw new LedgerError("pending-node", `node ${node} signed while it was pending`);
    // Check this at each signature. After a recovery, a node must not sign until the new service
    // identity has endorsed it.
    this.#checkEndorsed(node, certificate);
    return certificate;
  }

  #addFormer(table: string, key: Uint8Array, value: Uint8Array): void {
    if (table === FORMER_SERVICES_TABLE) {
      this.#formerServices.add(readTable(() => fromUtf8(key)));
      return;
    }
    const certificate = parseText(value);
    this.#formerServices.add(this.#checker.keyOf(certificate).id);
  }

  #checkCounts(): void {
    if (this.#nodes.size > NODES_MAX || this.#certificates.size > NODES_MAX)
      throw new LedgerError("bad-table", "there are too many nodes");
  }

  #checkEndorsed(node: NodeId, certificate: string): void {
    if (this.#service === undefined)
      throw new LedgerError("no-service", `no service identity is known that could have endorsed node ${node}`);
    try {
      const { der } = this.#checker.keyOf(certificate);
      verifyEndorsement(this.#suite, der, this.#checker.keyOf(this.#service.cert).der, {
        ignoresTime: true, // A ledger stays valid after its certificates have expired.
        curves: ["P-384", "P-256"],
        cache: this.#checker.endorsements,
      });
    } catch (cause) {
      if (!(cause instanceof CertificateError || cause instanceof CryptoError)) throw cause;
      throw new LedgerError("not-endorsed", `the service did not endorse the certificate of node ${node}`, { cause });
    }
  }

  #setService(key: Uint8Array, value: Uint8Array): void {
    if (!equalBytes(key, SINGLE_KEY)) throw new LedgerError("bad-table", "the service record has the wrong key");
    const { cert, status } = parseRecord(value);
    if (typeof cert !== "string" || !isServiceStatus(status))
      throw new LedgerError("bad-table", "the service record has no cert or no valid status");
    const before = this.#service?.status;
    const steps: readonly string[] = before === undefined ? Object.keys(SERVICE_STEPS) : SERVICE_STEPS[before];
    if (status !== before && status !== "Opening" && !steps.includes(status)) {
      throw new LedgerError("bad-service-status", `the service status changed from ${before} to ${status}`);
    }
    this.#identities.add(this.#checker.keyOf(cert).id); // a renewed certificate has the same key
    this.#serviceCertificates.add(cert);
    this.#service = { cert, status };
  }
}

function nodeKey(key: Uint8Array): NodeId {
  return readTable(() => parseNodeId(fromUtf8(key)));
}

function isServiceStatus(status: unknown): status is ServiceStatus {
  return typeof status === "string" && Object.hasOwn(SERVICE_STEPS, status);
}
