/** Makes the pass with which a member looks into a service that has users. */
import { type Certificate, spkiHash } from "@sealane/crypto";
import { memberPass, memberPassBytes } from "@sealane/wire/api";
import { nativeSuite as suite } from "../inputs.js";
import type { Io } from "../io.js";
import { printDigest } from "./print-digest.js";
import { digestOfBytes, type SignerOptions, withKey } from "./signer.js";

/** @param endMs - The pass ends at this time, in ms since 1970. */
export function signedPass(options: SignerOptions, service: Certificate, endMs: number): Promise<string> {
  return withKey(options, async ({ publicKey, sign }) =>
    memberPass(spkiHash(suite, publicKey.spki), endMs, await sign(bytesOf(service, endMs))),
  );
}

/** Prints a pass, or with `digest` what a member signs for it elsewhere. */
export async function printPass(
  io: Io,
  options: SignerOptions & { readonly digest?: boolean; readonly for: number },
  service: Certificate,
): Promise<void> {
  const signedAtMs = options.signedAt ?? Date.now();
  const endMs = signedAtMs + options.for;
  if (options.digest !== true) await io.printLine(await signedPass(options, service, endMs));
  else await printDigest(io, await digestOfBytes(options, bytesOf(service, endMs)), options.member, signedAtMs);
}

function bytesOf({ publicKey }: Certificate, endMs: number): Uint8Array {
  return memberPassBytes(spkiHash(suite, publicKey.spki), endMs);
}
