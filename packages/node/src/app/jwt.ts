/**
 * Recognizes callers by a JSON Web Token (RFC 7519) from an identity provider, such as an access
 * token of OpenID Connect.
 *
 * The ledger holds the issuer's public keys. So every node accepts the same tokens, and a node that
 * cannot reach the issuer accepts them too.
 */

import { json, map, type Reader, utf8Text } from "@sealane/kv";
import { fieldsOf } from "@sealane/wire";
import { type IssuerKeys, parseIssuerKeys } from "@sealane/wire/api";
import { ANY, checkOptions } from "@sealane/wire/internal";
import { RequestError } from "../base/errors.js";
import { type AuthenticationContext, type Authenticator, NotMine } from "./callers.js";
import { type Claims, type Token, tokenIn } from "./token.js";
import { userWith } from "./users.js";

/** The clocks of an issuer and of the primary may differ by this many seconds. */
const CLOCK_SKEW_S = 60;
/** RFC 7518 §3.1 and RFC 8037 §3.1, without those that need a shared secret. */
const ALGORITHM = /^([RPE]S(256|384|512)|EdDSA|Ed25519)$/;
/**
 * The claims that name the program which has asked for a token: in OpenID Connect, in RFC 9068, in
 * version 1 of Entra ID's tokens, and at Okta.
 */
const CLIENT_CLAIMS = ["azp", "client_id", "appid", "cid"];
/** A message quotes this many characters of a text from a token. */
const QUOTED_CHARS_MAX = 200;

export const keysOfIssuers = map("public:sealane.gov.issuers", { key: utf8Text, value: json(parseIssuerKeys) });

export interface JwtOptions {
  /**
   * The `iss` of the tokens, which is the URL of the issuer. Its configuration must be at
   * `/.well-known/openid-configuration` below that URL. The primary fetches the issuer's keys
   * from there every 5 minutes, and when a token names a key that it does not know.
   */
  readonly issuer: string;
  /** The `aud` of the tokens. Tokens for other services are refused. */
  readonly audience: string;
  /** Returns the caller's roles. Default: the texts in the claim that `rolesClaim` names. */
  readonly roles?: (claims: Readonly<Record<string, unknown>>) => readonly string[];
  /**
   * The claim with the caller's roles, such as `cognito:groups`. Dots lead into objects, as in
   * `realm_access.roles`. Default: `roles`.
   */
  readonly rolesClaim?: string;
}

/** Like `JwtOptions`, for several audiences, or for an issuer whose tokens name none. */
export interface JwtChoices extends Omit<JwtOptions, "audience"> {
  /** A token must be for one of these. */
  readonly audience?: string | readonly string[];
  /** The issuer must have made the token for one of these programs (`azp` or `client_id`). */
  readonly client?: string | readonly string[];
}

/**
 * Recognizes callers by the header `authorization: Bearer …`. The id of a caller is
 * `<subject>@<issuer>` without `https://`, so two issuers never name the same caller.
 *
 * Tokens need a signature with RSA, ECDSA or Ed25519. The primary follows `HTTPS_PROXY` and
 * `NODE_EXTRA_CA_CERTS` when it fetches the keys. If a fetch fails, the known keys stay valid. The
 * log and the metrics report the failure, and so does the answer to a token with an unknown key.
 * @throws {TypeError} without `audience` and `client`. Every token of the issuer would count then,
 * also those for other services.
 */
