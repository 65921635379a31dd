/**
 * Searches for attacks on the protocol. The attacker is the network: it gets every message, and
 * only messages that it can make arrive (Dolev and Yao). The search tries all runs with a bounded
 * number of sessions.
 *
 * **Problem.** Find a run of honest nodes that breaks a law of `claims.ts`, or show that there is
 * none within the bound. The attacker can make infinitely many messages, and far too many runs to
 * try one by one.
 *
 * **Bound.** A `Scenario` lists the sessions between honest nodes. There is also a corrupted node C
 * with an endorsed certificate, whose key the attacker has. Each honest node has one session with C
 * for each role and each offer of C: its own nonce and share, or those of any honest session. If
 * the scenario says so, the key of any honest node may leak at any moment, and the attacker can
 * then act as that node too. The attacker makes one nonce and one exponent.
 *
 * **Commands.** In every state the attacker tries to forward a command to each honest node, under
 * every key it has, in the name of an honest client if the protocol allows that.
 *
 * **Reductions.** None of them loses an attack within the bound:
 *
 * 1. Knowledge only grows. So everything that is sent without being asked is sent at the start, and
 *    sessions with C continue as soon as they can. No law is claimed for these, so this only helps
 *    the attacker. A state is how far each session has come, so runs that differ only in the order
 *    of independent steps lead to one state.
 * 2. Fields that the receiver checks have only the right value. Lengths are fixed, so no field is
 *    taken for one of another kind. A signature was seen, is the twin of one that was seen, or is
 *    made with a known key. Scenarios with leaks have no twins. There, a session whose honest
 *    peer's key has leaked continues with genuine messages only, and the attacker's own messages go
 *    to further sessions.
 * 3. Nonce and share come together: both copied, both new, or one of them new. Shares may also be
 *    raised to the attacker's exponent. Mixing two honest offers cannot help, because honest nodes
 *    sign them as pairs.
 * 4. One nonce and one exponent of the attacker are enough, because honest nodes only compare for
 *    equality.
 *
 * **Not modelled:** other algebra, lengths, time, and the state machine that decides which sessions
 * run. `test/exploration` explores that one.
 */
import { type Breach, findBreach, originsOfCommands } from "./claims.js";
import { Knowledge } from "./knowledge.js";
import { CONSTANTS, makeNode, type Node } from "./messages.js";
import type { Law, Protocol } from "./protocol.js";
import {
  begin,
  type Choices,
  makeSession,
  type Offer,
  type Progress,
  type Session,
  type Step,
  steps,
} from "./session.js";
import { exp, name, raise } from "./term.js";

export interface Scenario {
  readonly name: string;
  /** Pairs of initiator and responder. Each gives one session at either end. */
  readonly exchanges: readonly (readonly [string, string])[];
  /** Whether the node keys of honest nodes may leak. */
  readonly leaks: boolean;
}

export interface World {
  readonly protocol: Protocol;
  readonly honest: readonly Node[];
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
}

/** Immutable. The arrays have one element for each session. */
export interface State {
  readonly progress: readonly Progress[];
  /**
   * Whether the laws hold for the session: it committed with an honest peer whose key had not
   * leaked.
   */
  readonly claimed: readonly boolean[];
  /** Whether the session's own key had leaked when it committed. */
  readonly ownLeaked: readonly boolean[];
  readonly leaked: ReadonlySet<Node>;
  readonly knowledge: Knowledge;
  /** How the search first reached this state. */
  readonly story: readonly string[];
}

export interface Result {
  readonly states: number;
  readonly steps: number;
  /**
   * The sessions that committed in some run. If nobody gets that far, the search proves nothing.
   */
  readonly committed: ReadonlySet<string>;
  /** Who honest nodes believed had sent the commands that the attacker forwarded. */
  readonly origins: ReadonlySet<string>;
  readonly attack: (Breach & { readonly trace: string }) | undefined;
}

const CORRUPTED = makeNode("C");
/** A session with a node whose key has not leaked yet. */
const ASLEEP: Step = { progress: { at: "start" }, sent: [], story: "" };
const ATTACKER_EXPONENT = name("x[attacker]");
const ATTACKER_OFFER: Offer = { label: "the attacker", nonce: name("n[attacker]"), share: exp(ATTACKER_EXPONENT) };

