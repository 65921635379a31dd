/** Takes a JSON Web Token (RFC 7519) apart. Nothing in it is proven yet. */
import { fromBase64, fromUtf8, utf8 } from "@sealane/wire";
import { parseJson } from "@sealane/wire/api";
import { shape } from "@sealane/wire/internal";

const Head = shape.knownFields({
  alg: shape.anyText,
  kid: shape.optional(shape.anyText),
  crit: shape.optional(shape.oneOf()),
});
const Claims = shape.openObject({
  iss: shape.anyText,
  /** It goes into the ledger, which holds only whole characters. */
  sub: shape.text(255, (text) => /^[^\p{Cc}\p{Cs}]+$/u.test(text)),
  aud: shape.optional(shape.either(shape.anyText, shape.anyList(shape.anyText))),
  /** In seconds since 1970, as all times in a token. */
  exp: shape.number,
  nbf: shape.optional(shape.number),
});
export type Claims = shape.TypeOf<typeof Claims>;

export interface Token {
  readonly head: shape.TypeOf<typeof Head>;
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
    const head = Head(parseJson(fromUtf8(fromBase64Url(headText))));
    const claims = claimsIn(parseJson(fromUtf8(fromBase64Url(claimsText))));
    if (typeof claims === "string") return claims;
    return { head, claims, signed: utf8(`${headText}.${claimsText}`), signature: fromBase64Url(signatureText) };
  } catch {
    return "This is not a complete token. Send a whole JSON Web Token, or log in again.";
  }
}

function claimsIn(json: unknown): Claims | string {
  try {
    return Claims(json);
  } catch (error) {
    const name = (error instanceof shape.Misfit && error.path[0]) || "iss";
    return `This token has no valid claim "${name}". Set the issuer to put it into its tokens.`;
  }
}

function fromBase64Url(text: string): Uint8Array {
  const standard = text.replaceAll("-", "+").replaceAll("_", "/");
  return fromBase64(standard.padEnd(Math.ceil(text.length / 4) * 4, "="));
}
