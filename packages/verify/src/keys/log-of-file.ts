/** Says which log of appended events a file is about (docs/spec/proofs.md §5.11). */
import { logCoveredBy, nameOfLog } from "@sealane/wire/internal";
import type { ExportFacts, StateFacts } from "../proof/facts.js";
import { RECORDS_MAP } from "./key-codec.js";

type Facts = ExportFacts | StateFacts;

const decoder = new TextDecoder("utf-8", { ignoreBOM: true });

/** @returns the name of the log whose events all have the file's prefix, if there is one. */
export function coveredLog({ map, prefix }: Facts): string | undefined {
  return map === RECORDS_MAP ? nameOfLog(logCoveredBy(decoder.decode(prefix)) ?? "") : undefined;
}

/** Like `coveredLog`, but only if the file has nothing else, and its prefix can only be a log's. */
export function shownLog(facts: Facts): string | undefined {
  const { numbering, prefix } = facts;
  const name = coveredLog(facts);
  if (name === undefined) return undefined;
  const rows = "changes" in facts ? facts.changes : facts.keys;
  // A prefix such as `balance/` may be one of ordinary records.
  if (rows === 0) return decoder.decode(prefix) === `${name}/` ? undefined : name;
  const [range] = numbering?.isMarked === true && numbering.events === rows ? numbering.ranges : [];
  return numbering?.logs === 1 && nameOfLog(range?.log ?? "") === name ? name : undefined;
}
