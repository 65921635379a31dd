/** Publishes checkpoints of an embedded ledger into its folder. No write waits for this. */

import { randomBytes } from "node:crypto";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { performance } from "node:perf_hooks";
import { clearTimeout, setTimeout } from "node:timers";
import type { VerifiedProof } from "@sealane/client";
import type { Anchoring } from "@sealane/client/report/internal";
import type { AuthorityOptions, Publisher, Round } from "@sealane/operate";
import type { FileContent, VerifyOptions } from "@sealane/verify";
import type { WitnessPolicy } from "@sealane/verify/parts";
import { errorCode, errorMessage, fieldsOf, safeText } from "@sealane/wire";
import type { Access } from "./access.js";
import { pause } from "./clocks.js";
import type { FolderAnchors } from "./folder-log.js";
import { atIdleEnd } from "./idle-end.js";
import { TIMER_MS_MAX } from "./in-time.js";
import { listener } from "./listener.js";
import { type LogKeeper, withKeeper } from "./log-keeper.js";

const EVERY_MS_DEFAULT = 3_600_000;
/** A program that is killed often still gets its rounds. */
const FIRST_MS_MAX = 60_000;
/** Another process of the folder may be in a round, which waits up to 10 s for each answer. */
const IN_USE_MS_MAX = 30_000;
const IN_USE_PAUSE_MS = 100;

export interface CheckpointOptions {
  /** One time-stamp authority (RFC 3161) or several. Most need only their address. */
  readonly timestamp?: string | AuthorityOptions | readonly (string | AuthorityOptions)[] | undefined;
  /** The text of a policy, which names witnesses and their addresses. */
  readonly policy?: string | undefined;
  /** The log's name for ever, such as `example.com/invoices`. Default: a random one. */
  readonly origin?: string | undefined;
  /** The time between two rounds. `proof`, `report` and `close` run one too. Default: 1 h. */
  readonly everyMs?: number | undefined;
  /** Hears of each authority or witness that fails. Default: a warning of the process. */
  readonly onError?: ((error: Error) => void) | undefined;
}

export class Checkpoints {
  readonly #access: Access;
  readonly #folder: string;
  readonly #onError: (error: Error) => void;
  readonly #options: CheckpointOptions;
  readonly #authorities: readonly (string | AuthorityOptions)[];
  readonly #policy: WitnessPolicy | undefined;
  #timer: NodeJS.Timeout | undefined;
  #cancelLast = (): void => {};
  /** The last round, and the one that has not begun yet. All who come meanwhile share that one. */
  #last: Promise<void> = Promise.resolve();
  #next: Promise<void> | undefined;
  /** Whether a file waits for that round. It may show any entry, so each one needs a time stamp. */
  #isAwaited = false;
  #lastProblem: string | undefined;

  private constructor(access: Access, options: CheckpointOptions, policy: WitnessPolicy | undefined) {
    this.#access = access;
    this.#folder = access.folder.path;
    this.#onError = listener("onError", options.onError ?? (({ message }) => process.emitWarning(message, "Sealane")));
    this.#options = options;
    this.#authorities = [options.timestamp ?? []].flat();
    this.#policy = policy;
  }

  /** Checks the options. @throws {TypeError}, {WitnessError} `bad-policy`. */
  static async begin(access: Access, options: CheckpointOptions): Promise<Checkpoints> {
    const { timestamp = [], policy, origin: _, everyMs = EVERY_MS_DEFAULT, onError: __, ...others } = options;
    const authorities = [timestamp].flat();
    const urls = authorities.map((each) => `${fieldsOf(each).url ?? each}`);
    const isUrl = (url: string): boolean => URL.canParse(url) && /^https?:/.test(url);
    if (Object.keys(others).length > 0 || (urls.length === 0 && policy === undefined) || !urls.every(isUrl))
      throw new TypeError('"checkpoints" needs "timestamp" with an http or https address, or a "policy"');
    if (!(everyMs >= 1 && everyMs <= TIMER_MS_MAX)) throw new TypeError(`"everyMs" must be 1 to ${TIMER_MS_MAX}`);
    if (authorities.some((each) => typeof each !== "string")) await checkAuthorities(authorities);
    const parsed = policy === undefined ? undefined : (await import("@sealane/verify/parts")).parsePolicy(policy);
    return new Checkpoints(access, options, parsed);
  }

  start(): void {
    const { everyMs = EVERY_MS_DEFAULT } = this.#options;
    const repeat = (pauseMs: number): void => {
      const run = (): void => void this.#round().then(() => this.#timer && repeat(everyMs));
      this.#timer = setTimeout(run, pauseMs).unref();
    };
    repeat(Math.min(everyMs, FIRST_MS_MAX));
    this.#cancelLast = atIdleEnd("checkpoint", () => this.#round());
  }

  stop(): void {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#cancelLast();
  }

  /** Stops after a last round. */
  close(): Promise<void> {
    this.stop();
    return this.#round();
  }

