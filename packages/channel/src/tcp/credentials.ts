/** Makes credentials for a first try, and reads those that people supply. */
import {
  type Certificate,
  CertificateError,
  createServiceIdentity,
  endorse,
  parseCertificate,
  pemEncode,
  spkiHash,
} from "@sealane/crypto";
import { readInputFile, readPrivateKey, shownPath } from "@sealane/crypto/files";
import { InputError, readCertificates } from "@sealane/crypto/input";
import { nativeSuite as suite } from "@sealane/crypto/native";
import { equalBytes, hex, NodeId } from "@sealane/wire";
import type { ChannelSelf } from "../party.js";
import { ConnectionError } from "./errors.js";
import { explain } from "./peer.js";

const DAY_MS = 86_400_000;
const VALID_DAYS = 365;

/** PEM text, the bytes of a file in PEM or DER, or the path of such a file. */
export type Pem = string | Uint8Array;

export interface CredentialParts {
  /** This program's private key, on P-256 or P-384. */
  readonly key: Pem;
  /** The certificate of that key. Its common name is this program's name. */
  readonly certificate: Pem;
  /** The authorities that this program trusts. One must have issued the peer's certificate. */
  readonly authority: Pem;
  /** Opens an encrypted key. */
  readonly passphrase?: string | undefined;
}

/** The three parts, or one PEM that holds all of them. */
export type Credentials = Pem | CredentialParts;

/** Credentials that were read and checked. */
export interface Identity {
  readonly self: ChannelSelf;
  readonly authorities: readonly Certificate[];
}

/**
 * Makes an authority, and an identity for each name. They are valid for a year. The key of the
 * authority is thrown away, so nobody can add an identity later.
 * @param names - Each has 1 to 64 characters.
 * @returns For each name, PEM text with its key, its certificate and the authority. It is a secret.
 * @example
 * const { server, client } = createCredentials("server", "client");
 */
export function createCredentials<const Name extends string>(...names: readonly Name[]): Record<Name, string> {
  if (names.length === 0 || names.some((name) => typeof name !== "string")) {
    throw new TypeError('Give one name for each program, as in createCredentials("server", "client").');
  }
  // They begin a day early, because the clock of another machine may be late.
  const times = { notBefore: new Date(Date.now() - DAY_MS), notAfter: new Date(Date.now() + VALID_DAYS * DAY_MS) };
  const authority = createServiceIdentity(suite, { name: `Authority ${hex(suite.randomBytes(4))}`, ...times });
  const entries = names.map((name) => {
    const { publicKey, privateKey } = suite.generateKeyPair("P-256");
    const blocks = [
      pemEncode("PRIVATE KEY", suite.exportPrivateKey(privateKey)),
      pemEncode("CERTIFICATE", endorse(suite, authority, { publicKey, name, hosts: [], ...times })),
      pemEncode("CERTIFICATE", authority.certificate),
    ];
    return [name, blocks.join("")];
  });
  suite.wipe(authority.keyPair.privateKey);
  return Object.fromEntries(entries);
}

/** @throws {ConnectionError} `bad-credentials`. */
export async function readCredentials(credentials: Credentials): Promise<Identity> {
  const parts = await partsOf(credentials);
  const keyPair = await readPart("key", parts.key, (input) =>
    suite.importPrivateKey(readPrivateKey(input, "signing", parts.passphrase)),
  );
  const own = await readPart("certificate", parts.certificate, (input) =>
    certificatesIn(input).find(({ publicKey }) => equalBytes(publicKey.spki, keyPair.publicKey.spki)),
  );
  if (own === undefined) throw unusable("certificate", "it belongs to another key. Give a key and its own certificate");
  if (own.isCa) throw unusable("certificate", explain("not-end-entity"));
  const authorities = await readPart("authority", parts.authority, (input) =>
    certificatesIn(input).filter(({ isCa }) => isCa),
  );
  if (authorities.length === 0) {
    throw unusable("authority", "it has no certificate with CA:TRUE. Give the one that issued the peer's certificate");
  }
  if (Date.now() < own.notBefore.getTime()) throw unusable("certificate", explain("not-yet-valid"));
  if (Date.now() > own.notAfter.getTime()) throw unusable("certificate", explain("expired"));
  const id = NodeId.parse(spkiHash(suite, keyPair.publicKey.spki));
  return { self: { id, keyPair, certificate: own.der }, authorities };
}

async function partsOf(credentials: Credentials): Promise<CredentialParts> {
  if (!isPem(credentials)) return { ...credentials };
  // The file is read once, because it may be a pipe.
  const all = await readPart("credentials", credentials, (input) => input);
  return { key: all, certificate: all, authority: all };
}

async function readPart<T>(part: string, pem: Pem, read: (input: Pem) => T): Promise<T> {
  if (!isPem(pem)) throw unusable(part, "it is missing. Give PEM text or the path of a file in `credentials`");
  const isPath = typeof pem === "string" && !pem.includes("-----BEGIN");
  const what = isPath ? `${part} ${shownPath(pem)}` : part;
  try {
    return read(isPath ? await readInputFile(pem) : pem);
  } catch (error) {
    if (error instanceof CertificateError) throw unusable(what, explain(error.code));
    if (!(error instanceof InputError)) throw error;
    const advice = error.code === "encrypted" ? ". Give `passphrase` beside `key`" : "";
    throw unusable(what, error.message.replace("a member signs with", "a connection needs") + advice);
  }
}

function certificatesIn(input: Pem): Certificate[] {
  return readCertificates(input).map((der) => parseCertificate(suite, der));
}

function isPem(value: unknown): value is Pem {
  return typeof value === "string" || value instanceof Uint8Array;
}

function unusable(what: string, why: string): ConnectionError {
  return new ConnectionError("bad-credentials", `Cannot use the ${what}: ${why}.`);
}
