/** Puts the facts of a file into words, for the command and for the pages alike. */
import { formatTxId } from "@sealane/wire";
import type { Finding } from "../kinds.js";
import { type Level, levelOf } from "../level.js";
import type { CheckedReceipt } from "../receipt/confirm-receipt.js";
import type { Dated } from "../timestamp/dating.js";
import { visibleText } from "../visible-text.js";
import type { WitnessedCheckpoint } from "../witness/proof.js";
import { type Checked, describeExport, describeProof, describeState, FORMER_KEY, levelPart } from "./pages.js";
import { withTimestamps } from "./timestamps.js";
import { type Description, holds, iso, limit, type Part } from "./words.js";

export interface Circumstances extends Omit<Checked, "isWitnessed"> {
  readonly witnessed: WitnessedCheckpoint | undefined;
  readonly dated?: Dated | undefined;
  /** What else was not checked. */
  readonly limits: readonly Part[];
}

/** `isWhole` decides whether a verdict is `proven` or `limited`. The last part names the level. */
export function describeFinding(
  finding: Finding,
  { witnessed, dated, limits, ...checked }: Circumstances,
): Description & { readonly level: Level } {
  const isWitnessed = witnessed?.quorumTime !== undefined;
  const level = levelOf(finding, isWitnessed);
  const alone = describeAlone(finding, level, { ...checked, isWitnessed });
  const own = dated === undefined ? alone : withTimestamps(alone, dated);
  const parts = [...own.parts.filter(({ text }) => text !== levelPart(level).text), ...limits];
  if (witnessed !== undefined) {
    parts.push(holds(`The log ${visibleText(witnessed.checkpoint.origin)} has the entries that this file shows.`));
    if (!isWitnessed) parts.push(limit("Your policy demands no witness of that log."));
    for (const name of witnessed.unsupported ?? [])
      parts.push(
        limit(`The witness ${visibleText(name)} counts as not having signed, because its key is not Ed25519.`),
      );
  }
  return { ...own, level, parts: [...parts, levelPart(level)] };
}

function describeAlone(finding: Finding, level: Level, checked: Checked): Description {
  const plain = (title: string, ...parts: Part[]): Description => ({ title, isWhole: true, fields: [], parts });
  switch (finding.kind) {
    case "receipt":
      return describeReceipt(finding, level);
    case "proof":
      return describeProof(finding.facts, checked);
    case "audit-file":
      return describeExport(finding.facts, checked);
    case "state-file":
      return describeState(finding.facts, checked);
    case "consistency-receipt":
      return plain(
        `The service signed its ledger up to ${formatTxId(finding.facts.txId)}`,
        limit("No older root was compared with it."),
      );
    case "witness-proof":
      // The log has the receipt's leaf, so it does not count which key signed the receipt.
      return plain(`Transaction ${formatTxId(finding.facts.transactionId)} is in the published log`);
    case "checkpoint":
      return {
        ...plain(`The published log ends with entry ${finding.facts.checkpoint.size - 1}`),
        parts: [limit("A checkpoint names no service. Only your policy says whose log this is.")],
      };
  }
}

function describeReceipt({ facts: { transactionId, standing }, signed }: CheckedReceipt, level: Level): Description {
  const parts = [holds("Its digests lead to a signed root of the ledger.")];
  if (standing === "former")
    parts.push(level === "witnessed" ? holds("A former key of the service signed it.") : FORMER_KEY);
  else if (standing === "confirmed") parts.push(holds("The current key has signed a ledger that contains this root."));
  else if (signed?.signature === undefined)
    parts.push(holds(`Node ${signed?.nodeId?.slice(0, 8)} signed this root, and the service endorsed the node.`));
  else {
    const issued = `It issued this receipt at ${iso(signed.signature.issuedAt * 1_000)}`;
    parts.push(holds(`The service itself signed this root. ${issued}, which is not the time of the write.`));
  }
  const what =
    transactionId === undefined ? "The ledger has it" : `Transaction ${formatTxId(transactionId)} is committed`;
  if (level !== "unconfirmed") return { title: what, isWhole: true, fields: [], parts };
  if (standing === "former")
    return { title: `${what}, but only by a former key's word`, isWhole: false, fields: [], parts };
  const bare = limit(
    "It has a signature over a bare digest, and anyone can make one for a digest that they do not choose.",
  );
  return { title: "This receipt shows nothing that the ledger must have", isWhole: false, fields: [], parts: [bare] };
}
