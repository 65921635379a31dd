/** Quotes as zod schemas. They have their own file, because a node need not load zod. */
import { z } from "zod";
import { ENDORSEMENTS_CHARACTERS_MAX, NO_UVM, QUOTE_CHARACTERS_MAX, QUOTE_FORMATS, TCB_TEXT } from "./quote-limits.js";

export type QuoteFormat = "AMD_SEV_SNP_v1" | "Insecure_Virtual";
export const QuoteFormat: z.ZodType<QuoteFormat> = z.enum(QUOTE_FORMATS);

/** CCF's `quote_info`, as JSON. */
export interface Quote {
  readonly format: QuoteFormat;
  /** The report in base64. */
  readonly quote: string;
  /** Base64 of the PEM of VCEK, ASK and ARK, in this order. It is empty in a virtual quote. */
  readonly endorsements: string;
  /** The TCB that the certificates are for, in hex. */
  readonly endorsed_tcb?: string;
}

/** Checks the shape and the lengths of a quote. It says nothing about its truth. */
export const Quote: z.ZodType<Quote> = z.strictObject(
  {
    format: QuoteFormat,
    quote: z.string().max(QUOTE_CHARACTERS_MAX),
    endorsements: z.string().max(ENDORSEMENTS_CHARACTERS_MAX),
    endorsed_tcb: z.string().regex(TCB_TEXT).exactOptional(),
  },
  { error: (issue) => (namesUvm(issue) ? NO_UVM : undefined) },
);

function namesUvm(issue: z.core.$ZodRawIssue): boolean {
  return issue.code === "unrecognized_keys" && issue.keys.includes("uvm_endorsements");
}
