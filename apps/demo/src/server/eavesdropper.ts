/** Answers what somebody on the network has seen of an entry. */
import type { Seqno } from "@sealane/wire";
import type { Cluster } from "../cluster/cluster.js";
import { receiverOf, type SeenFrame, type Wiretap } from "../cluster/wiretap.js";
import { DemoError } from "../errors.js";
import type { WireView } from "./feed.js";
import { partsOf, type ReadFrame, readFrame } from "./frame-parts.js";

/**
 * The message that brought an entry to a backup.
 * @param text - Is searched in all recorded messages. May be empty.
 * @throws {DemoError} when the recording no longer has it.
 */
export function wireOf(cluster: Cluster, wiretap: Wiretap, at: Seqno, text: string): WireView {
  // Later ones are for nodes that were away, and have many entries.
  const frame = wiretap.records.find((one) => carries(readFrame(one), at));
  const read = frame && readFrame(frame);
  const parts = frame && read && partsOf(frame, read, (id) => `Node ${cluster.indexOf(id) ?? "?"}`);
  if (frame === undefined || parts === undefined) {
    throw new DemoError(`Entry ${at} is not among the recorded messages. Write a new record.`);
  }
  return {
    from: cluster.indexOf(frame.from) ?? 0,
    to: receiverOf(frame, (id) => cluster.indexOf(id)) ?? 0,
    parts,
    totalBytes: wiretap.totalBytes,
    found: text === "" ? 0 : wiretap.records.filter((one) => contains(one, text)).length,
  };
}

function carries(read: ReadFrame | undefined, at: Seqno): boolean {
  if (read?.type !== "consensus" || read.message.type !== "append-entries") return false;
  return read.message.prevSeqno < at && at <= read.message.seqno;
}

function contains({ bytes }: SeenFrame, text: string): boolean {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).includes(text);
}
