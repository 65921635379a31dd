/** Reads a policy that a person wrote. */
import { safeText } from "@sealane/wire";
import { z } from "zod";
import { AttestationError } from "../errors.js";
import type { Policy } from "./check.js";
import { QuoteFormat } from "./quote-schemas.js";
import { processorOfRemedy } from "./remedies.js";
import { allowancesOf, remedyRow, tableRow } from "./tables.js";
import { VIRTUAL_MEASUREMENT } from "./virtual.js";

const Value = z.string().transform((text) => (text === VIRTUAL_MEASUREMENT ? text : plainHex(text)));
const Written = z.strictObject({
  format: QuoteFormat.default("AMD_SEV_SNP_v1"),
  measurements: z.array(Value).optional(),
  hostData: z.array(Value),
  minimumTcbs: z.record(z.string(), Value).default({}),
  remedies: z.array(z.string().trim().toLowerCase()).default([]),
});

const FORM =
  'A policy has "measurements" and "hostData" as lists of hex, and "minimumTcbs" as { CPUID: TCB }. It may list "remedies".';

/** A policy as people write it. The format is SEV-SNP unless it names the other one. */
export type WrittenPolicy = Partial<Policy> & Pick<Policy, "hostData">;

/**
 * Reads a policy from parsed JSON. Hex may have capitals and "0x". A virtual policy needs only
 * `format` and `hostData`.
 * @throws {AttestationError} `bad-policy` or `unknown-product`, also if no quote could pass.
 */
export function parsePolicy(json: unknown): Policy {
  const { data, error } = Written.safeParse(json);
  if (error !== undefined) {
    const [field] = error.issues.flatMap((issue) => (issue.code === "unrecognized_keys" ? issue.keys : []));
    const invalid = error.issues[0]?.path[0];
    if (field !== undefined) throw bad(`The field "${safeText(field)}" is unknown. ${FORM}`);
    if (invalid === "format") throw bad('The format must be "AMD_SEV_SNP_v1" or "Insecure_Virtual".');
    throw bad(invalid === undefined ? FORM : `The field "${String(invalid)}" is missing or invalid. ${FORM}`);
  }
  const { format, hostData, remedies } = data;
  const isVirtual = format === "Insecure_Virtual";
  const { measurements = isVirtual ? [VIRTUAL_MEASUREMENT] : [] } = data;
  const tcbs = Object.entries(data.minimumTcbs).map(([cpuid, tcb]) => [plainHex(cpuid), tcb] as const);
  const policy = { format, measurements, hostData, minimumTcbs: Object.fromEntries(tcbs) };
  if (Object.keys(policy.minimumTcbs).length < tcbs.length) throw bad("The policy names a CPUID twice.");
  for (const [name, list] of Object.entries({ measurements, hostData, ...(!isVirtual && { minimumTcbs: tcbs }) })) {
    if (list.length === 0) throw bad(`The policy has no "${name}", so it would refuse every node.`);
  }
  for (const allowance of allowancesOf(policy)) tableRow(format, allowance); // it checks the value
  for (const remedy of remedies) {
    remedyRow(format, remedy);
    const cpuid = processorOfRemedy(remedy);
    if (cpuid === undefined || cpuid in policy.minimumTcbs) continue;
    throw bad(`The remedy ${remedy} would have no effect, because "minimumTcbs" lacks that CPUID.`);
  }
  return remedies.length === 0 ? policy : { ...policy, remedies };
}

function plainHex(text: string): string {
  return text.trim().toLowerCase().replace(/^0x/, "");
}

function bad(message: string): AttestationError {
  return new AttestationError("bad-policy", message);
}
