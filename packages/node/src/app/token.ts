/** Takes a JSON Web Token (RFC 7519) apart. Nothing in it is proven yet. */
import { fromBase64, fromUtf8, utf8 } from "@sealane/wire";
import { parseJson } from "@sealane/wire/api";
import { z } from "zod";

const Head = z.object({ alg: z.string(), kid: z.string().optional(), crit: z.never().optional() });
const Claims = z.looseObject({
  iss: z.string(),
  /** It goes into the ledger, which holds only whole characters. */
  sub: z
    .string()
    .max(255)
    .regex(/^[^\p{Cc}\p{Cs}]+$/u),
  aud: z.union([z.string(), z.array(z.string())]).optional(),
  /** In seconds since 1970, as all times in a token. */
  exp: z.number(),
  nbf: z.number().optional(),
});
export type Claims = z.infer<typeof Claims>;

export interface Token {
  readonly head: z.infer<typeof Head>;
  readonly claims: Claims;
  /** The bytes that the signature covers. */
  readonly signed: Uint8Array;
  readonly signature: Uint8Array;
}

/** RFC 7516 §7.1: an encrypted token has five parts. */
const ENCRYPTED_PARTS = 5;

/**
 * Reads the header `authorization`.
 * @returns undefined if it has no bearer token, and a sentence if the token is invalid.
 */
export function tokenIn(authorization = ""): Token | string | undefined {
  const parts = /^Bearer +([^ ]+)$/i.exec(authorization)?.[1]?.split(".");
  if (parts === undefined) return undefined;
  if (parts.length === ENCRYPTED_PARTS) {
    return "This token is encrypted, so only its issuer can read it. Ask the issuer for a token with the audience of this service.";
  }
  const [headText = "", claimsText = "", signatureText = ""] = parts;
  try {
    if (parts.length !== 3) throw new TypeError("a signed token has three parts");
    const head = Head.parse(parseJson(fromUtf8(fromBase64Url(headText))));
    const { data: claims, error } = Claims.safeParse(parseJson(fromUtf8(fromBase64Url(claimsText))));
    if (claims !== undefined) {
      return { head, claims, signed: utf8(`${headText}.${claimsText}`), signature: fromBase64Url(signatureText) };
    }
    const name = String(error.issues[0]?.path[0] ?? "iss");
    return `This token has no valid claim "${name}". Set the issuer to put it into its tokens.`;
  } catch {
    return "This is not a complete token. Send a whole JSON Web Token, or log in again.";
  }
}

function fromBase64Url(text: string): Uint8Array {
  const standard = text.replaceAll("-", "+").replaceAll("_", "/");
  return fromBase64(standard.padEnd(Math.ceil(text.length / 4) * 4, "="));
}
