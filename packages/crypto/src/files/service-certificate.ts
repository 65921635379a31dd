import { readCertificate } from "../certificates/read-certificate.js";
import { spkiPoint } from "../encoding/curves.js";
import { pemEncode } from "../encoding/pem.js";
import { readCertificates } from "../input/certificates.js";
import { InputError } from "../input/errors.js";
import { orUndefined } from "./or-undefined.js";

type Input = Uint8Array | string;

/**
 * Reads the certificate of one service. A node's certificate may come with it.
 * @returns One block of PEM.
 * @throws {InputError}
 */
export function readServiceCertificate(input: Input): string {
  const all = readCertificates(input);
  const [service, ...others] = all.filter((der) => {
    const fields = orUndefined(() => readCertificate(der));
    return fields !== undefined && spkiPoint(fields.spki) !== undefined && (fields.isCa || all.length === 1);
  });
  const advice = "Use the file service.pem of a node";
  if (service === undefined) throw new InputError("wrong-kind", `it is not from a Sealane service. ${advice}`);
  if (others.length > 0) throw new InputError("ambiguous", `it holds ${others.length + 1} authorities. ${advice}`);
  return pemEncode("CERTIFICATE", service);
}
