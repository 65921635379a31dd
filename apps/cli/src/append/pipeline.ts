/**
 * Runs several batches of writes at the same time, but reports the records in the order of the
 * lines. The memory is bounded: a batch keeps its place from the moment it is read until its
 * answers are printed.
 */

export interface KeyedRecord {
  /** The number of the line in the input, from 1. */
  readonly line: number;
  readonly key: string;
  readonly value: unknown;
}

/** What became of one record: the transaction that wrote it, or why it was not written. */
export type Fate = { readonly txId: string } | { readonly error: unknown };

export interface CommittedRecord {
  readonly record: KeyedRecord;
  readonly txId: string;
}

export interface Pipeline {
  /**
   * Writes the records of a batch. Returns their fates in the same order, once they are final. It
   * may stop after a record that failed, and leave out the rest.
   */
  readonly put: (batch: readonly KeyedRecord[]) => Promise<readonly Fate[]>;
  /** Called with the committed records of each batch, in the order of the input. */
  readonly emit: (committed: readonly CommittedRecord[]) => Promise<void>;
  /** How many batches are written at the same time, at least 1. */
  readonly inFlightMax: number;
  /** Stops the reading of records. `put` decides whether running writes stop too. */
  readonly signal?: AbortSignal;
}

/** The result. Without a failure, every record is committed and emitted. */
export interface Outcome {
  readonly committed: number;
  /** The first write in the input that failed. */
  readonly failed?: { readonly record: KeyedRecord; readonly error: unknown };
  /** Why the input ended early. Nothing after that point was sent. */
  readonly inputError?: unknown;
}

/**
 * Never throws. After the first failure it sends nothing more, but waits for the running writes.
 */
export async function appendInOrder(
  batches: AsyncIterable<readonly KeyedRecord[]>,
  pipeline: Pipeline,
): Promise<Outcome> {
  const { put, emit, inFlightMax, signal } = pipeline;
  /** For each batch in flight, oldest first: resolves when its answers are emitted. */
  const inFlight: Promise<void>[] = [];
  const stop = new Stop(signal);
  let failed: { record: KeyedRecord; error: unknown } | undefined;
  let committed = 0;
  let emitted = Promise.resolve();

  const send = (batch: readonly KeyedRecord[]): void => {
    const answer = put(batch)
      .catch((error: unknown): readonly Fate[] => [{ error }])
      .then((fates) => {
        if (fates.some((fate) => "error" in fate)) stop.now();
        return fates;
      });
    emitted = emitted.then(async () => {
      const written: CommittedRecord[] = [];
      for (const [index, fate] of (await answer).entries()) {
        const record = batch[index];
        if (record === undefined) break;
        if ("error" in fate) failed ??= { record, error: fate.error };
        else written.push({ record, txId: fate.txId });
      }
      if (written.length > 0) await emit(written);
      committed += written.length;
    });
    inFlight.push(emitted);
  };

  let input: { readonly error: unknown } | undefined;
  try {
    const source = batches[Symbol.asyncIterator]();
    for (;;) {
      // Reading only for a free place lets batches grow while the service is busy.
      if (inFlight.length >= inFlightMax) await inFlight.shift();
      // An idle input must not delay the report of a failure. The generator stays open then,
      // because it may wait for a line that never comes.
      const next = await stop.orNext(source);
      if (next === undefined || next.done === true) break;
      send(next.value);
    }
  } catch (error) {
    input = { error };
  }
  await emitted;
  return { committed, ...(failed && { failed }), ...(input && { inputError: input.error }) };
}

/** A request to stop, which ends the wait for the next item. */
class Stop {
  #requested = false;
  #wake: (() => void) | undefined;

  constructor(signal: AbortSignal | undefined) {
    if (signal?.aborted) this.now();
    signal?.addEventListener("abort", () => this.now(), { once: true });
  }

  now(): void {
    this.#requested = true;
    this.#wake?.();
  }

  /**
   * Returns the next item, or undefined after a request to stop. `Promise.race` with one promise
   * for the whole run would keep every item in memory.
   */
  async orNext<T>(source: AsyncIterator<T, void, undefined>): Promise<IteratorResult<T, void> | undefined> {
    if (this.#requested) return undefined;
    const next = await new Promise<IteratorResult<T, void> | undefined>((resolve, reject) => {
      this.#wake = () => resolve(undefined);
      source.next().then(resolve, reject);
    });
    return this.#requested ? undefined : next;
  }
}
