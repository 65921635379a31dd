/**
 * Continues the checkpoints and the backup of a folder that has become a service. One keeper runs
 * in the process of each node. That of the primary does what a folder's program does. The others
 * keep their copies of the log current, so that they can take over.
 */
import { performance } from "node:perf_hooks";
import { clearInterval, setInterval } from "node:timers";
import type { RunningNode } from "@sealane/node";
import { type KeeperLine, type KeeperQuestion, keeperLineOf, servesLog } from "@sealane/node/internal";
import { type AskNode, followLog, forgetSettings, keepLog, noteSettings } from "@sealane/operate/in-folder/internal";
import { errorMessage, parseTxId } from "@sealane/wire";
import { type NodeState, standingOf } from "@sealane/wire/api";
import { Checkpoints } from "../checkpoints.js";
import { pause } from "../clocks.js";
import type { Home, KeptLog } from "../home.js";
import { inTime } from "../in-time.js";
import { differences, type Kept, keptIn } from "./kept.js";
import type { Plan, Served } from "./plan.js";
import { AskedRounds, pieceOfLog } from "./questions.js";
import { ServedBackup } from "./served-backup.js";
import {
  type Head,
  hasSettings,
  isPublishing,
  SETTINGS_ROWS,
  settingsIn,
  storeSettings,
  withWishes,
} from "./settings.js";
import { fetchesPast, isAlone, isCurrent } from "./standing.js";
import { Steps } from "./steps.js";

const LOOK_MS = 500;
/** An election may make the first attempt fail. */
const RETRIED_MS = 1_000;
/** A node that is catching up may fail to copy the log for so long. */
const PATIENCE_MS = 60_000;
const SETTLE_MS_MAX = 2_000;
const SETTLE_PAUSE_MS = 10;
/** A container has ten seconds to stop, for the last round, the handover and the last copy. */
const STOP_MS_MAX = 4_000;

export class Keeper {
  readonly #plan: Plan;
  readonly #node: RunningNode;
  readonly #line: KeeperLine;
  readonly #home: Home;
  readonly #rounds = new AskedRounds();
  readonly #timer: NodeJS.Timeout;
  readonly #steps: Steps;
  readonly #backup: ServedBackup;
  #isStored: boolean;
  /** The rows that this node has written. It may learn of their commit a moment later. */
  #written: Head = {};
  #isEnding = false;
  /** Set while this node leads. `row` has the settings, which may ask for no work. */
  #checkpoints: { readonly row: string | undefined; readonly work: Checkpoints | undefined } | undefined;
  /** Work on the log's files waits for this. */
  #logFree: Promise<unknown> = Promise.resolve();
  /** The rows that this node's copy of the log has reached. */
  #followed: string | undefined;
  #served: string | undefined;
  /** The settings that this node has seen last. */
  #seen: Head | undefined;

