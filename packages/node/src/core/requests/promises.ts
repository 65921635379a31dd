/**
 * Carries the promises for a lease from a backup to its primary (docs/spec/node.md §5.2).
 * A primary that uses no lease answers 404, and so does a primary of release 0.2.0. The backup
 * then sends no more promises in that view.
 */
import type { LeasePromise, Replica } from "@sealane/consensus";
import { utf8, View } from "@sealane/wire";
import { parseJson } from "@sealane/wire/api";
import { z } from "zod";
import { malformed } from "../../base/errors.js";
import type { Answering } from "../../base/request.js";

/** Later releases may add fields. */
const Told = z.object({ view: View, round: z.int().positive(), forMs: z.int().nonnegative() });

/** @throws RequestError `malformed`, WireError. */
export function parsePromise(body: Uint8Array): LeasePromise {
  const { data } = Told.safeParse(parseJson(body));
  if (data === undefined) throw malformed("A promise needs the whole numbers view, round and forMs.");
  return data;
}

export class Promises {
  readonly #replica: Pick<Replica, "promise">;
  readonly #tell: (body: Uint8Array, answer: Answering, nowMs: number) => void;
  #told: LeasePromise | undefined;
  #unwantedIn: View | undefined;

  constructor(replica: Pick<Replica, "promise">, tell: (body: Uint8Array, answer: Answering, nowMs: number) => void) {
    this.#replica = replica;
    this.#tell = tell;
  }

  /** Tells each promise once. If it is lost, the next read begins another round. */
  handleFlush(nowMs: number): void {
    const { promise } = this.#replica;
    if (promise === undefined || promise === this.#told || promise.view === this.#unwantedIn) return;
    this.#told = promise;
    const handleAnswer: Answering = ({ status }) => {
      if (status === 404) this.#unwantedIn = promise.view;
    };
    this.#tell(utf8(JSON.stringify(promise)), handleAnswer, nowMs);
  }
}
