/** Verifies a report, and prints what it proves and what it does not. */
import {
  AttestationError,
  type Claims,
  checkClaims,
  describeTcb,
  nodeIdOf,
  policyOf,
  remediesOf,
  type SnpClaims,
  verifyQuote,
  warningsOf,
} from "@sealane/attestation";
import { shownPath } from "@sealane/crypto/files";
import { CliError, usageError } from "../cli-error.js";
import type { Io } from "../io.js";
import { readQuoteFile } from "./report-file.js";

export interface VerifyQuoteFlags {
  readonly endorsements?: readonly string[];
  readonly at?: Date;
  readonly measurement?: readonly string[];
  readonly hostData?: readonly string[];
  readonly minTcb?: readonly (readonly [cpuid: string, tcb: string])[];
  readonly nodeId?: string;
  readonly json?: boolean;
}

const VIRTUAL = "it is a virtual quote, which proves nothing: no processor has signed it, and anyone can write one";

/** @throws {CliError} unless an AMD processor signed the report, and it has the expected values. */
export async function verifyQuoteFile(io: Io, path: string, flags: VerifyQuoteFlags): Promise<void> {
  checkLowestTcbs(flags);
  const { at = new Date(), json = false } = flags;
  const refuse = async (code: string, message: string, more = {}): Promise<never> => {
    if (json) await io.printLine(JSON.stringify({ ok: false, code, message, ...more }));
    throw new CliError(
      `${shownPath(path)} is refused (${code}): ${message.replace(/^[A-Z]/, (first) => first.toLowerCase())}`,
    );
  };
  let claims: Claims;
  try {
    const { quote, nodeId } = await readQuoteFile(path, flags.endorsements ?? []);
    claims = (io.attestation?.verifyQuote ?? verifyQuote)(quote, at.getTime());
    // A script that looks only at the exit code must not take a virtual quote for a proof.
    if (claims.format === "Insecure_Virtual") {
      return await refuse("virtual", `${VIRTUAL}. It names the host data ${claims.hostData}`, { unproved: claims });
    }
    checkExpected(claims, flags);
    if (nodeId !== undefined) checkClaims(claims, policyOf(claims), nodeId);
  } catch (error) {
    if (!(error instanceof AttestationError)) throw error;
    const advice = error.code === "expired" || error.code === "not-yet-valid" ? " --at names another time." : "";
    return refuse(error.code, error.message + advice);
  }
  const limits = limitsOf(claims, flags);
  const facts = {
    ...claims,
    firmware: describeTcb(claims.cpuid, claims.tcb),
    remedies: remediesOf(claims),
    nodeId: nodeIdOf(claims) ?? null,
  };
  await io.printLine(
    json
      ? JSON.stringify({ ok: true, ...facts, at, notProved: limits })
      : linesOf(claims, flags, at, limits).join("\n"),
  );
}

function checkLowestTcbs({ minTcb = [] }: VerifyQuoteFlags): void {
  const usage = (why: string) => usageError(`--min-tcb is invalid. ${why}`);
  if (new Map(minTcb).size < minTcb.length) throw usage("It names a CPUID twice");
  try {
    for (const [cpuid, tcb] of minTcb) describeTcb(cpuid, tcb);
  } catch (error) {
    throw error instanceof AttestationError ? usage(error.message) : error;
  }
}

/** The report's own values stand in for those that the user did not give. */
function checkExpected(claims: SnpClaims, { measurement, hostData, minTcb, nodeId }: VerifyQuoteFlags): void {
  const own = policyOf(claims);
  const policy = {
    format: own.format,
    measurements: measurement ?? own.measurements,
    hostData: hostData ?? own.hostData,
    minimumTcbs: minTcb === undefined ? own.minimumTcbs : Object.fromEntries(minTcb),
  };
  const anyNode = "0".repeat(64);
  checkClaims(nodeId === undefined ? { ...claims, reportData: anyNode } : claims, policy, nodeId ?? anyNode);
}

function linesOf(claims: SnpClaims, flags: VerifyQuoteFlags, at: Date, limits: readonly string[]): string[] {
  const mark = (given: unknown) => (given === undefined ? "" : " (as expected)");
  const rows = {
    measurement: claims.measurement + mark(flags.measurement),
    "host data": claims.hostData + mark(flags.hostData),
    "report data": claims.reportData + mark(flags.nodeId),
    firmware: describeTcb(claims.cpuid, claims.tcb) + mark(flags.minTcb),
    "CPUID:TCB": `${claims.cpuid}:${claims.tcb}`,
    remedies: remediesOf(claims).join(", ") || "none",
    chip: claims.chipId,
    guest: `privilege level ${claims.privilegeLevel}, no debugging, no migration agent, SMT ${claims.smtAllowed ? "allowed" : "forbidden"}`,
  };
  return [
    `report ok: signed by an AMD ${claims.product} processor, with certificates that are valid at ${at.toISOString()}`,
    ...Object.entries(rows).map(([name, value]) => `  ${`${name}:`.padEnd(13)}${value}`),
    "it does not prove:",
    ...limits.map((limit) => `  - ${limit}`),
  ];
}

/** Each one continues the words "it does not prove". */
function limitsOf(claims: SnpClaims, { measurement, hostData, minTcb, nodeId }: VerifyQuoteFlags): string[] {
  return [
    ...warningsOf(claims).map((warning) => `that you can rely on it. ${warning}`),
    measurement === undefined && "that the guest runs your image. Compare it with --measurement.",
    hostData === undefined && "that the guest has your settings. Compare them with --host-data.",
    minTcb === undefined && "that the firmware is new enough. Compare it with --min-tcb.",
    nodeId === undefined && "that it is about your node. Compare its key with --node-id.",
    "that the guest still runs, or who sent this file. A report has no date.",
    "that AMD has not revoked a certificate. This command does not ask AMD.",
  ].filter((limit) => limit !== false);
}