export interface SearchOptions {
  /** Look only for breaches of this law. */
  readonly law?: Law;
  /** Stop after this many states, as if there were no attack. By default never. */
  readonly statesMax?: number;
}

/** Searches breadth first, so the attack that it finds has the fewest steps. */
export function search(protocol: Protocol, scenario: Scenario, { law, statesMax }: SearchOptions = {}): Result {
  const world = makeWorld(protocol, scenario);
  const first = start(world);
  const seen = new Set([keyOf(first)]);
  const committed = new Set<string>();
  const origins = new Set(originsOfCommands(world, first));
  let frontier = [first];
  let stepCount = 0;
  while (frontier.length > 0 && seen.size <= (statesMax ?? Number.POSITIVE_INFINITY)) {
    const next: State[] = [];
    for (const before of frontier) {
      for (const { state, moved } of successors(world, before)) {
        stepCount += 1;
        const breach = findBreach(world, before, state, moved);
        if (breach !== undefined && breach.law === (law ?? breach.law))
          return { states: seen.size, steps: stepCount, committed, origins, attack: withTrace(world, state, breach) };
        if (moved !== undefined && state.claimed[moved] === true) committed.add(world.sessions[moved]?.label ?? "");
        const key = keyOf(state);
        if (seen.has(key)) continue;
        seen.add(key);
        next.push(state);
        for (const origin of originsOfCommands(world, state)) origins.add(origin);
      }
    }
    frontier = next;
  }
  return { states: seen.size, steps: stepCount, committed, origins, attack: undefined };
}

function makeWorld(protocol: Protocol, { exchanges, leaks }: Scenario): World {
  const honest = [...new Set(exchanges.flat())].map(makeNode);
  const node = (label: string): Node => honest.find((one) => one.label === label) ?? CORRUPTED;
  const between = exchanges.flatMap(([initiator, responder], index) => {
    const nth = String(1 + exchanges.slice(0, index).filter(([i, r]) => i === initiator && r === responder).length);
    const self = node(initiator);
    const peer = node(responder);
    return [
      makeSession(protocol, { self, peer, role: "initiator", nth }),
      makeSession(protocol, { self: peer, peer: self, role: "responder", nth }),
    ];
  });
  const offered = new Map<Session, Choices>();
  const certificates = [...honest, CORRUPTED];
  const rules = { signatures: "made or seen", twins: !leaks } as const;
  const offers = [ATTACKER_OFFER, ...between.map(({ own }) => own)];
  for (const peer of leaks ? [CORRUPTED, ...honest] : [CORRUPTED]) {
    for (const self of honest) {
      if (self === peer) continue;
      for (const [index, offer] of offers.entries()) {
        if (peer !== CORRUPTED && index > 0 && between[index - 1]?.self !== peer) continue;
        const nth = peer === CORRUPTED ? `${index + 1}` : `leak ${index + 1}`;
        const only: Choices = { offers: [offer], certificates: [peer], ...rules };
        offered.set(makeSession(protocol, { self, peer, role: "initiator", nth }), only);
        offered.set(makeSession(protocol, { self, peer, role: "responder", nth }), only);
      }
    }
  }
  const sessions = [...between, ...offered.keys()];
  const choices: Choices = { offers: offersOf(sessions), certificates, ...rules };
  const choicesOfLeaked: Choices = { ...choices, signatures: "seen" };
  return { protocol, honest, sessions, between: between.length, offered, choices, choicesOfLeaked, leaks };
}

/** Returns the attacker's offers (reduction 3 above). */
function offersOf(sessions: readonly Session[]): readonly Offer[] {
  const { nonce, share } = ATTACKER_OFFER;
  const offers = sessions.flatMap(({ own }) => [
    own,
    { label: `${own.label} with the attacker's nonce`, nonce, share: own.share },
    { label: `${own.label} with the attacker's share`, nonce: own.nonce, share },
    { label: `${own.label} with the attacker's nonce, raised`, nonce, share: raise(own.share, ATTACKER_EXPONENT) },
  ]);
  const different = new Map([ATTACKER_OFFER, ...offers].map((offer) => [`${offer.nonce.id}/${offer.share.id}`, offer]));
  return [...different.values()];
}

