/** The options with which a replica behaves as CCF's does, so that both give the same trace. */
import type { ReplicaOptions } from "@sealane/consensus";

export const CCF_OPTIONS = {
  durability: "ephemeral",
  preVote: false,
  leaderStickiness: false,
  skipsStalls: false,
  tellRetired: false,
  eagerSend: false,
  messageBytesMax: 1024 * 1024,
  inFlightBytesMax: Number.POSITIVE_INFINITY,
} as const satisfies Partial<ReplicaOptions>;
