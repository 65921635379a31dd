/** Decides who may look into a service whose application does not allow it to everyone. */
import type { RoutedRequest } from "../../app/accept.js";
import { MEMBER_PASS } from "../../app/callers.js";
import { memberCertificates, nodeInfos } from "../state/tables.js";
import { MemberPasses } from "./member-passes.js";
import type { NodeParts } from "./node-parts.js";

export class Inspectors {
  readonly #parts: NodeParts;
  readonly #passes: MemberPasses;

  constructor(parts: NodeParts) {
    this.#parts = parts;
    this.#passes = new MemberPasses(parts.config.suite);
  }

  /** @throws RequestError `unauthenticated`, `forbidden`, `overloaded`. */
  require(request: RoutedRequest, path: string, nowMs: number): void {
    const { config, machine, log, callers, execution } = this.#parts;
    const { inspect } = config.app;
    if (typeof inspect !== "function") return;
    const state = log.store.read("latest");
    const id = callers.idOf(request.callerCertificate);
    if (id !== undefined) {
      const status = state.map(nodeInfos).get(id)?.status;
      // A removed node must be able to learn that it was removed.
      if (status === "Trusted" || (status !== undefined && path === "/node/network")) return;
      if (state.map(memberCertificates).has(id)) return;
    }
    const pass = request.headers[MEMBER_PASS];
    if (pass === undefined) execution.requireCaller(inspect, request, nowMs);
    else this.#passes.require(pass, state, log.service.id, machine.timeOfDay(nowMs));
  }
}
