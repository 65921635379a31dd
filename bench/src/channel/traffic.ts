/** The work that both sides of a connection do. It is the same for every contestant. */
import { isDeepStrictEqual } from "node:util";
import { type Handlers, type Link, PREFIX_BYTES } from "../contestants/contestant.js";
import { makeItems } from "../contestants/items.js";

/** A stream of entries from the source to each of its sinks. */
export interface StreamShape {
  /**
   * With "single", the contestant decides when each entry leaves; with "batch", whole batches
   * leave.
   */
  readonly submit: "single" | "batch";
  readonly itemBytes: number;
  /** The approximate size of a batch. */
  readonly batchBytes: number;
  /** The approximate number of bytes for each sink. */
  readonly totalBytes: number;
}

export interface RoundTrips {
  readonly count: number;
  readonly inFlight: number;
  readonly itemBytes: number;
  /** Whether the requests of one turn of the event loop leave together, or each by itself. */
  readonly flush: "turn" | "request";
}

/** The sink sends a credit after this many bytes. */
const CREDIT_BYTES = 1024 * 1024;
/**
 * The source sends at most this many bytes without a credit. This keeps both ends busy and stays
 * below every buffer bound.
 */
const WINDOW_BYTES = 4 * CREDIT_BYTES;

/** A stream, counted in whole batches. */
interface Plan {
  readonly itemsPerBatch: number;
  readonly batchBytes: number;
  readonly batches: number;
  readonly credits: number;
}

export function planOf({ itemBytes, batchBytes, totalBytes }: StreamShape): Plan {
  const itemsPerBatch = Math.max(1, Math.floor(batchBytes / (PREFIX_BYTES + itemBytes)));
  const exactBytes = itemsPerBatch * (PREFIX_BYTES + itemBytes);
  const batches = Math.ceil(totalBytes / exactBytes);
  return { itemsPerBatch, batchBytes: exactBytes, batches, credits: Math.ceil((batches * exactBytes) / CREDIT_BYTES) };
}

/**
 * Receives a stream: walks over every item, sends credits, and reports when everything has arrived.
 */
export class Sink {
  readonly #link: () => Link | undefined;
  #expectedBytes = 0;
  #takenBytes = 0;
  #creditedBytes = 0;

  constructor(link: () => Link | undefined) {
    this.#link = link;
  }

  expect(shape: StreamShape): void {
    const { batches, batchBytes } = planOf(shape);
    this.#expectedBytes = batches * batchBytes;
    this.#takenBytes = 0;
    this.#creditedBytes = 0;
  }

  take(length: number): void {
    this.#takenBytes += PREFIX_BYTES + length;
    // The last item can complete a credit and begin the next one, and the source waits for both.
    const creditable =
      this.#takenBytes === this.#expectedBytes ? this.#takenBytes : this.#takenBytes - CREDIT_BYTES + 1;
    for (; this.#creditedBytes < creditable; this.#creditedBytes += CREDIT_BYTES) this.#link()?.sendCredit();
  }
}

/**
 * The bytes that a source sends again and again. They are several windows long, so that they come
 * from memory, as the entries of a ledger do, and not from a cache.
 */
interface Supply {
  readonly shape: StreamShape;
  readonly units: readonly Uint8Array[];
  readonly unitBytes: number;
}

function supplyOf(shape: StreamShape): Supply {
  const { itemsPerBatch, batchBytes } = planOf(shape);
  const slab = makeItems(itemsPerBatch * Math.ceil((2 * WINDOW_BYTES) / batchBytes), shape.itemBytes);
  const unitBytes = shape.submit === "batch" ? batchBytes : PREFIX_BYTES + shape.itemBytes;
  const units = Array.from({ length: slab.length / unitBytes }, (_, unit) =>
    slab.subarray(unit * unitBytes, (unit + 1) * unitBytes),
  );
  return { shape, units, unitBytes };
}

/** Sends a stream to one sink. */
export class Source {
  #pump = (): void => undefined;
  #credits = 0;
  #supply: Supply | undefined;

  handleCredit(): void {
    this.#credits++;
    this.#pump();
  }

  /** Resolves when the sink has credited everything. */
  send(link: Link, shape: StreamShape): Promise<void> {
    const { batchBytes, batches, credits } = planOf(shape);
    // Only the round that warms up makes a supply. A new one for each round would start full
    // garbage collections, and each of them costs about as much as 60 MB over TCP.
    if (this.#supply === undefined || !isDeepStrictEqual(this.#supply.shape, shape)) this.#supply = supplyOf(shape);
    const { units, unitBytes } = this.#supply;
    const totalBytes = batches * batchBytes;
    let sentBytes = 0;
    this.#credits = 0;
    return new Promise((resolve) => {
      this.#pump = () => {
        const untilBytes = Math.min(totalBytes, WINDOW_BYTES + this.#credits * CREDIT_BYTES);
        for (; sentBytes < untilBytes; sentBytes += unitBytes) {
          const unit = units[(sentBytes / unitBytes) % units.length];
          if (unit === undefined) throw new RangeError("units lie within the slab");
          if (shape.submit === "batch") link.sendBatch(unit);
          else link.submit(unit);
        }
        if (this.#credits >= credits) resolve();
      };
      this.#pump();
    });
  }
}

/** Sends small items, either together at the end of the turn or one by one. */
export class Outbox {
  readonly #link: Link;
  readonly #flush: RoundTrips["flush"];
  #items: Uint8Array[] = [];

  constructor(link: Link, flush: RoundTrips["flush"]) {
    this.#link = link;
    this.#flush = flush;
  }

  put(item: Uint8Array): void {
    if (this.#flush === "request") {
      this.#link.sendPrivate(item);
      return;
    }
    if (this.#items.length === 0) setImmediate(() => this.#send());
    this.#items.push(item);
  }

  #send(): void {
    const items = this.#items;
    this.#items = [];
    const bytes = new Uint8Array(items.reduce((sum, { length }) => sum + length, 0));
    let at = 0;
    for (const item of items) {
      bytes.set(item, at);
      at += item.length;
    }
    this.#link.sendPrivate(bytes);
  }
}

/** Keeps a number of requests in flight until all of them are answered. */
export class Caller {
  #left = 0;
  #missing = 0;
  #outbox: Outbox | undefined;
  #resolve = (): void => undefined;

  run(link: Link, { count, inFlight, itemBytes, flush }: RoundTrips): Promise<void> {
    this.#left = count - inFlight;
    this.#missing = count;
    const outbox = new Outbox(link, flush);
    this.#outbox = outbox;
    const done = new Promise<void>((resolve) => {
      this.#resolve = resolve;
    });
    for (let started = 0; started < inFlight; started++) outbox.put(makeItems(1, itemBytes));
    return done;
  }

  handleAnswer(length: number): void {
    if (--this.#missing === 0) this.#resolve();
    if (this.#left === 0) return;
    this.#left--;
    this.#outbox?.put(makeItems(1, length));
  }
}

/** Sends every item back. */
export function echoHandlers(outbox: () => Outbox | undefined): Handlers["onItem"] {
  return (bytes, at, length) => outbox()?.put(bytes.slice(at - PREFIX_BYTES, at + length));
}
