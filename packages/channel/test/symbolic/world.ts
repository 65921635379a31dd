/** Turns a scenario into its nodes and sessions. `search.ts` explains the bound that they set. */
import { ATTACKER_OFFER, type Choices, offersOf } from "./attacker.js";
import { makeNode, type Node } from "./messages.js";
import type { Half, Protocol, Release } from "./protocol.js";
import { makeSession, type Session } from "./session.js";

/** One end of an exchange. */
export interface End {
  readonly node: string;
  readonly release: Release;
}

export interface Scenario {
  readonly name: string;
  /** Each exchange gives one session at either end. The attacker may pair them differently. */
  readonly exchanges: readonly (readonly [initiator: End, responder: End])[];
  /** Whether the node keys of honest nodes may leak. */
  readonly leaks: boolean;
  /** The halves that may be broken. By default there are none. */
  readonly breaks?: readonly Half[];
}

export interface World {
  readonly protocol: Protocol;
  readonly honest: readonly Node[];
  /** The nodes that run the old release at the start. */
  readonly old: ReadonlySet<Node>;
  /** The old nodes that may be upgraded. */
  readonly upgrading: readonly Node[];
  /**
   * Sessions between honest nodes, then those with the corrupted node or with a node whose key
   * leaks.
   */
  readonly sessions: readonly Session[];
  readonly between: number;
  /** What the attacker offers in each session with C, or with a node whose key leaks. */
  readonly offered: ReadonlyMap<Session, Choices>;
  readonly choices: Choices;
  /**
   * The peer's key has leaked, but this session gets only genuine messages. Those that the attacker
   * signs go to the sessions in `offered`.
   */
  readonly choicesOfLeaked: Choices;
  readonly leaks: boolean;
  readonly breaks: readonly Half[];
}

export const CORRUPTED = makeNode("C");

export function makeWorld(protocol: Protocol, { exchanges, leaks, breaks = [] }: Scenario): World {
  const honest = [...new Set(exchanges.flat().map(({ node }) => node))].map(makeNode);
  const nodeOf = ({ node }: End): Node => honest.find(({ label }) => label === node) ?? CORRUPTED;
  const between = exchanges.flatMap(([initiator, responder], index) => {
    const earlier = exchanges
      .slice(0, index)
      .filter(([i, r]) => i.node === initiator.node && r.node === responder.node);
    const session = (self: End, peer: End, role: Session["role"]): Session =>
      makeSession(
        protocol,
        { self: nodeOf(self), peer: nodeOf(peer), role, release: self.release },
        `${earlier.length + 1}`,
      );
    return [session(initiator, responder, "initiator"), session(responder, initiator, "responder")];
  });
  const peers = leaks ? [CORRUPTED, ...honest] : [CORRUPTED];
  const rules = { signatures: "made or seen", twins: !leaks } as const;
  const offered = new Map(
    peers.flatMap((peer) =>
      honest.flatMap((self) => (self === peer ? [] : [...sessionsWithAttacker(protocol, self, peer, between, rules)])),
    ),
  );
  const sessions = [...between, ...offered.keys()];
  const certificates = [...honest, CORRUPTED];
  const choices: Choices = { offers: offersOf(sessions), versions: [3, 2], encapsulates: true, certificates, ...rules };
  const choicesOfLeaked: Choices = { ...choices, signatures: "seen" };
  const old = new Set(between.flatMap(({ self, release }) => (release === "old" ? self : [])));
  const upgrading = [...old].filter((node) => between.some(({ self, release }) => self === node && release !== "old"));
  return {
    protocol,
    honest,
    old,
    upgrading,
    sessions,
    between: between.length,
    offered,
    choices,
    choicesOfLeaked,
    leaks,
    breaks,
  };
}

/** Returns the sessions of `self` in which the attacker acts as `peer`, each with one choice. */
function* sessionsWithAttacker(
  protocol: Protocol,
  self: Node,
  peer: Node,
  between: readonly Session[],
  rules: Pick<Choices, "signatures" | "twins">,
): Generator<readonly [Session, Choices]> {
  const copied = between.filter((session) => peer === CORRUPTED || session.self === peer).map(({ own }) => own);
  const releases = new Set(between.filter((session) => session.self === self).map(({ release }) => release));
  for (const release of releases) {
    for (const version of release === "old" ? ([2] as const) : ([3, 2] as const)) {
      for (const [index, offer] of [ATTACKER_OFFER, ...copied].entries()) {
        const nth = `${peer === CORRUPTED ? "" : "leak "}${index + 1} in version ${version}`;
        // An attacker who copies a share also waits for an honest ciphertext to copy.
        const encapsulates = offer === ATTACKER_OFFER;
        const only: Choices = { offers: [offer], versions: [version], encapsulates, certificates: [peer], ...rules };
        yield [makeSession(protocol, { self, peer, role: "initiator", release }, nth), only];
        yield [makeSession(protocol, { self, peer, role: "responder", release }, nth), only];
      }
    }
  }
}
