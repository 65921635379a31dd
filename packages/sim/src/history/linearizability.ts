/**
 * Checks whether a history is linearizable (Herlihy and Wing, 1990). A history is linearizable when
 * all operations can be put in one order that explains every answer, and in which each operation
 * takes effect between its call and its return.
 *
 * The search follows Wing and Gong (1993), with a cache by Lowe (2017). It appends an operation to
 * the order if the answer fits, and takes it back when it finds no next one. It never tries the
 * same set of operations with the same state twice. Operations on different keys are independent,
 * so the search looks at one key at a time.
 *
 * An operation with an unknown outcome can come at any point after its call, or not at all. The
 * search ignores failed operations.
 */
import { ViolationError } from "../violation.js";
import type { Operation } from "./history.js";

/** Describes the operations as a sequential program. */
export interface Model<State, Input, Output> {
  readonly initial: State;
  /**
   * Returns the state after an operation, or undefined when `output` is wrong in this state.
   * Without `output` the answer is unknown, and any answer is right.
   */
  step(state: State, input: Input, output: Output | undefined): State | undefined;
  /** Two states have the same text only if they are equal. */
  textOf(state: State): string;
  /** Operations with different keys must be independent. */
  keyOf(input: Input): string;
}

export type Verdict<Input, Output> =
  | { readonly type: "linearizable" }
  | {
      readonly type: "not-linearizable";
      readonly key: string;
      /** All operations on the key. */
      readonly operations: readonly Operation<Input, Output>[];
      /** The ids of the longest order found. With any further operation, an answer is wrong. */
      readonly longest: readonly number[];
    }
  /** The search took too many steps. Treat this as a failure, because it shows nothing. */
  | { readonly type: "undecided"; readonly key: string; readonly steps: number };

/** So many steps take some seconds. Histories of the simulation need far fewer. */
const STEPS_MAX = 2_000_000;

/** @param options.stepsMax - The most steps of the search for one key. Default 2,000,000. */
export function checkLinearizable<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  { stepsMax = STEPS_MAX }: { readonly stepsMax?: number } = {},
): Verdict<Input, Output> {
  for (const [key, ofKey] of byKey(model, operations)) {
    const verdict = new Search(model, ofKey).run(stepsMax);
    if (verdict === "linearizable") continue;
    if (verdict === "undecided") return { type: "undecided", key, steps: stepsMax };
    return { type: "not-linearizable", key, operations: ofKey, longest: verdict };
  }
  return { type: "linearizable" };
}

/** @throws {ViolationError} `not-linearizable`, `undecided` */
export function requireLinearizable<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
): void {
  const verdict = checkLinearizable(model, operations);
  if (verdict.type === "linearizable") return;
  if (verdict.type === "undecided") {
    const message = `${verdict.steps} steps were not enough to check the operations on ${verdict.key}`;
    throw new ViolationError("undecided", message);
  }
  const lines = verdict.operations.map(
    ({ id, client, input, outcome, invokedMs, returnedMs }) =>
      `  ${id} by ${client}, ${invokedMs} to ${returnedMs} ms: ${JSON.stringify(input)} ${JSON.stringify(outcome)}`,
  );
  const explained = verdict.longest.length;
  throw new ViolationError(
    "not-linearizable",
    `no order explains all answers on ${verdict.key}; the best one explains ${explained}:\n${lines.join("\n")}`,
  );
}

function byKey<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
): Map<string, Operation<Input, Output>[]> {
  const keys = new Map<string, Operation<Input, Output>[]>();
  for (const operation of operations) {
    if (operation.outcome.type === "failed") continue;
    const key = model.keyOf(operation.input);
    const list = keys.get(key);
    if (list === undefined) keys.set(key, [operation]);
    else list.push(operation);
  }
  return keys;
}

/** A call or a return in the list of operations that are not in the order yet. */
interface Event<Input, Output> {
  readonly operation: Operation<Input, Output>;
  /** The index of the operation in this search. */
  readonly index: number;
  /** The return that belongs to a call, if the client got an answer. */
  readonly returns: Event<Input, Output> | undefined;
  readonly isCall: boolean;
  previous: Event<Input, Output> | undefined;
  next: Event<Input, Output> | undefined;
}

class Search<State, Input, Output> {
  readonly #model: Model<State, Input, Output>;
  /** The start of the list. */
  readonly #head: { next: Event<Input, Output> | undefined };
  readonly #ordered = new OrderedSet();
  /** The number of operations that returned and are not in the order yet. */
  #open: number;

