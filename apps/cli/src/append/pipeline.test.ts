import { expect, test } from "vitest";
import { appendInOrder, type Fate, type KeyedRecord, type Outcome, type Pipeline } from "./pipeline.js";

type Batches = AsyncGenerator<readonly KeyedRecord[], void, undefined>;

function record(line: number): KeyedRecord {
  return { line, key: `k-${line}`, value: line };
}

/** Batches of one record each. */
async function* records(count: number): Batches {
  for (let line = 1; line <= count; line += 1) yield [record(line)];
}

/** Lets everything run that can run without a new event. */
async function settle(): Promise<void> {
  await new Promise((resolve) => setImmediate(resolve));
}

/** A service whose writes are answered when the test says so. */
class Service {
  readonly sent: number[] = [];
  readonly emitted: string[] = [];
  /** The running batches, by their first line. */
  readonly #open = new Map<number, { resolve: (fates: readonly Fate[]) => void; reject: (error: unknown) => void }>();

  append(source: Batches, options: Partial<Pipeline> = {}): Promise<Outcome> {
    return appendInOrder(source, {
      inFlightMax: 4,
      put: (batch) =>
        new Promise((resolve, reject) => {
          this.sent.push(...batch.map(({ line }) => line));
          this.#open.set(batch[0]?.line ?? 0, { resolve, reject });
        }),
      emit: async (committed) => {
        this.emitted.push(...committed.map(({ record, txId }) => `${txId} ${record.key}`));
      },
      ...options,
    });
  }

  async commit(...lines: number[]): Promise<void> {
    for (const line of lines) await this.answer(line, { txId: `2.${line}` });
  }

  /** Answers the batch that begins with this line. */
  async answer(line: number, ...fates: Fate[]): Promise<void> {
    this.#open.get(line)?.resolve(fates);
    await settle();
  }

  async fail(line: number, error: unknown): Promise<void> {
    this.#open.get(line)?.reject(error);
    await settle();
  }
}

test("answers are printed in the order of the lines, however they arrive", async () => {
  const service = new Service();
  const done = service.append(records(4));
  await settle();
  await service.commit(3, 4);
  expect(service.emitted).toEqual([]);
  await service.commit(1);
  expect(service.emitted).toEqual(["2.1 k-1"]);
  await service.commit(2);
  expect(service.emitted).toEqual(["2.1 k-1", "2.2 k-2", "2.3 k-3", "2.4 k-4"]);
  expect(await done).toEqual({ committed: 4 });
});

test("an answer is printed at once while the input is idle", async () => {
  const service = new Service();
  async function* idle(): Batches {
    yield [record(1)];
    await new Promise(() => {});
  }
  void service.append(idle());
  await settle();
  await service.commit(1);
  expect(service.emitted).toEqual(["2.1 k-1"]);
});

test("the number of running writes is bounded, and counts unprinted answers", async () => {
  const service = new Service();
  const done = service.append(records(10));
  await settle();
  expect(service.sent).toEqual([1, 2, 3, 4]);
  await service.commit(2, 3, 4); // committed, but they wait for the first
  expect(service.sent).toEqual([1, 2, 3, 4]);
  await service.commit(1);
  expect(service.sent).toEqual([1, 2, 3, 4, 5, 6, 7, 8]);
  await service.commit(5, 6, 7, 8);
  await service.commit(9, 10);
  expect(await done).toEqual({ committed: 10 });
});

test("with one write at a time, the ledger has the order of the lines", async () => {
  const service = new Service();
  const done = service.append(records(2), { inFlightMax: 1 });
  await settle();
  expect(service.sent).toEqual([1]);
  await service.commit(1);
  expect(service.sent).toEqual([1, 2]);
  await service.commit(2);
  expect(await done).toEqual({ committed: 2 });
});

test("after a failure nothing more is sent, but running writes still count", async () => {
  const service = new Service();
  const done = service.append(records(10));
  await settle();
  const error = new Error("no quorum");
  await service.fail(2, error);
  await service.commit(1, 3, 4);
  expect(service.sent).toEqual([1, 2, 3, 4]);
  expect(service.emitted).toEqual(["2.1 k-1", "2.3 k-3", "2.4 k-4"]);
  expect(await done).toEqual({ committed: 3, failed: { record: record(2), error } });
});

test("the result names the first line that failed", async () => {
  const service = new Service();
  const done = service.append(records(10));
  await settle();
  await service.fail(3, "late");
  await service.fail(1, "first");
  await service.commit(2, 4);
  expect(await done).toMatchObject({ committed: 2, failed: { record: { line: 1 }, error: "first" } });
});

test("the records of a batch are reported one by one, also around one that failed", async () => {
  const service = new Service();
  async function* two(): Batches {
    yield [record(1), record(2), record(3)];
    yield [record(4), record(5)];
  }
  const done = service.append(two(), { inFlightMax: 2 });
  await settle();
  expect(service.sent).toEqual([1, 2, 3, 4, 5]);
  await service.answer(4, { txId: "2.8" }, { error: "late" });
  await service.answer(1, { txId: "2.7" }, { error: "conflict" }, { txId: "2.7" });
  expect(service.emitted).toEqual(["2.7 k-1", "2.7 k-3", "2.8 k-4"]);
  expect(await done).toEqual({ committed: 3, failed: { record: record(2), error: "conflict" } });
});

test("a failure ends the wait for an idle input", async () => {
  const service = new Service();
  async function* idle(): Batches {
    yield [record(1)];
    await new Promise(() => {});
  }
  const done = service.append(idle());
  await settle();
  await service.fail(1, "no quorum");
  expect(await done).toMatchObject({ committed: 0, failed: { error: "no quorum" } });
});

test("when the input fails, the lines before that are written", async () => {
  const service = new Service();
  const error = new Error("line 3 is not JSON");
  async function* broken(): Batches {
    yield* records(2);
    throw error;
  }
  const done = service.append(broken());
  await settle();
  await service.commit(2, 1);
  expect(service.emitted).toEqual(["2.1 k-1", "2.2 k-2"]);
  expect(await done).toEqual({ committed: 2, inputError: error });
});

test("a signal stops the reading", async () => {
  const service = new Service();
  const controller = new AbortController();
  async function* idle(): Batches {
    yield [record(1)];
    await new Promise(() => {});
  }
  const done = service.append(idle(), { signal: controller.signal });
  await settle();
  controller.abort();
  await service.commit(1);
  expect(await done).toEqual({ committed: 1 });
  expect(await service.append(records(1), { signal: controller.signal })).toEqual({ committed: 0 });
});
