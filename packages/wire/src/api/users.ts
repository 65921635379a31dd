/**
 * The users of a service, as the ledger and ballots describe them, and the keys of issuers of
 * tokens.
 */
import { fieldsOf } from "../base/unknown.js";
import { documentParser, type Parser, Sha256Text } from "./document.js";
import { isName, nameRule, ROLE_CHARS_MAX, USER_ID_CHARS_MAX } from "./names.js";
import {
  integer,
  json,
  list,
  Misfit,
  nullable,
  object,
  oneOf,
  openObject,
  optional,
  type Shape,
  type TypeOf,
  text,
} from "./shape.js";

/** The last moment that a `Date` can hold, in ms since 1970. */
const TIME_MS_MAX = 8_640_000_000_000_000;
const ROLES_MAX = 16;
const CREDENTIALS_MAX = 8;
/** Issuers change a key every few weeks, and publish the next one in advance. */
const ISSUER_KEYS_MAX = 32;

/** The largest RSA key has 4,096 bits. */
const BASE64_URL = /^[A-Za-z0-9_-]{1,700}$/;

export const UserId = name(USER_ID_CHARS_MAX);
const RoleName = name(ROLE_CHARS_MAX);

function name(charsMax: number): Shape<string> {
  return text(2 * charsMax, (value) => isName(value, charsMax), `expected ${nameRule(charsMax)}`);
}

const Credential = object({
  type: oneOf("certificate", "api-key"),
  /** SHA-256 of the certificate in DER, or of the text of the API key. */
  digest: Sha256Text,
  /** It proves nothing after this time, in ms since 1970. */
  until: optional(integer(0, TIME_MS_MAX)),
});
/** Something that proves who a user is. */
export type Credential = TypeOf<typeof Credential>;

export const User = object({
  roles: list(RoleName, ROLES_MAX),
  credentials: list(Credential, CREDENTIALS_MAX),
});
export type User = TypeOf<typeof User>;

/** The most users in one answer. */
export const USERS_PAGE_MAX = 1_000;
const UsersPage = object({
  /** In the order of their ids. */
  users: list(object({ id: UserId, user: User }), USERS_PAGE_MAX),
  /** The `after` of the next page. Null after the last one. */
  next: nullable(UserId),
});
/** `GET /governance/users`. */
export type UsersPage = TypeOf<typeof UsersPage>;

const Base64Url = optional(text(700, (value) => BASE64_URL.test(value)));
const Name = optional(text(256));
const keyFields = {
  kty: oneOf("RSA", "EC", "OKP"),
  kid: Name,
  alg: Name,
  n: Base64Url,
  e: Base64Url,
  crv: Name,
  x: Base64Url,
  y: Base64Url,
};
const IssuerKey = object(keyFields);
/** A public key in the form of RFC 7517. */
export type IssuerKey = TypeOf<typeof IssuerKey>;

const KeySet = openObject({ keys: list(json, ISSUER_KEYS_MAX) });
export interface IssuerKeys {
  readonly keys: readonly IssuerKey[];
}

/** Issuers may list keys for other purposes, or of kinds that are not supported. */
const UsableKeys: Shape<IssuerKeys> = (value) => ({ keys: KeySet(value).keys.flatMap((key) => usableKey(key) ?? []) });

function usableKey(value: unknown): IssuerKey | undefined {
  if (isForEncryption(value)) return undefined;
  try {
    // Fields that do not matter here, such as certificates, are left out.
    const known = Object.entries(fieldsOf(value)).filter(([name]) => Object.hasOwn(keyFields, name));
    return IssuerKey(Object.fromEntries(known));
  } catch (error) {
    if (error instanceof Misfit) return undefined;
    throw error;
  }
}

function isForEncryption(key: unknown): boolean {
  return typeof key === "object" && key !== null && "use" in key && key.use !== "sig";
}

export const parseUser: Parser<User> = documentParser("user", User);
export const parseUsersPage: Parser<UsersPage> = documentParser("list of users", UsersPage);
/** Reads the key set of an issuer (RFC 7517 §5). */
export const parseIssuerKeys: Parser<IssuerKeys> = documentParser("key set of an issuer", UsableKeys);
