/**
 * The ids of `ids.ts` as zod schemas, for files and tables that nodes read with zod. Each has a
 * brand, so that the compiler finds a view where a seqno belongs.
 *
 * The types are written out. With `z.infer`, the compiler loses their names, and cannot declare an
 * inferred type in a program that has no zod of its own.
 */
import { z } from "zod";

/**
 * A node's identity: the SHA-256 hash of its public key (DER SPKI), as 64 lower-case hex digits.
 */
export const NodeId = z
  .string()
  .regex(/^[0-9a-f]{64}$/, "expected 64 lower-case hex digits")
  .brand<"NodeId">();
export type NodeId = string & z.$brand<"NodeId">;

/**
 * A period with at most one primary, as a number that only grows. 0 means "unknown", and the first
 * view of a service is 2. The highest is `VIEW_MAX`.
 */
export const View = z.int32().nonnegative().brand<"View">();
export type View = number & z.$brand<"View">;

/**
 * The number of an entry in the log, at most 2^53 − 1. The first entry is 1, and 0 means "before
 * the log".
 */
export const Seqno = z.int().nonnegative().brand<"Seqno">();
export type Seqno = number & z.$brand<"Seqno">;
