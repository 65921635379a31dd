/**
 * What a checkpoint carries beside the maps, so that a node continues as if it had never stopped:
 *
 *     blob leaf | blob ids of writes | blob JSON with the rest
 */
import type { LedgerBase } from "@sealane/ledger/snapshot";
import { fromUtf8, utf8 } from "@sealane/wire";
import { Reader, Writer } from "@sealane/wire/codec";
import type { SpacingMark } from "./snapshot-spacing.js";

export interface Carried extends Required<Pick<LedgerBase, "leaf" | "viewHistory" | "bytes">> {
  readonly spacing: SpacingMark | undefined;
  readonly writeIds: Uint8Array;
}

export function encodeCarried({ leaf, writeIds, ...rest }: Carried): Uint8Array {
  const text = utf8(JSON.stringify(rest));
  return new Writer(12 + leaf.length + writeIds.length + text.length).blob32(leaf).blob32(writeIds).blob32(text).done();
}

/** @param bytes - From the page file, whose tag shows that this node has written them. */
export function decodeCarried(bytes: Uint8Array): Carried {
  const fields = new Reader(bytes);
  return { leaf: fields.blob32().slice(), writeIds: fields.blob32(), ...JSON.parse(fromUtf8(fields.blob32())) };
}