  /**
   * @returns the proof with what the log has for it, and the verdict on that whole file. After a
   * failure, it is the proof alone.
   */
  async addTo(
    alone: VerifiedProof,
    trust: Pick<VerifyOptions, "serviceCertificate" | "crypto">,
  ): Promise<VerifiedProof> {
    const { proof } = alone;
    const { verify } = await import("@sealane/verify");
    const { addWitnesses } = await import("@sealane/verify/parts");
    try {
      const found = await this.#anchorsFor(() => proof);
      let text = "";
      for await (const part of addWitnesses(proof, found.log, found.note, found.timestamps)) text += part;
      const whole = text.trimEnd();
      const verdict = await verify(whole, { ...trust, kinds: ["proof"] });
      if (verdict.error !== undefined) throw verdict.error;
      return { proof: whole, facts: verdict.facts, verdict };
    } catch (cause) {
      this.#report(`a proof has no checkpoint: ${errorMessage(cause)}`, cause);
      return alone;
    }
  }

  /** A report has no verdict to look at. So it fails if it lacks a time stamp or a witness. */
  get anchoring(): Anchoring {
    const find: Anchoring["find"] = async (file) => {
      const found = await this.#anchorsFor(file);
      if (this.#isWhole(found)) return found;
      throw new Error(this.#lastProblem ?? "the log does not have its last entries yet");
    };
    return { policy: this.#policy, find };
  }

  /** Runs a round first if the log lacks something. */
  async #anchorsFor(file: () => FileContent): Promise<FolderAnchors> {
    const { anchorsIn } = await import("./folder-log.js");
    const look = () => anchorsIn(this.#folder, file);
    const first = await look().catch(() => undefined); // The round mends that, or reports it.
    return first !== undefined && this.#isWhole(first) ? first : this.#round(true).then(look);
  }

  #isWhole({ isPublished, isStamped }: FolderAnchors): boolean {
    return isPublished && (isStamped || this.#authorities.length === 0);
  }

  /** Never rejects. */
  #round(isAwaited = false): Promise<void> {
    this.#isAwaited ||= isAwaited;
    this.#next ??= this.#last.then(async () => {
      const mayRest = !this.#isAwaited;
      [this.#next, this.#isAwaited, this.#lastProblem] = [undefined, false, undefined];
      await withKeeper(this.#access, (keeper) => this.#publish(keeper, mayRest)).catch((cause: unknown) =>
        this.#report(`no checkpoint was made: ${errorMessage(cause)}`, cause),
      );
    });
    this.#last = this.#next;
    return this.#next;
  }

  async #publish(keeper: LogKeeper, mayRest: boolean): Promise<void> {
    await this.#access.ledger.requireFiles();
    const publisher = await this.#openPublisher(keeper, mayRest);
    let round: Round | undefined;
    try {
      round = await publisher.publish({ timestamp: this.#authorities, ...(this.#policy && { policy: this.#policy }) });
      const { keepLog } = await import("@sealane/operate/in-folder/internal");
      await keepLog(this.#folder, keeper.ask).catch((cause: unknown) =>
        this.#report(
          `no backup has the newest checkpoint, because the ledger has not taken it: ${errorMessage(cause)}`,
          cause,
        ),
      );
    } finally {
      await publisher.close();
    }
    for (const [name, answer] of round?.answers ?? []) {
      if (answer.type !== "cosigned")
        this.#report(`the witness ${name} ${answer.reason}. The log's key is ${publisher.key}`);
    }
    for (const answer of round?.timestamps ?? []) {
      if (answer.type === "failed") this.#report(`the time-stamp authority ${answer.host} ${answer.reason}`);
    }
  }

  async #openPublisher(keeper: LogKeeper, mayRest: boolean): Promise<Publisher> {
    const { bringLogBack, openLocalPublisher, quietSizes } = await import("@sealane/operate/in-folder/internal");
    const [ledger, stateDir] = [this.#folder, join(this.#folder, "publisher")];
    for (const untilMs = performance.now() + IN_USE_MS_MAX; ; await pause(IN_USE_PAUSE_MS)) {
      let isNew = false;
      try {
        await bringLogBack(ledger, keeper.ask, this.#options.origin);
        isNew = !existsSync(join(stateDir, "log.private.key"));
        const { origin = isNew ? `sealane/${randomBytes(8).toString("hex")}` : undefined } = this.#options;
        // If the node does not answer, its files show what is committed.
        const committed = await keeper.committed().catch(() => undefined);
        const hints = { committed, quiet: mayRest ? await quietSizes(ledger) : undefined };
        return await openLocalPublisher({ ledger, stateDir, to: join(ledger, "log"), origin }, hints);
      } catch (error) {
        const hasLostRace = isNew && existsSync(join(stateDir, "log.private.key"));
        if (!(errorCode(error) === "in-use" || hasLostRace) || performance.now() > untilMs) throw error;
      }
    }
  }

  #report(text: string, cause?: unknown): void {
    this.#lastProblem = safeText(text);
    this.#onError(new Error(this.#lastProblem, { cause }));
  }
}

/** Without this check, a wrong key would be only a warning of the first round. */
async function checkAuthorities(authorities: readonly (string | AuthorityOptions)[]): Promise<void> {
  const { readAuthorities } = await import("@sealane/operate/in-folder/internal");
  try {
    readAuthorities(authorities);
  } catch (cause) {
    throw new TypeError(errorMessage(cause), { cause });
  }
}
