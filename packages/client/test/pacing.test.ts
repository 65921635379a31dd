/** What a client does with more calls than its service can answer. */
import { utf8 } from "@sealane/wire";
import { expect, it } from "vitest";
import { connect } from "../src/index.js";
import { PLACES_MAX, PLACES_MIN } from "../src/pacing.js";
import { committed, ManualClock, refusal } from "./scripted.js";

const WAIT_MS = 1_000;

/** It runs one write after the other, and refuses those that would wait for more than a second. */
class BusyService {
  readonly clock = new ManualClock();
  readonly client = connect({
    urls: ["https://a.test"],
    fetch: (_, init) => this.#fetch(init),
    clock: this.clock,
    random: () => 0.5,
  });
  writeMs = 10;
  /** While this is set, the service answers nothing. Each function breaks one connection. */
  hanging: (() => void)[] | undefined;
  open = 0;
  openMax = 0;
  attempts = 0;
  executed = 0;
  #freeMs = 0;

  async #fetch({ method }) {
    const step = method === "GET" ? { status: 200, json: { txId: "2.1", status: "committed" } } : await this.#write();
    return { status: step.status, headers: [], arrayBuffer: async () => utf8(JSON.stringify(step.json)).buffer };
  }

  async #write() {
    this.attempts += 1;
    this.openMax = Math.max(this.openMax, ++this.open);
    try {
      if (this.hanging) await new Promise((_, reject) => this.hanging.push(() => reject(new Error("reset"))));
      const nowMs = this.clock.nowMs();
      const isLate = this.#freeMs > nowMs + WAIT_MS;
      if (!isLate) [this.#freeMs, this.executed] = [Math.max(this.#freeMs, nowMs) + this.writeMs, this.executed + 1];
      // Answers come in groups, as they do after a commit.
      await this.#at(50 * Math.ceil((isLate ? nowMs + WAIT_MS : this.#freeMs) / 50));
      return isLate ? refusal("overloaded", 503, true) : committed("2.5");
    } finally {
      this.open -= 1;
    }
  }

  readonly #times = new Map<number, Promise<void>>();

  #at(atMs: number) {
    const ring = (resolve) => this.clock.after(atMs - this.clock.nowMs(), resolve);
    if (!this.#times.has(atMs)) this.#times.set(atMs, new Promise(ring));
    return this.#times.get(atMs);
  }

  /** @returns how many of the calls have ended in each way. */
  async put(count: number, value: unknown = 1, options = {}) {
    const outcomes: Record<string, number> = {};
    const calls = Array.from({ length: count }, async (_, key) => {
      const outcome = await this.client.put(`${key}`, value, options).then(
        () => "ok",
        ({ code }) => code,
      );
      outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
    });
    await Promise.all(calls);
    return outcomes;
  }
}

it("slows down, keeps the service busy, and leaves no write in doubt at its time limit", async () => {
  const service = new BusyService();
  const outcomes = await service.clock.run(service.put(3_000, 1, { timeoutMs: 20_000 }));
  expect(outcomes).toEqual({ ok: service.executed, overloaded: 3_000 - service.executed });
  expect(service.executed).toBeGreaterThan((0.9 * 15_000) / service.writeMs);
  // Without pacing, each waiting call would come again every second.
  expect(service.attempts - service.executed).toBeLessThan(2 * PLACES_MAX);
});

it("is as fast as before soon after the service is", async () => {
  const service = new BusyService();
  service.writeMs = 100;
  await service.clock.run(service.put(300));
  [service.writeMs, service.openMax] = [0.01, 0];
  expect(await service.clock.run(service.put(3_000))).toEqual({ ok: 3_000 });
  expect(service.openMax).toBe(PLACES_MAX);
});

it("does not send everything again at once when a connection is lost", async () => {
  const service = new BusyService();
  service.writeMs = 0.01;
  await service.clock.run(service.put(1));
  service.hanging = [];
  const outcomes = service.put(400);
  const open = [];
  for (let losses = 0; losses < 8; losses++) {
    await service.clock.run(new Promise((resolve) => service.clock.after(2_500, resolve)));
    open.push(service.open);
    for (const lose of service.hanging.splice(0)) lose();
  }
  service.hanging = undefined;
  expect(open).toEqual([400, 200, 100, 50, 25, 13, PLACES_MIN, PLACES_MIN]);
  expect(await service.clock.run(outcomes)).toEqual({ ok: 400 });
});

it("counts long bodies as several calls", async () => {
  const service = new BusyService();
  expect(await service.clock.run(service.put(40, "v".repeat(500_000)))).toEqual({ ok: 40 });
  expect(service.openMax).toBe(17);
});

it("a call that waits ends with its signal, and takes no place with it", async () => {
  const service = new BusyService();
  service.writeMs = 0.01;
  const controller = new AbortController();
  const aborted = service.put(PLACES_MAX + 50, 1, { signal: controller.signal });
  controller.abort();
  expect(await service.clock.run(aborted)).toEqual({ aborted: PLACES_MAX + 50 });
  await service.clock.run(service.put(1));
  service.openMax = 0;
  await service.clock.run(service.put(PLACES_MAX + 50));
  expect(service.openMax).toBe(PLACES_MAX);
});
