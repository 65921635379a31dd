/** The defaults of a replica's options, and the check that the options can work together. */
import { ANY, checkOptions, FLAG, type Known } from "@sealane/wire/internal";
import type { Entry, ReplicaOptions } from "./interface.js";

/**
 * The defaults of `Replica` that differ from CCF's behaviour, which docs/spec/consensus.md §2.2
 * explains. You need not pass them.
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

const DEFAULTS = {
  ...RECOMMENDED_OPTIONS,
  electionTimeoutMs: 5_000,
  heartbeatMs: 100,
  uncommittedMax: 10_000,
  take: () => true,
} satisfies Partial<ReplicaOptions>;

/**
 * A backup may wait for only half the election timeout. With this many heartbeats in a timeout, a
 * heartbeat may still be late by half its interval.
 */
const HEARTBEATS_PER_TIMEOUT_MIN = 3;

const KNOWN: Known<ReplicaOptions> = {
  ...{ id: ANY, random: ANY, restored: ANY, nowMs: ANY, take: ANY, isInMemory: ANY, readLease: ANY },
  ...{ durability: ["durable", "ephemeral"], electionTimeoutMs: ANY, heartbeatMs: ANY, patienceMs: ANY },
  ...{ preVote: FLAG, leaderStickiness: FLAG, skipsStalls: FLAG, tellRetired: FLAG, eagerSend: FLAG },
  ...{ uncommittedMax: ANY, messageBytesMax: ANY, inFlightBytesMax: ANY },
};

export type Settings<E extends Entry> = ReplicaOptions<E> &
  Required<Pick<ReplicaOptions<E>, keyof typeof DEFAULTS | "patienceMs">>;

/** @throws {TypeError | RangeError} with the name of an option that is unknown or cannot work. */
export function settingsOf<E extends Entry>(options: ReplicaOptions<E>): Settings<E> {
  checkOptions("Replica", options, KNOWN);
  checkOptions('"readLease"', options.readLease, { clockDriftMax: ANY, clockStepMs: ANY });
  const { id, random } = options;
  if (typeof id !== "string" || typeof random !== "function")
    throw new TypeError('Replica needs the options "id", which is text, and "random", which is a function');
  const given = Object.fromEntries(Object.entries(options).filter(([, value]) => value !== undefined));
  const settings: ReplicaOptions<E> & typeof DEFAULTS = { ...DEFAULTS, ...given, id, random };
  const { electionTimeoutMs, heartbeatMs, patienceMs = electionTimeoutMs, inFlightBytesMax } = settings;
  const { clockDriftMax, clockStepMs = 0 } = settings.readLease ?? { clockDriftMax: 0 };
  const shortestMs = HEARTBEATS_PER_TIMEOUT_MIN * heartbeatMs;
  demand("heartbeatMs", heartbeatMs, heartbeatMs > 0, "above 0");
  const timeout = `at least ${shortestMs}, which is ${HEARTBEATS_PER_TIMEOUT_MIN} times heartbeatMs`;
  demand("electionTimeoutMs", electionTimeoutMs, electionTimeoutMs >= shortestMs, timeout);
  demand("patienceMs", patienceMs, patienceMs > heartbeatMs, "above heartbeatMs");
  demand("uncommittedMax", settings.uncommittedMax, settings.uncommittedMax >= 0, "at least 0");
  demand("messageBytesMax", settings.messageBytesMax, settings.messageBytesMax > 0, "above 0");
  const isBounded = Number.isFinite(inFlightBytesMax) || settings.isInMemory === undefined;
  demand(
    "inFlightBytesMax",
    inFlightBytesMax,
    inFlightBytesMax > 0 && isBounded,
    "above 0, and finite with isInMemory",
  );
  demand("readLease.clockDriftMax", clockDriftMax, clockDriftMax >= 0 && clockDriftMax < 1, "from 0 to below 1");
  demand("readLease.clockStepMs", clockStepMs, clockStepMs >= 0, "at least 0");
  return { ...settings, patienceMs };
}

function demand(name: string, value: unknown, holds: boolean, rule: string): void {
  if (typeof value !== "number" || !holds)
    throw new RangeError(`the option "${name}" of Replica must be a number that is ${rule}`);
}