export function jwt(options: JwtOptions | JwtChoices): Authenticator {
  checkOptions("jwt", options, { issuer: ANY, audience: ANY, client: ANY, roles: ANY, rolesClaim: ANY });
  if (options.roles !== undefined && options.rolesClaim !== undefined)
    throw new TypeError('jwt takes "roles" or "rolesClaim", and not both');
  const { issuer, audience, client, rolesClaim = "roles", roles }: JwtChoices = options;
  if (audience === undefined && client === undefined) {
    throw new TypeError(`jwt for ${issuer}: say with "audience" or "client" which tokens are for this service`);
  }
  const host = issuer.replace(/^https?:\/\//, "");
  return {
    headers: ["authorization"],
    issuer,
    identify({ headers }, context) {
      const token = tokenIn(headers.authorization);
      if (token === undefined) return undefined;
      if (typeof token === "string") throw new NotMine(token);
      const { claims } = token;
      if (withoutSlash(claims.iss) !== withoutSlash(issuer)) return undefined;
      if (audience !== undefined) requireAudience(claims, [audience].flat());
      if (client !== undefined) requireClient(claims, [client].flat());
      const { exp, nbf = 0, sub } = claims;
      if (context.now / 1_000 >= exp + CLOCK_SKEW_S) throw refused("This token has expired");
      if (context.now / 1_000 < nbf - CLOCK_SKEW_S) throw refused("This token is not valid yet");
      requireSignature(token, issuer, context);
      const id = `${sub}@${host}`;
      // The user is older than this issuer. A proof would show that user's roles for this caller.
      if (userWith(context.state, id) !== undefined)
        throw new RequestError(
          "unauthenticated",
          "A user of the service has the id that this token names. Ask the operators to remove that user.",
        );
      return { id, roles: roles?.(claims) ?? textsIn(claims, rolesClaim) };
    },
  };
}

/** Says why a token has proven nothing, if no authenticator is for its issuer. */
export function unknownIssuer(authorization: string | undefined, issuers: readonly string[]): RequestError | undefined {
  const token = tokenIn(authorization);
  if (token === undefined) return undefined;
  const why =
    issuers.length === 0 || typeof token === "string"
      ? "This service takes no tokens. Send the credentials of one of its users."
      : `This token is from ${quoted(token.claims.iss)}, which this service does not know. Log in at ${issuers.slice(0, 3).join(" or ")}.`;
  return new RequestError("unauthenticated", why);
}

/** The keys on record that may have signed a token with this `kid`. */
export function keysNamed(state: Reader, issuer: string, kid: string | undefined): IssuerKeys["keys"] {
  const keys = state.map(keysOfIssuers).get(issuer)?.keys ?? [];
  return kid === undefined ? keys : keys.filter((key) => key.kid === kid);
}

function requireAudience({ aud }: Claims, audiences: readonly string[]): void {
  if (aud === undefined) {
    throw new NotMine(
      'This token names no audience. For such tokens, the application must set "client" in place of "audience".',
    );
  }
  if ([aud].flat().some((each) => audiences.includes(each))) return;
  throw new NotMine(
    `This token is for another service, ${quoted([aud].join())}. Ask the issuer for one for this service.`,
  );
}

function requireClient(claims: Claims, clients: readonly string[]): void {
  const name = CLIENT_CLAIMS.map((claim) => claims[claim]).find((value) => typeof value === "string");
  if (name !== undefined && clients.includes(name)) return;
  const whose = name === undefined ? "names no client" : `was made for another client, ${quoted(name)}`;
  throw new NotMine(`This token ${whose}. Log in through a client that this service knows.`);
}

function requireSignature(
  { head: { alg, kid }, signed, signature }: Token,
  issuer: string,
  { state, tokens, unknownKey }: AuthenticationContext,
): void {
  if (!ALGORITHM.test(alg)) {
    const message = `This token has the algorithm ${quoted(alg)}. Set the issuer to sign with a key pair, as with RS256 or ES256.`;
    throw new RequestError("unauthenticated", message);
  }
  const keys = keysNamed(state, issuer, kid);
  // OpenID Connect Core 1.0, section 10.1, demands a name then. Without this rule, a stranger's
  // token would cost a check with each key.
  if (kid === undefined && keys.length > 1) {
    throw refused(`${issuer} has several keys, and this token does not name one of them`);
  }
  if (keys.some((key) => tokens?.verify(alg, key, signed, signature))) return;
  const tooEarly = keys.length === 0 ? unknownKey?.(issuer, kid) : undefined;
  throw tooEarly ?? refused(`${issuer} has not signed this token with a key that it uses now`);
}

/** A name with dots may be one claim, as `https://example.com/roles` is. That comes first. */
function textsIn(claims: Claims, name: string): readonly string[] {
  let value: unknown = claims;
  for (const part of Object.hasOwn(claims, name) ? [name] : name.split(".")) value = fieldsOf(value)[part];
  return [value].flat().filter((text) => typeof text === "string");
}

/** Both spellings lead to the same configuration, and so to the same keys. */
function withoutSlash(url: string): string {
  return url.endsWith("/") ? url.slice(0, -1) : url;
}

function quoted(text: string): string {
  return `"${text.slice(0, QUOTED_CHARS_MAX)}"`;
}

function refused(why: string): RequestError {
  return new RequestError("unauthenticated", `${why}. Log in again.`);
}
