/** Writes the policy that docs/witnesses.md describes. */
import { WITNESSES } from "./world.js";

/** @param witnesses - The key of each witness, and its address if it has one. */
export function policyOf(logKey: string, witnesses: readonly string[]): string {
  return [
    `log ${logKey}`,
    ...WITNESSES.map((name, at) => `witness ${name} ${witnesses[at]}`),
    `group both all ${WITNESSES.join(" ")}`,
    "quorum both\n",
  ].join("\n");
}