  constructor(model: Model<State, Input, Output>, operations: readonly Operation<Input, Output>[]) {
    this.#model = model;
    this.#open = operations.filter(({ outcome }) => outcome.type === "ok").length;
    this.#head = { next: linked(eventsOf(operations)) };
  }

  /** @returns the longest order found when no order contains all operations. */
  run(stepsMax: number): "linearizable" | "undecided" | readonly number[] {
    const seen = new Set<string>();
    const stack: { readonly event: Event<Input, Output>; readonly state: State }[] = [];
    let longest: readonly number[] = [];
    let { initial: state } = this.#model;
    let event = this.#head.next;
    for (let steps = 0; this.#open > 0; steps++) {
      if (steps >= stepsMax) return "undecided";
      if (event === undefined) throw new Error("the list ends with a return");
      if (!event.isCall) {
        // This operation must come now, but its answer does not fit. So an earlier choice was
        // wrong.
        if (stack.length > longest.length) longest = stack.map((each) => each.event.operation.id);
        const last = stack.pop();
        if (last === undefined) return longest;
        this.#takeBack(last.event);
        ({ state } = last);
        event = last.event.next;
        continue;
      }
      const { input, outcome } = event.operation;
      const after = this.#model.step(state, input, outcome.type === "ok" ? outcome.output : undefined);
      if (after !== undefined && this.#isNew(seen, event.index, after)) {
        stack.push({ event, state });
        state = after;
        this.#order(event);
        event = this.#head.next;
      } else event = event.next;
    }
    return "linearizable";
  }

  /** Whether the search has not seen this set of operations with this state before. */
  #isNew(seen: Set<string>, index: number, state: State): boolean {
    this.#ordered.add(index);
    const text = `${this.#ordered.text}|${this.#model.textOf(state)}`;
    this.#ordered.delete(index);
    if (seen.has(text)) return false;
    seen.add(text);
    return true;
  }

  #order(call: Event<Input, Output>): void {
    this.#ordered.add(call.index);
    this.#unlink(call);
    if (call.returns === undefined) return;
    this.#unlink(call.returns);
    this.#open -= 1;
  }

  #takeBack(call: Event<Input, Output>): void {
    this.#ordered.delete(call.index);
    if (call.returns !== undefined) {
      this.#relink(call.returns);
      this.#open += 1;
    }
    this.#relink(call);
  }

  #unlink({ previous, next }: Event<Input, Output>): void {
    if (previous === undefined) this.#head.next = next;
    else previous.next = next;
    if (next !== undefined) next.previous = previous;
  }

  /** Undoes `#unlink`. Events must return in the opposite order, because they keep their links. */
  #relink(event: Event<Input, Output>): void {
    const { previous, next } = event;
    if (previous === undefined) this.#head.next = event;
    else previous.next = event;
    if (next !== undefined) next.previous = event;
  }
}

/** Calls and returns in the order in which they happened. */
function eventsOf<Input, Output>(operations: readonly Operation<Input, Output>[]): Event<Input, Output>[] {
  const events = operations.flatMap((operation, index) => {
    const links = { operation, index, previous: undefined, next: undefined };
    const returns = operation.outcome.type === "ok" ? { ...links, isCall: false, returns: undefined } : undefined;
    const call = { ...links, isCall: true, returns };
    return returns === undefined ? [call] : [call, returns];
  });
  const placeOf = ({ isCall, operation }: Event<Input, Output>) =>
    isCall ? operation.invokedAt : operation.returnedAt;
  return events.sort((a, b) => placeOf(a) - placeOf(b));
}

function linked<Input, Output>(events: readonly Event<Input, Output>[]): Event<Input, Output> | undefined {
  for (const [index, event] of events.entries()) {
    event.previous = events[index - 1];
    event.next = events[index + 1];
  }
  return events[0];
}

/**
 * A set of small numbers with a short text. The set contains nearly all numbers below some number,
 * so the text is that number and the few others.
 */
class OrderedSet {
  readonly #has: boolean[] = [];
  /** Invariant: the set contains all numbers below `#full`. */
  #full = 0;
  #last = -1;

  add(index: number): void {
    this.#has[index] = true;
    this.#last = Math.max(this.#last, index);
    while (this.#has[this.#full] === true) this.#full += 1;
  }

  delete(index: number): void {
    this.#has[index] = false;
    this.#full = Math.min(this.#full, index);
    while (this.#last >= 0 && this.#has[this.#last] !== true) this.#last -= 1;
  }

  get text(): string {
    let text = `${this.#full}`;
    for (let index = this.#full + 1; index <= this.#last; index++) if (this.#has[index] === true) text += `,${index}`;
    return text;
  }
}
