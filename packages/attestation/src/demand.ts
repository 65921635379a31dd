/** Lets a client insist on an attested node, by values of its own. */
import { checkClaims } from "./policy/check.js";
import { parsePolicy, type WrittenPolicy } from "./policy/parse-policy.js";
import { type QuoteVerifier, quoteOfAnswer } from "./policy/quote.js";
import { verifyQuote } from "./snp/verify.js";

/**
 * Judges a node.
 * @param answer - The parsed JSON of its `GET /node/quotes/self`.
 * @param nodeId - SHA-256 of the key that the node has shown in TLS.
 * @throws {AttestationError}
 */
export type Demand = (answer: unknown, nodeId: string, atMs: number) => void;

/**
 * Makes the option `attested` of the client.
 * @param verifier - For tests. By default it trusts only AMD.
 * @throws {AttestationError} if the policy is invalid.
 * @example
 * const attested = demand({ measurements, hostData, minimumTcbs: { "00a10f11": tcb } });
 * const client = connect({ urls, serviceCertificate, attested });
 */
export function demand(policy: WrittenPolicy, verifier: QuoteVerifier = verifyQuote): Demand {
  const parsed = parsePolicy(policy);
  // The answer also names a node, but only the key in TLS proves who is there.
  return (answer, nodeId, atMs) => checkClaims(verifier(quoteOfAnswer(answer), atMs), parsed, nodeId);
}
