/**
 * Terms stand for messages, keys and secrets in the symbolic model. Two terms are equal only if
 * they are the same object, so a set of terms is a set of ids. The constructors know two equations
 * of the real primitives: `exp` sorts its exponents, because Diffie–Hellman commutes, and `set`
 * sorts its elements.
 */

/** How a term is made. Everybody can compute these functions, except `name`, which is an atom. */
export type Constructor =
  | "name"
  /** Joined fields. Anybody can take them apart, and only in one way. */
  | "tuple"
  /** An unordered collection. Only weakened protocols sign one. */
  | "set"
  /**
   * g to the product of its exponents. Public keys and key shares are such terms, and so is g
   * itself.
   */
  | "exp"
  /** The X coordinate of a point, which is the result of ECDH. */
  | "x"
  | "hash"
  /** The first 8 bytes of a hash: a handshake id. */
  | "first8"
  /** HKDF-Extract(salt, ikm). */
  | "extract"
  /** HKDF-Expand(prk, info). */
  | "expand"
  /**
   * (private key, message, twin). Anyone can turn an ECDSA signature into its twin with the other
   * s.
   */
  | "sign"
  /** The public key of ML-KEM for a private key. */
  | "kemKey"
  /** (public key, seed). The holder of the private key gets the seed out of it. */
  | "kemCiphertext"
  /** (public key, seed). The secret depends on both (FIPS 203, algorithm 17). */
  | "kemSecret"
  /** (key, counter, aad, plaintext). */
  | "aead";

export interface Term {
  readonly id: number;
  readonly made: Constructor;
  /** The text of a name. */
  readonly text: string;
  readonly parts: readonly Term[];
}

const interned = new Map<string, Term>();

export const name = (text: string): Term => intern("name", text, []);
export const tuple = (...parts: readonly Term[]): Term => intern("tuple", "", parts);
export const set = (...parts: readonly Term[]): Term => intern("set", "", sorted(parts));
export const hash = (message: Term): Term => intern("hash", "", [message]);
export const first8 = (digest: Term): Term => intern("first8", "", [digest]);
export const extract = (salt: Term, ikm: Term): Term => intern("extract", "", [salt, ikm]);
export const expand = (prk: Term, info: Term): Term => intern("expand", "", [prk, info]);
export const xOf = (point: Term): Term => intern("x", "", [point]);
export const kemKeyOf = (privateKey: Term): Term => intern("kemKey", "", [privateKey]);
export const encapsulate = (kemKey: Term, seed: Term): Term => intern("kemCiphertext", "", [kemKey, seed]);
export const kemSecretOf = (ciphertext: Term): Term => intern("kemSecret", "", ciphertext.parts);
export const aead = (key: Term, counter: Term, aad: Term, plaintext: Term): Term =>
  intern("aead", "", [key, counter, aad, plaintext]);

/** The empty byte string. */
export const EMPTY = tuple();
const TWINS = [name("low s"), name("high s")] as const;

export const sign = (privateKey: Term, message: Term, twin: 0 | 1 = 0): Term =>
  intern("sign", "", [privateKey, message, TWINS[twin]]);

/** The signature with the other s. */
export function twinOf(signature: Term): Term {
  const [privateKey, message, twin] = three(signature);
  return sign(privateKey, message, twin === TWINS[0] ? 1 : 0);
}

/** Returns g to the product of `exponents`, which are names. */
export const exp = (...exponents: readonly Term[]): Term => intern("exp", "", sorted(exponents));

/** Raises `base` to one more exponent. */
export const raise = (base: Term, exponent: Term): Term => exp(...base.parts, exponent);

/** Returns the parts of a term that has three or more. */
export function three(term: Term): readonly [Term, Term, Term] {
  const [first, second, third] = term.parts;
  if (first === undefined || second === undefined || third === undefined) throw new RangeError("the term is smaller");
  return [first, second, third];
}

/** Returns a short text for people who read a trace. */
export function show(term: Term): string {
  const parts = term.parts.map(show);
  switch (term.made) {
    case "name":
      return term.text;
    case "tuple":
      return `(${parts.join(" ‖ ")})`;
    case "set":
      return `{${parts.join(", ")}}`;
    case "exp":
      return parts.length === 0 ? "g" : `g^${parts.join("·")}`;
    default:
      return `${term.made}(${parts.join(", ")})`;
  }
}

function sorted(terms: readonly Term[]): readonly Term[] {
  return terms.toSorted((a, b) => a.id - b.id);
}

function intern(made: Constructor, text: string, parts: readonly Term[]): Term {
  const key = `${made}/${text}/${parts.map(({ id }) => id).join()}`;
  const known = interned.get(key);
  if (known !== undefined) return known;
  const term: Term = { id: interned.size, made, text, parts };
  interned.set(key, term);
  return term;
}
