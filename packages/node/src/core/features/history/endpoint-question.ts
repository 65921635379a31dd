/**
 * Decides what a request to a `history` or `changes` endpoint asks for: a page, the change at a
 * moment, a proof, or a page of an export or a state (docs/spec/node.md §5.3). The endpoint's rule
 * has already allowed the caller to read the key or the prefix.
 */

import type { KeyHistory, MapHistory } from "../../../app/endpoint.js";
import { malformed, RequestError } from "../../../base/errors.js";
import { emptyParameter } from "../../../base/query.js";
import { requireTrueOrder } from "../../past/late-stamps.js";
import { isTrue, momentIn, type Query } from "../../past/parameters.js";
import type { Asking } from "../../past/past.js";
import { requirePassed } from "../../past/past.js";
import type { Question } from "../../past/searches.js";
import { hasLinks } from "../../past/trail.js";
import { proofQuestion } from "../proofs/proof-question.js";
import { withinLog } from "../proofs/within-log.js";
import { changesQuery, momentQuery } from "./history-query.js";
import { type Application, PastForms } from "./past-forms.js";

const PAGE = ["from", "to", "limit", "order", "watch", "times", "after", "positions"];
const YIELDING = ["after", "positions", "migrations"];
const PERIOD = ["since", "until", "cursor"];

/**
 * @param used - The parameters that the endpoint has read itself.
 * @param application - Given if `history` has the codecs of an application.
 * @throws RequestError `malformed`, `not-found`.
 */
export function endpointQuestion(
  asking: Asking,
  history: KeyHistory | MapHistory,
  query: Query,
  used: ReadonlySet<string | symbol> = new Set(),
  application?: Application,
): Question {
  const refuse = (names: readonly string[], why: string): void => {
    const name = names.find((each) => query[each] !== undefined && !used.has(each));
    if (name !== undefined) throw malformed(`The parameter "${name}" ${why}. Leave it out.`);
  };
  const wantsProof = isTrue(query, "proof");
  if (wantsProof) refuse(PAGE, 'does not go with "proof"');
  else refuse(query.record === "true" ? ["proofVersion", "record"] : ["proofVersion"], 'needs "proof=true"');
  if (wantsProof && !hasLinks(history.map))
    throw new RequestError("not-found", `Nodes keep ${history.map} for themselves, so it has no proofs.`);
  const isMap = "prefix" in history;
  if (!isMap) refuse(PERIOD, "belongs to an export of the changes of a map");
  else if (!wantsProof) refuse(["at"], 'belongs to the history of one key, or to a state, which needs "proof=true"');
  // Only clients send this header. Those of release 0.6.0 send an empty prefix if they have none.
  if (isMap && query.prefix === "" && asking.past.readAfter === undefined) throw emptyParameter("prefix");
  if (wantsProof) {
    const question = proofQuestion(asking, history, proofParameters(query, used, isMap));
    return isMap ? withinLog(question, history) : question;
  }
  if (isMap) refuse(PERIOD, 'belongs to an export, which needs "proof=true"');
  const moment = used.has("at") ? undefined : momentIn(query);
  // An application may have used these names before the node did.
  const own = Object.fromEntries(
    Object.entries(query).filter(([name]) => !(YIELDING.includes(name) && used.has(name))),
  );
  const forms = new PastForms(history, application, isTrue(own, "migrations"));
  if (isMap || moment === undefined) return changesQuery(asking.past, history, own, forms);
  requirePassed(asking, moment);
  refuse(PAGE, 'does not go with "at"');
  return momentQuery(asking.past, history, moment, forms, () => requireTrueOrder(asking, moment));
}

/** An application may have used `record` and `at` before the node did. They stay its own. */
function proofParameters(query: Query, used: ReadonlySet<string | symbol>, isMap: boolean): Query {
  const { record, at, ...others } = query;
  const isOwnRecord = used.has("record") && (record !== "true" || !["2", "3", "4"].includes(query.proofVersion ?? ""));
  const isOwnAt = used.has("at") && isMap && query.until !== undefined;
  return {
    ...others,
    ...(record !== undefined && !isOwnRecord && { record }),
    ...(at !== undefined && !isOwnAt && { at }),
  };
}
