/**
 * Says who sends a request, and who may use an endpoint.
 *
 * An application lists the ways in which its callers can prove who they are. Each endpoint says
 * whom it allows. Nothing is open unless it says `everyone`.
 */
import type { CryptoSuite, TokenSignatures } from "@sealane/crypto";
import type { Reader } from "@sealane/kv";
import { fieldsOf, PROGRAM_SUFFIX } from "@sealane/wire";
import { reservedFor } from "@sealane/wire/internal";
import type { Headers } from "@sealane/wire/session";
import { RequestError } from "../base/errors.js";
import { atOnce } from "./at-once.js";

/** Someone who has proven who they are. */
export interface Caller {
  readonly id: string;
  readonly roles: readonly string[];
  /** Set if the program that has opened an embedded ledger names this caller, without a proof. */
  readonly isProgramsWord?: true;
}

/** The ledger keeps a name that nothing has proven apart from the user with the same id. */
export function recordedId(caller: Caller | undefined): string | undefined {
  return caller?.isProgramsWord === true ? caller.id + PROGRAM_SUFFIX : caller?.id;
}

/** What a request contains that can prove who sent it. */
export interface Credentials {
  /** Only the headers that the application's authenticators read. Their names are in lower case. */
  readonly headers: Headers;
  /**
   * The certificate (DER) that the client showed in TLS, self-signed or not. TLS has proven that
   * the client holds its key. A backup cannot pass on this proof. So it redirects clients with a
   * certificate to the primary (307), and forwards all other requests.
   */
  readonly callerCertificate?: Uint8Array | undefined;
}

/** What an authenticator knows besides the request. */
export interface AuthenticationContext {
  /** The maps of the application and of the service. */
  readonly state: Reader;
  /** The time of day, in ms since 1970. */
  readonly now: number;
  readonly suite: Pick<CryptoSuite, "sha256">;
  /** Undefined where there is no `node:crypto`. */
  readonly tokens?: TokenSignatures | undefined;
  /**
   * Tells the node that a token names a key of its issuer that is not on record.
   * @returns the refusal for a caller who should come again, because the key may be new.
   */
  readonly unknownKey?: (issuer: string, kid: string | undefined) => RequestError | undefined;
}

/** The header with which a member proves itself to look into the service. */
export const MEMBER_PASS = "member-pass";

/** An authenticator refuses a proof that a later one may take, such as a token for another name. */
export class NotMine extends RequestError {
  constructor(message: string) {
    super("unauthenticated", message);
  }
}

/** One way to prove who sends a request. `clientCertificate`, `apiKey` and `jwt` make one. */
export interface Authenticator {
  /** The headers that it reads, in lower case. */
  readonly headers?: readonly string[];
  /** The URL of the issuer whose keys it needs. */
  readonly issuer?: string;
  /**
   * Returns the caller, or undefined if the request contains no proof of this kind.
   * @throws RequestError `unauthenticated` when the proof is wrong.
   */
  identify(credentials: Credentials, context: AuthenticationContext): Caller | undefined;
}

/**
 * Says whether a caller may use an endpoint. `Params` are the parameters in the endpoint's path.
 * @example
 * const owner: Rule<{ id: string }> = (state, { caller, params }) =>
 *   state.map(accounts).get(params.id)?.owner === caller.id;
 */
export type Rule<Params = unknown> = (
  state: Reader,
  request: { readonly caller: Caller; readonly params: Params },
) => boolean;

/** Lets requests in that do not say who sends them. Their `caller` is undefined. */
export interface Everyone<Nobody = undefined> {
  readonly nobody: Nobody;
}

/** Allows every request, also from clients that do not say who they are. */
export const everyone: Everyone = { nobody: undefined };

/** Allows every caller who has proven who they are. */
export const authenticated: Rule = () => true;

/** Who may inspect an application without callers: nobody, or everyone in a public service. */
export const ifPublic: Rule = () => false;

/** Who may inspect a copy of `recordsApp`: its callers, or everyone in a public service. */
export const callersUnlessPublic: Rule = () => true;

const namedRoles = new WeakMap<object, readonly string[]>();

/** Allows callers who have at least one of these roles. */
export function role(...names: readonly string[]) {
  const rule = (_state: unknown, { caller }: { readonly caller: Caller }): boolean =>
    names.some((name) => caller.roles.includes(name));
  namedRoles.set(rule, names);
  return rule;
}

/** Allows callers whom at least one of the rules allows. */
export function any<Params>(...rules: readonly Rule<Params>[]): Rule<Params> {
  const either: Rule<Params> = (state, request) => rules.some((rule) => atOnce(rule(state, request)));
  namedRoles.set(either, rules.flatMap(rolesIn));
  return either;
}

/**
 * Whatever is no function would count as `everyone`, such as a missing rule or the name of a role.
 * @throws {TypeError} unless the value is a rule or `everyone`.
 */
export function requireRule(what: string, value: unknown): void {
  if (typeof value === "function" || Object.hasOwn(fieldsOf(value), "nobody")) return;
  throw new TypeError(`${what} must be a rule, such as role("clerk"), authenticated or everyone`);
}

/** The roles that `role` has put into a rule. */
export function rolesIn(rule: unknown): readonly string[] {
  return (typeof rule === "function" && namedRoles.get(rule)) || [];
}

/**
 * Finds out who sends a request. The first proof in it counts.
 * @throws RequestError `unauthenticated` when that proof is wrong.
 */
export function identify(
  authenticators: readonly Authenticator[],
  credentials: Credentials,
  context: AuthenticationContext,
): Caller | undefined {
  let refusal: NotMine | undefined;
  for (const authenticator of authenticators) {
    try {
      const caller = atOnce(authenticator.identify(credentials, context));
      if (caller === undefined) continue;
      const use = reservedFor(String(caller.id));
      if (use === undefined) return caller;
      throw new RequestError("unauthenticated", `The ledger keeps this caller's id for ${use}. Use another id.`);
    } catch (error) {
      if (!(error instanceof NotMine)) throw error;
      refusal ??= error;
    }
  }
  if (refusal !== undefined) throw refusal;
  return undefined;
}

/** @throws RequestError `unauthenticated`, `forbidden`. */
export function requireAllowed<Params>(
  allow: Rule<Params>,
  state: Reader,
  caller: Caller | undefined,
  params: Params,
): void {
  if (caller === undefined) {
    throw new RequestError(
      "unauthenticated",
      "This request does not prove who sends it. Add the credentials of a user.",
    );
  }
  if (!atOnce(allow(state, { caller, params }))) {
    throw new RequestError("forbidden", `${caller.id} may not do this. Ask the application's operator for the right.`);
  }
}