function start(world: World): State {
  const begun = world.sessions.map((session, index) =>
    index < world.between || session.peer === CORRUPTED ? begin(world.protocol, session) : ASLEEP,
  );
  const people = [...world.honest, CORRUPTED].flatMap(({ id, publicKey, certificate }) => [id, publicKey, certificate]);
  const own = [CORRUPTED.privateKey, ATTACKER_EXPONENT, ATTACKER_OFFER.nonce];
  return saturate(world, {
    progress: begun.map(({ progress }) => progress),
    claimed: begun.map(() => false),
    ownLeaked: begun.map(() => false),
    leaked: new Set(),
    knowledge: Knowledge.of([...CONSTANTS, ...people, ...own, ...begun.flatMap(({ sent }) => sent)]),
    story: [],
  });
}

/**
 * Returns every state one step away: a session between honest nodes takes a message, or a key
 * leaks.
 */
function* successors(
  world: World,
  state: State,
): Generator<{ readonly state: State; readonly moved: number | undefined }> {
  for (const [index, session] of world.sessions.entries()) {
    if (index >= world.between) break;
    const progress = state.progress[index];
    if (progress === undefined) continue;
    const choices = state.leaked.has(session.peer) ? world.choicesOfLeaked : world.choices;
    for (const step of steps(world.protocol, session, progress, state.knowledge, choices)) {
      yield { state: saturate(world, take(world, state, index, step)), moved: index };
    }
  }
  if (!world.leaks) return;
  for (const node of world.honest) {
    if (state.leaked.has(node)) continue;
    const leaked = new Set([...state.leaked, node]);
    const story = [...state.story, `${node.label}'s long-term key leaks`];
    const knowledge = state.knowledge.with([node.privateKey]);
    yield { state: saturate(world, { ...state, leaked, knowledge, story }), moved: undefined };
  }
}

function take(world: World, state: State, index: number, { progress, sent, story }: Step): State {
  const session = world.sessions[index];
  if (session === undefined) throw new RangeError("no such session");
  const commits = progress.at === "committed" && state.progress[index]?.at !== "committed";
  const isClaimed = session.peer !== CORRUPTED && !state.leaked.has(session.peer);
  return {
    ...state,
    progress: state.progress.with(index, progress),
    claimed: commits ? state.claimed.with(index, isClaimed) : state.claimed,
    ownLeaked: commits ? state.ownLeaked.with(index, state.leaked.has(session.self)) : state.ownLeaked,
    knowledge: state.knowledge.with(sent),
    story: index < world.between ? [...state.story, `${session.label} ${story}`] : state.story,
  };
}

/** Lets the sessions with the corrupted node take every step they can (reduction 1 above). */
function saturate(world: World, from: State): State {
  let state = from;
  for (let isChanging = true; isChanging; ) {
    isChanging = false;
    for (const [index, session] of world.sessions.entries()) {
      const progress = state.progress[index];
      const choices = world.offered.get(session);
      if (progress === undefined || choices === undefined) continue;
      if (session.peer !== CORRUPTED && !state.leaked.has(session.peer)) continue;
      const [step] = nextOf(world, session, progress, choices, state.knowledge);
      if (step === undefined) continue;
      state = take(world, state, index, step);
      isChanging = true;
    }
  }
  return state;
}

function nextOf(
  world: World,
  session: Session,
  progress: Progress,
  choices: Choices,
  knowledge: Knowledge,
): readonly Step[] {
  if (session.role === "initiator" && progress.at === "start") return [begin(world.protocol, session)];
  return steps(world.protocol, session, progress, knowledge, choices);
}

/** Names a state. Two states with one name have the same future. */
function keyOf({ progress, claimed, ownLeaked, leaked }: State): string {
  const parts = progress.map(({ at, init, response }) => `${at}${init?.term.id ?? ""}:${response?.term.id ?? ""}`);
  return [
    ...parts,
    claimed.map(Number).join(""),
    ownLeaked.map(Number).join(""),
    ...[...leaked].map((n) => n.label).toSorted(),
  ].join();
}

function withTrace({ protocol }: World, { story }: State, breach: Breach): Breach & { readonly trace: string } {
  const lines = story.map((line, index) => `  ${index + 1}. ${line}`);
  return {
    ...breach,
    trace: [`attack on ${protocol.name} (${breach.law}):`, ...lines, `  => ${breach.story}`].join("\n"),
  };
}
