/** Keeps other keys out of the proof of one log. A proof cannot hide a key that has its prefix. */
import type { DecodedEntry } from "@sealane/ledger";
import { equalBytes, fromUtf8 } from "@sealane/wire";
import { isKeyOfLog, sharedPrefixText } from "@sealane/wire/internal";
import type { MapHistory } from "../../../app/endpoint.js";
import { conflict } from "../../../base/errors.js";
import type { Question, Search } from "../../past/searches.js";

/** A page shows only what its search has read. So that search fails if it reads such a key. */
export function withinLog(question: Question, { map, prefix, log }: MapHistory): Question {
  if (log === undefined) return question;
  const isForeign = (key: Uint8Array): boolean =>
    equalBytes(key.subarray(0, prefix.length), prefix) && !isKeyOfLog(key, log);
  const hasForeign = ({ writeSet }: DecodedEntry): boolean =>
    writeSet.some(
      ({ name, writes, removes }) =>
        name === map && (writes.some(([key]) => isForeign(key)) || removes.some(isForeign)),
    );

  function* guarded(search: Search): Search {
    let step = search.next();
    while (!step.done) {
      const entry = yield step.value;
      if (entry !== undefined && hasForeign(entry))
        throw conflict(`This request is refused: ${sharedPrefixText(fromUtf8(prefix))}.`);
      step = search.next(entry);
    }
    return step.value;
  }

  return {
    ...question,
    begin() {
      const search = question.begin();
      return search && guarded(search);
    },
  };
}
