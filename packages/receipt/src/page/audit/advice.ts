/** Says in a reader's words what a verdict is worth, and what to do next. */
import type { Level } from "@sealane/verify";

export interface Advice {
  readonly summary: string;
  readonly steps: readonly string[];
}

interface Findings {
  readonly isProven: boolean;
  readonly isBroken: boolean;
  /** Whether the numbers of a log show a fault. */
  readonly hasBrokenLog: boolean;
  /** Whether details of events are missing. */
  readonly lacksDetails?: boolean;
  readonly level: Level;
  readonly hasOwnCertificate: boolean;
  /** Whether the file has a checkpoint, which witnesses may have signed. */
  readonly hasCheckpoint: boolean;
}

const SUMMARIES: Readonly<Record<Level, string>> = {
  unconfirmed: "Do not rely on this report. A part of it has no evidence from anybody whom you know.",
  asserted:
    "Every row of this report is in the issuer's ledger. That no row is missing is only the issuer's signed statement.",
  recorded:
    "This report agrees with the issuer's ledger, and no row is missing. You have seen no third party's confirmation of that ledger.",
  witnessed:
    "This report agrees with the issuer's ledger, and no row is missing. Your witnesses have confirmed that ledger.",
};
const OPEN = 'This report leaves something open. The points with "!" in the details say what.';
const UNKNOWN_ISSUER =
  "You have not checked who made this report, so do not rely on it yet. Get the issuer's certificate separately from this file.";

export const REFUSED: Advice = {
  summary: "Do not rely on this file.",
  steps: [
    "Check that you have chosen the right certificate and policy.",
    "Ask the issuer for a new file, and keep this one.",
  ],
};

export function adviceOf(findings: Findings): Advice {
  const { isProven, isBroken, hasBrokenLog, level, hasOwnCertificate, hasCheckpoint } = findings;
  let summary = isProven || level === "unconfirmed" ? SUMMARIES[level] : OPEN;
  if (hasBrokenLog)
    summary = "Do not rely on this report. Events must never change, and their numbers must have no gap.";
  else if (findings.lacksDetails)
    summary = "The details of some events are missing, and the report has no notice that anybody has erased them.";
  else if (isBroken) summary = "Do not rely on this report. Rows were changed or removed without a record.";
  else if (!hasOwnCertificate) summary = isProven ? UNKNOWN_ISSUER : `${UNKNOWN_ISSUER} ${OPEN}`;
  const steps = [
    !hasOwnCertificate &&
      "Get the issuer's certificate (service.pem) in another way than this file, and choose it on this page.",
    "Check that the time and the data named in this report are those that you have asked for.",
    !isProven && 'Ask the issuer to explain each point with "!".',
    level === "asserted" && "Ask the issuer for a report that its ledger has recorded (made with --record).",
    level !== "witnessed" &&
      (hasCheckpoint
        ? "To rule out a second ledger, choose your policy on this page. That file names the witnesses whom you trust."
        : "To rule out a second ledger, ask for a report that witnesses of your choice have signed."),
    "Have the file checked with the command sealane verify, because anyone could have changed this page's script.",
    "Keep the file itself. A print or a CSV proves nothing.",
  ];
  return { summary, steps: steps.filter((step) => step !== false) };
}
