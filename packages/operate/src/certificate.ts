/** Finds the certificate that a ledger must have been signed under. */
import { join } from "node:path";
import { readServiceCertificate, shownPath } from "@sealane/crypto/files";
import { ledgerFile } from "@sealane/ledger/files";
import { NODE_FILES } from "@sealane/ledger/names/internal";
import { pause, systemEnvironment } from "@sealane/node/internal";
import { errorCode, errorMessage } from "@sealane/wire";
import { OperateError } from "./errors.js";

/**
 * A node writes a new service certificate up to a second before it notes the entries that are
 * committed under it. Until then they look like those of another service.
 */
const NOTED_MS_MAX = 2_000;
const CERTIFICATE_BYTES_MAX = 65_536;

/** PEM, or a function that returns the current one, because a service can change its key. */
export type CertificateSource = string | (() => Promise<string>);

export function certificateOfNode(dataDir: string, { disk } = systemEnvironment): CertificateSource {
  const path = join(dataDir, NODE_FILES.service);
  return () =>
    ledgerFile(disk, path, path)
      .then((file) => file.read(0, CERTIFICATE_BYTES_MAX))
      .then(readServiceCertificate)
      .catch((cause: unknown) => {
        const why = errorCode(cause) === "ENOENT" ? "there is no such file" : errorMessage(cause);
        const message = `the service certificate ${shownPath(path)} cannot be read: ${why}`;
        throw new OperateError("bad-certificate", message, { cause });
      });
}

/** Runs work on a node's ledger with the service certificate (PEM) of this moment. */
export function withCertificate<T>(
  source: CertificateSource,
  work: (pem: string) => Promise<T>,
  { clock } = systemEnvironment,
): Promise<T> {
  if (typeof source === "string") return work(source);
  const attempt = async () => work(await source());
  return attempt().catch(async (error: unknown) => {
    if (errorCode(error) !== "other-service") throw error;
    await pause(clock, NOTED_MS_MAX);
    return attempt();
  });
}
