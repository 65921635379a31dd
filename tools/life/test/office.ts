/**
 * A simulated office that gets a time stamp in each working hour, and none at night or at the
 * weekend. The same seed gives the same bytes, so an office that stops early is an old copy.
 */
import { SeededRandom } from "@sealane/sim";
import { inheritTimestamps } from "@sealane/verify/internal";
import { parseCheckpoint, readNote } from "@sealane/verify/parts";
import { recoveryName } from "@sealane/wire/internal";
import { expect } from "vitest";
import { found } from "../src/founding.js";
import { Model } from "../src/model.js";
import { continueWith, OPERATIONS } from "../src/operations.js";
import { exportOf, type Period } from "../src/promises/evidence.js";
import { answersFor, stamped, Timestamps, verdictOf } from "../src/promises/timestamps.js";
import { Service } from "../src/service.js";
import { SimulatedWorld } from "../src/simulator/simulated-world.js";
import { readTable } from "../src/table.js";
import { TODAY } from "../src/world.js";

const HOUR_MS = 3_600_000;
const DAY_MS = 24 * HOUR_MS;
/** The honest office never pauses for this long. */
const ALLOWED_MS = 3 * DAY_MS;

/** Days count from the founding. Day 1 is a Monday. */
export interface Plan {
  readonly seed: number;
  readonly months: number;
  readonly daysPerMonth: number;
  /** What the operator does at noon of some working days. */
  readonly tasks: Readonly<Record<number, "archive" | "new key" | "restore">>;
  /** Nobody writes in this month. */
  readonly quietMonth: number;
  /** An old copy is made in the evening of each of these days. */
  readonly copies: readonly number[];
}

/** @returns the number of time stamps. */
export async function expectGoodOffice(plan: Plan): Promise<number> {
  const lastDay = plan.months * plan.daysPerMonth;
  const office = await Office.after(plan, lastDay + 3);
  expect(office.monthsReported).toBe(plan.months);
  // The operations since then have changed no delay.
  for (let month = 0; month < plan.months; month++) await office.report(office.month(month));
  const whole = { since: office.day(2), until: office.day(lastDay + 1) };
  const [{ file }] = await office.report(whole);
  expect(await office.verdictOn(file)).toMatchObject({
    result: "proven",
    title: expect.stringContaining("time-stamped"),
  });
  for (const day of plan.copies) await expectBetrayed(await Office.after(plan, day), day, office);
  return office.world.authority.timesMs.length;
}

async function expectBetrayed(copy: Office, day: number, office: Office): Promise<void> {
  const { service, world } = copy;
  world.skip(office.world.nowMs - world.nowMs);
  await service.write();
  world.skip(HOUR_MS);
  const files: string[] = [];
  for (const since of [new Date(0), copy.day(day - 1), copy.day(day + 1)])
    for (const until of [copy.day(day + 5), new Date(Math.floor(world.nowMs - 60_000))])
      await service.ask(service.anyNode(), async (client) => {
        files.push((await exportOf(client, service.crypto, { since, until })).file);
        files.push(...(await answersFor(service, client, { since, until })).map(({ file }) => file));
      });
  await copy.stamp();
  const { log } = world.witnessed;
  // Its owner also has all time stamps of the true ledger. This throws unless it is a true copy.
  await inheritTimestamps(log, parseCheckpoint(await readNote(log)), office.world.witnessed.log);
  for (const file of files) {
    expect((await copy.verdictOn(file, Number.POSITIVE_INFINITY)).title).not.toContain("time-stamped");
    expect((await copy.verdictOn(file)).result).toBe("limited");
  }
}

class Office {
  readonly world: SimulatedWorld;
  readonly service: Service;
  monthsReported = 0;
  readonly #plan: Plan;
  readonly #stamps: Timestamps;
  readonly #foundedMs: number;

  constructor(plan: Plan) {
    this.#plan = plan;
    this.world = new SimulatedWorld(plan.seed);
    this.service = new Service(this.world, new Model(readTable()), new SeededRandom(plan.seed));
    this.#stamps = new Timestamps(this.service);
    this.#foundedMs = Math.floor(this.world.nowMs);
  }

  static async after(plan: Plan, days: number): Promise<Office> {
    const office = new Office(plan);
    await found(office.service, TODAY);
    await office.stamp();
    for (let day = 1; day <= days; day++) if ((day - 1) % 7 < 5) await office.#work(day);
    return office;
  }

  day(day: number): Date {
    return new Date(this.#foundedMs + day * DAY_MS);
  }

  month(month: number): Period {
    const { daysPerMonth } = this.#plan;
    return { since: this.day(1 + month * daysPerMonth), until: this.day(1 + (month + 1) * daysPerMonth) };
  }

  async stamp(): Promise<void> {
    const node = this.service.anyNode();
    await this.service.catchUp(node);
    await this.world.backUp(node);
    await this.#stamps.copy();
  }

  async report(period: Period) {
    const { service } = this;
    const answers = await service.ask(service.anyNode(), (client) => answersFor(service, client, period));
    await this.stamp();
    for (const answer of answers) await this.#stamps.judge(answer);
    return answers;
  }

  /** The auditor knows of the restore. */
  async verdictOn(file: string, pauseMsMax = ALLOWED_MS) {
    const { recoveries } = (await verdictOf(this.service, file)).facts;
    const acceptedRecoveries = recoveries?.map(recoveryName);
    return verdictOf(this.service, await stamped(file, this.world), {
      delayMsMax: ALLOWED_MS,
      pauseMsMax,
      acceptedRecoveries,
    });
  }

  async #work(day: number): Promise<void> {
    const { service, world } = this;
    const { daysPerMonth, quietMonth, tasks } = this.#plan;
    const month = Math.floor((day - 1) / daysPerMonth);
    for (let hour = 9; hour <= 17; hour++) {
      const dueMs = this.day(day).getTime() + hour * HOUR_MS;
      if (month !== quietMonth && service.random.chance(0.8)) {
        world.skip(dueMs - 60_000 - service.random.below(HOUR_MS / 2) - world.nowMs);
        await service.write();
      }
      world.skip(dueMs - world.nowMs);
      await this.stamp();
      if (hour === 12 && tasks[day] !== undefined) await this.#run(tasks[day]);
    }
    if (this.monthsReported < month) await this.report(this.month(this.monthsReported++));
  }

  async #run(task: string): Promise<void> {
    const { service } = this;
    if (task === "restore") await this.#restore();
    else await OPERATIONS[task].run({ service });
    service.model.addEvent(task);
    await service.write();
  }

  /** The first time stamp of the last write that survives also covers one that is lost. */
  async #restore(): Promise<void> {
    const { service, world } = this;
    await service.write();
    const last = await service.catchUp(service.anyNode());
    service.model.beginLoss();
    await service.write();
    await this.stamp();
    for (const node of service.nodes) await world.stop(node, "killed");
    await continueWith(service, await world.restore(last));
    for (const node of service.nodes) await service.untilWhole(node);
    world.changeBackup();
  }
}
