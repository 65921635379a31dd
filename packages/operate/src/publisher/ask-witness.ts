/** Asks one witness to cosign a checkpoint (docs/spec/witnesses.md §6). */
import {
  type Cosignature,
  formatCosignRequest,
  NOTE_BYTES_MAX,
  type NoteKey,
  type TileReader,
  verifyCosignatures,
  WitnessError,
} from "@sealane/ledger/witness";
import { request } from "../bodies.js";
import { OperateError } from "../errors.js";

/** The first request only learns the size that the witness has, if we do not know it. */
const ATTEMPTS = 3;

export type WitnessAnswer =
  | { readonly type: "cosigned"; readonly cosignature: Cosignature }
  /** `reason` continues a sentence that begins with the witness. */
  | { readonly type: "refused" | "unreachable"; readonly reason: string };

export interface Offer {
  readonly note: string;
  readonly size: number;
  readonly tiles: TileReader;
}

/**
 * @param knownSize - What the witness has cosigned last, or 0.
 * @throws the errors of `tiles`.
 */
export async function askWitness(url: string, key: NoteKey, offer: Offer, knownSize: number): Promise<WitnessAnswer> {
  const { note, size, tiles } = offer;
  for (let attempt = 0, oldSize = knownSize; attempt < ATTEMPTS; attempt++) {
    const body = formatCosignRequest(oldSize, await tiles.consistencyProof(oldSize), note);
    const init = { method: "POST", body, redirect: "manual" } as const;
    const answer = await request(`${url}/add-checkpoint`, NOTE_BYTES_MAX + 1, init).catch((error: unknown) =>
      error instanceof OperateError ? error : Promise.reject(error),
    );
    if (answer instanceof OperateError) return { type: "unreachable", reason: `does not answer: ${answer.message}` };
    if (answer.body.length > NOTE_BYTES_MAX) return { type: "unreachable", reason: "sends an answer that is too long" };
    const { status, through } = answer;
    const text = new TextDecoder().decode(answer.body);
    if (status === 200) return cosignatureIn(`${note}${text}`, key);
    // Some witnesses answer 409 without a size if they have another root for the same size.
    const hasSize = /^\d{1,20}\s*$/.test(text);
    if (status === 422 || (status === 409 && !hasSize))
      return refused("refuses: it has seen another history of this log");
    if (status === 403 && through !== "")
      return refused(
        `answers with HTTP 403${through}. Either the proxy forbids it, or the witness lacks the log's key`,
      );
    if (status === 403 || status === 404)
      return refused(`does not know this log (HTTP ${status}). Give it the log's key`);
    if (status === 400) return refused("refuses the request (HTTP 400)");
    if (status !== 409) return { type: "unreachable", reason: `answers with HTTP ${status}${through}` };
    oldSize = Number(text);
    if (oldSize > size)
      return refused(`refuses: it has seen this log with size ${text.trim()}, so the end of the ledger is cut off`);
  }
  return refused("names another size each time. Does a second process publish this log?");
}

function cosignatureIn(note: string, key: NoteKey): WitnessAnswer {
  try {
    const [cosignature] = verifyCosignatures(note, [key]);
    if (cosignature !== undefined) return { type: "cosigned", cosignature };
  } catch (error) {
    if (!(error instanceof WitnessError)) throw error;
  }
  return refused("does not sign with the key that the policy has for it");
}

function refused(reason: string): WitnessAnswer {
  return { type: "refused", reason };
}
