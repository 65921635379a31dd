/**
 * On the primary: writes the statements that nodes have worked out (docs/spec/node.md §5.9). The
 * node has checked its committed entries. The primary checks those after them.
 */

import {
  type Claim,
  lastChangeOf,
  lastTime,
  parseStatement,
  ReceiptError,
  type StampedState,
  statementWrites,
  trailHead,
} from "@sealane/ledger/append";
import { PRESENT_CODECS_TABLE } from "@sealane/ledger/internal";
import { formatTxId, parseTxId, utf8 } from "@sealane/wire";
import { applySchema, parseExactJson } from "@sealane/wire/api";
import { shape } from "@sealane/wire/internal";
import { callersNote } from "../../../app/migration-runs.js";
import { malformed, overloaded, RequestError } from "../../../base/errors.js";
import type { Handler } from "../../feature.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { primaryChanged } from "../../requests/signed-writes.js";

/** A primary writes this many entries for statements at once, and then one in each interval. */
export const STATEMENTS_BURST = 100;
export const STATEMENT_INTERVAL_MS = 1_000;

const StatementRequest = shape.object({
  /** The last transaction that the node had committed, and the ledger's time there. */
  after: shape.anyText,
  time: shape.number,
  /** The text. A node can instead ask for an empty entry whose time is at least `until`. */
  statement: shape.either(shape.anyText, shape.object({ until: shape.number })),
});
export type StatementRequest = shape.TypeOf<typeof StatementRequest>;

/** Without `txId`, the node waits for the commit of the entry `awaits`, and starts again. */
export const StatementAnswer = shape.knownFields({
  txId: shape.optional(shape.anyText),
  awaits: shape.anyInteger,
  /** The time that the primary would stamp now. */
  time: shape.number,
});
export type StatementAnswer = shape.TypeOf<typeof StatementAnswer>;

export function statementDesk({ log, machine }: NodeParts): Handler {
  /** When the whole burst is available again, by the timers' clock. */
  let restedMs = Number.NEGATIVE_INFINITY;

  return {
    type: "local",
    run({ body, node }, nowMs): StatementAnswer {
      if (node === undefined) throw new RequestError("forbidden", "Only a node can ask for a statement.");
      const { statement, ...asked } = applySchema(shape.asSchema(StatementRequest), parseExactJson(body), "body");
      const after = parseTxId(asked.after);
      const claim = typeof statement === "string" ? claimIn(statement) : undefined;
      if (log.standing.role !== "primary") throw primaryChanged();
      if (after.seqno > log.lastTxId.seqno || log.replica.viewAt(after.seqno) !== after.view)
        throw new RequestError("no-primary", `The primary does not have ${formatTxId(after)}. Ask another node.`);

      const latest = log.store.read("latest");
      const time = Math.max(Math.floor(machine.agreedTime(nowMs)), lastTime(latest) ?? 0);
      const until = (typeof statement === "string" ? claim : statement)?.until ?? 0;
      // Times do not decrease. So if the node has seen `until`, no later entry counts.
      const changed = claim === undefined || asked.time >= until ? 0 : lastChangeFor(latest, claim);
      if (changed > after.seqno || time < until) return { awaits: changed, time };

      if (machine.disk !== "ok") throw overloaded("The disk of the primary is nearly full.");
      if (restedMs - nowMs > (STATEMENTS_BURST - 1) * STATEMENT_INTERVAL_MS)
        throw overloaded("The service records at most one statement a second, and has been asked for more.");
      const writes = typeof statement === "string" ? [...statementWrites(statement), ...callersNote(latest)] : [];
      const txId = log.append(writes, nowMs);
      restedMs = Math.max(restedMs, nowMs) + STATEMENT_INTERVAL_MS;
      return { txId: formatTxId(txId), awaits: txId.seqno, time };
    },
  };
}

function claimIn(text: string): Claim {
  try {
    return parseStatement(text);
  } catch (error) {
    throw error instanceof ReceiptError ? malformed("This statement is invalid.") : error;
  }
}

/** No entry after this one changes what the claim is about. */
function lastChangeFor(state: StampedState, claim: Claim): number {
  const ofMap = lastChangeOf(state, claim.map);
  if (claim.type !== "key" || claim.keyCodecs?.length === 0) return ofMap;
  const ofCodecs = state.versionOf(PRESENT_CODECS_TABLE, utf8(claim.map))?.seqno ?? 0;
  return Math.max(ofCodecs, Math.min(ofMap, trailHead(state, claim.map, claim.key)));
}
