/** Reads the file of `--attested`, in which a user says what a node must run. */
import { AttestationError, type Demand, demand, type Policy, parsePolicy } from "@sealane/attestation";
import { shownPath } from "@sealane/crypto/files";
import { CliError } from "../cli-error.js";
import { readText } from "../inputs.js";
import type { Io } from "../io.js";

/** @throws {CliError} that names the file. */
export async function readPolicyFile(path: string): Promise<Policy> {
  const text = await readText(path, "a policy");
  try {
    return parsePolicy(JSON.parse(text));
  } catch (cause) {
    // The message of the parser would quote the file, which may be a key.
    const why =
      cause instanceof AttestationError
        ? cause.message
        : "It is not JSON, which allows no comments and no comma at an end";
    throw new CliError(`${shownPath(path)} is not a policy. ${why}`, { cause });
  }
}

/** Returns the client's option `attested`. @throws {CliError} */
export async function readDemand(io: Io, path: string): Promise<Demand> {
  const policy = await readPolicyFile(path);
  if (policy.format === "Insecure_Virtual") {
    io.warnLine("sealane: --attested accepts virtual quotes. They prove nothing, and only catch a wrong build.");
  }
  return demand(policy, io.attestation?.verifyQuote);
}
