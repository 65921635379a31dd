/**
 * Gives evidence that others can check offline: receipts, consistency receipts and the chain of
 * identities. The routes of a history ask `proof-question.ts` for proofs and exports.
 */

import type { ServiceSigner } from "@sealane/ledger/append";
import { parseTxId, type Seqno } from "@sealane/wire";
import { malformed } from "../../../base/errors.js";
import type { Answering } from "../../../base/request.js";
import { guard } from "../../../base/request.js";
import type { Feature } from "../../feature.js";
import type { Questions } from "../../past/questions.js";
import type { NodeParts } from "../../requests/node-parts.js";
import { serviceSigner } from "./proof-question.js";
import { Receipts } from "./receipts.js";
import { statementDesk } from "./statement-desk.js";
import { vouchingRoutes } from "./vouching.js";

/**
 * Append the receipt (JSON, UTF-8) to the file of the snapshot at `seqno`, and keep the file for
 * good. Then hand in `snapshot-stored`. `evidence` is the entry that proves the snapshot.
 */
export interface SnapshotCommittedOutput {
  readonly type: "snapshot-committed";
  readonly seqno: Seqno;
  readonly evidence: Seqno;
  readonly receipt: Uint8Array;
}

export function proofs(parts: NodeParts<SnapshotCommittedOutput>, questions: Questions): Feature {
  const { config, outputs, log, entryReads } = parts;
  const { commitTimeoutMs } = config.timing;
  const receipts = new Receipts(log, entryReads);
  return {
    waiting: [receipts],
    routes: {
      ...vouchingRoutes(parts, questions),
      "PUT /node/statement": statementDesk(parts),
      "GET /tx/:txId/receipt": {
        type: "later",
        parameters: ["form"],
        run: ({ params: { txId = "" }, query }, { answer }, nowMs) =>
          receipts.handleRequest(parseTxId(txId), signerOf(parts, query.form, nowMs), answer, nowMs + commitTimeoutMs),
      },
    },
    on: {
      commit: () => receipts.handleCommit(),
      // The host keeps a snapshot only with a receipt for the snapshot's evidence.
      "snapshot-proven"({ seqno, evidence }, nowMs) {
        const answer: Answering = ({ status, body: receipt }) => {
          if (status === 200) outputs.push({ type: "snapshot-committed", seqno, evidence: evidence.seqno, receipt });
          else log.snapshots.handleNoReceipt(seqno);
        };
        guard(answer, () => receipts.handleRequest(evidence, undefined, answer, nowMs + commitTimeoutMs));
      },
    },
  };
}

/** Who signs a receipt in this form. A receipt in JSON has the signature of a node. */
function signerOf(parts: NodeParts, form = "json", nowMs: number): ServiceSigner | undefined {
  if (form === "json") return undefined;
  if (form !== "cose") throw malformed('The parameter "form" must be "json" or "cose".');
  return serviceSigner(parts, nowMs);
}
