import { YoungMap } from "@sealane/wire/session";

/**
 * Requests that wait for something, oldest first. All of them have the same timeout, so the oldest
 * expires first.
 */
export class OpenRequests<R extends { readonly deadlineMs: number }> {
  readonly #requests = new YoungMap<number, R>();
  #nextNumber: number;

  /** @param firstNumber - The number of the first request. */
  constructor(firstNumber = 0) {
    this.#nextNumber = firstNumber;
  }

  get size(): number {
    return this.#requests.size;
  }

  get waitUntilMs(): number {
    // Each turn asks, and an iterator costs time even if there is no request.
    if (this.#requests.size > 0) for (const { deadlineMs } of this.#requests.entries.values()) return deadlineMs;
    return Number.POSITIVE_INFINITY;
  }

  /** @returns the number of the request. */
  add(request: R): number {
    const number = this.#nextNumber++;
    this.#requests.set(number, request);
    return number;
  }

  get(number: number): R | undefined {
    return this.#requests.get(number);
  }

  take(number: number): R | undefined {
    const request = this.#requests.get(number);
    this.#requests.delete(number);
    return request;
  }

  /** Removes requests from the front, up to the first for which `holds` is false. */
  takeWhile(holds: (request: R) => boolean): R[] {
    const taken: R[] = [];
    for (const [number, request] of this.#requests.entries) {
      if (!holds(request)) break;
      this.#requests.delete(number);
      taken.push(request);
    }
    return taken;
  }

  takeExpired(nowMs: number): R[] {
    return this.takeWhile(({ deadlineMs }) => deadlineMs <= nowMs);
  }
}
