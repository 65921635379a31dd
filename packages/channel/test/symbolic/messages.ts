/**
 * Makes the messages, signatures and keys of a protocol as terms. These are the formulas of
 * docs/spec/channel.md §1, §2, §4 and §5.
 */
import type { Field, MessageKind, Protocol, Role, Version } from "./protocol.js";
import {
  aead,
  EMPTY,
  exp,
  expand,
  extract,
  first8,
  hash,
  kemSecretOf,
  name,
  raise,
  set,
  sign,
  type Term,
  tuple,
  xOf,
} from "./term.js";

/** A node of the model. The service has endorsed its key. */
export interface Node {
  readonly label: string;
  readonly privateKey: Term;
  readonly publicKey: Term;
  /** SHA-256 of the public key. */
  readonly id: Term;
  readonly certificate: Term;
}

export interface Message {
  readonly kind: MessageKind;
  readonly version: Version;
  readonly values: ReadonlyMap<Field, Term>;
  /** The whole message. */
  readonly term: Term;
}

export type Values = { readonly [field in Field]?: Term | undefined };

/** Both keys of an exchange, named after the role that sends with them. */
export interface ExchangeKeys {
  readonly initiator: Term;
  readonly responder: Term;
}

export const SERVICE_KEY = name("service key");
export const KINDS: Readonly<Record<MessageKind, Term>> = {
  init: name("kind 16"),
  response: name("kind 17"),
  final: name("kind 18"),
  confirm: name("kind 19"),
};
export const VERSIONS: Readonly<Record<Version, Term>> = { 2: name("version 2"), 3: name("version 3") };
/** The start of an init's nonce: the offer of version 3, or any other 8 bytes. */
export const MARK = name("sealane\x03");
export const NO_MARK = name("no mark");
/** What is signed in front of the transcript hash, or what a key has in front of its direction. */
const labelOf = (version: Version, use: Role | "key"): Term =>
  name(`sealane/channel/${version}/${use}${use === "key" ? "" : "\0"}`);
export const LABELS: readonly Term[] = [
  labelOf(2, "init"),
  ...(["response", "final", "key"] as const).flatMap((use) => [labelOf(2, use), labelOf(3, use)]),
];
const BOTH_DIRECTIONS = name("both directions");
/** The frame types as one byte, and the counter of a first record. */
export const FRAME_TYPE_CHANNEL = name("frame type 0");
const FRAME_TYPE_FORWARDED = name("frame type 2");
export const FIRST_COUNTER = name("counter 1");
const FORWARDED_HEADER = name("a forwarded header");
const COMMAND = name("a command");
/** An honest client that has sent no command. Its certificate is not secret. */
const CLIENT_CERTIFICATE = name("certificate of a client");

/** What everybody knows from the start. */
export const CONSTANTS: readonly Term[] = [
  ...Object.values(KINDS),
  ...Object.values(VERSIONS),
  ...LABELS,
  ...[MARK, NO_MARK, BOTH_DIRECTIONS, FRAME_TYPE_CHANNEL, FRAME_TYPE_FORWARDED, FIRST_COUNTER, FORWARDED_HEADER],
  ...[COMMAND, CLIENT_CERTIFICATE],
];

export function makeNode(label: string): Node {
  const privateKey = name(`key of ${label}`);
  const publicKey = exp(privateKey);
  return { label, privateKey, publicKey, id: hash(publicKey), certificate: sign(SERVICE_KEY, publicKey) };
}

/** Returns the public key in a genuine certificate. */
export function certifiedKey(certificate: Term): Term {
  const [, publicKey] = certificate.parts;
  if (publicKey === undefined) throw new RangeError("not a certificate");
  return publicKey;
}

/**
 * Makes a message from the values of its fields. It ignores values that this kind does not have.
 */
export function makeMessage(protocol: Protocol, kind: MessageKind, version: Version, values: Values): Message {
  const all: Values = { ...values, kind: KINDS[kind], version: VERSIONS[version] };
  const fields = new Map<Field, Term>();
  for (const field of protocol.layout[kind]) {
    const value = all[field];
    if (value !== undefined) fields.set(field, value);
  }
  return { kind, version, values: fields, term: tuple(...fields.values()) };
}

export function fieldOf(message: Message, field: Field): Term {
  const value = message.values.get(field);
  if (value === undefined) throw new RangeError(`a ${message.kind} has no ${field}`);
  return value;
}

