/**
 * Replaces certificates that expire, those of nodes and of the service itself. Release 0.1.0
 * issued them, and took the validity period from the primary's clock, which may have been
 * wrong (docs/design.md#keys-and-certificates). The primary replaces them without being asked. This
 * changes neither keys nor hosts.
 *
 * Clients that know the old service certificate can use the service until that certificate ends.
 */

import { type CryptoSuite, endorseService, parseCertificate, pemDecode } from "@sealane/crypto";
import type { Store } from "@sealane/kv";
import type { NodeId, WriteSet } from "@sealane/wire";
import { SINGLE } from "../../../base/tables.js";
import type { Duty } from "../../feature.js";
import type { ReplicatedLog } from "../../log/replicated-log.js";
import { ALWAYS } from "../../state/identity.js";
import { endorsedCertificates, formerServices, nodeInfos, serviceInfo, votersIn } from "../../state/tables.js";
import { renewCertificate } from "../membership/node-records.js";
import { replaceServiceCertificate } from "./tables.js";

const NOTHING: WriteSet = [];

export class Renewals implements Duty {
  readonly #suite: CryptoSuite;
  readonly #log: Pick<ReplicatedLog, "service">;
  /**
   * The nodes whose certificates this primary has not checked yet. Undefined before the first
   * check.
   */
  #unseen: NodeId[] | undefined;

  constructor(suite: CryptoSuite, log: Pick<ReplicatedLog, "service">) {
    this.#suite = suite;
    this.#log = log;
  }

  /** It checks the certificates that are older than its view. It issues later ones itself. */
  get dueAt(): number {
    return this.#unseen?.length === 0 ? Number.POSITIVE_INFINITY : 0;
  }

  /**
   * This node is not the primary. Another node may now issue certificates, so this node must check
   * all of them again when it becomes primary.
   */
  handleNoPrimary(): void {
    this.#unseen = undefined;
  }

  /**
   * Checks one certificate in each turn, because replacing it takes a signature.
   * @returns the writes that replace it; empty when it never expires.
   */
  take(store: Store): WriteSet {
    if (this.#unseen?.length === 0) return NOTHING;
    const latest = store.read("latest");
    const service = latest.map(serviceInfo).get(SINGLE)?.cert;
    if (this.#unseen === undefined && service !== undefined && !this.#isAlwaysValid(service)) {
      return this.#renewService(store);
    }
    this.#unseen ??= [...votersIn(latest)];
    const node = this.#unseen.pop();
    if (node === undefined) return NOTHING;
    const certificate = latest.map(endorsedCertificates).get(node);
    const info = latest.map(nodeInfos).get(node);
    if (certificate === undefined || info === undefined || this.#isAlwaysValid(certificate)) return NOTHING;
    const tx = store.begin();
    renewCertificate(tx, node, info, { suite: this.#suite, service: this.#log.service });
    return tx.writeSet();
  }

  /** The new certificate has the same key and name, so what the old one has issued stays valid. */
  #renewService(store: Store): WriteSet {
    const tx = store.begin();
    const { service } = this.#log;
    const pathLength = tx.map(formerServices).size;
    const renewed = endorseService(this.#suite, service, service.certificate, { pathLength, ...ALWAYS });
    replaceServiceCertificate(tx, renewed);
    return tx.writeSet();
  }

  #isAlwaysValid(pem: string): boolean {
    const { notBefore, notAfter } = parseCertificate(this.#suite, pemDecode("CERTIFICATE", pem));
    return notBefore <= ALWAYS.notBefore && notAfter >= ALWAYS.notAfter;
  }
}
