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
 * for each role, each version and each offer of C: its own nonce, share and ML-KEM values, or those
 * of any honest session. If the scenario says so, the key of any honest node may leak at any
 * moment, and the attacker can then act as that node too.
 *
 * **Upgrades.** A node that has sessions of the old and of the new release is upgraded at any
 * moment, and keeps its key. Then its old sessions stop, and its new ones may start.
 *
 * **Breaks.** If the scenario says so, a half is broken at any moment. A broken curve gives the
 * attacker every exponent and every node key, so nothing is claimed for sessions that commit later.
 * Broken ML-KEM gives it every private key and seed of ML-KEM, and all laws must still hold.
 *
 * **Commands.** In every state the attacker tries to forward a command to each honest node, under
 * every key it has, in the name of an honest client if the protocol allows that.
 *
 * **Reductions.** None of them loses an attack within the bound:
 *
 * 1. Knowledge only grows. So inits are sent at the start, unless they wait for an upgrade, and
 *    sessions with C continue as soon as they can. No secrecy or agreement is claimed for these, so
 *    this only helps the attacker. A state is how far each session has come, so runs that differ
 *    only in the order of independent steps lead to one state.
 * 2. Fields that the receiver checks have only the right value. Lengths are fixed, so no field is
 *    taken for one of another kind. A signature was seen, is the twin of one that was seen, or is
 *    made with a known key. Scenarios with leaks have no twins. There, a session whose honest
 *    peer's key has leaked continues with genuine messages only, and the attacker's own messages go
 *    to further sessions.
 * 3. Nonce and share come together: both copied, both new, or one of them new. Shares may also be
 *    raised to the attacker's exponent. Mixing two honest offers cannot help, because honest nodes
 *    sign them as pairs. The ML-KEM key is that of the same offer, or the attacker's.
 * 4. One nonce, exponent, ML-KEM key and seed of the attacker are enough, because honest nodes only
 *    compare for equality.
 * 5. A responder gets only ciphertexts for its own ML-KEM key. Any other gives it a secret that
 *    nobody knows, which helps the attacker less than a ciphertext of its own.
 *
 * **Not modelled:** other algebra, lengths, time, and the state machine that decides which sessions
 * run. `test/exploration` explores that one. An end does not become strict during an exchange, and
 * a random nonce never begins with the mark.
 */
import { ATTACKER_VALUES } from "./attacker.js";
import { type Breach, findBreaches, originsOfCommands } from "./claims.js";
import { Knowledge } from "./knowledge.js";
import { CONSTANTS, type Node } from "./messages.js";
import type { Half, Law, Protocol, Version } from "./protocol.js";
import { begin, type Progress, type Session, type Step, steps } from "./session.js";
import { CORRUPTED, makeWorld, type Scenario, type World } from "./world.js";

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
  /** Whether both nodes knew version 3 when the session sent its first message. */
  readonly bothNew: readonly boolean[];
  readonly leaked: ReadonlySet<Node>;
  /** The nodes that run the old release now. */
  readonly old: ReadonlySet<Node>;
  readonly broken: ReadonlySet<Half>;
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
  /** The versions in which these sessions committed. */
  readonly versions: ReadonlySet<Version>;
  /** Who honest nodes believed had sent the commands that the attacker forwarded. */
  readonly origins: ReadonlySet<string>;
  readonly attack: (Breach & { readonly trace: string }) | undefined;
}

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
  const versions = new Set<Version>();
  const origins = new Set(originsOfCommands(world, first));
  let frontier = [first];
  let stepCount = 0;
  const result = (attack?: Result["attack"]): Result => ({
    states: seen.size,
    steps: stepCount,
    committed,
    versions,
    origins,
    attack,
  });
  while (frontier.length > 0 && seen.size <= (statesMax ?? Number.POSITIVE_INFINITY)) {
    const next: State[] = [];
    for (const before of frontier) {
      for (const { state, moved } of successors(world, before)) {
        stepCount += 1;
        const breach = findBreaches(world, before, state, moved).find((one) => one.law === (law ?? one.law));
        if (breach !== undefined) return result(withTrace(world, state, breach));
        if (moved !== undefined && state.claimed[moved] === true) {
          committed.add(world.sessions[moved]?.label ?? "");
          versions.add(state.progress[moved]?.response?.version ?? 2);
        }
        const key = keyOf(state);
        if (seen.has(key)) continue;
        seen.add(key);
        next.push(state);
        for (const origin of originsOfCommands(world, state)) origins.add(origin);
      }
    }
    frontier = next;
  }
  return result();
}

