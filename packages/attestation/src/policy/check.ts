/** Decides whether a genuine quote is one that a service or a client wants. */
import { AttestationError } from "../errors.js";
import { describeTcb, isAtLeast } from "./products.js";
import type { Claims, QuoteFormat, SnpClaims } from "./quote.js";
import { checkRemedies } from "./remedies.js";

/** What is allowed. An empty list allows nothing. */
export interface Policy {
  readonly format: QuoteFormat;
  readonly measurements: readonly string[];
  readonly hostData: readonly string[];
  /** The lowest TCB for each allowed CPUID. A processor that is not here is refused. */
  readonly minimumTcbs: Readonly<Record<string, string>>;
  /** What a processor must also show: `launch-tcb`, `alias-check` or `mitigation:CPUID:BIT`. */
  readonly remedies?: readonly string[];
}

/**
 * Checks that a policy allows the claims, and that they are about this node.
 * @param claims - The result of a `QuoteVerifier`.
 * @param nodeId - SHA-256 of the key that the node has proved to hold, in hex.
 * @throws {AttestationError} `wrong-format`, `host-data-not-allowed`, `measurement-not-allowed`,
 * `processor-not-allowed`, `tcb-too-low`, `remedy-missing`, `wrong-key`.
 */
export function checkClaims(claims: Claims, policy: Policy, nodeId: string): void {
  if (claims.format !== policy.format) {
    throw new AttestationError(
      "wrong-format",
      `The quote has the format ${claims.format}, but ${policy.format} is required.`,
    );
  }
  if (!policy.hostData.includes(claims.hostData)) {
    throw new AttestationError("host-data-not-allowed", `The host data ${claims.hostData} is not allowed.`);
  }
  if (!policy.measurements.includes(claims.measurement)) {
    throw new AttestationError("measurement-not-allowed", `The measurement ${claims.measurement} is not allowed.`);
  }
  if (claims.format === "AMD_SEV_SNP_v1") checkProcessor(claims, policy);
  const bound = nodeIdOf(claims);
  if (bound !== nodeId) {
    const other = bound === undefined ? "no node's key" : `the key of node ${bound}`;
    throw new AttestationError("wrong-key", `The quote is for ${other}, not for that of node ${nodeId}.`);
  }
}

/** Returns the node that a quote is for, or `undefined` if its report data has another form. */
export function nodeIdOf({ reportData }: Claims): string | undefined {
  return /^([0-9a-f]{64})(0{64})?$/.exec(reportData)?.[1];
}

/**
 * Returns the policy that allows only these values, and newer firmware. A first node starts so. It
 * demands no remedy.
 */
export function policyOf(claims: Claims): Policy {
  return {
    format: claims.format,
    measurements: [claims.measurement],
    hostData: [claims.hostData],
    minimumTcbs: claims.format === "AMD_SEV_SNP_v1" ? { [claims.cpuid]: claims.tcb } : {},
  };
}

function checkProcessor(claims: SnpClaims, { minimumTcbs, remedies = [] }: Policy): void {
  const { product, cpuid, tcb } = claims;
  const minimum = minimumTcbs[cpuid];
  if (minimum === undefined) {
    throw new AttestationError(
      "processor-not-allowed",
      `The processor ${cpuid} (${product}) is not allowed, because no lowest TCB is set for it.`,
    );
  }
  if (!isAtLeast(cpuid, tcb, minimum)) {
    throw new AttestationError(
      "tcb-too-low",
      `The firmware is too old. It has ${describeTcb(cpuid, tcb)}, but needs at least ${describeTcb(cpuid, minimum)}.`,
    );
  }
  checkRemedies(claims, remedies, minimum);
}
