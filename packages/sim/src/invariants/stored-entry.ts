import type { Entry } from "@sealane/consensus";
import { isSignature } from "../deprecated/entry.js";

/** An entry with its content, or a hash of it, so that checks can tell two entries apart. */
export interface StoredEntry extends Entry {
  readonly data: string;
  /** @deprecated Use `isSignature`. */
  readonly signature?: boolean;
}

export function sameEntry(a: StoredEntry, b: StoredEntry): boolean {
  return (
    a === b || (a.view === b.view && a.seqno === b.seqno && isSignature(a) === isSignature(b) && a.data === b.data)
  );
}
