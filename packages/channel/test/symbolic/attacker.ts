/**
 * Finds the messages that the attacker can send to a session and that pass its checks.
 *
 * The search tries messages field by field. A field that the receiver checks has only one right
 * value. The others (mark, version, nonce, share, ML-KEM key, ciphertext, certificate) take all
 * values that the attacker can offer. Then the attacker needs the signature for that.
 */
import type { Knowledge } from "./knowledge.js";
import {
  authenticate,
  certifiedKey,
  handshakeIdOf,
  MARK,
  type Message,
  makeMessage,
  NO_MARK,
  signedContent,
  type Values,
} from "./messages.js";
import type { Protocol, Version } from "./protocol.js";
import type { Session } from "./session.js";
import { encapsulate, exp, hash, kemKeyOf, name, raise, type Term } from "./term.js";

/** A nonce, a share and an ML-KEM key that were made or copied together. */
export interface Offer {
  readonly label: string;
  readonly nonce: Term;
  readonly share: Term;
  /** Only a responder that knows version 3 has one. */
  readonly kemKey: Term | undefined;
}

/** What the attacker offers for fields that the receiver does not check. */
export interface Choices {
  readonly offers: readonly Offer[];
  /** The versions that the attacker offers in an init, or uses in a response. */
  readonly versions: readonly Version[];
  /** Whether the attacker also makes a ciphertext of its own. It can always copy one. */
  readonly encapsulates: boolean;
  readonly certificates: readonly { readonly label: string; readonly certificate: Term }[];
  /**
   * Whether the attacker may sign with known keys. Otherwise somebody must have sent the signature.
   */
  readonly signatures: "made or seen" | "seen";
  /** Whether the attacker also tries the twin of a signature. */
  readonly twins: boolean;
}

export interface Accepted {
  readonly message: Message;
  /** The key in the sender's certificate. */
  readonly peerKey: Term;
  readonly story: string;
}

const EXPONENT = name("x[attacker]");
const KEM_PRIVATE_KEY = name("dk[attacker]");
const KEM_KEY = kemKeyOf(KEM_PRIVATE_KEY);
const KEM_SEED = name("m[attacker]");
export const ATTACKER_OFFER: Offer = {
  label: "the attacker",
  nonce: name("n[attacker]"),
  share: exp(EXPONENT),
  kemKey: KEM_KEY,
};
/** The random values that the attacker makes. */
export const ATTACKER_VALUES: readonly Term[] = [EXPONENT, KEM_PRIVATE_KEY, KEM_SEED, ATTACKER_OFFER.nonce];

/** Returns the attacker's offers (reduction 3 of `search.ts`). */
export function offersOf(sessions: readonly Session[]): readonly Offer[] {
  const { nonce, share } = ATTACKER_OFFER;
  const offers = sessions.flatMap(({ own }) => [
    own,
    { ...own, label: `${own.label} with the attacker's nonce`, nonce },
    { ...own, label: `${own.label} with the attacker's share`, share },
    { ...own, label: `${own.label} with the attacker's nonce, raised`, nonce, share: raise(own.share, EXPONENT) },
  ]);
  const keyOf = (offer: Offer): string => `${offer.nonce.id}/${offer.share.id}/${offer.kemKey?.id}`;
  return [...new Map([ATTACKER_OFFER, ...offers].map((offer) => [keyOf(offer), offer])).values()];
}

/** An init or a response that passes every check except the one of the signature. */
interface Candidate {
  readonly version: Version;
  readonly peerKey: Term;
  readonly values: Values;
  /** The right signature, and its twin if there is one. */
  readonly signatures: readonly Term[];
  readonly story: string;
}

/** Candidates do not depend on the attacker's knowledge. Keeping them saves most of the time. */
const candidates = new WeakMap<readonly Offer[], Map<string, readonly Candidate[]>>();

/**
 * Returns every init or response that the attacker can send with a valid signature.
 * @param init - The session's own init, if it waits for a response.
 */
export function acceptedMessages(
  protocol: Protocol,
  session: Session,
  init: Message | undefined,
  knowledge: Knowledge,
  choices: Choices,
): readonly Accepted[] {
  const made = candidates.get(choices.offers) ?? new Map<string, readonly Candidate[]>();
  candidates.set(choices.offers, made);
  // A session makes only one init, so its label is enough as a key.
  const all = made.get(session.label) ?? candidatesFor(protocol, session, init, choices);
  made.set(session.label, all);
  const accepted: Accepted[] = [];
  for (const { version, peerKey, values, signatures, story } of all) {
    for (const signature of available(signatures, knowledge, choices)) {
      const { nonce, share, kemKey } = values;
      if ([nonce, share, kemKey].some((value) => value !== undefined && !knowledge.has(value))) continue;
      const message = makeMessage(protocol, init === undefined ? "init" : "response", version, {
        ...values,
        signature,
      });
      accepted.push({
        message,
        peerKey,
        story: signature === signatures[0] ? story : `${story}, the signature's twin`,
      });
    }
  }
  return accepted;
}

