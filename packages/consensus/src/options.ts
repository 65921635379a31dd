/**
 * The options with which a Sealane node runs its replica. The defaults of `Replica` follow CCF
 * instead, so that CCF's scenarios give the same results.
 */
import type { ReplicaOptions } from "./interface.js";

/**
 * Start from these options. Without them, a node that was cut off or removed can depose a working
 * primary again and again, and a slow peer can fill the primary's memory. docs/spec/consensus.md
 * §2.1 lists the duties of the owner, such as the input `flush` after its writes.
 * @example
 * const replica = new Replica({ ...RECOMMENDED_OPTIONS, id, random: (max) => randomInt(max + 1) });
 */
export const RECOMMENDED_OPTIONS: Required<Pick<ReplicaOptions, RecommendedName>> = Object.freeze({
  durability: "durable",
  preVote: true,
  leaderStickiness: true,
  skipsStalls: true,
  tellRetired: true,
  eagerSend: true,
  // At this size the header of a message costs almost nothing.
  messageBytesMax: 256 * 1024,
  // The send buffer of a link has room for twice as many bytes.
  inFlightBytesMax: 8 * 1024 * 1024,
});

type RecommendedName =
  | "durability"
  | "preVote"
  | "leaderStickiness"
  | "skipsStalls"
  | "tellRetired"
  | "eagerSend"
  | "messageBytesMax"
  | "inFlightBytesMax";
