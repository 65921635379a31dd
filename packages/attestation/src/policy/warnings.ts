/** Decides what people must hear about a quote or a rule, although no check refuses it. */
import { knownWeakness, productOf } from "./products.js";

const NO_HOST_DATA =
  "The host data is all zeros, as on the ordinary confidential machines of clouds. " +
  "Unless the measurement covers the kernel, the initrd and the command line, a quote says nothing about Sealane.";

/**
 * Returns sentences for people, or none.
 * @param values - The claims of a quote, or one value that a policy allows.
 * @throws {AttestationError} `unknown-product`.
 */
export function warningsOf(values: {
  readonly cpuid?: string | undefined;
  readonly hostData?: string | undefined;
}): string[] {
  const { cpuid, hostData = "" } = values;
  const weakness = cpuid === undefined ? undefined : knownWeakness(productOf(cpuid));
  return [...(weakness === undefined ? [] : [weakness]), ...(/^0+$/.test(hostData) ? [NO_HOST_DATA] : [])];
}
