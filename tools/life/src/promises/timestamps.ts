/** A recorded period, state and proof pass with their time stamps, and name the true delays. */
import { ok } from "node:assert";
import { Proofs, type RecordsClient } from "@sealane/client";
import { type Valid, verify } from "@sealane/verify";
import { addWitnesses, readNote, timestampsFor } from "@sealane/verify/parts";
import { recoveryName } from "@sealane/wire/internal";
import type { Change } from "../model.js";
import type { Service } from "../service.js";
import { Refusal, type World } from "../world.js";
import { fileOf, linesOf, type Period, same } from "./evidence.js";
import { anyPeriod } from "./exports.js";
import { type Asked, type Check, historyOf } from "./promise.js";

const PROMISE = "time stamps";
const ENDPOINT = "/changes";

/** What the model knows of a time stamp. It never looks into a log or a token. */
interface Made {
  readonly timeMs: number;
  /** How many changes there had been, with the lost ones. */
  readonly changes: number;
}

export interface Answer extends Period {
  readonly kind: "period" | "state" | "absent key";
  readonly file: string;
}

export class Timestamps implements Check {
  readonly #service: Service;
  readonly #made: Made[] = [];
  #answers: readonly Answer[] = [];

  constructor(service: Service) {
    this.#service = service;
  }

  /** The backup must have every change. */
  async copy(): Promise<void> {
    const { world, model } = this.#service;
    await world.publish().catch(async (error: unknown) => {
      // The column "witnesses" says when a log must refuse.
      if (!(error instanceof Refusal)) throw error;
      await world.changeLog();
      await world.publish();
    });
    for (const timeMs of world.authority.timesMs.slice(this.#made.length))
      this.#made.push({ timeMs, changes: model.everything.length });
  }

  async prepare({ client }: Asked): Promise<void> {
    this.#answers = await answersFor(this.#service, client, anyPeriod(this.#service));
  }

  async check(): Promise<void> {
    await this.copy();
    for (const answer of this.#answers) await this.judge(answer);
  }

  /** The newest time stamp must be the first one after the answer. */
  async judge(answer: Answer): Promise<void> {
    const { model, world } = this.#service;
    const about = `the ${answer.kind} before ${answer.until.toISOString()}`;
    const file = await stamped(answer.file, world);
    const { kind, facts } = await verdictOf(this.#service, answer.file);
    const shown = this.#shown(answer);
    const delays = shown.flatMap((change) =>
      change.time === undefined ? [] : Math.max(0, this.#firstOver(change) - change.time),
    );
    const { closingMs, pauseMs } = this.#endOf(answer);
    const ofStatement = (this.#made.at(-1)?.timeMs ?? 0) - (facts.statement?.time ?? 0);
    const ofEnd = Math.max(0, closingMs - answer.until.getTime(), ofStatement);

    const { result, title, dated } = await verdictOf(this.#service, file, {
      delayMsMax: Math.max(ofEnd, ...delays),
      acceptedRecoveries: facts.recoveries?.map(recoveryName),
    });
    ok(dated?.end?.type === "stamped", `${about} has no time stamp for its end`);
    const { slowest, stamped: count, end } = dated;
    same(
      `the delays of ${about}`,
      { count, ofChanges: slowest?.delayMs ?? 0, ofEnd: end.delayMs },
      { count: delays.length, ofChanges: Math.max(0, ...delays), ofEnd },
    );
    // A single proof has only a few time stamps.
    if (kind !== "proof") same(`the longest pause of ${about}`, end.pause.toMs - end.pause.fromMs, pauseMs);
    const hasOlder = shown.some((change) => model.isTooOld(PROMISE, change));
    same(`the result of ${about}, "${title}",`, result, hasOlder ? "limited" : "proven");
  }

  /** Lists a change once for each of its keys that the answer is about. */
  #shown({ kind, since, until }: Answer): Change[] {
    if (kind === "absent key") return [];
    const rows = this.#service.model
      .changes(PROMISE)
      .filter(({ time = 0 }) => since.getTime() <= time && time < until.getTime())
      .flatMap((change) => [...change.values.keys()].map((key) => [key, change] as const));
    const kept = kind === "period" ? rows : [...new Map(rows)].filter(([key, { values }]) => values.get(key));
    return kept.map(([, change]) => change);
  }

  #firstOver(change: Change): number {
    const at = this.#service.model.everything.indexOf(change);
    return this.#made.find(({ changes }) => changes > at)?.timeMs ?? Number.NaN;
  }

  #endOf({ kind, since, until }: Answer): { closingMs: number; pauseMs: number } {
    const { model, world } = this.#service;
    const kept = new Set<Change | undefined>(model.changes(PROMISE));
    // A time stamp that covers a lost change shows nothing about what today's ledger lacks.
    const times = this.#made.flatMap(({ timeMs, changes }) => (kept.has(model.everything[changes - 1]) ? timeMs : []));
    const next = model.changes(PROMISE).find(({ time = 0 }) => time >= until.getTime());
    const closingMs = Math.min(
      ...times.filter((timeMs) => timeMs - 2 * world.authority.accuracyMs >= until.getTime()),
      ...times.slice(-1),
      ...(kind === "period" && next ? [this.#firstOver(next)] : []),
    );
    const startMs = Math.max(since.getTime(), this.#made[0]?.timeMs ?? 0);
    const marks = [startMs, ...times.filter((timeMs) => startMs < timeMs && timeMs < closingMs), closingMs];
    marks.push(Math.max(closingMs, until.getTime()));
    return { closingMs, pauseMs: Math.max(...marks.map((timeMs, at) => timeMs - (marks[at - 1] ?? timeMs))) };
  }
}

/** Has the service record a period, the state at its end, and that a key was absent then. */
export async function answersFor(
  { crypto, world }: Service,
  client: RecordsClient,
  { since, until }: Period,
): Promise<Answer[]> {
  const proofs = new Proofs(client, { crypto });
  const at = new Date(until.getTime() - 1);
  const period = await linesOf(proofs.pages({ since, until, endpoint: ENDPOINT, record: true }));
  const state = await linesOf(proofs.state({ at, endpoint: ENDPOINT }));
  const { proof } = await client.proof(historyOf("nobody"), { crypto, at, record: true });
  return [
    { kind: "period", since, until, file: fileOf(world.certificate, period) },
    { kind: "state", since: new Date(0), until, file: fileOf(world.certificate, state) },
    { kind: "absent key", since: new Date(0), until, file: proof },
  ];
}

export async function stamped(file: string, { witnessed: { log } }: World): Promise<string> {
  const note = await readNote(log);
  let whole = "";
  for await (const part of addWitnesses(file, log, note, await timestampsFor(file, log, note))) whole += part;
  return whole;
}

interface Demands {
  readonly delayMsMax: number;
  readonly pauseMsMax?: number;
  readonly acceptedRecoveries?: string[] | undefined;
}

/** @param demands - Without them, it checks no time stamp. @throws unless the file is genuine. */
export async function verdictOf(
  { crypto, world }: Service,
  file: string,
  demands?: Demands,
): Promise<Valid<"proof" | "audit-file" | "state-file">> {
  const { acceptedRecoveries, ...bounds } = demands ?? {};
  const verdict = await verify(file, {
    crypto,
    serviceCertificate: world.certificate,
    kinds: ["proof", "audit-file", "state-file"],
    timestamps: demands && { authority: world.authority.check, ...bounds },
    acceptedRecoveries,
  });
  if (verdict.error !== undefined) throw verdict.error;
  return verdict;
}
