/**
 * What the attacker knows: everything that was ever sent, what known keys open in it, and what can
 * be made from that. Cryptography is perfect here. Nobody inverts a hash, forges a signature or
 * guesses a key. When a scenario breaks a primitive, the attacker is given its secrets.
 */
import { type Constructor, type Term, three, twinOf } from "./term.js";

export class Knowledge {
  /** Invariant: everything that can be taken out of these terms is in the set too. */
  readonly #known: ReadonlySet<Term>;
  /** The known points. The attacker can raise them to more exponents. */
  readonly #points: readonly Term[];
  /** A record. It opens when its key becomes known. */
  readonly #sealed: readonly Term[];
  /** A ciphertext of ML-KEM opens when its private key becomes known. */
  readonly #ciphertexts: readonly Term[];
  readonly #derivable = new Map<Term, boolean>();

  /** Adds `terms` to what `before` knows. It opens no record and no ciphertext. */
  private constructor(before: Knowledge | undefined, terms: readonly Term[]) {
    const known = new Set(before === undefined ? [] : before.#known);
    const added: Term[] = [];
    for (const term of terms) analyse(term, known, added);
    const extended = (old: readonly Term[], kind: Constructor): readonly Term[] => [
      ...old,
      ...added.filter(({ made }) => made === kind),
    ];
    this.#known = known;
    this.#points = extended(before === undefined ? [] : before.#points, "exp");
    this.#sealed = extended(before === undefined ? [] : before.#sealed, "aead");
    this.#ciphertexts = extended(before === undefined ? [] : before.#ciphertexts, "kemCiphertext");
  }

  static of(terms: readonly Term[]): Knowledge {
    return new Knowledge(undefined, []).with(terms);
  }

  /** Every record that was sent, or that can be taken out of something that was. */
  get sealed(): readonly Term[] {
    return this.#sealed;
  }

  /** Returns every ciphertext that was sent for this ML-KEM key. */
  ciphertextsFor(kemKey: Term): readonly Term[] {
    return this.#ciphertexts.filter(({ parts }) => parts[0] === kemKey);
  }

  /** Returns this knowledge with more terms. */
  with(terms: readonly Term[]): Knowledge {
    if (terms.every((term) => this.#known.has(term))) return this;
    const knowledge = new Knowledge(this, terms);
    // A new key may open older records, and these may hold more keys.
    return knowledge.with([
      ...knowledge.#sealed.flatMap(({ parts: [key, , , plaintext] }) => knowledge.#opens(key, plaintext)),
      ...knowledge.#ciphertexts.flatMap(({ parts: [kemKey, seed] }) => knowledge.#opens(kemKey?.parts[0], seed)),
    ]);
  }

  /** Whether someone has sent this signature or its twin. Then the attacker needs no key for it. */
  hasSeen(signature: Term): boolean {
    return this.#known.has(signature);
  }

  /** Whether the attacker can make this term. */
  has(term: Term): boolean {
    if (this.#known.has(term)) return true;
    const before = this.#derivable.get(term);
    if (before !== undefined) return before;
    const result = this.#canMake(term);
    this.#derivable.set(term, result);
    return result;
  }

  /** Returns the content if it is new and the attacker has its key. */
  #opens(key: Term | undefined, content: Term | undefined): readonly Term[] {
    return key !== undefined && content !== undefined && !this.#known.has(content) && this.has(key) ? [content] : [];
  }

  #canMake(term: Term): boolean {
    switch (term.made) {
      case "name":
        return false;
      case "sign": {
        const [privateKey, message] = three(term);
        return this.has(privateKey) && this.has(message);
      }
      case "exp":
        return this.#canReach(term);
      default:
        return term.parts.every((part) => this.has(part));
    }
  }

  /** Whether the attacker can make a point: from g or a known point, with known exponents. */
  #canReach({ parts }: Term): boolean {
    if (parts.every((exponent) => this.has(exponent))) return true;
    return this.#points.some((point) => {
      const missing = without(parts, point.parts);
      return missing?.every((exponent) => this.has(exponent)) === true;
    });
  }
}

/** Adds a term, and everything that anybody can take out of it without a key. */
function analyse(term: Term, known: Set<Term>, added: Term[]): void {
  if (known.has(term)) return;
  known.add(term);
  added.push(term);
  if (term.made === "sign") known.add(twinOf(term));
  if (term.made === "tuple" || term.made === "set") for (const part of term.parts) analyse(part, known, added);
}

/** Removes `some` from `all` once. Returns `undefined` if `all` does not contain it. */
function without(all: readonly Term[], some: readonly Term[]): readonly Term[] | undefined {
  const left = [...all];
  for (const term of some) {
    const index = left.indexOf(term);
    if (index < 0) return undefined;
    left.splice(index, 1);
  }
  return left;
}
