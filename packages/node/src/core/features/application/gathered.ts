/**
 * Runs several writes of one caller in one transaction (docs/spec/node.md §5.10). To the rest of
 * the node this is one write, so it runs once, and its remembered answer has those of all calls.
 */
import type { Transaction } from "@sealane/kv";
import { equalBytes, errorCode, formatTxId, fromUtf8 } from "@sealane/wire";
import { decodeGathered, type GatheredAnswer, type GatheredCall, type GatheredOutcome } from "@sealane/wire/api";
import { type Circumstances, FENCE_BODY, FENCE_IS_ALLOWED, type RoutedRequest } from "../../../app/accept.js";
import { requirePrevious } from "../../../app/follows.js";
import { passGate } from "../../../app/log/gate.js";
import { withDetails, writeAnswer } from "../../../app/reply.js";
import { conflict, malformed, RequestError, toRequestError } from "../../../base/errors.js";
import { answerText, refusal } from "../../../base/request.js";
import { parseTarget, type Router } from "../../../base/routing.js";
import type { Route } from "../../feature.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { refuseIgnored } from "../../requests/routes.js";

/** The entry keeps the answers. A call whose answer does not fit any more is sent alone. */
const ANSWERS_CHARS_MAX = 256 * 1024;
const ALONE = -1;
const NONE = "None of these calls has succeeded. Send each one alone.";
const NOT_ALL = "These calls cannot share an entry, so none has run. Send each one alone.";

/** Undefined means that the call has changed nothing, and needs an entry of its own. */
type Result = GatheredOutcome | undefined;

export function gatheredWrites({ config, execution, router }: NodeParts) {
  const endpoints = new Set<object>(config.app.routes);

  function runCall(
    tx: Transaction,
    call: GatheredCall,
    outer: RoutedRequest,
    circumstances: Circumstances,
    room: number,
  ): Result {
    const { path, query, lists } = parseTarget(call.path);
    let found: ReturnType<Router<Route>["find"]>;
    try {
      found = router().find(call.method, path);
    } catch (error) {
      if (error instanceof RequestError) return undefined; // Sent alone, it gets this refusal.
      throw error;
    }
    const { route, params } = found;
    // The service's own writes have other senders and costs than this request.
    if (route.type !== "write" || !endpoints.has(route) || query.commit !== undefined) return undefined;
    const { headers, callerCertificate } = outer;
    refuseIgnored(route, query, lists, headers);
    const request = {
      target: `${call.method} ${call.path}`,
      params,
      query,
      lists,
      headers,
      body: equalBytes(call.body, FENCE_BODY) ? FENCE_BODY : call.body,
      callerCertificate,
    };
    if (circumstances.hasGate === true) passGate(route, request, circumstances.caller);
    return execution.orExplain(route, () =>
      tx.inPart(() => {
        let returned: unknown;
        try {
          returned = route.run(tx, request, circumstances);
        } catch (error) {
          if (errorCode(error) === "transaction-too-large") return undefined;
          if (error !== FENCE_IS_ALLOWED) throw error;
        }
        const { body, details } = withDetails(returned);
        // An entry has one digest of claims.
        if (details.claimsDigest !== undefined) return undefined;
        const own = details.txId && formatTxId(details.txId);
        const answer: { txId?: string | undefined } = writeAnswer(body, "committed", own ?? "");
        answer.txId = own;
        const text = answerText(answer);
        return text.length > room ? undefined : ([details.status ?? 200, text, own === undefined] as const);
      }),
    );
  }

  /** @throws RequestError if no call has succeeded, because a stranger must not cause an entry. */
  return function run(tx: Transaction, request: RoutedRequest, circumstances: Circumstances): GatheredAnswer {
    const outcomes: GatheredOutcome[] = [];
    const places = new Map<string, number>();
    const refusals: RequestError[] = [];
    let room = ANSWERS_CHARS_MAX;
    let hasSucceeded = false;
    const placeOf = (outcome: GatheredOutcome): number => {
      const id = outcome[0] === 200 ? outcome[1] : `${outcome[0]}${outcome[1]}`;
      if (!places.has(id)) {
        places.set(id, outcomes.push(outcome) - 1);
        room -= outcome[1].length;
      }
      return places.get(id) ?? ALONE;
    };
    const calls = decodeGathered(request.body).map((call) => {
      try {
        const outcome = runCall(tx, call, request, circumstances, room);
        hasSucceeded ||= outcome !== undefined;
        return outcome === undefined ? ALONE : placeOf(outcome);
      } catch (error) {
        const refused = toRequestError(error);
        refusals.push(refused);
        const { status, body } = refusal(refused);
        return status === 503 || body.length > room ? ALONE : placeOf([status, fromUtf8(body), false]);
      }
    });
    if (hasSucceeded) {
      requirePrevious(request, circumstances);
      // A call that is sent again would come after the later ones.
      if (request.query.follows !== undefined && calls.includes(ALONE)) throw conflict(NOT_ALL);
      return { outcomes, calls };
    }
    // Only a caller with a right gets these two codes. A repeated write records them for good.
    const hasRight = refusals.some(({ code }) => code === "conflict" || code === "not-found");
    throw hasRight ? conflict(NONE) : malformed(NONE);
  };
}
