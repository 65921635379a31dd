/** A quote is a report with the certificates that vouch for it. Its claims are what it proves. */
import { fieldsOf, fromBase64 } from "@sealane/wire";
import { shape } from "@sealane/wire/internal";
import { AttestationError } from "../errors.js";
import type { Product } from "./products.js";
import { ENDORSEMENTS_CHARACTERS_MAX, NO_UVM, QUOTE_CHARACTERS_MAX, QUOTE_FORMATS, TCB_TEXT } from "./quote-limits.js";
import type { Quote, QuoteFormat } from "./quote-schemas.js";

export type { Quote, QuoteFormat };

const Fields = shape.object({
  format: shape.oneOf(...QUOTE_FORMATS),
  quote: shape.text(QUOTE_CHARACTERS_MAX),
  endorsements: shape.text(ENDORSEMENTS_CHARACTERS_MAX),
  endorsed_tcb: shape.optional(shape.text(16, (text) => TCB_TEXT.test(text))),
});

/** What a processor has signed. All bytes are in hex. */
export interface SnpClaims {
  readonly format: "AMD_SEV_SNP_v1";
  /** The digest of the guest's memory at its launch, 48 bytes. */
  readonly measurement: string;
  /** 32 bytes that the host fixed at the launch. */
  readonly hostData: string;
  /** 64 bytes that the guest chose. A node puts its id there, and then zeros. */
  readonly reportData: string;
  readonly product: Product;
  /** Family, model and stepping, such as "00a10f11". */
  readonly cpuid: string;
  /** The firmware levels that AMD vouches for. `describeTcb` writes them for people. */
  readonly tcb: string;
  /** 64 bytes, or 8 on Turin. */
  readonly chipId: string;
  /** The version of the report's layout. */
  readonly version: number;
  /** The guest's policy as a number of 16 hex digits. */
  readonly guestPolicy: string;
  /** Whether the guest may share a core with other threads. */
  readonly smtAllowed: boolean;
  /** The privilege level (VMPL) of the code that asked for the report. 0 is the highest. */
  readonly privilegeLevel: number;
  /** The security version that the guest's owner gave it. */
  readonly guestSvn: number;
  /** The firmware levels when the guest was launched. */
  readonly launchTcb?: string;
  /** Whether the firmware has checked that no memory has two addresses. */
  readonly isAliasChecked?: boolean;
  /** The bits of the mitigation vector when the guest was launched. Older firmware sets none. */
  readonly launchMitigations?: readonly number[];
  /** The bits of that vector when the report was made. */
  readonly mitigations?: readonly number[];
}

/** What a virtual quote says. Anyone can write one, so it proves nothing. */
export interface VirtualClaims {
  readonly format: "Insecure_Virtual";
  /** It is always `VIRTUAL_MEASUREMENT`. */
  readonly measurement: string;
  /** A digest of the program, 32 bytes in hex. */
  readonly hostData: string;
  /** The node id. */
  readonly reportData: string;
}

export type Claims = SnpClaims | VirtualClaims;

/**
 * Checks that a quote is genuine at a time. `checkClaims` then decides whether it is allowed.
 * @throws {AttestationError}
 */
export type QuoteVerifier = (quote: Quote, atMs: number) => Claims;

/**
 * Reads a quote from parsed JSON.
 * @throws {AttestationError} `malformed`, `uvm-endorsements`.
 */
export function parseQuote(json: unknown): Quote {
  if (Object.hasOwn(fieldsOf(json), "uvm_endorsements")) throw new AttestationError("uvm-endorsements", NO_UVM);
  try {
    return Fields(json);
  } catch (cause) {
    const field = cause instanceof shape.Misfit ? cause.path[0] : undefined;
    const fault = field === undefined ? "is not an object with only the known fields" : `has no valid "${field}"`;
    throw new AttestationError("malformed", `The quote ${fault}.`, { cause });
  }
}

/**
 * Takes the quote out of the parsed answer of `GET /node/quotes/self`.
 * @throws {AttestationError} `malformed`, `uvm-endorsements`.
 */
export function quoteOfAnswer(json: unknown): Quote {
  const { format, raw, endorsements, uvm_endorsements } = fieldsOf(json);
  return parseQuote({ format, quote: raw, endorsements, ...(Boolean(uvm_endorsements) && { uvm_endorsements }) });
}

/** @throws {AttestationError} `malformed`. */
export function bytesOf(quote: Quote, field: "quote" | "endorsements"): Uint8Array {
  try {
    return fromBase64(quote[field]);
  } catch (cause) {
    throw new AttestationError("malformed", `The field "${field}" of the quote is not base64.`, { cause });
  }
}
