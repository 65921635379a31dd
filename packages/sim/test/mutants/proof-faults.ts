/** Faults in stamps, trails and proofs, which the simulation with an auditor must find. */
import type { Fault } from "./plant.js";

function fault(name: string, what: string, file: string, find: string, replace: string): Fault {
  return { name: `proof: ${name}`, what, edits: [{ file: `${file}.ts`, find, replace }] };
}

const STAMP = "ledger/src/entry/add-stamp";
const PAST = "node/src/core/past";

export const PROOF_FAULTS: readonly Fault[] = [
  fault(
    "time runs backwards",
    "a stamp has the primary's time, even if the last one is later",
    STAMP,
    "Math.max(before ?? 0, Math.floor(now))",
    "Math.floor(now)",
  ),
  fault(
    "forget removals",
    "the trail of a removed key is empty",
    STAMP,
    "return state.size(REMOVED_TABLE) === 0 ? 0 :",
    "return state.size(REMOVED_TABLE) >= 0 ? 0 :",
  ),
  fault(
    "forget empty maps",
    "a map without keys has never changed",
    STAMP,
    "if (writes.length === 0 && removes.length === state.size(name))",
    "if (writes.length < 0)",
  ),
  fault(
    "dirty trails",
    "a trail begins at a write that is not committed",
    `${PAST}/questions`,
    'state: log.store.read("committed")',
    'state: log.store.read("latest")',
  ),
  fault(
    "stale proofs",
    "a node makes a proof without asking whether there is something newer",
    `${PAST}/questions`,
    'if (query.proof === "true") return "now";',
    'if (query.proof === "true") return "own-end";',
  ),
  fault(
    "forget older entries",
    "a trail ends at the first stamp",
    `${PAST}/trail`,
    "link || this.unlinked;",
    "link > this.unlinked ? link : 0;",
  ),
  fault(
    "moment too early",
    "a change at the very moment counts as later",
    `${PAST}/key-history`,
    "seqno > moment.txId.seqno",
    "seqno >= moment.txId.seqno",
  ),
  fault(
    "newest salts",
    "a proof takes its salts from the newest ledger secret",
    "ledger/src/prove/page-maker",
    "commitment = secrets.keysFor(suite, entry.seqno)",
    "commitment = secrets.keysFor(suite, secrets.lastFrom)",
  ),
];
