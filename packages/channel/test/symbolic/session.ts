/**
 * An honest node's part in one exchange: what it sends, and every step that an attacker with given
 * knowledge can make it take. The checks are those of docs/spec/channel.md §3.
 */
import { acceptedFinals, acceptedMessages, type Choices, type Offer } from "./attacker.js";
import type { Knowledge } from "./knowledge.js";
import {
  authenticate,
  type ExchangeKeys,
  fieldOf,
  handshakeIdOf,
  keysOf,
  MARK,
  type Message,
  makeConfirm,
  makeMessage,
  makeRecord,
  NO_MARK,
  type Node,
  signedContent,
  type Values,
} from "./messages.js";
import type { Protocol, Release, Role, Version } from "./protocol.js";
import { encapsulate, exp, kemKeyOf, name, type Term } from "./term.js";

export interface Session {
  readonly label: string;
  readonly self: Node;
  readonly peer: Node;
  readonly role: "initiator" | "responder";
  readonly release: Release;
  readonly exponent: Term;
  /** A responder's private key of ML-KEM, or the seed of an initiator's ciphertext. */
  readonly kemPrivate: Term;
  readonly own: Offer;
}

/**
 * How far a session has come. `committed` means that it uses the keys, and `proven` that it has
 * opened a record under them.
 */
export interface Progress {
  readonly at: "start" | "waiting" | "committed" | "proven";
  readonly init?: Message;
  readonly response?: Message;
  /** The final without its signature. */
  readonly final?: Message;
  /** A responder has them only when it has committed. */
  readonly keys?: ExchangeKeys;
  /** The key in the peer's certificate. */
  readonly peerKey?: Term;
}

export interface Step {
  readonly progress: Progress;
  readonly sent: readonly Term[];
  /** A name for people. */
  readonly story: string;
}

/** @param nth - Tells sessions apart that have the same nodes, role and release. */
export function makeSession(
  protocol: Protocol,
  { self, peer, role, release }: Pick<Session, "self" | "peer" | "role" | "release">,
  nth: string,
): Session {
  const label = `${self.label}${release === "new" ? "" : ` (${release})`}, ${role} with ${peer.label} #${nth}`;
  const life = protocol.lifeOfShare === "pair of nodes" ? `${self.label}/${peer.label}` : label;
  const secret = (letter: string): Term =>
    protocol.lifeOfShare === "node" ? self.privateKey : name(`${letter}[${life}]`);
  const exponent = secret("x");
  const kemPrivate = role === "responder" ? secret("dk") : name(`m[${label}]`);
  const kemKey = role === "responder" && release !== "old" ? kemKeyOf(kemPrivate) : undefined;
  const own = { label, nonce: name(`n[${life}]`), share: exp(exponent), kemKey };
  return { label, self, peer, role, release, exponent, kemPrivate, own };
}

/** Returns the first step of an initiator. Its init has version 2 in every release. */
export function begin(protocol: Protocol, { self, peer, release, own }: Session): Step {
  const init = signed(protocol, [self, peer.publicKey], [], "init", 2, {
    ...{ initiator: self.id, responder: peer.id, mark: release === "old" ? NO_MARK : MARK },
    ...{ nonce: own.nonce, share: own.share, certificate: self.certificate },
  });
  return { progress: { at: "waiting", init }, sent: [init.term], story: "sends init" };
}

/** Returns every step that the attacker can make the session take next. */
export function steps(
  protocol: Protocol,
  session: Session,
  progress: Progress,
  knowledge: Knowledge,
  choices: Choices,
): readonly Step[] {
  switch (progress.at) {
    case "start":
      return session.role === "initiator"
        ? [begin(protocol, session)]
        : acceptInit(protocol, session, knowledge, choices);
    case "waiting":
      return session.role === "initiator"
        ? acceptResponse(protocol, session, progress, knowledge, choices)
        : acceptFinal(protocol, session, progress, knowledge, choices);
    case "committed":
      return session.role === "initiator" ? acceptRecord(progress, knowledge) : [];
    case "proven":
      return [];
  }
}

