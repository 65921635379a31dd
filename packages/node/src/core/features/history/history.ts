/** Shows what was committed: the status and entry of a transaction, and the histories of keys. */

import { formatTxId, parseTxId } from "@sealane/wire";
import type { TxStatusResponse } from "@sealane/wire/api";
import { LAST_COMMIT } from "@sealane/wire/session";
import type { HistoryRoute } from "../../../app/app.js";
import { nameOf } from "../../../base/routing.js";
import type { Feature, Route } from "../../feature.js";
import type { Query } from "../../past/parameters.js";
import type { Questions } from "../../past/questions.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { endpointQuestion } from "./endpoint-question.js";
import { entriesQuery, entryQuery } from "./history-query.js";

export function history({ config, log, execution }: NodeParts, questions: Questions): Feature {
  const { shownMaps, routes, migrations } = config.app;

  const historyEndpoint = (route: HistoryRoute): Route => ({
    ...route,
    type: "later",
    run(request, client, nowMs) {
      const used = new Set<string | symbol>();
      const watched = { ...request, query: watchedQuery(request.query, used) };
      const wanted = () => execution.historyOf(route, watched, nowMs);
      const failed = (error: Error): void => void execution.report(nameOf(route), error);
      const application = { migrations, state: log.store.read("committed"), failed };
      questions.ask(request, { ...client, requireRight: wanted }, nowMs, (asking) =>
        endpointQuestion(asking, wanted(), request.query, used, application),
      );
    },
  });

  return {
    endpoints: routes.flatMap((route) => (route.type === "history" ? historyEndpoint(route) : [])),
    routes: {
      "GET /tx": {
        type: "later",
        parameters: ["from", "to", "limit", "order", "watch", "after", "positions"],
        run: (request, client, nowMs) =>
          questions.ask(request, client, nowMs, ({ past }) => entriesQuery(past, request.query, shownMaps)),
      },
      "GET /tx/:txId": {
        type: "local",
        run: ({ params: { txId = "" } }): TxStatusResponse => ({ txId, status: log.replica.status(parseTxId(txId)) }),
        headers: () => ({ [LAST_COMMIT]: formatTxId(log.committedTxId) }),
      },
      "GET /tx/:txId/entry": {
        type: "later",
        run(request, client, nowMs) {
          const { txId = "" } = request.params;
          questions.ask(request, client, nowMs, ({ past }) => entryQuery(past, parseTxId(txId), shownMaps), "own-end");
        },
      },
    },
  };
}

/**
 * Notes which parameters a handler reads. An application may have given one of our names, such as
 * `at` or `since`, its own meaning. Handlers need not declare their parameters, so only this tells.
 */
function watchedQuery(query: Query, used: Set<string | symbol>): Query {
  const get = (target: Query, name: string | symbol): unknown => {
    used.add(name);
    return Reflect.get(target, name);
  };
  return new Proxy(query, { get });
}
