/**
 * What each `sslmode` tries and checks (PostgreSQL's manual, "SSL Support").
 *
 * Without a root certificate, libpq refuses `verify-ca` and `verify-full`. Release 0.4.0 took the
 * authorities of Node.js then and checked the name, and so does this file.
 */
import { X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import { type ConnectionOptions, createSecureContext } from "node:tls";
import { errorMessage } from "@sealane/wire";
import { CliError, usageError } from "../cli-error.js";
import type { Settings } from "./files.js";
import { type Parameters, tlsVersionOf } from "./parameters.js";

/** For each attempt at one server, whether it uses TLS. */
export function tlsAttempts(parameters: Parameters): readonly boolean[] {
  const mode = modeOf(parameters);
  const attempts = { disable: [false], allow: [false, true], prefer: [true, false] }[mode] ?? [true];
  if (parameters.sslrootcert === "system" && mode !== "verify-full")
    throw usageError("sslrootcert=system goes only with sslmode=verify-full");
  if (parameters.sslnegotiation === "direct" && attempts.includes(false))
    throw usageError("sslnegotiation=direct needs sslmode=require or a stricter one");
  return attempts;
}

export async function tlsOptions({ parameters, file }: Settings, host: string): Promise<ConnectionOptions> {
  const { sslrootcert = "", sslcertmode, sslpassword: passphrase } = parameters;
  const mode = modeOf(parameters);
  const ca = sslrootcert === "system" || mode === "no-verify" ? undefined : await file("sslrootcert");
  const mustVerify = mode.startsWith("verify");
  if (mustVerify && ca === undefined && !["", "system"].includes(sslrootcert))
    throw new CliError(`sslmode=${mode} needs the file of sslrootcert`);
  const cert = sslcertmode === "disable" ? undefined : await file("sslcert");
  const key = cert && (await file("sslkey"));
  if (cert !== undefined && key === undefined) throw new CliError("the client certificate has no key. Give sslkey");
  // Node.js reads only the first list of a text.
  const crl = (ca && (await file("sslcrl")))?.toString().split(/(?<=-----END X509 CRL-----)(?=\s*\S)/);
  const minVersion = tlsVersionOf(parameters.ssl_min_protocol_version);
  const maxVersion = tlsVersionOf(parameters.ssl_max_protocol_version);
  const checksName = mode === "verify-full" || (mustVerify && ca === undefined);
  try {
    return {
      secureContext: createSecureContext({ ca, cert, key, passphrase, crl, minVersion, maxVersion }),
      ...(isIP(host) === 0 && { servername: host }),
      rejectUnauthorized: mustVerify || ca !== undefined,
      checkServerIdentity: (_, { raw }) =>
        checksName && !names(new X509Certificate(raw), host)
          ? new Error("the server's certificate is for another host")
          : undefined,
    };
  } catch (cause) {
    throw new CliError(`sslcert, sslkey, sslpassword or sslcrl does not fit (${errorMessage(cause)})`, { cause });
  }
}

function modeOf({ sslmode, sslrootcert }: Parameters): string {
  return sslmode ?? (sslrootcert === "system" ? "verify-full" : "prefer");
}

/** Unlike Node.js, libpq also finds an address among the names. */
function names(certificate: X509Certificate, host: string): boolean {
  if (isIP(host) === 0) return certificate.checkHost(host, { partialWildcards: false }) !== undefined;
  const subject = certificate.subjectAltName?.includes("IP Address:") ? "never" : "always";
  return (certificate.checkIP(host) ?? certificate.checkHost(host, { subject, wildcards: false })) !== undefined;
}