function acceptInit(protocol: Protocol, session: Session, knowledge: Knowledge, choices: Choices): readonly Step[] {
  const { self, release, own } = session;
  return acceptedMessages(protocol, session, undefined, knowledge, choices).flatMap(
    ({ message: init, peerKey, story }) => {
      const version = release !== "old" && fieldOf(init, "mark") === MARK ? 3 : 2;
      if (!speaks(protocol, session, version, "init")) return [];
      const response = signed(protocol, [self, peerKey], [init], "response", version, {
        ...{ handshakeId: handshakeIdOf(init), nonce: own.nonce, share: own.share },
        ...{ kemKey: version === 3 ? own.kemKey : undefined, certificate: self.certificate },
      });
      const waiting: Progress = { at: "waiting", init, response, peerKey };
      const progress: Progress =
        version === 2 && protocol.responderSwitchesAt === "init"
          ? {
              ...waiting,
              at: "committed",
              keys: keysOf(protocol, [init, response], [session.exponent, fieldOf(init, "share")]),
            }
          : waiting;
      return { progress, sent: [response.term], story: `accepts ${story}, sends response` };
    },
  );
}

function acceptResponse(
  protocol: Protocol,
  session: Session,
  { init }: Progress,
  knowledge: Knowledge,
  choices: Choices,
): readonly Step[] {
  if (init === undefined) return [];
  return acceptedMessages(protocol, session, init, knowledge, choices).flatMap(
    ({ message: response, peerKey, story }) => {
      const { version } = response;
      if (!speaks(protocol, session, version, "response")) return [];
      const kemKey = response.values.get("kemKey");
      const values = {
        handshakeId: handshakeIdOf(init),
        kemCiphertext: kemKey && encapsulate(kemKey, session.kemPrivate),
      };
      const final = makeMessage(protocol, "final", version, values);
      const keys = keysOf(protocol, [init, response, final], [session.exponent, fieldOf(response, "share")]);
      const { term } = signed(protocol, [session.self, peerKey], [init, response], "final", version, values);
      return {
        progress: { at: "committed", init, response, final, keys, peerKey },
        sent: [term, makeRecord(keys.initiator, name(`secret of ${session.label}`))],
        story: `accepts ${story}, uses the keys, sends final and a record`,
      };
    },
  );
}

function acceptFinal(
  protocol: Protocol,
  session: Session,
  progress: Progress,
  knowledge: Knowledge,
  choices: Choices,
): readonly Step[] {
  const { init, response, peerKey } = progress;
  if (init === undefined || response === undefined || peerKey === undefined) return [];
  const finals = acceptedFinals(protocol, session, { init, response, peerKey }, knowledge, choices);
  return finals.map(({ message: final, story }) => {
    const keys = keysOf(protocol, [init, response, final], [session.exponent, fieldOf(init, "share")]);
    return {
      progress: { ...progress, at: "committed", final, keys },
      sent: [makeConfirm(protocol, final.version, handshakeIdOf(init), keys.responder).term],
      story: `accepts ${story}, uses the keys, sends confirm`,
    };
  });
}

/** The first record under the new key tells the initiator that the responder has that key too. */
function acceptRecord(progress: Progress, knowledge: Knowledge): readonly Step[] {
  const key = progress.keys?.responder;
  if (key === undefined) return [];
  const isAvailable = knowledge.has(key) || knowledge.sealed.some(({ parts }) => parts[0] === key);
  return isAvailable
    ? [{ progress: { ...progress, at: "proven" }, sent: [], story: "accepts a first record under its receive key" }]
    : [];
}

/** Whether the session continues in this version when it gets a message of this kind. */
function speaks({ strictAt }: Protocol, { release }: Session, version: Version, kind: "init" | "response"): boolean {
  if (version === 3) return release !== "old";
  return release !== "strict" || !strictAt.includes(kind);
}

/** Makes the next message of an exchange, with its signature. */
function signed(
  protocol: Protocol,
  [self, peerKey]: readonly [Node, Term],
  before: readonly Message[],
  kind: Role,
  version: Version,
  values: Values,
): Message {
  const content = signedContent(protocol, kind, [...before, makeMessage(protocol, kind, version, values)]);
  return makeMessage(protocol, kind, version, { ...values, signature: authenticate(protocol, self, peerKey, content) });
}
