/** Decides who may look into a service whose application does not allow it to everyone. */
import { CertificateError } from "@sealane/crypto";
import { MEMBER_PASS, type Rule } from "../../app/callers.js";
import type { RoutedRequest } from "../../app/endpoint.js";
import type { ReplicatedLog } from "../log/replicated-log.js";
import type { CoreConfig } from "../state/config.js";
import { memberCertificates, nodeInfos } from "../state/tables.js";
import type { CallerKeys } from "./caller-keys.js";
import type { Execution } from "./execution.js";
import { MemberPasses } from "./member-passes.js";

export interface InspectorParts {
  readonly log: ReplicatedLog;
  readonly callers: CallerKeys;
  readonly execution: Execution;
}

export class Inspectors {
  readonly #parts: InspectorParts;
  readonly #rule: Rule | undefined;
  readonly #passes: MemberPasses;

  constructor({ app: { inspect }, suite }: Pick<CoreConfig, "app" | "suite">, parts: InspectorParts) {
    this.#parts = parts;
    this.#rule = typeof inspect === "function" ? inspect : undefined;
    this.#passes = new MemberPasses(suite);
  }

  /** @throws RequestError `unauthenticated`, `forbidden`, `overloaded`. */
  require(request: RoutedRequest, path: string, nowMs: number): void {
    if (this.#rule === undefined || this.#isInsider(request.callerCertificate, path)) return;
    const { log, execution } = this.#parts;
    const pass = request.headers[MEMBER_PASS];
    if (pass === undefined) execution.requireCaller(this.#rule, request, nowMs);
    else this.#passes.require(pass, log.store.read("latest"), log.service.id, log.timeOfDay.at(nowMs));
  }

  /** Whether TLS has proven the key of a member or a node. */
  #isInsider(certificate: Uint8Array | undefined, path: string): boolean {
    if (certificate === undefined) return false;
    const state = this.#parts.log.store.read("latest");
    try {
      const { id } = this.#parts.callers.of(certificate);
      const status = state.map(nodeInfos).get(id)?.status;
      // A removed node must be able to learn that it was removed.
      if (status === "Trusted" || (status !== undefined && path === "/node/network")) return true;
      return state.map(memberCertificates).has(id);
    } catch (error) {
      if (error instanceof CertificateError) return false; // Callers may have keys of any kind.
      throw error;
    }
  }
}
