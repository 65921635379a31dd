/** Decides whether a report is genuine. docs/spec/attestation.md lists the checks. */
import { verify } from "node:crypto";
import { decodeAscii } from "@sealane/crypto/input";
import { AttestationError } from "../errors.js";
import type { Product } from "../policy/products.js";
import { bytesOf, type Claims, parseQuote, type Quote, type SnpClaims } from "../policy/quote.js";
import { verifyVirtualQuote } from "../policy/virtual.js";
import { type Roots, type Vcek, verifyEndorsements } from "./endorsements.js";
import { DEBUGGING, readReport } from "./report.js";

export const AMD_ROOTS: Roots = {
  Milan: "9f056bee44377e29308cb5ffa895bdfb62d18881fa6bed8d6f075b0204089cb9",
  Genoa: "429a69c9422aa258ee4d8db5fcda9c6470ef15f8cd5a9cebd6cbc7d90b863831",
  Turin: "4f125410563a2ab9a50356f9243f6fe0b6f73de98603f53f90339c70e9d7ad08",
};

/** A guest runs at the levels 0 to 3. A report that the host asked for has a greater number. */
const GUEST_LEVEL_MAX = 3;

/**
 * Checks that a quote is genuine, with AMD's roots. Anyone can write a virtual quote that passes,
 * and anyone can rent a genuine processor. So always give the result to `checkClaims`.
 * @param atMs - The time at which the certificates must be valid, since 1970.
 * @throws {AttestationError}
 * @example
 * checkClaims(verifyQuote(quote, Date.now()), policy, nodeId);
 */
export function verifyQuote(quote: Quote, atMs: number): Claims {
  return verifyQuoteWith(AMD_ROOTS, quote, atMs);
}

/**
 * Checks that an AMD processor signed a report, for a guest that its host cannot look into.
 * @param report - 1,184 bytes.
 * @param endorsements - The PEM of VCEK, ASK and ARK in this order, as `readEndorsements` makes it.
 * @param atMs - The time at which the certificates must be valid, since 1970.
 * @throws {AttestationError}
 */
export function verifyReport(report: Uint8Array, endorsements: string, atMs: number): SnpClaims {
  return checkReport(report, (product) => verifyEndorsements(endorsements, product, AMD_ROOTS, atMs));
}

/** No entry point exports this function, so only `madeUpAmd` can name other roots. */
export function verifyQuoteWith(roots: Roots, given: Quote, atMs: number): Claims {
  const quote = parseQuote(given);
  if (quote.format === "Insecure_Virtual") return verifyVirtualQuote(quote, atMs);
  const pem = decodeAscii(bytesOf(quote, "endorsements"));
  const claims = checkReport(bytesOf(quote, "quote"), (product) => verifyEndorsements(pem, product, roots, atMs));
  if (quote.endorsed_tcb !== undefined && quote.endorsed_tcb !== claims.tcb) {
    throw new AttestationError(
      "tcb-mismatch",
      `The report has the TCB ${claims.tcb}, but the quote names ${quote.endorsed_tcb}.`,
    );
  }
  return claims;
}

/** @param vcekOf - Checks the certificates against the root of a product. */
export function checkReport(bytes: Uint8Array, vcekOf: (product: Product) => Vcek): SnpClaims {
  const report = readReport(bytes);
  const { claims } = report;
  // The product is not proved yet. A false one selects a root whose chips never sign that product.
  const vcek = vcekOf(claims.product);
  if (!verify("sha384", report.signed, { key: vcek.key, dsaEncoding: "ieee-p1363" }, report.signature)) {
    throw new AttestationError(
      "bad-signature",
      "The VCEK did not sign this report. The report was changed, or the VCEK is for another chip or other firmware.",
    );
  }

  if (claims.privilegeLevel > GUEST_LEVEL_MAX) {
    throw new AttestationError(
      "host-report",
      "The host asked for this report, so its data does not come from the guest.",
    );
  }
  if (report.allowsDebugging) throw new AttestationError("debugging", DEBUGGING);
  if (report.allowsMigrationAgent) {
    throw new AttestationError("migration-agent", "The guest allows a migration agent, which can copy its memory.");
  }
  if (claims.chipId !== vcek.chipId) {
    throw new AttestationError("chip-mismatch", "The report names another chip than its VCEK.");
  }
  // Someone who broke old firmware has its key, and could claim newer levels with it.
  if (claims.tcb !== vcek.tcb) {
    throw new AttestationError(
      "tcb-mismatch",
      `The report has the TCB ${claims.tcb}, but its VCEK is for ${vcek.tcb}.`,
    );
  }
  return claims;
}
