/**
 * Checks the laws of docs/spec/channel.md §7 for one step of a run. A law holds for a session if
 * its peer is honest, and the peer's node key had not leaked when the session committed. The
 * session's own key may have leaked before (key-compromise impersonation), and any key may leak
 * later (forward secrecy). One half of the secret may be broken later too.
 */
import { fieldOf, makeCommand } from "./messages.js";
import type { Law } from "./protocol.js";
import type { State } from "./search.js";
import type { Progress, Session } from "./session.js";
import type { Term } from "./term.js";
import type { World } from "./world.js";

export interface Breach {
  readonly law: Law;
  readonly story: string;
}

/**
 * Returns the broken laws in `state`, which session `moved` has led to. If `moved` is undefined, an
 * event such as a leak has led to it.
 * @param before - The state before that step. Agreement asks what others had done by then.
 */
export function findBreaches(world: World, before: State, state: State, moved: number | undefined): readonly Breach[] {
  const moving = moved === undefined ? undefined : world.sessions[moved];
  const isClaimed = moved !== undefined && moving !== undefined && state.claimed[moved] === true;
  return [
    ...versionBreaches(world, state),
    keyBreach(world, state),
    originBreach(world, state),
    isClaimed ? agreementBreach(world, before, state, moved, moving) : undefined,
    secrecyBreach(world, state, moved),
  ].filter((breach) => breach !== undefined);
}

/**
 * A session must not have keys of version 2 if both nodes knew version 3 when it started. A strict
 * session must never have them, even with the corrupted node or after a leak.
 */
function versionBreaches({ sessions }: World, { progress, claimed, bothNew }: State): readonly Breach[] {
  return sessions.flatMap(({ label, release }, index): readonly Breach[] => {
    const own = progress[index];
    if (own?.keys === undefined || own.response?.version !== 2) return [];
    const story = `${label} has keys of version 2`;
    if (release === "strict") return [{ law: "required version", story }];
    return claimed[index] === true && bothNew[index] === true ? [{ law: "no downgrade", story }] : [];
  });
}

/** The attacker must not know the key of either direction, even after all node keys have leaked. */
function secrecyBreach(
  world: World,
  { progress, claimed, knowledge, ownLeaked, broken }: State,
  moved: number | undefined,
): Breach | undefined {
  for (const [index, session] of world.sessions.entries()) {
    const keys = progress[index]?.keys;
    if (claimed[index] !== true || keys === undefined) continue;
    if (!knowledge.has(keys.initiator) && !knowledge.has(keys.responder)) continue;
    const story = `the attacker has keys of ${session.label}`;
    if (broken.size > 0) return { law: "secrecy after a break", story };
    if (moved === undefined) return { law: "forward secrecy", story };
    return { law: ownLeaked[index] === true ? "key-compromise impersonation" : "secrecy", story };
  }
  return undefined;
}

/**
 * Returns who honest nodes believe has sent the commands that the attacker can forward now. A
 * corrupted backup can forward what it likes, and so can the thief of a node's key.
 */
export function originsOfCommands({ protocol, sessions }: World, { progress, knowledge }: State): readonly string[] {
  return sessions.flatMap(({ role, peer }, index) => {
    const { at = "start", keys } = progress[index] ?? {};
    if (keys === undefined || at === "start" || at === "waiting") return [];
    const receiveKey = role === "initiator" ? keys.responder : keys.initiator;
    if (!knowledge.has(makeCommand(protocol, receiveKey))) return [];
    return [protocol.originOfCommand === "forwarder" ? peer.label : "a client"];
  });
}

/**
 * The attacker must be able to forward only in the names of nodes whose keys it has. Old keys that
 * become known later are a matter of forward secrecy.
 */
function originBreach(world: World, state: State): Breach | undefined {
  const corrupted = new Set(["C", ...[...state.leaked].map(({ label }) => label)]);
  const victim = originsOfCommands(world, state).find((origin) => !corrupted.has(origin));
  if (victim === undefined) return undefined;
  return { law: "origin of a command", story: `a command is taken for one of ${victim}, who has sent none` };
}

