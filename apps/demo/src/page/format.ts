/** Formats what only the demo has. */
import { clock } from "@sealane/console/ui";
import type { NodeView } from "../server/feed.js";

/** The local time with milliseconds. */
export function preciseClock(atMs: number): string {
  return `${clock(atMs)}.${String(atMs % 1_000).padStart(3, "0")}`;
}

/** The seqno in a transaction id, `view.seqno`. */
export function seqnoOf(txId: string): number {
  return Number(txId.split(".")[1] ?? 0);
}

export function committedSeqno(node: NodeView): number {
  return seqnoOf(node.committed);
}
