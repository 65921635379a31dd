/**
 * The time stamps of a published log, and those that a file carries (docs/spec/witnesses.md §11).
 */
import { bytes, digest, type Field, hashes, list, number, objectInOrder, optional, text } from "../proof/fields.js";
import { WitnessError } from "../witness/errors.js";
import { readHash, readNumber } from "../witness/fields.js";
import type { TreeHead } from "../witness/log-proofs.js";
import type { LogSource } from "../witness/tiles.js";

/** A web server lists no files, so this one names each answer on a line. */
export const TIMESTAMP_INDEX = "timestamps/index";
/** That is one time stamp each minute for ten years. */
const INDEX_BYTES_MAX = 64 * 1024 * 1024;
export const TOKEN_BYTES_MAX = 64 * 1024;
/** The first authority's answer is `SIZE.tsr`, and the second one's is `SIZE.2.tsr`. */
const NAME = /^([1-9]\d{0,14})(?:\.([2-9]))?\.tsr$/;

export interface FileTimestamp {
  /** The three lines of a checkpoint, which the authority has stamped. */
  readonly checkpoint: string;
  /** The whole answer of the authority. */
  readonly token: Uint8Array;
  /** The consistency proof from that checkpoint, or else from `shared`, to the one of the file. */
  readonly path: readonly Uint8Array[];
  /**
   * A restore has lost some entries of the stamped checkpoint. This is the tree of the others, with
   * the consistency proof from it to that checkpoint.
   */
  readonly shared?: (TreeHead & { readonly path: readonly Uint8Array[] }) | undefined;
}

export const fileTimestamps: Field<readonly FileTimestamp[]> = list(
  objectInOrder({
    checkpoint: text,
    token: bytes,
    path: hashes,
    shared: optional(objectInOrder({ size: number, root: digest, path: hashes })),
  }),
);

/** Exactly the files with such a time stamp have the newer version of their format. */
export function hasFork(timestamps: readonly FileTimestamp[] = []): boolean {
  return timestamps.some(({ shared }) => shared !== undefined);
}

export interface Listed {
  readonly name: string;
  readonly size: number;
  /** The place of its authority in the publisher's list, from 1. */
  readonly authority: number;
}

export function timestampName(size: number, authority: number): string {
  return authority === 1 ? `${size}.tsr` : `${size}.${authority}.tsr`;
}

/** @returns them in the order of their sizes. @throws {WitnessError} `malformed`. */
export async function listTimestamps(log: LogSource): Promise<Listed[]> {
  const index = await log.read(TIMESTAMP_INDEX, INDEX_BYTES_MAX);
  const names = new TextDecoder().decode(index).split(/\r?\n/).filter(Boolean);
  const listed = names.map((name) => {
    const [, size, authority = 1] = NAME.exec(name) ?? [];
    if (size === undefined) throw new WitnessError("malformed", `the published file ${TIMESTAMP_INDEX} is damaged`);
    return { name, size: Number(size), authority: Number(authority) };
  });
  return listed.sort((a, b) => a.size - b.size);
}

/** @throws {WitnessError} `malformed`. */
export function treeIn(checkpoint: string): TreeHead {
  const [, size, root] = checkpoint.split("\n");
  return { size: readNumber(size, "the size of a stamped checkpoint"), root: readHash(root, "a stamped root") };
}