  /** @throws {TypeError} for the node of another copy of Sealane. */
  constructor(plan: Plan, node: RunningNode) {
    const line = keeperLineOf(node);
    if (line === undefined) throw new TypeError("this node takes no keeper");
    [this.#plan, this.#node, this.#line] = [plan, node, line];
    this.#steps = new Steps((text) => this.#isEnding || plan.warn(text));
    const given = [...Object.values(plan.noted), ...Object.values(plan.wishes)];
    this.#isStored = given.every((each) => each === undefined);
    const withLog: Home["withLog"] = (work) => this.#withLog(work);
    this.#home = { folder: plan.dataDir, isNode: true, requireFiles: async () => {}, withLog, warn: plan.warn };
    this.#backup = new ServedBackup(this.#home, plan.openStore, this.#ask);
    line.answer = (question) => this.#answer(question);
    this.#timer = setInterval(() => this.#look(), LOOK_MS).unref();
    this.#look();
  }

  /**
   * Waits a moment for the settings to be committed. No client should learn of the service before.
   * @returns undefined if this node does not know them yet.
   */
  async settings(): Promise<Kept | undefined> {
    const isWritten = (head: Head): boolean =>
      Object.entries(this.#written).every(([name, text]) => head[name] === text);
    await this.#settle(isWritten);
    const head = this.#line.head;
    if (!this.#isStored || head === undefined || !isCurrent(this.#node.state())) return undefined;
    // The node runs all the same, and a step reports settings that it cannot read.
    return Promise.resolve(head)
      .then(keptIn)
      .catch(() => undefined);
  }

  /** Call this before the node hands its role over. It runs a last round, and never rejects. */
  async finish(): Promise<void> {
    await this.#settle();
    this.#isEnding = true;
    const checkpoints = this.#checkpoints?.work;
    const late = (what: string) => () => new Error(`the last ${what} was not finished in ${STOP_MS_MAX} ms`);
    const work = [checkpoints && inTime(checkpoints.close(), STOP_MS_MAX, late("checkpoint"))];
    // The only node copies its last writes when it takes no further ones.
    if (!isAlone(this.#node.state())) work.push(inTime(this.#backup.close(), STOP_MS_MAX, late("copy to the backup")));
    for (const each of await Promise.allSettled(work))
      if (each.status === "rejected") this.#plan.warn(errorMessage(each.reason));
  }

  /**
   * Call this when the node has stopped.
   * @throws {FolderError} `backup-failed` if it was the only node, and the backup may lack a write.
   */
  async close(): Promise<void> {
    this.#isEnding = true;
    clearInterval(this.#timer);
    try {
      if (isAlone(this.#node.state())) await this.#backup.close();
    } finally {
      this.#stepDown();
    }
  }

  #look(): void {
    const head = this.#line.head;
    if (this.#isEnding || head === undefined) return;
    const state = this.#node.state();
    if (state.role !== "primary") this.#stepDown();
    if (!standingOf(state).canCommit || !isCurrent(state)) return;
    const steps = this.#steps;
    if (hasSettings(head))
      steps.run("read the settings of time stamps and backups", async () => this.#tellChanges(head));
    if (!this.#isStored) {
      steps.run("store the settings of time stamps and backups", () => this.#store(), RETRIED_MS);
      return;
    }
    if (!hasSettings(head)) return;
    steps.run("note the settings for its next start", () => this.#noteServed(head, state));
    if (state.role === "primary") {
      steps.run("get time stamps or ask witnesses", () => this.#leadCheckpoints(head));
      steps.run("make backups", () => this.#backup.lead(head, () => this.#mayLead));
    } else {
      if (!fetchesPast(this.#node))
        steps.run("keep its copy of the log current", () => this.#withLog(() => this.#follow()), PATIENCE_MS);
      steps.run("take over the backup after a failover", () => this.#backup.standBy(head));
    }
  }

  /** Looks again and again, for a moment at most, until the settings are stored and in effect. */
  async #settle(holds = (_: Head): boolean => true): Promise<void> {
    for (const untilMs = performance.now() + SETTLE_MS_MAX; performance.now() < untilMs; await pause(SETTLE_PAUSE_MS)) {
      this.#look();
      const [head, { phase, role }] = [this.#line.head, this.#node.state()];
      if (head === undefined || phase !== "active" || this.#isEnding) return;
      const leads = this.#checkpoints !== undefined && this.#backup.hasTakenOver;
      if (this.#isStored && holds(head) && (leads || role !== "primary" || !hasSettings(head))) return;
    }
  }

  /** Any node can change the settings, so each one tells its operator. */
  #tellChanges(head: Head): void {
    const seen = this.#seen;
    if (seen !== undefined && SETTINGS_ROWS.every((name) => seen[name] === head[name])) return;
    this.#seen = head;
    for (const text of seen === undefined ? this.#outdatedWishes(head) : changesIn(seen, head)) this.#plan.warn(text);
  }

  #outdatedWishes(head: Head): string[] {
    const wished = withWishes(settingsIn(head), this.#plan.repeated);
    return differences(settingsIn(head), wished).map(
      ({ what, from, to }) =>
        `the service has changed its ${what} to ${from} since this node first asked for ${to}. Remove that flag. To ask again, start once without it`,
    );
  }

  async #store(): Promise<void> {
    const { dataDir, noted, wishes } = this.#plan;
    // Strangers could ask such a service for one time stamp after the other.
    if (!servesLog(this.#node)) throw new Error("its service does not run the application sealane/log");
    this.#written = await storeSettings(dataDir, this.#ask, noted, wishes);
    await Promise.all([forgetSettings(dataDir, "checkpoints"), forgetSettings(dataDir, "backup")]);
    this.#isStored = true;
  }

  async #noteServed(head: Head, state: NodeState): Promise<void> {
    // With an archive, a node would not fetch the older entries, which its log needs.
    const archive = isAlone(state) ? settingsIn(head).backup?.place : undefined;
    const served: Served = { archive, wishes: { ...this.#plan.repeated, ...this.#plan.wishes } };
    if (this.#served === JSON.stringify(served)) return;
    await noteSettings(this.#plan.dataDir, "served", served);
    this.#served = JSON.stringify(served);
  }

  async #leadCheckpoints(head: Head): Promise<void> {
    const row = head["settings/checkpoints"];
    if (this.#checkpoints !== undefined && this.#checkpoints.row === row) return;
    const { checkpoints: options = {} } = settingsIn(head);
    const work = isPublishing(options) ? await Checkpoints.begin(this.#home, options) : undefined;
    if (!this.#mayLead) return;
    this.#checkpoints?.work?.stop();
    this.#checkpoints = { row, work };
    work?.start();
  }

  get #mayLead(): boolean {
    return !this.#isEnding && this.#node.state().role === "primary";
  }

  #stepDown(): void {
    this.#checkpoints?.work?.stop();
    this.#checkpoints = undefined;
    this.#backup.stop();
  }

  readonly #ask: AskNode = (endpoint, request) => this.#line.ask(endpoint, request);

  #withLog<T>(work: (log: KeptLog) => Promise<T>): Promise<T> {
    const log: KeptLog = {
      fetch: () => this.#follow(),
      keep: () => keepLog(this.#plan.dataDir, this.#ask, false),
      committed: async () => parseTxId(this.#node.state().committed).seqno,
    };
    const done = this.#logFree.then(() => work(log));
    this.#logFree = done.catch(() => {}); // The caller hears of it.
    return done;
  }

  async #follow(): Promise<void> {
    const head = this.#line.head;
    if (head === undefined) throw new Error("it does not take part in its service");
    const { key, checkpoint } = head;
    if (key === undefined || head["settings/checkpoints"] === undefined) return;
    // Before a round it always looks, so that it notices files that are gone.
    if (this.#checkpoints === undefined && this.#followed === `${key}${checkpoint}`) return;
    await followLog(this.#plan.dataDir, this.#ask, { key, checkpoint });
    this.#followed = `${key}${checkpoint}`;
  }

  async #answer(question: KeeperQuestion): Promise<object> {
    if (question.type === "file") return pieceOfLog(this.#plan.dataDir, question.path, question.offset);
    const leads = () => (question.type === "backup" ? this.#backup.hasTakenOver : this.#checkpoints !== undefined);
    if (!leads()) await this.#settle();
    if (!leads()) throw new Error("the primary has not taken this work over. Its output may say why");
    if (question.type === "backup") return { status: await this.#backup.status() };
    const work = this.#checkpoints?.work;
    return this.#rounds.answer(question.id, async () => work?.round(true));
  }
}

function changesIn(before: Head, after: Head): string[] {
  return differences(settingsIn(before), settingsIn(after)).map(
    ({ what, from, to }) => `the flags of a node have changed the service's ${what} from ${from} to ${to}`,
  );
}
