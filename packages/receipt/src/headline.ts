/** Chooses the first line and the colour, which are all that many readers see. */
import type { Valid } from "@sealane/verify";
import { isBroken } from "@sealane/verify/internal";

/**
 * - `good`: the ledger holds every part, and the reader's own certificate fits.
 * - `asserted`: some part is only the word of the operators.
 * - `open`: the file leaves something open, or nothing says whose it is.
 * - `bad`: the file is false or incomplete, or was not checked.
 */
export type Tone = "good" | "asserted" | "open" | "bad";

export interface Headline {
  readonly tone: Tone;
  readonly title: string;
}

/** @param isOwnCertificate - False if the file brought the certificate. */
export function headlineOf(verdict: Valid, isOwnCertificate: boolean): Headline {
  const title = isOwnCertificate ? verdict.title : `Anybody could have made this. It says: ${verdict.title}`;
  if (verdict.kind === "audit-file" && (verdict.facts.events?.missing || verdict.facts.details?.missing))
    return { tone: "bad", title };
  if ("viewer" in verdict && isBroken(verdict.facts)) return { tone: "bad", title };
  if (verdict.result !== "proven" || !isOwnCertificate) return { tone: "open", title };
  return { tone: verdict.level === "asserted" ? "asserted" : "good", title };
}
