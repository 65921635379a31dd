/** What a log asks a witness, and what the witness decides (docs/spec/witnesses.md §6). */

import type { NoteKey, NoteSigner } from "@sealane/verify/parts";
import {
  cosign,
  emptyLogRoot,
  isConsistent,
  openCheckpoint,
  parseCheckpoint,
  readHash,
  readNumber,
  type SignedCheckpoint,
  splitAtNote,
  WitnessError,
} from "@sealane/verify/parts";
import { base64 } from "@sealane/wire";

const PROOF_HASHES_MAX = 63;

export interface WitnessState {
  readonly signer: NoteSigner;
  /** The logs that it serves. */
  readonly logs: readonly NoteKey[];
  /** The note that it has cosigned last, by origin. */
  readonly notes: ReadonlyMap<string, string>;
}

/** `status` and `body` are the answer over HTTP. */
export type WitnessDecision =
  /** Store `note` durably before you answer, and before you decide on the next request. */
  | { readonly status: 200; readonly body: string; readonly checkpoint: SignedCheckpoint; readonly note: string }
  /** The log has signed `checkpoint`, but not shown that it continues the `size` known entries. */
  | { readonly status: 409 | 422; readonly body: string; readonly checkpoint: SignedCheckpoint; readonly size: number }
  | { readonly status: 400 | 403 | 404; readonly body: string };

/** The body of `POST add-checkpoint`. @param oldSize - The size that the witness has seen last. */
export function formatCosignRequest(oldSize: number, proof: readonly Uint8Array[], note: string): string {
  return [`old ${oldSize}`, ...proof.map(base64), "", note].join("\n");
}

/**
 * Decides on the body of `POST add-checkpoint`. It changes nothing.
 * @param now - Seconds since 1970.
 */
export function decideCosigning({ signer, logs, notes }: WitnessState, request: string, now: number): WitnessDecision {
  let read: ReturnType<typeof readRequest>;
  try {
    read = readRequest(request, logs);
  } catch (error) {
    if (!(error instanceof WitnessError)) throw error;
    const body = `${error.message}\n`;
    if (error.code === "unknown-log") return { status: 404, body };
    return { status: error.code === "bad-signature" ? 403 : 400, body };
  }
  const { oldSize, proof, checkpoint } = read;
  if (oldSize > checkpoint.size) return { status: 400, body: "the old size is above that of the checkpoint\n" };
  const stored = notes.get(checkpoint.origin);
  const known = stored === undefined ? { size: 0, root: emptyLogRoot() } : parseCheckpoint(stored);
  const { size } = known;
  if (oldSize !== size) return { status: 409, body: `${size}\n`, checkpoint, size };
  if (!isConsistent(known, checkpoint, proof))
    return { status: 422, body: "the checkpoint does not continue the one before\n", checkpoint, size };
  const line = cosign(signer, checkpoint.note, now);
  return { status: 200, body: line, checkpoint, note: `${checkpoint.note}${line}` };
}

function readRequest(request: string, logs: readonly NoteKey[]) {
  const { lines, note } = splitAtNote(request);
  const [first = "", ...hashes] = lines;
  if (hashes.length > PROOF_HASHES_MAX) throw new WitnessError("malformed", "the proof is too long");
  return {
    oldSize: readNumber(/^old (.*)$/.exec(first)?.[1], "the old size"),
    proof: hashes.map((hash) => readHash(hash, "a hash of the proof")),
    checkpoint: openCheckpoint(note, logs),
  };
}
