/**
 * The users of a service: what proves who they are, and their roles. Members decide about users
 * with ballots. An application can do so too, in its own endpoints.
 *
 * Both maps are public, so that anybody can check who had which rights at any time. They hold
 * hashes of certificates and of API keys. Nobody can find a random API key by its hash.
 */
import type { CryptoSuite } from "@sealane/crypto";
import { json, map, type Reader, rawBytes, type Transaction, utf8Text } from "@sealane/kv";
import { hex, utf8 } from "@sealane/wire";
import {
  type Credential,
  isName,
  nameRule,
  parseUser,
  USER_ID_CHARS_MAX,
  USERS_PAGE_MAX,
  type User,
  type UsersPage,
} from "@sealane/wire/api";
import { ANY, checkOptions, reservedFor } from "@sealane/wire/internal";
import { conflict, malformed, RequestError } from "../base/errors.js";
import { assertTakesAnyData } from "../base/tables.js";
import type { AuthenticationContext, Authenticator, Caller } from "./callers.js";

/** The ids and roles that nodes of 0.2.0 can read. */
const ASCII_ID = /^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$/;
const ASCII_ROLE = /^[A-Za-z0-9][A-Za-z0-9._-]{0,31}$/;
/**
 * Characters that show nothing. Some scripts and emoji need joiners and variation selectors, but
 * never after a character in ASCII or at the start.
 */
const INVISIBLE = /(?![\u200c\u200d]|\p{VS})\p{DI}|(?:^|[ -~])\p{DI}/u;

const users = map("public:sealane.gov.users", { key: utf8Text, value: json(parseUser) });
/** Maps a credential to the id of its user. */
const owners = map("public:sealane.gov.users.credentials", { key: utf8Text, value: utf8Text });
/** The map in which `jwt.ts` keeps the keys of each issuer. Only its keys matter here. */
const issuers = map("public:sealane.gov.issuers", { key: utf8Text, value: rawBytes });

export function userWith(state: Reader, id: string): User | undefined {
  return state.map(users).get(id);
}

/** @param after - Continues a list after this id. */
export function listUsers(state: Reader, after = ""): UsersPage {
  const found = [...state.map(users).entries({ gt: after, limit: USERS_PAGE_MAX + 1 })];
  const page = found.slice(0, USERS_PAGE_MAX).map(([id, user]) => ({ id, user }));
  return { users: page, next: found.length > page.length ? (page.at(-1)?.id ?? null) : null };
}

/**
 * Adds a user, or replaces everything that is known of one.
 * @param id - 1 to 256 characters, such as `ada@example.org`.
 * @throws RequestError `conflict` when another user has one of the credentials, or when a token
 * could name a caller with this id; `malformed` for an invalid id or role.
 * @throws {WireError} `malformed`.
 * @example
 * "PUT /users/:id": write({
 *   allow: role("admin"),
 *   body: z.strictObject({ roles: z.array(z.string()), keyDigest: z.string() }),
 *   handler(tx, { params, body: { roles, keyDigest } }) {
 *     putUser(tx, params.id, { roles, credentials: [{ type: "api-key", digest: keyDigest }] });
 *   },
 * }),
 */
export function putUser(tx: Transaction, id: string, given: User): void {
  const user = parseUser(given);
  assertMayPut(tx, id, user);
  removeUser(tx, id);
  tx.map(users).put(id, user);
  for (const credential of user.credentials) tx.map(owners).put(nameOf(credential), id);
}

/** @throws RequestError `malformed` while a node of 0.2.0 could not read a ballot on this user. */
export function assertMayVoteOn(state: Reader, id: string, roles: readonly string[] = []): void {
  if (!ASCII_ID.test(id)) assertTakesAnyData(state, "user ids other than 1 to 64 characters of A-Z a-z 0-9 . _ -");
  assertMayStore(state, roles);
}

function assertMayStore(state: Reader, roles: readonly string[]): void {
  if (roles.every((role) => ASCII_ROLE.test(role))) return;
  assertTakesAnyData(state, "roles other than 1 to 32 characters of A-Z a-z 0-9 . _ -");
}

