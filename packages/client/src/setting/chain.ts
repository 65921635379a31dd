/**
 * Decides whether the certificates that a server shows in TLS belong to the service of a setting.
 * OpenSSL cannot do that, because it needs a certificate to trust, and a setting has only a hash.
 *
 * A node shows its own certificate first, and that of its service last. After a change of the
 * service key (docs/spec/node.md §2.6), two more stand between them: the new key as the previous
 * one has signed it, and the previous certificate. Anybody can copy and change all of these, so
 * only a path of signatures from the setting's key to the first certificate counts.
 */
import { createHash, type X509Certificate } from "node:crypto";
import { isIP } from "node:net";
import { namesOf, Refusal } from "../node/distrust.js";

const OTHER_SERVICE =
  "does not belong to the service whose fingerprint is in the setting. Check the address. If the service was restored " +
  "or recovered, or has a new key, ask its operators for the new fingerprint (`sealane status`), and put it into the setting";
const NO_SERVICE =
  "does not show the certificate of a service. Check the address. A setting needs nodes with Sealane 0.6.0 or later";
const NOT_ENDORSED =
  "has no certificate from a service. Check the address. If the node is new, members must let it in first";
const OTHER_HOST = "has a certificate for another host. Put the address that the node has printed into the setting";

export interface ShownService {
  /** The current certificate of the service. */
  readonly certificate: X509Certificate;
  /** Whether the setting names the key that the service had before this one. */
  readonly hasNewKey: boolean;
}

/**
 * No message has the setting's fingerprint, because a user may have put the key in its place. None
 * has the server's either, because a user might copy that of an impostor.
 * @param chain - In the order of the handshake. The server has proved that it has the first key.
 * @throws {Refusal}
 */
export function serviceIn(
  [node, ...others]: readonly X509Certificate[],
  fingerprint: string,
  host: string,
  nowMs: number,
): ShownService {
  if (node === undefined) throw new Refusal(NO_SERVICE);
  if (others.length === 0)
    throw node.subject === node.issuer ? new Refusal(NOT_ENDORSED, true) : new Refusal(NO_SERVICE);
  const authorities = others.filter(({ ca }) => ca);
  // The last certificate with a key is the one that this key has signed itself.
  const ownOf = (id: string) => authorities.findLast((each) => fingerprintOf(each) === id);
  const named = ownOf(fingerprint);
  if (named === undefined || node.ca) throw new Refusal(OTHER_SERVICE);
  const hasNewKey = !node.verify(named.publicKey);
  const introduction = hasNewKey ? authorities.find((each) => introduces(named, each, node)) : undefined;
  const certificate = hasNewKey ? introduction && ownOf(fingerprintOf(introduction)) : named;
  if (certificate === undefined) throw new Refusal(OTHER_SERVICE);
  for (const each of [node, introduction, certificate]) if (each !== undefined) requireValid(each, nowMs);
  const fits = (name: string) => (isIP(name) === 0 ? node.checkHost(name, { subject: "never" }) : node.checkIP(name));
  if (!namesOf(host).some(fits)) throw new Refusal(OTHER_HOST, true);
  return { certificate, hasNewKey };
}

/**
 * A recovered service also signs its former key, which a thief may have. That certificate has a
 * list of purposes, without TLS. An introduction has no such list.
 */
function introduces(previous: X509Certificate, introduction: X509Certificate, node: X509Certificate): boolean {
  const purposes: readonly string[] | undefined = introduction.keyUsage;
  return purposes === undefined && introduction.verify(previous.publicKey) && node.verify(introduction.publicKey);
}

/** Only the certificates of release 0.1.0 have an end. */
function requireValid({ validFrom, validTo }: X509Certificate, nowMs: number): void {
  if (Date.parse(validFrom) <= nowMs && nowMs <= Date.parse(validTo)) return;
  const now = new Date(nowMs).toISOString();
  throw new Refusal(`has a certificate that is not valid now. Check the clock of this machine: ${now}`, true);
}

function fingerprintOf({ publicKey }: X509Certificate): string {
  return createHash("sha256")
    .update(publicKey.export({ type: "spki", format: "der" }))
    .digest("hex");
}
