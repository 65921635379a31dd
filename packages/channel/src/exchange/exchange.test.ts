/** The timers of the exchange, with real messages between two ends and random pauses of 0. */
import { EndorsementCache } from "@sealane/crypto";
import { nativeSuite } from "@sealane/crypto/native";
import { describe, expect, it } from "vitest";
import { makeWorld, other, type Side } from "../../test/harness.js";
import { DEFAULT_LIMITS } from "../limits.js";
import { OutputQueue } from "../output.js";
import { RecordLayer } from "../records/record-layer.js";
import { ExchangeV1 } from "../v1/exchange.js";
import { RecordLayerV1 } from "../v1/record-layer.js";
import { Exchange } from "./exchange.js";

const world = makeWorld(nativeSuite, "P-256");
const TIMEOUT_MS = 2_000;
/** The first and the second pause if the random part is 0. */
const FIRST_MS = 100;
const SECOND_MS = 200;
/** The pauses are drawn from 4 random bytes. Everything else stays random. */
const suite = {
  ...nativeSuite,
  randomBytes: (length: number) => (length === 4 ? new Uint8Array(4) : nativeSuite.randomBytes(length)),
};

/** One end, and what it has sent and given up. */
class End<Kind extends Exchange = Exchange> {
  readonly exchange: Kind;
  readonly records: RecordLayer;
  readonly sent: Uint8Array[] = [];
  nowMs = 0;
  readonly #outputs = new OutputQueue();

