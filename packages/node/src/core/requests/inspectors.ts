/** Decides who may look into a service whose application does not allow it to everyone. */
import type { RoutedRequest } from "../../app/accept.js";
import { MEMBER_PASS } from "../../app/callers.js";
import { memberCertificates, nodeInfos } from "../state/tables.js";
import { passCheck } from "./member-passes.js";
import type { NodeParts } from "./node-parts.js";

/** @returns a check that throws RequestError `unauthenticated`, `forbidden` or `overloaded`. */
export function inspectorCheck(parts: NodeParts): (request: RoutedRequest, path: string, nowMs: number) => void {
  const { log, callers, execution } = parts;
  const requirePass = passCheck(parts);

  return (request, path, nowMs) => {
    const state = log.store.read("latest");
    const inspect = execution.fitness.inspectRule(state);
    if (typeof inspect !== "function") return;
    const id = callers.idOf(request.callerCertificate);
    if (id !== undefined) {
      const status = state.map(nodeInfos).get(id)?.status;
      // A removed node must be able to learn that it was removed.
      if (status === "Trusted" || (status !== undefined && path === "/node/network")) return;
      if (state.map(memberCertificates).has(id)) return;
    }
    const pass = request.headers[MEMBER_PASS];
    if (pass === undefined) execution.requireCaller(inspect, request, nowMs);
    else requirePass(pass, nowMs);
  };
}
