/**
 * Connects linearizable reads to the log and to the other nodes (docs/spec/node.md §5.2).
 *
 * With a lease, a backup carries each promise to its primary. A primary that uses no lease answers
 * 404, and so does one of release 0.2.0. The backup then sends no more promises in that view.
 */
import type { LeasePromise } from "@sealane/consensus";
import { formatTxId, type View } from "@sealane/wire";
import { applySchema, parseJson, type TxStatusResponse } from "@sealane/wire/api";
import { shape } from "@sealane/wire/internal";
import { RequestError } from "../../base/errors.js";
import type { Feature } from "../feature.js";
import type { NodeParts } from "./node-parts.js";

/** Later releases may add fields. */
const Told = shape.knownFields({ view: shape.view, round: shape.integer(1), forMs: shape.integer() });

export function reads({ config, log, forwarder, execution: { waiters } }: NodeParts): Feature {
  let told: LeasePromise | undefined;
  let unwantedIn: View | undefined;
  return {
    waiting: [waiters],
    routes: {
      "GET /node/commit": {
        type: "read",
        run: (): TxStatusResponse => ({ txId: formatTxId(log.committedTxId), status: "committed" }),
      },
      "PUT /node/promise": {
        type: "local",
        run({ body, node }, nowMs) {
          if (config.readLease === undefined) throw new RequestError("not-found", "This node uses no lease.");
          if (node !== undefined)
            log.handlePromise(node, applySchema(shape.asSchema(Told), parseJson(body), "promise"), nowMs);
          return {};
        },
      },
    },
    on: {
      commit: ({ seqno }) => waiters.handleCommit(seqno),
      "read-ready": ({ token }) => waiters.handleReady(token),
      "read-refused": ({ token, reason }) => waiters.handleRefused(token, reason),
      // Each promise is told once. If it is lost, the next read begins another round.
      flush(_, nowMs) {
        const { promise } = log.replica;
        if (promise === undefined || promise === told || promise.view === unwantedIn) return;
        told = promise;
        forwarder.ask("PUT /node/promise", promise, nowMs, ({ status }) => {
          if (status === 404) unwantedIn = promise.view;
        });
      },
    },
  };
}
