/**
 * Explores everything that two real channels can do. An adversary schedules the network: it decides
 * which frame arrives next, which one is lost, changed or comes twice, when a timer runs out, when
 * a side wants new keys, and when an old end is upgraded. The search tries all schedules within a
 * budget, until no action leads to a new state.
 *
 * Two schedules count as one state only if they have the same future. So a state consists of the
 * inputs of both channels that had an effect, with their times (`end.ts`), the bytes under way, the
 * clock and the rest of the budget. The order of independent steps makes no difference, and neither
 * do refused replays. When nothing is left of any exchange, the past is forgotten (`Run.isClean`).
 *
 * Laws:
 * - No key seals twice with one nonce.
 * - From every state, if the network behaves from then on, both ends get common keys. Until then
 *   they are never both ESTABLISHED with different keys for longer than the time-out.
 * - After that, no ephemeral private key is left, and the keys have the newest common version.
 * - An end of version 3 whose peer has always known that version never completes version 2. Its
 *   keys stay secret if either half is broken afterwards.
 *
 * These laws also hold without two rules of the protocol, which `retries.test.ts` checks: the
 * collision rule, and the responder's own attempt when no final comes.
 *
 * Good behaviour is one of the actions in each state. So the second law can be read off the
 * explored graph.
 */
import { other } from "../harness.js";
import { HANDSHAKE_TIMEOUT_MS } from "./end.js";
import { type Action, type Budget, Run, type Setup, SIDES } from "./run.js";

export interface Explored {
  readonly states: number;
  readonly actions: number;
  /** States in which nothing more can happen. */
  readonly ends: number;
  /**
   * The longest time until both ends have common keys, in milliseconds, once the network behaves.
   */
  readonly recoveryMsMax: number;
  /** The longest time for which both ends were ESTABLISHED with different keys after that. */
  readonly differentMsMax: number;
}

interface State {
  readonly run: Run;
  /** The state from which the search first reached this one. */
  readonly before: State | undefined;
  readonly by: Action | undefined;
  /**
   * Where good behaviour leads in one step, and after what time; undefined if nothing is left to
   * do.
   */
  good: { readonly key: string; readonly ms: number } | undefined;
}

/** What happens to a state under good behaviour. */
interface Recovery {
  readonly ms: number;
  readonly differentMs: number;
}

/**
 * Good behaviour needs fewer steps than this from any state. After more, it must be going in a
 * circle.
 */
const STEPS_MAX = 200;
/**
 * Two exchanges may collide, and each side may lose its last message, with a pause before each new
 * attempt.
 */
const RECOVERY_MS_MAX = 3 * HANDSHAKE_TIMEOUT_MS;

/**
 * Explores all schedules within the budget.
 * @throws {Error} with the schedule that breaks a law.
 */
export function explore(budget: Budget, setup: Setup): Explored {
  const first: State = { run: Run.start(budget, setup), before: undefined, by: undefined, good: undefined };
  const states = new Map([[first.run.key, first]]);
  let actions = 0;
  let ends = 0;
  // A map is walked in the order of insertion, also for what is added meanwhile. So this is breadth
  // first.
  for (const state of states.values()) {
    const { run } = state;
    within(state, () => checkNonces(run));
    within(state, () => checkHybrid(run, setup));
    if (run.actions.length === 0) ends += 1;
    const good = goodAction(run);
    for (const by of run.actions) {
      actions += 1;
      const next = within(state, () => run.take(by));
      const { key } = next;
      if (good !== undefined && show(by) === show(good)) state.good = { key, ms: next.nowMs - run.nowMs };
      if (!states.has(key)) states.set(key, { run: next, before: state, by, good: undefined });
    }
  }
  let recoveryMsMax = 0;
  let differentMsMax = 0;
  for (const { ms, differentMs } of recoveriesOf(states).values()) {
    recoveryMsMax = Math.max(recoveryMsMax, ms);
    differentMsMax = Math.max(differentMsMax, differentMs);
  }
  return { states: states.size, actions, ends, recoveryMsMax, differentMsMax };
}

/**
 * Returns the action of a good network: the oldest frame arrives, or else the next timer runs out.
 */
function goodAction(run: Run): Action | undefined {
  const [oldest] = run.inFlight;
  if (oldest !== undefined) return { type: "deliver", frame: oldest.name };
  const side = run.timer("high") < run.timer("low") ? "high" : "low";
  return Number.isFinite(run.timer(side)) ? { type: "tick", side } : undefined;
}

