/** The one queue into which all parts of a core put what the host must do. */
import type { EventOutput, Happening } from "./events.js";

/** The queue, as a part sees it. `Output` is what that part may ask of the host. */
export interface Outputs<Output = never> {
  push(output: Output): void;
  /** Tells the node's observer. Without an observer it is undefined, and no event is made. */
  readonly observe: ((happening: Happening) => void) | undefined;
  /** Tells it of a message, request or commit. Undefined unless the observer wants those too. */
  readonly observeTraffic?: Outputs["observe"];
  /** Runs `work` at the end of the current input. So no part is entered while it is at work. */
  later(work: (nowMs: number) => void): void;
  /**
   * Adds outputs that are made only when the host has taken all others. The queue calls `make`
   * then, in each turn, until it returns undefined. So one output can sum up a whole turn.
   */
  atEnd(make: () => Output | undefined): void;
}

export class OutputQueue<Output> implements Outputs<Output> {
  readonly observe: Outputs["observe"];
  readonly observeTraffic: Outputs["observe"];
  readonly #outputs: (Output | EventOutput)[] = [];
  readonly #later: ((nowMs: number) => void)[] = [];
  readonly #atEnd: (() => Output | undefined)[] = [];
  #nowMs = 0;

  constructor(isObserved = false, observesTraffic = true) {
    const observe = (happening: Happening): void => {
      this.#outputs.push({ type: "event", event: Object.assign(happening, { atMs: this.#nowMs }) });
    };
    this.observe = isObserved ? observe : undefined;
    this.observeTraffic = observesTraffic ? this.observe : undefined;
  }

  push(output: Output): void {
    this.#outputs.push(output);
  }

  later(work: (nowMs: number) => void): void {
    this.#later.push(work);
  }

  atEnd(make: () => Output | undefined): void {
    this.#atEnd.push(make);
  }

  beginInput(nowMs: number): void {
    this.#nowMs = nowMs;
  }

  endInput(): void {
    for (let work = this.#later.shift(); work !== undefined; work = this.#later.shift()) work(this.#nowMs);
  }

  pollOutput(): Output | EventOutput | undefined {
    let output = this.#outputs.shift();
    for (let index = 0; output === undefined && index < this.#atEnd.length; index++) output = this.#atEnd[index]?.();
    return output;
  }
}
