/** Makes the proof of what a key held at some moment (docs/spec/proofs.md §5.1). */

import { type Moment, PROOF_FORMAT } from "@sealane/verify/parts";
import { equalBytes } from "@sealane/wire";
import type { DecodedEntry } from "../entry/decode-entry.js";
import { readStamp } from "../entry/stamp.js";
import { LedgerError } from "../errors.js";
import { type Making, PageMaker, type Prover } from "./page-maker.js";

export interface KeyQuestion {
  readonly map: string;
  readonly key: Uint8Array;
  /** Undefined means now. */
  readonly at: Moment | undefined;
  /** The last entry until then that changes the key. */
  readonly change: DecodedEntry | undefined;
  /** The first one after it. */
  readonly next: DecodedEntry | undefined;
}

/**
 * @returns JSON for `verifyProof`.
 * @throws {LedgerError} `not-found` if an entry cannot be read, `too-large`.
 */
export function* makeKeyProof(prover: Prover, { map, key, at, change, next }: KeyQuestion): Making<string> {
  const page = new PageMaker(prover, 0);
  for (const entry of [change, next]) {
    if (entry === undefined) continue;
    const stamped = readStamp(entry);
    if (stamped === undefined && entry === next) continue; // it has no link to show
    const changes = stamped?.maps.find(({ name }) => name === map)?.changes ?? [];
    const first = changes.findIndex((each) => equalBytes(each.key, key));
    if (stamped !== undefined && first < 0)
      throw new LedgerError("not-found", `entry ${entry.seqno} does not commit to a change of this key`);
    yield* page.add(entry, stamped, { map, first, end: first + 1, content: entry === change });
  }
  return page.sign({ format: PROOF_FORMAT, map, key, at, root: yield* page.root() });
}
