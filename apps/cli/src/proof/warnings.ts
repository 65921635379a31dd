/** Tells the maker of a true file that it may not answer the query that was meant. */
import { keyDifference, RECORDS_MAP, readingOf } from "@sealane/verify/internal";
import { type AuditFacts, type ProofFacts, type StateFacts, visibleText } from "@sealane/verify/parts";
import type { Io } from "../io.js";

/** A typo in the name of a map gives a true file without any change. */
export function warnOfUnusedMap(io: Io, { map, keyCodecs }: Pick<ProofFacts, "map" | "keyCodecs">): void {
  if (keyCodecs?.length !== 0 || map === RECORDS_MAP) return;
  io.warnLine(visibleText(`sealane: the map ${JSON.stringify(map)} has never had an entry. Check its name.`));
}

/** @param typed - The key or the prefix on the command line. */
export function warnOfOtherKey(io: Io, facts: ProofFacts | AuditFacts | StateFacts, typed: string | undefined): void {
  const reading = readingOf(facts);
  // The verdict itself names a doubt.
  const difference = typed && reading.doubt === undefined ? keyDifference(reading, typed) : undefined;
  if (difference !== undefined)
    io.warnLine(`sealane: \`sealane verify\` will refuse this file for that ${reading.part}: ${difference}.`);
}
