/** Follows this node's certificate in the committed state, and tells the host of each new one. */
import { pemDecode, pemEncode } from "@sealane/crypto";
import type { Store } from "@sealane/kv";
import { equalBytes, type NodeId } from "@sealane/wire";
import type { LogConfig } from "../state/config.js";
import type { KnownServices } from "../state/known-services.js";
import { endorsedCertificates, serviceInfo } from "../state/tables.js";
import type { LogListeners } from "./log-output.js";

export class OwnCertificate {
  readonly #id: NodeId;
  readonly #services: KnownServices;
  readonly #outputs: LogListeners["outputs"];
  #current: { readonly der: Uint8Array; readonly pem: string };
  /** The service certificate that the host knows, DER. */
  #shownService: Uint8Array;
  /** Whether the host has got an introduction from this core. */
  #showsIntroduction = false;
  /** Differs after each committed change of the certificates. */
  #followedChanges: number | undefined;

  constructor(config: LogConfig, services: KnownServices, outputs: LogListeners["outputs"]) {
    this.#id = config.id;
    this.#services = services;
    this.#outputs = outputs;
    this.#current = { der: config.certificate, pem: pemEncode("CERTIFICATE", config.certificate) };
    this.#shownService = config.service.certificate;
  }

  /** At first it is the one in `config`, later the committed one. */
  get current(): { readonly der: Uint8Array; readonly pem: string } {
    return this.#current;
  }

  /** Call this after each commit. */
  follow(store: Store): void {
    const committed = store.read("committed");
    const changes = committed.changedAt(endorsedCertificates.name) + committed.changedAt(serviceInfo.name);
    if (changes === this.#followedChanges) return;
    this.#followedChanges = changes;
    const { certificate, introduction, introducer } = this.#services.in(committed);
    const isSameService = equalBytes(certificate, this.#shownService);
    // A joiner can have the introduction before its own record.
    const given = isSameService ? this.#current.pem : undefined;
    const pem = committed.map(endorsedCertificates).get(this.#id) ?? given;
    const lacksIntroduction = introduction !== undefined && !this.#showsIntroduction;
    if (pem === undefined || (pem === given && !lacksIntroduction)) return;
    this.#showsIntroduction = introduction !== undefined;
    this.#current = { der: pemDecode("CERTIFICATE", pem), pem };
    this.#shownService = certificate;
    this.#outputs.push({
      type: "certificate",
      certificate: this.#current.der,
      serviceCertificate: certificate,
      ...(introduction === undefined ? {} : { introduction, introducer }),
    });
  }
}