/**
 * Returns every final that the attacker can send with a valid signature, without that signature. A
 * final must have the version of the response.
 */
export function acceptedFinals(
  protocol: Protocol,
  session: Session,
  { init, response, peerKey }: { readonly init: Message; readonly response: Message; readonly peerKey: Term },
  knowledge: Knowledge,
  choices: Choices,
): readonly Accepted[] {
  const kemKey = response.values.get("kemKey");
  const made = kemKey !== undefined && choices.encapsulates ? [encapsulate(kemKey, KEM_SEED)] : [];
  const ciphertexts = kemKey === undefined ? [undefined] : [...knowledge.ciphertextsFor(kemKey), ...made];
  return ciphertexts.flatMap((kemCiphertext) => {
    const message = makeMessage(protocol, "final", response.version, {
      handshakeId: handshakeIdOf(init),
      kemCiphertext,
    });
    const content = signedContent(protocol, "final", [init, response, message]);
    if (available(signaturesOver(protocol, session, peerKey, content), knowledge, choices).length === 0) return [];
    const isOwn = kemCiphertext?.parts[1] === KEM_SEED;
    return { message, peerKey, story: isOwn ? "final with the attacker's ciphertext" : "final" };
  });
}

function candidatesFor(
  protocol: Protocol,
  session: Session,
  init: Message | undefined,
  { certificates, offers, versions }: Choices,
): readonly Candidate[] {
  const kind = init === undefined ? "init" : "response";
  const before = init === undefined ? [] : [init];
  const checked: Values =
    init === undefined
      ? { initiator: session.peer.id, responder: session.self.id }
      : { handshakeId: handshakeIdOf(init) };
  return certificates.flatMap(({ label, certificate }) => {
    const peerKey = certifiedKey(certificate);
    if (protocol.certificateBoundToId && hash(peerKey) !== session.peer.id) return [];
    return offers.flatMap((offer) =>
      versions
        .flatMap((version) => formsOf(kind, version, offer))
        .map(({ version, fields, what }) => {
          const values = { ...checked, ...fields, nonce: offer.nonce, share: offer.share, certificate };
          const content = signedContent(protocol, kind, [...before, makeMessage(protocol, kind, version, values)]);
          const signatures = signaturesOver(protocol, session, peerKey, content);
          const story = `${what} nonce and share of ${offer.label}, certificate of ${label}`;
          return { version, peerKey, values, signatures, story };
        }),
    );
  });
}

/** Returns the ways in which a message can offer or use a version. A copied ML-KEM key is first. */
function formsOf(
  kind: "init" | "response",
  version: Version,
  { kemKey }: Offer,
): readonly { readonly version: Version; readonly fields: Values; readonly what: string }[] {
  if (kind === "init") {
    const [mark, what] = version === 3 ? [MARK, "marked init with"] : [NO_MARK, "unmarked init with"];
    return [{ version: 2, fields: { mark }, what }];
  }
  if (version === 2) return [{ version, fields: {}, what: "response of version 2 with" }];
  const swapped = { version, fields: { kemKey: KEM_KEY }, what: "response with the attacker's ML-KEM key," };
  if (kemKey === undefined || kemKey === KEM_KEY) return [swapped];
  return [{ version, fields: { kemKey }, what: "response with ML-KEM key," }, swapped];
}

/** Returns the signature that `self` expects from the holder of `peerKey`. */
function signaturesOver(protocol: Protocol, { self }: Session, peerKey: Term, content: Term): readonly Term[] {
  const [privateKey] = peerKey.parts;
  if (privateKey === undefined) return [];
  const twins = protocol.authenticator === "signature" ? ([0, 1] as const) : ([0] as const);
  return twins.map((twin) => authenticate(protocol, { privateKey }, self.publicKey, content, twin));
}

/**
 * Returns the messages that the attacker can send: with a signature that it has seen, or that it
 * makes.
 */
function available(
  signatures: readonly Term[],
  knowledge: Knowledge,
  { signatures: from, twins }: Choices,
): readonly Term[] {
  const [first] = signatures;
  if (first === undefined) return [];
  if (knowledge.hasSeen(first)) return twins ? signatures : [first];
  return from !== "seen" && knowledge.has(first) ? [first] : [];
}
