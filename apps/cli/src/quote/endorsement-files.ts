/** Reads the files of `--endorsements`. */
import { AttestationError, readEndorsements } from "@sealane/attestation";
import { readCertificates } from "@sealane/crypto/input";
import { CliError } from "../cli-error.js";
import { type Input, readInput } from "../inputs.js";

/**
 * @param paths - Together they hold VCEK, ASK and ARK, in any order, as PEM or DER.
 * @returns The PEM of these three, in this order.
 * @throws {CliError}
 */
export async function readEndorsementFiles(paths: readonly Input[]): Promise<string> {
  const certificates: Uint8Array[] = [];
  for (const path of paths) certificates.push(...(await readInput(path, "a certificate of AMD", readCertificates)));
  try {
    return readEndorsements(certificates);
  } catch (cause) {
    throw cause instanceof AttestationError ? new CliError(cause.message, { cause }) : cause;
  }
}
