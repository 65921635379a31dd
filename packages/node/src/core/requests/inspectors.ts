/** Decides who may look into a service whose application does not allow it to everyone. */
import type { RoutedRequest } from "../../app/accept.js";
import { authenticated, ifPublic, MEMBER_PASS } from "../../app/callers.js";
import { FOR_EVERY_KEY } from "../../app/log/gate.js";
import { RequestError } from "../../base/errors.js";
import { isSerializable } from "../../base/query.js";
import type { Route } from "../feature.js";
import { memberCertificates, nodeInfos } from "../state/tables.js";
import { passCheck } from "./member-passes.js";
import type { NodeParts } from "./node-parts.js";

const NOT_PUBLIC =
  "Only members may look into this service. Prove that you are one, as with --member-key. " +
  "Its owner can let everybody look, with --public or with `inspect: everyone` in the application.";

/** @throws RequestError `unauthenticated`, `forbidden`, `overloaded`, `no-primary`. */
type Check = (route: Route, request: RoutedRequest, path: string, nowMs: number) => void;

export function inspectorCheck(parts: NodeParts): Check {
  const { log, callers, execution } = parts;
  const requirePass = passCheck(parts);

  return ({ type }, request, path, nowMs) => {
    const state = log.store.read("latest");
    // The other routes are about this node, or the primary answers them.
    if (type === "later" || (type === "read" && isSerializable(request.query)))
      execution.fitness.requireCaughtUp(state);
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
    const rule = FOR_EVERY_KEY.has(path) && execution.isLog ? authenticated : inspect;
    if (pass !== undefined) requirePass(pass, nowMs);
    else if (rule === ifPublic) throw new RequestError("unauthenticated", NOT_PUBLIC);
    else execution.requireCaller(rule, request, nowMs);
  };
}
