/** Joins each `--timestamp` with the flags that follow it. */
import type { AuthorityOptions } from "@sealane/operate";
import { usageError } from "../cli-error.js";
import { readClientCertificate } from "../inputs.js";

/** A value has the position of its authority in `timestamp`. The other positions are holes. */
export type ByAuthority = readonly string[];

export interface AuthorityFlags {
  readonly timestamp?: readonly string[];
  readonly timestampPolicy?: ByAuthority;
  readonly timestampClientCert?: ByAuthority;
  readonly timestampClientKey?: ByAuthority;
}

const PAIR = "--timestamp-client-cert and --timestamp-client-key";

export async function authoritiesOf(flags: AuthorityFlags): Promise<AuthorityOptions[]> {
  if (flags.timestamp === undefined && (flags.timestampPolicy ?? flags.timestampClientCert ?? flags.timestampClientKey))
    throw usageError(`--timestamp-policy, ${PAIR} need --timestamp`);
  const authorities: AuthorityOptions[] = [];
  for (const [index, url] of (flags.timestamp ?? []).entries()) {
    const [certificate, key] = [flags.timestampClientCert?.[index], flags.timestampClientKey?.[index]];
    const hasBoth = certificate !== undefined && key !== undefined;
    if (!hasBoth && (certificate ?? key) !== undefined) throw usageError(`${PAIR} belong together: give both`);
    const clientCertificate = hasBoth ? await readClientCertificate(certificate, key, PAIR) : undefined;
    authorities.push({ url, policy: flags.timestampPolicy?.[index], clientCertificate });
  }
  return authorities;
}