  constructor(
    side: Side,
    kind: new (...args: ConstructorParameters<typeof Exchange>) => Kind,
    Records: new (limits: typeof DEFAULT_LIMITS) => RecordLayer = RecordLayer,
  ) {
    const trust = { serviceCertificate: world.service.certificate, trusted: () => true, curves: ["P-256"] as const };
    const party = { suite, self: world[side], peer: world[other(side)].id, trust, cache: new EndorsementCache() };
    this.records = new Records(DEFAULT_LIMITS);
    this.exchange = new kind(party, DEFAULT_LIMITS, this.records, this.#outputs);
  }

  /** Lets time pass in one step. */
  at(nowMs: number): this {
    this.nowMs = nowMs;
    this.exchange.advance(nowMs);
    return this;
  }

  request(): this {
    this.exchange.request(this.nowMs);
    return this;
  }

  /** Takes the newest message of the other end. */
  take(from: End): boolean {
    from.news;
    return this.exchange.handle(from.sent.at(-1) ?? new Uint8Array(0), this.nowMs);
  }

  /** The steps and refusals since the last call. */
  get news(): readonly string[] {
    const news: string[] = [];
    for (let output = this.#outputs.shift(); output !== undefined; output = this.#outputs.shift()) {
      if (output.type === "transmit") this.sent.push(...output.parts);
      if (output.type === "exchange") news.push(output.step);
      if (output.type === "rejected") news.push(output.code);
    }
    return news;
  }
}

const low = (): End => new End("low", Exchange);
const high = (): End => new End("high", Exchange);

describe("an attempt", () => {
  it("is repeated after a time-out and a pause", () => {
    const end = low().request().request();
    expect(end.news).toEqual(["init-sent"]);
    expect(end.at(TIMEOUT_MS - 1).news).toEqual([]);
    expect(end.at(TIMEOUT_MS).request().news).toEqual(["response-timeout"]);
    expect([end.exchange.phase, end.exchange.nextTimerMs]).toEqual(["INITIATED", TIMEOUT_MS + FIRST_MS]);
    expect(end.at(TIMEOUT_MS + FIRST_MS - 1).news).toEqual([]);
    expect(end.at(TIMEOUT_MS + FIRST_MS).news).toEqual(["init-sent"]);
    // The second pause is longer.
    end.at(2 * TIMEOUT_MS + FIRST_MS);
    expect(end.exchange.nextTimerMs).toBe(2 * TIMEOUT_MS + FIRST_MS + SECOND_MS);
  });

  it("waits for an answered handshake, and then for a pause", () => {
    const end = low();
    expect(end.take(high().request())).toBe(false); // It may be a replay, and proves nothing.
    expect(end.news).toEqual(["init-received", "response-sent"]);
    end.at(500).request();
    expect([end.news, end.exchange.phase]).toEqual([[], "WAITING_FOR_FINAL"]);
    expect(end.at(TIMEOUT_MS).news).toEqual(["final-timeout"]);
    expect(end.exchange.nextTimerMs).toBe(TIMEOUT_MS + FIRST_MS);
  });

  it("keeps its pause when an answered handshake times out too", () => {
    const end = low().request().at(500);
    end.take(high().request());
    end.at(TIMEOUT_MS).at(500 + TIMEOUT_MS);
    expect(end.news.slice(-2)).toEqual(["response-timeout", "final-timeout"]);
    expect(end.exchange.nextTimerMs).toBe(500 + TIMEOUT_MS + FIRST_MS);
  });

  it("is not made while new keys wait for their first record, and is made if none comes", () => {
    const end = low().request();
    const peer = high();
    peer.take(end);
    expect(end.take(peer)).toBe(true);
    expect(end.request().news).toEqual(["response-received", "final-sent"]);
    end.at(TIMEOUT_MS - 1);
    expect([end.news, end.exchange.isRunning, end.exchange.phase]).toEqual([[], true, undefined]);
    expect(end.at(TIMEOUT_MS).news).toEqual(["record-timeout"]);
    expect(end.exchange.nextTimerMs).toBe(TIMEOUT_MS + FIRST_MS);
  });

  it("does not wait for a record under keys that another exchange has replaced", () => {
    const end = low().request();
    const peer = high();
    const restarted = high().request();
    peer.take(end);
    end.take(peer);
    end.take(restarted);
    restarted.take(end);
    end.take(restarted);
    expect([end.exchange.completed, end.exchange.isRunning]).toEqual([2, false]);
  });

  it("starts with the first pause again after an exchange that worked, and after a reset", () => {
    const end = low().request();
    const peer = high();
    end.at(TIMEOUT_MS).at(TIMEOUT_MS + FIRST_MS);
    peer.take(end);
    end.take(peer);
    peer.take(end);
    expect([end.take(peer), end.exchange.isRunning]).toEqual([true, false]);
    end.request().at(end.exchange.nextTimerMs);
    expect(end.exchange.nextTimerMs - end.nowMs).toBe(FIRST_MS);
    end.exchange.reset();
    expect([end.exchange.phase, end.exchange.nextTimerMs]).toEqual([undefined, Number.POSITIVE_INFINITY]);
    end.request().at(end.exchange.nextTimerMs);
    expect(end.exchange.nextTimerMs - end.nowMs).toBe(FIRST_MS);
  });
});

describe("version 1", () => {
  const lowV1 = () => new End("low", ExchangeV1, RecordLayerV1);
  const highV1 = () => new End("high", ExchangeV1, RecordLayerV1);

  /** The lower end with keys, and nothing under way. */
  function established(): End<ExchangeV1> {
    const end = lowV1().request();
    const peer = highV1();
    peer.take(end);
    end.take(peer);
    end.news;
    return end;
  }

  it("holds records for half a second after an answer, and not again for a minute if that was in vain", () => {
    const end = established().at(10);
    end.take(highV1().request());
    expect([end.exchange.holdsRecords, end.exchange.nextTimerMs]).toEqual([true, 510]);
    expect(end.at(510).exchange.holdsRecords).toBe(false);
    end.at(60_509).take(highV1().request());
    expect(end.exchange.holdsRecords).toBe(false);
    end.at(60_510).take(highV1().request());
    expect(end.exchange.holdsRecords).toBe(true);
  });

  it("starts an exchange after a renewal without a final, although there are keys", () => {
    const end = established();
    end.take(highV1().request());
    expect(end.at(TIMEOUT_MS).news.slice(-1)).toEqual(["final-timeout"]);
    expect(end.exchange.nextTimerMs).toBe(TIMEOUT_MS + FIRST_MS);
  });

  it("waits for a genuine record only after one has failed under new keys", () => {
    const end = established();
    expect(end.exchange.isRunning).toBe(false);
    end.exchange.handleDoubt(50);
    end.exchange.handleDoubt(500);
    expect(end.exchange.nextTimerMs).toBe(50 + TIMEOUT_MS);
    expect(end.request().news).toEqual([]);
    expect(end.at(50 + TIMEOUT_MS).news).toEqual(["record-timeout"]);
  });

  it("finds the handshake that a final was signed for", () => {
    const end = lowV1();
    const first = highV1().request();
    end.take(first);
    first.take(end);
    end.take(highV1().request());
    expect(end.take(first)).toBe(true);
    expect([end.exchange.completed, end.exchange.phase]).toEqual([1, undefined]);
  });
});
