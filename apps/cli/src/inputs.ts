/**
 * Reads the files that users name: certificates, keys, ledger secrets. docs/reference/files.md
 * lists their forms. Errors name the file, and never quote it.
 */
import { statSync } from "node:fs";
import { createSecureContext } from "node:tls";
import {
  type Certificate,
  CertificateError,
  CryptoError,
  type CryptoSuite,
  type KeyPair,
  type PublicKey,
  parseCertificate,
  pemDecode,
  spkiHash,
} from "@sealane/crypto";
import {
  readPrivateKey as decodePrivateKey,
  readEncryptionKey,
  readInputFile,
  readMemberKey,
  readServiceCertificate,
  readTlsIdentity,
  shownPath,
} from "@sealane/crypto/files";
import { decodeText, InputError, readCertificates } from "@sealane/crypto/input";
import { nativeSuite } from "@sealane/crypto/native";
import { errorMessage } from "@sealane/wire";
import { CliError } from "./cli-error.js";
import { withPassphrase } from "./passphrase.js";

export { nativeSuite };

/** These files are much smaller. The limit matters when a wrong path leads to a huge file. */
const TEXT_BYTES_MAX = 4 * 1024 * 1024;
const CLAIMS_BYTES_MAX = 64 * 1024 * 1024;

const pipedKeys = new Map<string, Input>();

/** The path of a file, or something that stands for a file and limits its own size. */
export type Input = string | { readonly name: string; read(): Promise<Uint8Array> };

export function nameOf(input: Input): string {
  return typeof input === "string" ? input : input.name;
}

/** For a file that may be a pipe, and that a command needs twice. */
export function readOnce(input: Input): Input {
  let bytes: Promise<Uint8Array> | undefined;
  return typeof input === "string" ? { name: input, read: () => (bytes ??= readInputFile(input)) } : input;
}

/** A command may sign a pass and then a ballot, with a key that a password manager pipes in. */
function keyInput(path: string): Input {
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== false) return path;
  const input = pipedKeys.get(path) ?? readOnce(path);
  pipedKeys.set(path, input);
  return input;
}

/**
 * Reads a file and makes something of it.
 * @param what - Such as "the service certificate".
 * @param bytesMax - Default 1 MiB.
 * @throws {CliError} when the file cannot be read, is too large, or `parse` refuses it.
 */
export async function readInput<T>(
  input: Input,
  what: string,
  parse: (bytes: Uint8Array) => T | Promise<T>,
  bytesMax?: number,
): Promise<T> {
  const path = nameOf(input);
  try {
    return await parse(await (typeof input === "string" ? readInputFile(path, bytesMax) : input.read()));
  } catch (cause) {
    if (!(cause instanceof InputError || cause instanceof CryptoError || cause instanceof CertificateError))
      throw cause;
    const isUnread = ["unreadable", "encrypted", "wrong-passphrase"].includes(cause.code);
    const which = isUnread ? `${what} ${shownPath(path)} cannot be read` : `${shownPath(path)} is not ${what}`;
    throw new CliError(`${which}: ${cause.message}`, { cause });
  }
}

/** @throws {CliError} when the file cannot be read, is too large or is not text. */
export function readText(path: Input, what: string): Promise<string> {
  return readInput(path, what, decodeText, TEXT_BYTES_MAX);
}

/** Claims are exact bytes, so nothing is decoded. */
export async function readClaims(path: string | undefined): Promise<Uint8Array | undefined> {
  return path === undefined ? undefined : readInput(path, "the claims", (bytes) => bytes, CLAIMS_BYTES_MAX);
}

export interface CertificateFile {
  /** In the strict form, whatever the file has. */
  readonly pem: string;
  readonly certificate: Certificate;
}

/** Reads the certificate of a service or a node. */
export function readCertificate(suite: CryptoSuite, path: Input, what: string): Promise<CertificateFile> {
  return readInput(path, what, (bytes) => {
    const pem = readServiceCertificate(bytes);
    return { pem, certificate: parseCertificate(suite, pemDecode("CERTIFICATE", pem)) };
  });
}

