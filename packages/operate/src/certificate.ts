/** Finds the certificate that a ledger must have been signed under. */
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { readInputFile, readServiceCertificate, shownPath } from "@sealane/crypto/files";
import { errorCode, errorMessage } from "@sealane/wire";
import { OperateError } from "./errors.js";

/**
 * A node writes a new service certificate up to a second before it notes the entries that are
 * committed under it. Until then they look like those of another service.
 */
const NOTED_MS_MAX = 2_000;

/** PEM, or a function that returns the current one, because a service can change its key. */
export type CertificateSource = string | (() => Promise<string>);

export function certificateOfNode(dataDir: string): CertificateSource {
  const path = join(dataDir, "service.pem");
  return () =>
    readInputFile(path)
      .then(readServiceCertificate)
      .catch((cause: unknown) => {
        const message = `the service certificate ${shownPath(path)} cannot be read: ${errorMessage(cause)}`;
        throw new OperateError("bad-certificate", message, { cause });
      });
}

/** Runs work on a node's ledger with the service certificate (PEM) of this moment. */
export function withCertificate<T>(source: CertificateSource, work: (pem: string) => Promise<T>): Promise<T> {
  if (typeof source === "string") return work(source);
  const attempt = async () => work(await source());
  return attempt().catch(async (error: unknown) => {
    if (errorCode(error) !== "other-service") throw error;
    await delay(NOTED_MS_MAX);
    return attempt();
  });
}
