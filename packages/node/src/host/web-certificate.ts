/**
 * Reads the certificate that web pages see, and reads it again when its files change. So a renewed
 * certificate needs no restart.
 */

import { unwatchFile, watchFile } from "node:fs";
import { createSecureContext } from "node:tls";
import { readInputFile, readTlsIdentity, shownPath } from "@sealane/crypto/files";
import { errorMessage } from "@sealane/wire";
import { readBesideHost } from "./protected/host-files.js";
import { NodeError } from "./shared/errors.js";
import type { TlsIdentity } from "./shared/keyring.js";
import type { WebOptions } from "./start/options.js";

/** Works on every file system, and with the symbolic links that tools replace. */
const LOOK_EVERY_MS = 2_000;

/**
 * @param hostDir - The data directory of a node under SEV-SNP. No link is followed there.
 * @throws NodeError `bad-certificate`.
 */
export async function readWebCertificate(
  { certificateFile, keyFile }: WebOptions,
  hostDir?: string,
): Promise<TlsIdentity> {
  const read = (path: string) => (hostDir === undefined ? readInputFile(path) : readBesideHost(path, hostDir));
  try {
    const [certificate, privateKey] = await Promise.all([read(certificateFile), read(keyFile)]);
    const identity = readTlsIdentity({ certificate, privateKey });
    createSecureContext({ cert: identity.certificate, key: identity.privateKey }); // Throws for a weak key.
    return identity;
  } catch (cause) {
    const what = `The certificate ${shownPath(certificateFile)} with the key ${shownPath(keyFile)}`;
    const message = `${what} cannot be used: ${errorMessage(cause)}.`;
    throw new NodeError("bad-certificate", message, { cause });
  }
}

/**
 * Calls back after each change of a file. The two files change one after the other, so the first
 * call may find a certificate and a key that do not belong together.
 * @param signal - Ends it.
 */
export function watchWebCertificate(
  { certificateFile, keyFile }: WebOptions,
  onChange: () => void,
  signal: AbortSignal,
): void {
  for (const file of new Set([certificateFile, keyFile])) {
    watchFile(file, { interval: LOOK_EVERY_MS, persistent: false }, onChange);
    signal.addEventListener("abort", () => unwatchFile(file, onChange), { once: true });
  }
}
