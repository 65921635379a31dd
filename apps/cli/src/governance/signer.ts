/**
 * Signs ballots with a member's key. The key is in a file, or somewhere else: then an external
 * command signs, or a person does, and hands in the signature.
 */
import { type Certificate, type PublicKey, signatureFromDer, spkiHash } from "@sealane/crypto";
import { shownPath } from "@sealane/crypto/files";
import { decodeText, readBase64 } from "@sealane/crypto/input";
import { base64, fromHex } from "@sealane/wire";
import { type Ballot, ballotBytes, type GovernanceAction } from "@sealane/wire/api";
import { CliError, usageError } from "../cli-error.js";
import { readInput, readMember, readPrivateKey, nativeSuite as suite } from "../inputs.js";
import { answerOf, SIGNATURE_BYTES_MAX } from "./signing-command.js";

export interface SignerOptions {
  /** The path of the member's private key. */
  readonly memberKey?: string;
  /** The path of the member's certificate or public key, if the private key is elsewhere. */
  readonly member?: string;
  /** A shell command that signs. */
  readonly signWith?: string;
  /** The path of a signature that was made elsewhere, for a ballot of the time `signedAt`. */
  readonly signature?: string;
  readonly signedAt?: number;
}

/** What a member signs. */
export type Vote = Pick<Ballot, "action" | "signedAtMs" | "withdrawn">;

/** @param withdraw - Takes back the member's earlier ballot for the same action. */
export type Signer = (action: GovernanceAction, withdraw?: boolean) => Promise<Ballot>;

/** A member's key, wherever it is. */
export interface MemberKey {
  readonly publicKey: PublicKey;
  /** @returns r ‖ s. */
  sign(bytes: Uint8Array): Promise<Uint8Array>;
}

/**
 * Lets `work` sign ballots as the options say.
 * @param service - The ballots are valid only in the service with this certificate.
 * @throws {CliError} when an option is missing, or a file cannot be read.
 */
export function withSigner<T>(
  options: SignerOptions,
  service: Certificate,
  work: (sign: Signer) => Promise<T>,
): Promise<T> {
  const isHandedIn = options.memberKey === undefined && options.signWith === undefined;
  const serviceId = spkiHash(suite, service.publicKey.spki);
  return withKey(options, ({ publicKey, sign }) =>
    work(async (action, withdraw = false) => {
      const signedAtMs = (isHandedIn ? options.signedAt : undefined) ?? Date.now();
      const vote = { action, signedAtMs, ...(withdraw && { withdrawn: true as const }) };
      const signature = base64(await sign(ballotBytes(serviceId, vote)));
      return { ...vote, memberId: spkiHash(suite, publicKey.spki), signature };
    }),
  );
}

/**
 * Lets `work` sign any bytes as the options say.
 * @throws {CliError} when an option is missing, or a file cannot be read.
 */
export async function withKey<T>(options: SignerOptions, work: (key: MemberKey) => Promise<T>): Promise<T> {
  const { memberKey, signWith, signature: path = "" } = options;
  if (memberKey !== undefined) {
    const { privateKey, publicKey } = await readPrivateKey(memberKey);
    try {
      return await work({ publicKey, sign: async (bytes) => suite.sign(privateKey, bytes) });
    } finally {
      suite.wipe(privateKey);
    }
  }
  const publicKey = await memberIn(options);
  if (signWith !== undefined) {
    const sign = async (bytes: Uint8Array): Promise<Uint8Array> =>
      checked(publicKey, bytes, await answerOf(signWith, digestFor(publicKey, bytes)), "the command of --sign-with");
    return work({ publicKey, sign });
  }
  if (options.signedAt === undefined) {
    throw usageError("--signed-at is missing. Give the time that was printed with the digest");
  }
  const given = await readInput(path, "a signature", (bytes) => bytes, SIGNATURE_BYTES_MAX);
  return work({ publicKey, sign: async (bytes) => checked(publicKey, bytes, given, shownPath(path)) });
}

/** The digest of a vote that a member signs elsewhere, and the hash that makes it. */
export function digestOf(options: SignerOptions, service: Certificate, vote: Vote): ReturnType<typeof digestOfBytes> {
  return digestOfBytes(options, ballotBytes(spkiHash(suite, service.publicKey.spki), vote));
}

export async function digestOfBytes(
  options: SignerOptions,
  bytes: Uint8Array,
): Promise<{ readonly digest: Uint8Array; readonly hash: string }> {
  const publicKey = await memberIn(options);
  return { digest: digestFor(publicKey, bytes), hash: publicKey.curve === "P-384" ? "SHA-384" : "SHA-256" };
}

async function memberIn({ member }: SignerOptions): Promise<PublicKey> {
  if (member !== undefined) return (await readMember(member)).publicKey;
  throw usageError("--member is missing. Give the certificate or public key of the member who signs");
}

/** ECDSA signs a digest of the length of its curve (FIPS 186-5 §6.4). */
function digestFor({ curve }: PublicKey, bytes: Uint8Array): Uint8Array {
  return curve === "P-384" ? suite.sha384(bytes) : suite.sha256(bytes);
}

/** @throws {CliError} unless this is a signature of `bytes` with the member's key. */
function checked(key: PublicKey, bytes: Uint8Array, given: Uint8Array, from: string): Uint8Array {
  const signatures = readSignatures(given, key);
  const signature = signatures.find((each) => suite.verify(key, bytes, each));
  if (signature !== undefined) return signature;
  const what = signatures.length === 0 ? "is not an ECDSA signature" : "does not fit this ballot and --member";
  throw new CliError(`the signature from ${from} ${what}. Sign the digest itself, without hashing it again`);
}

/**
 * Reads r ‖ s, as tokens write it, or DER, as OpenSSL does. Either may be in base64, base64url or
 * hex. Some bytes can be read in two ways, and only the key tells which one is right.
 */
function readSignatures(given: Uint8Array, { curve }: PublicKey): Uint8Array[] {
  // `az` and `aws` print JSON, which puts quotes around a text.
  const text = orNone(() => decodeText(given))
    .join("")
    .replace(/[\s"]/g, "");
  const forms = [given, readBase64(text) ?? given, ...orNone(() => fromHex(text.toLowerCase()))];
  return forms.flatMap((bytes) => [
    ...(bytes.length === (curve === "P-384" ? 96 : 64) ? [bytes] : []),
    ...orNone(() => signatureFromDer(bytes, curve)),
  ]);
}

function orNone<T>(read: () => T): T[] {
  try {
    return [read()];
  } catch {
    return [];
  }
}