function isSettled(run: Run): boolean {
  return run.isEstablished && run.hasMatchingKeys && SIDES.every((side) => !run.ends[side].seen.isInExchange);
}

/** Checks the second law for every state. */
function recoveriesOf(states: ReadonlyMap<string, State>): ReadonlyMap<string, Recovery> {
  const recoveries = new Map<string, Recovery>();
  for (const from of states.keys()) {
    const path: { readonly key: string; readonly state: State }[] = [];
    let key = from;
    while (!recoveries.has(key)) {
      const state = states.get(key);
      if (state === undefined) throw new Error("good behaviour leads out of the explored states");
      path.push({ key, state });
      if (path.length > STEPS_MAX) throw new Error(`a circle after ${scheduleOf(state)}`);
      if (state.good === undefined) break;
      key = state.good.key;
    }
    let later = recoveries.get(key);
    for (const { key: at, state } of path.toReversed()) {
      later = within(state, () => recoveryOf(state, later));
      recoveries.set(at, later);
    }
  }
  return recoveries;
}

function recoveryOf({ run, good }: State, later: Recovery | undefined): Recovery {
  if (good === undefined || later === undefined) return finish(run);
  const isDifferent = run.isEstablished && !run.hasMatchingKeys;
  const differentMs = isDifferent ? good.ms + later.differentMs : 0;
  if (differentMs > HANDSHAKE_TIMEOUT_MS) throw new Error(`ESTABLISHED with different keys for ${differentMs} ms`);
  const ms = isSettled(run) ? 0 : good.ms + later.ms;
  if (ms > RECOVERY_MS_MAX) throw new Error(`common keys only after ${ms} ms`);
  return { ms, differentMs };
}

/**
 * When nothing is left to do, both ends must hear each other. If nobody has wanted a channel so
 * far, somebody does now.
 */
function finish(start: Run): Recovery {
  let run = start;
  for (let step = 0; !isSettled(run) || run.inFlight.length > 0; step++) {
    if (step > STEPS_MAX) throw new Error("no common keys");
    const action = goodAction(run);
    if (action === undefined && run.isWanted) throw new Error("at rest without common keys");
    run = run.take(action ?? { type: "initiate", side: "low" });
  }
  const ms = run.nowMs - start.nowMs;
  const common = Math.min(...SIDES.map((side) => run.ends[side].program.version));
  for (const side of SIDES) {
    if (run.ends[side].seen.version !== common) throw new Error(`${side} does not end with version ${common}`);
    if (run.ends[side].seen.liveShares > 0) throw new Error(`${side} still has an ephemeral private key`);
  }
  for (const [side, peer] of [
    ["low", "high"],
    ["high", "low"],
  ] as const) {
    const before = run.ends[peer].seen.recordsOpened;
    run = run.take({ type: "seal", side });
    for (const { name } of run.inFlight) run = run.take({ type: "deliver", frame: name });
    if (run.ends[peer].seen.recordsOpened === before) throw new Error(`${peer} cannot open what ${side} seals`);
  }
  checkNonces(run);
  return { ms, differentMs: 0 };
}

function checkNonces(run: Run): void {
  for (const side of SIDES) {
    if (run.ends[side].seen.repeatedNonces > 0) throw new Error(`${side} sealed twice with one key and nonce`);
  }
}

function checkHybrid(run: Run, { old }: Setup): void {
  for (const side of SIDES) {
    const { program, seen } = run.ends[side];
    if (program.version === 2 || other(side) === old) continue;
    if (seen.hadVersion2) throw new Error(`a downgrade of ${side}`);
    const [half] = seen.fallsWith;
    if (seen.isOpen && half !== undefined) throw new Error(`keys of ${side} fall if ${half} is broken`);
  }
}

/** Names the schedule in an error, so anyone can repeat it. */
function within<T>(state: State, check: () => T): T {
  try {
    return check();
  } catch (error) {
    throw new Error(`${error instanceof Error ? error.message : "failed"} after ${scheduleOf(state)}`, {
      cause: error,
    });
  }
}

function scheduleOf(state: State): string {
  const actions: string[] = [];
  for (let at: State | undefined = state; at?.by !== undefined; at = at.before) actions.unshift(show(at.by));
  return actions.join(", ");
}

function show(action: Action): string {
  return `${action.type} ${"side" in action ? action.side : action.frame}${"change" in action ? ` with ${action.change}` : ""}`;
}
