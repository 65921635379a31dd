/**
 * AMD's remedies for known attacks, which a policy can demand. Each has one name, in policy files,
 * in ballots and in the ledger:
 *
 * - `launch-tcb`: the firmware reached the lowest TCB already when the guest was launched. An
 *   update under a running guest does not undo what older firmware let the host do.
 * - `alias-check`: the firmware found no memory with two addresses (AMD-SB-3015).
 * - `mitigation:CPUID:BIT`: that processor had this bit in its mitigation vector at the launch, and
 *   still has it. AMD's bulletins name the bits for each processor.
 */
import { safeText } from "@sealane/wire";
import { AttestationError } from "../errors.js";
import { describeTcb, isAtLeast, productOf } from "./products.js";
import type { SnpClaims } from "./quote.js";

const LAUNCH_TCB = "launch-tcb";
const ALIAS_CHECK = "alias-check";
/** A vector has the bits 0 to 63. */
const MITIGATION = /^mitigation:([0-9a-f]{8}):([1-5]?[0-9]|6[0-3])$/;

/**
 * Checks the name of a remedy.
 * @returns the CPUID that it applies to, or `undefined` if it applies to all processors.
 * @throws {AttestationError} `bad-policy`, `unknown-product`.
 */
export function processorOfRemedy(remedy: string): string | undefined {
  if (remedy === LAUNCH_TCB || remedy === ALIAS_CHECK) return undefined;
  const [, cpuid] = MITIGATION.exec(remedy) ?? [];
  if (cpuid === undefined) {
    const names = `${LAUNCH_TCB}, ${ALIAS_CHECK}, or mitigation:CPUID:BIT with a bit from 0 to 63`;
    throw new AttestationError("bad-policy", `"${safeText(remedy.slice(0, 40))}" is not a remedy. Expected ${names}.`);
  }
  productOf(cpuid);
  return cpuid;
}

/**
 * Lists the remedies that a report shows.
 * @param lowestTcb - What the firmware must have reached at the launch. By default its present TCB.
 */
export function remediesOf(claims: SnpClaims, lowestTcb: string = claims.tcb): string[] {
  const { cpuid, launchTcb, isAliasChecked, launchMitigations = [], mitigations = [] } = claims;
  return [
    ...(launchTcb !== undefined && isAtLeast(cpuid, launchTcb, lowestTcb) ? [LAUNCH_TCB] : []),
    ...(isAliasChecked === true ? [ALIAS_CHECK] : []),
    ...mitigations.filter((bit) => launchMitigations.includes(bit)).map((bit) => `mitigation:${cpuid}:${bit}`),
  ];
}

/** Lists the demanded remedies that apply to a report's processor, and that it does not show. */
export function missingRemedies(claims: SnpClaims, demanded: readonly string[], lowestTcb?: string): string[] {
  const shown = remediesOf(claims, lowestTcb);
  const applies = (remedy: string) => (processorOfRemedy(remedy) ?? claims.cpuid) === claims.cpuid;
  return demanded.filter((remedy) => applies(remedy) && !shown.includes(remedy));
}

/** @throws {AttestationError} `remedy-missing`. */
export function checkRemedies(claims: SnpClaims, demanded: readonly string[], lowestTcb: string): void {
  const missing = missingRemedies(claims, demanded, lowestTcb);
  if (missing.length === 0) return;
  const advice = missing.includes(LAUNCH_TCB)
    ? `Launch the machine again on firmware with at least ${describeTcb(claims.cpuid, lowestTcb)}.`
    : "The host must apply AMD's remedy, and then launch the machine again.";
  throw new AttestationError("remedy-missing", `The report lacks ${missing.join(" and ")}. ${advice}`);
}
