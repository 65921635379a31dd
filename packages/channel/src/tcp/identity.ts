/** Checks credentials, and decides whether renewed ones may replace those in use. */
import { CertificateError, type KeyPair } from "@sealane/crypto";
import { readPrivateKey } from "@sealane/crypto/files";
import { InputError, readCertificates } from "@sealane/crypto/input";
import { type Issued, readIssued } from "@sealane/crypto/internal";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { equalBytes, NodeId } from "@sealane/wire";
import type { ChannelSelf } from "../party.js";
import { checkHolder, isSameAuthority, issuerOf, publicKeyOf } from "./authorities.js";
import type { Pem } from "./credentials.js";
import { explain, type Holder, holderOf, quoted } from "./peer.js";
import { type Fetched, type Part, unusable } from "./source.js";

/** Credentials that were read and checked. */
export interface Identity extends Holder {
  readonly self: ChannelSelf;
  readonly authorities: readonly Issued[];
  /**
   * The issuer of this program's certificate. It may be unknown, because a program needs only the
   * issuers of its peers.
   */
  readonly issuer: Issued | undefined;
  /** When its certificate or its issuer ends. */
  readonly endMs: number;
  /** When a later certificate from the same file begins. Infinite without one. */
  readonly spareAtMs: number;
}

/** @throws {ConnectionError} `bad-credentials`. */
export function readIdentity(fetched: Fetched, nowMs: number): Identity {
  const keyPair = about(fetched.key, (input) =>
    suite.importPrivateKey(readPrivateKey(input, "signing", fetched.passphrase)),
  );
  const chain = about(fetched.certificate, (input) => certificatesIn(input, (each) => isFor(keyPair, each)));
  // A file may have the renewed certificate beside the old one.
  const own = chain.filter((each) => isFor(keyPair, each)).sort((a, b) => b.endMs - a.endMs);
  const certificate = own.find(({ notBeforeMs }) => notBeforeMs <= nowMs) ?? own[0];
  if (certificate === undefined) {
    throw unusable(fetched.certificate.what, "it belongs to another key. Give a key and its own certificate");
  }
  about(fetched.certificate, () => checkHolder(certificate, nowMs));
  const authorities = about(fetched.authority, (input) => certificatesIn(input, isCa).filter(isCa));
  if (authorities.length === 0) {
    const why = "it has no certificate with CA:TRUE. Give the one that issued the peer's certificate";
    throw unusable(fetched.authority.what, why);
  }
  const holder = holderOf(certificate);
  const self = { id: NodeId.parse(holder.peer.fingerprint), keyPair, certificate: certificate.der };
  const issuer = orUndefined(() => issuerOf(certificate, [...authorities, ...chain.filter(isCa)], nowMs));
  const endMs = Math.min(certificate.endMs, issuer?.endMs ?? Infinity);
  const spareAtMs = Math.min(...own.slice(0, own.indexOf(certificate)).map(({ notBeforeMs }) => notBeforeMs));
  return { ...holder, self, authorities, issuer, endMs, spareAtMs };
}

/**
 * Refuses credentials that are sound, but would cut this program off (docs/spec/connection.md §7).
 * @param names - The names by which peers may know this program.
 * @throws {ConnectionError} `bad-credentials`.
 */
export function checkRenewal(
  old: Identity,
  next: Identity,
  names: Iterable<string>,
  fetched: Fetched,
  nowMs: number,
): void {
  for (const name of names) {
    if (next.names.includes(name)) continue;
    const why = `it names ${quoted(next.peer.name)}, but this program is ${quoted(name)}`;
    throw unusable(fetched.certificate.what, `${why}. Issue it for that name, or restart the program`);
  }
  const isValid = ({ notBeforeMs, endMs }: Issued): boolean => notBeforeMs <= nowMs && nowMs < endMs;
  const trusted = old.authorities.filter(isValid);
  // Any valid credentials are better than expired ones, so those may always be replaced.
  if (nowMs >= old.endMs || trusted.length === 0) return;
  if (!next.authorities.some((each) => isValid(each) && trusted.some((other) => isSameAuthority(each, other)))) {
    const why = "it has no valid certificate of an authority in use";
    throw unusable(
      fetched.authority.what,
      `${why}. Keep the old one beside the new one at first, or restart the program`,
    );
  }
  if (old.issuer !== undefined && next.issuer === undefined) {
    const known = [...next.authorities, old.issuer];
    about(fetched.certificate, () => issuerOf(next.certificate, known, nowMs));
  }
}

/** A bundle may hold certificates that cannot be read. That matters only if no other one fits. */
function certificatesIn(input: Pem, fits: (certificate: Issued) => boolean): Issued[] {
  const all = readCertificates(input);
  const readable = all.flatMap((der) => orUndefined(() => readIssued(der)) ?? []);
  return readable.some(fits) ? readable : all.map(readIssued);
}

function isFor({ publicKey }: KeyPair, certificate: Issued): boolean {
  const key = orUndefined(() => publicKeyOf(certificate));
  return key !== undefined && equalBytes(key.spki, publicKey.spki);
}

function isCa(certificate: Issued): boolean {
  return certificate.isCa;
}

function about<T>({ what, content }: Part, read: (input: Pem) => T): T {
  try {
    return read(content);
  } catch (error) {
    if (error instanceof CertificateError) throw unusable(what, explain(error.code, error.rule));
    if (!(error instanceof InputError)) throw error;
    const advice = error.code === "encrypted" ? ". Give `passphrase` beside `key`" : "";
    throw unusable(what, error.message.replace("a member signs with", "a connection needs") + advice);
  }
}

function orUndefined<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof CertificateError) return undefined;
    throw error;
  }
}