/**
 * Returns what the sender of the last message signs. `messages` are all messages of the exchange so
 * far. The last one has no signature yet.
 */
export function signedContent(protocol: Protocol, role: Role, messages: readonly Message[]): Term {
  if (protocol.signed === "unordered ends") return hash(set(...endsOf(messages)));
  const digest = transcriptHash(protocol.signed === "own message" ? messages.slice(-1) : messages, protocol.unsigned);
  return protocol.signed === "transcript" ? digest : tuple(labelOf(messages.at(-1)?.version ?? 2, role), digest);
}

function transcriptHash(messages: readonly Message[], leftOut: ReadonlySet<Field>): Term {
  const fields: Term[] = [];
  for (const { values } of messages) {
    for (const [field, value] of values) if (!leftOut.has(field)) fields.push(value);
  }
  return hash(tuple(...fields));
}

/**
 * The signed content of a weakened protocol that forgets who is who: both ids, each with its nonce
 * and share.
 */
function endsOf([init, response]: readonly Message[]): readonly Term[] {
  if (init === undefined) return [];
  const end = (id: Term, message: Message): Term => tuple(id, fieldOf(message, "nonce"), fieldOf(message, "share"));
  const responder = fieldOf(init, "responder");
  return [end(fieldOf(init, "initiator"), init), response === undefined ? responder : end(responder, response)];
}

/** Returns the proof of the signer's part for `verifier`. */
export function authenticate(
  protocol: Protocol,
  signer: { readonly privateKey: Term },
  verifierKey: Term,
  content: Term,
  twin: 0 | 1 = 0,
): Term {
  if (protocol.authenticator === "signature") return sign(signer.privateKey, content, twin);
  return hash(tuple(xOf(raise(verifierKey, signer.privateKey)), content));
}

export const handshakeIdOf = (init: Message): Term => first8(hash(init.term));

/**
 * Derives the keys of an exchange.
 * @param messages - The init and the response. Version 3 adds the final without its signature.
 * @param exponent - Our ephemeral key.
 * @param share - The peer's.
 */
export function keysOf(
  protocol: Protocol,
  messages: readonly [init: Message, response: Message, final?: Message],
  [exponent, share]: readonly [Term, Term],
): ExchangeKeys {
  const [init, response, final] = messages;
  const hashed = final?.version === 3 ? [init, response, final] : [init, response];
  const salt = protocol.transcriptInKeys ? transcriptHash(hashed, protocol.unhashed) : EMPTY;
  const prk = extract(salt, secretOf(protocol, xOf(raise(share, exponent)), final?.values.get("kemCiphertext")));
  const label = labelOf(response.version, "key");
  if (!protocol.keyPerDirection) {
    const key = expand(prk, tuple(label, BOTH_DIRECTIONS));
    return { initiator: key, responder: key };
  }
  const initiator = fieldOf(init, "initiator");
  const responder = fieldOf(init, "responder");
  return {
    initiator: expand(prk, tuple(label, initiator, responder)),
    responder: expand(prk, tuple(label, responder, initiator)),
  };
}

function secretOf({ halvesInKeys }: Protocol, curveSecret: Term, kemCiphertext: Term | undefined): Term {
  if (kemCiphertext === undefined) return curveSecret;
  return tuple(...halvesInKeys.map((half) => (half === "curve" ? curveSecret : kemSecretOf(kemCiphertext))));
}

/** Makes the tag of a confirm: the first record under the responder's key. */
export function makeConfirm(protocol: Protocol, version: Version, handshakeId: Term, key: Term): Message {
  const header = makeMessage(protocol, "confirm", version, { handshakeId }).term;
  const tag = aead(key, FIRST_COUNTER, tuple(FRAME_TYPE_CHANNEL, header), EMPTY);
  return makeMessage(protocol, "confirm", version, { handshakeId, tag });
}

/**
 * Makes a forwarded command as the attacker would like it: in the name of somebody else, if the
 * protocol allows that.
 */
export function makeCommand(protocol: Protocol, key: Term): Term {
  const hasName = protocol.originOfCommand === "named client";
  return makeRecord(key, hasName ? tuple(COMMAND, CLIENT_CERTIFICATE) : COMMAND);
}

/** Makes a forwarded request, which the initiator may send after its final. */
export function makeRecord(key: Term, plaintext: Term): Term {
  return aead(key, FIRST_COUNTER, tuple(FRAME_TYPE_FORWARDED, FORWARDED_HEADER), plaintext);
}
