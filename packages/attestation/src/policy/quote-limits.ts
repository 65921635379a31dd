/** What both readers of a quote check, `parseQuote` and the zod schema. */

/** A report has 1,580 characters in base64. */
export const QUOTE_CHARACTERS_MAX = 2048;
/** AMD's three certificates have about 8,700 characters as base64 of PEM. */
export const ENDORSEMENTS_CHARACTERS_MAX = 16_384;
export const TCB_TEXT = /^[0-9a-f]{16}$/;

export const NO_UVM =
  "The quote has UVM endorsements, which Sealane does not check. Leave them out, and allow the measurement itself.";

export const QUOTE_FORMATS = ["AMD_SEV_SNP_v1", "Insecure_Virtual"] as const;