/**
 * Two nodes with a common key must be each other's peers. This holds for all sessions, also those
 * with the corrupted node.
 */
function keyBreach(world: World, { progress }: State): Breach | undefined {
  const holders = new Map<Term, Session>();
  for (const [index, session] of world.sessions.entries()) {
    const own = progress[index];
    if (own?.keys === undefined || own.at === "start" || own.at === "waiting") continue;
    const key = session.role === "initiator" ? own.keys.initiator : own.keys.responder;
    const heldBy = [holders.get(own.keys.initiator), holders.get(own.keys.responder)];
    for (const other of heldBy) {
      if (other === undefined || haveSameEnds(session, other)) continue;
      return { law: "unknown key share", story: `${session.label} and ${other.label} have a key in common` };
    }
    holders.set(key, session);
  }
  return undefined;
}

/**
 * Checks that both ends agree on ids, roles, shares, nonces, offer, version and ML-KEM key, and
 * that one session of the peer belongs to only one session here.
 *
 * They also agree on the ciphertext and the keys, except when the initiator commits. An attacker
 * can replace the signature of the response by its twin, which changes the transcript hash. Then
 * the responder refuses the final, and no record ever proves the initiator's keys. For the attacker
 * that is the same as losing the final.
 */
function agreementBreach(
  world: World,
  before: State,
  state: State,
  moved: number,
  session: Session,
): Breach | undefined {
  const own = state.progress[moved];
  if (own === undefined || own.at === "start" || own.at === "waiting") return undefined;
  const law: Law = own.at === "proven" ? "agreement on confirm" : `agreement of the ${session.role}`;
  // An initiator commits before its responder does. In all other cases the peer has committed.
  const isFirstWord = session.role === "initiator" && own.at === "committed";
  const enough: readonly Progress["at"][] = isFirstWord ? ["waiting", "committed", "proven"] : ["committed", "proven"];
  const partners = world.sessions.flatMap((other, index) => {
    const progress = before.progress[index];
    if (progress === undefined || !areEnds(session, other) || !enough.includes(progress.at)) return [];
    return agree(agreedBy(own, !isFirstWord), agreedBy(progress, !isFirstWord)) ? [index] : [];
  });
  const broken = (story: string): Breach => {
    const isKci = state.ownLeaked[moved] === true;
    return { law: isKci ? "key-compromise impersonation" : law, story: `${session.label}: ${story}` };
  };
  if (partners.length === 0)
    return broken("no session of its peer has run with the same ids, roles, nonces, shares and keys");
  // One session of the peer must not belong to two sessions here.
  const twin = world.sessions.findIndex((other, index) => {
    if (index === moved || other.self !== session.self || other.role !== session.role || state.claimed[index] !== true)
      return false;
    return agree(agreedBy(own, false), agreedBy(state.progress[index], false));
  });
  if (twin >= 0 && partners.length < 2) return broken(`shares its peer's run with ${world.sessions[twin]?.label}`);
  return undefined;
}

function areEnds(one: Session, other: Session): boolean {
  return one.self === other.peer && one.peer === other.self && one.role !== other.role;
}

/** Whether two sessions belong to the same two nodes. */
function haveSameEnds(one: Session, other: Session): boolean {
  return (one.self === other.self && one.peer === other.peer) || (one.self === other.peer && one.peer === other.self);
}

type Agreed = readonly (Term | undefined)[];

/** Returns what two ends must agree on besides their roles. */
function agreedBy(progress: Progress | undefined, withKeys: boolean): Agreed | undefined {
  const { init, response, final, keys } = progress ?? {};
  if (init === undefined || response === undefined) return undefined;
  return [
    ...(["initiator", "responder", "mark", "nonce", "share"] as const).map((field) => fieldOf(init, field)),
    ...(["version", "nonce", "share", "kemKey"] as const).map((field) => response.values.get(field)),
    ...(withKeys ? [final?.values.get("kemCiphertext"), keys?.initiator, keys?.responder] : []),
  ];
}

function agree(one: Agreed | undefined, other: Agreed | undefined): boolean {
  return one !== undefined && other !== undefined && one.every((term, index) => term === other[index]);
}
