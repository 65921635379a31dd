/** The routes under `/node/maps`: any map by its name, as it is stored (docs/spec/node.md §5.8). */

import { type IndexedMap, isPublicMap, type Reader } from "@sealane/kv";
import { contentOf, isProvable, REMOVED_TABLE } from "@sealane/ledger/append";
import { CODECS_MAP, fromUtf8 } from "@sealane/wire";
import { type RoutedRequest, refuseBody } from "../../../app/accept.js";
import { presentCodecs } from "../../../app/codec-records.js";
import type { KeyHistory } from "../../../app/endpoint.js";
import { hasHadCallers } from "../../../app/migration-runs.js";
import { malformed } from "../../../base/errors.js";
import { emptyParameter } from "../../../base/query.js";
import { jsonAnswer } from "../../../base/request.js";
import type { Feature, Handler } from "../../feature.js";
import { bytesIn, isTrue, type Query } from "../../past/parameters.js";
import type { Asking } from "../../past/past.js";
import type { Questions } from "../../past/questions.js";
import type { Question, Search } from "../../past/searches.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { endpointQuestion } from "../history/endpoint-question.js";
import { filteredChanges } from "./map-changes.js";
import { indexPage } from "./map-index.js";
import { keysQuestion } from "./map-keys.js";
import { mapRights } from "./map-rights.js";
import { typedKey } from "./typed-key.js";

const HISTORY = [
  "from",
  "to",
  "limit",
  "order",
  "watch",
  "times",
  "after",
  "positions",
  "migrations",
  "proof",
  "proofVersion",
  "record",
  "codecs",
];

type ShownMap = Omit<KeyHistory, "key">;

export function maps(parts: NodeParts, questions: Questions): Feature {
  const state = parts.log.store.read("committed");
  const indexed = new Map(parts.config.app.indexedMaps.map((handle) => [handle.name, handle]));

  /** @throws RequestError unless the request may have what it asks for. */
  const allowed = (request: RoutedRequest, nowMs: number, namesCallers: boolean): ShownMap => {
    const { params, query } = request;
    const { map = "" } = params;
    const rights = mapRights(parts, request, nowMs);
    const ofData = rights.refusalOfData(map);
    if (ofData !== undefined) throw ofData;
    const ofCallers = rights.refusalOfCallers(map);
    // A proof shows callers. That reveals nothing in a ledger that has never had one.
    const provesCallers = isTrue(query, "proof") && hasHadCallers(state);
    if (ofCallers !== undefined && (namesCallers || provesCallers || query.caller !== undefined)) throw ofCallers;
    return { map, show: contentOf, hidesCallers: ofCallers !== undefined, namesCodecs: isTrue(query, "codecs") };
  };

  const route = (
    parameters: readonly string[],
    question: (asking: Asking, shown: ShownMap, query: Query) => Question,
  ): Handler => ({
    type: "later",
    parameters,
    run(request, client, nowMs) {
      refuseBody(request.body);
      if (request.query.prefix === "") throw emptyParameter("prefix");
      let shown: ShownMap | undefined;
      const requireRight = (): void => {
        client.requireRight();
        allowed(request, nowMs, shown?.hidesCallers === false);
      };
      questions.ask(request, { ...client, requireRight }, nowMs, (asking) => {
        shown = allowed(request, nowMs, false);
        return question(asking, shown, request.query);
      });
    },
  });

  const routes: Required<Feature>["routes"] = {
    "GET /node/maps": {
      type: "later",
      run(request, { answer }, nowMs) {
        refuseBody(request.body);
        const list = () => answer(jsonAnswer(200, listOf(state, mapRights(parts, request, nowMs), indexed)));
        questions.whenCurrent(request, "now", answer, nowMs, list);
      },
    },
    "GET /node/maps/:map": route(
      ["prefix", "prefix64", "after", "after64", "limit", "order", "at", "index"],
      (asking, { map }, query) => {
        if (query.index === undefined) return keysQuestion(asking, map, query);
        // biome-ignore lint/correctness/useYield: the answer needs no entry of the ledger
        function* begin(): Search {
          return indexPage(state, map, indexed.get(map), query);
        }
        return { what: "this index", begin };
      },
    ),
    "GET /node/maps/:map/history": route(["key", "key64", ...HISTORY, "at"], (asking, shown, query) => {
      // A proof encodes the key itself, with the codec of its moment.
      const isTyped = shown.namesCodecs && !isTrue(query, "proof");
      const form = isTyped ? presentCodecs(state, shown.map)?.codecs.key : undefined;
      const given = bytesIn(query, "key");
      const key = query.key === undefined || form === undefined ? given : typedKey(query.key, form);
      if (key === undefined) throw malformed('A history needs the parameter "key", or "key64" with base64.');
      return endpointQuestion(asking, { ...shown, key }, query);
    }),
    "GET /node/maps/:map/changes": route(
      ["prefix", "prefix64", ...HISTORY, "since", "until", "at", "cursor", "caller"],
      (asking, shown, query) => {
        const history = { ...shown, prefix: bytesIn(query, "prefix") ?? new Uint8Array(0), showKey: contentOf };
        if (!isTrue(query, "proof")) return filteredChanges(asking, history, query);
        if (query.caller !== undefined)
          throw malformed('The parameter "caller" does not go with "proof". Leave it out.');
        return endpointQuestion(asking, history, query);
      },
    ),
  };
  return { routes };
}

function listOf(state: Reader, rights: ReturnType<typeof mapRights>, indexed: ReadonlyMap<string, IndexedMap>): object {
  // A map whose last key was removed still has a past. The keys before these names are buckets.
  const emptied = Array.from(state.entries(REMOVED_TABLE, { gte: Uint8Array.of(1) }), ([name]) => fromUtf8(name));
  const names = [...new Set([...state.maps(), ...emptied])]
    .filter((name) => isProvable(name) && name !== CODECS_MAP)
    .sort();
  const shown = names.filter((name) => rights.refusalOfData(name) === undefined);
  return {
    maps: shown.map((name) => ({
      name,
      size: state.size(name),
      isPublic: isPublicMap(name),
      ...(indexed.has(name) && { indexes: Object.keys(indexed.get(name)?.indexes ?? {}) }),
    })),
    hidden: names.length - shown.length,
    caller: rights.caller(),
  };
}