/** @throws RequestError `conflict` and `malformed`, like `putUser`. */
export function assertMayPut(state: Reader, id: string, { roles, credentials }: User): void {
  if (!isName(id, USER_ID_CHARS_MAX)) throw malformed(`A user's id has ${nameRule(USER_ID_CHARS_MAX)}.`);
  const use = reservedFor(id);
  if (use !== undefined) throw malformed(`The ledger keeps such ids for ${use}. Choose another id.`);
  // Otherwise two users, or two roles, could look the same.
  if ([id, ...roles].some((name) => name !== name.normalize())) {
    throw malformed("Write the id and the roles of a user in the Unicode form NFC, in which ë is one character.");
  }
  if ([id, ...roles].some((name) => INVISIBLE.test(name))) {
    throw malformed("The id or a role has an invisible character, such as U+200B. Type it again.");
  }
  assertMayStore(state, roles);
  const issuer = issuerOf(state, id);
  if (issuer !== undefined) throw conflict(`Tokens of ${issuer} name callers with such ids. Choose another id.`);
  const taken = credentials.find((credential) => (state.map(owners).get(nameOf(credential)) ?? id) !== id);
  if (taken === undefined) return;
  throw conflict(`Another user has the same ${WORDS[taken.type]}. Give each user one of their own.`);
}

/** Removes a user. None of the user's credentials proves anything from now on. */
export function removeUser(tx: Transaction, id: string): void {
  for (const credential of userWith(tx, id)?.credentials ?? []) tx.map(owners).delete(nameOf(credential));
  tx.map(users).delete(id);
}

/**
 * Recognizes users by the certificate that they show in TLS. Who signed it does not matter, because
 * members or the application have registered the certificate itself. Only the primary can check
 * such a proof, so backups redirect these clients to it.
 */
export function clientCertificate(): Authenticator {
  return {
    identify({ callerCertificate }, context) {
      return callerCertificate && callerWith("certificate", callerCertificate, context);
    },
  };
}

/** Recognizes users by the header `x-api-key`. */
export function apiKey(): Authenticator {
  return {
    headers: ["x-api-key"],
    identify({ headers }, context) {
      const key = headers["x-api-key"];
      if (key === undefined) return undefined;
      const caller = callerWith("api-key", utf8(key), context);
      if (caller !== undefined) return caller;
      throw new RequestError("unauthenticated", "This API key belongs to no user. Check it, or ask for a new one.");
    },
  };
}

/** A user in a test. */
export interface TestUser {
  /** The text that the user sends as the header `x-api-key`. */
  readonly apiKey: string;
  readonly roles: readonly string[];
}

/** @returns the entry of a user whose only proof is an API key. */
export function userWithKey(suite: Pick<CryptoSuite, "sha256">, user: TestUser): User {
  checkOptions("userWithKey", user, { apiKey: ANY, roles: ANY });
  const { apiKey, roles } = user;
  return { roles, credentials: [{ type: "api-key", digest: hex(suite.sha256(utf8(apiKey))) }] };
}

const WORDS = { certificate: "certificate", "api-key": "API key" } as const;

function callerWith(
  type: Credential["type"],
  secret: Uint8Array,
  { state, now, suite }: AuthenticationContext,
): Caller | undefined {
  const digest = hex(suite.sha256(secret));
  const id = state.map(owners).get(nameOf({ type, digest }));
  const user = id === undefined ? undefined : userWith(state, id);
  if (id === undefined || user === undefined) return undefined;
  // The application may have got this issuer after the user was added.
  const issuer = issuerOf(state, id);
  if (issuer !== undefined) {
    throw new RequestError("unauthenticated", `Tokens of ${issuer} name callers with your id. Ask for another id.`);
  }
  const until = user.credentials.find((credential) => credential.type === type && credential.digest === digest)?.until;
  if (until === undefined || now < until) return { id, roles: user.roles };
  throw new RequestError("unauthenticated", `This ${WORDS[type]} has expired. Ask for a new one.`);
}

/**
 * Finds the issuer whose callers have ids like this one, `<subject>@<issuer>`. A token proves
 * nothing until the keys of its issuer are on record.
 */
function issuerOf(state: Reader, id: string): string | undefined {
  if (!id.includes("@")) return undefined;
  for (const [issuer] of state.map(issuers).entries()) {
    if (id.endsWith(`@${issuer.replace(/^https?:\/\//, "")}`)) return issuer;
  }
  return undefined;
}

function nameOf({ type, digest }: Credential): string {
  return `${type}:${digest}`;
}