function start(world: World): State {
  const { protocol, sessions, honest, old, upgrading } = world;
  const people = [...honest, CORRUPTED].flatMap(({ id, publicKey, certificate }) => [id, publicKey, certificate]);
  const never = sessions.map(() => false);
  let state: State = {
    progress: sessions.map(() => ({ at: "start" })),
    ...{ claimed: never, ownLeaked: never, bothNew: never },
    ...{ leaked: new Set(), old, broken: new Set() },
    knowledge: Knowledge.of([...CONSTANTS, ...people, CORRUPTED.privateKey, ...ATTACKER_VALUES]),
    story: [],
  };
  for (const [index, session] of sessions.slice(0, world.between).entries()) {
    const waits = session.release !== "old" && upgrading.length > 0;
    if (session.role === "initiator" && !waits) state = take(world, state, index, begin(protocol, session));
  }
  return saturate(world, { ...state, story: [] });
}

/**
 * Returns every state one step away: a session between honest nodes takes a step, or an event
 * happens.
 */
function* successors(
  world: World,
  state: State,
): Generator<{ readonly state: State; readonly moved: number | undefined }> {
  for (const [index, session] of world.sessions.entries()) {
    if (index >= world.between) break;
    const progress = state.progress[index];
    if (progress === undefined || !isRunning(state, session)) continue;
    const choices = state.leaked.has(session.peer) ? world.choicesOfLeaked : world.choices;
    for (const step of steps(world.protocol, session, progress, state.knowledge, choices)) {
      yield { state: saturate(world, take(world, state, index, step)), moved: index };
    }
  }
  for (const [story, changes] of events(world, state)) {
    yield { state: saturate(world, { ...state, ...changes, story: [...state.story, story] }), moved: undefined };
  }
}

function isRunning({ old }: State, { self, release }: Session): boolean {
  return old.has(self) === (release === "old");
}

/** Returns what can happen besides messages: a key leaks, a node is upgraded, a half is broken. */
function* events(
  world: World,
  { leaked, old, broken, knowledge }: State,
): Generator<readonly [string, Partial<State>]> {
  const { honest, sessions } = world;
  for (const node of world.leaks ? honest : []) {
    if (leaked.has(node)) continue;
    yield [
      `${node.label}'s long-term key leaks`,
      { leaked: new Set([...leaked, node]), knowledge: knowledge.with([node.privateKey]) },
    ];
  }
  for (const node of world.upgrading) {
    if (old.has(node)) yield [`${node.label} is upgraded`, { old: new Set([...old].filter((one) => one !== node)) }];
  }
  for (const half of world.breaks) {
    if (broken.has(half)) continue;
    const thefts = half === "curve" ? honest : [];
    const secrets = sessions.map(({ exponent, kemPrivate }) => (half === "curve" ? exponent : kemPrivate));
    yield [
      `${half === "curve" ? "the curve" : half} is broken`,
      {
        broken: new Set([...broken, half]),
        leaked: new Set([...leaked, ...thefts]),
        knowledge: knowledge.with([...secrets, ...thefts.map(({ privateKey }) => privateKey)]),
      },
    ];
  }
}

function take(world: World, state: State, index: number, { progress, sent, story }: Step): State {
  const session = world.sessions[index];
  if (session === undefined) throw new RangeError("no such session");
  const commits = progress.at === "committed" && state.progress[index]?.at !== "committed";
  const isClaimed = session.peer !== CORRUPTED && !state.leaked.has(session.peer);
  const startsAmongNew =
    state.progress[index]?.at === "start" &&
    index < world.between &&
    !state.old.has(session.self) &&
    !state.old.has(session.peer);
  return {
    ...state,
    bothNew: startsAmongNew ? state.bothNew.with(index, true) : state.bothNew,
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
  for (let isChanging = true; isChanging;) {
    isChanging = false;
    for (const [index, session] of world.sessions.entries()) {
      const progress = state.progress[index];
      const choices = world.offered.get(session);
      if (progress === undefined || choices === undefined || !isRunning(state, session)) continue;
      if (session.peer !== CORRUPTED && !state.leaked.has(session.peer)) continue;
      const [step] = steps(world.protocol, session, progress, state.knowledge, choices);
      if (step === undefined) continue;
      state = take(world, state, index, step);
      isChanging = true;
    }
  }
  return state;
}

/** Names a state. Two states with one name have the same future. */
function keyOf({ progress, claimed, ownLeaked, bothNew, leaked, old, broken }: State): string {
  return [
    ...progress.map(({ at, init, response, final }) =>
      [at, init?.term.id, response?.term.id, final?.term.id].join(":"),
    ),
    ...[claimed, ownLeaked, bothNew].map((flags) => flags.map(Number).join("")),
    ...[leaked, old].map((nodes) =>
      [...nodes]
        .map(({ label }) => label)
        .toSorted()
        .join(""),
    ),
    ...[...broken].toSorted(),
  ].join();
}

function withTrace({ protocol }: World, { story }: State, breach: Breach): Breach & { readonly trace: string } {
  const lines = story.map((line, index) => `  ${index + 1}. ${line}`);
  return {
    ...breach,
    trace: [`attack on ${protocol.name} (${breach.law}):`, ...lines, `  => ${breach.story}`].join("\n"),
  };
}