/** @returns the service certificate in strict PEM. */
export async function readServicePem(path: Input): Promise<string> {
  return (await readCertificate(nativeSuite, path, "the service certificate")).pem;
}

/** Reads all certificates of services in a file, such as those from before and after a restore. */
export function readServicePems(path: Input): Promise<string[]> {
  return readInput(path, "the service certificate", (bytes) => {
    const each = readCertificates(bytes).filter((der) => isAuthority(der));
    return each.length > 1 ? each.map(readServiceCertificate) : [readServiceCertificate(bytes)];
  });
}

function isAuthority(der: Uint8Array): boolean {
  try {
    return parseCertificate(nativeSuite, der).isCa;
  } catch {
    return false; // It is not from a service.
  }
}

/** The fingerprint of a service: the SHA-256 of the key in its certificate (PEM), in hex. */
export function idOf(certificate: string): string {
  return spkiHash(nativeSuite, parseCertificate(nativeSuite, pemDecode("CERTIFICATE", certificate)).publicKey.spki);
}

/** Reads a member's certificate or public key. Returns it in strict PEM, and the key in it. */
export function readMember(path: Input): Promise<{ readonly pem: string; readonly publicKey: PublicKey }> {
  return readInput(path, "a member's certificate or public key", (bytes) => {
    const pem = readMemberKey(bytes);
    const publicKey = pem.includes("BEGIN PUBLIC KEY")
      ? nativeSuite.importPublicKey(pemDecode("PUBLIC KEY", pem))
      : parseCertificate(nativeSuite, pemDecode("CERTIFICATE", pem)).publicKey;
    return { pem, publicKey };
  });
}

/** Reads a key on P-384 or P-256, and asks for its passphrase if it has one. */
export function readPrivateKey(path: string, what = "a member's private key"): Promise<KeyPair> {
  return readInput(keyInput(path), what, async (bytes) => {
    const der = await withPassphrase(path, (passphrase) => decodePrivateKey(bytes, "signing", passphrase));
    try {
      return nativeSuite.importPrivateKey(der);
    } finally {
      nativeSuite.wipe(der);
    }
  });
}

/** @returns PEM. */
export function readPublicEncryptionKey(path: Input): Promise<string> {
  return readInput(path, "a member's public encryption key", readEncryptionKey);
}

/** @returns PKCS#8 in DER. */
export function readPrivateEncryptionKey(path: string): Promise<Uint8Array> {
  return readInput(path, "a private encryption key", (bytes) =>
    withPassphrase(path, (passphrase) => decodePrivateKey(bytes, "encryption", passphrase)),
  );
}

/** Reads the two files for an option `clientCertificate`. */
export async function readClientCertificate(
  certificatePath: string,
  keyPath: string,
  flags = "--client-cert and --client-key",
): Promise<{ readonly certificate: string; readonly privateKey: string }> {
  const certificate = await readInput(certificatePath, "your certificate", (bytes) => bytes);
  const privateKey = await readInput(keyPath, "your private key", (bytes) => bytes);
  try {
    return await withPassphrase(keyPath, (passphrase) => readTlsIdentity({ certificate, privateKey, passphrase }));
  } catch (cause) {
    if (!(cause instanceof InputError)) throw cause;
    throw new CliError(`${flags} cannot be used: ${cause.message}`, { cause });
  }
}

/** A node reads these files again while it runs, so it asks for no passphrase. */
export async function checkWebFiles(certificatePath: Input, keyPath: Input): Promise<void> {
  const certificate = await readInput(certificatePath, "the certificate of --web-cert", (bytes) => bytes);
  const privateKey = await readInput(keyPath, "the key of --web-key", (bytes) => bytes);
  try {
    const identity = readTlsIdentity({ certificate, privateKey });
    createSecureContext({ cert: identity.certificate, key: identity.privateKey }); // Throws for a weak key.
  } catch (cause) {
    const advice = cause instanceof InputError && cause.code === "encrypted" ? '. Decrypt it with "openssl pkey"' : "";
    throw new CliError(`--web-cert and --web-key cannot be used: ${errorMessage(cause)}${advice}`, { cause });
  }
}
