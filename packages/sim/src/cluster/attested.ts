/**
 * Processors that attest simulated nodes. A quote is its own claims, without a signature. So a run
 * tests what the service does with quotes, and not the verifier.
 */
import type { Attested } from "@sealane/node/core";
import { base64, fromBase64, fromUtf8, type NodeId, utf8 } from "@sealane/wire";

type SnpClaims = Extract<Attested["claims"], { readonly format: "AMD_SEV_SNP_v1" }>;

const MACHINE: Omit<SnpClaims, "reportData" | "chipId"> = {
  format: "AMD_SEV_SNP_v1",
  measurement: "aa".repeat(48),
  hostData: "bb".repeat(32),
  product: "Genoa",
  cpuid: "00a10f11",
  tcb: "541700000000000a",
  version: 3,
  guestPolicy: "0000000000030000",
  smtAllowed: true,
  privilegeLevel: 0,
  guestSvn: 0,
};

/** @param machine - Names the chip, and what differs from the usual machine. */
export function attestedOn(id: NodeId, machine: Pick<SnpClaims, "chipId"> & Partial<SnpClaims>): Attested {
  const claims = { ...MACHINE, reportData: id.padEnd(128, "0"), ...machine };
  const quote = { format: claims.format, quote: base64(utf8(JSON.stringify(claims))), endorsements: "" };
  return { quote, claims, verifyQuote: ({ quote }) => JSON.parse(fromUtf8(fromBase64(quote))) };
}

/** Each machine has one address, and one chip. */
export function chipAt(apiAddress: string): string {
  return `chip of ${apiAddress}`;
}
