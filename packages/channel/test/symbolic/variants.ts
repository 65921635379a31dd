/**
 * Protocols that are changed on purpose, to show that the search finds what is there.
 *
 * The protocol says most things twice. An id is in its own field, in the certificate and in the
 * handshake id. A role is in the label, in the kind and in the layout. Removing one of them breaks
 * nothing, so each broken variant removes everything that protects one law.
 */
import { type Field, type Law, PROTOCOL, type Protocol } from "./protocol.js";

export interface Weakened extends Protocol {
  /** The law that the search must find broken. */
  readonly breaks: Law;
}

const weakened = (name: string, breaks: Law, changes: Partial<Protocol>): Weakened => ({
  ...PROTOCOL,
  ...changes,
  name,
  breaks,
});

/** Everything that says who the two ends are, also indirectly. */
const IDENTITIES: ReadonlySet<Field> = new Set(["initiator", "responder", "certificate", "handshakeId", "signature"]);

/** Each of these has its attack in both versions. */
export const WEAKENED: readonly Weakened[] = [
  weakened("ids not signed, neither as such nor in certificates", "agreement of the initiator", {
    unsigned: IDENTITIES,
  }),
  weakened("ids neither signed nor in the keys", "unknown key share", {
    unsigned: IDENTITIES,
    ...{ transcriptInKeys: false, keyPerDirection: false },
  }),
  weakened("roles not separated, and one share for both roles", "agreement of the responder", {
    signed: "unordered ends",
    lifeOfShare: "pair of nodes",
  }),
  weakened("nonce (version 1's salt) not signed", "agreement of the initiator", {
    unsigned: new Set(["nonce", "handshakeId"]),
  }),
  weakened("certificate not bound to id", "agreement of the initiator", { certificateBoundToId: false }),
  weakened("one key for both directions", "agreement on confirm", { keyPerDirection: false }),
  weakened("shares as long-lived as the node", "forward secrecy", { lifeOfShare: "node" }),
  weakened("authenticated by a static shared secret", "key-compromise impersonation", {
    authenticator: "static Diffie–Hellman",
  }),
  weakened("the primary believes who a forwarded command says has asked", "origin of a command", {
    originOfCommand: "named client",
  }),
];

/** Only version 2 can have this weakness. With a replayed old init it is a downgrade. */
export const EARLY_SWITCH = weakened("responder switches keys at init", "agreement of the responder", {
  responderSwitchesAt: "init",
});

/** The attacker can make two new ends use version 2. The handshake id is a hash of the mark too. */
export const DOWNGRADABLE: readonly Weakened[] = [
  weakened("offer not signed", "no downgrade", { unsigned: new Set(["mark", "handshakeId"]) }),
  weakened("response not signed over the init", "no downgrade", {
    signed: "own message",
    unsigned: new Set(["handshakeId"]),
  }),
];

/** The handshake id alone still protects the offer. */
export const OFFER_ONLY_IN_ID: Protocol = {
  ...PROTOCOL,
  name: "offer not signed, while the handshake id is",
  unsigned: new Set(["mark"]),
};

export const HALF_STRICT: readonly Weakened[] = [
  weakened("version 3 required only by a responder", "required version", { strictAt: ["init"] }),
  weakened("version 3 required only by an initiator", "required version", { strictAt: ["response"] }),
];

const outOfTranscript = (name: string, field: Field): Weakened =>
  weakened(name, "secrecy after a break", { unsigned: new Set([field]), unhashed: new Set([field]) });

export const KEM_KEY_LEFT_OUT = outOfTranscript("ML-KEM key not in the transcript", "kemKey");

/** The secrecy of these rests on the curve alone. */
export const CURVE_ALONE: readonly Weakened[] = [
  KEM_KEY_LEFT_OUT,
  outOfTranscript("ML-KEM ciphertext not in the transcript", "kemCiphertext"),
  weakened("ML-KEM secret not in the keys", "secrecy after a break", { halvesInKeys: ["curve"] }),
];

/** The secrecy of these rests on ML-KEM alone. */
export const KEM_ALONE: readonly Weakened[] = [
  weakened("shares not signed", "secrecy after a break", { unsigned: new Set(["share"]) }),
  weakened("ECDH secret not in the keys", "secrecy after a break", { halvesInKeys: ["ML-KEM"] }),
];

/**
 * Each of these removes one of two protections. The search must find no attack, which shows that it
 * does not see attacks everywhere.
 */
export const STILL_SAFE: readonly Protocol[] = [
  { ...PROTOCOL, name: "id fields not signed, while certificates are", unsigned: new Set(["initiator", "responder"]) },
  { ...PROTOCOL, name: "roles not in labels, while in kinds", signed: "transcript" },
];
