/** Reads the recovery file of a folder. Any other key file has only some of its parts. */
import { pemEncode } from "@sealane/crypto";
import { readPrivateKey, readServiceCertificate } from "@sealane/crypto/files";
import { InputError } from "@sealane/crypto/input";
import type { RecoveryParts } from "@sealane/operate/folder-backup/internal";
import { readInput } from "../inputs.js";

/** @returns undefined for the key of a member. @throws {CliError} if a part is damaged. */
export function readRecoveryParts(path: string): Promise<RecoveryParts | undefined> {
  return readInput(path, "a recovery file or a member's encryption key", (bytes) => {
    try {
      const keyFor = (purpose: "signing" | "encryption") => pemEncode("PRIVATE KEY", readPrivateKey(bytes, purpose));
      const keys = { encryptionKey: keyFor("encryption"), signingKey: keyFor("signing") };
      return { ...keys, certificate: readServiceCertificate(bytes) };
    } catch (error) {
      if (error instanceof InputError && error.code !== "damaged") return undefined;
      throw error;
    }
  });
}
